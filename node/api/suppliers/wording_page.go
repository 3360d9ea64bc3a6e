package suppliers

import (
	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/forms"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/ui"
)

// wordingPageRoutes returns the page with the setting for unread wording, and its form.
func (h handlers) wordingPageRoutes() []api.Route {
	const path = "/settings/wording"
	save := forms.Form{
		Path: path, Perm: auth.Maintain, Action: "suppliers.wording", Summary: "Save the setting for unread wording",
		Do: func(r *api.Request, form values) (string, error) {
			return path + "?saved=true", h.saveWordingSettings(r, doc.WordingSettings{AllowUnread: form.Get("review_wording") == ""})
		},
		Again: func(r *api.Request, _ values, message string) error { return h.renderWordingPage(r, message) },
	}
	show := func(r *api.Request) error { return h.renderWordingPage(r, "") }
	return []api.Route{{Method: "GET", Path: path, Perm: auth.Maintain, Page: true, Summary: "Show the setting for unread wording", Handle: show}, save.Route()}
}

// renderWordingPage renders the page with the stored setting. errorMessage may be empty.
func (h handlers) renderWordingPage(r *api.Request, errorMessage string) error {
	return r.Render(ui.PageWording, ui.WordingSetting{
		Frame: r.Frame("settings"), IsReviewed: !h.books.WordingSettings().AllowUnread, Saved: r.Query("saved") != "", Error: errorMessage,
	})
}
