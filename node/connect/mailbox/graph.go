package mailbox

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/cenkalti/backoff/v7"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/background"
	"github.com/recto-edge/recto/node/sys/outbound"
	"github.com/recto-edge/recto/node/sys/retryafter"
)

const (
	graphPageSize    = 50               // messages per page
	maxThrottleWait  = 5 * time.Minute  // total throttling delay before an error is reported
	messageTimeout   = 10 * time.Minute // for downloading one message
	maxResponseBytes = 16 << 20         // of a JSON response
	maxErrorBytes    = 64 << 10         // of an error response
)

// graphClient is a Microsoft Graph client for one mailbox.
type graphClient struct {
	m        Mailbox
	progress *importState
	base     string // https://graph.microsoft.com/v1.0
	client   *http.Client
	token    string
}

// usesGraph reports whether the mailbox is accessed through Microsoft Graph rather than IMAP.
func (m Mailbox) usesGraph() bool { return strings.HasPrefix(m.Address, "https://") }

// newGraphClient returns a Microsoft Graph client for the mailbox. It reads and updates the OAuth refresh token in
// state.
func (m Mailbox) newGraphClient(state *importState) (*graphClient, error) {
	client, err := m.dialTarget().Client(1)
	if err != nil {
		return nil, err
	}
	base := strings.TrimSuffix(strings.TrimSuffix(m.Address, "/"), "/v1.0") + "/v1.0"
	return &graphClient{m: m, progress: state, base: base, client: client}, nil
}

// userURL returns the Microsoft Graph URL of the mailbox's user.
func (g *graphClient) userURL() string { return g.base + "/users/" + url.PathEscape(g.m.User) }

// graphError is an error response from Microsoft Graph.
type graphError struct {
	status  int
	Code    string `json:"code"`
	Message string `json:"message"`
}

// Error implements error.
func (f *graphError) Error() string { return fmt.Sprintf("%d %s: %s", f.status, f.Code, f.Message) }

// hasStatus reports whether err is a Graph error response with one of the given HTTP status codes.
func hasStatus(err error, status ...int) bool {
	var f *graphError
	return errors.As(err, &f) && slices.Contains(status, f.status)
}

// doWithRetry sends a Graph request. It renews an expired access token and retries when throttled. The caller must
// close the response body.
func (g *graphClient) doWithRetry(ctx context.Context, method, address string, body any) (*http.Response, error) {
	if !strings.HasPrefix(address, g.base+"/") { // a link from a response: never send the token to another server
		return nil, doc.NewCause("refused", "the mail server responded: %[1]s", "check the settings of this mailbox", "a link to another server")
	}
	raw, err := json.Marshal(body)
	if err != nil {
		return nil, fmt.Errorf("encode request: %w", err)
	}
	if body == nil {
		raw = nil
	}
	renewed, waited := g.token == "", time.Duration(0)
	delays := backoff.ExponentialBackOff{InitialInterval: 5 * time.Second, Multiplier: 2}
	for ctx.Err() == nil {
		if g.token == "" {
			if g.token, err = g.m.accessToken(ctx, g.progress); err != nil {
				return nil, err
			}
		}
		resp, err := g.doOnce(ctx, method, address, raw)
		var throttled *throttledError
		switch {
		case hasStatus(err, http.StatusUnauthorized) && !renewed: // tokens expire after about an hour
			g.token, renewed = "", true
		case errors.As(err, &throttled):
			delay := cmp.Or(throttled.after, delays.NextBackOff())
			if waited += delay; waited > maxThrottleWait {
				return nil, doc.NewCause("throttled", "Microsoft is throttling requests", "Recto will retry; other programs may be using this mailbox heavily")
			}
			background.Sleep(ctx, delay)
		default:
			return resp, err
		}
	}
	return nil, ctx.Err()
}

// throttledError is a Graph error response that asks the client to retry later.
type throttledError struct {
	graphError
	after time.Duration // from Retry-After; 0 if absent
}

