package exports

import (
	"cmp"
	"maps"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accounting"
	"github.com/recto-edge/recto/node/export/templates"
	"github.com/recto-edge/recto/ui"
)

const (
	editorPath = "/export-templates"
	// tableChoice precedes the name of a table among the choices of rows.
	tableChoice = "table:"
)

// dateFormats are the formats that the editor offers.
var dateFormats = []string{"YYYY-MM-DD", "DD.MM.YYYY", "DD/MM/YYYY", "MM/DD/YYYY", "DD-MM-YYYY", "YYYY/MM/DD", "D.M.YYYY", "M/D/YYYY", "DD.MM.YY", "YYYYMMDD", "DDMMYYYY"}

func (h Templates) pageRoutes() []api.Route {
	return []api.Route{
		{Method: "GET", Path: editorPath + "/edit", Perm: auth.Maintain, Page: true, Summary: "Edit an export template", Handle: h.editPage},
		{Method: "POST", Path: editorPath + "/preview", Perm: auth.Maintain, Page: true, Summary: "Preview an export template", Handle: h.updateEditor},
		{Method: "POST", Path: editorPath, Perm: auth.Maintain, Page: true, Action: actionSave, Summary: "Save an export template", Handle: h.saveFromPage},
		{Method: "POST", Path: editorPath + "/:template/delete", Perm: auth.Maintain, Page: true, Action: actionDelete, Summary: "Delete an export template", Handle: h.deleteFromPage},
		{Method: "GET", Path: "/download", Perm: auth.Read, Page: true, Long: true, Summary: "Choose a template for the listed documents", Handle: h.downloadListPage},
		{Method: "POST", Path: "/many/download", Perm: auth.Read, Page: true, Long: true, Summary: "Choose a template for the selected documents", Handle: h.downloadSelectionPage},
		{Method: "POST", Path: "/many/download/file", Perm: auth.Read, Page: true, Long: true, Sees: "document.export", Summary: "Export the selected documents with a template", Handle: h.downloadSelection},
	}
}

// LoadPanel returns the panel that lists the export templates among the outputs.
func (h Templates) LoadPanel(r *api.Request, selected bool) (ui.Panel, error) {
	all, err := h.Service.List(r.Context(), translator(r))
	if err != nil {
		return ui.Panel{}, err
	}
	types, err := h.Types(r.Context())
	if err != nil {
		return ui.Panel{}, err
	}
	view := ui.ExportTemplates{Selected: selected, TypeList: typeOptions(doc.EnabledTypes(types), doc.TypeBooked)}
	views, _ := templatesView(all, "")
	for i, t := range views {
		if k := slices.IndexFunc(types, func(typ doc.Type) bool { return typ.Name == t.Type }); k >= 0 {
			t.Type = cmp.Or(types[k].Title, t.Type)
		}
		switch {
		case !t.BuiltIn:
			if _, err := h.Service.Prepare(r.Context(), all[i], translator(r)); err != nil {
				t.Problem = r.ErrorMessage(err)
			}
			view.Own = append(view.Own, t)
		case all[i].Type == doc.TypeBooked && r.Frame("").HasInvoices():
			view.BuiltIn = append(view.BuiltIn, t)
		}
	}
	return ui.Panel{Template: ui.PanelExportTemplates, Data: view, InUse: len(view.Own) > 0, FirstStep: "main"}, nil
}

func typeOptions(types []doc.Type, selected string) (out []ui.Option) {
	for _, typ := range types {
		out = append(out, ui.Option{Value: typ.Name, Text: cmp.Or(typ.Title, typ.Name), Selected: typ.Name == selected})
	}
	return out
}

// editPage opens a template in the editor. A built-in template, or any with copy=true, becomes a new template.
func (h Templates) editPage(r *api.Request) error {
	t, err := h.Service.Find(r.Context(), cmp.Or(r.Query("template"), "default"), r.Query("type"), translator(r))
	if err != nil {
		return err
	}
	if t.BuiltIn || r.QueryBool("copy") {
		t.ID, t.Name = "", t.Name+" "+translator(r)("export_templates", "copy_suffix")
	}
	return h.renderEditor(r, t, ui.TemplateEditor{Back: r.Query("back")})
}

// updateEditor renders the editor for the submitted form, after moving, removing or adding a column if a button asks for it.
func (h Templates) updateEditor(r *api.Request) error {
	form, err := r.Form()
	if err != nil {
		return err
	}
	t, err := parseTemplate(form)
	view := ui.TemplateEditor{Back: form.Get("back"), TaxCodes: form.Get("tax_codes")}
	if err != nil {
		view.Preview.Problem = r.ErrorMessage(err)
	}
	action, position, _ := strings.Cut(form.Get("do"), ":")
	i, err := strconv.Atoi(position)
	exists := err == nil && i >= 0 && i < len(t.Columns)
	switch {
	case action == "preview": // the script replaces only the preview
		view.PreviewOnly = true
	case action == "add" && len(t.Columns) < templates.MaxColumns:
		t.Columns = append(t.Columns, accounting.TemplateColumn{})
	case action == "remove" && exists:
		t.Columns = slices.Delete(t.Columns, i, i+1)
	case action == "up" && exists && i > 0:
		t.Columns[i-1], t.Columns[i] = t.Columns[i], t.Columns[i-1]
	case action == "down" && exists && i+1 < len(t.Columns):
		t.Columns[i+1], t.Columns[i] = t.Columns[i], t.Columns[i+1]
	}
	if form.Has("columns_for") && form.Get("columns_for") != form.Get("rows") {
		if columns, err := h.Service.ColumnsForRows(r.Context(), t, translator(r)); err == nil { // the preview explains an error
			t.Columns = columns
		}
	}
	return h.renderEditor(r, t, view)
}

