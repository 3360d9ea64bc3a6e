package migrate

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/payment"
	"github.com/recto-edge/recto/node/extract/core/types"
)

// This file holds the steps that need the type of the document, which storage lacks. Package derive calls them.

// VerifiedValues returns r.Review.Verified for the reviewed revision r, of type t. Releases up to 0.14.0 did not record
// what the approver was shown, so it is inferred for their reviews. One without Confirmed may be a bulk approval, and
// verifies nothing.
func VerifiedValues(t doc.Type, r doc.Record) map[string]string {
	if r.Review.Verified != nil {
		return r.Review.Verified
	}
	shown, names := map[string]string{}, slices.Clone(r.Review.Confirmed)
	if len(names) == 0 {
		return shown
	}
	for _, f := range r.Result.Fields {
		if f.Type == doc.Table && t.RequiresVerified(f.Name) && types.ShowsRows(t, f) {
			shown[f.Name] = ""
		} else if f.Passed && !r.Result.Inferred.Holds &&
			slices.ContainsFunc(r.Result.Holds, func(h doc.ReviewHold) bool { return h.Field == f.Name }) {
			names = append(names, f.Name)
		}
	}
	if r.Result.Payment != nil { // releases without an instruction showed none
		names = slices.AppendSeq(names, maps.Keys(payment.Shown(r.Result, r.Result)))
	}
	for _, name := range names {
		if value := r.Review.Approved[name]; value != "" {
			shown[name] = value
		}
	}
	return shown
}

// changingSources are the sources of the values that have replaced what the rules read.
var changingSources = []doc.Source{doc.FromPerson, doc.FromLLMLocal, doc.FromLLMCloud}

// ExtractedFields returns the fields of r, of type t, with the amounts and dates that the rules had read before a reviewer
// or a model changed them. Releases up to 0.11.0 kept a derived value when its input was corrected, and these fields show
// how to derive it again. For a later revision, they lead to the stored values.
func ExtractedFields(t doc.Type, r doc.Record) []doc.Field {
	var picks []doc.Pick
	for _, a := range r.Result.Asked {
		if a.Read != nil {
			picks = append(picks, *a.Read)
		}
	}
	// An amount that a model read beside another total is no longer a copy of the total that the rules read.
	hasModelAmount := slices.ContainsFunc(picks, func(p doc.Pick) bool { spec, _ := t.Field(p.Field); return spec.Type == doc.Money })
	if r.Review != nil {
		picks = append(picks, r.Review.Read...)
	}
	out := &doc.Result{}
	for _, f := range r.Result.Fields {
		switch {
		case hasModelAmount && f.Type == doc.Money && slices.Contains(f.Checks, doc.CheckModelAgrees):
			out.Fields = append(out.Fields, doc.Field{Name: f.Name, Value: f.Value})
		case !slices.Contains(changingSources, f.Source) || f.Type == doc.Table:
			out.Fields = append(out.Fields, f)
		}
	}
	for _, p := range picks {
		if out.Field(p.Field) == nil {
			out.Fields = append(out.Fields, doc.Field{Name: p.Field, Value: p.Value})
		}
	}
	// A due date is stale only while the printed term still leads to it from the extracted date of issue.
	if due := fieldWithRole(t, out, doc.RoleDueDate); due != nil {
		days := daysBetween(cmp.Or(fieldWithRole(t, out, doc.RoleIssueDate), &doc.Field{}).Value, due.Value)
		numbers := strings.FieldsFunc(due.Raw, func(c rune) bool { return c < '0' || c > '9' })
		if accept.Has(*due, accept.Recalculated) || days != 0 && !slices.Contains(numbers, strconv.Itoa(days)) {
			*due = doc.Field{}
		}
	}
	return out.Fields
}

// fieldWithRole returns the field of r that has the given role in t, or nil.
func fieldWithRole(t doc.Type, r *doc.Result, role doc.Role) *doc.Field {
	if i := slices.IndexFunc(t.Fields, func(s doc.FieldSpec) bool { return s.Role() == role }); i >= 0 {
		return r.Field(t.Fields[i].Name)
	}
	return nil
}

// daysBetween returns the days from one canonical date to another. A missing date counts as the zero time.
func daysBetween(from, to string) int {
	first, _ := time.Parse(time.DateOnly, from)
	last, _ := time.Parse(time.DateOnly, to)
	return int(last.Sub(first) / (24 * time.Hour))
}
