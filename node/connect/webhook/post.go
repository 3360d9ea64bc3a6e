package webhook

import (
	"bytes"
	"context"
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/record"
	"github.com/recto-edge/recto/node/sys/outbound"
)

// newHTTPClient returns an HTTP client restricted by the webhook's connection policy.
func newHTTPClient(s storedSetting) (*http.Client, error) {
	return dialTarget(s.WebhookSetting).Client(maxInFlight)
}

// dialTarget returns the connection policy for a webhook's receiver.
func dialTarget(s doc.WebhookSetting) outbound.Target {
	return outbound.Target{Private: s.Private, CA: s.CA}
}

// postSigned posts one signed message and returns the HTTP status. Any status outside 200 to 299 is an error.
func postSigned(ctx context.Context, c *http.Client, s storedSetting, id string, body []byte) (status int, err error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, s.URL, bytes.NewReader(body))
	if err != nil {
		return 0, err
	}
	now := time.Now()
	req.Header.Set("Content-Type", "application/json")
	req.Header.Set("User-Agent", "recto")
	req.Header.Set("Webhook-Id", id)
	req.Header.Set("Webhook-Timestamp", strconv.FormatInt(now.Unix(), 10))
	req.Header.Set("Webhook-Signature", signMessage(s.Secrets, id, now, body))
	res, err := c.Do(req)
	if err != nil {
		return 0, outbound.Explain(err)
	}
	defer res.Body.Close()
	_, _ = io.CopyN(io.Discard, res.Body, 1<<16) // allow connection reuse
	switch {
	case res.StatusCode >= 200 && res.StatusCode < 300:
		return res.StatusCode, nil
	case res.StatusCode >= 300 && res.StatusCode < 400:
		return res.StatusCode, doc.NewCause("redirected", "the receiver responded with %[1]s, and redirects are not followed", "correct its address", res.Status)
	}
	return res.StatusCode, doc.NewCause("refused_message", "the receiver responded with %[1]s", "see its log", res.Status)
}

// message is an encoded message about a document.
type message struct {
	about doc.WebhookDelivery
	body  []byte
	err   error // of the encoding
}

// revisionMessage returns the message that delivers the revision rec.
func revisionMessage(ctx context.Context, site connect.Site, s storedSetting, rec doc.Record) message {
	body, err := buildMessage(site.WithData(ctx, rec, s.OnlySure), s.OnlySure)
	return message{doc.WebhookDelivery{Document: rec.ID, Revision: rec.Revision, State: rec.State}, body, err}
}

// id returns the value of the Webhook-Id header. It ends with a digest of the body, because a revision number does not
// identify a message: a restore reuses numbers, and settings change the body. Receivers may discard a message whose ID
// they have seen, so a manual resend passes a non-empty round to get a new ID.
func (m message) id(round string) string {
	if round != "" {
		round += "-"
	}
	digest := sha256.Sum256(m.body)
	return fmt.Sprintf("%s-%d-%s%x", m.about.Document, m.about.Revision, round, digest[:12])
}

// send posts m to the webhook s, and returns the outcome. See id for round.
func (m message) send(ctx context.Context, c *http.Client, s storedSetting, round string) (doc.WebhookDelivery, error) {
	begun, out, err := time.Now(), m.about, m.err
	if out.At = begun.UTC(); err == nil {
		out.Status, err = postSigned(ctx, c, s, m.id(round), m.body)
	}
	if out.TookMS = time.Since(begun).Milliseconds(); err != nil {
		out.Trouble = err.Error()
	}
	return out, err
}

// Resend resends a document's current revision to a webhook, once and from this node. A failed delivery is reported
// in the result, not as an error. A webhook with withdrawals gets one if the revision is outside its filter.
func (h *Hooks) Resend(ctx context.Context, name string, id doc.ID) (doc.WebhookDelivery, error) {
	s, _, err := h.settings().Load(name)
	if err != nil {
		return doc.WebhookDelivery{}, err
	}
	rec, err := h.site.Document(ctx, id)
	if err != nil {
		return doc.WebhookDelivery{}, err
	}
	c, err := newHTTPClient(s)
	if err != nil {
		return doc.WebhookDelivery{}, err
	}
	defer c.CloseIdleConnections()
	m := revisionMessage(ctx, h.site, s, rec)
	if f := filterOf(s.WebhookSetting); s.sendsWithdrawals() && !f.matches(record.OutlineOf(rec)) {
		m = newWithdrawal(f, record.Revision{Record: rec}).message(rec.ID, rec.UpdatedAt)
	}
	out, _ := m.send(ctx, c, s, strings.ToLower(rand.Text())) // out includes the error
	return out, nil
}

// signMessage returns the value of the Webhook-Signature header for a message. The signature covers the message's
// id, its timestamp at and its body. The header holds one HMAC-SHA256 signature for each secret that has not
// expired.
func signMessage(secrets []signingSecret, id string, at time.Time, body []byte) string {
	var out []string
	for _, s := range secrets {
		if !s.Until.IsZero() && at.After(s.Until) {
			continue
		}
		mac := hmac.New(sha256.New, s.Key)
		fmt.Fprintf(mac, "%s.%d.%s", id, at.Unix(), body)
		out = append(out, "v1,"+base64.StdEncoding.EncodeToString(mac.Sum(nil)))
	}
	return strings.Join(out, " ")
}

// Test sends one test message from this node. If the test succeeds for a webhook that was failing or disabled,
// delivery resumes at once.
func (h *Hooks) Test(ctx context.Context, name string) (doc.WebhookTestResult, error) {
	s, _, err := h.settings().Load(name)
	if err != nil {
		return doc.WebhookTestResult{}, err
	}
	c, err := newHTTPClient(s)
	if err != nil {
		return doc.WebhookTestResult{}, err
	}
	defer c.CloseIdleConnections()
	begun := time.Now()
	body, err := json.Marshal(envelope{Type: "recto.test", Timestamp: begun.UTC(), Data: map[string]string{"webhook": name}})
	if err != nil {
		return doc.WebhookTestResult{}, fmt.Errorf("encode message: %w", err)
	}
	var out doc.WebhookTestResult
	out.Status, err = postSigned(ctx, c, s, "test-"+strings.ToLower(rand.Text()), body)
	if out.TookMS = time.Since(begun).Milliseconds(); err != nil {
		out.Trouble, out.Cause = err.Error(), connect.CauseCode(err)
		return out, nil
	}
	if p := readDeliveryState(h.site.State, s); (p.Cause != nil || p.Off != "") && !s.Paused { // the receiver has recovered: retry at once
		if err := h.Replay(ctx, name, doc.WebhookReplay{}); err != nil {
			h.site.Logger.Info("webhook recovered; delivery resumes at the next scheduled retry", "webhook", name, "error", err)
		}
	}
	return out, nil
}
