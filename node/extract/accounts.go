package extract

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/rules/pattern"
	"github.com/recto-edge/recto/node/extract/site"
	"github.com/recto-edge/recto/node/extract/value"
)

// Fields of an invoice that hold accounts. Only e-invoices have the last two.
const (
	ibanField     = "iban"
	debitedField  = "debited_iban"
	domesticField = "account_number"
)

// maxAccounts bounds the accounts that are recorded for one invoice.
const maxAccounts = 50

// otherAccounts returns the additional bank accounts printed on an invoice. It omits the account in the extracted
// iban field, accounts to be debited, and your organisation's own accounts. fs holds the extracted fields. The
// result is nil only if the document type t is not invoice.
func otherAccounts(t doc.Type, fs []doc.Field, reading doc.Reading, masterData *site.MasterData) []string {
	if t.Name != typeInvoice {
		return nil
	}
	var found []string
	iban := fieldOrZero(fs, ibanField)
	if iban.Source == doc.FromXML {
		for _, a := range iban.Alternatives {
			found = append(found, a.Value)
		}
	}
	if number := fieldOrZero(fs, domesticField).Value; len(number) <= site.MaxText && value.HasDigit(number) {
		found = append(found, strings.TrimSpace(bankCode(fs)+" "+number))
	}
	for _, p := range reading.Pages {
		for _, s := range p.Symbols {
			found = append(found, findIBANs(s.Text)...)
		}
	}
	lines := accountLines(reading)
	for _, l := range lines {
		found = append(found, findIBANs(l.Text)...)
	}
	const skipped = 2
	out := []string{iban.Value, fieldOrZero(fs, debitedField).Value}
	for _, account := range append(found, site.DomesticAccounts(lines)...) {
		if len(out) < skipped+maxAccounts && !masterData.OwnsAccount(account) && !slices.ContainsFunc(out, func(o string) bool { return site.SameAccount(o, account) }) {
			out = append(out, account)
		}
	}
	return out[skipped:]
}

// bankCode returns the domestic bank code that an e-invoice states in place of a BIC, if any.
func bankCode(fs []doc.Field) string {
	if code := value.Compact(fieldOrZero(fs, "bic").Value); len(code) <= site.MaxText && value.DigitsOnly(code) {
		return code
	}
	return ""
}

// accountLines returns the lines of a document's text that may contain the payee's bank account. These are the
// rows with enough digits for an account number. A number that has a label above it is also returned as an extra
// line, joined to that label. Text about a debited account is skipped.
func accountLines(reading doc.Reading) []site.Line {
	reading, _ = layout.Deskew(reading)
	text := layout.Arrange(reading)
	var out []site.Line
	for _, row := range text.Rows {
		if digits, _ := value.Counts(row.Text); digits < leastAccountDigits || locale.Has("accounts debited", row.Text) {
			continue
		}
		var cells []string
		for _, cell := range row.Cells {
			own, above := row.TextOf(cell), ""
			if value.HasDigit(own) {
				above = text.TextAbove(row, cell)
			}
			if above != "" && locale.Has("accounts debited", above) {
				continue
			}
			if cells = append(cells, own); above != "" && value.LeadingDigits(own) > 0 && !value.HasDigit(above) {
				out = append(out, site.Line{Row: row.Index, Text: above + " " + own})
			}
		}
		out = append(out, site.Line{Row: row.Index, Text: strings.Join(cells, "\t")})
	}
	return out
}

// leastAccountDigits is the length of the shortest bank code.
const leastAccountDigits = 4

var ibanStart = pattern.New(`\b[A-Z]{2} ?\d{2}`)

// findIBANs returns the IBANs with valid check digits in a text.
func findIBANs(text string) []string {
	var out []string
	for _, m := range ibanStart.FindAllStringIndex(text, -1) {
		n := value.IBANLength(text[m[0] : m[0]+2])
		if v := value.Compact(text[m[0]:min(len(text), m[0]+2*n)]); n > 0 && len(v) >= n && value.IsValidIBAN(v[:n]) {
			out = append(out, v[:n])
		}
	}
	return out
}

// paysOtherAccount reports whether the invoice r asks for payment to an account that is not on file for the
// supplier s. It applies only to an invoice with no extracted IBAN. It returns true if all accounts printed on the
// invoice differ from the supplier's.
func paysOtherAccount(r *doc.Result, s *site.Supplier) bool {
	return fieldOrZero(r.Fields, ibanField).Value == "" && len(r.OtherAccounts) > 0 && !slices.ContainsFunc(r.OtherAccounts, func(account string) bool {
		_, changed := s.CheckAccountToday(account)
		return !changed
	})
}
