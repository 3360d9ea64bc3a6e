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

// Needs says whether values of a field must be sure before a document is done. A type
// that names no such fields needs all of them.
func (t Type) Needs(field string) bool {
	return len(t.Needed) == 0 || slices.Contains(t.Needed, field)
}

// Wants says whether a document that lacks a field goes to a person: a required one, or one that the type
// says it needs, unless documents of the type may do without.
func (t Type) Wants(s FieldSpec) bool {
	return s.Required || !s.Optional && slices.Contains(t.Needed, s.Name)
}

// Open says whether fields of the type leave something to look at: a needed one that is not
// accepted, or one that the type wants and that is missing. What a label names has been looked at.
// A document of which nothing was read always does.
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

// AcceptTables accepts tables whose rows add up to an amount of the document that is
// accepted: no row is missing then, and none was read that is no row. It accepts the cells
// that were added up; the others are as sure as they were. Tables of a type that does not
// say what it needs are left to people.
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
		if table.Type != Table || table.Accepted || contradicted(*table) || len(table.Rows) == 0 {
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

// contradicted says whether a check failed on a table or in one of its cells.
func contradicted(table Field) bool {
	failed := func(f Field) bool { return len(f.FailedChecks) > 0 }
	return failed(table) || slices.ContainsFunc(table.Rows, func(row []Field) bool { return slices.ContainsFunc(row, failed) })
}

// columnSum adds up a column of amounts. False where a row has none, and where nothing is
// the sum, which would agree with any other nothing.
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

// Look is a person's approval of a document that two people have to approve.
type Look struct {
	By     string    `json:"by"`
	At     time.Time `json:"at"`
	Values string    `json:"values"` // digest of what was approved: other values need two people again
}

// ByTwo says whether two people have to approve a document, by its amount.
func (t Type) ByTwo(r Result) bool {
	from, ok := new(big.Rat).SetString(t.TwoFrom)
	if t.TwoFrom == "" || !ok {
		return false
	}
	amount, ok := new(big.Rat).SetString(r.Facts().Gross)
	return !ok || amount.Abs(amount).Cmp(from) >= 0 // one without an amount may be any
}

// Looked notes that this revision is a person's approval, if it is one, and says how many people have approved
// the document as it stands.
//
// Deprecated: Use CountApprovals, which does not take every correction for an approval.
func (r *Record) Looked() int {
	return r.CountApprovals(r.Review != nil && r.Review.By == r.By && r.Review.At.Equal(r.UpdatedAt))
}

// CountApprovals drops the approvals that were given for other values, and returns how many people have
// approved the current values. If approve is set and a person made this revision, that person is added first.
func (r *Record) CountApprovals(approve bool) int {
	values := r.Result.digest()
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

// digest tells apart what documents say, not how sure it is.
func (r *Result) digest() string {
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
		panic("texts can always be written: " + err.Error())
	}
	sum := sha256.Sum256(raw)
	return hex.EncodeToString(sum[:8])
}
