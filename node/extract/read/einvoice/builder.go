package einvoice

import (
	"math/big"
	"strings"
	"time"

	"golang.org/x/text/unicode/norm"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// builder collects the fields of one invoice.
type builder struct {
	currency string // of the invoice, ISO 4217
	profile  string // that the file claims
	ubl      bool   // the syntax; else CII
	fields   []doc.Field
	warnings []doc.Warning

	attachments []Attachment
}

// add appends a field unless raw is empty.
func (b *builder) add(name string, t doc.FieldType, raw string) {
	if f, ok := b.field(name, t, raw); ok {
		b.fields = append(b.fields, f)
	}
}

// table appends a table unless it has no rows.
func (b *builder) table(name string, rows [][]doc.Field) {
	if len(rows) == 0 {
		return
	}
	b.fields = append(b.fields, doc.Field{
		Name: name, Type: doc.Table, Rows: rows,
		Confidence: 1, Source: doc.FromXML, Method: "xml",
	})
}

// inMoney says whether a value is an amount in the invoice's currency.
func inMoney(name string, t doc.FieldType) bool {
	return t == doc.Money || strings.HasSuffix(name, "_price")
}

func (b *builder) field(name string, t doc.FieldType, raw string) (doc.Field, bool) {
	raw = strings.TrimSpace(raw)
	if raw == "" {
		return doc.Field{}, false
	}
	f := doc.Field{Name: name, Raw: raw, Type: t, Confidence: 1, Source: doc.FromXML, Method: "xml"}
	var ok bool
	f.Value, ok = canonical(t, raw, b.places())
	switch {
	case t == doc.IBAN && ok:
		accept.Check(&f, "check-digits", true)
	case t == doc.IBAN:
		f.Type = doc.Identifier // an account number, but no IBAN
		accept.Check(&f, "check-digits", false)
	case !ok:
		accept.Check(&f, "format", false)
	}
	if inMoney(name, t) {
		f.Currency = b.currency
	}
	return f, true
}

// places is how many decimals amounts of the invoice have.
func (b *builder) places() int { return value.CurrencyDecimals(b.currency) }

// canonical gives raw in the canonical form of t, amounts with so many places, and
// whether raw has that form.
func canonical(t doc.FieldType, raw string, places int) (string, bool) {
	switch t {
	case doc.Money, doc.Number, doc.Percent:
		r, ok := decimal(raw)
		switch {
		case !ok:
			return raw, false
		case t == doc.Money:
			return r.FloatString(places), true
		}
		return strings.TrimSuffix(strings.TrimRight(r.FloatString(8), "0"), "."), true
	case doc.Date:
		return isoDate(raw)
	case doc.Identifier, doc.VATID, doc.Currency, doc.Country:
		return noBlanks(raw), true
	case doc.IBAN:
		s := noBlanks(raw)
		return s, doc.ValidIBAN(s)
	}
	return strings.Join(strings.Fields(norm.NFKC.String(raw)), " "), true
}

func noBlanks(s string) string {
	return strings.ToUpper(strings.Join(strings.Fields(norm.NFKC.String(s)), ""))
}

// Programs that write amounts as they print them: 1.234,56 and 1,234.56. A comma before three digits
// may be either mark.
var (
	commaDecimal = pattern.New(`^[-+]?(\d{1,3}(\.\d{3})+|\d+),(\d{1,2}|\d{4,})$`)
	commaGroups  = pattern.New(`^[-+]?\d{1,3}(,\d{3})+\.\d+$`)
)

// decimal reads an XML schema decimal of sane length, or one that was written as it is printed.
// Exponents and fractions, which big.Rat would take, are not decimals (and "1e999999999" is an attack).
func decimal(s string) (*big.Rat, bool) {
	s = strings.TrimSpace(s)
	switch {
	case s == "" || len(s) > 40:
		return nil, false
	case !strings.Contains(s, ","):
	case commaDecimal.MatchString(s):
		s = strings.ReplaceAll(strings.ReplaceAll(s, ".", ""), ",", ".")
	case commaGroups.MatchString(s):
		s = strings.ReplaceAll(s, ",", "")
	}
	if strings.Trim(s, "+-.0123456789") != "" {
		return nil, false
	}
	return new(big.Rat).SetString(s)
}

// isoDate reads what stands in e-invoices: UN/CEFACT format 102 (20261123),
// 203 (with time), 610 (month only) and ISO 8601 with or without time and zone.
func isoDate(s string) (string, bool) {
	for _, layout := range []string{"20060102", "2006-01-02", "200601021504", "20060102150405", "2006-01-02Z07:00", "2006-01-02Z", time.RFC3339, "2006-01-02T15:04:05"} {
		if t, err := time.Parse(layout, s); err == nil {
			return t.Format(time.DateOnly), true
		}
	}
	if t, err := time.Parse("200601", s); err == nil {
		return t.Format("2006-01"), true
	}
	return s, false
}