// doOnce sends a single Graph request without retrying. It returns a non-2xx response as a graphError or
// throttledError.
func (g *graphClient) doOnce(ctx context.Context, method, address string, body []byte) (*http.Response, error) {
	q, err := http.NewRequestWithContext(ctx, method, address, bytes.NewReader(body))
	if err != nil {
		return nil, outbound.Explain(err)
	}
	q.Header.Set("Authorization", "Bearer "+g.token)
	q.Header.Add("Prefer", `IdType="ImmutableId"`) // otherwise a message's ID changes when it is moved
	q.Header.Add("Prefer", fmt.Sprintf("odata.maxpagesize=%d", graphPageSize))
	if body != nil {
		q.Header.Set("Content-Type", "application/json")
	}
	client := *g.client
	if strings.HasSuffix(address, "/$value") {
		client.Timeout = messageTimeout
	}
	resp, err := client.Do(q)
	if err != nil {
		return nil, outbound.Explain(err)
	}
	if resp.StatusCode/100 == 2 {
		return resp, nil
	}
	defer resp.Body.Close()
	errResp := struct {
		Error graphError `json:"error"`
	}{graphError{Message: resp.Status}}
	_ = json.NewDecoder(io.LimitReader(resp.Body, maxErrorBytes)).Decode(&errResp) // a proxy's response may not be JSON
	errResp.Error.status = resp.StatusCode
	if slices.Contains([]int{http.StatusTooManyRequests, http.StatusServiceUnavailable, http.StatusGatewayTimeout, 509}, resp.StatusCode) {
		return nil, &throttledError{errResp.Error, retryafter.Parse(resp.Header, time.Now())}
	}
	return nil, &errResp.Error
}

// doJSON sends a Graph request and decodes the JSON response into out, unless out is nil.
func (g *graphClient) doJSON(ctx context.Context, method, address string, body, out any) error {
	resp, err := g.doWithRetry(ctx, method, address, body)
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	if out == nil {
		return nil
	}
	if err := json.NewDecoder(io.LimitReader(resp.Body, maxResponseBytes)).Decode(out); err != nil {
		return outbound.Explain(err)
	}
	return nil
}

// wellKnownFolders are the folder names that Graph resolves regardless of their display names.
var wellKnownFolders = []string{"inbox", "archive", "deleteditems", "junkemail", "sentitems"}

// resolveFolder returns the ID of the folder at a path such as Inbox/Invoices. If create is set, it creates
// missing folders.
func (g *graphClient) resolveFolder(ctx context.Context, name string, create bool) (id string, err error) {
	collectionURL := g.userURL() + "/mailFolders"
	for part := range strings.SplitSeq(name, "/") {
		if known := strings.ToLower(part); id == "" && slices.Contains(wellKnownFolders, known) {
			id = known
		} else if id, err = g.resolveChildFolder(ctx, collectionURL, part, create); err != nil {
			return "", err
		}
		collectionURL = g.userURL() + "/mailFolders/" + url.PathEscape(id) + "/childFolders"
	}
	return id, nil
}

// resolveChildFolder returns the ID of the named mail folder among those listed at collectionURL. If create is
// set, it creates a missing folder.
func (g *graphClient) resolveChildFolder(ctx context.Context, collectionURL, name string, create bool) (string, error) {
	type folder struct {
		ID   string `json:"id"`
		Name string `json:"displayName"`
	}
	for link := collectionURL; link != ""; {
		var page struct {
			Value []folder `json:"value"`
			Next  string   `json:"@odata.nextLink"`
		}
		if err := g.doJSON(ctx, http.MethodGet, link, nil, &page); err != nil {
			return "", err
		}
		for _, f := range page.Value {
			if strings.EqualFold(f.Name, name) {
				return f.ID, nil
			}
		}
		link = page.Next
	}
	if !create {
		return "", doc.NewCause("no_folder", "there is no folder %[1]s in this mailbox", "correct its name; a folder inside another is written Inbox/Invoices", name)
	}
	var created folder
	err := g.doJSON(ctx, http.MethodPost, collectionURL, map[string]string{"displayName": name}, &created)
	return created.ID, err
}

// explainGraphError converts a Graph error response to a doc.Cause with advice for the administrator. It returns
// other errors unchanged.
func (g *graphClient) explainGraphError(err error) error {
	var f *graphError
	switch {
	case !errors.As(err, &f):
		return err
	case f.status == http.StatusUnauthorized || f.status == http.StatusForbidden:
		return doc.NewCause("no_permission", "Microsoft does not allow this application to use the mailbox %[1]s",
			"in Exchange, assign it the role Application Mail.ReadWrite with a scope that includes this mailbox, and allow up to two hours; "+
				"grant no mail permission in Entra, which would open every mailbox", g.m.User)
	case f.status == http.StatusNotFound:
		return doc.NewCause("no_mailbox", "there is no mailbox %[1]s at Microsoft 365", "correct the user name", g.m.User)
	}
	return doc.NewCause("refused", "the mail server responded: %[1]s", "check the settings of this mailbox", cmp.Or(f.Message, f.Code))
}
