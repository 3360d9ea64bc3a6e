package datev

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/result/booking"
)

// posting is one row of a DATEV accounting export. It credits an amount to a vendor account and debits an expense
// account.
type posting struct {
	// cents is the gross amount. It is negative for a credit note.
	cents int64
	// account and expense are the vendor and expense account numbers. key is the DATEV tax key, and day is the
	// invoice date.
	account, expense, key, day string
	// number is the invoice number, vendor the vendor's name and delivered the delivery date.
	number, vendor, delivered string
	// due is the due date.
	due      string
	document doc.ID
	// automaticRate is the tax rate that the expense account must apply by itself. It is empty if the settings
	// have a key for the row, or the invoice states no tax.
	automaticRate string
	notes         []note
	// method is the payment method with its basis. It is empty for a refund.
	method string
	// isBlocked keeps the row out of payment proposals.
	isBlocked bool
}

// entry is an invoice with what DATEV adds to it.
type entry struct {
	*booking.Entry
	facts doc.Facts
	buyer buyer
	rows  []posting
}

// Prepare implements booking.Format. It derives the invoice's rows: one for each tax rate, and one for rounding.
func (b *Writer) Prepare(planned *booking.Entry, r doc.Record) {
	v := booking.NewInvoice(r.Result)
	f, accounts, booked := v.Facts, b.accountsFor(VendorFacts(b.set, v)), booking.Of(v)
	e := &entry{Entry: planned, facts: f, buyer: buyerOf(r, v)}
	b.entries[planned], e.Supplier = e, cmp.Or(accounts.Account, e.Supplier)
	switch {
	case accounts.Account == "":
		e.LeaveOut(NoAccount)
	case f.Currency != "" && f.Currency != "EUR":
		e.LeaveOut(NoRate)
	case accounts.Expense == "":
		e.LeaveOut(NoExpense)
	}
	if e.LeaveOut(booked.Problem); e.Why != "" {
		return
	}
	hasOtherPayee := booked.Payment.Method == doc.PayByTransfer && booking.HasOtherPayee(r)
	isBlocked := booked.Payment.Method == doc.PayByDirectDebit || booked.HasOtherAmount() || hasOtherPayee
	add := func(cents int64, key, automaticRate string) {
		if cents != 0 { // DATEV rejects a row without an amount
			e.rows = append(e.rows, posting{
				cents: cents, key: key, automaticRate: automaticRate, account: accounts.Account, expense: accounts.Expense,
				day: f.Issued, number: v.Number(), vendor: f.Vendor, due: booked.Payment.DueDate, document: r.ID,
				delivered: v.Value("delivery_date"), isBlocked: isBlocked,
				method: describeMethod(booked),
			})
		}
	}
	for _, l := range booked.Lines {
		key, automaticRate, why := b.chooseTaxKey(v, booked, l)
		e.LeaveOut(why)
		add(l.Net+l.Tax, key, automaticRate)
	}
	for _, cents := range []int64{booked.Discount, booked.Other} {
		if cents == 0 {
			continue
		}
		untaxed := booking.Line{TaxClass: booking.TaxClass{Rate: booking.ZeroRate}, Net: cents}
		key, automaticRate, why := b.chooseTaxKey(v, booked, untaxed)
		if _, tax := booked.NetAndTax(); automaticRate != "" && tax != 0 {
			key, automaticRate = keyNoAutomaticTax, ""
		}
		e.LeaveOut(why)
		add(cents, key, automaticRate)
	}
	if add(booked.Rounding, "", ""); len(e.rows) > 0 {
		if e.rows[0].notes = paymentNotes(booked); hasOtherPayee {
			e.rows[0].notes = append(e.rows[0].notes, note{"Abw. Konto", cmp.Or(booked.Payment.Account, "siehe Rechnung")})
		}
	}
}

// note is an entry in the document information (Beleginfo) of a row.
type note struct{ kind, text string }

