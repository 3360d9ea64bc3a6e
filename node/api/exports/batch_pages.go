package exports

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/doc/accounting"
	"github.com/recto-edge/recto/node/export/batches"
	"github.com/recto-edge/recto/node/export/templates"
	"github.com/recto-edge/recto/node/result/booking"
	"github.com/recto-edge/recto/ui"
)

// maxPageRows is the length at which a page cuts a list of invoices. The API returns all of them.
const maxPageRows = 500

// templateChoice precedes the ID of a template among the formats of the form.
const templateChoice = "template:"

// defaultChoice returns the format or template of the latest batch of a type, or else DATEV if that is set up, or else the
// default template. offered lists the templates that still exist.
func (h Batches) defaultChoice(docType string, existing []accounting.Batch, offered []accounting.ExportTemplate) string {
	existing = slices.DeleteFunc(slices.Clone(existing), func(b accounting.Batch) bool { return batches.TypeOf(b) != docType })
	switch {
	case len(existing) == 0 && docType == doc.TypeBooked && h.Service.HasDatevSettings():
		return string(accounting.FormatDatev)
	case len(existing) == 0:
	case existing[0].Template == "":
		return string(existing[0].Format)
	case slices.ContainsFunc(offered, func(t accounting.ExportTemplate) bool { return t.ID == existing[0].Template }):
		return templateChoice + existing[0].Template
	}
	return templateChoice + templates.DefaultID(docType)
}

// batchTypes returns the document types of which the user may create batches. The default template has the title of its type.
func batchTypes(r *api.Request, all []accounting.ExportTemplate) (types []ui.ExportType) {
	frame := r.Frame("")
	counts := frame.TypeCounts()
	for _, t := range all {
		if t.ID == templates.DefaultID(t.Type) && accessscope.FromContext(r.Context()).CoversType(t.Type) && !frame.IsUnusedType(t.Type, counts) {
			types = append(types, ui.ExportType{Name: t.Type, Title: t.Name})
		}
	}
	return types
}

// selectedType returns the requested type, or else that of the chosen template, or else the first of types. It also returns
// choice, unless that format or template is for another type, as when the user has just changed the type.
func selectedType(types []ui.ExportType, all []accounting.ExportTemplate, requested, choice string) (docType, validChoice string) {
	choiceType := ""
	if i := slices.IndexFunc(all, func(t accounting.ExportTemplate) bool { return templateChoice+t.ID == choice }); i >= 0 {
		choiceType = all[i].Type
	} else if choice == string(accounting.FormatDatev) {
		choiceType = doc.TypeBooked
	}
	if docType = cmp.Or(requested, choiceType); docType == "" && len(types) > 0 {
		docType = types[0].Name
	}
	if choiceType != "" && choiceType != docType {
		choice = ""
	}
	return cmp.Or(docType, doc.TypeBooked), choice
}

// parseSelection reads the form that selects the invoices of a batch. value returns one of its fields, and choice is the
// format or template.
func parseSelection(r *api.Request, value func(string) string, choice string) (doc.Query, accounting.BatchRequest) {
	req := accounting.BatchRequest{Format: doc.ExportFormat(choice), Language: r.Language(), All: value("all") == "true", Expect: value("expect")}
	req.AfterRestore = value("after_restore") == "true"
	if id, ok := strings.CutPrefix(choice, templateChoice); ok {
		req.Format, req.Template, req.Bills = "", id, doc.Bills(value("bills"))
	}
	return doc.Query{Type: value("type"), ByFacts: doc.ByFacts{IssuedFrom: value("issued_from"), IssuedTo: value("issued_to")}}, req
}

// listPage renders the preview of the next batch and the list of existing batches.
func (h Batches) listPage(r *api.Request) error { return h.renderList(r, r.Query, "") }

