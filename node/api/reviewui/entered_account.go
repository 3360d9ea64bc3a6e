package reviewui

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
)

// isEnteredAccount reports whether a reviewer has entered account in result, and it was not found on a page.
func isEnteredAccount(result doc.Result, account string) bool {
	return slices.ContainsFunc(result.Fields, func(f doc.Field) bool {
		return f.Source == doc.FromPerson && f.Page == 0 && masterdata.SameAccount(f.Value, account)
	})
}
