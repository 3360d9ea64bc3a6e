package retention

import (
	"cmp"
	"time"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/ui"
)

const previewPath = "/api/v1/retention/preview"

// maxShownExpired is the number of documents that the page lists in a preview.
const maxShownExpired = 100

// previewRoutes returns the routes that show what automatic erasure would erase.
func (h Pages) previewRoutes() []api.Route {
	at := []api.Query{{Name: "at", About: "The day (YYYY-MM-DD, UTC) up to whose end the erasures are previewed. The default is today."}}
	atOfChange := []api.Query{{Name: "at", About: "The day (YYYY-MM-DD, UTC) up to whose end the erasures are previewed. The default is the end of the 30 days' notice."}}
	return []api.Route{
		{Method: "GET", Path: previewPath, Perm: auth.Keeping, Long: true, Query: at, Summary: "Preview automatic erasure", Answer: doc.RetentionPreview{}, Handle: h.getPreview},
		{
			Method: "POST", Path: previewPath, Perm: auth.Maintain, Long: true, Query: atOfChange, Summary: "Preview a retention policy without saving it",
			Body: doc.Retention{}, Answer: doc.RetentionPreview{}, Handle: h.previewPolicy,
		},
		{Method: "GET", Path: pagePath + "/preview", Perm: auth.Keeping, Page: true, Long: true, Query: at, Summary: "Show a preview of automatic erasure", Handle: h.showPreview},
	}
}

// endOfDay returns the last second of a day (YYYY-MM-DD) that is not in the past. The default is today.
func endOfDay(text string) (time.Time, error) {
	now := time.Now().UTC()
	day, err := time.Parse(time.DateOnly, cmp.Or(text, now.Format(time.DateOnly)))
	if err != nil {
		return day, doc.Errorf(doc.Invalid, "%q is not a valid date: use the format 2026-11-23", text)
	}
	end := day.AddDate(0, 0, 1).Add(-time.Second)
	if end.AddDate(0, 0, 1).Before(now) { // it may still be yesterday where the user is
		return day, doc.Errorf(doc.Invalid, "%s is in the past: choose today or a later date", text)
	}
	return end, nil
}

// preview returns the preview of the stored rules for the day in the request.
func (h Pages) preview(r *api.Request) (doc.RetentionPreview, error) {
	at, err := endOfDay(r.Query("at"))
	if err != nil {
		return doc.RetentionPreview{}, err
	}
	return h.Keeper.Preview(r.Context(), at)
}

func (h Pages) getPreview(r *api.Request) error {
	preview, err := h.preview(r)
	if err != nil {
		return err
	}
	return r.JSON(preview)
}

func (h Pages) previewPolicy(r *api.Request) (err error) {
	var at time.Time
	if day := r.Query("at"); day != "" {
		if at, err = endOfDay(day); err != nil {
			return err
		}
	}
	preview, err := h.Keeper.PreviewChange(r.Context(), *r.Input().(*doc.Retention), at)
	if err != nil {
		return err
	}
	return r.JSON(preview)
}

// showPreview renders the retention page with a preview.
func (h Pages) showPreview(r *api.Request) error {
	view := ui.Retention{PreviewDay: r.Query("at")}
	preview, err := h.preview(r)
	if err != nil {
		if view.Error, err = r.FormError(err); err != nil {
			return err
		}
		return h.render(r, view)
	}
	view.Preview = &preview
	for _, d := range preview.Documents[:min(len(preview.Documents), maxShownExpired)] {
		if link := r.DocumentLink(d.ID); link != nil {
			view.Expired = append(view.Expired, ui.HeldDocument{ID: link.ID, Name: cmp.Or(link.Name, link.ID), At: d.ReceivedAt})
		}
	}
	return h.render(r, view)
}
