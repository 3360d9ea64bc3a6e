// Package fixturetest builds readings from plain text, as fixtures for tests of the extraction rules.
package fixturetest

import (
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
)

const (
	footerLine  = 36 // first line of the page footer
	columnWidth = 30 // column width of Lines, in characters
)

// Pages lays out each text as one page, with characters of 10×20 pixels and a line pitch of 30. Two or more spaces
// separate columns, and text after a line "..." goes in the footer.
func Pages(texts ...string) doc.Reading {
	var r doc.Reading
	for i, text := range texts {
		page := doc.Page{Number: i + 1, Width: 1240, Height: 1754, Source: doc.FromOCR}
		lines, y := 0, -1
		for line := range strings.SplitSeq(strings.Trim(text, "\n"), "\n") {
			if y++; line == "..." {
				y = footerLine - 1
				continue
			}
			at, apart := 0, 2
			for w := range strings.SplitSeq(line, " ") {
				size := utf8.RuneCountInString(w)
				if size == 0 {
					apart++
					at++
					continue
				}
				if apart > 1 {
					lines++
				}
				x := 40 + 10*at
				page.Words = append(page.Words, doc.Word{Text: w, Confidence: 1, Line: lines, Box: doc.Box{x, 40 + 30*y, x + 10*size, 60 + 30*y}})
				page.Width = max(page.Width, x+10*size+40)
				at, apart = at+size+1, 1
			}
		}
		r.Pages = append(r.Pages, page)
	}
	return r
}

// Lines lays out one page from lines in which "|" starts the next column.
func Lines(lines ...string) doc.Reading {
	set := make([]string, len(lines))
	for i, line := range lines {
		for k, cell := range strings.Split(line, "|") {
			if k > 0 {
				set[i] += strings.Repeat(" ", max(2, columnWidth*k-utf8.RuneCountInString(set[i])))
			}
			set[i] = strings.TrimRight(set[i]+strings.TrimSpace(cell), " ")
		}
	}
	return Pages(strings.Join(set, "\n"))
}

// Type returns the named built-in document type, or fails the test.
func Type(t testing.TB, name string) doc.Type {
	t.Helper()
	all := types.Shipped()
	i := slices.IndexFunc(all, func(x doc.Type) bool { return x.Name == name })
	if i < 0 {
		t.Fatalf("unknown document type %s", name)
	}
	return all[i]
}

// Field returns the first field in fs with the given name, or a zero Field.
func Field(fs []doc.Field, name string) doc.Field {
	if i := slices.IndexFunc(fs, func(f doc.Field) bool { return f.Name == name }); i >= 0 {
		return fs[i]
	}
	return doc.Field{}
}

// AssertOnPage checks that f and its table cells have a valid confidence, a source and a method, and that their
// boxes lie on a page of r and overlap a word.
func AssertOnPage(t testing.TB, r doc.Reading, f doc.Field) {
	t.Helper()
	for _, cell := range slices.Concat(f.Rows...) {
		AssertOnPage(t, r, cell)
	}
	if f.Confidence < 0 || f.Confidence > 1 || f.Source == "" || f.Method == "" {
		t.Errorf("%s: confidence %v, source %q, method %q", f.Name, f.Confidence, f.Source, f.Method)
	}
	if f.Box == nil {
		return
	}
	if f.Page < 1 || f.Page > len(r.Pages) {
		t.Fatalf("%s: page %d of %d", f.Name, f.Page, len(r.Pages))
	}
	p, b := r.Pages[f.Page-1], *f.Box
	if b.Empty() || b[0] < 0 || b[1] < 0 || b[2] > p.Width || b[3] > p.Height || !slices.ContainsFunc(p.Words, func(w doc.Word) bool { return w.Box.Overlaps(b) }) {
		t.Errorf("%s: no word at %v on page %d", f.Name, b, f.Page)
	}
}

// Columns makes a page of lines of text, 20 pixels high and 10 a character, where
// "|" begins the next cell at a multiple of 300 pixels.
func Columns(lines ...string) doc.Reading {
	p := doc.Page{Number: 1, Width: 1200, Height: 1700, Source: doc.FromOCR}
	n := 0
	for y, l := range lines {
		for k, cell := range strings.Split(l, "|") {
			x := 40 + 300*k
			for _, w := range strings.Fields(cell) {
				p.Words = append(p.Words, doc.Word{Text: w, Confidence: 1, Line: n, Box: doc.Box{x, 40 + 30*y, x + 10*len([]rune(w)), 60 + 30*y}})
				x += 10 * (len([]rune(w)) + 1)
			}
			n++
		}
	}
	return doc.Reading{Pages: []doc.Page{p}}
}
