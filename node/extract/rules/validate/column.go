package validate

import (
	"math/big"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// checkOtherSum evaluates an equation that ParseSum does not accept, because a term is a number or the total of a column,
// as in "opening+rows.amount=closing". It records the outcome on the fields and tables involved. A missing table counts as
// zero. Nothing is recorded if a required field is missing, or if the equation cannot run.
func checkOtherSum(t doc.Type, equation string, fs []doc.Field) {
	if _, ok := ParseSum(t, equation); ok || (doc.Type{Fields: t.Fields, Checks: []string{equation}}).ValidateChecks() != nil {
		return
	}
	left, right, _ := strings.Cut(strings.ReplaceAll(equation, " ", ""), "=")
	left, isCash := strings.CutSuffix(left, "~")
	difference := new(big.Rat)
	var involved []int
	for term := range strings.SplitSeq(strings.ReplaceAll(left, "-", "+-")+"+-"+right, "+") {
		term, minus := strings.CutPrefix(term, "-")
		term, optional := strings.CutSuffix(term, "?")
		name, column, isColumn := strings.Cut(term, ".")
		i := slices.IndexFunc(fs, func(f doc.Field) bool { return f.Name == name })
		if i < 0 && (optional || isColumn) {
			continue
		}
		if i < 0 {
			return
		}
		n := totalOf(fs[i], column)
		if minus {
			n.Neg(n)
		}
		difference.Add(difference, n)
		involved = append(involved, i)
	}
	holds := difference.Sign() == 0
	if !holds && isCash && difference.Abs(difference).Cmp(big.NewRat(cashOff, 100)) <= 0 {
		return
	}
	for _, i := range involved {
		recordCheck(&fs[i], Sum, holds)
	}
}

// totalOf returns the value of f, or the total of the named column if f is a table. Other text counts as zero.
func totalOf(f doc.Field, column string) *big.Rat {
	total := new(big.Rat)
	add := func(v string) {
		if strings.Trim(v, "-.0123456789") != "" { // big.Rat would expand an exponent
			return
		}
		if n, ok := new(big.Rat).SetString(v); ok {
			total.Add(total, n)
		}
	}
	add(f.Value)
	for _, row := range f.Rows {
		if cell := Cell(row, column); cell != nil {
			add(cell.Value)
		}
	}
	return total
}

// RecordSum records on each of fs whether a sum in which it takes part holds.
func RecordSum(fs []doc.Field, holds bool) {
	for i := range fs {
		recordCheck(&fs[i], Sum, holds)
	}
}
