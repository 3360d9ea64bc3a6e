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

// fieldTitle returns the title of s, or else one derived from its name.
func fieldTitle(s doc.FieldSpec) string {
	if s.Title != "" {
		return s.Title
	}
	return titleFromName(s.Name)
}

// reviewView builds the view model of the review screen. Values that need review come first, in page order.
func reviewView(rec doc.Record, t doc.Type, pages []doc.Page) ui.Review {
	r := *rec.Result
	v := ui.Review{ID: string(rec.ID), Name: rec.Name, Title: documentHeadline(r), Type: r.Type, TypeTitle: t.Title, Revision: rec.Revision, State: string(rec.State), Tags: rec.Tags}
	if v.TypeTitle == "" {
		v.TypeTitle = titleFromName(r.Type)
	}
	v.TypeDoubt = rec.State == doc.StateReview && r.TypeInDoubt()
	if v.Unknown = v.TypeDoubt && r.NoTypeFits(t); v.Unknown && r.Guess != nil {
		v.Guess = r.Guess.About
	}
	if a := rec.Assigned; a != nil {
		v.Note, v.NoteBy = a.Note, principalName(a.By)
	}
	if r.Split != nil {
		for _, x := range r.Split.Proposed {
			v.Proposed = append(v.Proposed, x.Page)
		}
	}
	b := viewBuilder{pages: pages, boxes: map[int][]ui.Box{}}
	order, added := map[string]reviewOrder{}, review.Sums(t, r)
	for i, f := range r.Fields {
		f.FailedChecks = relevantFailedChecks(f, added)
		spec, known := t.Field(f.Name)
		if !known {
			spec = doc.FieldSpec{Name: f.Name, Type: f.Type}
		}
		key := fmt.Sprintf("f%d", i)
		if f.Type == doc.Table || len(f.Rows) > 0 {
			v.Tables = append(v.Tables, b.tableView(key, f, spec, r, !f.Accepted && t.Needs(f.Name)))
			continue
		}
		x := b.valueView(key, f, spec)
		switch {
		case v.Unknown && r.Guess == nil: // unknown type: the values are guesses, so ask for the type first
			v.Doubt = append(v.Doubt, x)
		case !f.Accepted && t.Needs(f.Name):
			order[key] = reviewOrderOf(f)
			x.Why, x.Crop = reviewReasons(f), b.cropAround(f)
			v.Check = append(v.Check, x)
		case !f.Accepted || f.Passed:
			v.Doubt = append(v.Doubt, x)
		default:
			v.Sure = append(v.Sure, x)
		}
	}
	addMissingFields(&v, t, r, &b)
	if v.Unknown { // the type's other fields do not apply to this document
		v.Absent = nil
	}
	slices.SortStableFunc(v.Check, func(a, b ui.Value) int { return order[a.Key].compare(order[b.Key]) })
	for i := len(v.Check) - 1; i > 0; i-- { // show identical crops only once
		if a, b := v.Check[i-1].Crop, v.Check[i].Crop; a != nil && b != nil && a.Page == b.Page && a.Box == b.Box {
			v.Check[i].Crop = nil
		}
	}
	v.Sums = sumViews(t, r, v.Check)
	v.Pages = b.pageViews()
	return v
}

// addMissingFields adds to v the fields of type t that were not found in the document.
func addMissingFields(v *ui.Review, t doc.Type, r doc.Result, b *viewBuilder) {
	for i, spec := range t.Fields {
		if r.Field(spec.Name) != nil {
			continue
		}
		key := fmt.Sprintf("m%d", i)
		if spec.Type == doc.Table {
			v.Tables = append(v.Tables, b.tableView(key, doc.Field{Name: spec.Name, Type: doc.Table}, spec, r, t.Wants(spec)))
			continue
		}
		x := ui.Value{Key: key, Name: spec.Name, Title: fieldTitle(spec), Kind: string(spec.Type), Repeated: spec.Repeated, Required: spec.Required, Missing: true}
		if !t.Wants(spec) {
			v.Absent = append(v.Absent, x)
			continue
		}
		x.Why = []ui.Why{{Key: "missing"}}
		v.Check = append(v.Check, x)
	}
}

// relevantFailedChecks returns the failed checks of f. It omits the sum check if the mismatch is harmless, as on a
// paid document.
func relevantFailedChecks(f doc.Field, all []review.Sum) []string {
	wrong := len(all) == 0 || slices.ContainsFunc(all, func(s review.Sum) bool {
		return s.Wrong && !s.Paid && slices.ContainsFunc(slices.Concat(s.Terms, []review.Term{s.Total}), func(x review.Term) bool { return x.Field.Name == f.Name })
	})
	return slices.DeleteFunc(slices.Clone(f.FailedChecks), func(c string) bool { return c == "sum" && !wrong })
}

