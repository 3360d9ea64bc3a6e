package forms

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// groupColumn is the defined column that a group heading fills in each row of its group.
type groupColumn struct {
	spec      int
	text      string // the heading without its label
	isGuessed bool
}

// groupColumns holds the columns of a table's group headings, by the text of the heading.
type groupColumns map[string]groupColumn

func (g groupColumns) fills(spec int) bool {
	for _, c := range g {
		if c.spec == spec {
			return true
		}
	}
	return false
}

// mapLabelledGroups maps group headings such as "Warehouse: Leeds" to the columns of spec that t does not print.
func (r Reader) mapLabelledGroups(spec doc.FieldSpec, t mappedTable) groupColumns {
	out := groupColumns{}
	for heading := range t.groupLevels() {
		words, best := strings.Fields(heading), minLabelScore
		for n := 1; n < min(len(words), maxInlineLabelWords); n++ {
			label, hasColon := strings.CutSuffix(strings.Join(words[:n], " "), ":")
			for k := range spec.Columns {
				score := scoreHeading(spec, k, []string{label})
				if !hasColumn(t.columns, k) && score >= best && (hasColon && !r.hasCompleteLabels() || score >= minNamedScore) {
					out[heading], best = groupColumn{k, strings.Join(words[n:], " "), score < minNamedScore}, score
				}
			}
		}
	}
	return out
}

// guessUnlabelled maps the other group headings of t, if spec has just one text column left for each of their levels.
func (g groupColumns) guessUnlabelled(spec doc.FieldSpec, t mappedTable) {
	var free, levels []int
	for k, c := range spec.Columns {
		if isTextType(c.Type) && !hasColumn(t.columns, k) && !g.fills(k) && !isUnitOfQuantity(spec, k) {
			free = append(free, k)
		}
	}
	headings := t.groupLevels()
	for heading, level := range headings {
		if _, isMapped := g[heading]; isMapped {
			delete(headings, heading)
		} else if !slices.Contains(levels, level) {
			levels = append(levels, level)
		}
	}
	if slices.Sort(levels); len(levels) != len(free) {
		return
	}
	for heading, level := range headings {
		text := strings.TrimSuffix(heading, ":")
		if label, rest, ok := strings.Cut(text, ": "); ok && !value.HasDigit(label) {
			text = rest
		}
		g[heading] = groupColumn{free[slices.Index(levels, level)], text, true}
	}
}

// groupLevels returns the level of each group heading of t, by its text. The outermost level is 0.
func (t mappedTable) groupLevels() map[string]int {
	levels := map[string]int{}
	for _, row := range t.body {
		for level, heading := range row.Groups {
			levels[heading.Value()] = level
		}
	}
	return levels
}