// paymentNotes returns what must not be transferred to the supplier, and what remains. The settings have no accounts for
// these amounts, which are posted with the payment.
func paymentNotes(b booking.Booking) (notes []note) {
	add := func(kind, amount string) {
		notes = append(notes, note{kind, cmp.Or(strings.Replace(strings.TrimPrefix(amount, "-"), ".", ",", 1), "ungeprüft")})
	}
	for _, d := range []struct {
		kind  string
		cents int64
	}{
		{"Quellensteuer", b.Withheld}, {"Sicherheitseinbehalt", b.Retained}, {"Guthaben", b.Credit},
		{"Bereits gezahlt", b.Prepaid},
	} {
		if d.cents != 0 {
			add(d.kind, booking.FormatCents(d.cents))
		}
	}
	if b.Payment.Method == doc.PayByDirectDebit {
		add("Lastschrift", b.Payment.Amount)
	} else if len(notes) > 0 {
		add("Zahlbetrag", b.Payment.Amount)
	}
	return notes
}

var (
	methodNames = map[doc.PaymentMethod]string{
		doc.PayByTransfer: "Überweisung", doc.PayByDirectDebit: "Lastschrift", doc.PayNothing: "Nichts zu zahlen",
	}
	basisNames = map[doc.MethodBasis]string{
		doc.MethodStated: "laut Rechnung", doc.MethodReviewed: "bei der Prüfung gewählt", doc.MethodAssumed: "unterstellt",
	}
)

// describeMethod returns the payment method of b with its basis, or "" for a refund.
func describeMethod(b booking.Booking) string {
	if b.MethodBasis() == "" {
		return ""
	}
	return methodNames[b.Payment.Method] + " (" + basisNames[b.MethodBasis()] + ")"
}

// Check implements booking.Format. It infers the company and the accounts' tax rates from the selection.
func (b *Writer) Check(selection []*booking.Entry) {
	entries := make([]*entry, len(selection))
	for i, e := range selection {
		entries[i] = b.entries[e]
	}
	b.companies = checkCompanies(entries, b.set.Company)
	checkAutomaticAccounts(entries, b.set.Digits)
}

// Group implements booking.Format.
func (b *Writer) Group(planned *booking.Entry) string {
	e := b.entries[planned]
	if e.IsVoid() {
		return ""
	}
	group := fmt.Sprintf("%#v", e.buyer)
	for _, row := range e.rows {
		if row.automaticRate != "" && e.Why == "" {
			group += " " + row.expense + ":" + row.automaticRate
		}
	}
	return group
}

// GroupSettings returns the settings on which the result of Group depends, or nil if it depends on none.
func (b *Writer) GroupSettings() *doc.Datev {
	if !b.automatic {
		return nil
	}
	settings := b.set
	settings.Year = "" // follows the period
	return &settings
}

// VendorFacts returns the facts by which to find the accounts of v. They lack an unverified tax ID if settings lists the
// seller by name, or lists that ID under an unrelated name.
func VendorFacts(settings doc.Datev, v booking.Invoice) doc.Facts {
	f := v.Facts
	if !v.HasUnverifiedTaxID() || f.Vendor == "" {
		return f
	}
	byName, byID := VendorAccounts(settings, doc.Facts{Vendor: f.Vendor}), VendorAccounts(settings, doc.Facts{TaxID: f.TaxID})
	if !masterdata.RelatedNames(byID.Name, f.Vendor) && (byName.Name != "" || byID.Name != "") {
		f.TaxID = ""
	}
	return f
}

// VendorAccounts returns the accounts that settings lists for the supplier of a document. They are empty if there are none.
func VendorAccounts(settings doc.Datev, f doc.Facts) doc.DatevVendor {
	for _, v := range settings.Vendors {
		if v.TaxID != "" && strings.EqualFold(v.TaxID, f.TaxID) || v.Name != "" && strings.EqualFold(v.Name, f.Vendor) {
			return v
		}
	}
	return doc.DatevVendor{}
}

// accountsFor returns a vendor's accounts from the settings, the supplier list and the default expense account. An
// account that none of them provides is empty.
func (b *Writer) accountsFor(f doc.Facts) doc.DatevVendor {
	v := VendorAccounts(b.set, f)
	if v == (doc.DatevVendor{}) && isCreditorAccount(f.Supplier, b.set.Digits) { // in supplier lists from DATEV, the number is the account
		v.Account = f.Supplier
	}
	v.Expense = cmp.Or(v.Expense, b.set.Expense)
	return v
}

// isCreditorAccount reports whether number is in DATEV's creditor range: it begins with 7, 8 or 9 and has one digit
// more than a general ledger account.
func isCreditorAccount(number string, ledgerDigits int) bool {
	return number != "" && len(number) == ledgerDigits+1 && number[0] >= '7' && strings.Trim(number, "0123456789") == ""
}
