package webhook

import (
	"net/url"
	"slices"
	"strings"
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

// formValues holds the values of the form that adds or edits a webhook.
type formValues struct {
	Name, URL, Private, CA string
	States                 []doc.State // empty: the default states
	Types                  []string
	OnlySure               bool
	Editing                bool // the webhook exists already
}

// formOf returns the form values for a webhook's settings.
func formOf(s doc.WebhookSetting, editing bool) formValues {
	return formValues{Name: s.Name, URL: s.URL, Private: strings.Join(s.Private, ", "), CA: s.CA, States: s.States, Types: s.Types, OnlySure: s.OnlySure, Editing: editing}
}

// parseForm returns the settings in a submitted form.
func parseForm(v url.Values) doc.WebhookSetting {
	in := doc.WebhookSetting{Name: v.Get("name"), URL: connect.NormaliseURL(v.Get("url")), CA: v.Get("ca"), OnlySure: v.Get("only_sure") != ""}
	in.Private = connect.SplitList(v.Get("private"))
	in.Types = connect.SplitList(strings.Join(v["type"], ","))
	for _, s := range v["state"] {
		in.States = append(in.States, doc.State(s))
	}
	return in
}

// deliveryRow is a delivery attempt and the receiver's response, for display on the page.
type deliveryRow struct {
	// To is the webhook's name. Document and State are the ID and state of the document that the message was
	// about. Why is the error message, or "" on success.
	To, Document, State, Why string
	// Name is the document's file name, or "" if the user may not see the document.
	Name string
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
		{Method: "GET", Path: pagePath, Perm: auth.Maintain, Page: true, Summary: "systems that are told of documents", Handle: h.showPage},
		forms.Form{
			Path: pagePath, Action: "webhook.add", Summary: "tell another system what becomes of documents", Perm: auth.Maintain, Do: h.handleAdd,
			Again: func(r *api.Request, v url.Values, errMsg string) error {
				return h.render(r, pageView{Error: errMsg, Typed: formOf(parseForm(v), false)})
			},
		}.Route(),
		connect.FormRoute(one+"/edit", param, "webhook.set", "Change a webhook", h.handleEdit, func(r *api.Request, v url.Values, errMsg string) error {
			return h.render(r, pageView{Error: errMsg, Typed: formOf(parseForm(v), true)})
		}),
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

// showPage renders the webhooks page. The query parameter "edit" names a webhook whose settings fill the form.
func (h *Hooks) showPage(r *api.Request) error {
	name := r.Query("edit")
	if name == "" {
		return h.render(r, pageView{})
	}
	s, _, err := h.getSetting(name)
	if err != nil {
		return err
	}
	return h.render(r, pageView{Typed: formOf(s.WebhookSetting, true)})
}

// handleEdit saves the submitted settings of the named webhook, and shows the result of a test message.
func (h *Hooks) handleEdit(r *api.Request, name string, v url.Values) (string, error) {
	in := parseForm(v)
	in.Name = name
	if err := h.update(r.Context(), in, r.Principal().String()); err != nil {
		return "", err
	}
	t, err := h.Test(r.Context(), name)
	if err != nil {
		return "", err
	}
	return "", h.render(r, pageView{Trial: rowFromTest(name, t)})
}

// handleAdd creates a webhook from the submitted form, and shows its secret and the result of a test message.
func (h *Hooks) handleAdd(r *api.Request, v url.Values) (string, error) {
	forms.NewName(v, "_")
	w, err := h.Add(r.Context(), parseForm(v), r.Principal().String())
	if err != nil {
		return "", err
	}
	r.SaveConnectionName(w.Name, forms.TypedName(v))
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
	v.Types = connect.SelectOptions(v.Types, v.Typed.Types)
	states := []doc.State{doc.StateDone, doc.StateReview, doc.StateFailed, doc.StateHeld, doc.StateErased}
	for _, s := range doc.States {
		chosen := slices.Contains(v.Typed.States, s)
		if chosen || slices.Contains(states, s) {
			v.States = append(v.States, ui.Option{Value: string(s), Selected: chosen || len(v.Typed.States) == 0})
		}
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
	for i, row := range v.Latest {
		if link := r.DocumentLink(doc.ID(row.Document)); link != nil {
			v.Latest[i].Name = link.Name
		}
	}
	return r.Render(templateName, v)
}
