package check

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/lookup"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/find"
)

// paymentDetails holds the accounts and the unexplained long numbers in the text of an invoice.
type paymentDetails struct {
	payees   []string // accounts to pay into
	doubtful []string // the payees' accounts that may be the buyer's
	debited  []string // the buyer's accounts, and those in a sentence about a direct debit, which may also ask for a transfer
	numbers  []masterdata.UnexplainedNumber
}

// readPaymentDetails returns the payment details in text, that of an invoice with the values fs.
// An account for clients' money counts only if the invoice has no other.
func readPaymentDetails(text *layout.Text, fs []doc.Field) paymentDetails {
	d := readAccountsExcept(text, fs, "accounts debited", "trust accounts")
	if len(d.payees) == 0 && len(d.debited) > 0 && lookup.FieldOrZero(fs, ibanField).Value == "" {
		return readAccountsExcept(text, fs, "accounts debited")
	}
	return d
}

// readAccountsExcept implements readPaymentDetails. An account with a word of one of the given kinds is no payee's.
func readAccountsExcept(text *layout.Text, fs []doc.Field, kinds ...locale.Kind) paymentDetails {
	isExcluded := func(s string) bool {
		return slices.ContainsFunc(kinds, func(k locale.Kind) bool { return locale.Has(k, s) })
	}
	evidence := collectAccountEvidence(text, fs)
	var d paymentDetails
	var lines []masterdata.Line
	for _, row := range text.Rows {
		payee, debit := splitDebits(text, row, isExcluded)
		d.payees = append(d.payees, ibansInRow(text, row, payee)...)
		d.debited = append(d.debited, ibansInRow(text, row, debit)...)
		lines = append(lines, masterdata.Line{Row: row.Index, Text: payee})
		if payee != "" {
			lines = append(lines, labelledFromAbove(text, row, isExcluded)...)
		}
		if debit != "" {
			accounts, numbers := evidence.ReadPaymentDetails([]masterdata.Line{{Row: row.Index, Text: debit}})
			d.debited, d.numbers = append(d.debited, accounts...), append(d.numbers, numbers...)
		}
	}
	accounts, numbers := evidence.ReadPaymentDetails(lines)
	d.payees, d.numbers = append(d.payees, accounts...), append(d.numbers, numbers...)
	d.separateBuyersAccounts(text, fs)
	if len(d.payees) > 0 || lookup.FieldOrZero(fs, ibanField).Value != "" {
		return d // a number without a label does not compete with a stated account
	}
	for _, account := range evidence.FindUnlabelledAccounts(lines) {
		if !isInBuyersBlock(text, account, fs) && !containsAccount(d.debited, account.Text) {
			d.payees = append(d.payees, account.Text)
		}
	}
	return d
}

// leastAccountDigits is the length of the shortest bank code.
const leastAccountDigits = 3

// splitDebits divides the text of row into the cells about an account to be debited, and the others.
func splitDebits(text *layout.Text, row *layout.Row, isDebited func(string) bool) (payee, debit string) {
	if digits, _ := value.Counts(row.Text); digits < leastAccountDigits {
		return row.Text, ""
	}
	if isDebited(row.Text) {
		return "", row.Text
	}
	var payees, debits []string
	for _, cell := range row.Cells {
		if own := row.TextOf(cell); value.HasDigit(own) && isDebited(text.TextAbove(row, cell)) {
			debits = append(debits, own)
		} else {
			payees = append(payees, own)
		}
	}
	return strings.Join(payees, "\t"), strings.Join(debits, "\t")
}

// labelledFromAbove returns a line for each cell of row that begins with a number and has words above it: a column
// heading, or the end of a sentence that wraps.
func labelledFromAbove(text *layout.Text, row *layout.Row, isDebited func(string) bool) (out []masterdata.Line) {
	for _, cell := range row.Cells {
		own := row.TextOf(cell)
		if digits, _ := value.Counts(own); digits < leastAccountDigits || value.LeadingDigits(own) == 0 {
			continue
		}
		above := text.TextAbove(row, cell)
		if label := above[strings.LastIndexAny(above, "0123456789")+1:]; value.HasLetters(label, 2) && !isDebited(above) {
			out = append(out, masterdata.Line{Row: row.Index, Text: label + " " + own})
		}
	}
	return out
}

// maxIBANWrapRows is the number of rows that are searched for the rest of an IBAN; another column may add a row.
const maxIBANWrapRows = 2

// ibansInRow returns the IBANs in part, which consists of cells of row, including those that continue below.
func ibansInRow(text *layout.Text, row *layout.Row, part string) []string {
	if !ibanStart.MatchString(part) {
		return nil
	}
	out := findIBANs(part, "")
	for _, next := range text.Below(row, maxIBANWrapRows) {
		for _, under := range next.Cells {
			if rest := next.TextOf(under); value.HasDigit(rest) {
				for cell := range strings.SplitSeq(part, "\t") {
					out = append(out, findIBANs(cell, rest)...)
				}
			}
		}
	}
	return out
}

var ibanStart = pattern.New(`(?i)(?:\b|iban)([a-z]{2})[ .-]?\d ?\d`)

