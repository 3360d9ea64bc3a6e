package webhook

import (
	"net/url"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/forms"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/ui"
)

const (
	pagePath           = connect.Base + "/webhooks"
	templateName       = "webhooks"
	maxDeliveriesShown = 30
)

// pageView is the template data of the webhooks page.
type pageView struct {
	ui.Frame
	// List holds the configured webhooks, and Latest their most recent delivery attempts.
	List   []webhookRow
	Latest []deliveryRow
	Error  string
	New    *shownSecret // just created; shown only once
	Trial  *deliveryRow // result of the test just sent
	// Typed holds the values to show in the form.
	Typed formValues
	// States and Types list the document states and types that a webhook can be limited to.
	States []ui.Option
	Types  []ui.Option
	Today  string // default date of the replay form
}

// webhookRow is one webhook in the page's list.
type webhookRow struct {
	ui.Connection
	TakenAt time.Time // last successful delivery; zero if none
}

// shownSecret is a new signing secret for display on the page.
type shownSecret struct {
	// Name is the webhook's name.
	Name, Secret string
	// Rotated is true if the secret replaces an earlier one.
	Rotated bool
}

// formValues holds the input of the "add webhook" form, to show it again after an error.
type formValues struct{ Name, URL, Private, CA string }

// deliveryRow is a delivery attempt and the receiver's response, for display on the page.
type deliveryRow struct {
	// To is the webhook's name. Document and State are the ID and state of the document that the message was
	// about. Why is the error message, or "" on success.
	To, Document, State, Why string
	// Status is the HTTP status of the response, and TookMS the duration in milliseconds.
	Status, TookMS int
	At             time.Time
}

// pageRoutes returns the routes of the webhooks page and its forms.
func (h *Hooks) pageRoutes() []api.Route {
	const one, param = pagePath + "/:webhook", "webhook"
	redisplay := func(r *api.Request, _ url.Values, errMsg string) error {
		return h.render(r, pageView{Error: errMsg})
	}
	pause := func(paused bool) connect.FormHandler {
		return func(r *api.Request, name string, _ url.Values) (string, error) {
			return pagePath, h.Pause(r.Context(), name, paused)
		}
	}
	return []api.Route{
		{Method: "GET", Path: pagePath, Perm: auth.Maintain, Page: true, Summary: "systems that are told of documents", Handle: func(r *api.Request) error { return h.render(r, pageView{}) }},
		forms.Form{
			Path: pagePath, Action: "webhook.add", Summary: "tell another system what becomes of documents", Perm: auth.Maintain, Do: h.handleAdd,
			Again: func(r *api.Request, v url.Values, errMsg string) error {
				return h.render(r, pageView{Error: errMsg, Typed: formValues{Name: v.Get("name"), URL: v.Get("url"), Private: v.Get("private"), CA: v.Get("ca")}})
			},
		}.Route(),
		connect.FormRoute(one+"/test", param, "webhook.test", "send a test message", func(r *api.Request, name string, _ url.Values) (string, error) {
			t, err := h.Test(r.Context(), name)
			if err != nil {
				return "", err
			}
			return "", h.render(r, pageView{Trial: rowFromTest(name, t)})
		}, redisplay),
		connect.FormRoute(one+"/documents/:id", param, "webhook.send", "send what a document says once more", func(r *api.Request, name string, _ url.Values) (string, error) {
			d, err := h.Resend(r.Context(), name, r.DocumentID())
			if err != nil {
				return "", err
			}
			return "", h.render(r, pageView{Trial: rowFromDelivery(name, d)})
		}, redisplay),
		connect.FormRoute(one+"/pause", param, "webhook.pause", "send nothing for now", pause(true), redisplay),
		connect.FormRoute(one+"/resume", param, "webhook.resume", "send again, beginning with what waits", pause(false), redisplay),
		connect.FormRoute(one+"/replay", param, "webhook.replay", "send again what changed since a day", func(r *api.Request, name string, v url.Values) (string, error) {
			since, err := time.Parse(time.DateOnly, v.Get("since"))
			if err != nil {
				return "", doc.Errorf(doc.Invalid, "%q is not a valid date: use the format 2026-11-23", v.Get("since"))
			}
			return pagePath, h.Replay(r.Context(), name, doc.WebhookReplay{Since: &since})
		}, redisplay),
		connect.FormRoute(one+"/secret", param, "webhook.rotate", "make a new secret", func(r *api.Request, name string, _ url.Values) (string, error) {
			w, err := h.RotateSecret(r.Context(), name)
			if err != nil {
				return "", err
			}
			return "", h.render(r, pageView{New: &shownSecret{Name: name, Secret: w.Secret, Rotated: true}})
		}, redisplay),
		connect.FormRoute(one+"/remove", param, "webhook.remove", "tell a system nothing more", func(r *api.Request, name string, _ url.Values) (string, error) {
			return pagePath, h.Remove(r.Context(), name)
		}, redisplay),
	}
}

