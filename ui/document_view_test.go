package ui

import (
	"regexp"
	"strings"
	"testing"
	"time"
)

func exampleDocumentInfo() DocumentInfo {
	return DocumentInfo{
		Summary: Row{Name: "a.pdf", Type: "Receipt", Known: Headline{"Ada", "1234.50", "EUR", "R-1", "2026-11-03"}, Due: "2026-12-03", Assigned: "ben"},
		Status:  "review", Settled: true, Exports: []ExportMark{{Batch: 1, Format: "csv"}},
		Parent: &Link{ID: "p", Name: "p.zip"}, Children: []Link{{ID: "c", Name: "c.pdf", State: "done"}}, Attachments: []Attachment{{1, "hours.pdf", 10}},
		Related: []RelatedDocument{{Reference{ID: "t", Name: "b.pdf", Number: "R-2"}, "another"}},
		History: []Event{
			{Key: "corrected", By: "anna", At: time.Now(), Changes: []FieldChange{{"total", "Total", "money", "1.00", "2.00"}, {Name: "items", Title: "Items"}}},
			{Key: "assigned", By: "anna", Subject: "ben", Note: "urgent"}, {Key: "exported", Subject: "1"}, {Key: "received"},
		},
		Sources: []Field{{Key: "f0", Title: "Total", Kind: "money", Value: "1.00", Raw: "one", Step: "rules", Source: "ocr"}},
		File:    FileInfo{Channel: "http", Route: "local", Timings: []Timing{{"ocr", 1200}}, Models: []string{"m"}},
	}
}

// The document page renders in every status and language, states the status, and uses a warning colour only if
// somebody must act.
func TestDocumentPage_Statuses(t *testing.T) {
	t.Parallel()
	u, err := New()
	if err != nil {
		t.Fatal(err)
	}
	warning, markup := regexp.MustCompile(`class="[^"]*\b(warn|bad|to-check|why)[ "]`), regexp.MustCompile(`<[^>]*>`)
	for _, tc := range []struct {
		state, status, reason, want string
		act                         bool
	}{
		{"queued", "queued", "", "Waiting to be processed", false},
		{"reading", "reading", "", "Being processed", false},
		{"held", "held", "Locked.", "password-protected", true},
		{"failed", "failed", "Damaged.", "could not be processed", true},
		{"failed", "duplicate", "", "Duplicate of invoice R-2041", false},
		{"failed", "rejected", "Not ours.", "Rejected", false},
		{"review", "awaits_second_approval", "", "Awaiting second approval", false},
		{"done", "exported", "", "Exported", false},
		{"done", "container", "", "Unpacked or split", false},
		{"erased", "erased", "", "erased permanently", false},
	} {
		view := example()[PageReview].(Review)
		view.Editable, view.InQueue, view.Check, view.TypeDoubt, view.Holder = false, false, nil, false, ""
		view.State, view.Status, view.Summary.Reason, view.Settled = tc.state, tc.status, tc.reason, tc.state != "queued" && tc.state != "reading"
		view.Reference = Reference{ID: "o", Type: "invoice", Number: "R-2041"}
		view.History = []Event{{Key: "auto_failed", Note: tc.reason}}
		if tc.state == "held" {
			view.ReasonDetail = "password"
		}
		for _, language := range Languages {
			var out strings.Builder
			if err := u.In(language).Render(&out, PageReview, view); err != nil {
				t.Fatalf("%s in %s: %v", tc.status, language, err)
			}
			_, page, _ := strings.Cut(out.String(), "<main")
			page, _, _ = strings.Cut(page, "</main>")
			if text := markup.ReplaceAllString(page, ""); strings.Contains(text, "%!") || language == "en" && !strings.Contains(text, tc.want) {
				t.Errorf("%s in %s: the page has a formatting error or lacks %q", tc.status, language, tc.want)
			}
			if n := strings.Count(page, tc.reason); tc.status == "failed" && n != 1 {
				t.Errorf("in %s, the reason for the failure is shown %d times, want once", language, n)
			}
			if found := warning.FindString(page); (found != "") != tc.act {
				t.Errorf("%s: warning colour is %q, want one: %v", tc.status, found, tc.act)
			}
		}
	}
}

func TestDocumentInfo_ReasonHasAdvice(t *testing.T) {
	t.Parallel()
	for reason, want := range map[string]bool{
		"The file is empty.":                                   false,
		"This XML file is damaged or cut off.":                 false,
		"The file is damaged; send it again.":                  true,
		"The Office document is damaged: save it as PDF.":      true,
		"This file holds 900 invoices. Ask for smaller files.": true,
	} {
		if got := (DocumentInfo{Summary: Row{Reason: reason}}).ReasonHasAdvice(); got != want {
			t.Errorf("%q: got %v, want %v", reason, got, want)
		}
	}
}

func TestDisplay(t *testing.T) {
	t.Parallel()
	words, err := loadMessages("en")
	if err != nil {
		t.Fatal(err)
	}
	for _, tc := range [][4]string{
		{"type_code", "identifier", "380", "Invoice"}, {"type_code", "identifier", "999", "999"}, {"unit", "text", "C62", "piece"},
		{"payment_means_code", "identifier", "58", "SEPA transfer"}, {"quantity", "number", "3.1", "3.1"},
		{"unit_price", "number", "3.1", "3.10"}, {"unit_price", "number", "1200", "1,200.00"}, {"unit_price", "number", "0.125", "0.125"},
	} {
		if got := words.display(tc[0], tc[1], tc[2]); got != tc[3] {
			t.Errorf("%s %q is shown as %q, want %q", tc[0], tc[2], got, tc[3])
		}
	}
	u, err := New()
	if err != nil {
		t.Fatal(err)
	}
	for _, tc := range [][5]string{
		{"", "type_code", "identifier", "380", "Rechnung"}, {"line_items", "unit", "text", "C62", "Stück"},
		{"line_items", "description", "text", "C62", "C62"}, {"", "issue_date", "date", "2026-05-14", "2026-05-14"},
	} {
		if got := u.In("de").NameCode(tc[0], tc[1], tc[2], tc[3]); got != tc[4] {
			t.Errorf("%s %q is named %q, want %q", tc[1], tc[3], got, tc[4])
		}
	}
	if choices := words.codes("type_code", "999"); choices != nil {
		t.Errorf("a code without a name would be lost among the choices %v", choices)
	}
}