// saveFromPage stores the submitted template, and returns to the page that the user came from with the template selected.
func (h Templates) saveFromPage(r *api.Request) error {
	form, err := r.Form()
	if err != nil {
		return err
	}
	draft, err := parseTemplate(form)
	t := draft
	if err == nil {
		t, err = h.saveAudited(r, draft.ID, draft)
	}
	if r.Audit(err) != nil {
		return h.renderEditor(r, draft, ui.TemplateEditor{Back: form.Get("back"), TaxCodes: form.Get("tax_codes"), Error: r.ShowError(err)})
	}
	path, rawQuery, _ := strings.Cut(form.Get("back"), "?")
	query, _ := url.ParseQuery(rawQuery) // keeps the valid parameters
	if path == "/exports" {
		query.Set("type", t.Type)
		query.Set("format", templateChoice+t.ID)
		return r.Redirect("/exports?" + query.Encode())
	}
	query.Set("template", t.ID)
	query.Set("type", t.Type)
	return r.Redirect("/download?" + query.Encode())
}

func (h Templates) deleteFromPage(r *api.Request) error {
	if err := r.Audit(h.deleteAudited(r)); err != nil {
		return err
	}
	return r.Redirect(editorPath)
}

// parseTemplate returns the template in the editor's form. It returns as much as it can read even with an error.
func parseTemplate(form url.Values) (t accounting.ExportTemplate, err error) {
	t = accounting.ExportTemplate{
		ID: form.Get("template"), Name: form.Get("name"), Type: form.Get("type"), Format: doc.ExportFormat(form.Get("format")),
		Rows: accounting.TemplateRows(form.Get("rows")), DateFormat: form.Get("date_format"), NumberFormat: form.Get("number_format"),
		Separator: strings.Replace(form.Get("separator"), "tab", "\t", 1), BOM: form.Has("bom"), NoHeadings: form.Has("no_headings"),
		NoCreditNotes: form.Has("no_credit_notes"), Destination: form.Get("destination"), Notes: strings.TrimSpace(form.Get("notes")),
	}
	if table, ok := strings.CutPrefix(form.Get("rows"), tableChoice); ok {
		t.Rows, t.Table = accounting.RowsTable, table
	}
	at := func(name string, i int) string {
		if i < len(form[name]) {
			return form[name][i]
		}
		return ""
	}
	for i, source := range form["source"][:min(len(form["source"]), templates.MaxColumns+1)] {
		if source == templates.MetadataPrefix {
			source += strings.TrimSpace(at("key", i))
		}
		maxLength, err := strconv.Atoi(cmp.Or(strings.TrimSpace(at("max_length", i)), "0"))
		if err != nil {
			maxLength = -1 // which validation reports
		}
		t.Columns = append(t.Columns, accounting.TemplateColumn{
			Heading: at("heading", i), Source: source, Fallback: at("fallback", i), Value: at("value", i),
			Required: at("rule", i) == "required", Unique: at("rule", i) == "unique", MaxLength: maxLength,
		})
	}
	if text := strings.TrimSpace(form.Get("max_rows")); text != "" {
		if t.MaxRows, err = strconv.Atoi(text); err != nil {
			t.MaxRows = -1 // validation rejects this
		}
	}
	t.TaxCodes, err = parseTaxCodes(form.Get("tax_codes"))
	return t, err
}

// parseTaxCodes reads lines such as "20 = 20% (VAT on Expenses)".
func parseTaxCodes(text string) (map[string]string, error) {
	codes := map[string]string{}
	for line := range strings.Lines(text) {
		rate, code, ok := strings.Cut(line, "=")
		_, repeated := codes[strings.TrimSpace(rate)]
		if rate = strings.TrimSpace(rate); ok && !repeated {
			codes[rate] = strings.TrimSpace(code)
		} else if rate != "" {
			return codes, doc.Errorf(doc.Invalid, "%q is not a valid tax code line: write each rate once, as in 20 = Standard rate", strings.TrimSpace(line))
		}
	}
	return codes, nil
}

