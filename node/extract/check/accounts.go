package check

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/lookup"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/find"
)

// Fields of an invoice that hold accounts. The invoice type declares only the first.
const (
	ibanField     = "iban"
	domesticField = "account_number"
)

// Limits on the accounts of one invoice.
const (
	maxAccounts        = 50  // that are recorded; more raise a warning
	maxCountedAccounts = 500 // for that warning, because all pairs are compared
)

// recordPaymentDetails sets the other accounts and the payment numbers of res, the result of an invoice with the
// pages in reading, and adds the first domestic account as a field. It does nothing if t is not the invoice type.
func recordPaymentDetails(t doc.Type, res *doc.Result, reading doc.Reading, masterData *masterdata.MasterData) {
	if t.Name != types.Invoice {
		return
	}
	straight, rotation := layout.Deskew(reading)
	text := layout.Arrange(straight)
	details := readPaymentDetails(text, res.Fields)
	if res.OtherAccounts = otherAccounts(res.Fields, reading, details.payees, masterData); len(res.OtherAccounts) > maxAccounts {
		res.AddWarnings(doc.NewWarning(doc.WarnValuesTruncated, maxAccounts, len(res.OtherAccounts)))
		res.OtherAccounts = res.OtherAccounts[:maxAccounts]
	}
	if len(text.Rows) == 0 {
		return
	}
	res.Fields = slices.DeleteFunc(slices.Clone(res.Fields), func(f doc.Field) bool { // a learned layout may repeat that mistake
		return f.Source != doc.FromXML && IsIBANFragment(res, f)
	})
	res.PaymentNumbers = paymentNumbers(res, text, details, masterData)
	domestic := slices.DeleteFunc(slices.Clone(res.OtherAccounts), masterdata.LooksLikeIBAN)
	if len(domestic) > 0 && lookup.Field(res.Fields, domesticField) == nil {
		mayBeBuyers := containsAccount(details.doubtful, domestic[0])
		if f, ok := domesticAccountField(text, domestic[0], len(domestic) == 1 && !mayBeBuyers); ok {
			if mayBeBuyers {
				accept.Record(&f, accept.WeakContext)
			}
			f = rotation.MapToOriginal([]doc.Field{f})[0]
			doubtSharedNumber(res.Fields, f)
			res.Fields = append(res.Fields, f)
		}
	}
}

// IsIBANFragment reports whether f is a VAT ID that is only the beginning of an IBAN of the invoice res.
func IsIBANFragment(res *doc.Result, f doc.Field) bool {
	return f.Type == doc.VATID &&
		value.BeginsIBAN(f.Value, slices.Concat(res.Values(ibanField), res.Values(find.DebitedField), res.OtherAccounts))
}

// otherAccounts returns the additional bank accounts of an invoice: those in its fields fs, in its payment codes and
// in printed. It omits the account in the iban field, accounts to be debited, and your organisation's own accounts.
// The result is not nil.
func otherAccounts(fs []doc.Field, reading doc.Reading, printed []string, masterData *masterdata.MasterData) []string {
	var found []string
	iban := lookup.FieldOrZero(fs, ibanField)
	if iban.Source == doc.FromXML {
		for _, a := range iban.Alternatives {
			found = append(found, a.Value)
		}
	}
	if number := lookup.FieldOrZero(fs, domesticField).Value; len(number) <= masterdata.MaxText && value.HasDigit(number) {
		found = append(found, strings.TrimSpace(bankCode(fs)+" "+number))
	}
	for _, p := range reading.Pages {
		for _, s := range p.Symbols {
			found = append(found, findIBANs(s.Text, "")...)
		}
	}
	const skipped = 2
	out := []string{iban.Value, lookup.FieldOrZero(fs, find.DebitedField).Value}
	for _, account := range append(found, printed...) {
		if len(out) < skipped+maxCountedAccounts && !masterData.OwnsAccount(account) && !containsAccount(out, account) {
			out = append(out, account)
		}
	}
	return out[skipped:]
}

// containsAccount reports whether accounts has account in any notation.
func containsAccount(accounts []string, account string) bool {
	return slices.ContainsFunc(accounts, func(a string) bool { return masterdata.SameAccount(a, account) })
}

// Confidences in a domestic account, most of which have no check digits.
const (
	typedAccountConfidence   = 0.98
	scannedAccountConfidence = 0.8
)

// domesticAccountField returns the field for a domestic account, placed at the longest part of the account in text.
// Only the sole domestic account in a text layer is confirmed. It returns false if text does not show the account.
func domesticAccountField(text *layout.Text, account string, sole bool) (doc.Field, bool) {
	parts := strings.FieldsFunc(account, func(r rune) bool { return r == ' ' || r == '/' })
	longest := value.Compact(slices.MaxFunc(parts, func(a, b string) int { return len(a) - len(b) }))
	for _, row := range text.Rows {
		for _, cell := range row.Cells {
			if !strings.Contains(value.Compact(row.TextOf(cell)), longest) {
				continue
			}
			p, box := text.Pages[row.Page], row.BoxOf(cell)
			f := doc.Field{
				Name: domesticField, Type: doc.Text, Value: account, Raw: row.TextOf(cell), Page: p.Number, Box: &box,
				Source: layout.SourceAt(p, box), Method: "label", Confidence: scannedAccountConfidence,
			}
			accept.Check(&f, accept.FoundOnPage, true)
			if sole && f.Source == doc.FromText {
				f.Confidence = typedAccountConfidence
				accept.Record(&f, accept.PayeeAccount)
			}
			return f, true
		}
	}
	return doc.Field{}, false
}

// bankCode returns the domestic bank code that an e-invoice states in place of a BIC, if any.
func bankCode(fs []doc.Field) string {
	if code := value.Compact(lookup.FieldOrZero(fs, "bic").Value); len(code) <= masterdata.MaxText && value.DigitsOnly(code) {
		return code
	}
	return ""
}

// paysOtherAccount reports whether the invoice r asks for payment to an account that is not on file for the
// supplier s. It applies only to an invoice with no extracted IBAN. It returns true if all accounts printed on the
// invoice differ from the supplier's.
func paysOtherAccount(r *doc.Result, s *masterdata.Supplier) bool {
	return lookup.FieldOrZero(r.Fields, ibanField).Value == "" && len(r.OtherAccounts) > 0 && !slices.ContainsFunc(r.OtherAccounts, func(account string) bool {
		_, changed := s.CheckAccountToday(account)
		return !changed
	})
}
