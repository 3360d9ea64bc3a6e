package reviewui

import (
	"encoding/json"
	"slices"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/doclist"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/totals"
	"github.com/recto-edge/recto/node/result/booking"
	"github.com/recto-edge/recto/node/result/derive"
	"github.com/recto-edge/recto/node/review"
	"github.com/recto-edge/recto/ui"
)

// maxPreviewBytes limits the correction in a preview, which may have all rows of an edited table.
const maxPreviewBytes = 8 << 20

// previewCorrection renders the sums, the derived values and the calculation that the correction in the JSON body
// would yield. It stores nothing.
func (h Handlers) previewCorrection(r *api.Request) error {
	rec, err := h.requestedDocument(r)
	if err != nil {
		return err
	}
	_, body, err := r.File(maxPreviewBytes)
	if err != nil {
		return err
	}
	var correction doc.Correction
	if err := json.Unmarshal(body, &correction); err != nil {
		return doc.Errorf(doc.Invalid, "send the body as %s", "application/json")
	}
	run, err := h.Desk.DryRun(r.Context(), rec.ID, correction, r.Principal().String())
	if code := doc.CodeOf(err); code == doc.Invalid || code == doc.Conflict { // usual while the reviewer types
		problem := labelField(r.Translate(err.Error()), run.Type, r.LabelTranslator(""))
		return r.Render(ui.PageReview, ui.Review{Preview: &ui.Preview{Problem: problem}})
	} else if err != nil {
		return err
	}
	view := previewView(run)
	rows := doclist.Builder{Request: r, Documents: h.Documents, Types: []doc.Type{run.Type}}
	view.Summary = rows.Row(run.After)
	return r.Render(ui.PageReview, view)
}

// previewView builds the parts of the review screen that follow a correction.
func previewView(run review.DryRun) ui.Review {
	before, after := run.Before.Result, run.After.Result
	view := reviewView(run.After, run.Type, nil)
	view.Editable, view.Preview = true, &ui.Preview{Values: map[string]string{}}
	addCalculation(&view, run.After, run.Type, nil, true)
	for _, f := range slices.Concat(before.Fields, after.Fields) {
		if values := after.Values(f.Name); len(values) < 2 && !slices.Equal(values, before.Values(f.Name)) {
			view.Preview.Values[f.Name] = doc.JoinValues(values)
		}
	}
	stored, toCheck := review.Sums(run.Type, *before), reviewView(run.Before, run.Type, nil).Check
	view.Sums = wrongSums(review.Sums(run.Type, *after), func(s review.Sum) bool {
		isUnchanged := func(old review.Sum) bool { return old.Comes == s.Comes && old.Total.Value == s.Total.Value }
		return involves(s, toCheck) || !slices.ContainsFunc(stored, isUnchanged)
	})
	reconcileRounding(&view, after)
	view.Preview.HasTaxConflict = slices.ContainsFunc(run.After.OpenHolds(), func(h doc.ReviewHold) bool {
		return h.Code == doc.HoldTotalsConflict && h.Field == totals.FieldTax
	})
	view.Preview.HasUnexplainedDue = booking.HasUnexplainedDue(run.After)
	return view
}

// previewInputs returns the fields and tables on which the sums, the derived values and the calculation depend.
func previewInputs(docType doc.Type, result doc.Result, sums []review.Sum) (names []string) {
	if docType.Name == doc.TypeBooked {
		names = slices.Concat(amountOrder(docType, &result, totals.Calculation{}), instructionFields,
			[]string{totals.FieldTaxes, "type_code", "payment_parts", "payment_means_code", "debited_iban"})
	}
	for _, formula := range derive.Formulas(docType, result.Fields) {
		names = append(names, formula.Field)
		for _, term := range formula.Terms {
			names = append(names, term.Field)
		}
	}
	for _, sum := range sums {
		names = append(names, sum.Total.Field.Name, "currency")
		for _, term := range sum.Terms {
			names = append(names, term.Field.Name)
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// involves reports whether one of values is a term or the total of s.
func involves(s review.Sum, values []ui.Value) bool {
	return slices.ContainsFunc(values, func(v ui.Value) bool {
		return v.Name == s.Total.Field.Name ||
			slices.ContainsFunc(s.Terms, func(x review.Term) bool { return v.Name == x.Field.Name })
	})
}

// wrongSums returns the view models of the sums that do not add up and that matter to the reviewer.
func wrongSums(sums []review.Sum, matters func(review.Sum) bool) (out []ui.ArithmeticCheck) {
	term := func(x review.Term) ui.Term {
		return ui.Term{Name: x.Field.Name, Title: fieldTitle(x.Field), Value: x.Value, Minus: x.Minus}
	}
	for _, s := range sums {
		if !s.Wrong || s.Paid || !matters(s) {
			continue
		}
		view := ui.ArithmeticCheck{Comes: s.Comes, Total: term(s.Total)}
		for _, x := range s.Terms {
			if x.Value != "" {
				view.Terms = append(view.Terms, term(x))
			}
		}
		out = append(out, view)
	}
	return out
}
