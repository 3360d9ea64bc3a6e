package validate

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/rules"
)

// SumResult is the outcome of one of a type's checks, such as "net+tax=total", on a document.
type SumResult struct {
	rules.Balance
	Cash bool // the equation tolerates cash rounding
	// Circular reports that a term was not read independently of the others; see DependentTerms.
	Circular bool
}

// Holds reports whether both sides of the equation are equal.
func (a SumResult) Holds() bool { return a.Outcome == rules.Balanced }

// Fails reports whether the document contradicts the equation.
func (a SumResult) Fails() bool { return a.Outcome == rules.Unbalanced }

// Confirms reports whether the equation is evidence for its values: it holds, and not by construction.
func (a SumResult) Confirms() bool { return a.Holds() && !a.Circular }

// SumsWith returns the conclusive outcomes of the equations between amounts of t in which the named field of fs takes part.
func SumsWith(t doc.Type, fs []doc.Field, name string) (out []SumResult) {
	for _, check := range t.Checks {
		if _, ok := ParseSum(t, check); !ok {
			continue
		}
		sum := EvaluateSum(t, check, fs)
		if (sum.Holds() || sum.Fails()) && slices.ContainsFunc(sum.Fields, func(i int) bool { return fs[i].Name == name }) {
			out = append(out, sum)
		}
	}
	return out
}

// EvaluateSum has package rules judge check, one of t.Checks, on fs. An equation between amounts first receives the
// further terms that the document states, and needs two printed amounts. A check that cannot be parsed is incomplete.
func EvaluateSum(t doc.Type, check string, fs []doc.Field) SumResult {
	q, err := t.ParseCheck(check)
	if err != nil {
		return SumResult{}
	}
	terms, areAmounts := TermsOf(t, check, fs)
	var stated []doc.EquationTerm
	if areAmounts {
		q.Terms = nil
		for _, x := range terms[:len(terms)-1] {
			q.Terms = append(q.Terms, doc.EquationTerm{Field: t.Fields[x.Field].Name, Minus: x.Sign < 0, Optional: x.Optional, Unsigned: x.Unsigned})
		}
		stated = statedAdjustments(q.Total.Field, fs)
		q.Terms = append(q.Terms, stated...)
	}
	sum := SumResult{Balance: rules.JudgeEquation(q, fs, rules.Notation{Decimals: CommonDecimals(fs), Rounded: areAmounts}), Cash: q.Cash}
	if n := len(sum.Fields); n > len(stated) { // the adjustments precede the total, and get no outcome
		sum.Fields = slices.Delete(sum.Fields, n-1-len(stated), n-1)
	}
	found := make([]doc.Field, len(sum.Fields))
	for k, i := range sum.Fields {
		found[k] = fs[i]
	}
	if areAmounts && len(found) < 2 {
		sum.Outcome = rules.Incomplete
	}
	sum.Circular = len(found) < 2 || len(DependentTerms(slices.DeleteFunc(found, isTable)...)) > 0
	return sum
}

func isTable(f doc.Field) bool { return f.Type == doc.Table }