// renderList renders the list page for the selection in value, with an optional error message.
func (h Batches) renderList(r *api.Request, value func(string) string, message string) error {
	existing, err := h.Service.List(r.Context())
	if err != nil {
		return err
	}
	offered, err := h.Templates.List(r.Context(), r.LabelTranslator(""))
	if err != nil {
		return err
	}
	types := batchTypes(r, offered)
	docType, choice := selectedType(types, offered, value("type"), value("format"))
	offered = slices.DeleteFunc(offered, func(t accounting.ExportTemplate) bool { return t.Type != docType })
	choice = cmp.Or(choice, h.defaultChoice(docType, existing, offered))
	q, req := parseSelection(r, value, choice)
	q.Type = docType
	view := ui.Exports{Frame: r.Frame("documents"), Type: docType, Types: types, Format: choice, Error: message}
	view.From, view.To, view.All = q.IssuedFrom, q.IssuedTo, req.All
	view.Templates, view.Template = templatesView(offered, req.Template)
	if i := slices.IndexFunc(offered, func(t accounting.ExportTemplate) bool { return t.ID == req.Template }); i >= 0 {
		view.BillFiles = billFilesView(offered[i], req.Bills)
	}
	req.Bills = doc.Bills(view.Bills)
	for _, b := range existing {
		if batches.TypeOf(b) == docType {
			view.Batches = append(view.Batches, h.batchView(b))
		}
	}
	if view.NeedsSettings = req.Format == accounting.FormatDatev && !h.Service.HasDatevSettings(); view.NeedsSettings {
		return r.Render(ui.PageExports, view)
	}
	p, err := h.Service.Preview(r.Context(), q, req)
	if doc.CodeOf(err) == doc.Forbidden && !accessscope.FromContext(r.Context()).CoversType(docType) {
		return err
	}
	if err != nil {
		view.Error = r.ShowError(err)
		return r.Render(ui.PageExports, view)
	}
	view.RestoredFrom = p.RestoredFrom
	view.Others = otherFilesOf(p.Omitted)
	view.Digest, view.AlreadyExported, view.Totals = p.Digest, p.AlreadyExported, totalsView(p.Totals)
	view.Invoices, view.Omitted, view.Changes = invoicesView(p.Invoices), omissionsView(p.Omitted, view.May.Review), changesView(p.Changes)
	return r.Render(ui.PageExports, view)
}

// createFromPage creates the batch that the user has previewed, and redirects to its page.
func (h Batches) createFromPage(r *api.Request) error {
	form, err := r.Form()
	if err != nil {
		return err
	}
	q, req := parseSelection(r, form.Get, form.Get("format"))
	b, err := h.createAudited(r, q, req)
	if r.Audit(err) != nil {
		return h.renderList(r, form.Get, r.ShowError(err))
	}
	return r.Redirect("/exports/" + strconv.Itoa(b.Number))
}

// batchPage renders a stored batch.
func (h Batches) batchPage(r *api.Request) error {
	b, err := h.Service.Get(r.Context(), batchNumber(r))
	if err != nil {
		return err
	}
	notes := ""
	if b.TemplateDefinition != nil {
		notes = b.TemplateDefinition.Notes
	}
	return r.Render(ui.PageExportBatch, ui.ExportBatchPage{
		Frame: r.Frame("documents"), Batch: h.batchView(b.Batch), FileDeleted: b.FileDeleted, Notes: notes,
		OtherFiles: otherFilesOf(b.Omitted), OtherFormat: templateChoice + b.Template,
		Invoices: invoicesView(b.Invoices), Omitted: omissionsView(b.Omitted, false), Changes: changesView(b.Changes), EarlierChanges: changesView(b.EarlierChanges),
	})
}

func (h Batches) batchView(b accounting.Batch) ui.ExportBatch {
	return ui.ExportBatch{
		Type: batches.TypeOf(b), Number: b.Number, Format: string(b.Format), All: b.All, Bills: string(b.OtherFile()), CreatedAt: b.CreatedAt, CreatedBy: h.DisplayName(b.CreatedBy),
		Documents: b.Documents, Totals: totalsView(b.Totals), FileName: b.FileName, Size: b.Size, SHA256: b.SHA256, Template: b.TemplateName,
	}
}