// findIBANs returns the IBANs with valid check digits that begin in text, in any case and grouping. An IBAN may end
// in rest.
func findIBANs(text, rest string) []string {
	const maxBytesPerCharacter = 4
	var out []string
	for _, m := range ibanStart.FindAllStringSubmatchIndex(text, -1) {
		n := value.IBANLength(strings.ToUpper(text[m[2]:m[3]]))
		printed := text[m[2]:min(len(text), m[2]+maxBytesPerCharacter*n)] + " " + rest
		if v := value.Compact(printed); n > 0 && len(v) >= n && hasIBANFormat(v[:n]) && value.IsValidIBAN(v[:n]) {
			out = append(out, v[:n])
		}
	}
	return out
}

// hasIBANFormat reports whether iban has digits and letters where its country's IBANs do, and is not mostly words.
func hasIBANFormat(iban string) bool {
	for i, place := range locale.IBANFormat(iban[:2]) {
		if place == 'n' && !value.IsDigit(rune(iban[i])) || place == 'a' && !unicode.IsLetter(rune(iban[i])) {
			return false
		}
	}
	digits, letters := value.Counts(iban)
	return digits >= letters
}

// maxPaymentNumbers bounds the payment numbers that are recorded for one invoice.
const maxPaymentNumbers = 40

// paymentNumbers returns the numbers in details that neither the values in res nor your organisation's master data
// explain, those among the payment details first. The result is not nil.
func paymentNumbers(res *doc.Result, text *layout.Text, details paymentDetails, masterData *masterdata.MasterData) []doc.PaymentNumber {
	accounts := slices.Concat(details.payees, res.OtherAccounts, res.Values(ibanField), res.Values(find.DebitedField))
	out := []doc.PaymentNumber{}
	for _, account := range details.debited {
		if len(out) < maxPaymentNumbers && !masterData.OwnsAccount(account) && !containsAccount(accounts, account) {
			out, accounts = append(out, doc.PaymentNumber{Number: account, Place: doc.PlacePayment}), append(accounts, account)
		}
	}
	accounts = append(accounts, details.debited...)
	values, totalRow := printedDigits(res.Fields), rowOfTotal(text, lookup.FieldOrZero(res.Fields, "gross_total"))
	seen, number := map[string]bool{}, masterdata.Digits(lookup.FieldOrZero(res.Fields, "invoice_number").Value)
	for _, n := range details.numbers {
		digits := masterdata.Digits(n.Number)
		explained := digits == number || !n.Labelled && (strings.Contains(values, digits) || quotesInvoiceNumber(digits, number))
		if explained || seen[digits] || masterData.OwnsAccount(n.Number) || masterdata.IsPartOfAccount(n.Number, accounts) {
			continue
		}
		found := doc.PaymentNumber{Number: n.Number, Label: n.Label, Place: doc.PlaceBody}
		if n.InPayment {
			found.Place = doc.PlacePayment
		} else if n.Row > totalRow {
			found.Place = doc.PlaceFooter
		}
		seen[digits], out = true, append(out, found)
	}
	order := []doc.NumberPlace{doc.PlacePayment, doc.PlaceFooter, doc.PlaceBody}
	slices.SortStableFunc(out, func(a, b doc.PaymentNumber) int {
		return cmp.Compare(slices.Index(order, a.Place), slices.Index(order, b.Place))
	})
	return out[:min(len(out), maxPaymentNumbers)]
}

// printedDigits returns the digits of each value in fs and in its tables, separated by spaces. It omits the seller's
// address, which may be where cheques are to be sent.
func printedDigits(fs []doc.Field) string {
	var b strings.Builder
	for _, f := range fs {
		if f.Name != "seller_street" && f.Name != "seller_postcode" {
			b.WriteString(masterdata.Digits(cmp.Or(f.Raw, f.Value)) + " ")
		}
		for _, row := range f.Rows {
			b.WriteString(printedDigits(row))
		}
	}
	return b.String()
}

// quotesInvoiceNumber reports whether digits contain number, the digits of the invoice number, as the code line of a payment slip does.
func quotesInvoiceNumber(digits, number string) bool {
	const leastDigits = 5 // fewer occur by chance
	number = strings.TrimLeft(number, "0")
	return len(number) >= leastDigits && strings.Contains(digits, number)
}

// rowOfTotal returns the index of the row in text that shows the total, or the number of rows if there is none. If a
// tax table repeats the total a few rows below it, the first row counts.
func rowOfTotal(text *layout.Text, total doc.Field) int {
	for _, row := range text.Rows {
		if total.Box != nil && text.Pages[row.Page].Number == total.Page && row.Box[3] > (total.Box[1]+total.Box[3])/2 {
			const maxRowsToRepeat = 8
			above := text.Rows[max(0, row.Index-maxRowsToRepeat):row.Index]
			if i := slices.IndexFunc(above, func(r *layout.Row) bool { return total.Raw != "" && strings.Contains(r.Text, total.Raw) }); i >= 0 {
				return above[i].Index
			}
			return row.Index
		}
	}
	return len(text.Rows)
}
