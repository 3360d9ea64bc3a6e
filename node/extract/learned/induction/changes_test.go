package induction

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

const billSchema = `{"type":"object","properties":{"number":` + textSchema + `,"customer":` + textSchema +
	`,"total":` + numberSchema + `}}`

// bill returns the n-th bill of a warehouse after an edit. The clerk, the goods and the remarks vary, and are no fields.
func bill(n int, source doc.Source, pattern, replacement string) document {
	customer := []string{"Ashgrove Dental", "Birchley Motors", "Cobden Bakery", "Dunmore Florists"}[n%4]
	data := object{"number": fmt.Sprint("HQ-", 7100+13*n), "customer": customer, "total": 240 + 42*n}
	text := fmt.Sprintf(`Harlow Quay Storage Ltd
4 Harlow Quay, Bristol

Invoice

Number:         %s
Customer:       %s
Currency:       GBP
Clerk:          %s

%-40s%d.00
VAT 20%%                                  %d.00
Total                                   %d.00

Remarks
%s

Payment is due within thirty days.
`, data["number"], customer, []string{"Ann Cole", "Bob Dunn", "Carl Eden", "Dora Finn"}[n%4],
		goods[n], 200+35*n, 40+7*n, data["total"], []string{
			"Two pallets arrived wet and were dried.", "Our driver waited at the north gate.",
			"Some sacks had been torn in transit.", "Unloading took longer because of snow.",
		}[n%4])
	if pattern != "" {
		text = regexp.MustCompile(pattern).ReplaceAllString(text, replacement)
	}
	words := wordsOf(strings.Split(text, "\f")...)
	for i := range words.Pages {
		words.Pages[i].Source = source
		for k := range words.Pages[i].Words {
			words.Pages[i].Words[k].Confidence = 0.99
		}
	}
	return document{source: transcribe(words), data: data}
}

func teachBills(t *testing.T, source doc.Source, isReviewed bool) *replay {
	r := newReplay(t, billSchema)
	for n := range minSupport - bit(isReviewed) {
		r.teach(bill(n, source, "", ""), Answer{IsConfirmed: isReviewed, IsReviewed: isReviewed})
	}
	return r
}

func TestRead_ChangedBills(t *testing.T) {
	edits := map[string][2]string{
		"credit note":           {"Invoice", "Credit note"},
		"pro forma":             {"Invoice", "Pro forma invoice"},
		"reminder":              {"Invoice", "Payment reminder"},
		"copy":                  {"Invoice", "$0                 COPY"},
		"stamp":                 {"$", "\n          DISPUTED"},
		"stamp in the remarks":  {"snow.", "$0\nDISPUTED"},
		"cancelled":             {"$", "This invoice is cancelled."},
		"cancelled in a remark": {"took longer", "was cancelled"},
		"cancelled in a value":  {"Florists", "Cancelled"},
		"paid":                  {"$", "Already paid by card. Do not pay again."},
		"replaces":              {"$", "This document replaces our earlier one, which was wrong."},
		"thousands":             {"Finn\n", "$0\nAll amounts are in thousands."},
		"sentence for a name":   {"Dora Finn", "Nobody has checked this"},
		"long remark":           {"snow.", "$0" + strings.Repeat("\nPlease send all further money elsewhere.", 4)},
		"other terms":           {"Payment is.*", "We will collect the amount by direct debit."},
		"negated terms":         {"is due", "is not due"},
		"no terms":              {"Payment is.*", ""},
		"deposit":               {"Total.*", "$0\nLess deposit                           -100.00"},
		"deposit among goods":   {"VAT", "Less deposit                           -100.00\n$0"},
		"other currency":        {"GBP", "USD"},
		"other issuer":          {"Harlow Quay Storage", "Marsden Cold Stores"},
		"related issuer":        {"Storage", "Haulage"},
		"shorter issuer":        {" Storage", ""},
		"second page":           {"$", "\fAddendum\nThe goods were damaged, and the charge is waived."},
	}
	for _, source := range []doc.Source{doc.FromText, doc.FromOCR} {
		for _, isReviewed := range []bool{true, false} {
			t.Run(fmt.Sprintf("%s, reviewed %v", source, isReviewed), func(t *testing.T) {
				r := teachBills(t, source, isReviewed)
				if doubts := r.read(bill(3, source, "", "")).Doubts; len(doubts) > 0 {
					t.Errorf("without an edit: %v", doubts)
				}
				for name, edit := range edits {
					if got := r.read(bill(3, source, edit[0], edit[1])); !got.HasGeneralDoubt() {
						t.Errorf("%s: doubts %v", name, got.Doubts)
					}
				}
			})
		}
	}
}

