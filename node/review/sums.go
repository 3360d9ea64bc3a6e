package review

import (
	"math/big"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

// Sum is the result of one of a document type's arithmetic checks on a document.
type Sum struct {
	Terms []Term
	Total Term   // the expected total
	Comes string // the calculated total
	Wrong bool   // false also if a term is missing or the difference is inconclusive
	Paid  bool   // nothing is due and the amount paid is not stated, so a mismatch is not an error
	Cash  bool   // cash rounding is allowed and signs are ignored
}

// Term is one amount in a Sum.
type Term = validate.Operand

// Sums evaluates the arithmetic checks of type t on the result r.
func Sums(t doc.Type, r doc.Result) []Sum {
	var out []Sum
	for _, c := range t.Checks {
		terms, ok := validate.TermsOf(t, c, r.Fields)
		if !ok {
			continue
		}
		result := validate.EvaluateSum(t, c, r.Fields)
		sum := Sum{Wrong: result.Fails(), Cash: result.Cash, Comes: result.Left(validate.CommonDecimals(r.Fields))}
		for _, x := range terms {
			term := Term{Field: t.Fields[x.Field], Minus: x.Sign < 0, Optional: x.Optional}
			if f := r.Field(term.Field.Name); f != nil {
				term.Value = f.Value
			}
			sum.Terms = append(sum.Terms, term)
		}
		last := len(sum.Terms) - 1
		sum.Terms, sum.Total = sum.Terms[:last], sum.Terms[last]
		due, ok := new(big.Rat).SetString(sum.Total.Value)
		sum.Paid = ok && due.Sign() == 0 && slices.ContainsFunc(terms, func(x validate.Term) bool {
			return x.Sign < 0 && x.Optional && !x.Unsigned && r.Field(t.Fields[x.Field].Name) == nil
		})
		out = append(out, sum)
	}
	return out
}
