package split

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/structure/heading"
)

// This file recognises a second till receipt. Two receipts of one shop look like two pages of one document.

// minSameWords is the share of their words that the receipts of two equal purchases have in common. A card slip has fewer.
const minSameWords = 0.8

// receiptSigns is what marks a page, or the pages of a document so far, as a till receipt.
type receiptSigns struct {
	hasHeading bool
	hasTender  bool   // a row has an amount that was paid in cash or by card
	time       string // the first time of day
}

func readReceiptSigns(text *layout.Text) (s receiptSigns) {
	for _, row := range text.Rows {
		s.time = cmp.Or(s.time, value.Squash(value.TimeOfDay.FindString(row.Text)))
		if heading.HasAmount(row.Text) {
			s.hasTender = s.hasTender || locale.Has("payment methods", row.Text) && !locale.Has("transfers", row.Text)
		} else {
			s.hasHeading = s.hasHeading || slices.ContainsFunc(row.Cells, func(c layout.Span) bool { return locale.Is("receipt headings", row.TextOf(c)) })
		}
	}
	return s
}

func (s *receiptSigns) extend(page receiptSigns) {
	s.hasHeading, s.hasTender, s.time = s.hasHeading || page.hasHeading, s.hasTender || page.hasTender, cmp.Or(s.time, page.time)
}

func (s receiptSigns) isReceipt() bool { return s.hasHeading || s.hasTender && s.time != "" }

// isOtherReceipt reports whether the document id and page are both complete receipts, and for different purchases.
// sameWords is the share of its words that page has in common with the page before.
func (id identity) isOtherReceipt(page identity, sameWords float64) bool {
	if !id.receipt.isReceipt() || !page.receipt.isReceipt() || page.position > 1 || id.date == "" || page.date == "" || page.total() == 0 || id.total() == 0 {
		return false
	}
	own := id.compare(page)
	isLater := own.date || own.number || page.receipt.time != id.receipt.time
	return own.total() || isLater && (page.total() != id.total() || sameWords >= minSameWords)
}
