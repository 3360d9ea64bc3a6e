package mapping

import (
	"bytes"
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// timeAfterDate matches a time of day, with an optional short word such as "at" before it.
var timeAfterDate = regexp.MustCompile(`(?i)^(?: \S{1,2})? \d{1,2}:\d\d(?::\d\d(?:[+-]\d\d:\d\d)?)?(?: ?[ap]\.?m\b\.?)?`)

// AddTimes extends, in place, the printed text of the dates in fs whose property is a date-time by the time of day that
// follows on the page. The value stays a date; the time becomes part of the result in the schema's shape.
func AddTimes(specs []doc.FieldSpec, fs []doc.Field, pages []doc.Page) {
	for i := range fs {
		f := &fs[i]
		spec, _ := doc.Type{Fields: specs}.Field(f.Name)
		for _, row := range f.Rows {
			AddTimes(spec.Columns, row, pages)
		}
		k := slices.IndexFunc(pages, func(p doc.Page) bool { return p.Number == f.Page })
		if f.Type == doc.Date && f.Box != nil && k >= 0 && bytes.Contains(spec.Schema, []byte(`"date-time"`)) {
			f.Raw += cmp.Or(attachedTime(*f, pages[k].Words), timeAfterDate.FindString(textAfter(*f.Box, pages[k].Words)))
		}
	}
}

// attachedTime returns the rest of the ISO 8601 timestamp with which the date f begins, or "".
func attachedTime(f doc.Field, words []doc.Word) string {
	for _, w := range words {
		if _, rest, found := strings.Cut(w.Text, f.Raw+"T"); found && w.Box.Overlaps(*f.Box) {
			return "T" + rest
		}
	}
	return ""
}

// textAfter returns the words that continue the line of box without a wide gap, each preceded by a space.
func textAfter(box doc.Box, words []doc.Word) (text string) {
	const maxGap = 2 // line heights
	line := slices.DeleteFunc(slices.Clone(words), func(w doc.Word) bool {
		middle := (w.Box[1] + w.Box[3]) / 2
		return middle < box[1] || middle > box[3] || (w.Box[0]+w.Box[2])/2 < box[2]
	})
	slices.SortFunc(line, func(a, b doc.Word) int { return cmp.Compare(a.Box[0], b.Box[0]) })
	end := box[2]
	for _, w := range line {
		if w.Box[0]-end > maxGap*(box[3]-box[1]) {
			break
		}
		text, end = text+" "+w.Text, w.Box[2]
	}
	return text
}
