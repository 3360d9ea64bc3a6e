package ui

import "time"

// exampleExportRows returns a table that was cut, with a visible, an erased and a hidden document.
func exampleExportRows(note string, batch int) ExportRows {
	return ExportRows{Count: 900, Rows: []ExportRow{
		{ID: "x", Name: "a.pdf", Vendor: "Apex", Number: "R-1", Issued: "2026-11-23", Amount: "-119.00", Currency: "EUR", Note: note, Batch: batch},
		{ID: "y", Note: note, Batch: batch},
		{Note: note, Batch: batch},
	}}
}

func exampleExportBatch(frame Frame) ExportBatchPage {
	return ExportBatchPage{
		Frame: frame, FileDeleted: true,
		Batch:    ExportBatch{Number: 2, Format: "datev", CreatedAt: time.Now(), Documents: 3, Totals: []ExportTotal{{"EUR", "119.00", 2}, {"CHF", "5.00", 1}}},
		Invoices: exampleExportRows("", 0), Omitted: exampleExportRows("datev.why_waiting", 0),
		Changes: exampleExportRows("exports.change_erased", 2), EarlierChanges: exampleExportRows("exports.change_restored", 1),
	}
}

func exampleExports(frame Frame) Exports {
	b := exampleExportBatch(frame)
	return Exports{
		Frame: frame, Format: "datev", From: "2026-11-01", All: true, Digest: "ab", AlreadyExported: 2, Error: "no",
		Totals: b.Batch.Totals, Invoices: b.Invoices, Omitted: b.Omitted, Changes: b.Changes, Batches: []ExportBatch{b.Batch},
	}
}
