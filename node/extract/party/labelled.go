package party

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/value"
)

// A label of sellers or buyers heads a block, which is read downwards: the name comes first, however many lines follow and
// whether or not the last one is a place of a known form.

// position is where a cell stands.
type position struct{ row, cell int }

func (p piece) position() position { return position{p.Row.Index, p.Row.Tokens[p.At.From].Cell} }

// tableCells is from how many cells on a row under an empty label may be the head of a table.
const tableCells = 5

// readLabelled reads the block of each label. An address found by its place takes its name from there, and a block without a place
// becomes an address. Blocks that have only a name are returned: they say too little to rule out an address without a label.
func (r *Reader) readLabelled(ps *parties) (bare []*party) {
	placed, named, read := map[position]*party{}, map[position]*party{}, map[position]bool{}
	for _, p := range ps.list {
		if placed[p.city.position()] = p; p.name.Row != nil {
			named[p.name.position()] = p
		}
	}
	for _, m := range ps.marks {
		block := r.blockOf(m)
		if len(block) == 0 || read[block[0].position()] {
			continue
		}
		read[block[0].position()] = true
		if k := slices.IndexFunc(block, func(l piece) bool { return placed[l.position()] != nil }); k >= 0 {
			placed[block[k].position()].beginWith(block[:k+1])
			continue
		}
		p := r.withoutPlace(roles[m.Field], block)
		sure := hasForm(p.name.Text) || value.HasLetters(m.Form, leastLeading) // "from" and "to" head the ends of a journey, too
		switch known := named[p.name.position()]; {
		case known != nil: // its place stands farther down
			known.labelled = true
		case p.street.Row != nil && (sure || p.role != "seller"):
			ps.list = append(ps.list, p)
		case p.role == "buyer" && sure && (len(p.name.Row.Cells) < tableCells || p.name.Row == m.Row || hasForm(p.name.Text)):
			p.entry, bare = p.name.Row == m.Row, append(bare, p)
		}
	}
	return bare
}

// blockOf gives the lines that a label heads, from the name down to the next label or paragraph; none where no name begins them.
func (r *Reader) blockOf(m page.LabelMatch) []piece {
	label := pieceAt(m.Row, m.At).cell()
	lines, loose := r.headedBy(label), 0
	if len(lines) > 0 && lines[0].Row != label.Row {
		loose = lines[0].gapTo(label) // lines may stand as far apart as the first one does from the label
		if lines[0].isAside() {
			lines = lines[1:]
		}
	}
	if len(lines) == 0 || lines[0].Row != label.Row && (lines[0].isAside() || headsBlock(lines[0].cell().Text)) || !r.mayBegin(lines[0], label) {
		return nil
	}
	for k := 1; k < len(lines); k++ {
		if lines[k].gapTo(lines[k-1]) >= max(paragraph, loose) || headsBlock(lines[k].cell().Text) {
			return lines[:k]
		}
	}
	return lines
}

// besideWithin is how many heights of letters behind its label a block begins at most.
const besideWithin = 12

// headedBy gives the lines that begin behind a label or under it. Where a text stands beside it and no company or address under it, what
// is under it may be the next label of a form: only a colon says then that the text beside it is meant.
func (r *Reader) headedBy(label piece) []piece {
	from := func(first piece) []piece { return slices.Insert(r.column(first, down, linesAbove), 0, first) }
	if role, _ := underRole(label.Text); role != "" {
		return from(label.afterLabel())
	}
	if !isRoleLabel(label.Text) {
		return nil
	}
	under, rw := r.column(label, down, linesAbove+1), label.Row
	if label.At.To == len(rw.Tokens) {
		return under
	}
	next := pieceAt(rw, rw.CellOf(label.At.To))
	near := next.box()[0]-label.box()[2] < besideWithin*r.page.Layout.Heights[rw.Page]
	switch {
	case strings.HasPrefix(next.Text, ":"):
		return from(next.afterLabel())
	case isCaption(next.Text) || next.afterLabel() != next || r.isFieldCaption(next),
		slices.ContainsFunc(under, func(l piece) bool { return isCompany(l.Text) || isStreet(l.Text) || beginsWithPlace(l.Text) }):
		return under
	case near && strings.HasSuffix(label.Text, ":"):
		return from(next)
	}
	return nil
}

