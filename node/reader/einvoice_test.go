package reader_test

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/reader"
)

// TestRealEInvoicesAreComparedWithTheirPages wants no false alarm, and an alarm once the pages show other figures.
func TestRealEInvoicesAreComparedWithTheirPages(t *testing.T) {
	files, _ := filepath.Glob(filepath.Join(testenv.Data(t, "einvoice", "docs"), "*.pdf"))
	if len(files) == 0 {
		t.Fatal("the data set has no PDF")
	}
	r, err := reader.Open(reader.Config{Parallel: 1})
	if err != nil {
		t.Fatal(err)
	}
	defer r.Close()
	contradicted := func(w extract.Words) bool {
		out, err := r.ExtractFields(w, extract.Question{Types: types.Shipped()})
		if err != nil {
			t.Fatal(err)
		}
		return slices.ContainsFunc(out.Result.Warnings, func(s string) bool { return strings.Contains(s, "the e-invoice data says") })
	}
	noticed := 0
	for _, file := range files {
		w, err := r.FileWords(t.Context(), extract.Input{Whole: true}, file)
		if err != nil {
			t.Fatalf("%s: %v", file, err)
		}
		if differs := strings.Contains(file, "invalidXRechnung"); contradicted(w) != differs {
			t.Errorf("%s: its pages contradict its data: %v, want %v", file, !differs, differs)
		}
		if changeDigits(w.Reading.Pages); contradicted(w) {
			noticed++
		}
	}
	t.Logf("%d of %d changed invoices noticed", noticed, len(files))
	if noticed*10 < len(files)*9 {
		t.Errorf("only %d of %d changed invoices were noticed", noticed, len(files))
	}
}

// changeDigits puts the next digit in the place of each but 0.
func changeDigits(pages []doc.Page) {
	next := strings.NewReplacer("1", "2", "2", "3", "3", "4", "4", "5", "5", "6", "6", "7", "7", "8", "8", "9", "9", "1")
	for _, p := range pages {
		for i := range p.Words {
			p.Words[i].Text = next.Replace(p.Words[i].Text)
		}
	}
}
