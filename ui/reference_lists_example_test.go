package ui

import (
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/reflist"
)

var examplePatients = reflist.Info{
	Name: "patients", Columns: []string{"number", "name"}, Key: "number", Count: 2, File: "patients.csv", UsedBy: []string{"referral"},
	Types:      []reflist.ColumnType{{Column: "number", Type: "number", Notation: reflist.Ambiguous}, {Column: "name", Type: "text"}},
	ImportedAt: time.Date(2026, 3, 4, 10, 0, 0, 0, time.UTC),
}

func exampleReferenceLists(frame Frame) ReferenceLists {
	return ReferenceLists{Frame: frame, Import: &ReferenceImport{Name: "patients", File: "patients.csv", Upload: "1-ab.bin", Import: reflist.Import{
		List: examplePatients, Headings: []string{"Number", "Name"}, First: [][]string{{"007", "Müller"}}, Replaces: 3, Skipped: 1, SkippedLines: []int{4},
		Removes: 2, NeedsForce: true, HeadingLine: 2, Unreadable: []reflist.UnreadableCells{{ColumnType: examplePatients.Types[0], Count: 1, Lines: []int{3}}},
		Sheet: "2026", OtherSheets: []string{"2025"}, Encoding: &doc.ListEncoding{Name: "windows-1252", Guessed: true, Examples: []string{"Müller"}},
	}}}
}

func exampleReferenceList(frame Frame) ReferenceList {
	return ReferenceList{Frame: frame, List: examplePatients, Rows: [][]string{{"007", "Müller"}}, Types: []Option{{Value: "referral", Text: "Referral"}}}
}
