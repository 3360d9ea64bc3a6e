package decision

import (
	"context"
	"math/big"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/lifecycle"
)

// requiredApprovals is the number of people who approve a document at or above the two-person threshold.
const requiredApprovals = 2

// totalFields names the fields that state what a document is worth: gross totals, amounts due and net totals.
var totalFields = slices.Concat(doc.FactFields("gross"), doc.FactFields("net"))

// secondApprovalReason returns the review reason if the document r needs two-person approval, and otherwise nil.
// Earlier revisions count too: the largest total that r ever had is compared with the limit of every document type
// and every currency that r ever had. So does a document from which r has pages.
func (d *Decider) secondApprovalReason(ctx context.Context, r doc.Record) (*doc.ReviewReason, error) {
	if lifecycle.IsContainer(r) {
		return nil, nil
	}
	history := safeguardsOf(r)
	amount := larger(largestTotal(r), history.LargestAmount)
	currencies := append([]string{r.Result.Facts().Currency}, history.FormerCurrencies...)
	for _, name := range typesOf(r) {
		t, err := d.Types.Get(ctx, name)
		if doc.CodeOf(err) == doc.NotFound {
			continue
		}
		if err != nil {
			return nil, err
		}
		for _, currency := range currencies {
			limit := t.ApprovalLimit(currency)
			// NeedsTwoApprovals also covers a document without a total, whose amount may be any.
			if name == r.Result.Type && t.NeedsTwoApprovals(*r.Result) || limit != "" && larger(amount, limit) == amount {
				if len(t.TwoFromByCurrency) == 0 {
					currency = ""
				}
				return &doc.ReviewReason{Code: doc.ReasonSecondApproval, Value: limit, Currency: currency}, nil
			}
		}
	}
	if h, ok := inheritedHold(r, doc.HoldSecondApproval); ok {
		return &doc.ReviewReason{Code: doc.ReasonSecondApproval, Value: h.Quote}, nil
	}
	return nil, nil
}

// largestTotal returns the largest absolute value among the total fields of the document r, as a decimal string,
// or "" if r has no total. If a reviewer corrected a total, both the corrected and the originally extracted value
// are considered.
func largestTotal(r doc.Record) string {
	if r.Result == nil {
		return ""
	}
	largest := ""
	for _, f := range r.Result.Fields {
		if !slices.Contains(totalFields, f.Name) {
			continue
		}
		largest = larger(largest, strings.TrimPrefix(f.Value, "-"))
		if f.Source != doc.FromPerson || r.Review == nil {
			continue
		}
		for _, extracted := range r.Review.Read {
			if extracted.Field == f.Name {
				largest = larger(largest, strings.TrimPrefix(extracted.Value, "-"))
			}
		}
	}
	return largest
}

// larger returns the larger of two decimal strings. It returns a if b is not a number, and b if only b is a
// number.
func larger(a, b string) string {
	if !doc.IsDecimal(b) {
		return a
	}
	y, ok := new(big.Rat).SetString(b)
	if !ok {
		return a
	}
	if x, ok := new(big.Rat).SetString(a); ok && x.Cmp(y) >= 0 {
		return a
	}
	return b
}
