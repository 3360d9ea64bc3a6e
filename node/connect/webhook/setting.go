package webhook

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/base64"
	"net/url"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/record"
	"github.com/recto-edge/recto/node/sys/outbound"
)

const (
	settingKind = "webhook"
	// rotationOverlap is how long messages are also signed with the previous secret after a rotation.
	rotationOverlap = 24 * time.Hour
	secretPrefix    = "whsec_"
	secretBytes     = 32
)

// storedSetting is a webhook's configuration as stored in the shared state.
type storedSetting struct {
	doc.WebhookSetting
	Secrets []signingSecret `json:"secrets"` // newest first
	// Made is when the webhook was created, and By identifies who created it.
	Made time.Time       `json:"made"`
	By   string          `json:"by"`
	From record.Position `json:"from"` // end of the log at creation
	// Again is the latest request to resume delivery or resend messages.
	Again replayRequest `json:"again"`
	// FormerFilters are the filters that the webhook had before. What they delivered is withdrawn when it next changes.
	FormerFilters []filter `json:"former_filters,omitempty"`
}

// masked returns the settings without the secrets in the URL.
func (s storedSetting) masked() doc.WebhookSetting {
	s.URL = outbound.MaskWebhookURL(s.URL)
	s.Withdrawals = new(s.sendsWithdrawals())
	return s.WebhookSetting
}

// signingSecret is an HMAC key for signing messages.
type signingSecret struct {
	Key   []byte    `json:"key"`
	Until time.Time `json:"until"` // expiry; zero for none
}

// replayRequest is a user's request to restart a webhook's delivery. At is when the request was made. If Since is
// set, the messages about all changes since that time are sent again. Otherwise the queued messages are retried
// and a disabled webhook is enabled again.
type replayRequest struct {
	At    time.Time  `json:"at"`
	Since *time.Time `json:"since,omitempty"`
}

// settings returns the webhooks' stored configurations, by name.
func (h *Hooks) settings() connect.Entries[storedSetting] {
	return connect.NewEntries[storedSetting](h.site.State, settingKind)
}

// newSecret generates a random key for signing webhook messages.
func newSecret() signingSecret {
	key := make([]byte, secretBytes)
	_, _ = rand.Read(key) // documented never to fail
	return signingSecret{Key: key}
}

// encoded returns the secret in the whsec_ format that receivers use.
func (s signingSecret) encoded() string {
	return secretPrefix + base64.StdEncoding.EncodeToString(s.Key)
}

// validateSetting returns Invalid if a webhook's name, URL, states or network settings are invalid, or if it uses
// plain HTTP without listing a private address.
func validateSetting(in doc.WebhookSetting) error {
	if err := connect.CheckName(in.Name); err != nil {
		return err
	}
	u, err := url.Parse(in.URL)
	if err != nil || u.Hostname() == "" || u.User != nil || u.Scheme != "https" && u.Scheme != "http" {
		return doc.Errorf(doc.Invalid, "invalid webhook URL: use the form https://erp.example/recto, without a user name and password")
	}
	if u.Scheme == "http" && len(in.Private) == 0 {
		return outbound.PrivateAddressRequired("document data may leave your network only over https; to use plain http with an internal receiver, also enter its IP address")
	}
	for _, s := range in.States {
		if !slices.Contains(doc.States, s) {
			return doc.Errorf(doc.Invalid, "unknown state %q", s)
		}
	}
	return dialTarget(in).Check()
}

// Add creates a webhook and returns it with its secret, which cannot be retrieved later.
func (h *Hooks) Add(ctx context.Context, in doc.WebhookSetting, by string) (doc.Webhook, error) {
	if err := cmp.Or(validateSetting(in), h.checkTypes(ctx, in.Types, nil)); err != nil {
		return doc.Webhook{}, err
	}
	if h.settings().At(in.Name).Exists() {
		return doc.Webhook{}, doc.Errorf(doc.Conflict, "there is a webhook %s already: remove it first, or choose another name", in.Name)
	}
	if _, err := outbound.UnmaskURL(in.URL, "", outbound.MaskWebhookURL); err != nil {
		return doc.Webhook{}, err
	}
	end, err := h.site.Log.End(ctx)
	if err != nil {
		return doc.Webhook{}, err
	}
	in.Withdrawals = cmp.Or(in.Withdrawals, new(true)) // stored explicitly, so that no node's default applies
	s := storedSetting{WebhookSetting: in, Secrets: []signingSecret{newSecret()}, Made: time.Now().UTC(), By: by, From: end}
	if err := h.settings().At(s.Name).Put(ctx, s, 0); err != nil {
		return doc.Webhook{}, err
	}
	return doc.Webhook{WebhookSetting: s.masked(), Secret: s.Secrets[0].encoded()}, nil
}

