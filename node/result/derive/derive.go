// Package derive keeps the values that Recto calculates, such as an amount due that is not printed, consistent with
// the values from which they follow.
//
// Extraction decides which values are derived. Call Update whenever a reviewer or a language model has changed a
// document's values. It never changes a value that is printed on its own, that a model read or that a reviewer entered,
// and it never adds a value. Repair does the same for a stored revision.
//
// ForExport and ForDisplay give every reader the same view of a stored revision.
package derive

import (
	"math/big"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/totals"
)

// methodDerived is the doc.Field.Method of a derived value.
const methodDerived = accept.Derived

// IsDerived reports whether Recto calculated the value of f instead of reading it.
func IsDerived(f doc.Field) bool { return totals.IsDerived(f) }

// partSeparator joins the printed parts of an amount in doc.Field.Raw.
const partSeparator = " + "

// isReadByModel reports whether a language model found the value of f on the page too.
func isReadByModel(f doc.Field) bool { return slices.Contains(f.Checks, doc.CheckModelAgrees) }

// Update makes each derived value of r, its tax table and its stored calculation follow their inputs again. before
// holds the fields of the same document, of type t, before they changed: it shows how each value was derived. A value
// whose inputs are gone is removed. The caller repeats the sum checks and the acceptance.
func Update(t doc.Type, before []doc.Field, r *doc.Result) {
	r.Fields = apply(t, Formulas(t, before), before, r.Fields)
	if r.Fields = WithCurrentTaxes(r).Fields; r.Totals != nil { // a result without lines is converted on each use
		totals.Store(r)
	}
}

// apply returns a copy of after with the values of the formulas of before. It modifies formulas.
func apply(t doc.Type, formulas []Formula, before, after []doc.Field) []doc.Field {
	out := &doc.Result{Fields: slices.Clone(after)}
	formulas = slices.DeleteFunc(formulas, func(x Formula) bool {
		f := out.Field(x.Field)
		return f == nil || !IsDerived(*f) && !x.replacesCopy(before, out)
	})
	for len(formulas) > 0 {
		x, rest := formulas[0], formulas[1:]
		isOpen := func(name string) bool {
			return slices.ContainsFunc(rest, func(o Formula) bool { return o.Field == name })
		}
		formulas = rest
		if slices.ContainsFunc(x.Terms, func(term Term) bool { return isOpen(term.Field) || !term.isUsable(out) }) {
			continue
		}
		f := out.Field(x.Field)
		switch v, ok := x.evaluate(out); {
		case ok:
			if !isZero(v) || !x.NeverZero {
				x.assign(f, v, out)
			}
			formulas = slices.DeleteFunc(rest, func(o Formula) bool { return o.Field == x.Field })
		case !isOpen(x.Field) && !isZero(f.Value): // a zero rests on a statement, such as a "paid" stamp
			out.Fields = slices.DeleteFunc(out.Fields, func(o doc.Field) bool { return o.Name == x.Field })
		}
	}
	updateTaxRates(t, before, out)
	return out.Fields
}

// evaluate returns the value of x for the fields of r. It returns false if an input is missing, or if the result is
// impossible.
func (x Formula) evaluate(r *doc.Result) (string, bool) {
	if x.Days != nil {
		date, err := time.Parse(time.DateOnly, valueOf(r, x.Terms[0].Field))
		return date.AddDate(0, 0, *x.Days).Format(time.DateOnly), err == nil
	}
	sum, decimals, sign := new(big.Rat), 0, 0
	for i, term := range x.Terms {
		values := term.values(r)
		if len(values) == 0 && !term.Optional {
			return "", false
		}
		for _, v := range values {
			n := parse(v)
			if term.Unsigned && (n.Sign() < 0) != (sign < 0) {
				n.Neg(n)
			}
			if term.Minus {
				n.Neg(n)
			}
			sum, decimals = sum.Add(sum, n), max(decimals, decimalsOf(v))
		}
		if i == 0 {
			sign = sum.Sign()
		}
	}
	return sum.FloatString(decimals), !x.KeepsSign || sum.Sign()*sign >= 0
}

// values returns the amounts of the term in r.
func (term Term) values(r *doc.Result) (values []string) {
	f := r.Field(term.Field)
	if f == nil || term.UnlessInTotal && slices.Contains(totals.Deductions(totals.FieldGross, r.Fields), f.Name) {
		return nil
	}
	if term.Field == totals.FieldOf(doc.TotalChargeAfterTax) && totals.Of(r).Charge != 0 { // not part of the net total
		return nil
	}
	cells := []doc.Field{*f}
	if term.Column != "" {
		rows := f.Rows
		if term.Row == firstRow {
			rows = rows[:min(1, len(rows))]
		} else if term.Row == lastRow {
			rows = rows[max(0, len(rows)-1):]
		}
		cells = slices.DeleteFunc(slices.Concat(rows...), func(c doc.Field) bool { return c.Name != term.Column })
	}
	for _, c := range cells {
		if doc.IsDecimal(c.Value) {
			values = append(values, c.Value)
		}
	}
	return values
}

// isUsable reports whether a value may follow the term. Only a reviewer's table counts: without one, the parts that
// were added up are still printed, and a model's table may lack rows.
func (term Term) isUsable(r *doc.Result) bool {
	return term.Column == "" || len(term.values(r)) > 0 && r.Field(term.Field).Source == doc.FromPerson
}

// assign gives the derived field f the value v, and the place on the page from which v follows in r.
func (x Formula) assign(f *doc.Field, v string, r *doc.Result) {
	if isSameValue(f.Value, v) {
		return
	}
	if !IsDerived(*f) { // it repeated the printed total until now
		accept.Record(f, accept.Inferred)
	}
	accept.RecordValue(f, accept.Recalculated, v, 0)
	if f.Method = methodDerived; x.Days != nil {
		return // the payment terms remain the source
	}
	accept.Withdraw(f, accept.Proven, doc.CheckModelAgrees) // both concerned the former value
	switch first := r.Field(x.Terms[0].Field); {
	case x.Terms[0].Column != "" && x.Terms[0].Row == "":
		f.Raw = strings.Join(x.Terms[0].values(r), partSeparator)
	case first.Value == v:
		f.Raw, f.Page, f.Box = first.Raw, first.Page, first.Box
	default:
		f.Raw, f.Page, f.Box = "", 0, nil
	}
}

// valueOf returns the value of the named field of r, or "".
func valueOf(r *doc.Result, name string) string {
	if f := r.Field(name); f != nil {
		return f.Value
	}
	return ""
}

// parse returns the number v, or zero if v is not a decimal.
func parse(v string) *big.Rat {
	if doc.IsDecimal(v) {
		if n, ok := new(big.Rat).SetString(v); ok {
			return n
		}
	}
	return new(big.Rat)
}

func decimalsOf(v string) int {
	_, fraction, _ := strings.Cut(v, ".")
	return len(fraction)
}

func isZero(v string) bool { return doc.IsDecimal(v) && parse(v).Sign() == 0 }

// isSameValue reports whether a and b are the same text or the same number.
func isSameValue(a, b string) bool {
	return a == b || doc.IsDecimal(a) && doc.IsDecimal(b) && parse(a).Cmp(parse(b)) == 0
}
