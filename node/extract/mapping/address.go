package mapping

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/value"
)

const (
	maxAddressRows = 8 // from the first part to the last, including the rows of neighbouring columns
	maxExtraWords  = 3 // before or after the parts in a line: a suite, a state
)

// joinAddress returns the address t as one unverified field, or nil if its street is missing. The parts of t are the
// street, the postcode and the city.
func (s Source) joinAddress(t *target) *doc.Field {
	var parts []doc.Field
	for i, name := range t.synonym.Parts {
		if f := s.Result.Field(name); f != nil && f.Value != "" {
			parts = append(parts, *f)
		} else if i == 0 {
			return nil
		}
	}
	street := parts[0]
	out := doc.Field{Name: t.Name, Type: doc.Address, Confidence: street.Confidence, Page: street.Page, Box: street.Box, Source: street.Source, Method: street.Method}
	for _, part := range parts {
		out.Confidence = min(out.Confidence, part.Confidence)
	}
	if street.Source == doc.FromXML { // no source may accept a value that was put together
		out.Confidence = min(out.Confidence, maxGuessConfidence)
	}
	if text, box, ok := printedAddress(s.Reading, parts); ok {
		out.Value, out.Raw, out.Box = text, text, &box
		return &out
	}
	country := s.Result.Field(t.synonym.Party + "_country")
	if len(parts) == 3 && country != nil && slices.Contains(loadVocabulary().PostcodeLast, country.Value) {
		parts[1], parts[2] = parts[2], parts[1] // Leeds LS1 4AP
	}
	for i, part := range parts {
		text, _ := convert(part, doc.FieldSpec{Type: doc.Text})
		out.Value += []string{"", ", ", " "}[i] + text
	}
	out.Raw = street.Raw
	return &out
}

// printedAddress returns the lines in which the parts of an address are printed, with what lies between the parts, such
// as a state. It returns false if the parts are not printed together.
func printedAddress(reading doc.Reading, parts []doc.Field) (text string, box doc.Box, ok bool) {
	reading.Pages = slices.DeleteFunc(slices.Clone(reading.Pages), func(p doc.Page) bool { return p.Number != parts[0].Page })
	reading, transform := layout.Deskew(reading)
	rows := layout.Arrange(reading).Rows
	spans, first, last := map[int]layout.Span{}, len(rows), -1
	for _, part := range parts {
		if part.Box == nil || part.Page != parts[0].Page || part.Source == doc.FromXML {
			return "", box, false
		}
		straight := transform.ToStraight(doc.Place{Page: part.Page, Box: *part.Box}).Box
		for _, row := range rows {
			if span, found := tokensWithin(row, straight); found {
				if earlier, has := spans[row.Index]; has {
					span = span.Union(earlier)
				}
				spans[row.Index], first, last, box = span, min(first, row.Index), max(last, row.Index), box.Union(row.BoxOf(span))
			}
		}
	}
	if last < 0 || last-first >= maxAddressRows {
		return "", box, false
	}
	var lines []string
	column := box
	for _, row := range rows[first : last+1] {
		if span, found := addressLine(row, spans[row.Index], column, first == last); found {
			lines, box = append(lines, strings.Trim(value.Tidy(row.TextOf(span)), " ,;·•|-–")), box.Union(row.BoxOf(span))
		}
	}
	return strings.Join(lines, ", "), transform.ToOriginal(doc.Place{Page: parts[0].Page, Box: box}).Box, true
}

// tokensWithin returns the tokens of row whose centre lies in box.
func tokensWithin(row *layout.Row, box doc.Box) (span layout.Span, found bool) {
	for i, t := range row.Tokens {
		if x, y := (t.Box[0]+t.Box[2])/2, (t.Box[1]+t.Box[3])/2; x >= box[0] && x <= box[2] && y >= box[1] && y <= box[3] {
			if !found {
				span.From = i
			}
			span.To, found = i+1, true
		}
	}
	return span, found
}

// addressLine returns the tokens of row that belong to an address, which is printed in column. parts spans the known parts
// in row, and may be empty. An address in a single line shares that line with a name or a phone number.
func addressLine(row *layout.Row, parts layout.Span, column doc.Box, isSingleLine bool) (layout.Span, bool) {
	if parts.To == 0 {
		i := slices.IndexFunc(row.Cells, func(c layout.Span) bool { return layout.InColumn(row.BoxOf(c), column) })
		if i < 0 {
			return parts, false
		}
		return row.Cells[i], !strings.ContainsAny(row.TextOf(row.Cells[i]), ":@")
	}
	rest := layout.Span{From: parts.To, To: row.CellOf(parts.To - 1).To}
	if n := rest.To - rest.From; n > 0 && n <= maxExtraWords && !strings.ContainsAny(row.TextOf(rest), ":@|•·") && (!isSingleLine || n == 1) {
		parts.To = rest.To
	}
	return parts, true
}
