package listing

import (
	"cmp"
	"math/big"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// Total is the sum of amounts in one currency.
type Total struct {
	Currency  string `json:"currency"` // empty for documents that state none
	Amount    string `json:"amount"`   // decimal
	Documents int    `json:"documents"`
}

// Totals adds up amounts exactly, keeping currencies apart. The zero value is ready to use.
type Totals struct{ byCurrency map[string]*sum }

// sum is the running total of one currency.
type sum struct {
	amount              big.Rat
	decimals, documents int
}

// Add adds the decimal amount of one document. It ignores an amount that is empty or not a decimal.
func (t *Totals) Add(amount, currency string) {
	var value big.Rat
	if !doc.IsDecimal(amount) {
		return
	}
	if _, ok := value.SetString(amount); !ok {
		return
	}
	if t.byCurrency == nil {
		t.byCurrency = map[string]*sum{}
	}
	s := t.byCurrency[currency]
	if s == nil {
		s = &sum{decimals: 2}
		t.byCurrency[currency] = s
	}
	_, fraction, _ := strings.Cut(amount, ".")
	s.amount.Add(&s.amount, &value)
	s.decimals = max(s.decimals, len(fraction))
	s.documents++
}

// AddEntry adds the payable amount of a document, if it has one.
func (t *Totals) AddEntry(e Entry) {
	if e.Facts != nil {
		t.Add(e.Payable, e.Facts.Currency)
	}
}

// List returns one total for each currency, the currency with the most documents first. It never returns nil.
func (t *Totals) List() []Total {
	out := make([]Total, 0, len(t.byCurrency))
	for currency, s := range t.byCurrency {
		out = append(out, Total{currency, s.amount.FloatString(s.decimals), s.documents})
	}
	slices.SortFunc(out, func(a, b Total) int {
		return cmp.Or(cmp.Compare(b.Documents, a.Documents), cmp.Compare(a.Currency, b.Currency))
	})
	return out
}

// SignedGross returns the total that a list shows for a document: its gross amount, negative for a credit note.
func SignedGross(f doc.Facts) string {
	if f.Credit && doc.IsDecimal(f.Gross) && !strings.HasPrefix(f.Gross, "-") && strings.Trim(f.Gross, "0.") != "" {
		return "-" + f.Gross
	}
	return f.Gross
}
