package rules

import (
	"math/big"
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// cashStep is the smallest coin, in units of the last decimal, and cashOff the largest difference that rounding to it
// causes. Cash totals are rounded to five in Malaysia, the Netherlands, Finland and Switzerland, for example.
const (
	cashStep = 5
	cashOff  = 2
)

// Balance is the outcome of an equation on a document.
type Balance struct {
	Outcome BalanceOutcome
	Fields  []int // the index of each term's field, unless the document lacks the field
	left    value
}

// BalanceOutcome states whether an equation holds.
type BalanceOutcome int

// The outcomes of an equation.
const (
	Incomplete  BalanceOutcome = iota // a value is missing
	Balanced                          // the sides are equal
	CashRounded                       // the sides differ by what may be cash rounding
	Unbalanced                        // the sides differ, or a value is not a number
)

// Left returns the sum of the left side with the given number of decimals, or "" if it is unknown.
func (b Balance) Left(decimals int) string {
	if b.left.number == nil {
		return ""
	}
	return b.left.number.FloatString(decimals)
}

// Notation describes the amounts of a document.
type Notation struct {
	Decimals int // of the currency; it determines what cash rounding is
	// Rounded means that each term is rounded to Decimals, and, in an equation with cash rounding, loses its sign,
	// because some tills print the amount tendered as negative.
	Rounded bool
}

// JudgeEquation evaluates one of a type's checks on fields, with the arithmetic of rules. Unlike in a rule, a table or a
// cell that the document lacks counts as zero: a bank statement may have no transactions, and a row no debit.
func JudgeEquation(q doc.Equation, fields []doc.Field, n Notation) Balance {
	b, left := Balance{}, value{number: new(big.Rat)}
	var right value
	for k, x := range append(slices.Clip(q.Terms), q.Total) {
		v := value{number: new(big.Rat)}
		switch i := slices.IndexFunc(fields, func(f doc.Field) bool { return f.Name == x.Field }); {
		case i < 0 && (x.Optional || x.Column != ""):
		case i < 0, x.Column == "" && fields[i].Value == "": // an entry that could not be read is no zero
			return Balance{}
		default:
			v, b.Fields = totalOf(fields[i], x.Column), append(b.Fields, i)
		}
		if v.cause == "" && n.Rounded {
			if v = round(v, n.Decimals); q.Cash {
				v.number.Abs(v.number)
			}
		}
		switch {
		case k == len(q.Terms):
			right = v
		case v.cause != "":
			left = v
		case left.cause == "":
			if (x.Unsigned && v.number.Sign()*left.number.Sign() < 0) != x.Minus {
				v.number.Neg(v.number)
			}
			left = bounded(left.number.Add(left.number, v.number))
		}
	}
	switch b.left = left; {
	case left.cause != "" || right.cause != "":
		b.Outcome = Unbalanced
	case isEqual(kindNumber, left, right):
		b.Outcome = Balanced
	case q.Cash && isCashRounding(left.number, right.number, n.Decimals):
		b.Outcome = CashRounded
	default:
		b.Outcome = Unbalanced
	}
	return b
}

// totalOf returns the number in f, or the total of a column of f.
func totalOf(f doc.Field, column string) value {
	if column == "" {
		return parseField(kindNumber, f.Name, f.Value)
	}
	return sumRows(len(f.Rows), func(i int) value {
		if text := valueIn(f.Rows[i], column); text != "" {
			return parseField(kindNumber, column, text)
		}
		return value{number: new(big.Rat)}
	})
}

// isCashRounding reports whether one of a and b can be the other, rounded to the smallest coin.
func isCashRounding(a, b *big.Rat, decimals int) bool {
	unit := new(big.Rat).SetFrac(big.NewInt(1), new(big.Int).Exp(big.NewInt(10), big.NewInt(int64(decimals)), nil))
	times := func(n int64) *big.Rat { return new(big.Rat).Mul(unit, big.NewRat(n, 1)) }
	isPayable := func(amount *big.Rat) bool { return new(big.Rat).Quo(amount, times(cashStep)).IsInt() }
	difference := new(big.Rat).Sub(a, b)
	return difference.Abs(difference).Cmp(times(cashOff)) <= 0 && (isPayable(a) || isPayable(b))
}
