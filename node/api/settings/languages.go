package settings

import (
	"cmp"
	"context"
	"net/url"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/forms"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/ocr/alphabet"
	"github.com/recto-edge/recto/node/health"
	"github.com/recto-edge/recto/ui"
)

const (
	languagesPage = "/settings/languages"
	languagesPath = api.Prefix + "/ocr/languages"

	actionSetLanguages   = "ocr.languages"
	actionResetLanguages = "ocr.languages_reset"
)

// LanguageStore holds the OCR languages. Package worker implements it.
type LanguageStore interface {
	// Get returns the languages in use, and reports whether they come from the setting that all nodes share.
	Get() (codes []string, shared bool)
	Set(ctx context.Context, codes []string) error
	// Reset deletes the shared setting.
	Reset(ctx context.Context) error
}

// Languages serves the page and the API routes of the OCR languages.
type Languages struct {
	Store LanguageStore
	Facts func() health.Facts
}

// OCRLanguageChoice is the request body that sets the OCR languages.
type OCRLanguageChoice struct {
	Languages []string `json:"languages"`
}

// OCRLanguages describes the OCR languages in use.
type OCRLanguages struct {
	Languages []string `json:"languages"`
	Shared    bool     `json:"shared"`
}

// Routes returns the routes of the OCR languages.
func (h Languages) Routes() []api.Route {
	again := func(r *api.Request, form url.Values, message string) error {
		return h.render(r, form["language"], message)
	}
	return []api.Route{
		{Method: "GET", Path: languagesPath, Perm: auth.StatusRead, Summary: "Get the OCR languages", Answer: OCRLanguages{}, Handle: h.respond},
		{
			Method: "PUT", Path: languagesPath, Perm: auth.Maintain, Action: actionSetLanguages, Summary: "Set the OCR languages of all nodes",
			Body: OCRLanguageChoice{}, Answer: OCRLanguages{}, Handle: h.put,
		},
		{
			Method: "DELETE", Path: languagesPath, Perm: auth.Maintain, Action: actionResetLanguages, Status: 204,
			Summary: "Use the OCR languages of each node's configuration",
			Handle:  func(r *api.Request) error { return h.Store.Reset(r.Context()) },
		},
		{Method: "GET", Path: languagesPage, Perm: auth.Maintain, Page: true, Summary: "Show the OCR languages", Handle: h.page},
		forms.Form{
			Path: languagesPage, Perm: auth.Maintain, Action: actionSetLanguages, Summary: "Save the OCR languages", Again: again,
			Do: func(r *api.Request, form url.Values) (string, error) {
				return languagesPage + "?saved=1", h.save(r, form["language"])
			},
		}.Route(),
		forms.Form{
			Path: languagesPage + "/reset", Perm: auth.Maintain, Action: actionResetLanguages, Summary: "Reset the OCR languages", Again: again,
			Do: func(r *api.Request, _ url.Values) (string, error) { return languagesPage, h.Store.Reset(r.Context()) },
		}.Route(),
	}
}

// respond responds with the languages in use as JSON.
func (h Languages) respond(r *api.Request) error {
	codes, shared := h.Store.Get()
	return r.JSON(OCRLanguages{Languages: append([]string{}, codes...), Shared: shared})
}

// put stores the languages in the JSON body.
func (h Languages) put(r *api.Request) error {
	codes := r.Input().(*OCRLanguageChoice).Languages
	if codes == nil { // a forgotten property must not clear the list
		return doc.Errorf(doc.Invalid, `"languages" is missing: send a list of codes, which may be empty`)
	}
	if err := h.save(r, codes); err != nil {
		return err
	}
	return h.respond(r)
}

// save stores the languages, and adds them to the request's audit event.
func (h Languages) save(r *api.Request, codes []string) error {
	if err := h.Store.Set(r.Context(), codes); err != nil {
		return err
	}
	r.SetAuditDetail("languages=" + cmp.Or(strings.Join(slices.Compact(slices.Sorted(slices.Values(codes))), ","), "none"))
	return nil
}

// page renders the form with the languages in use.
func (h Languages) page(r *api.Request) error {
	codes, _ := h.Store.Get()
	return h.render(r, codes, "")
}

// render renders the page with the languages in ticked selected, and an error message unless that is empty.
func (h Languages) render(r *api.Request, ticked []string, message string) error {
	view := ui.OCRLanguages{Frame: r.Frame("settings"), Error: message, Saved: r.Query("saved") != "", Machines: machines(h.Facts())}
	_, view.Shared = h.Store.Get()
	for _, language := range alphabet.Languages {
		choice := ui.OCRLanguage{Code: language.Code, Package: language.Package(), Selected: slices.Contains(ticked, language.Code)}
		if choice.Package == "" {
			view.BuiltIn = append(view.BuiltIn, choice)
		} else {
			view.External = append(view.External, choice)
		}
	}
	return r.Render(ui.PageLanguages, view)
}

// machines returns the languages that each node uses, and the packages that nodes and remote workers lack.
func machines(f health.Facts) (out []ui.OCRMachine) {
	for _, node := range f.Cluster.Members {
		if node.State == doc.MemberRemoved {
			continue
		}
		m := ui.OCRMachine{Name: node.Name, Unknown: true}
		if facts := f.Nodes[node.ID].Languages; facts != nil && node.Up {
			m = ui.OCRMachine{Name: node.Name, Languages: facts.InUse, Packages: strings.Join(facts.Packages, " ")}
		}
		out = append(out, m)
	}
	for _, worker := range f.Cluster.Workers {
		out = append(out, ui.OCRMachine{Name: worker.Name, Remote: true, Packages: worker.MissingPackages})
	}
	return out
}