// headsBlock says whether a cell is a label of addresses, or begins with one and its colon.
func headsBlock(s string) bool {
	role, _ := underRole(s)
	return role != "" || isRoleLabel(s)
}

// isAside says whether a line of a block says who there is meant, or has a label that is not that of a name.
func (p piece) isAside() bool {
	cell := p.cell()
	return p.between() || careOf.MatchString(cell.Text) || cell.At != p.At && !strings.Contains(p.label(), "name")
}

// mayBegin says whether the first line under a label may be a name. "Billing Method" under "Billing Information" is another caption.
func (r *Reader) mayBegin(line, label piece) bool {
	s := line.Text
	if !names(s) || !value.HasLetters(s, 3) || r.isFieldCaption(line) || linked.MatchString(s) {
		return false
	}
	word, _, _ := strings.Cut(s, " ")
	labelWord, _, _ := strings.Cut(label.Text, " ")
	return isCompany(s) || !value.HasDigit(s) && classOf(s) != addressLine && countryNamed(s) == "" && !(alike(word, labelWord) && len(word) >= leastLeading)
}

// countryNamed gives the code of the country that a line names in full; "" for other lines.
func countryNamed(s string) string {
	if code, ok := value.CanonicalCountry(strings.Trim(s, " .,")); ok && value.HasLetters(s, 3) {
		return code
	}
	return ""
}

// isFieldCaption says whether a piece is nothing but the caption of a field.
func (r *Reader) isFieldCaption(p piece) bool {
	return slices.ContainsFunc(r.page.OnLabels(p.Row), func(m page.LabelMatch) bool { return m.Sim == 1 && m.At == p.At })
}

// firstName gives the name with which a block begins, and how many lines it takes.
func firstName(block []piece) (name piece, lines int) {
	name = block[0]
	for lines = 1; lines < len(block) && !block[lines].between() && !value.HasDigit(block[lines].Text) && goesOn(name.Text, block[lines].Text); lines++ {
		name.Text += " " + block[lines].Text
	}
	return name, lines
}

// beginWith gives an address the name with which its block begins, unless it has that one or a company's. The block ends in its place.
func (p *party) beginWith(block []piece) {
	p.labelled = p.name.Row != nil && holds(p.name.Text, block[0].Text) || p.oneLine && len(block) == 1
	if p.labelled || len(block) < 2 || isCompany(p.name.Text) {
		return
	}
	if p.oneLine { // what was taken for its name begins its street
		p.street.Text, p.oneLine = p.name.Text+", "+p.street.Text, false
	}
	p.name, _ = firstName(block[:len(block)-1])
	p.box, p.labelled = p.box.Union(p.name.box()), true
}

// withoutPlace makes an address of a block that has no place of a known form.
func (r *Reader) withoutPlace(role string, block []piece) *party {
	name, n := firstName(block)
	p := r.partyAt(block[n-1], place{})
	p.role, p.name, p.labelled = role, name.name(), true
	for k, l := range block[n:] {
		switch {
		case l.isAside() || isCaption(l.Text) || r.isFieldCaption(l):
			continue
		case p.street.Row == nil && (isStreet(l.Text) || k == 0 && isCompany(p.name.Text) && looksStreet(l.Text)):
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

// isStreet says whether a line is a street by its own words, with no place under it to say so.
func isStreet(s string) bool {
	return !isCompany(s) && value.HasDigit(s) && (Street.MatchString(s) || begins(s, "post boxes"))
}
