package classify

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/types"
)

// BankStatement is the name of the built-in type for bank statements.
const BankStatement = "bank_statement"

// isDetectedByRule reports whether t is a built-in type that rules detect instead of the classifier: notices,
// purchase orders and delivery notes by their heading, and bank statements by their balances. A custom type named like
// the latter has keywords, and is classified by them.
func isDetectedByRule(t doc.Type) bool {
	return IsFiledOnly(t) || types.IsPlainBuiltIn(t) || t.Name == BankStatement && len(t.Keywords) == 0
}

// IsInvoiceHeading reports whether text starts with a word for an invoice, or is a heading such as "Tax invoice".
func IsInvoiceHeading(text string) bool {
	return locale.HasPrefix("invoices", text) || onlyInvoice.MatchString(text)
}
