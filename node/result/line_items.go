package result

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/jsonschema"
)

// judgeLineItems is jsonschema.Judge, except for line items that cannot hold r, because t does not require them or r is
// approved. They yield no finding, and are left out of the data if they are known to be faulty or incomplete.
func judgeLineItems(t doc.Type, r doc.Record, acceptedOnly bool) (doc.Extraction, error) {
	e, err := jsonschema.Judge(t, r, acceptedOnly)
	i := slices.IndexFunc(t.Fields, func(f doc.FieldSpec) bool { return f.Role() == doc.RoleLineItems })
	if err != nil || i < 0 {
		return e, err
	}
	name, status := t.Fields[i].Name, r.Result.LineItemStatus
	table, isRequired := cmp.Or(r.Result.Field(name), &doc.Field{}), t.RequiresVerified(name) || t.Fields[i].Required
	if isRequired && (!r.IsApproved() || table.IsVerified()) {
		return e, nil
	}
	holds := r.OpenHolds()
	concernsItems := func(f doc.ExtractionProblem) bool { return fieldAt(t, f.Pointer) == name && !isHold(f, holds) }
	isFaulty := status.IsIncomplete() || slices.ContainsFunc(e.Doubts, concernsItems) || hasFaultyCell(*table) ||
		slices.ContainsFunc(e.Problems, concernsItems)
	if isFaulty && len(table.Rows) > 0 && table.Source != doc.FromPerson {
		result := *r.Result
		result.Fields = slices.Clone(result.Fields)
		result.Field(name).Rows, r.Result = nil, &result
		if e, err = jsonschema.Judge(t, r, acceptedOnly); err != nil {
			return e, err
		}
		cause := cmp.Or(jsonschema.DescribeLineItems(status), "the line items have an unverified or doubtful value")
		e.Warnings = append(e.Warnings, "data has no "+name+", because "+cause)
	}
	e.Problems, e.Doubts = slices.DeleteFunc(e.Problems, concernsItems), slices.DeleteFunc(e.Doubts, concernsItems)
	return e, nil
}

// hasFaultyCell reports whether a cell of table is disputed. An approval ends the doubt, but does not correct the cell.
func hasFaultyCell(table doc.Field) bool {
	return slices.ContainsFunc(table.Rows, func(row []doc.Field) bool {
		return slices.ContainsFunc(row, func(cell doc.Field) bool { return cell.Value != "" && accept.StatusOf(cell) == doc.ValueDisputed })
	})
}
