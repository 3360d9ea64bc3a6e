package ui

import "net/url"

var (
	exampleTemplate = ExportTemplate{ID: "xero", Name: "Xero bills", Type: "invoice", Format: "csv", Notes: "Choose.", Columns: 2, BuiltIn: true, Selected: true}
	examplePreview  = TemplatePreview{Headings: []string{"A"}, Rows: [][]string{{"1"}}, Omitted: exampleExportRows("datev.why_totals", 0)}
)

func exampleExportTemplates(frame Frame) ExportTemplates {
	own := ExportTemplate{ID: "a", Name: "Ledger", Type: "Invoice", Format: "xlsx", Columns: 1, Problem: "no"}
	return ExportTemplates{Selected: true, Own: []ExportTemplate{own}, BuiltIn: []ExportTemplate{exampleTemplate}, TypeList: frame.Types}
}

func exampleTemplateEditor(frame Frame) TemplateEditor {
	return TemplateEditor{
		Frame: frame, ID: "a", Name: "Ledger", Type: "invoice", TypeTitle: "Invoice", Format: "csv", Preview: examplePreview, Error: "no",
		Rows: []Option{{Value: "document"}}, DateFormats: []Option{{}}, Separators: []Option{{Value: "tab"}}, NumberFormats: []Option{{Value: "1234.56"}},
		Sources: []SourceGroup{{Name: "field", Options: []Option{{Value: "field.a", Text: "A"}}}},
		Columns: []TemplateColumn{{Source: "field.a", Unique: true}, {Index: 1, Source: "field.gone"}, {Index: 2, Source: "metadata.", Key: "k"}},
	}
}

func exampleDownload(frame Frame) Download {
	return Download{
		Frame: frame, Filters: url.Values{"q": {"a"}}, Templates: []ExportTemplate{exampleTemplate}, Template: &exampleTemplate,
		OtherTypes: true, UnreviewedCount: 1, Included: 2, Omitted: examplePreview.Omitted, Preview: examplePreview,
	}
}
