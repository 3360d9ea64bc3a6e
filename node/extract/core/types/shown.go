package types

import "github.com/recto-edge/recto/node/doc"

// MaxShownRows is the size of the largest table that the review screen shows whole.
const MaxShownRows = 500

// ShowsRows reports whether the review screen shows all rows of the table f, of type t, when it asks about f. The rows of
// a built-in type appear only on request.
func ShowsRows(t doc.Type, f doc.Field) bool { return IsCustom(t) && len(f.Rows) <= MaxShownRows }
