package eval

import (
	"fmt"
	"math/big"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/payment"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// The names under which reports list the wrong members of a payment instruction.
const (
	PaymentMethod  = "payment.method"
	PaymentAmount  = "payment.amount"
	PaymentAccount = "payment.account"
)

// PaymentScore is the comparison of one payment instruction with its label.
type PaymentScore struct {
	Misses         []Miss `json:"misses,omitempty"`
	MissingAccount bool   `json:"missing_account,omitempty"` // a transfer lacks the printed account, which is no miss
}

// PaymentCounts sums up the invoices whose payment instruction is labelled.
type PaymentCounts struct {
	Invoices             int `json:"invoices"`
	Wrong                int `json:"wrong"`
	StraightThrough      int `json:"straight_through"`
	StraightThroughWrong int `json:"straight_through_wrong"`
	MissingAccount       int `json:"missing_account"` // among the straight-through invoices
}

// Add counts the score of one invoice, unless it is nil.
func (c *PaymentCounts) Add(s *PaymentScore, isStraightThrough bool) {
	if s == nil {
		return
	}
	wrong := min(1, len(s.Misses))
	c.Invoices++
	c.Wrong += wrong
	if isStraightThrough {
		c.StraightThrough++
		c.StraightThroughWrong += wrong
		if s.MissingAccount {
			c.MissingAccount++
		}
	}
}

// String returns the counts as a line of a report.
func (c PaymentCounts) String() string {
	return fmt.Sprintf("payment instructions: %d, wrong: %d; straight-through: %d, of these wrong: %d, without the printed account: %d",
		c.Invoices, c.Wrong, c.StraightThrough, c.StraightThroughWrong, c.MissingAccount)
}

// AsksForMethod reports whether the invoice res is held with a question about its payment method.
func AsksForMethod(res *doc.Result) bool {
	return slices.ContainsFunc(res.Holds, func(h doc.ReviewHold) bool { return h.Field == payment.FieldMethod })
}

// ScorePayment compares the labels with the instruction that res delivers if it is straight-through, or else proposes to
// a reviewer. It returns nil if the payment has no label or res is no invoice.
func (c Case) ScorePayment(res *doc.Result, invoice doc.Type, isStraightThrough bool) *PaymentScore {
	if c.Payment == nil || res == nil || res.Type != doc.TypeBooked {
		return nil
	}
	got, s := payment.Proposed(res), new(PaymentScore)
	if isStraightThrough {
		got = payment.Of(res)
	} else if AsksForMethod(res) && res.Field(payment.FieldMethod) == nil { // a question without a preset proposes no method
		got.Method = doc.PaymentMethod(c.Payment.Methods[0])
	}
	miss := func(member, got string, labels []string) {
		s.Misses = append(s.Misses, Miss{ID: c.ID, Field: member, Label: strings.Join(labels, " or "), Got: got, Accepted: isStraightThrough, Link: c.Path})
	}
	isAmount := func(label string) bool { return got.Amount != "" && Amount(label).Cmp(Amount(got.Amount)) == 0 }
	switch amounts := c.payableAmounts(invoice); {
	case !c.Payment.HasMethod(got.Method):
		miss(PaymentMethod, string(got.Method), c.Payment.Methods)
	case got.Method != doc.PayNothing && len(amounts) > 0 && !slices.ContainsFunc(amounts, isAmount):
		miss(PaymentAmount, got.Amount, amounts)
	}
	if got.Account == "" {
		s.MissingAccount = len(c.Payment.Accounts) > 0 && got.Method == doc.PayByTransfer && c.Payment.HasMethod(got.Method) && Amount(got.Amount).Sign() > 0
	} else if c.Payment.Accounts != nil && !c.Payment.HasAccount(got.Account) {
		miss(PaymentAccount, got.Account, c.Payment.Accounts)
	}
	return s
}

// payableAmounts returns the amounts that count as right if the invoice remains to be paid.
func (c Case) payableAmounts(invoice doc.Type) []string {
	if len(c.Payment.Amounts) > 0 {
		return c.Payment.Amounts
	}
	due, amounts := c.labelsOf(specFor(invoice, "due_total"))
	gross, totals := c.labelsOf(specFor(invoice, "gross_total"))
	if due == "" || IsRounding(due, gross) {
		amounts = append(amounts, totals...)
	}
	if c.Notes["kind"] == "credit-note" {
		for i, amount := range amounts {
			amounts[i] = "-" + strings.TrimPrefix(amount, "-")
		}
	}
	return slices.Compact(amounts)
}

// labelsOf returns the label of a field under any of its names, and all values that count as right.
func (c Case) labelsOf(spec doc.FieldSpec) (label string, right []string) {
	for _, name := range append([]string{spec.Name}, spec.Aliases...) {
		if text := c.Label(name); text != "" && label == "" {
			label, right = text, append(right, text)
		}
		right = append(right, c.Also[name]...)
	}
	return label, right
}

// Amount parses a labelled or extracted amount. It returns zero for anything else.
func Amount(text string) *big.Rat {
	if !doc.IsDecimal(text) {
		text = value.CompareForm(doc.Money, text)
	}
	if doc.IsDecimal(text) {
		if x, ok := new(big.Rat).SetString(text); ok {
			return x
		}
	}
	return new(big.Rat)
}

// IsRounding reports whether two amounts differ by less than one currency unit.
func IsRounding(a, b string) bool {
	difference := new(big.Rat).Sub(Amount(a), Amount(b))
	return difference.Abs(difference).Cmp(big.NewRat(1, 1)) < 0
}
