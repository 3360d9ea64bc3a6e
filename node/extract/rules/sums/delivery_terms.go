package sums

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// deliveryTerm matches a term such as "Carriage paid" that is a whole cell, sentence or value of a label. Other words
// could extend it to the invoice, as in "Goods and carriage paid". The group captures the term.
var deliveryTerm = locale.NewPattern(`(?i)(?:^|[\t(]|[.:] )((?:(?:CPT|CIP|DDP)[ -]+)?{delivery terms})(?:$|[\t.)])`)

const wordLetters = 4 // more than a currency has

// hasOnlyDeliveryTerms reports whether a term of delivery is the only sign of a payment in the text of a row.
func (r *Reader) hasOnlyDeliveryTerms(text string) bool {
	at := deliveryTerm.FindStringSubmatchIndex(text)
	if at == nil {
		return false
	}
	before, after := text[:at[2]], text[at[3]:]
	first, _ := utf8.DecodeRuneInString(text)
	next, _, _ := strings.Cut(strings.TrimLeft(after, "\t.) "), "\t")
	if unicode.IsLower(first) || value.HasDigit(next) && !value.HasLetters(next, wordLetters) {
		return false // the row continues a sentence, or the term is the label of a payment
	}
	rest := before + " " + after
	return r.hasOnlyDeliveryTerms(rest) || !locale.Has("settled", rest) && !locale.Has("paid stamps", rest) && !paymentMethod.MatchString(rest)
}
