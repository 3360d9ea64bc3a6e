package typechange

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/jsonschema"
)

// Loss is a field or column whose stored values an edit of the type does not keep.
type Loss struct {
	Path  string `json:"path"` // the former name, such as "carrier" or "items.quantity"
	Title string `json:"title"`
	// IsRemoved is false if the field remains, but its new format may change the values or be unable to hold them.
	IsRemoved bool `json:"removed"`
	Documents int  `json:"documents"`
	Approved  int  `json:"approved"` // the part of Documents that reviewers have approved
	// Candidates lists the added fields or columns to which the removed one may have been renamed.
	Candidates []Candidate `json:"candidates,omitempty"`
}

// Candidate is an added field or column.
type Candidate struct {
	Name  string `json:"name"`
	Title string `json:"title"`
}

// Describe returns losses as a list for an English message.
func Describe(losses []Loss) string {
	parts := make([]string, len(losses))
	for i, l := range losses {
		parts[i] = fmt.Sprintf("%s (%d)", l.Title, l.Documents)
	}
	return strings.Join(parts, ", ")
}

// Risk is a field or column that an edit removes or gives another format.
type Risk struct {
	loss          Loss
	table         *doc.FieldSpec // the former table of a column
	before, after doc.FieldSpec
}

// Risks returns the fields and columns of before that may lose values in after.
func Risks(before, after doc.Type) []Risk { return findRisks(nil, before.Fields, after.Fields) }

func findRisks(table *doc.FieldSpec, before, after []doc.FieldSpec) (risks []Risk) {
	successors, added := pair(before, after)
	for _, old := range before {
		now, remains := successors[old.Name]
		r := Risk{Loss{Path: old.Name, Title: titleOf(old), IsRemoved: !remains}, table, old, now}
		if table != nil {
			r.loss.Path, r.loss.Title = table.Name+"."+old.Name, titleOf(*table)+": "+titleOf(old)
		}
		switch {
		case !remains:
			for _, spec := range added {
				if isTable(spec) == isTable(old) {
					r.loss.Candidates = append(r.loss.Candidates, Candidate{spec.Name, titleOf(spec)})
				}
			}
			risks = append(risks, r)
		case isTable(old) && isTable(now):
			risks = append(risks, findRisks(&old, old.Columns, now.Columns)...)
		case old.Type != now.Type || old.Repeated != now.Repeated || !bytes.Equal(old.Schema, now.Schema):
			risks = append(risks, r)
		}
	}
	return risks
}

// pair returns the fields of after that continue a field of before, by their former names, and the other fields of after.
func pair(before, after []doc.FieldSpec) (successors map[string]doc.FieldSpec, added []doc.FieldSpec) {
	successors = map[string]doc.FieldSpec{}
	for _, spec := range after {
		if old, existed := FormerSpec(before, after, spec); existed {
			successors[old.Name] = spec
		} else {
			added = append(added, spec)
		}
	}
	return successors, added
}

func titleOf(spec doc.FieldSpec) string { return cmp.Or(spec.Title, spec.Name) }

func isTable(spec doc.FieldSpec) bool { return spec.Type == doc.Table }

// CountLosses adds the document r to losses for each of risks that affects its values, and returns the updated list.
func CountLosses(losses []Loss, risks []Risk, r doc.Record) []Loss {
	for _, risk := range risks {
		if r.Result == nil || !risk.affects(r.Result.Fields) {
			continue
		}
		i, isListed := slices.BinarySearchFunc(losses, risk.loss, func(a, b Loss) int { return cmp.Compare(a.Path, b.Path) })
		if !isListed {
			losses = slices.Insert(losses, i, risk.loss)
		}
		if losses[i].Documents++; r.IsApproved() {
			losses[i].Approved++
		}
	}
	return losses
}

func (r Risk) affects(fields []doc.Field) bool {
	losesValue := func(fields []doc.Field) bool {
		values := valuesOf(fields, r.before)
		return len(values) > 1 && r.before.Repeated && !r.after.Repeated || slices.ContainsFunc(values, r.loses)
	}
	if r.table == nil {
		return losesValue(fields)
	}
	return slices.ContainsFunc(valuesOf(fields, *r.table), func(table doc.Field) bool {
		return slices.ContainsFunc(table.Rows, losesValue)
	})
}

// valuesOf returns the values of spec. Until its update, a document has them under their former name.
func valuesOf(fields []doc.Field, spec doc.FieldSpec) (values []doc.Field) {
	for _, f := range fields {
		if (f.Name == spec.Name || slices.Contains(spec.Aliases, f.Name)) && (f.Value != "" || len(f.Rows) > 0) {
			values = append(values, f)
		}
	}
	return values
}

// loses reports whether the value f may not survive unchanged. An update converts more values, because it has the page.
func (r Risk) loses(f doc.Field) bool {
	switch format := r.after.Type; {
	case r.loss.IsRemoved, isTable(r.before) != isTable(r.after):
		return true
	case jsonschema.Check(r.after, f.Value) != nil:
		return format != r.before.Type || jsonschema.Check(r.before, f.Value) == nil
	case format == r.before.Type, format == f.Type, format == doc.Text:
		return false
	}
	converted, ok := value.Canonical(r.after.Type, f.Value, value.Hints{Decimal: '.'})
	return !ok || withoutDecimalZeros(converted) != withoutDecimalZeros(f.Value)
}

func withoutDecimalZeros(text string) string {
	if !doc.IsDecimal(text) || !strings.Contains(text, ".") {
		return text
	}
	return strings.TrimSuffix(strings.TrimRight(text, "0"), ".")
}
