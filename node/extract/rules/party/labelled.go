package party

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

// cellPosition identifies a cell by its row and its index in the row.
type cellPosition struct{ row, cell int }

func (p piece) position() cellPosition {
	return cellPosition{p.Row.Index, p.Row.Tokens[p.At.From].Cell}
}

// tableCells is the number of cells at which a row below a label without a value may be a table header.
const tableCells = 5

// readLabelledBlocks reads the address blocks below labels such as "Seller" or "Bill to" and records them in ps.
// The first line of such a block is always taken as the name.
//
// If ps already has the address, found by its postcode line, the address takes its name from the block. A block
// without a postcode line is added as a new address. Blocks that hold only a name are returned instead of added,
// because they are too weak to override an unlabelled address.
func (r *Reader) readLabelledBlocks(ps *parties) (nameOnly []*party) {
	byCity, byName, read := map[cellPosition]*party{}, map[cellPosition]*party{}, map[cellPosition]bool{}
	for _, p := range ps.list {
		if byCity[p.city.position()] = p; p.name.Row != nil {
			byName[p.name.position()] = p
		}
	}
	for _, m := range ps.marks {
		block := r.labelledBlock(m)
		if len(block) == 0 || read[block[0].position()] {
			continue
		}
		read[block[0].position()] = true
		if k := slices.IndexFunc(block, func(l piece) bool { return byCity[l.position()] != nil }); k >= 0 {
			byCity[block[k].position()].takeNameFromBlock(block[:k+1])
			continue
		}
		p := r.partyFromBlock(roles[m.Field], block)
		reliable := hasLegalForm(p.name.Text) || isLegalName(p.name.Text) || value.HasLetters(m.Form, leastLeading) // "from" and "to" also label the ends of a journey
		switch known := byName[p.name.position()]; {
		case known != nil: // its postcode line is further down
			known.labelled = true
		case p.street.Row != nil && (reliable || p.role != doc.PartySeller):
			ps.list = append(ps.list, p)
		case p.role == doc.PartyBuyer && reliable && (len(p.name.Row.Cells) < tableCells || p.name.Row == m.Row || hasLegalForm(p.name.Text)):
			p.entry, nameOnly = p.name.Row == m.Row, append(nameOnly, p)
		}
	}
	return nameOnly
}

// labelledBlock returns the lines of the address block that belongs to the label m, such as "Bill to". The block
// runs from the name down to the next label or paragraph. The result is nil if the block does not start with a
// name.
func (r *Reader) labelledBlock(m page.LabelMatch) []piece {
	label := pieceAt(m.Row, m.At).cell()
	lines, loose := r.linesAfterLabel(label, m.Form), 0
	if form := r.linesOfForm(label); form != nil && isRoleLabel(label.Text) {
		return form
	}
	if len(lines) > 0 && lines[0].Row != label.Row {
		loose = lines[0].gapTo(label) // lines may be as far apart as the first is from the label
		if lines[0].isSecondaryLine() || isNameCaption(lines[0].Text) && len(lines[0].Row.Cells) == len(label.Row.Cells) {
			lines = lines[1:]
		}
	}
	if len(lines) == 0 || lines[0].Row != label.Row && (lines[0].isSecondaryLine() || startsWithRoleLabel(lines[0].cell().Text)) || !r.canStartBlock(lines[0], label) {
		return nil
	}
	for k := 1; k < len(lines); k++ {
		if lines[k].gapTo(lines[k-1]) >= max(paragraphGap, loose) || startsWithRoleLabel(lines[k].cell().Text) {
			return lines[:k]
		}
	}
	return lines
}

// linesOfForm returns the values of a form below the address label, if its first entry has the label of a name:
// "Supplier", then "Name: Ash Ltd". Otherwise it returns nil.
func (r *Reader) linesOfForm(label piece) []piece {
	h := r.page.Layout.Heights[label.Row.Page]
	for _, rw := range r.page.Layout.Below(label.Row, 1) {
		k := slices.IndexFunc(rw.Cells, func(c layout.Span) bool { return alignments[0].aligns(rw.BoxOf(c), label.box(), h) })
		if k < 0 || k+1 == len(rw.Cells) || rw.Box[1]-label.box()[3] > blockGap*h || !isNameCaption(rw.TextOf(rw.Cells[k])) {
			return nil
		}
		first := pieceAt(rw, rw.Cells[k+1]).afterLabel()
		isOtherColumn := slices.ContainsFunc(label.Row.Cells, func(c layout.Span) bool { return c != label.At && inColumn(label.Row.BoxOf(c), first.box()) })
		if !isOtherColumn && r.canStartBlock(first, label) {
			return slices.Insert(r.followColumn(first, down, linesAbove), 0, first)
		}
	}
	return nil
}

// maxBlockOffset is the maximum distance, in text heights, from a label to a block on its right.
const maxBlockOffset = 12

// linesAfterLabel returns the lines of the address block that follows a label such as "Bill to". The block starts
// to the right of the label or below it. Lines below are preferred if they contain a company name or an address.
// Otherwise they may be the next label of a form, so text to the right is used, provided that the label has a
// colon. form is the normalised label.
func (r *Reader) linesAfterLabel(label piece, form string) []piece {
	from := func(first piece) []piece { return slices.Insert(r.followColumn(first, down, linesAbove), 0, first) }
	before, after, _ := strings.Cut(label.Text, ":")
	if value.Squash(before) != form && !isRoleLabel(before) {
		return nil
	}
	if strings.TrimSpace(after) != "" {
		return from(label.afterLabel())
	}
	under, rw := r.followColumn(label, down, linesAbove+1), label.Row
	if label.At.To == len(rw.Tokens) {
		return under
	}
	next := pieceAt(rw, rw.CellOf(label.At.To))
	near := next.box()[0]-label.box()[2] < maxBlockOffset*r.page.Layout.Heights[rw.Page]
	switch {
	case strings.HasPrefix(next.Text, ":"):
		return from(next.afterLabel())
	case isLabelOrContact(next.Text) || next.afterLabel() != next || r.isFieldLabel(next),
		slices.ContainsFunc(under, func(l piece) bool { return isCompany(l.Text) || isStreet(l.Text) || beginsWithPlace(l.Text) }):
		return under
	case near && strings.HasSuffix(label.Text, ":"):
		return from(next)
	}
	return nil
}

