package reports

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/doclist"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/ui"
)

// chartRows is the number of reasons or suppliers that a chart shows. The CSV files have the rest.
const chartRows = 8

// addCharts adds the bar charts of a report to its page. types supplies the titles of fields.
func addCharts(view *ui.Reports, report Report, types []doc.Type) {
	view.ReasonDocuments, view.Steps = report.ReasonDocuments, stepViews(report)
	for _, r := range report.Reasons[:min(len(report.Reasons), chartRows)] {
		bar := ui.ReportBar{Reason: ui.WaitReason{Code: string(r.Code)}, Count: r.Documents, Value: float64(r.Documents)}
		if r.Field != "" {
			bar.Reason.Fields = []string{fieldTitle(types, r.Field)}
		}
		view.Reasons = append(view.Reasons, bar)
	}
	for _, s := range report.Corrections[:min(len(report.Corrections), chartRows)] {
		view.Corrections = append(view.Corrections, ui.ReportBar{Name: s.Name, Count: s.Fields, Value: float64(s.Fields), Part: s.Corrected, Whole: s.Documents})
	}
	view.Backlog, view.Due = bandBars(report.Backlog), bandBars(report.Due)
	if i := slices.IndexFunc(view.Due, func(b ui.ReportBar) bool { return b.Name == bandLongOverdue }); i >= 0 {
		view.Due = slices.Concat(view.Due[i:i+1], view.Due[:i], view.Due[i+1:]) // the chart is in the order of the dates
	}
	for _, spend := range report.Spend {
		chart := ui.SpendChart{Total: ui.Money{Amount: spend.Amount, Currency: spend.Currency}, Shortened: len(spend.Suppliers) > chartRows}
		for _, s := range spend.Suppliers[:min(len(spend.Suppliers), chartRows)] {
			value, _ := strconv.ParseFloat(s.Amount, 64) // a total is always a decimal
			chart.Suppliers = append(chart.Suppliers, ui.ReportBar{Name: s.Name, Count: s.Documents, Value: value, Totals: []ui.Money{{Amount: s.Amount, Currency: spend.Currency}}})
		}
		view.Spend = append(view.Spend, chart)
	}
}

// bandBars returns one bar for each band, whose length stands for the number of documents.
func bandBars(bands []Band) ui.ReportBars {
	var out ui.ReportBars
	for _, b := range bands {
		out = append(out, ui.ReportBar{Name: b.Name, Count: b.Documents, Value: float64(b.Documents), Totals: doclist.Money(b.Totals)})
	}
	return out
}

// fieldTitle returns the title of a field in the first type that has one for it.
func fieldTitle(types []doc.Type, name string) string {
	title := ""
	for _, t := range types {
		spec, _ := t.Field(name)
		title = cmp.Or(title, spec.Title)
	}
	return cmp.Or(title, api.Readable(name))
}

// chartCSV returns the named chart of a report as CSV rows with a header, or nil if there is no such chart.
func chartCSV(report Report, name string) [][]string {
	var rows [][]string
	switch name {
	case "reason":
		rows = [][]string{{"reason", "field", "documents"}}
		for _, r := range report.Reasons {
			rows = append(rows, []string{string(r.Code), api.EscapeFormula(r.Field), strconv.Itoa(r.Documents)})
		}
	case "corrections":
		rows = [][]string{{"vendor", "corrected_fields", "corrected_documents", "documents"}}
		for _, s := range report.Corrections {
			rows = append(rows, []string{api.EscapeFormula(s.Name), strconv.Itoa(s.Fields), strconv.Itoa(s.Corrected), strconv.Itoa(s.Documents)})
		}
	case "supplier_reason":
		rows = supplierReasonsCSV(report.SupplierReasons)
	case "step":
		rows = stepsCSV(report)
	case "backlog":
		rows = bandCSV("age", report.Backlog)
	case "due":
		rows = bandCSV("due", report.Due)
	case "spend":
		rows = [][]string{{"vendor", "currency", "amount", "documents"}}
		for _, spend := range report.Spend {
			for _, s := range spend.Suppliers {
				rows = append(rows, []string{api.EscapeFormula(s.Name), api.EscapeFormula(spend.Currency), s.Amount, strconv.Itoa(s.Documents)})
			}
		}
	}
	return rows
}

// bandCSV returns one CSV row for each band and currency, and one without an amount for a band's documents that are
// not payable.
func bandCSV(heading string, bands []Band) [][]string {
	rows := [][]string{{heading, "currency", "amount", "documents"}}
	for _, b := range bands {
		rest := b.Documents
		for _, t := range b.Totals {
			rows = append(rows, []string{b.Name, api.EscapeFormula(t.Currency), t.Amount, strconv.Itoa(t.Documents)})
			rest -= t.Documents
		}
		if rest > 0 {
			rows = append(rows, []string{b.Name, "", "", strconv.Itoa(rest)})
		}
	}
	return rows
}
