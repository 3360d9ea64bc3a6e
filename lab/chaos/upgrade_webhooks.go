//go:build linux

package chaos

import (
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"

	"github.com/recto-edge/recto/node/doc"
)

// receiver is a webhook's receiver as a program for the previous release would implement it: it knows one secret and
// the message "document.done".
type receiver struct {
	server *httptest.Server

	mu        sync.Mutex
	secret    []byte
	isDown    bool
	revisions map[doc.ID]uint64 // the highest that has arrived
	faults    []error
}

// startReceiver starts a receiver, whose server the caller must close.
func startReceiver() *receiver {
	r := &receiver{revisions: map[doc.ID]uint64{}}
	r.server = httptest.NewServer(r)
	return r
}

func (r *receiver) ServeHTTP(w http.ResponseWriter, request *http.Request) {
	body, err := io.ReadAll(request.Body)
	r.mu.Lock()
	defer r.mu.Unlock()
	if err != nil || r.isDown || r.secret == nil { // a node that stops can truncate its request
		w.WriteHeader(http.StatusServiceUnavailable)
		return
	}
	if err := r.store(request.Header, body); err != nil {
		r.faults = append(r.faults, err)
	}
}

// store verifies a message and records its revision. The caller holds r.mu.
func (r *receiver) store(header http.Header, body []byte) error {
	mac := hmac.New(sha256.New, r.secret)
	mac.Write([]byte(header.Get("webhook-id") + "." + header.Get("webhook-timestamp") + "." + string(body)))
	if want := "v1," + base64.StdEncoding.EncodeToString(mac.Sum(nil)); !slices.Contains(strings.Fields(header.Get("webhook-signature")), want) {
		return fmt.Errorf("the message %s is not signed with the webhook's secret", header.Get("webhook-id"))
	}
	var message struct {
		Type string
		Data struct {
			Document doc.ID
			Revision uint64
		}
	}
	if err := json.Unmarshal(body, &message); err != nil {
		return err
	}
	if message.Type != "document.done" && message.Type != "document.withdrawn" {
		return fmt.Errorf("the webhook for finished documents has sent %s about %s", message.Type, message.Data.Document)
	}
	r.revisions[message.Data.Document] = max(r.revisions[message.Data.Document], message.Data.Revision)
	return nil
}

func (r *receiver) setDown(isDown bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.isDown = isDown
}

// addWebhook adds a webhook for finished documents on the previous release.
func (u *upgradeRun) addWebhook() error {
	return u.step("a webhook is added", func(ctx context.Context) error {
		hook, err := u.r.client(u.c.Members()[0]).AddWebhook(ctx, doc.WebhookSetting{
			Name: "erp", URL: u.receiver.server.URL, States: []doc.State{doc.StateDone}, Private: []string{"127.0.0.1"},
		})
		if err != nil {
			return err
		}
		u.receiver.mu.Lock()
		defer u.receiver.mu.Unlock()
		u.receiver.secret, err = base64.StdEncoding.DecodeString(strings.TrimPrefix(hook.Secret, "whsec_"))
		return err
	})
}

// stopReceiver makes the receiver refuse messages, so that the previous release leaves some for the next one to retry.
func (u *upgradeRun) stopReceiver() error {
	u.receiver.setDown(true)
	return nil
}

// restoreReceiver checks that messages wait for the receiver, lets it accept them again, and has them retried at once.
func (u *upgradeRun) restoreReceiver() error {
	return u.step("the webhook's receiver works again", func(ctx context.Context) error {
		node := u.r.client(u.c.Members()[0])
		err := retry(ctx, reportPatience, func() error {
			hooks, err := node.Webhooks(ctx)
			if err == nil && (len(hooks) != 1 || hooks[0].Waiting == 0) {
				err = fmt.Errorf("no message waits for the receiver: %+v", hooks)
			}
			return err
		})
		if err != nil {
			return err
		}
		u.receiver.setDown(false)
		return node.ReplayWebhook(ctx, "erp", doc.WebhookReplay{})
	})
}

// checkWebhook checks that the receiver has the current revision of each finished document, and has got nothing that
// the previous release would not have sent.
func (u *upgradeRun) checkWebhook() error {
	return u.step("the webhook has delivered each finished document", func(ctx context.Context) error {
		return retry(ctx, modelPatience, func() error {
			finished := map[doc.ID]doc.Record{}
			for id := range u.load.History().Documents() {
				r, err := u.r.client(u.c.Members()[0]).Get(ctx, id)
				if err != nil {
					return err
				}
				if r.State == doc.StateDone {
					finished[id] = r
				}
			}
			return u.receiver.compare(finished)
		})
	})
}

// compare returns the faults of the messages so far, and an error for each finished document whose revision is missing.
func (r *receiver) compare(finished map[doc.ID]doc.Record) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	err := errors.Join(r.faults...)
	for id, record := range finished {
		if got := r.revisions[id]; got != record.Revision {
			err = errors.Join(err, fmt.Errorf("the receiver has revision %d of %s instead of %d", got, record.Name, record.Revision))
		}
	}
	return err
}