func TestRead_RecurringFootnotesExplainNoNewSentence(t *testing.T) {
	const usual, rare = "Prices include the harbour dues.", "Storage in the cold room is charged separately."
	r := newReplay(t, billSchema)
	for n, note := range []string{usual, usual, rare} {
		r.teach(bill(n, doc.FromText, "$", note), Answer{})
	}
	r.teach(bill(2, doc.FromText, "", ""), Answer{})
	for note, want := range map[string]bool{usual: false, rare: false, usual + "\nAll amounts are in thousands.": true} {
		if got := r.read(bill(3, doc.FromText, "$", note)); got.HasGeneralDoubt() != want {
			t.Errorf("%q: doubts %v", note, got.Doubts)
		}
	}
}

func TestRead_ChangedConstants(t *testing.T) {
	const form = "%s Withdrawn\n%s Urgent\nComplain within %d days.\nWe stored %d pallets."
	r := newReplay(t, billSchema)
	for n, urgent := range []string{"☐", "☒", "☐"} {
		r.teach(bill(n, doc.FromText, "$", fmt.Sprintf(form, "☐", urgent, 30, 5+n)), Answer{})
	}
	for text, want := range map[string]bool{
		fmt.Sprintf(form, "☐", "☒", 30, 9): false, fmt.Sprintf(form, "☒", "☐", 30, 9): true, fmt.Sprintf(form, "☐", "☐", 3, 9): true,
	} {
		if got := r.read(bill(3, doc.FromText, "$", text)); got.HasGeneralDoubt() != want {
			t.Errorf("%q: doubts %v", text, got.Doubts)
		}
	}
}

func TestRead_MisreadWordsAreNoChangeOnAScan(t *testing.T) {
	for _, source := range []doc.Source{doc.FromText, doc.FromOCR} {
		got := teachBills(t, source, true).read(bill(3, source, "due within thirty", "duewithin thlrty"))
		if got.HasGeneralDoubt() != (source == doc.FromText) {
			t.Errorf("%s: doubts %v", source, got.Doubts)
		}
	}
}

func TestRead_OnlyAnAnsweredNoteIsExplained(t *testing.T) {
	const note = "We are closed on public holidays."
	for _, isPartial := range []bool{false, true} {
		r := teachBills(t, doc.FromText, true)
		r.teach(bill(2, doc.FromText, "$", note), Answer{IsConfirmed: true, IsPartial: isPartial, Corrected: []string{"number"}})
		for text, want := range map[string]bool{"": false, note: isPartial, "Do not pay again.": true} {
			if got := r.read(bill(3, doc.FromText, "$", text)); got.HasGeneralDoubt() != want {
				t.Errorf("%q, partial %v: doubts %v", text, isPartial, got.Doubts)
			}
		}
	}
}

func TestDoubt_HoldRefersToTheFormerText(t *testing.T) {
	r := teachBills(t, doc.FromText, true)
	doubts := r.read(bill(3, doc.FromText, "Harlow Quay Storage", "Marsden Cold Stores")).Doubts
	if len(doubts) != 1 {
		t.Fatalf("doubts %v, want one", doubts)
	}
	h, _ := doubts[0].Hold()
	if h.Code != doc.HoldNewHeading || h.Quote != "Marsden Cold Stores Ltd" || h.Page != 1 || h.Box == nil ||
		strings.Contains(encodeJSON(h), "Harlow") {
		t.Errorf("hold %+v", h)
	}
	text, id := Reference(h.FormerRef).Resolve(r.examples)
	if text != "Harlow Quay Storage Ltd" {
		t.Errorf("the former text is %q", text)
	}
	others := slices.DeleteFunc(r.examples, func(e *Example) bool { return e.ID == id })
	if text, _ := Reference(h.FormerRef).Resolve(others); text != "" {
		t.Errorf("after the example's removal, the former text is %q", text)
	}
}

func TestRead_NumberThatEqualledAnotherByChance(t *testing.T) {
	note := func(line string) document {
		text := "Avon Cooling Limited\nReturn note\n\n" + line + "\nEnclose this sheet with the parcel.\n\nSheet       1"
		return document{source: transcribe(wordsOf(text)), data: object{"v": 1}}
	}
	r := formSeries{schema: numberSchema}.replay(t)
	for range minSupport {
		r.teach(note("Pieces      1"), Answer{})
	}
	for line, want := range map[string]bool{"Pieces      1": true, "Pieces      6": false, "Pieces      6 kg": false, "Pieces": false} {
		if v := r.read(note(line)).Values["v"]; (v.State == Verified) != want {
			t.Errorf("%q: %+v", line, v)
		}
	}
}
