package einvoice

import (
	"cmp"
	"math/big"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/payment"
	"github.com/recto-edge/recto/node/extract/read/markup"
)

// creditedAccount locates the accounts of the payment means. The first is paid.
var creditedAccount = fieldMapping{cii: means + "PayeePartyCreditorFinancialAccount", ubl: "PaymentMeans/PayeeFinancialAccount"}

// withConflictingParts returns parts, the payment means of a UBL or CII invoice, with a part for each statement elsewhere
// in the invoice that they do not account for.
func (b *builder) withConflictingParts(root *markup.Node, parts []payment.Part) []payment.Part {
	isDebit := func(p payment.Part) bool { return p.Means == payment.DirectDebit }
	mandate := query(terms + "DirectDebitMandateID PaymentMeans/PaymentMandate/ID PaymentMeans/PaymentMandate/PayerFinancialAccount/ID").evaluate(root)
	if mandate != "" && !slices.ContainsFunc(parts, isDebit) {
		parts = append(parts, payment.Part{Means: payment.OtherMeans, Code: "Mandate: " + mandate})
	}
	if statement := b.findUndeductedAdvance(root); statement != "" {
		parts = append(parts, payment.Part{Means: payment.Advance, Code: statement})
	}
	if name := b.findPayeeWithoutAccount(root); name != "" {
		parts = append(parts, payment.Part{Means: payment.OtherPayee, Code: "Payee: " + name})
	}
	return parts
}

// findUndeductedAdvance quotes the payments that the invoice lists, unless its prepaid total covers them.
func (b *builder) findUndeductedAdvance(root *markup.Node) string {
	advances := root.All("PrepaidPayment", settlement+"SpecifiedAdvancePayment")
	if len(advances) == 0 || b.find("third_party_total") != nil { // an extension of XRechnung adds them to the amount due
		return ""
	}
	listed := query("+PrepaidPayment/PaidAmount+" + settlement + "SpecifiedAdvancePayment/PaidAmount").evaluate(root)
	deducted := new(big.Rat).Abs(cmp.Or(b.amount("prepaid_total"), zero))
	if sum, ok := decimal(listed); ok && sum.Abs(sum).Cmp(deducted) <= 0 || listed == "" && deducted.Sign() != 0 {
		return ""
	}
	return strings.TrimSpace(advances[0].Name + " " + listed)
}

// findPayeeWithoutAccount returns the name of a payee other than the seller, unless the invoice names that payee as the
// holder of the account to be paid.
func (b *builder) findPayeeWithoutAccount(root *markup.Node) string {
	named := b.find("payee_name")
	if named == nil {
		return ""
	}
	holder := root.First(b.pathFor(creditedAccount)).Str("AccountName|Name")
	known := []string{holder}
	for _, name := range []string{"seller_name", "seller_trading_name"} {
		if f := b.find(name); f != nil {
			known = append(known, f.Value)
		}
	}
	if slices.ContainsFunc(known, func(name string) bool { return masterdata.SameName(name, named.Value) }) {
		return ""
	}
	return named.Value
}

// joinDistinctValues returns the different texts and attributes at paths, one in each line.
func joinDistinctValues(n *markup.Node, paths []string) string {
	var lines []string
	seen := map[string]bool{}
	for _, path := range paths {
		for _, text := range selectValues(n, path) {
			if !seen[text] {
				lines, seen[text] = append(lines, text), true
			}
		}
	}
	return strings.Join(lines, "\n")
}
