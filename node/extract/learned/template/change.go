package template

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
)

// ChangeKind is a way in which a document can differ from the confirmed documents in its layout.
type ChangeKind string

// The kinds of change.
const (
	NewStamp          ChangeKind = "new stamp" // also a watermark or an annotation
	NewHeading        ChangeKind = "new heading"
	OtherTitle        ChangeKind = "another title" // names another kind of document
	UncertainIssuer   ChangeKind = "supplier uncertain"
	OtherAccount      ChangeKind = "another account"
	OtherPageCount    ChangeKind = "another number of pages"
	NewPaymentPhrase  ChangeKind = "payment phrases differ" // paid, a deposit, pro forma or a credit
	NewAmountBelow    ChangeKind = "new amount below the total"
	NewNegativeAmount ChangeKind = "new negative amount"
	OtherArithmetic   ChangeKind = "amounts relate differently"
	MissingValue      ChangeKind = "missing value"
	OtherUnit         ChangeKind = "another unit" // or another sign or word beside a number
	OtherLabel        ChangeKind = "another label"
	OtherNumberLabel  ChangeKind = "new word before the number"
	ChangedText       ChangeKind = "changed text"
	NewText           ChangeKind = "new text"
	MissingText       ChangeKind = "missing text"
)

// Change is one difference between a document and the confirmed documents in its layout.
type Change struct {
	Kind ChangeKind
	// Field names the field whose value the change concerns, if any.
	Field string
	// Page is the number of the page, and Box the place on it. Box is empty if the change concerns the whole page.
	Page int
	Box  doc.Box
	// Text is the new text, and Former is the text that the confirmed documents have instead. Either may be empty.
	Text, Former string

	formerRef string // refers to Former in the samples
}

// maxQuoteLength is the number of characters at which a hold cuts the texts of a change.
const maxQuoteLength = 80

// Hold returns the hold that asks a reviewer about c, which must be a result of Match.Compare.
func (c Change) Hold() doc.ReviewHold {
	hold := doc.ReviewHold{Code: changeRules[c.Kind.rank()].hold, Field: c.Field, Page: c.Page, FormerRef: c.formerRef,
		Quote: fmt.Sprintf("%.*s", maxQuoteLength, c.Text), Former: fmt.Sprintf("%.*s", maxQuoteLength, c.Former)}
	if !c.Box.Empty() {
		hold.Box = &c.Box
	}
	return hold
}

// coincides reports whether two changes are in the same place, and do not concern different fields.
func (c Change) coincides(other Change) bool {
	samePlace := c.Box.Overlaps(other.Box) || c.Box.Empty() && other.Box.Empty() && c.Kind == other.Kind
	return c.Page == other.Page && samePlace && (c.Field == other.Field || c.Field == "" || other.Field == "")
}

// merge returns a change that covers c and other, and has the more serious kind.
func (c Change) merge(other Change) Change {
	if other.Kind.rank() < c.Kind.rank() {
		c.Kind = other.Kind
	}
	c.Field, c.Box = cmp.Or(c.Field, other.Field), c.Box.Union(other.Box)
	c.Text, c.Former = joinTexts(c.Text, other.Text), joinTexts(c.Former, other.Former)
	return c
}

// joinTexts returns a followed by b, or only the text that contains the other.
func joinTexts(a, b string) string {
	switch {
	case strings.Contains(a, b):
		return a
	case strings.Contains(b, a):
		return b
	}
	return a + " " + b
}

// pageNumber returns the number of the page with the given index.
func (p *Page) pageNumber(index int) int { return cmp.Or(p.text.Pages[index].Number, index+1) }

// changeAt returns a change that consists of the tokens at of a row.
func (p *Page) changeAt(kind ChangeKind, row *layout.Row, at layout.Span) Change {
	return Change{Kind: kind, Page: p.pageNumber(row.Page), Box: row.BoxOf(at), Text: strings.Join(strings.Fields(row.TextOf(at)), " ")}
}

func wholeRow(row *layout.Row) layout.Span { return layout.Span{To: len(row.Tokens)} }

// about returns c as a change that concerns the named field.
func (c Change) about(field string) Change {
	c.Field = field
	return c
}
