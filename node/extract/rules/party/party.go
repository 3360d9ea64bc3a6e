// Package party finds the seller and buyer of a document: their names, addresses and VAT numbers.
//
// All documents share the line classifier (line.go) and the rules for where a name ends and whether it continues
// on the next line (name.go). They differ in where the search starts. A letter has several addresses, each found
// by its postcode line and read upwards (place.go, blocks.go, parties.go), then assigned to seller or buyer
// (roles.go). Text under a seller or buyer label is also read downwards and needs no postcode (labelled.go). A
// receipt has one address, often without a postcode, so its header is read downwards (head.go, company.go,
// address.go).
//
// The two searches only propose names, and the score of a proposal is one kind of evidence. For every type, the issuer
// is chosen among all names on the document (seller_mentions.go), and accepted, by one table of evidence
// (seller_evidence.go, seller_rank.go, seller_relations.go, seller_sole.go). This package calls the issuer the seller and
// the recipient the buyer, also on an order (roles.go). Names are compared by package site.
package party

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/memo"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

// Reader extracts the parties of one document. It caches its results and is not safe for concurrent use.
type Reader struct {
	page *page.Page

	all     []piece  // cached result of cells
	found   *parties // cached result of parties
	rows    []Line   // header rows, each classified in isolation
	lines   []Line   // cached result of LetterheadLines
	forms   []string // row texts, normalised for comparison
	domains []string // cached result of domainNames
	sender  *Sender  // cached result of Sender

	typeWords      map[string]bool // cached by isWordOfType
	labelledSeller *piece          // cached result of labelledSellerName
	names          []*contender    // cached result of contenders
	ownDomains     []string        // cached result of sellerDomains

	// Each line is examined for every name near it, and each name is compared with every other.
	nameLike   memo.Table[piece, bool]       // see looksLikeName
	blocks     memo.Table[lineKey, []piece]  // see linesOfBlock
	details    memo.Table[lineKey, details]  // see readDetails
	labelRoles memo.Table[string, doc.Party] // see roleInLabel
	firstWords memo.Table[piece, doc.Word]   // see firstWord
	cores      memo.Table[string, string]    // see coreName
	bareNames  memo.Table[string, string]    // see containsWords
}

// New returns a Reader for p.
func New(p *page.Page) *Reader { return &Reader{page: p} }

// piece is a run of words in one row of a page, with its text. It covers a cell or part of a cell. The text may
// omit some of those words or include words from the next line.
type piece layout.Piece

// pieceAt returns the tokens in a span of rw, with their joined text.
func pieceAt(rw *layout.Row, span layout.Span) piece { return piece{rw, span, rw.TextOf(span)} }

func wholeRow(rw *layout.Row) piece { return pieceAt(rw, layout.Span{To: len(rw.Tokens)}) }

func (p piece) box() doc.Box { return p.Row.BoxOf(p.At) }

// cell returns the whole cell in which p begins.
func (p piece) cell() piece { return pieceAt(p.Row, p.Row.Cells[p.Row.Tokens[p.At.From].Cell]) }

// withText returns a copy of p with its text replaced.
func (p piece) withText(text string) piece { return piece{p.Row, p.At, text} }

// narrowTo returns p with the given text and its span narrowed to the words of that text. The span is unchanged if
// p does not contain the text.
func (p piece) narrowTo(text string) piece {
	if i := strings.Index(p.Text, text); i >= 0 && text != "" {
		start := p.Row.Starts[p.At.From] + i
		if at := p.Row.SpanAt(start, start+len(text)); at.From < min(at.To, p.At.To) {
			p.At = layout.Span{From: at.From, To: min(at.To, p.At.To)}
		}
	}
	return p.withText(text)
}

// cells returns all cells of the document. The result is cached.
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

// candidate returns p as a candidate value with the given type and score.
func (r *Reader) candidate(ft doc.FieldType, p piece, score float64) page.Scored {
	return r.page.LineValue(ft, p.Row, p.At, withoutBoxes(p.Text), score)
}

// pieceOf returns the row, span and value of the candidate c.
func (r *Reader) pieceOf(c page.Scored) piece { return piece{r.page.Layout.Rows[c.Row], c.At, c.Value} }

// rowsWith returns the rows whose normalised text contains name, which must be normalised too.
func (r *Reader) rowsWith(name string) []*layout.Row {
	var out []*layout.Row
	for i, rw := range r.page.Layout.Rows {
		if i == len(r.forms) {
			r.forms = append(r.forms, value.Squash(rw.Text))
		}
		if strings.Contains(r.forms[i], name) {
			out = append(out, rw)
		}
	}
	return out
}

// isOuterPage reports whether the page with the given index is one of the document's first n pages or its last
// page. Callers skip the pages in between, which introduce no new seller or buyer.
func (r *Reader) isOuterPage(page, n int) bool { return page < n || page == len(r.page.Layout.Pages)-1 }

// Boundaries of page regions, as a percentage of the page height.
const (
	letterheadTo = 9 // an envelope window starts lower
	headTo       = 30
	imprintFrom  = 60
	footerFrom   = 78
)

// yAtPercent returns the y coordinate at the given percentage of the height of the page with the given index.
func (r *Reader) yAtPercent(page, percent int) int {
	_, height := r.page.PageSize(r.page.Layout.Pages[page])
	return percent * height / 100
}

// isWithinRowsAbove reports whether row a is one of the n rows above row b on the same page.
func isWithinRowsAbove(a, b *layout.Row, n int) bool {
	return a.Page == b.Page && a.Index < b.Index && a.Index >= b.Index-n
}

// inColumn reports whether two boxes overlap horizontally, so that one is above the other.
func inColumn(a, b doc.Box) bool { return a[0] < b[2] && b[0] < a[2] }

// inRow reports whether two boxes overlap vertically, so that they are side by side.
func inRow(a, b doc.Box) bool { return a[1] < b[3] && b[1] < a[3] }

// hasKeyword reports whether s contains a word from any of the given locale word lists.
func hasKeyword(s string, kinds ...locale.Kind) bool {
	return slices.ContainsFunc(kinds, func(k locale.Kind) bool { return locale.Has(k, s) })
}

// beginsWithKeyword reports whether s begins with a word from any of the given locale word lists.
func beginsWithKeyword(s string, kinds ...locale.Kind) bool {
	return slices.ContainsFunc(kinds, func(k locale.Kind) bool { return locale.HasPrefix(k, s) })
}

// hasLegalForm reports whether s contains a legal form such as "GmbH" or "Ltd".
func hasLegalForm(s string) bool { return value.LegalForm.MatchString(s) }

func withoutLegalForm(s string) string { return value.LegalForm.ReplaceAllString(s, " ") }

// containsNormalised reports whether s contains part, ignoring spaces, punctuation and case.
func containsNormalised(s, part string) bool {
	return strings.Contains(value.Squash(s), value.Squash(part))
}

// equalNormalised reports whether a and b are equal, ignoring spaces, punctuation and case.
func equalNormalised(a, b string) bool { return value.Squash(a) == value.Squash(b) }

// eitherContainsOther reports whether one of two printed texts contains the other after normalisation. Very short
// texts never match. Unlike site.RelatedNames, it does not ignore legal forms.
func eitherContainsOther(a, b string) bool {
	return min(len(value.Squash(a)), len(value.Squash(b))) >= leastName && (containsNormalised(a, b) || containsNormalised(b, a))
}