// reviewOrder is the sort key of a value to review: values with failed checks first, then reading order, and
// values without a position last.
type reviewOrder struct{ found, failed, page, line, x int }

// lineBandPixels is the height of the bands within which values count as being on one line.
const lineBandPixels = 16

// reviewOrderOf returns the sort key of f among the values to review.
func reviewOrderOf(f doc.Field) reviewOrder {
	p := reviewOrder{found: 1}
	if len(f.FailedChecks) > 0 {
		p.failed = 1
	}
	if f.Page > 0 && f.Box != nil {
		p.found, p.page, p.line, p.x = 2, f.Page, (f.Box[1]+f.Box[3])/2/lineBandPixels, f.Box[0]
	}
	return p
}

func (p reviewOrder) compare(o reviewOrder) int {
	return cmp.Or(cmp.Compare(o.failed, p.failed), cmp.Compare(o.found, p.found), cmp.Compare(p.page, o.page), cmp.Compare(p.line, o.line), cmp.Compare(p.x, o.x))
}

// sumViews returns the view models of the type's sum checks. Correct sums are included in case the reviewer edits
// one of their amounts. A wrong sum is flagged only if one of its amounts is in toCheck.
func sumViews(t doc.Type, r doc.Result, toCheck []ui.Value) []ui.Sum {
	asked := func(x review.Term) bool {
		return slices.ContainsFunc(toCheck, func(v ui.Value) bool { return v.Name == x.Field.Name })
	}
	term := func(x review.Term) ui.Term {
		return ui.Term{Name: x.Field.Name, Title: fieldTitle(x.Field), Value: x.Value, Minus: x.Minus, Optional: x.Optional}
	}
	var out []ui.Sum
	for _, s := range review.Sums(t, r) {
		asks := !s.Paid && slices.ContainsFunc(slices.Concat(s.Terms, []review.Term{s.Total}), asked)
		v := ui.Sum{Wrong: s.Wrong && asks, Quiet: s.Wrong && !asks, Cash: s.Cash, Comes: s.Comes, Total: term(s.Total)}
		for _, x := range s.Terms {
			v.Terms = append(v.Terms, term(x))
		}
		out = append(out, v)
	}
	return out
}

// prepareSampleReview changes v for a spot check of an automatically accepted document: every value must be
// checked, and confidence is hidden so that it does not bias the reviewer.
func prepareSampleReview(v *ui.Review, r doc.Result, pages []doc.Page) {
	b := viewBuilder{pages: pages}
	v.Check, v.Doubt, v.Sure, v.Sums = slices.Concat(v.Check, v.Doubt, v.Sure), nil, nil, nil
	for i := range v.Check {
		x := &v.Check[i]
		x.Why = nil
		var n int
		if _, err := fmt.Sscanf(x.Key, "f%d", &n); err == nil && n < len(r.Fields) {
			x.Crop = b.cropAround(r.Fields[n])
		}
	}
	for _, p := range v.Pages {
		for i := range p.Boxes {
			p.Boxes[i].Level = "high"
		}
	}
}

// documentHeadline returns the headline that identifies a document: its issuer and total, and its number and date
// if they are accepted.
func documentHeadline(r doc.Result) ui.Headline {
	h := api.HeadlineOf(r.Facts())
	for _, f := range r.Fields {
		if f.Type == doc.Name && h.Who == "" {
			h.Who = f.Value
		}
	}
	sure := func(value string) bool {
		return slices.ContainsFunc(r.Fields, func(f doc.Field) bool { return f.Accepted && f.Value == value })
	}
	if !sure(h.Number) {
		h.Number = ""
	}
	if !sure(h.Day) {
		h.Day = ""
	}
	return h
}

// sameFormCheck names the check that a value was extracted in the way that was correct on the last confirmed
// documents with the same layout.
const sameFormCheck = "same-form"

// reviewReasons returns the specific reasons why a value needs review: failed checks, a close alternative or the
// same-form check. It returns nil if there are none.
func reviewReasons(f doc.Field) []ui.Why {
	var out []ui.Why
	for _, c := range f.FailedChecks {
		out = append(out, ui.Why{Key: "failed", About: c})
	}
	if len(out) == 0 && len(f.Alternatives) > 0 && 2*f.Alternatives[0].Confidence > f.Confidence {
		out = append(out, ui.Why{Key: "other", About: f.Alternatives[0].Value})
	}
	if len(out) == 0 && slices.Contains(f.Checks, sameFormCheck) {
		out = append(out, ui.Why{Key: "form"})
	}
	return out
}