// billFilesView returns the choice among the files of t. It ignores a selection that t lacks, because the user may just
// have chosen another template.
func billFilesView(t accounting.ExportTemplate, selected doc.Bills) ui.BillFiles {
	view := ui.BillFiles{HasBills: templates.SeparatesBills(t)}
	if view.HasBills && templates.ReasonForFile(selected) != "" {
		view.Bills = string(selected)
	}
	return view
}

// otherFilesOf returns the files in which the omitted bills belong.
func otherFilesOf(omitted []accounting.Omission) []ui.BillFile {
	counts := map[string]int{}
	for _, o := range omitted {
		counts[o.Reason]++
	}
	return otherFiles(counts[accounting.ReasonSettled], counts[accounting.ReasonManual])
}

// otherFiles returns those of the files of settled and manual bills that are not empty.
func otherFiles(settled, manual int) []ui.BillFile {
	files := []ui.BillFile{{Bills: string(doc.BillsSettled), Count: settled}, {Bills: string(doc.BillsManual), Count: manual}}
	return slices.DeleteFunc(files, func(f ui.BillFile) bool { return f.Count == 0 })
}

func totalsView(totals []accounting.Total) (out []ui.ExportTotal) {
	for _, t := range totals {
		out = append(out, ui.ExportTotal(t))
	}
	return out
}

func invoicesView(invoices []accounting.Invoice) ui.ExportRows {
	return rowsView(invoices, func(i accounting.Invoice) ui.ExportRow { return invoiceRow(i, "", 0) })
}

// omissionKey returns the message key of the reason why an export leaves out an invoice. The API has one reason for
// all rejected invoices, whereas a page names those that were rejected as duplicates.
func omissionKey(reason string, duplicate bool) string {
	if duplicate && reason == string(booking.Rejected) {
		return "rejected_duplicate"
	}
	return reason
}

// omissionsView returns the table of omitted invoices. mayAnswer offers to mark a repeated invoice as a different one.
func omissionsView(omitted []accounting.Omission, mayAnswer bool) ui.ExportRows {
	return rowsView(omitted, func(o accounting.Omission) ui.ExportRow {
		row := invoiceRow(o.Invoice, "datev.why_"+omissionKey(o.Reason, o.Duplicate), 0)
		if row.Column = o.Column; mayAnswer {
			row.Original = string(o.Original)
		}
		return row
	})
}

func changesView(changes []accounting.Change) ui.ExportRows {
	return rowsView(changes, func(c accounting.Change) ui.ExportRow {
		return invoiceRow(c.Invoice, "exports.change_"+string(c.Kind), c.Batch)
	})
}

func invoiceRow(i accounting.Invoice, note string, batch int) ui.ExportRow {
	return ui.ExportRow{ID: string(i.ID), Name: i.Name, Vendor: i.Vendor, Number: i.Number, Issued: i.Issued, Amount: i.Amount, Currency: i.Currency, Note: note, Batch: batch}
}

// rowsView converts items to table rows, of which it keeps the maxPageRows with the latest invoice dates.
func rowsView[T any](items []T, convert func(T) ui.ExportRow) ui.ExportRows {
	rows := make([]ui.ExportRow, len(items))
	for i, item := range items {
		rows[i] = convert(item)
	}
	slices.SortFunc(rows, func(a, b ui.ExportRow) int {
		return cmp.Or(strings.Compare(b.Issued, a.Issued), strings.Compare(a.Vendor, b.Vendor), strings.Compare(a.Number, b.Number))
	})
	return ui.ExportRows{Rows: rows[:min(len(rows), maxPageRows)], Count: len(rows)}
}
