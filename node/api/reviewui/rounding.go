package reviewui

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/ui"
)

// reconcileRounding keeps view from showing one difference both as rounding and as a sum that does not add up. The
// difference is rounding if the page prints it, or if a reviewer has entered one of the sum's amounts in r. Otherwise
// an amount may be misread, and the line is shown as unexplained.
func reconcileRounding(view *ui.Review, r *doc.Result) {
	if view.Calculation == nil {
		return
	}
	isEntered := func(term ui.Term) bool {
		f := r.Field(term.Name)
		return f != nil && f.Source == doc.FromPerson
	}
	for _, row := range view.Calculation.Amounts {
		line := row.Line
		if line == nil || line.Role != doc.TotalRounding {
			continue
		}
		rounding, _ := doc.Thousandths(line.Amount)
		view.Sums = slices.DeleteFunc(view.Sums, func(sum ui.ArithmeticCheck) bool {
			comes, _ := doc.Thousandths(sum.Comes)
			total, _ := doc.Thousandths(sum.Total.Value)
			if value.Abs(total-comes) != value.Abs(rounding) {
				return false
			}
			if !line.Derived || isEntered(sum.Total) || slices.ContainsFunc(sum.Terms, isEntered) {
				return true
			}
			line.Role = doc.TotalUnexplained
			return false
		})
	}
}
