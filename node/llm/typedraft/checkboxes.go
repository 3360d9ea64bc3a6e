package typedraft

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/read/ocr/ticks"
	"github.com/recto-edge/recto/node/extract/rules/forms"
)

// checkboxFields returns the groups of checkboxes that have a label before or above them.
func checkboxFields(reading doc.Reading) (fields []printedField) {
	text := layout.Arrange(ticks.MergeIntoWords(reading))
	var above doc.Box // the first checkbox of the previous row, if that row ends the last field
	for _, row := range text.Rows {
		previous, height := above, text.Heights[row.Page]
		above = doc.Box{}
		for at := 0; at < len(row.Tokens); at++ {
			if !isCheckbox(row.Tokens[at]) {
				continue
			}
			box := row.Tokens[at].Box
			continues := at == 0 && previous != doc.Box{} && value.Abs(box[0]-previous[0]) <= height &&
				value.Abs(box[1]-previous[3]) <= 2*height
			if !continues {
				label := text.TextAbove(row, row.CellOf(at))
				if at > 0 {
					label = row.TextOf(layout.Span{From: row.CellOf(at - 1).From, To: at})
				}
				fields = append(fields, printedField{label: strings.TrimRight(label, " :"), row: row.Index})
			}
			at, above = fields[len(fields)-1].addOptions(row, at), box
		}
	}
	// A checkbox without text shows that the text of each option precedes its checkbox, so the label is not known.
	return slices.DeleteFunc(fields, func(f printedField) bool { return len(f.options) < 2 || slices.Contains(f.options, "") })
}

// isCheckboxText reports whether text is the label, an option or the whole of a group of checkboxes among fields.
func isCheckboxText(fields []printedField, text string) bool {
	isText := func(other string) bool { return value.Squash(other) == value.Squash(text) }
	return slices.ContainsFunc(fields, func(f printedField) bool {
		all := strings.Join(f.options, " ")
		return all != "" && (slices.ContainsFunc(f.options, isText) || isText(f.label) || isText(all) || isText(f.label+all))
	})
}

func isCheckbox(t layout.Token) bool {
	_, ok := ticks.ParseBox(t.Text)
	return ok
}

// addOptions adds the consecutive options that begin at a token of row, and returns the index after them.
func (f *printedField) addOptions(row *layout.Row, at int) int {
	for at < len(row.Tokens) && isCheckbox(row.Tokens[at]) {
		end, option := at+1, ""
		for end < len(row.Tokens) && !isCheckbox(row.Tokens[end]) && row.Tokens[end].Cell == row.Tokens[at+1].Cell {
			end++
		}
		if end > at+1 {
			option = row.TextOf(layout.Span{From: at + 1, To: end})
		}
		if isTicked, _ := ticks.ParseBox(row.Tokens[at].Text); isTicked {
			f.value, f.ticked = option, f.ticked+1
		}
		f.options, at = append(f.options, option), end
	}
	return at
}

// withOptions returns r as the row for the checkboxes of f. An incomplete list of options would reject valid values, so
// the row has options only if all documents agree on them.
func (s series) withOptions(r Row, f printedField) Row {
	if forms.FormatOf("", f.options) == doc.YesNo {
		r.Kind = string(doc.YesNo)
		return r
	}
	r.Kind, r.Repeated = kindChoice, f.ticked > 1
	differs := func(d *document) bool {
		options := d.field(f.label).options
		return options != nil && !slices.Equal(options, f.options)
	}
	isFilledIn := func(option string) bool { return includesValue(option) || strings.Contains(option, ":") } // "Other: …"
	if !slices.ContainsFunc(s, differs) && !slices.ContainsFunc(f.options, isFilledIn) {
		r.Options = f.options
	}
	return r
}
