package mapping

import (
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/locate"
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
		out.Value, out.Raw, out.Box = s.withoutNeighbours(text, t.synonym.Party), text, &box
		return &out
	}
	out.Value, out.Raw = s.formatAddress(t.synonym.Party), street.Raw
	return &out
}

// addressSeparator matches what divides the name, the address and the contact details in a letterhead or a footer.
var addressSeparator = regexp.MustCompile(`, | [-–—|·•] `)

// withoutNeighbours returns the printed address of a party without the party's name before it, and without the contact
// details after it.
func (s Source) withoutNeighbours(text, party string) string {
	name := value.Squash(strings.Join(s.Result.Values(party+"_name"), ""))
	from := 0
	for _, at := range addressSeparator.FindAllStringIndex(text, -1) {
		lead := value.Squash(text[:at[0]])
		next := addressSeparator.Split(text[at[1]:], 2)[0]
		switch {
		case strings.Contains(next, "@") || locale.HasPrefix("contacts", next):
			return text[from:at[0]]
		case lead != "" && strings.Contains(name, lead) && value.HasDigit(text[at[1]:]) && !value.HasDigit(lead):
			from = at[1]
		}
	}
	return text[from:]
}

// inPostalOrder returns f, the address t of an e-invoice, with its state and in the order of its country.
func (s Source) inPostalOrder(t *target, f doc.Field) *doc.Field {
	if text := s.formatAddress(t.synonym.Party); text != "" {
		accept.RecordValue(&f, accept.ReadByBuiltIn, text, 0)
	}
	return &f
}

// formatAddress joins the parts of a party's address in the order of its country.
func (s Source) formatAddress(party string) string {
	part := func(name string) (text string) {
		if f := s.Result.Field(party + "_" + name); f != nil {
			text, _ = convert(*f, doc.FieldSpec{Type: doc.Text})
		}
		return text
	}
	join := func(separator string, texts ...string) string {
		return strings.Join(slices.DeleteFunc(texts, func(text string) bool { return text == "" }), separator)
	}
	switch state := part("state"); {
	case !slices.Contains(loadVocabulary().PostcodeLast, part("country")):
		return join(", ", part("street"), join(" ", part("postcode"), part("city")), state)
	case state != "":
		return join(", ", part("street"), part("city"), join(" ", state, part("postcode"))) // Springfield, IL 62704
	}
	return join(", ", part("street"), join(" ", part("city"), part("postcode"))) // Leeds LS1 4AP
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
			if span := locate.TokensIn(row, straight); span.To > 0 {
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
