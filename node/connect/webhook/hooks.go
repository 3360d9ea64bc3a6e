// Package webhook notifies other systems of document state changes, following Standard Webhooks 1.0. Each message
// is retried until it is accepted or three days have passed, and the messages of one document arrive in order. A
// slow or unreachable receiver does not delay others. A private address is contacted only if the webhook's
// settings list it. A message may be delivered twice, with the same ID; different messages never share an ID. A
// delivered document is withdrawn when it leaves the webhook's filter.
package webhook

import (
	"context"
	"embed"
	"encoding/json"
	"sync"
	"time"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/background"
)

// Kind is the connection kind for webhooks.
var Kind = definition().Kind()

// definition describes webhooks. It is a function because the routes and the command refer to it.
func definition() connect.Named[doc.WebhookSetting] {
	return connect.Named[doc.WebhookSetting]{
		Name: settingKind, Summary: "send document events to other systems as signed webhooks", Texts: texts, Template: templateName,
		Listing: connect.Listing{Group: connect.Outputs, Icon: "connect", Manual: "outputs.md#webhooks"},
		APIPath: "/api/v1/webhooks/:webhook", PagePath: connect.Base + "/webhooks/:webhook", SeparateEdit: true,
		Fields: fields, Actions: actions(),
		Figures: map[string]string{
			"waiting": "Messages that the receiver did not accept and that will be retried.", "failed": "Messages that failed and are no longer retried.",
			"oldest_seconds": "Age of the oldest message that is waiting for a retry.",
		},
		Open: func(s connect.Site) connect.Connection { return New(s, nil) },
	}
}

// fields describes the settings of a webhook.
var fields = []connect.Field{
	{Name: "url", Label: "address", Example: "erp.example/recto", Form: connect.Text, Control: connect.WebAddress},
	{
		Name: "private", Example: "10.0.0.5", Form: connect.List,
		About: "comma-separated private IP addresses or ranges that Recto may connect to, such as 10.0.0.5,10.1.0.0/16",
	},
	{
		Name: "states", Flag: "state", Form: connect.List, Control: connect.StateChoices, Choices: []string{"held", "review", "done", "failed", "erased"},
		Fold: "more", About: "only documents in these comma-separated states (default: review,done,failed,held,erased)",
	},
	{Name: "types", Flag: "type", Form: connect.List, Control: connect.TypeChoices, Fold: "more", About: "only documents of these comma-separated types"},
	{
		Name: "only_sure", Flag: "accepted-only", Form: connect.Switch, Fold: "more",
		About: "omit values that were neither accepted by Recto nor confirmed by a reviewer",
	},
	{
		Name: "withdrawals", Form: connect.Switch, IsOn: true, Fold: "more",
		About: "send document.withdrawn when a delivered document stops matching --state or --type",
	},
	{Name: "ca", Flag: "receiver-ca", Label: "trust", Form: connect.File, Fold: "more", About: "PEM `file` with the certificate authority of the receiver"},
}

//go:embed *.json *.html
var texts embed.FS

// Hooks manages the webhooks and delivers their messages. Only the cluster's leader delivers.
type Hooks struct {
	site connect.Site
	// backoff returns the delay before a retry, given the number of attempts so far.
	backoff func(tries int) time.Duration
	readers *background.Group

	mu       sync.Mutex
	statuses map[string]doc.Webhook // webhooks served by this node, by name
}

// New returns a Hooks that sends nothing until Start is called. retryDelay returns the delay before a retry; nil
// selects the default of seconds to hours, and tests pass a shorter one.
func New(site connect.Site, retryDelay func(tries int) time.Duration) *Hooks {
	if retryDelay == nil {
		retryDelay = defaultBackoff
	}
	return &Hooks{site: site, backoff: retryDelay, readers: background.New(), statuses: map[string]doc.Webhook{}}
}

// Start begins delivering messages in the background.
func (h *Hooks) Start() { h.readers.Every(time.Second, h.deliverAll) }

// Stop stops delivery and waits for it to end.
func (h *Hooks) Stop() { h.readers.Stop() }

// deliverAll runs one delivery loop for each webhook, for as long as this node is the cluster's leader.
func (h *Hooks) deliverAll(ctx context.Context) {
	h.site.RunForEachSystem(ctx, settingKind, func(ctx context.Context, name string, raw []byte) {
		var s storedSetting
		if err := json.Unmarshal(raw, &s); err != nil {
			h.site.Logger.Error("cannot decode webhook settings", "webhook", name, "error", err)
			return
		}
		h.deliver(ctx, s)
	})
}

// deliver runs the delivery loop of one webhook until ctx is cancelled, restarting the loop after internal errors.
func (h *Hooks) deliver(ctx context.Context, s storedSetting) {
	defer h.setStatus(doc.Webhook{WebhookSetting: s.WebhookSetting}, true)
	if s.Paused {
		h.setStatus(webhookView(s, readDeliveryState(h.site.State, s)), false)
		<-ctx.Done()
		return
	}
	lastErr := ""
	for ctx.Err() == nil {
		err := newDispatcher(h, s).run(ctx)
		if err != nil && ctx.Err() == nil && err.Error() != lastErr {
			lastErr = err.Error()
			h.site.Logger.Warn("webhook delivery is waiting for the document log", "webhook", s.Name, "error", err)
		}
		background.Sleep(ctx, time.Second)
	}
}

// setStatus records a webhook's status for the metrics, or deletes it if remove is set.
func (h *Hooks) setStatus(w doc.Webhook, remove bool) {
	h.mu.Lock()
	if h.statuses[w.Name] = w; remove {
		delete(h.statuses, w.Name)
	}
	h.mu.Unlock()
}

// Metrics returns the number of waiting messages, the number of abandoned messages and the age of the oldest
// waiting message, by metric name and webhook. It implements connect.Connection.
func (h *Hooks) Metrics() map[string]map[string]float64 {
	h.mu.Lock()
	defer h.mu.Unlock()
	out := map[string]map[string]float64{"waiting": {}, "failed": {}, "oldest_seconds": {}}
	for name, w := range h.statuses {
		age := 0.0
		if w.Oldest != nil {
			age = time.Since(*w.Oldest).Seconds()
		}
		out["waiting"][name], out["failed"][name], out["oldest_seconds"][name] = float64(w.Waiting), float64(w.GivenUp), age
	}
	return out
}

// defaultBackoff returns the delay after the given number of attempts, rising from 5 seconds to 4 hours.
func defaultBackoff(tries int) time.Duration {
	steps := []time.Duration{5 * time.Second, 30 * time.Second, 2 * time.Minute, 10 * time.Minute, 30 * time.Minute, time.Hour, 2 * time.Hour, 4 * time.Hour}
	return steps[min(tries-1, len(steps)-1)]
}
