package ui

func exampleMany(frame Frame) BulkAction {
	return BulkAction{Frame: frame, Done: "erased", Count: 2, Changes: []BulkChange{{ID: "y", Revision: 4}}, Refused: []BulkFailure{{ID: "x", Name: "a.pdf", Why: "It is being read."}}}
}

func exampleReports(frame Frame) Reports {
	line := ReportLine{Name: "2026-11-23", Text: "Receipt", Read: 9, Through: 3, Waiting: 1, Share: 1.0 / 3, Alone: "4 s", People: "2 h"}
	euros := Money{"10.00", "EUR"}
	suppliers := ReportBars{{Name: "Ada", Count: 2, Value: 10, Part: 1, Whole: 2, Totals: []Money{euros}}, {Value: -1}}
	bands := ReportBars{{Name: "within_7_days", Count: 1, Value: 1, Totals: []Money{euros}}, {Name: "later"}}
	return Reports{
		Backlog: bands, Due: bands, Corrections: suppliers, Spend: []SpendChart{{euros, suppliers, true}, {Suppliers: suppliers}},
		Reasons: ReportBars{{Reason: WaitReason{Code: "missing_field", Fields: []string{"Total"}}, Count: 1, Value: 1}}, ReasonDocuments: 1,
		Frame: frame, Weeks: 12, Types: []Option{{Value: "receipt", Text: "Receipt"}}, Periods: []Option{{Value: "12", Selected: true}}, All: line, Cut: true,
		ByWeek: []ReportLine{line, {Name: "2026-11-30"}}, Tables: []ReportTable{{By: "type", Lines: []ReportLine{line}}, {By: "channel", Lines: []ReportLine{line}}, {By: "vendor", Lines: []ReportLine{line}}},
	}
}

func exampleTable(row Row) DocumentTable {
	waiting := Row{
		ID: "y", Name: "b.pdf", State: "review", Type: "Invoice", Known: Headline{"Ada", "-1234.50", "EUR", "R-1", "2026-11-03"}, Due: "2026-11-17", Overdue: true, Credit: true,
		Reasons:  []WaitReason{{Code: "duplicate", Control: true}, {Code: "unverified_field", Fields: []string{"Total", "Date"}}, {Code: "warning", Text: "Odd."}},
		Assigned: "anna", Tags: []string{"rent"}, Found: &Excerpt{Page: 1, Text: "rent"},
	}
	return DocumentTable{
		Rows: []Row{row, waiting, {ID: "z", State: "erased"}, {ID: "w", Name: "c.pdf", State: "duplicate", DuplicateOf: "R-1"}}, Selectable: true,
		Sorts: map[string]*SortLink{"due": {"/documents?order=-due", "ascending"}}, Totals: []Money{{"10.00", "EUR"}, {"1.00", ""}}, PageTotals: true,
		First: 51, Last: 54, Previous: "/documents", Next: "/documents?cursor=54",
	}
}