// handleAdd creates a webhook from the submitted form, and shows its secret and the result of a test message.
func (h *Hooks) handleAdd(r *api.Request, v url.Values) (string, error) {
	in := doc.WebhookSetting{Name: v.Get("name"), URL: connect.NormaliseURL(v.Get("url")), CA: v.Get("ca"), OnlySure: v.Get("only_sure") != ""}
	in.Private = connect.SplitList(v.Get("private"))
	for _, s := range v["state"] {
		in.States = append(in.States, doc.State(s))
	}
	if t := v.Get("type"); t != "" {
		in.Types = []string{t}
	}
	w, err := h.Add(r.Context(), in, r.Principal().String())
	if err != nil {
		return "", err
	}
	out := pageView{New: &shownSecret{Name: w.Name, Secret: w.Secret}}
	if t, err := h.Test(r.Context(), w.Name); err == nil { // show the secret even if the test fails
		out.Trial = rowFromTest(w.Name, t)
	}
	return "", h.render(r, out)
}

// rowFromTest converts the result of a test message to the named webhook into a row of the page's delivery table.
func rowFromTest(name string, t doc.WebhookTestResult) *deliveryRow {
	return &deliveryRow{To: name, Status: t.Status, TookMS: int(t.TookMS), Why: t.Trouble}
}

// rowFromDelivery converts a delivery attempt to the named webhook into a row of the page's delivery table.
func rowFromDelivery(name string, d doc.WebhookDelivery) *deliveryRow {
	return &deliveryRow{To: name, Document: string(d.Document), State: string(d.State), Why: d.Trouble, Status: d.Status, TookMS: int(d.TookMS), At: d.At}
}

// render renders the webhooks page with all webhooks and their latest deliveries.
func (h *Hooks) render(r *api.Request, v pageView) error {
	list, err := h.List(r.Context())
	if err != nil {
		return err
	}
	v.Frame, v.Today = r.Frame(connect.Menu), time.Now().UTC().Format(time.DateOnly)
	if v.Types, err = h.site.TypeOptions(r.Context(), ""); err != nil {
		return err
	}
	for _, s := range []doc.State{doc.StateDone, doc.StateReview, doc.StateFailed, doc.StateHeld, doc.StateErased} {
		v.States = append(v.States, ui.Option{Value: string(s), Selected: true})
	}
	for _, w := range list {
		l := webhookRow{Connection: h.site.StatusRow(settingKind, w.Name, w.URL, w.Paused)}
		if w.TakenAt != nil {
			l.TakenAt = *w.TakenAt
		}
		v.List = append(v.List, l)
		for _, d := range w.Latest {
			v.Latest = append(v.Latest, *rowFromDelivery(w.Name, d))
		}
	}
	slices.SortStableFunc(v.Latest, func(a, b deliveryRow) int { return b.At.Compare(a.At) })
	v.Latest = v.Latest[:min(len(v.Latest), maxDeliveriesShown)]
	return r.Render(templateName, v)
}
