package webhook

import (
	"context"
	"net/url"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/ui"
)

const (
	templateName       = "webhooks"
	maxDeliveriesShown = 30
)

// pageDetails is what the webhooks page shows besides the standard list.
type pageDetails struct {
	TakenAt map[string]time.Time // last successful delivery, by webhook; zero if none
	Latest  []deliveryRow        // most recent delivery attempts
	Today   string               // default date of the replay form
}

// outcome is the result of an action on the page.
type outcome struct {
	New   *shownSecret // just created; shown only once
	Trial *deliveryRow // result of the message just sent
}

// shownSecret is a new signing secret for display on the page.
type shownSecret struct {
	// Name is the webhook's name.
	Name, Secret string
	// Rotated is true if the secret replaces an earlier one.
	Rotated bool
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
	// Withdrawn reports that the message withdrew the document.
	Withdrawn bool
}

// Stored implements connect.Service.
func (h *Hooks) Stored(_ context.Context, name string) (doc.WebhookSetting, error) {
	s, _, err := h.settings().Load(name)
	return s.masked(), err
}

// SaveForm implements connect.Service. The outcome includes the secret of a new webhook.
func (h *Hooks) SaveForm(r *api.Request, name string, in doc.WebhookSetting, page *ui.SectionPage) error {
	in.Withdrawals = new(in.Withdrawals != nil && *in.Withdrawals) // a form omits an unticked box
	if in.Name = name; page.Editing {
		if err := h.update(r.Context(), in, r.Principal().String()); r.Audit(err) != nil {
			return err
		}
		return h.ShowTest(r, name, page)
	}
	w, err := h.Add(r.Context(), in, r.Principal().String())
	if err != nil {
		return err
	}
	out := outcome{New: &shownSecret{Name: name, Secret: w.Secret}}
	if t, err := h.Test(r.Context(), name); err == nil { // show the secret even if the test fails
		out.Trial = rowFromTest(name, t)
	}
	page.Outcome = out
	return nil
}

// ShowTest implements connect.Service.
func (h *Hooks) ShowTest(r *api.Request, name string, page *ui.SectionPage) error {
	t, err := h.Test(r.Context(), name)
	page.Outcome = outcome{Trial: rowFromTest(name, t)}
	return err
}

// resendFromPage resends the document in the request's path, and puts the receiver's response on page.
func (h *Hooks) resendFromPage(r *api.Request, name string, _ url.Values, page *ui.SectionPage) error {
	d, err := h.Resend(r.Context(), name, r.DocumentID())
	page.Outcome = outcome{Trial: rowFromDelivery(name, d)}
	return err
}

// replayFromPage resends the events since the date in the submitted form.
func (h *Hooks) replayFromPage(r *api.Request, name string, form url.Values, _ *ui.SectionPage) error {
	since, err := time.Parse(time.DateOnly, form.Get("since"))
	if err != nil {
		return doc.Errorf(doc.Invalid, "%q is not a valid date: use the format 2026-11-23", form.Get("since"))
	}
	return h.Replay(r.Context(), name, doc.WebhookReplay{Since: &since})
}

// rotateFromPage rotates the webhook's secret, and puts the new secret on page.
func (h *Hooks) rotateFromPage(r *api.Request, name string, _ url.Values, page *ui.SectionPage) error {
	w, err := h.RotateSecret(r.Context(), name)
	page.Outcome = outcome{New: &shownSecret{Name: name, Secret: w.Secret, Rotated: true}}
	return err
}

// rowFromTest converts the result of a test message to the named webhook into a row of the page's delivery table.
func rowFromTest(name string, t doc.WebhookTestResult) *deliveryRow {
	return &deliveryRow{To: name, Status: t.Status, TookMS: int(t.TookMS), Why: t.Trouble}
}

// rowFromDelivery converts a delivery attempt to the named webhook into a row of the page's delivery table.
func rowFromDelivery(name string, d doc.WebhookDelivery) *deliveryRow {
	return &deliveryRow{To: name, Document: string(d.Document), State: string(d.State), Why: d.Trouble, Status: d.Status, TookMS: int(d.TookMS), At: d.At, Withdrawn: d.Withdrawn}
}

// ListOnPage implements connect.Service. It also lists the latest deliveries.
func (h *Hooks) ListOnPage(r *api.Request, page *ui.SectionPage) error {
	list, err := h.List(r.Context())
	if err != nil {
		return err
	}
	v := pageDetails{TakenAt: map[string]time.Time{}, Today: time.Now().UTC().Format(time.DateOnly)}
	for _, w := range list {
		page.List = append(page.List, h.site.StatusRow(settingKind, w.Name, w.URL, w.Paused))
		if w.TakenAt != nil {
			v.TakenAt[w.Name] = *w.TakenAt
		}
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
	page.Details = v
	return nil
}
