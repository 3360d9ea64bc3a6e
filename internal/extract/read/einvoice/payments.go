package einvoice

import (
	"cmp"
	"math/big"
	"slices"
	"strings"

	"github.com/recto-edge/recto/internal/extract/core/payment"
	"github.com/recto-edge/recto/internal/extract/read/markup"
	"github.com/recto-edge/recto/node/doc"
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

// standardParts returns the open parts of a UBL or CII invoice. Several payment means without amounts are alternatives,
// so of those with the same method only the first counts, unless the invoice has instalments.
func (b *builder) standardParts(root *markup.Node) (parts []payment.Part) {
	instalments := slices.DeleteFunc(b.paymentTerms(root), func(t paymentTerm) bool { return !t.partial || t.discount })
	amounts, seen := b.amountsByMeans(root), map[payment.Means]bool{}
	for _, n := range root.All(strings.TrimSuffix(means, "/"), "PaymentMeans") {
		p := payment.StandardPart(
			noBlanks(n.Str("TypeCode|PaymentMeansCode")),
			query("PayeePartyCreditorFinancialAccount/IBANID|ProprietaryID PayeeFinancialAccount/ID").evaluate(n),
			query("PayerPartyDebtorFinancialAccount/IBANID PaymentMandate/PayerFinancialAccount/ID").evaluate(n),
		)
		if amount, due := amounts[n.Str("ID")], b.amount("due_total"); amount != nil && (due == nil || amount.Cmp(due) != 0) {
			p.Amount = formatDecimal(amount)
		}
		if p.Amount != "" || len(instalments) > 1 || !seen[p.Means] {
			parts, seen[p.Means] = append(parts, p), true
		}
	}
	return parts
}

// amountsByMeans returns the sums of the UBL payment terms by the ID of the payment means to which they refer.
func (b *builder) amountsByMeans(root *markup.Node) map[string]*big.Rat {
	amounts := map[string]*big.Rat{}
	for _, n := range root.All("PaymentTerms") {
		id := n.Str("PaymentMeansID")
		amount, ok := decimal(n.Str("Amount"))
		if ok && id != "" && n.Str("SettlementDiscountPercent|SettlementDiscountAmount") == "" {
			amounts[id] = add(cmp.Or(amounts[id], zero), amount)
		}
	}
	return amounts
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
