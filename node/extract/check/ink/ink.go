// Package ink judges values by the ink on a scan, whichever reader found them. It is the only package that interprets
// doc.Word.Handwritten, Weakest and Struck, and doc.Page.Ink, for a field. It applies four rules:
//
//  1. An illegible value is a doubt, unless a sum or a check digit confirms it (values.go).
//  2. A field without a value is a doubt if writing follows its label (entries.go), or an invalid IBAN (account.go).
//  3. A number that is struck out, or that handwriting has joined, is a doubt (values.go). So is a struck-out row (rows.go).
//  4. Ink proposes whether a form is signed, and never confirms it (signature.go).
//
// The rules are narrow on purpose. Testing printed names and addresses, the cells of printed tables, or the ink around
// extracted values puts too many correct scans in doubt.
//
// CheckValues and ProposeSignatures only record evidence, so call accept.Decide afterwards.
package ink

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
)

// scan holds the straightened pages of a document, on which an entry is level with its label and to its right.
type scan struct {
	pages     []doc.Page
	transform layout.Transform
}

func newScan(pages []doc.Page) scan {
	straight, transform := layout.Deskew(doc.Reading{Pages: pages})
	return scan{straight.Pages, transform}
}

// hasSignals reports whether OCR has measured anything on p that the rules interpret.
func hasSignals(p doc.Page) bool {
	return len(p.Ink) > 0 || slices.ContainsFunc(p.Words, func(w doc.Word) bool { return w.Weakest > 0 || w.Handwritten || isStruckInScan(w) })
}

// isStruckInScan reports whether OCR found a stroke through w. Unlike the reader of a PDF's text, OCR rules out the lines of a form.
func isStruckInScan(w doc.Word) bool { return w.Struck && w.Font == 0 }

// page returns the page with the given number, or a page without words.
func (s scan) page(number int) doc.Page {
	if i := slices.IndexFunc(s.pages, func(p doc.Page) bool { return p.Number == number }); i >= 0 {
		return s.pages[i]
	}
	return doc.Page{}
}

// boxOf returns the box of f on its straightened page, or an empty box.
func (s scan) boxOf(f doc.Field) doc.Box {
	if f.Box == nil {
		return doc.Box{}
	}
	return s.transform.ToStraight(doc.Place{Page: f.Page, Box: *f.Box}).Box
}

// wordsOf returns the words from which f was read.
func (s scan) wordsOf(f doc.Field) (words []doc.Word) {
	box := s.boxOf(f)
	for _, w := range s.page(f.Page).Words {
		if coincide(w.Box, box) {
			words = append(words, w)
		}
	}
	return words
}

// coincide reports whether a and b share more than half of the smaller width and of the smaller height. A value may be
// only a part of a word.
func coincide(a, b doc.Box) bool {
	return layout.Overlap(a, b) > 0.5 && 2*(min(a[2], b[2])-max(a[0], b[0])) > min(a.W(), b.W())
}

// setPlace gives f the place at, which is on a straightened page.
func (s scan) setPlace(f *doc.Field, at doc.Place) {
	at = s.transform.ToOriginal(at)
	f.Page, f.Box = at.Page, &at.Box
}

// insert returns fs with f in the position that its field has in t.
func insert(t doc.Type, fs []doc.Field, f doc.Field) []doc.Field {
	order := func(f doc.Field) int {
		return slices.IndexFunc(t.Fields, func(spec doc.FieldSpec) bool { return spec.Name == f.Name })
	}
	own := order(f)
	at := slices.IndexFunc(fs, func(other doc.Field) bool { return order(other) > own })
	if at < 0 {
		at = len(fs)
	}
	return slices.Concat(fs[:at], []doc.Field{f}, fs[at:])
}