// startsWithRoleLabel reports whether s is an address label, or starts with one followed by a colon.
func startsWithRoleLabel(s string) bool {
	role, _ := cutRoleLabel(s)
	return role != doc.PartyNone || isRoleLabel(s)
}

// isSecondaryLine reports whether a line of a block is supplementary, such as a contact, or has a label other than
// a name label.
func (p piece) isSecondaryLine() bool {
	cell := p.cell()
	return p.isSupplementLine() || careOf.MatchString(cell.Text) || cell.At != p.At && !isNameLabel(p.label())
}

// canStartBlock reports whether line, the first line below a seller or buyer label, can be a name. "Billing
// Method" below "Billing Information" is another label.
func (r *Reader) canStartBlock(line, label piece) bool {
	s := line.Text
	if !canBeName(s) || !value.HasLetters(s, 3) || r.isFieldLabel(line) || linked.MatchString(s) {
		return false
	}
	word, _, _ := strings.Cut(s, " ")
	labelWord, _, _ := strings.Cut(label.Text, " ")
	return isCompany(s) || !value.HasDigit(s) && classifyLine(s) != addressLine && countryNamed(s) == "" && !(equalNormalised(word, labelWord) && len(word) >= leastLeading)
}

// countryNamed returns the code of the country whose full name is s, or "".
func countryNamed(s string) string {
	if code, ok := value.CanonicalCountry(strings.Trim(s, " .,")); ok && value.HasLetters(s, 3) {
		return code
	}
	return ""
}

// isFieldLabel reports whether p is exactly a field label.
func (r *Reader) isFieldLabel(p piece) bool {
	return slices.ContainsFunc(r.page.LabelsOnRow(p.Row), func(m page.LabelMatch) bool { return m.Sim == 1 && m.At == p.At })
}

// isNameCaption reports whether s is nothing but the label of a name, such as "Company name".
func isNameCaption(s string) bool { return locale.IsExactly("name labels", value.Squash(s)) }

// isWordOfType reports whether s is a title or a column heading of the document type.
func (r *Reader) isWordOfType(s string) bool {
	if r.typeWords == nil {
		words := slices.Clone(r.page.Type.Keywords)
		for _, f := range r.page.Type.Fields {
			for _, column := range f.Columns {
				words = append(words, column.Labels...)
			}
		}
		r.typeWords = map[string]bool{}
		for _, w := range words {
			if r.page.NonLatin || !locale.HasNonLatin(w) { // normalising other scripts is slow
				r.typeWords[value.Squash(w)] = true
			}
		}
	}
	return r.typeWords[value.Squash(s)] || locale.Is("delivery titles", s) || locale.Is("order titles", s)
}

// leadingName returns the name at the start of block, the lines of an address from top to bottom, and the number
// of lines that the name takes.
func leadingName(block []piece) (name piece, lines int) {
	name = block[0]
	for lines = 1; lines < len(block) && !block[lines].isSupplementLine() && !value.HasDigit(block[lines].Text) && nameContinues(name.Text, block[lines].Text); lines++ {
		name.Text += " " + block[lines].Text
	}
	return name, lines
}

// takeNameFromBlock sets the name of the seller or buyer p from the top of block. block holds the lines of the
// party's address, ending with the postcode line. The name is left alone if p already has that name or any company
// name.
func (p *party) takeNameFromBlock(block []piece) {
	p.labelled = p.name.Row != nil && containsNormalised(p.name.Text, block[0].Text) || p.oneLine && len(block) == 1
	if p.labelled || len(block) < 2 || isCompany(p.name.Text) {
		return
	}
	if p.oneLine { // the supposed name is really the start of the street
		p.street.Text, p.oneLine = p.name.Text+", "+p.street.Text, false
	}
	p.name, _ = leadingName(block[:len(block)-1])
	p.box, p.labelled = p.box.Union(p.name.box()), true
}

// partyFromBlock builds a seller or buyer from the lines of an address block that has no recognisable postcode
// line.
func (r *Reader) partyFromBlock(role doc.Party, block []piece) *party {
	name, n := leadingName(block)
	p := r.partyAt(block[n-1], place{})
	p.role, p.name, p.labelled = role, name.name(), true
	for k, l := range block[n:] {
		switch {
		case l.isSecondaryLine() || isLabelOrContact(l.Text) || r.isFieldLabel(l):
			continue
		case p.street.Row == nil && (isStreet(l.Text) || k == 0 && isCompany(p.name.Text) && looksLikeStreet(l.Text)):
			p.street = l
		case p.street.Row == nil && isCompany(l.Text) && !isCompany(p.name.Text):
			p.name = l
		case countryNamed(l.Text) != "":
			p.land, p.country = l, countryNamed(l.Text)
		}
		p.city, p.row, p.box = l, l.Row.Index, p.box.Union(l.box())
	}
	p.box = p.box.Union(name.box())
	return p
}

// isStreet reports whether s is a street or PO box by its wording alone, without a postcode line below it.
func isStreet(s string) bool {
	return !isCompany(s) && value.HasDigit(s) && (Street.MatchString(s) || beginsWithKeyword(s, "post boxes"))
}
