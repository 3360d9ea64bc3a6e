// Package party finds who a document is from and to: names, addresses, VAT numbers, and whose
// each is.
//
// A line is classed in one way (line.go), and one rule says where a name ends and whether it goes on in the
// next line (name.go). Papers differ in where the search begins. A letter has several addresses, each found by
// its postal place and read upwards (place.go, blocks.go, parties.go), and then given to seller or buyer (roles.go).
// What a label of sellers or buyers heads is also read downwards, and needs no place (labelled.go).
// A till prints one address, often without a postcode, so its head is read downwards (head.go, company.go, address.go).
//
// The two readers stay apart because they have different evidence. On a letter the postal place fixes the street and the name
// by their position, whatever their words, so a name is scored by whose address it heads (Part). On a till the place may be missing,
// misread or printed first, so the words of each line decide, and a name is scored by its own words and print (weigh).
//
// Whichever way a name was found, the page is asked who else vouches for it (vouch.go), and what is missing
// of it or too much (mend.go). Package weight has the scores.
package party

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/value"
)

// Reader reads parties off one page. What it has worked out it keeps; it is not safe for concurrent use.
type Reader struct {
	page *page.Page

	all     []piece  // see cells
	found   *parties // see parties
	rows    []Line   // of the head, each classed by itself
	lines   []Line   // see HeadLines
	forms   []string // of the rows, as they are compared
	domains []string // see sites
	sender  *Sender  // see Sender
}

// New makes the reader of a page.
func New(p *page.Page) *Reader { return &Reader{page: p} }

// piece is a cell or a part of one. Its text may be less than its words, or go on in the next line.
type piece layout.Piece

func pieceAt(rw *layout.Row, at layout.Span) piece { return piece{rw, at, rw.TextOf(at)} }

func wholeRow(rw *layout.Row) piece { return pieceAt(rw, layout.Span{To: len(rw.Tokens)}) }

func (p piece) box() doc.Box { return p.Row.BoxOf(p.At) }

// cell gives the whole cell in which p begins.
func (p piece) cell() piece { return pieceAt(p.Row, p.Row.Cells[p.Row.Tokens[p.At.From].Cell]) }

// saying gives p with another text.
func (p piece) saying(text string) piece { return piece{p.Row, p.At, text} }

// part gives the words of p that say a text; all of them where it is not found.
func (p piece) part(text string) piece {
	if i := strings.Index(p.Text, text); i >= 0 && text != "" {
		start := p.Row.Starts[p.At.From] + i
		if at := p.Row.SpanAt(start, start+len(text)); at.From < min(at.To, p.At.To) {
			p.At = layout.Span{From: at.From, To: min(at.To, p.At.To)}
		}
	}
	return p.saying(text)
}

// cells gives all cells of the document.
func (r *Reader) cells() []piece {
	if r.all == nil {
		for _, rw := range r.page.Layout.Rows {
			for _, c := range rw.Cells {
				r.all = append(r.all, pieceAt(rw, c))
			}
		}
	}
	return r.all
}

// candidate offers a piece as a value.
func (r *Reader) candidate(ft doc.FieldType, p piece, score float64) page.Scored {
	return r.page.LineValue(ft, p.Row, p.At, withoutBoxes(p.Text), score)
}

// outer says whether a page is among the first n or the last one: those between name nobody new.
func (r *Reader) outer(page, n int) bool { return page < n || page == len(r.page.Layout.Pages)-1 }

// Parts of a page, in hundredths of its height.
const (
	letterheadTo = 9 // the window of an envelope begins lower
	headTo       = 30
	imprintFrom  = 60
	footerFrom   = 78
)

// down gives how far down a page so many hundredths of its height are.
func (r *Reader) down(page, hundredths int) int {
	_, height := r.page.Extent(r.page.Layout.Pages[page])
	return hundredths * height / 100
}

// isOver says whether a row is one of the n over another on its page.
func isOver(a, b *layout.Row, n int) bool {
	return a.Page == b.Page && a.Index < b.Index && a.Index >= b.Index-n
}

// inColumn says whether two boxes stand over each other, and inRow whether side by side.
func inColumn(a, b doc.Box) bool { return a[0] < b[2] && b[0] < a[2] }
func inRow(a, b doc.Box) bool    { return a[1] < b[3] && b[1] < a[3] }

// has says whether a word of any of some kinds stands in s, and begins whether s begins with one.
func has(s string, kinds ...locale.Kind) bool {
	return slices.ContainsFunc(kinds, func(k locale.Kind) bool { return locale.Has(k, s) })
}

func begins(s string, kinds ...locale.Kind) bool {
	return slices.ContainsFunc(kinds, func(k locale.Kind) bool { return locale.Begins(k, s) })
}

// hasForm says whether a legal form stands in s.
func hasForm(s string) bool { return value.LegalForm.MatchString(s) }

func withoutForm(s string) string { return value.LegalForm.ReplaceAllString(s, " ") }

// holds says whether a text is in another, but for blanks, marks and capitals.
func holds(s, part string) bool { return strings.Contains(value.Squash(s), value.Squash(part)) }

// alike says whether two texts are one, but for the same.
func alike(a, b string) bool { return value.Squash(a) == value.Squash(b) }

// alikeParts says whether two names or streets are one, though one may be longer.
func alikeParts(a, b string) bool {
	return min(len(value.Squash(a)), len(value.Squash(b))) >= leastName && (holds(a, b) || holds(b, a))
}
