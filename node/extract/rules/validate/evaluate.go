package validate

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// cashStep is the smallest coin, in hundredths, and cashOff the largest difference that rounding to it causes.
// Cash totals are rounded to five in Malaysia, the Netherlands, Finland and Switzerland, for example.
const (
	cashStep = 5
	cashOff  = 2
)

// isCashRounding reports whether the difference between two sides of a sum can be explained by cash rounding.
func isCashRounding(left, right int64) bool {
	return value.Abs(left-right) <= cashOff && (left%cashStep == 0 || right%cashStep == 0)
}

// SumResult is the outcome of evaluating an equation between amount fields, such as "net+tax=total", on a
// document. Amounts are integers with Decimals decimals.
type SumResult struct {
	Terms    []Term // the terms found; the last is the expected total
	Fields   []int  // field index of each term
	Left     int64  // sum of all terms but the last
	Right    int64  // value of the last term
	Decimals int    // of Left and Right
	Cash     bool   // the equation tolerates cash rounding; see ParseSum
	// Open reports that the check is inconclusive, because the difference may be cash rounding.
	Open bool
	// Circular reports that a term was not read independently of the others; see DependentTerms.
	Circular bool
}

// Holds reports whether the extracted amounts satisfy the equation, that is, whether both sides are equal.
func (a SumResult) Holds() bool { return a.Left == a.Right }

// Confirms reports whether the equation is evidence for its amounts: it holds, and not by construction.
func (a SumResult) Confirms() bool { return a.Holds() && !a.Circular }

// SumsWith returns the conclusive outcomes of the equations of t in which the named field of fs takes part.
func SumsWith(t doc.Type, fs []doc.Field, name string) (out []SumResult) {
	for _, equation := range t.Checks {
		sum, ok := EvaluateSum(t, equation, fs)
		if ok && !sum.Open && slices.ContainsFunc(sum.Fields, func(i int) bool { return fs[i].Name == name }) {
			out = append(out, sum)
		}
	}
	return out
}

// EvaluateSum evaluates an equation such as "net+tax=total", given as check, on the extracted amounts in fs. ok is
// false if check is not an equation between amount fields of t, or if a required amount is missing.
//
// An equation written with "~=" concerns a cash payment. A rounding difference then makes the result inconclusive.
// Signs are also ignored, because some tills print the amount tendered as negative.
func EvaluateSum(t doc.Type, check string, fs []doc.Field) (result SumResult, ok bool) {
	terms, ok := TermsOf(t, check, fs)
	if !ok {
		return result, false
	}
	result.Cash = strings.Contains(check, "~=")
	result.Decimals = CommonDecimals(fs)
	var found []doc.Field
	for _, x := range terms {
		i := slices.IndexFunc(fs, func(f doc.Field) bool { return f.Name == t.Fields[x.Field].Name })
		if i < 0 {
			if x.Optional {
				continue
			}
			return result, false
		}
		n, ok := value.Scaled(fs[i].Value, result.Decimals)
		if !ok {
			return result, false
		}
		if result.Cash {
			n = value.Abs(n)
		}
		if x.Unsigned && ReducesAmount(n, result.Left) {
			n = -n
		}
		result.Left, result.Right = result.Left+x.Sign*n, n
		result.Terms, result.Fields = append(result.Terms, x), append(result.Fields, i)
		found = append(found, fs[i])
	}
	result.Circular = len(DependentTerms(found...)) > 0
	result.Left += result.Right // the loop subtracted the last term
	result.Left += statedAdjustments(t.Fields[terms[len(terms)-1].Field].Name, fs, result.Decimals)
	result.Open = result.Cash && !result.Holds() && isCashRounding(result.Left, result.Right)
	return result, len(result.Fields) > 1
}
