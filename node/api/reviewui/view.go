package reviewui

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/review"
	"github.com/recto-edge/recto/ui"
)

// titleFromName derives a title from a name: gross_total becomes Gross total.
func titleFromName(name string) string {
	s := strings.TrimSpace(strings.NewReplacer("_", " ", ".", " ").Replace(name))
	if s == "" {
		return name
	}
	return strings.ToUpper(s[:1]) + s[1:]
}

// fieldTitle returns the title of spec, or else one derived from its name.
func fieldTitle(spec doc.FieldSpec) string {
	if spec.Title != "" {
		return spec.Title
	}
	return titleFromName(spec.Name)
}

// reviewView builds the view model of the review screen. Values that need review come first, in page order.
func reviewView(rec doc.Record, docType doc.Type, pages []doc.Page) ui.Review {
	result := *rec.Result
	view := ui.Review{ID: string(rec.ID), Name: rec.Name, Title: documentHeadline(result), Type: result.Type, TypeTitle: docType.Title, Revision: rec.Revision, State: string(rec.State), Tags: rec.Tags}
	if view.TypeTitle == "" {
		view.TypeTitle = titleFromName(result.Type)
	}
	view.TypeDoubt = rec.State == doc.StateReview && result.TypeInDoubt()
	if view.Unknown = view.TypeDoubt && result.NoTypeFits(docType); view.Unknown && result.Guess != nil {
		view.Guess = result.Guess.About
	}
	if a := rec.Assigned; a != nil {
		view.Note, view.NoteBy = a.Note, principalName(a.By)
	}
	if result.Split != nil {
		for _, value := range result.Split.Proposed {
			view.Proposed = append(view.Proposed, value.Page)
		}
	}
	b := viewBuilder{pages: pages, boxes: map[int][]ui.Box{}}
	order, sums := map[string]reviewOrder{}, review.Sums(docType, result)
	for i, f := range result.Fields {
		f.FailedChecks = relevantFailedChecks(f, sums)
		spec, known := docType.Field(f.Name)
		if !known {
			spec = doc.FieldSpec{Name: f.Name, Type: f.Type}
		}
		key := fmt.Sprintf("f%d", i)
		if f.Type == doc.Table || len(f.Rows) > 0 {
			view.Tables = append(view.Tables, b.tableView(key, f, spec, result, !f.Accepted && docType.Needs(f.Name)))
			continue
		}
		value := b.valueView(key, f, spec)
		switch {
		case view.Unknown && result.Guess == nil: // unknown type: the values are guesses, so ask for the type first
			view.Doubt = append(view.Doubt, value)
		case !f.Accepted && docType.Needs(f.Name):
			order[key] = reviewOrderOf(f)
			value.Why, value.Crop = reviewReasons(f), b.cropAround(f)
			view.Check = append(view.Check, value)
		case !f.Accepted || f.Passed:
			view.Doubt = append(view.Doubt, value)
		default:
			view.Sure = append(view.Sure, value)
		}
	}
	addMissingFields(&view, docType, result, &b)
	if view.Unknown { // the type's other fields do not apply to this document
		view.Absent = nil
	}
	slices.SortStableFunc(view.Check, func(a, b ui.Value) int { return order[a.Key].compare(order[b.Key]) })
	for i := len(view.Check) - 1; i > 0; i-- { // show identical crops only once
		if a, b := view.Check[i-1].Crop, view.Check[i].Crop; a != nil && b != nil && a.Page == b.Page && a.Box == b.Box {
			view.Check[i].Crop = nil
		}
	}
	view.Sums = sumViews(docType, result, view.Check)
	view.Pages = b.pageViews()
	return view
}

// addMissingFields adds to view the fields of type docType that were not found in the document.
func addMissingFields(view *ui.Review, docType doc.Type, result doc.Result, b *viewBuilder) {
	for i, spec := range docType.Fields {
		if result.Field(spec.Name) != nil {
			continue
		}
		key := fmt.Sprintf("m%d", i)
		if spec.Type == doc.Table {
			view.Tables = append(view.Tables, b.tableView(key, doc.Field{Name: spec.Name, Type: doc.Table}, spec, result, docType.Wants(spec)))
			continue
		}
		value := ui.Value{Key: key, Name: spec.Name, Title: fieldTitle(spec), Kind: string(spec.Type), Repeated: spec.Repeated, Required: spec.Required, Missing: true}
		if !docType.Wants(spec) {
			view.Absent = append(view.Absent, value)
			continue
		}
		value.Why = []ui.Why{{Key: "missing"}}
		view.Check = append(view.Check, value)
	}
}

