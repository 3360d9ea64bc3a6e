package accept

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// VerifyShown returns f, which an approver was shown, as a verified value. Of a table's cells, it verifies those that the
// approval has passed. The result is for outputs and must not be stored, because learning tells such values from
// checked ones by doc.Field.Passed. It does not modify f.
func VerifyShown(f doc.Field) doc.Field {
	Record(&f, Shown)
	s := subject{field: &f, assessment: load(&f)}
	s.decide()
	ForCells(&f, func(cell *doc.Field) { cell.Passed = false })
	return f
}

// VerifyParts returns f with the parts of its structured values accepted, if a reviewer has verified f as a whole. It
// does not modify f.
func VerifyParts(f doc.Field) doc.Field {
	hasParts := func(f doc.Field) bool { return len(f.Parts) > 0 }
	if !hasParts(f) && !slices.ContainsFunc(f.Rows, func(row []doc.Field) bool { return slices.ContainsFunc(row, hasParts) }) ||
		!Has(f, Reviewed) && !Has(f, TableReviewed) && !Has(f, Shown) {
		return f
	}
	acceptParts := func(owner *doc.Field) {
		owner.Parts = slices.Clone(owner.Parts)
		for i := range owner.Parts {
			owner.Parts[i].Accepted = owner.Accepted
		}
	}
	acceptParts(&f)
	ForCells(&f, acceptParts)
	return f
}
