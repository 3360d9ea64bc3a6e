package doc

import "slices"

// AddedField is a field or table column that was added to a type, or redefined, after the document had finished or been
// approved. No approval covers its value, which has its own status.
type AddedField struct {
	Field  string `json:"field"`
	Column string `json:"column,omitempty"`
	// NeedsReview reports that the value holds the document, for example because it is disputed. Being unverified does not.
	NeedsReview bool `json:"needs_review,omitempty"`
}

// withAddedFields returns the review reasons about the fields of r, in which only NeedsReview decides about an added field.
func (r Result) withAddedFields(reasons []ReviewReason, labels map[string]string) []ReviewReason {
	reasons = slices.DeleteFunc(reasons, func(reason ReviewReason) bool {
		return slices.ContainsFunc(r.Added, func(a AddedField) bool { return a.Field == reason.Field })
	})
	for _, a := range r.Added {
		reason := ReviewReason{Code: ReasonUnverifiedField, Field: a.Field}
		if r.Field(a.Field) == nil {
			reason.Code = ReasonMissingField
		}
		if _, isEntered := labels[a.Field]; a.NeedsReview && !isEntered && !slices.Contains(reasons, reason) {
			reasons = append(reasons, reason)
		}
	}
	return reasons
}

// CarryApprovals makes the two-person approvals of the values in former count for the result of r. The caller must have
// checked that no approved value has changed.
func (r *Record) CarryApprovals(former *Result) {
	r.Looks = slices.Clone(r.Looks)
	for i, approval := range r.Looks {
		if approval.Values == former.valuesDigest() {
			r.Looks[i].Values = r.Result.valuesDigest()
		}
	}
}
