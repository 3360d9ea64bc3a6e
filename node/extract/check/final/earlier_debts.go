package final

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/lookup"
	"github.com/recto-edge/recto/node/extract/core/totals"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// findDebtsAmongItems returns the line items within the total that name a debt or another invoice instead of a supply.
func (v *invoice) findDebtsAmongItems() (out []doc.LooseAmount) {
	total := signed(v.total().Value)
	if sum(v.column(itemsTable, itemSumField)) > total && v.calculation.Arrears > 0 {
		return nil // the total leaves them out
	}
	isPartlyTaxed := v.calculation.Tax != 0 &&
		slices.ContainsFunc(v.calculation.Taxes, func(share totals.Tax) bool { return share.Tax == 0 && share.Net != 0 })
	for _, item := range v.field(itemsTable).Rows {
		amount, text := lookup.FieldOrZero(item, itemSumField), lookup.FieldOrZero(item, "description").Value
		isDebt := namesDebt(text) || v.citesOtherInvoice(text) || isPartlyTaxed && locale.Has("previous balances", text)
		if n := signed(amount.Value); amount.Box != nil && n >= unit && n < total && isDebt {
			out = append(out, doc.LooseAmount{
				Amount: amount.Value, Text: value.Tidy(text + " " + amount.Raw), Page: amount.Page, Box: *amount.Box, InTotal: true,
			})
		}
	}
	return out
}

// namesDebt reports whether text starts with the name of a debt. "Rent, billed in arrears" does not.
func namesDebt(text string) bool {
	first, rest, _ := strings.Cut(text, " ")
	return locale.HasPrefix("previous balances", text) || locale.HasPrefix("overdue", text) || locale.HasPrefix("debts", text) ||
		(locale.Is("other invoices", first) || locale.Is("left to pay", first)) &&
			(locale.HasPrefix("debits", rest) || locale.HasPrefix("invoices", rest))
}

// citesOtherInvoice reports whether text has an earlier number of the series of this invoice. A series without letters
// cannot be told from article numbers.
func (v *invoice) citesOtherInvoice(text string) bool {
	own := v.field("invoice_number").Value
	series := strings.TrimRightFunc(own, value.IsDigit)
	return value.HasLetters(series, 2) && slices.ContainsFunc(strings.Fields(text), func(word string) bool {
		word = strings.Trim(word, "().,;:#")
		return len(word) == len(own) && word < own && strings.TrimRightFunc(word, value.IsDigit) == series
	})
}

// isEarlierDebt reports whether the words of a describe arrears. No earlier approval dismisses arrears, because the same
// debt on a later invoice would be paid again. A fee or a condition for late payment is not a debt.
func (v *invoice) isEarlierDebt(a doc.LooseAmount) bool {
	isRule := locale.Has("hypotheticals", a.Text) || locale.Has("fee terms", a.Text)
	return a.InTotal && (namesDebt(a.Text) || v.citesOtherInvoice(a.Text)) ||
		!isRule && (locale.Has("debts", a.Text) || !a.InTotal && locale.Has("previous balances", a.Text))
}
