package forms

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/structure"
)

// newHint describes the table that spec defines to package structure.
func (r Reader) newHint(spec doc.FieldSpec) structure.HeadingHint {
	columns, fields := map[string]structure.Expected{}, map[string]bool{}
	for k, c := range slices.Backward(spec.Columns) {
		for _, label := range c.Labels {
			form := value.Squash(label)
			if _, isTaken := columns[form]; form == "" || isTaken && strings.HasPrefix(label, "!") {
				continue
			}
			columns[form] = structure.Expected{
				Name:         c.Name,
				HoldsText:    isTextType(c.Type) && !isUnitOfQuantity(spec, k),
				HoldsFigures: holdsFigures(c),
			}
		}
	}
	for _, f := range r.Page.Fields {
		for _, label := range f.Labels {
			if form := value.Squash(label); form != "" && f.Name != spec.Name && !strings.HasPrefix(label, "!") {
				fields[form] = true
			}
		}
	}
	return structure.HeadingHint{
		Match:      func(heading string) structure.Expected { return matchHeading(columns, heading) },
		MinColumns: max(1, min(2, len(spec.Columns))),
		IsField:    func(text string) bool { return fields[value.Squash(text)] },
	}
}

// matchHeading returns the column whose label is the longest run of words in heading. columns is indexed by
// normalised label.
func matchHeading(columns map[string]structure.Expected, heading string) structure.Expected {
	const maxWords = 6
	words := strings.Fields(strings.ReplaceAll(heading, "/", " "))
	for n := len(words); n > 0 && len(words) <= maxWords; n-- {
		for from := 0; from+n <= len(words); from++ {
			if c, ok := columns[value.Squash(strings.Join(words[from:from+n], " "))]; ok {
				c.IsExact = n == len(words)
				return c
			}
		}
	}
	return structure.Expected{}
}

// hasCompleteLabels reports whether the type lists all usual headings, as built-in orders and delivery notes do.
func (r Reader) hasCompleteLabels() bool { return types.IsPlainBuiltIn(r.Page.Type) }
