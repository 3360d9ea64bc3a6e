package ui

func exampleMany(frame Frame) BulkAction {
	return BulkAction{Frame: frame, Done: "erased", Count: 2, Refused: []BulkFailure{{ID: "x", Name: "a.pdf", Why: "It is being read."}}}
}

func exampleReports(frame Frame) Reports {
	line := ReportLine{Name: "2026-11-23", Text: "Receipt", Read: 9, Through: 3, Waiting: 1, Share: 1.0 / 3, Alone: "4 s", Most: "9 s", People: "2 h"}
	return Reports{
		Frame: frame, Weeks: 12, Types: []Option{{Value: "receipt", Text: "Receipt"}}, Periods: []Option{{Value: "12", Selected: true}}, All: line, Cut: true,
		ByWeek: []ReportLine{line, {Name: "2026-11-30"}}, Tables: []ReportTable{{By: "type", Lines: []ReportLine{line}}, {By: "channel", Lines: []ReportLine{line}}, {By: "vendor", Lines: []ReportLine{line}}},
	}
}
