package exports

import (
	"cmp"
	"context"
	"io"
	"net/url"
	"slices"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accounting"
	"github.com/recto-edge/recto/node/export/templates"
	"github.com/recto-edge/recto/ui"
)

// maxSelection is the most documents that the form of a download may name.
const maxSelection = 500

// downloadListPage renders the download of the documents that the list's filters select.
func (h Templates) downloadListPage(r *api.Request) error {
	return h.renderListDownload(r, ui.FilesForm{})
}

// renderListDownload is like downloadListPage, with the given input in the form of PDF and text files.
func (h Templates) renderListDownload(r *api.Request, form ui.FilesForm) error {
	q, err := r.DocumentQuery()
	if err != nil {
		return err
	}
	view := ui.Download{Frame: r.Frame("documents"), Filters: url.Values{}, Files: withDefaults(r, form)}
	for _, f := range append(api.Filters(), api.Query{Name: "order"}) {
		if value := r.Query(f.Name); value != "" {
			view.Filters.Set(f.Name, value)
		}
	}
	selection := doc.Export{Query: q, Unreviewed: r.QueryBool("unreviewed"), Bills: doc.Bills(r.Query("bills")), All: r.QueryBool("all")}
	return h.renderDownload(r, view, r.Query("template"), selection)
}

// downloadSelectionPage renders the download of the documents that are ticked in the list.
func (h Templates) downloadSelectionPage(r *api.Request) error {
	return h.renderSelectionDownload(r, ui.FilesForm{})
}

// renderSelectionDownload is like downloadSelectionPage, with the given input in the form of PDF and text files.
func (h Templates) renderSelectionDownload(r *api.Request, form ui.FilesForm) error {
	name, selection, err := parseTicked(r)
	if err != nil {
		return err
	}
	view := ui.Download{Frame: r.Frame("documents"), Files: withDefaults(r, form)}
	for _, id := range selection.IDs {
		view.IDs = append(view.IDs, string(id))
	}
	return h.renderDownload(r, view, name, selection)
}

// downloadSelection streams the file of the ticked documents.
func (h Templates) downloadSelection(r *api.Request) error {
	name, selection, err := parseTicked(r)
	if err != nil {
		return err
	}
	x, err := h.Service.Open(r.Context(), name, "", translator(r))
	if err != nil {
		return err
	}
	d, err := h.Service.NewDownload(x, selection)
	if err != nil {
		return err
	}
	form, _ := r.Form() // parseTicked has read it
	skip := form.Get("skip") == "true"
	for _, id := range selection.IDs {
		if err := h.Service.CheckAccess(r.Context(), id); err != nil {
			r.AuditFailure(id, err)
		}
	}
	return r.Stream(d.Media, d.Name, func(ctx context.Context, w io.Writer) error { return d.Write(ctx, w, skip) })
}

// parseTicked returns the template and the documents that the form names.
func parseTicked(r *api.Request) (template string, selection doc.Export, err error) {
	form, err := r.Form()
	switch {
	case err != nil:
		return "", selection, err
	case len(form["id"]) == 0:
		return "", selection, doc.Errorf(doc.Invalid, "tick the documents first")
	case len(form["id"]) > maxSelection:
		return "", selection, doc.Errorf(doc.Invalid, "choose %d documents at most", maxSelection)
	}
	selection.Unreviewed, selection.Bills, selection.All = form.Get("unreviewed") == "true", doc.Bills(form.Get("bills")), form.Get("all") == "true"
	for _, text := range form["id"] {
		if id := doc.ID(text); !id.Valid() {
			return "", selection, doc.Errorf(doc.Invalid, "%q is not a valid document ID", text)
		} else if !slices.Contains(selection.IDs, id) {
			selection.IDs = append(selection.IDs, id)
		}
	}
	return form.Get("template"), selection, r.ResolveDocuments(selection.IDs...)
}

// renderDownload renders the page on which a user chooses a template for a selection, sees what the file will hold, and
// downloads it. Without a name, it selects the most recently saved template of the selection's type, or else the
// type's built-in template. Until the user chooses a template, the page first offers the complete workbook.
func (h Templates) renderDownload(r *api.Request, view ui.Download, name string, selection doc.Export) error {
	all, err := h.Service.List(r.Context(), translator(r))
	if err != nil {
		return err
	}
	types, err := h.Service.TypesIn(r.Context(), selection)
	if err != nil {
		return err
	}
	rank := func(t accounting.ExportTemplate) int {
		if i := slices.Index(types, t.Type); i >= 0 {
			return i
		}
		return len(types)
	}
	all = slices.DeleteFunc(all, func(t accounting.ExportTemplate) bool {
		isSpecialised := t.BuiltIn && (t.Type == ui.SpecialisedType || slices.Contains(view.DisabledTypes, t.Type))
		return t.ID != name && rank(t) == len(types) && (selection.Query.Type != "" || len(selection.IDs) > 0 || isSpecialised)
	})
	slices.SortStableFunc(all, func(a, b accounting.ExportTemplate) int { return cmp.Compare(rank(a), rank(b)) })
	view.AllFirst = len(all) == 0 || name == ""
	if len(all) == 0 {
		return r.Render(ui.PageDownload, view)
	}
	name = cmp.Or(name, h.Service.LastSaved(all[0].Type))
	chosen := all[max(0, slices.IndexFunc(all, func(t accounting.ExportTemplate) bool { return t.ID == name }))]
	view.Templates, view.Template = templatesView(all, chosen.ID)
	selection.Unreviewed = selection.Unreviewed && templates.AllowsUnreviewed(chosen)
	view.Unreviewed = selection.Unreviewed
	view.BillFiles = billFilesView(chosen, selection.Bills)
	selection.Bills, view.All = doc.Bills(view.Bills), selection.All && templates.IsPosted(chosen)
	view.OtherTypes = len(selection.IDs) == 0 && selection.Query.Type != chosen.Type
	if err := h.describeDownload(r, &view, chosen, selection); err != nil {
		view.Error = r.ShowError(err)
	}
	return r.Render(ui.PageDownload, view)
}

// describeDownload adds the preview, the number of documents and the omissions to view.
func (h Templates) describeDownload(r *api.Request, view *ui.Download, t accounting.ExportTemplate, selection doc.Export) error {
	p, err := h.previewTemplate(r, t, selection)
	if err != nil {
		return err
	}
	view.Preview = ui.TemplatePreview{Headings: p.Headings, Rows: p.Rows}
	x, err := h.Service.Prepare(r.Context(), t, translator(r))
	if err != nil {
		return err
	}
	var d *templates.Download
	if d, err = h.Service.NewDownload(x, selection); err != nil {
		return err
	}
	report, err := d.Report(r.Context())
	view.Included, view.Omitted = report.Included, omissionsView(report.Omitted, false)
	view.Omitted.Count, view.UnreviewedCount, view.ExportedCount = report.OmittedCount, report.UnreviewedCount, report.ExportedCount
	view.Others = otherFiles(report.SettledCount, report.ManualCount)
	return err
}

// templatesView returns the view of each template, and that of the template with the ID selected, or nil.
func templatesView(all []accounting.ExportTemplate, selected string) (views []ui.ExportTemplate, chosen *ui.ExportTemplate) {
	for _, t := range all {
		view := ui.ExportTemplate{
			ID: t.ID, Name: t.Name, Type: t.Type, Format: string(t.Format), Notes: t.Notes, Columns: len(t.Columns),
			BuiltIn: t.BuiltIn, Selected: t.ID == selected,
		}
		if views = append(views, view); view.Selected {
			chosen = &view
		}
	}
	return views, chosen
}
