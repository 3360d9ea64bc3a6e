package einvoice

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/payment"
	"github.com/recto-edge/recto/node/extract/read/markup"
)

// This file and the other payments_*.go files only map what a file states to payment parts. payment.Judge decides on them.

// addPaymentParts adds the table of the payment parts. A prepayment is the first part.
func (b *builder) addPaymentParts(parts []payment.Part) {
	if prepaid := b.amount("prepaid_total"); prepaid != nil && prepaid.Sign() != 0 {
		parts = slices.Insert(parts, 0, payment.Part{Amount: formatDecimal(prepaid), IsPaid: true})
	}
	var rows [][]doc.Field
	for _, p := range parts {
		if p == (payment.Part{}) {
			continue
		}
		var row []doc.Field
		addCell := func(name string, t doc.FieldType, raw string) {
			if f, ok := b.field(name, t, raw); ok {
				row = append(row, f)
			}
		}
		paid := "no"
		if p.IsPaid {
			paid = "yes"
		}
		addCell(payment.ColumnMethod, doc.Text, string(p.Means))
		addCell(payment.ColumnCode, doc.Text, p.Code)
		addCell(payment.ColumnAmount, doc.Money, p.Amount)
		addCell(payment.ColumnAccount, doc.Identifier, b.completeAccount(p.Account))
		addCell(payment.ColumnPaid, doc.YesNo, paid)
		rows = append(rows, row)
	}
	b.table(payment.FieldParts, rows)
}

// completeAccount returns account without blanks. A Polish account number is the IBAN without its country code.
func (b *builder) completeAccount(account string) string {
	account = noBlanks(account)
	if country := b.find("seller_country"); country != nil && doc.ValidIBAN(country.Value+account) {
		return country.Value + account
	}
	return account
}

// codedPart returns the open part for a code of a national format, whose code list is codes.
func codedPart(codes map[payment.Means][]string, code, amount, account string) payment.Part {
	p := payment.Part{Code: code, Amount: amount, Account: account}
	if code != "" {
		p.Means = payment.FindMeans(codes, code)
	}
	return p
}

// standardParts returns the open parts of a UBL or CII invoice. Several payment means are alternatives, so of those with the
// same method only the first counts, unless the invoice has instalments.
func (b *builder) standardParts(root *markup.Node) (parts []payment.Part) {
	instalments := b.findInstalments(root)
	byMeans, seen := map[string][]string{}, map[payment.Means]bool{}
	for _, i := range instalments {
		byMeans[i.meansID] = append(byMeans[i.meansID], i.amount)
	}
	var unlinked []payment.Part
	for _, n := range root.All(strings.TrimSuffix(means, "/"), "PaymentMeans") {
		p := payment.StandardPart(
			noBlanks(n.Str("TypeCode|PaymentMeansCode")),
			query("PayeePartyCreditorFinancialAccount/IBANID|ProprietaryID PayeeFinancialAccount/ID").evaluate(n),
			query("PayerPartyDebtorFinancialAccount/IBANID PaymentMandate/PayerFinancialAccount/ID").evaluate(n),
		)
		if id := n.Str("ID"); id != "" && len(byMeans[id]) > 0 {
			parts = append(parts, withAmounts(p, byMeans[id])...)
			delete(byMeans, id)
		} else if len(instalments) > 0 || !seen[p.Means] {
			unlinked, seen[p.Means] = append(unlinked, p), true
		}
	}
	var amounts []string
	for _, i := range instalments {
		if byMeans[i.meansID] != nil {
			amounts = append(amounts, i.amount)
		}
	}
	return append(parts, assignAmounts(unlinked, amounts)...)
}

// instalment is a payment term of UBL or CII for a part of the amount due.
type instalment struct {
	amount  string // empty if the term states only a share
	meansID string
}

// findInstalments returns the terms without a discount that state an amount or a share. It returns nil if one of them has
// the whole amount due, because the others are then alternatives.
func (b *builder) findInstalments(root *markup.Node) (out []instalment) {
	due := b.amount("due_total")
	for _, n := range root.All(strings.TrimSuffix(terms, "/"), "PaymentTerms") {
		if t := readPaymentTerm(n); !t.partial || t.discount {
			continue
		}
		i := instalment{n.Str("PartialPaymentAmount|Amount"), n.Str("PaymentMeansID")}
		if amount, ok := decimal(i.amount); ok && due != nil && amount.Cmp(due) == 0 {
			return nil
		}
		out = append(out, i)
	}
	return out
}

// withAmounts returns a copy of p for each amount.
func withAmounts(p payment.Part, amounts []string) (parts []payment.Part) {
	for _, amount := range amounts {
		p.Amount = amount
		parts = append(parts, p)
	}
	return parts
}

// assignAmounts returns the parts for instalments that name no means. The means of a single part applies to all of
// them. Several parts lose their own amounts, and precede the instalments.
func assignAmounts(parts []payment.Part, amounts []string) []payment.Part {
	if len(amounts) == 0 {
		return parts
	}
	if len(parts) == 1 {
		return withAmounts(parts[0], amounts)
	}
	for i := range parts {
		parts[i].Amount = ""
	}
	return append(parts, withAmounts(payment.Part{}, amounts)...)
}

// addLines adds texts, one in each line, to the named text field.
func (b *builder) addLines(name string, texts ...string) {
	old := b.find(name)
	if old == nil {
		b.add(name, doc.Text, joinNonEmpty("\n", texts...))
	} else if f, ok := b.field(name, doc.Text, joinNonEmpty("\n", append([]string{old.Raw}, texts...)...)); ok {
		*old = f
	}
}

// addPayee adds the name of the payee, unless it is that of the seller.
func (b *builder) addPayee(name string) {
	if seller := b.find("seller_name"); seller == nil || noBlanks(seller.Value) != noBlanks(name) {
		b.add("payee_name", doc.Name, name)
	}
}