// renderEditor renders the editor for t, which may be invalid. view holds what t does not determine.
func (h Templates) renderEditor(r *api.Request, t accounting.ExportTemplate, view ui.TemplateEditor) error {
	view.Frame = r.Frame("settings")
	if view.Preview.Problem == "" {
		view.Preview = h.previewView(r, t, view.Back)
	}
	if view.PreviewOnly {
		return r.Render(ui.PageExportTemplateEdit, view)
	}
	types, err := h.Types(r.Context())
	if err != nil {
		return err
	}
	typ := doc.Type{Name: t.Type}
	if i := slices.IndexFunc(types, func(typ doc.Type) bool { return typ.Name == t.Type }); i >= 0 {
		typ = types[i]
	}
	view.ID, view.Name, view.Type, view.TypeTitle, view.Format = t.ID, t.Name, t.Type, cmp.Or(typ.Title, typ.Name), string(t.Format)
	view.BOM, view.NoHeadings, view.NoCreditNotes, view.MaxRows = t.BOM, t.NoHeadings, t.NoCreditNotes, max(t.MaxRows, 0)
	view.Destination, view.Notes, view.Rows = t.Destination, t.Notes, rowOptions(t, typ, translator(r))
	view.DateFormats = options(append([]string{""}, dateFormats...), t.DateFormat)
	view.NumberFormats = options(templates.NumberFormats, cmp.Or(t.NumberFormat, templates.NumberFormats[0]))
	view.Separators = options([]string{",", ";", "tab", "|"}, strings.Replace(cmp.Or(t.Separator, ","), "\t", "tab", 1))
	for _, rate := range slices.Sorted(maps.Keys(t.TaxCodes)) {
		if r.Method() == "GET" { // a submitted form keeps the text as it was typed
			view.TaxCodes += rate + " = " + t.TaxCodes[rate] + "\n"
		}
	}
	sources, _ := h.Service.Sources(r.Context(), t, translator(r)) // the preview explains a missing type or table
	for _, s := range sources {
		group, _, _ := strings.Cut(s.Name, ".")
		if len(view.Sources) == 0 || view.Sources[len(view.Sources)-1].Name != group {
			view.Sources = append(view.Sources, ui.SourceGroup{Name: group})
		}
		last := &view.Sources[len(view.Sources)-1]
		last.Options = append(last.Options, ui.Option{Value: s.Name, Text: s.Title})
	}
	for i, c := range t.Columns {
		column := ui.TemplateColumn{Index: i, Heading: c.Heading, Source: c.Source, Fallback: c.Fallback, Value: c.Value, Required: c.Required, Unique: c.Unique}
		column.MaxLength = c.MaxLength
		if key, ok := strings.CutPrefix(c.Source, templates.MetadataPrefix); ok {
			column.Source, column.Key = templates.MetadataPrefix, key
		}
		view.Columns = append(view.Columns, column)
	}
	return r.Render(ui.PageExportTemplateEdit, view)
}

// previewView returns the preview of t on the documents of the download that follows saving, or the reason why there is
// none. back is the address of the page that the user came from.
func (h Templates) previewView(r *api.Request, t accounting.ExportTemplate, back string) ui.TemplatePreview {
	_, rawQuery, _ := strings.Cut(back, "?")
	filters, _ := url.ParseQuery(rawQuery) // keeps the valid parameters
	q, err := api.ParseFilters(filters.Get)
	var p accounting.TemplatePreview
	if err == nil {
		p, err = h.previewTemplate(r, t, doc.Export{Query: q, All: true, Unreviewed: filters.Get("unreviewed") == "true" && templates.AllowsUnreviewed(t)})
	}
	if err != nil {
		return ui.TemplatePreview{Problem: r.ErrorMessage(err)}
	}
	return ui.TemplatePreview{Headings: p.Headings, Rows: p.Rows, Omitted: omissionsView(p.Omitted, false)}
}

// options returns values as choices. If selected is not among them, it is added.
func options(values []string, selected string) (out []ui.Option) {
	if !slices.Contains(values, selected) {
		values = append(slices.Clone(values), selected)
	}
	for _, v := range values {
		out = append(out, ui.Option{Value: v, Text: v, Selected: v == selected})
	}
	return out
}

// rowOptions returns the kinds of row that a template of typ can have.
func rowOptions(t accounting.ExportTemplate, typ doc.Type, translate func(group, word string) string) []ui.Option {
	selected := string(cmp.Or(t.Rows, accounting.RowsDocument))
	if t.Rows == accounting.RowsTable {
		selected = tableChoice + t.Table
	}
	values := []string{string(accounting.RowsDocument)}
	for _, f := range typ.Fields {
		if f.Type == doc.Table {
			values = append(values, tableChoice+f.Name)
		}
	}
	if typ.Name == doc.TypeBooked {
		values = append(values, string(accounting.RowsBillLines), string(accounting.RowsTaxRates))
	}
	out := options(values, selected)
	for i, o := range out {
		out[i].Text = translate("template_rows", o.Value)
		if name, ok := strings.CutPrefix(o.Value, tableChoice); ok {
			f, _ := typ.Field(name)
			out[i].Text = translate("template_rows", "table") + " " + translate("title", cmp.Or(f.Title, name))
		}
	}
	return out
}
