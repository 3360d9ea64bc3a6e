package doc

import (
	"cmp"
	"slices"
	"strings"
	"unicode"
)

// A stored amount keeps the currency with which it was read. This file gives it the document's currency when it is shown,
// so that a second correction or an undo can still tell it from an amount that is printed in another currency.

// WithDocumentCurrency returns r with its amounts in the currency of its currency field, if a reviewer, a learned layout
// or a language model has replaced the currency that was read. Amounts that are printed in another currency keep theirs.
// It does not modify r.
func (r Record) WithDocumentCurrency() Record {
	if r.Result == nil {
		return r
	}
	c, ok := r.currencyChange()
	if !ok {
		return r
	}
	result := *r.Result
	result.Fields, result.OtherValues = c.apply(result.Fields), c.apply(result.OtherValues)
	r.Result = &result
	return r
}

// currencyChange describes how the currency of a document has changed since its amounts were read.
type currencyChange struct {
	to        string
	former    []string // the earlier values of the currency field
	isEntered bool     // a reviewer chose the currency
	overruled string   // the currency of the amounts that the reviewer was asked about
	sign      string   // the printed sign that stands for the new currency
}

// currencyChange returns the change of the currency of r, or false if there was none.
func (r Record) currencyChange() (c currencyChange, ok bool) {
	f := r.Result.currencyField()
	if f == nil {
		return c, false
	}
	c.to = f.Value
	for _, e := range f.Evidence {
		if e.Effect == EffectProposes {
			c.former = append(c.former, e.Value)
		}
	}
	if r.isReviewed() {
		_, c.isEntered = r.Review.Labels[f.Name]
		for _, pick := range r.Review.Read {
			if pick.Field == f.Name {
				c.former = append(c.former, pick.Value)
			}
		}
	}
	c.former = slices.DeleteFunc(c.former, func(code string) bool { return code == "" || code == c.to })
	if len(c.former) == 0 && f.Source != FromPerson {
		return c, false
	}
	main := r.Result.mainAmount(c)
	if c.isEntered = c.isEntered || f.Source == FromPerson; c.isEntered {
		c.overruled = main.Currency
	}
	if c.isEntered || main.Currency == c.to {
		c.sign = printedSign(main)
	}
	return c, true
}

// currencyField returns the field with the currency of the whole document, or nil.
func (r *Result) currencyField() *Field {
	f := r.firstValue(currencyNames)
	if f == nil && r.Type != TypeBooked { // an invoice's other currency is that of its tax
		fs := slices.DeleteFunc(slices.Clone(r.Fields), func(f Field) bool { return f.Type != Currency })
		if len(fs) == 1 {
			f = &fs[0]
		}
	}
	if f == nil || len(f.Value) != len("EUR") || strings.ContainsFunc(f.Value, func(c rune) bool { return c < 'A' || c > 'Z' }) {
		return nil
	}
	return f
}

// mainAmount returns the amount of r that the currency field describes: the total, or else an amount in the new currency,
// in a former one, or in the only one. It returns the zero Field if there is none.
func (r *Result) mainAmount(c currencyChange) Field {
	if total := r.firstValue(grossNames); total != nil && total.Currency != "" {
		i := slices.IndexFunc(r.Fields, func(f Field) bool {
			return f.Source != FromPerson && slices.Contains(c.former, f.Currency) && printedSign(f) != ""
		})
		if total.Source == FromPerson && i >= 0 { // an entered total no longer shows the printed sign
			return r.Fields[i]
		}
		return *total
	}
	var amounts []Field
	for _, f := range r.Fields {
		amounts = append(append(amounts, f), slices.Concat(f.Rows...)...)
	}
	amounts = slices.DeleteFunc(amounts, func(f Field) bool { return f.Currency == "" })
	for _, code := range slices.Concat([]string{c.to}, c.former) {
		if i := slices.IndexFunc(amounts, func(f Field) bool { return f.Currency == code && f.Source != FromPerson }); i >= 0 {
			return amounts[i]
		}
	}
	if len(amounts) == 0 || slices.ContainsFunc(amounts, func(f Field) bool { return f.Currency != amounts[0].Currency }) {
		return Field{}
	}
	return amounts[0]
}

// apply returns a copy of fs in which the amounts that follow the change have the new currency.
func (c currencyChange) apply(fs []Field) []Field {
	fs = slices.Clone(fs)
	for i := range fs {
		f := &fs[i]
		if (f.Type == Money || f.Currency != "") && f.Value != "" && c.covers(*f) {
			f.Currency = c.to
		}
		f.Rows = slices.Clone(f.Rows)
		for n, row := range f.Rows {
			if !slices.ContainsFunc(row, func(cell Field) bool { return cell.Type == Currency && cell.Value != "" }) {
				f.Rows[n] = c.apply(row)
			}
		}
	}
	return fs
}

// covers reports whether the amount f follows the change.
func (c currencyChange) covers(f Field) bool {
	sign := printedSign(f)
	if c.isEntered && cmp.Or(f.Currency, c.overruled) == c.overruled {
		return !namesCurrency(sign, f.Currency) || namesCurrency(c.sign, f.Currency)
	}
	return slices.Contains(c.former, f.Currency) && f.Source != FromXML && (sign == "" || sign == c.sign)
}

// namesCurrency reports whether a printed sign spells out the currency code, as USD and US$ do, whereas $ does not.
func namesCurrency(sign, code string) bool {
	letters := strings.ToUpper(strings.TrimFunc(sign, func(c rune) bool { return !unicode.IsLetter(c) }))
	return code != "" && (strings.Contains(letters, code) || letters != "" && len(letters) < len(sign) && strings.HasPrefix(code, letters))
}

// printedSign returns the currency sign or code that is printed with the amount f, or "".
func printedSign(f Field) string {
	return strings.Map(func(c rune) rune {
		if unicode.IsLetter(c) || unicode.Is(unicode.Sc, c) {
			return c
		}
		return -1
	}, f.Raw)
}
