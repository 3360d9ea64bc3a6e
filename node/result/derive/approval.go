package derive

import (
	"maps"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/store/migrate"
)

// ShownValues returns the entries of doc.Review.Verified that still apply to r, which has the type t.
// The result is a new map.
func ShownValues(t doc.Type, r doc.Record) map[string]string {
	shown := map[string]string{}
	if r.Review == nil || r.Result == nil || r.Review.Type != r.Result.Type {
		return shown
	}
	maps.Copy(shown, migrate.VerifiedValues(t, r))
	maps.DeleteFunc(shown, func(name, value string) bool {
		f := r.Result.Field(name)
		if f != nil && f.Type == doc.Table { // rows that are read again lose the approval
			return !f.Passed
		}
		return f == nil || f.Value != value && doc.JoinValues(r.Result.Values(name)) != value
	})
	return shown
}

// withShownValues returns r, of type t, with the values verified that its approver was shown. An approval counts only while
// the document is done: not while another question is open, and not after the document was reopened.
func withShownValues(t doc.Type, r doc.Record) doc.Record {
	if r.Review == nil || r.Result == nil {
		return r
	}
	review, result, shown := *r.Review, *r.Result, ShownValues(t, r)
	if result.Fields = slices.Clone(result.Fields); review.Verified != nil { // an inferred list must not pass for a recorded one
		review.Verified = shown
	}
	for i, f := range result.Fields {
		value, isListed := shown[f.Name]
		wasShown := isListed && (value == f.Value || value == doc.JoinValues(result.Values(f.Name)) || f.Type == doc.Table && f.Passed)
		if wasShown && r.State == doc.StateDone && r.IsApproved() && !f.IsVerified() {
			f = accept.VerifyShown(f)
		}
		result.Fields[i] = accept.VerifyParts(f)
	}
	r.Review, r.Result = &review, &result
	return r
}
