package doc

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"math/big"
	"slices"
	"strings"
	"time"
)

// RequiresVerified reports whether an unverified value in the named field prevents a document of this type from being
// approved automatically. That is true for the fields listed in t.Needed, or for all fields if t.Needed is empty.
func (t Type) RequiresVerified(field string) bool {
	return len(t.Needed) == 0 || slices.Contains(t.Needed, field)
}

// RequiresPresent reports whether a document of this type needs review when the field s was not found in it. That is always
// so if s.Required is set. It is also so for a field listed in t.Needed, the fields checked for automatic
// approval, unless s.Optional is set.
func (t Type) RequiresPresent(s FieldSpec) bool {
	return s.Required || !s.Optional && slices.Contains(t.Needed, s.Name)
}

// Open reports whether a document of this type still needs human review. fs holds its extracted fields. Review is
// needed if a field required for automatic approval is missing or unverified, or if the document has no values at
// all. labels holds the values that a reviewer has entered, by field name; those fields need no further review.
func (t Type) Open(fs []Field, labels map[string]string) bool {
	return len(t.ReviewReasons(fs, labels)) > 0
}

// ReviewReasons returns the reasons why a document of this type needs human review. fs holds its extracted fields.
// There is one reason for each field that is required for automatic approval but is missing or unverified, and for
// each unread entry. labels holds the values that a reviewer has entered, by field name; those fields are skipped. A
// document with no values at all gets one general reason.
func (t Type) ReviewReasons(fs []Field, labels map[string]string) []ReviewReason {
	var reasons []ReviewReason
	for _, s := range t.Fields {
		if _, ok := labels[s.Name]; ok {
			continue
		}
		found, unverified, unread := false, false, false
		for _, f := range fs {
			if f.Name == s.Name {
				found, unverified, unread = true, unverified || !f.Accepted, unread || f.IsUnreadEntry()
			}
		}
		switch {
		case unread || unverified && t.RequiresVerified(s.Name):
			reasons = append(reasons, ReviewReason{Code: ReasonUnverifiedField, Field: s.Name})
		case !found && t.RequiresPresent(s):
			reasons = append(reasons, ReviewReason{Code: ReasonMissingField, Field: s.Name})
		}
	}
	if len(reasons) == 0 && len(fs) == 0 && len(labels) == 0 {
		return []ReviewReason{{Code: ReasonMissingField}}
	}
	return reasons
}

// Approval is one person's approval of a document under two-person approval.
type Approval struct {
	By     string    `json:"by"`
	At     time.Time `json:"at"`
	Values string    `json:"values"` // digest of the approved values; a change voids the approval
}

// NeedsTwoApprovals reports whether a document needs approval by two people. r is its extraction result. That is the case if
// its total is at least the type's ApprovalLimit for its currency, or if the total is unknown. It returns false if
// the type has no limits.
func (t Type) NeedsTwoApprovals(r Result) bool {
	facts := r.Facts()
	threshold, ok := new(big.Rat).SetString(t.ApprovalLimit(facts.Currency))
	if !ok {
		return false
	}
	amount, ok := new(big.Rat).SetString(facts.Gross)
	return !ok || amount.Abs(amount).Cmp(threshold) >= 0 // a missing amount could be of any size
}

// CountApprovals updates the document's list of approvals, and returns how many people have approved its current
// field values. Approvals given before the values last changed are removed. If approve is set and a person made
// this revision, that person's approval is added.
func (r *Record) CountApprovals(approve bool) int {
	values := r.Result.valuesDigest()
	r.Looks = slices.DeleteFunc(slices.Clone(r.Looks), func(l Approval) bool { return l.Values != values })
	if approve && r.IsByPerson() && !r.ApprovedBy(r.By) {
		r.Looks = append(r.Looks, Approval{By: r.By, At: r.UpdatedAt, Values: values})
	}
	return len(r.Looks)
}

// ApprovedBy reports whether a user has given one of the document's two approvals.
func (r Record) ApprovedBy(user string) bool {
	return slices.ContainsFunc(r.Looks, func(l Approval) bool { return l.By == user })
}

// IsByPerson reports whether a signed-in person made this revision, rather than an API key or the node.
func (r Record) IsByPerson() bool { return strings.HasPrefix(r.By, "user:") }

// valuesDigest returns a short hash of the result's type and field values, ignoring confidence.
func (r *Result) valuesDigest() string {
	type value struct {
		Name, Value string
		Rows        [][]value
	}
	var values func(fields []Field) []value
	values = func(fields []Field) []value {
		var out []value
		for _, f := range fields {
			v := value{Name: f.Name, Value: f.Value}
			for _, row := range f.Rows {
				v.Rows = append(v.Rows, values(row))
			}
			out = append(out, v)
		}
		slices.SortStableFunc(out, func(a, b value) int { return strings.Compare(a.Name, b.Name) })
		return out
	}
	raw, err := json.Marshal([]any{r.Type, values(r.Fields)})
	if err != nil {
		panic("doc: cannot marshal field values: " + err.Error())
	}
	sum := sha256.Sum256(raw)
	return hex.EncodeToString(sum[:8])
}