// relevantFailedChecks returns the failed checks of field. It omits the sum check if the mismatch is harmless, as on a
// paid document.
func relevantFailedChecks(field doc.Field, sums []review.Sum) []string {
	wrong := len(sums) == 0 || slices.ContainsFunc(sums, func(s review.Sum) bool {
		return s.Wrong && !s.Paid && slices.ContainsFunc(slices.Concat(s.Terms, []review.Term{s.Total}), func(x review.Term) bool { return x.Field.Name == field.Name })
	})
	return slices.DeleteFunc(slices.Clone(field.FailedChecks), func(c string) bool { return c == "sum" && !wrong })
}

// reviewOrder is the sort key of a value to review: values with failed checks first, then reading order, and
// values without a position last.
type reviewOrder struct{ found, failed, page, line, x int }

// lineBandPixels is the height of the bands within which values count as being on one line.
const lineBandPixels = 16

// reviewOrderOf returns the sort key of field among the values to review.
func reviewOrderOf(field doc.Field) reviewOrder {
	p := reviewOrder{found: 1}
	if len(field.FailedChecks) > 0 {
		p.failed = 1
	}
	if field.Page > 0 && field.Box != nil {
		p.found, p.page, p.line, p.x = 2, field.Page, (field.Box[1]+field.Box[3])/2/lineBandPixels, field.Box[0]
	}
	return p
}

func (p reviewOrder) compare(o reviewOrder) int {
	return cmp.Or(cmp.Compare(o.failed, p.failed), cmp.Compare(o.found, p.found), cmp.Compare(p.page, o.page), cmp.Compare(p.line, o.line), cmp.Compare(p.x, o.x))
}

// sumViews returns the view models of the type's sum checks. Correct sums are included in case the reviewer edits
// one of their amounts. A wrong sum is flagged only if one of its amounts is in toCheck.
func sumViews(docType doc.Type, result doc.Result, toCheck []ui.Value) []ui.Sum {
	needsReview := func(x review.Term) bool {
		return slices.ContainsFunc(toCheck, func(v ui.Value) bool { return v.Name == x.Field.Name })
	}
	term := func(x review.Term) ui.Term {
		return ui.Term{Name: x.Field.Name, Title: fieldTitle(x.Field), Value: x.Value, Minus: x.Minus, Optional: x.Optional}
	}
	var out []ui.Sum
	for _, s := range review.Sums(docType, result) {
		flagged := !s.Paid && slices.ContainsFunc(slices.Concat(s.Terms, []review.Term{s.Total}), needsReview)
		view := ui.Sum{Wrong: s.Wrong && flagged, Quiet: s.Wrong && !flagged, Cash: s.Cash, Comes: s.Comes, Total: term(s.Total)}
		for _, x := range s.Terms {
			view.Terms = append(view.Terms, term(x))
		}
		out = append(out, view)
	}
	return out
}

// prepareSampleReview changes view for a spot check of an automatically accepted document: every value must be
// checked, and confidence is hidden so that it does not bias the reviewer.
func prepareSampleReview(view *ui.Review, result doc.Result, pages []doc.Page) {
	b := viewBuilder{pages: pages}
	view.Check, view.Doubt, view.Sure, view.Sums = slices.Concat(view.Check, view.Doubt, view.Sure), nil, nil, nil
	for i := range view.Check {
		value := &view.Check[i]
		value.Why = nil
		var n int
		if _, err := fmt.Sscanf(value.Key, "f%d", &n); err == nil && n < len(result.Fields) {
			value.Crop = b.cropAround(result.Fields[n])
		}
	}
	for _, p := range view.Pages {
		for i := range p.Boxes {
			p.Boxes[i].Level = "high"
		}
	}
}

// documentHeadline returns the headline that identifies a document: its issuer and total, and its number and date
// if they are accepted.
func documentHeadline(result doc.Result) ui.Headline {
	h := api.HeadlineOf(result.Facts())
	for _, f := range result.Fields {
		if f.Type == doc.Name && h.Who == "" {
			h.Who = f.Value
		}
	}
	accepted := func(value string) bool {
		return slices.ContainsFunc(result.Fields, func(field doc.Field) bool { return field.Accepted && field.Value == value })
	}
	if !accepted(h.Number) {
		h.Number = ""
	}
	if !accepted(h.Day) {
		h.Day = ""
	}
	return h
}

// sameFormCheck names the check that a value was extracted in the way that was correct on the last confirmed
// documents with the same layout.
const sameFormCheck = "same-form"

// reviewReasons returns the specific reasons why a value needs review: failed checks, a close alternative or the
// same-form check. It returns nil if there are none.
func reviewReasons(field doc.Field) []ui.Why {
	var out []ui.Why
	for _, c := range field.FailedChecks {
		out = append(out, ui.Why{Key: "failed", About: c})
	}
	if len(out) == 0 && len(field.Alternatives) > 0 && 2*field.Alternatives[0].Confidence > field.Confidence {
		out = append(out, ui.Why{Key: "other", About: field.Alternatives[0].Value})
	}
	if len(out) == 0 && slices.Contains(field.Checks, sameFormCheck) {
		out = append(out, ui.Why{Key: "form"})
	}
	return out
}