// update changes the settings of an existing webhook. Its secrets, its queue and its paused state stay.
func (h *Hooks) update(ctx context.Context, in doc.WebhookSetting, by string) error {
	stored, _, err := h.settings().Load(in.Name)
	if err != nil {
		return err
	}
	if in.URL, err = outbound.UnmaskURL(in.URL, stored.URL, outbound.MaskWebhookURL); err != nil {
		return err
	}
	if err := cmp.Or(validateSetting(in), h.checkTypes(ctx, in.Types, stored.Types)); err != nil {
		return err
	}
	return h.settings().Change(ctx, in.Name, func(s *storedSetting) {
		in.Paused, in.Withdrawals = s.Paused, cmp.Or(in.Withdrawals, s.Withdrawals)
		s.rememberFilter(in, time.Now().UTC())
		s.WebhookSetting, s.By = in, by
	})
}

// SetWithdrawals enables or disables the event document.withdrawn. Enabling it also withdraws the documents that have
// left the filter already.
func (h *Hooks) SetWithdrawals(ctx context.Context, name string, enabled bool) error {
	return h.settings().Change(ctx, name, func(s *storedSetting) { s.Withdrawals = &enabled })
}

// Remove deletes a webhook and its delivery state.
func (h *Hooks) Remove(ctx context.Context, name string) error { return h.settings().Remove(ctx, name) }

// RotateSecret generates and returns a new secret. For one day, messages are also signed with the previous secret.
func (h *Hooks) RotateSecret(ctx context.Context, name string) (doc.Webhook, error) {
	var out doc.Webhook
	err := h.settings().Change(ctx, name, func(s *storedSetting) {
		old := s.Secrets[0]
		old.Until = time.Now().UTC().Add(rotationOverlap)
		s.Secrets = []signingSecret{newSecret(), old}
		out = doc.Webhook{WebhookSetting: s.masked(), Secret: s.Secrets[0].encoded()}
	})
	if err != nil {
		return doc.Webhook{}, err
	}
	return out, nil
}

// Replay makes the named webhook send messages again. If in.Since is set, it resends the messages about all
// document changes since that time. Otherwise it retries the queued messages at once, and enables the webhook
// again if it was disabled.
func (h *Hooks) Replay(ctx context.Context, name string, in doc.WebhookReplay) error {
	return h.settings().Change(ctx, name, func(s *storedSetting) { s.Again = replayRequest{At: time.Now().UTC(), Since: in.Since} })
}

// Pause pauses or resumes delivery. On resuming, queued messages are sent however old they are.
func (h *Hooks) Pause(ctx context.Context, name string, paused bool) error {
	return h.settings().Change(ctx, name, func(s *storedSetting) {
		if s.Paused = paused; !paused {
			s.Again = replayRequest{At: time.Now().UTC()}
		}
	})
}

// List returns all webhooks with their delivery status, sorted by name.
func (h *Hooks) List(ctx context.Context) ([]doc.Webhook, error) {
	out := []doc.Webhook{}
	for _, e := range h.settings().List("") {
		name, s := e.Key, e.Value
		if e.Err != nil {
			out = append(out, doc.Webhook{WebhookSetting: doc.WebhookSetting{Name: name}, Behind: -1, Off: "its settings cannot be read on this node"})
			continue
		}
		p := readDeliveryState(h.site.State, s)
		w := webhookView(s, p)
		w.Behind = -1
		if lag, err := h.site.Log.Lag(ctx, p.At); err == nil {
			w.Behind = int64(lag.Revisions)
		}
		out = append(out, w)
	}
	return out, nil
}
