package reviewui

import (
	"slices"
	"strconv"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doctypes/docidentity"
	"github.com/recto-edge/recto/ui"
)

// compareFields compares two results of a type with identifying fields. The rows have those fields, and every other single
// value that differs, because a difference tells a copy from a new version.
func compareFields(t doc.Type, own, other *doc.Result) (rows []ui.ComparisonRow) {
	for _, spec := range t.Fields {
		a, b := docidentity.ValueOf(t, own, spec.Name), docidentity.ValueOf(t, other, spec.Name)
		isSingle := !spec.Repeated && !spec.Structured
		if !slices.Contains(t.IdentifiedBy, spec.Name) && (a == b || !isSingle) {
			continue
		}
		row := ui.ComparisonRow{Label: spec.Title, Own: a, Other: b, Same: a == b}
		if row.Label == "" {
			row.Label = titleFromName(spec.Name)
		}
		if spec.Type == doc.Date {
			row.Title = "day"
		}
		rows = append(rows, row)
	}
	if own.Pages != other.Pages && own.Pages > 0 && other.Pages > 0 {
		rows = append(rows, ui.ComparisonRow{Title: "pages", Own: strconv.Itoa(own.Pages), Other: strconv.Itoa(other.Pages)})
	}
	return rows
}
