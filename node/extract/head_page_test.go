package extract

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/check"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/extract/structure/pageroles"
)

func withSeparatorCode(r doc.Reading) doc.Reading {
	r.Pages[0].Symbols = []doc.Symbol{{Format: "code_39", Text: "PATCHT"}}
	return r
}

func withWatermark(r doc.Reading, text string) doc.Reading {
	r.Pages[0].Overlays = []string{text}
	return r
}

func TestLeadingPagesDoNotChangeTheResult(t *testing.T) {
	t.Parallel()
	blank, showThrough := fixturetest.Pages(""), fixturetest.Pages(strings.Repeat("teeda rotaraqe2 wen A\n", 8))
	for i := range showThrough.Pages[0].Words {
		showThrough.Pages[0].Words[i].Confidence = 0.6
	}
	wordy := withSeparatorCode(fixturetest.Pages(strings.Repeat("Lay this sheet between two documents, and keep its bars clean.\n", 9)))
	leading := map[string]doc.Reading{
		"blank": blank, "specks": fixturetest.Pages(". o"), "show-through": showThrough, "stamp": fixturetest.Pages("Post room"),
		"separator":    joinReadings(withSeparatorCode(fixturetest.Pages("Separator sheet")), blank),
		"instructions": joinReadings(blank, wordy, blank),
	}
	// describe lists the type, the values and the holds of a document, which must all be on its last page.
	describe := func(r doc.Reading) (res doc.Result, lines []string) {
		res, err := runStages(analyse(WordsFromPages(r)), Question{Types: types.Shipped()})
		if err != nil {
			t.Fatal(err)
		}
		for _, f := range res.Fields {
			lines = append(lines, fmt.Sprintln(f.Name, f.Value, f.Accepted, f.Page == len(r.Pages)))
		}
		for _, h := range res.Holds {
			lines = append(lines, fmt.Sprintln(h.Code, h.Page == len(r.Pages)))
		}
		return res, append(lines, res.Type)
	}
	for name, invoice := range map[string]doc.Reading{
		"plain": editedInvoice("INVOICE"), "copy": editedInvoice("COPY INVOICE"), "deposit": editedInvoice("DEPOSIT INVOICE"),
		"pro forma": editedInvoice("PRO FORMA INVOICE"), "draft": withWatermark(editedInvoice("INVOICE"), "DRAFT"),
	} {
		clean, want := describe(invoice)
		if stops := clean.Type != types.Invoice || len(clean.Holds) > 0; stops == (name == "plain") {
			t.Errorf("%s alone: %q", name, want)
		}
		for kind, before := range leading {
			file := joinReadings(before, invoice)
			if _, got := describe(file); !slices.Equal(got, want) {
				t.Errorf("%s after %s:\n got %q\nwant %q", name, kind, got, want)
			}
			stored := doc.Result{Type: types.Invoice, Fields: clean.Fields}
			if got := check.FindHiddenNotice(fixturetest.Type(t, types.Invoice), stored, file.Pages); got == (name == "plain") {
				t.Errorf("%s after %s: FindHiddenNotice returned %v", name, kind, got)
			}
		}
	}
}

func TestFirstPageWithContentStaysTheHead(t *testing.T) {
	t.Parallel()
	prose := strings.Repeat("The goods remain our property until they are paid for.\n", 10)
	for name, file := range map[string]doc.Reading{
		"cover":                fixturetest.Pages("Storage agreement", prose),
		"note":                 joinReadings(fixturetest.Pages("Do not pay"), secondInvoice()),
		"invoice with a code":  joinReadings(withSeparatorCode(editedInvoice("INVOICE")), secondInvoice()),
		"contract with a code": withSeparatorCode(fixturetest.Pages(prose, prose)),
		"only blank pages":     fixturetest.Pages("", ""),
	} {
		if head := pageroles.Of(file.Pages).Head(); head != 0 {
			t.Errorf("%s: the head has the index %d", name, head)
		}
	}
}
