package finding

import (
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// FindOnReceipt returns the texts which show that a receipt is not an expense: a refund although the total is positive, and
// a payment that was declined. A text is empty if the receipt does not show it.
func FindOnReceipt(pages []doc.Page, fields []doc.Field) (refund, declined string) {
	d := document{layout.Arrange(doc.Reading{Pages: pages}), &doc.Result{Fields: fields}}
	total, isHead := d.field("total"), true
	for _, row := range d.Rows {
		isHead = isHead && !hasAmount(row) // the terms at the foot mention refunds too
		if refund == "" && value.Hundredths(total) > 0 && (isHead && isRefundHeading(row) || refundsTotal(row, total)) {
			refund = clip(row.Text)
		}
		if declined == "" && slices.ContainsFunc(row.Cells, func(c layout.Span) bool { return isDeclined(row.TextOf(c)) }) {
			declined = clip(row.Text)
		}
	}
	return refund, declined
}

// bareWords returns text without the numbers and ornaments around its words.
func bareWords(text string) string {
	return strings.TrimFunc(text, func(r rune) bool { return !unicode.IsLetter(r) })
}

// isRefundHeading reports whether row is a word for a refund or a credit note, with at most one other word, such as
// "Refund receipt".
func isRefundHeading(row *layout.Row) bool {
	text := bareWords(row.Text)
	return locale.Is("credit notes", text) || locale.Is("refunds", text) || len(strings.Fields(text)) == 2 && locale.HasPrefix("refunds", text)
}

// refundsTotal reports whether row pays the total back, as in "Refunded to VISA 38.40".
func refundsTotal(row *layout.Row, total string) bool {
	return locale.Has("refunds", row.Text) && !locale.Has("discounts", row.Text) &&
		slices.ContainsFunc(row.Tokens, func(t layout.Token) bool {
			return strings.TrimFunc(t.Squash, func(r rune) bool { return !value.IsDigit(r) }) == value.Squash(total)
		})
}

// isDeclined reports whether a clause of text says that the payment failed, as in "DECLINED - SALE VOID".
func isDeclined(text string) bool {
	return locale.Has("declined payments", text) && slices.ContainsFunc(clauseEnd.Split(strings.ReplaceAll(text, ":", ";"), maxClauseWords), func(clause string) bool {
		return locale.Is("declined payments", bareWords(clause))
	})
}
