package lists

import (
	"cmp"
	"net/url"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/forms"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/reflist"
	"github.com/recto-edge/recto/node/lists"
	"github.com/recto-edge/recto/ui"
)

const pagePath = "/settings/lists"

func (h Handlers) pageRoutes() []api.Route {
	listForm := func(path, action, summary string, do func(*api.Request, url.Values) (string, error)) api.Route {
		again := func(r *api.Request, _ url.Values, message string) error { return h.renderList(r, message) }
		return forms.Form{Path: pagePath + "/:list" + path, Perm: auth.TypesWrite, Action: action, Summary: summary, Do: do, Again: again}.Route()
	}
	return []api.Route{
		{Method: "GET", Path: pagePath, Perm: auth.TypesWrite, Page: true, Summary: "List the reference lists",
			Handle: func(r *api.Request) error { return h.renderLists(r, nil, nil) }},
		{Method: "POST", Path: pagePath, Perm: auth.TypesWrite, Page: true, Action: actionImport, Long: true, Summary: "Preview or import a reference list",
			Handle: h.submitImportForm},
		{Method: "GET", Path: pagePath + "/:list", Perm: auth.TypesWrite, Page: true, Sees: actionView, Summary: "Show a reference list",
			Handle: func(r *api.Request) error { r.SetAuditDetail(listName(r)); return h.renderList(r, "") }},
		listForm("/access", actionAccess, "Set which access scopes see a reference list", func(r *api.Request, form url.Values) (string, error) {
			return pagePath + "/" + listName(r) + "?saved=1", h.setAccess(r, form["visible_to"])
		}),
		listForm("/delete", actionDelete, "Delete a reference list", func(r *api.Request, _ url.Values) (string, error) {
			return pagePath, h.Store.Delete(r.Context(), listName(r), false)
		}),
	}
}

// renderLists renders the overview, with the preview of an import and its error if there are any.
func (h Handlers) renderLists(r *api.Request, preview *ui.ReferenceImport, failure error) error {
	view := ui.ReferenceLists{Frame: r.Frame("settings"), Import: preview}
	var err error
	if failure != nil {
		if view.Error, err = r.FormError(failure); err != nil {
			return err
		}
	}
	if view.Lists, err = h.Store.Infos(r.Context()); err != nil {
		return err
	}
	return r.Render(ui.PageReferenceLists, view)
}

// renderList renders the page of the list in the path. A list whose content is lost can still be replaced or deleted there.
func (h Handlers) renderList(r *api.Request, errorMessage string) error {
	l, info, err := h.Store.Open(r.Context(), listName(r))
	view := ui.ReferenceList{Frame: r.Frame("settings"), List: info, Error: errorMessage, Saved: r.Query("saved") != ""}
	switch {
	case err == nil:
		view.Rows = l.Rows()[:min(l.Len(), defaultLimit)]
	case info.Name == "":
		return err
	default:
		view.Error = cmp.Or(errorMessage, r.ErrorMessage(err))
	}
	types, err := h.Types(r.Context())
	if err != nil {
		return err
	}
	for _, t := range types {
		view.Types = append(view.Types, ui.Option{Value: t.Name, Text: cmp.Or(t.Title, t.Name), Selected: slices.Contains(info.VisibleTo, t.Name)})
	}
	return r.Render(ui.PageReferenceList, view)
}

// submitImportForm previews an uploaded file or, if the URL names a staged upload, handles the form of its preview.
func (h Handlers) submitImportForm(r *api.Request) error {
	r.SetAuditAction(actionPreview)
	upload := r.Query("upload")
	if upload == "" {
		return h.previewUpload(r)
	}
	form, err := r.Form()
	if err != nil {
		return err
	}
	content, err := h.Store.StagedUpload(r.Context(), upload)
	if form.Get("do") == "cancel" {
		if err == nil {
			h.Store.DiscardUpload(r.Context(), upload)
		}
		return forms.Redirect(r, pagePath, nil)
	} else if err != nil {
		return h.renderLists(r, nil, err)
	}
	name := form.Get("list")
	o := reflist.ImportOptions{File: api.CleanFileName(form.Get("file")), Key: form.Get("key"), Encoding: form.Get("encoding")}
	if o.Formats, err = chosenFormats(form); err != nil {
		return h.renderLists(r, nil, err)
	}
	if o.DryRun = form.Get("do") != "import" || !h.wasPreviewed(r, form); !o.DryRun {
		r.SetAuditAction(actionImport)
		o.Force = form.Get("force") != "" && form.Get("key") == form.Get("shown_key") // another key removes other entries
	}
	out, err := h.runImport(r, name, content, o)
	if r.Audit(err) != nil || o.DryRun {
		preview := &ui.ReferenceImport{Import: out, Name: name, File: o.File, Upload: upload, Formats: o.Formats}
		if out.Encoding == nil && o.Encoding != "" { // so that the user can choose another
			preview.Encoding = &doc.ListEncoding{Name: o.Encoding}
		}
		return h.renderLists(r, preview, err)
	}
	h.Store.DiscardUpload(r.Context(), upload)
	return r.Redirect(pagePath + "/" + name)
}

// chosenFormats returns the formats of columns that a user has chosen in the form of a preview.
func chosenFormats(form url.Values) (reflist.Formats, error) {
	formats := reflist.Formats{}
	if form.Get("encoding") != form.Get("shown_encoding") && form.Get("shown_encoding") != "" {
		return formats, nil // the names of the columns may change
	}
	return formats, formats.Set(strings.Join(form["format"], ","))
}

// wasPreviewed reports whether the user has seen the effect of form: its encoding, and the list that it replaces.
func (h Handlers) wasPreviewed(r *api.Request, form url.Values) bool {
	infos, err := h.Store.Infos(r.Context())
	replaces := slices.ContainsFunc(infos, func(info reflist.Info) bool { return info.Name == form.Get("list") })
	return err == nil && form.Get("encoding") == form.Get("shown_encoding") && (!replaces || form.Get("list") == form.Get("shown_list"))
}

// previewUpload stages the uploaded file and renders its preview. The query parameter "list" names the list to replace.
func (h Handlers) previewUpload(r *api.Request) error {
	file, content, err := readUpload(r)
	if err != nil {
		return h.renderLists(r, nil, err)
	}
	preview := &ui.ReferenceImport{Name: cmp.Or(r.Query("list"), lists.SuggestName(file)), File: file}
	var failure error
	if preview.Import, failure = h.runImport(r, preview.Name, content, reflist.ImportOptions{File: file, DryRun: true}); preview.List.Columns == nil {
		return h.renderLists(r, nil, failure) // no choice in the preview would help
	}
	if preview.Upload, err = h.Store.StageUpload(r.Context(), content); err != nil {
		return h.renderLists(r, nil, err)
	}
	return h.renderLists(r, preview, r.Audit(failure))
}
