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

// Needs reports whether a field's values must be accepted for a document to be approved automatically. If Needed
// is empty, this applies to all fields.
func (t Type) Needs(field string) bool {
	return len(t.Needed) == 0 || slices.Contains(t.Needed, field)
}

// Wants reports whether a document must be reviewed if the field s is missing from it. That is so if the field is
// required, or if it is not optional and the type lists it in Needed, the fields required for automatic approval.
func (t Type) Wants(s FieldSpec) bool {
	return s.Required || !s.Optional && slices.Contains(t.Needed, s.Name)
}

// Open reports whether a document with the fields fs needs review, because a field required for automatic approval
// is missing or not accepted. A field with an entry in labels counts as reviewed. A document without any value
// always needs review.
func (t Type) Open(fs []Field, labels map[string]string) bool {
	return len(t.OpenFields(fs, labels)) > 0
}

// OpenFields returns a reason for each field that keeps a document from automatic approval: a required
// field that is missing or not accepted, unless a reviewer's label covers it. A document without any
// value always has a reason.
func (t Type) OpenFields(fs []Field, labels map[string]string) []ReviewReason {
	var reasons []ReviewReason
	for _, s := range t.Fields {
		if _, ok := labels[s.Name]; ok {
			continue
		}
		found, unverified := false, false
		for _, f := range fs {
			if f.Name == s.Name {
				found, unverified = true, unverified || !f.Accepted
			}
		}
		switch {
		case unverified && t.Needs(s.Name):
			reasons = append(reasons, ReviewReason{Code: ReasonUnverifiedField, Field: s.Name})
		case !found && t.Wants(s):
			reasons = append(reasons, ReviewReason{Code: ReasonMissingField, Field: s.Name})
		}
	}
	if len(reasons) == 0 && len(fs) == 0 && len(labels) == 0 {
		return []ReviewReason{{Code: ReasonMissingField}}
	}
	return reasons
}

// AcceptTables marks each table in fs as accepted if one of its columns adds up to an accepted amount of the
// document, which shows that no row is missing or spurious. The cells of that column are accepted too; other cells
// are unchanged. If the type does not list the fields required for automatic approval (Needed), tables are left
// for review.
func (t Type) AcceptTables(fs []Field) {
	if len(t.Needed) == 0 {
		return
	}
	accepted := map[string]bool{}
	for _, f := range fs {
		if f.Type == Money && f.Accepted {
			accepted[f.Value] = true
		}
	}
	for i := range fs {
		table := &fs[i]
		if table.Type != Table || table.Accepted || hasFailedCheck(*table) || len(table.Rows) == 0 {
			continue
		}
		for _, first := range table.Rows[0] {
			if sum, ok := columnSum(table.Rows, first.Name); ok && accepted[sum] {
				table.Accepted = true
				for _, row := range table.Rows {
					for k := range row {
						row[k].Accepted = row[k].Accepted || row[k].Name == first.Name
					}
				}
			}
		}
	}
}

// hasFailedCheck reports whether a check failed on a table or on any of its cells.
func hasFailedCheck(table Field) bool {
	failed := func(f Field) bool { return len(f.FailedChecks) > 0 }
	return failed(table) || slices.ContainsFunc(table.Rows, func(row []Field) bool { return slices.ContainsFunc(row, failed) })
}

// columnSum returns the total of a column of amounts. It returns false if a row has no amount in the column, or if
// the total is zero, which would match any other zero.
func columnSum(rows [][]Field, column string) (string, bool) {
	sum := new(big.Rat)
	for _, row := range rows {
		i := slices.IndexFunc(row, func(f Field) bool { return f.Name == column && f.Type == Money })
		if i < 0 {
			return "", false
		}
		n, ok := new(big.Rat).SetString(row[i].Value)
		if !ok {
			return "", false
		}
		sum.Add(sum, n)
	}
	return sum.FloatString(2), sum.Sign() != 0
}

// Look is one person's approval of a document under two-person approval.
type Look struct {
	By     string    `json:"by"`
	At     time.Time `json:"at"`
	Values string    `json:"values"` // digest of the approved values; a change voids the approval
}

// ByTwo reports whether a document with the result r needs two-person approval: the type sets a threshold amount
// (TwoFrom), and the document's total reaches it or is unknown.
func (t Type) ByTwo(r Result) bool {
	threshold, ok := new(big.Rat).SetString(t.TwoFrom)
	if t.TwoFrom == "" || !ok {
		return false
	}
	amount, ok := new(big.Rat).SetString(r.Facts().Gross)
	return !ok || amount.Abs(amount).Cmp(threshold) >= 0 // a missing amount could be of any size
}

// Looked records this revision as an approval if it is a person's review, and returns how many people have
// approved the current values.
//
// Deprecated: Use CountApprovals, which does not take every correction for an approval.
func (r *Record) Looked() int {
	return r.CountApprovals(r.Review != nil && r.Review.By == r.By && r.Review.At.Equal(r.UpdatedAt))
}

// CountApprovals drops the approvals that were given for other values, and returns how many people have
// approved the current values. If approve is set and a person made this revision, that person is added first.
func (r *Record) CountApprovals(approve bool) int {
	values := r.Result.valuesDigest()
	r.Looks = slices.DeleteFunc(slices.Clone(r.Looks), func(l Look) bool { return l.Values != values })
	if approve && r.ByPerson() && !r.ApprovedBy(r.By) {
		r.Looks = append(r.Looks, Look{By: r.By, At: r.UpdatedAt, Values: values})
	}
	return len(r.Looks)
}

// ApprovedBy reports whether a user has given one of the document's two approvals.
func (r Record) ApprovedBy(user string) bool {
	return slices.ContainsFunc(r.Looks, func(l Look) bool { return l.By == user })
}

// ByPerson reports whether a signed-in person made this revision, rather than an API key or the node.
func (r Record) ByPerson() bool { return strings.HasPrefix(r.By, "user:") }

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
