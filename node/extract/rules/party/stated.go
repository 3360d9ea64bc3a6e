package party

import (
	"math"
	"slices"
	"strings"
	"sync"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

// This file finds the names whose role a document in another script than Latin states. Addresses in these scripts
// seldom end in a postcode line. Instead, a form labels each party's box, often vertically, or an honorific follows the
// buyer's name. The ranker receives these names with the signs sellerLabel and buyerBlock.

// statedName is a name whose role a label or an honorific states.
type statedName struct {
	piece
	role doc.Party
}

// statedNames holds the stated names of a document.
type statedNames []statedName

// captionIndex finds the labels of a name within a party's box.
var captionIndex = sync.OnceValue(func() *page.LabelIndex {
	return page.IndexLabels(page.LabelsOf([]doc.FieldSpec{{Labels: locale.Words("name labels")}}))
})

// findStatedNames returns the stated names. A document in Latin letters has none.
func (r *Reader) findStatedNames() (out statedNames) {
	first, last := r.page.RowsOfPage(0)
	if !r.page.NonLatin || first < 0 {
		return nil
	}
	rows := r.page.Layout.Rows[:last+1]
	labels := slices.DeleteFunc(roleLabelIndex().Matches(rows), func(m page.LabelMatch) bool { return m.Sim < 1 || !beginsEntry(m) })
	captions := slices.DeleteFunc(captionIndex().Matches(rows), func(m page.LabelMatch) bool { return m.Sim < 1 || !m.Edge && !beginsEntry(m) })
	for _, m := range labels {
		text, role := m.Row.TextOf(m.At), r.roleOnDocument(m.Form, roles[m.Field])
		if role == doc.PartyOther || utf8.RuneCountInString(text) == len(text) || locale.Is("payees", text) {
			continue
		}
		if name, ok := r.nameOfLabel(m, labels, captions); ok {
			out = append(out, statedName{name, role})
		}
	}
	for _, rw := range rows {
		for _, cell := range rw.Cells {
			if name, ok := r.honouredName(rw, cell); ok {
				out = append(out, statedName{name, doc.PartyBuyer})
			}
		}
	}
	return out
}

// beginsEntry reports whether the label m begins its cell, or follows the number in an adjoining box.
func beginsEntry(m page.LabelMatch) bool {
	return m.At.From == m.Row.CellOf(m.At.From).From || m.Edge && value.HasDigit(m.Row.Tokens[m.At.From-1].Text)
}

// statedNameIn returns the name with which text begins, or false if text is not a name.
func (r *Reader) statedNameIn(text piece) (piece, bool) {
	name := text.trimToName()
	return name, name.Text != "" && !startsWithRoleLabel(name.Text) && r.looksLikeName(name)
}

// nameOfLabel returns the name that the address label m announces. labels holds all address labels of the page, and
// captions all labels of a name.
func (r *Reader) nameOfLabel(m page.LabelMatch, labels, captions []page.LabelMatch) (piece, bool) {
	label := pieceAt(m.Row, m.At)
	name, ok := r.nameBeside(m)
	isInline := ok && strings.HasSuffix(label.Text, ":") && m.Row.CellOf(name.At.From) == m.Row.CellOf(m.At.From)
	if ok && isLegalName(name.Text) || isInline && !locale.Is("sales staff", label.Text) {
		return name, true
	}
	for _, c := range captions {
		if r.nearestLabel(c.Row.BoxOf(c.At), labels) != m {
			continue
		}
		if name, ok := r.nameInNextBox(c); ok {
			return name, true
		}
	}
	below := r.followColumn(label.cell(), down, nameLines-1)
	if len(below) > 0 && m.At.To == m.Row.CellOf(m.At.From).To && layout.Piece(below[0]).IsWholeCell() {
		name, ok := r.statedNameIn(below[0])
		return name, ok && isLegalName(name.Text)
	}
	return piece{}, false
}

// nameBeside returns the name that follows the label m on its row.
func (r *Reader) nameBeside(m page.LabelMatch) (piece, bool) {
	rw, from := m.Row, m.At.To
	for from < len(rw.Tokens) && !value.HasAlnum(rw.Tokens[from].Text) {
		from++
	}
	if from == len(rw.Tokens) || rw.Tokens[from].Box[0]-rw.BoxOf(m.At)[2] > maxBlockOffset*r.page.Layout.Heights[0] {
		return piece{}, false
	}
	return r.statedNameIn(pieceAt(rw, layout.Span{From: from, To: rw.CellOf(from).To}))
}

// nameInNextBox is like nameBeside, but also finds a name that is centred beside a label of two lines.
func (r *Reader) nameInNextBox(m page.LabelMatch) (piece, bool) {
	label, rows := m.Row.BoxOf(m.At), r.page.Layout.Rows
	nearest, left := piece{}, label[2]+maxBlockOffset*r.page.Layout.Heights[0]
	for _, rw := range rows[max(0, m.Row.Index-2):min(len(rows), m.Row.Index+3)] {
		for _, cell := range rw.Cells {
			b := rw.BoxOf(cell)
			if rw.Page == 0 && b[0] >= label[2] && b[0] < left && value.Abs(b[1]+b[3]-label[1]-label[3]) <= b.H()+label.H() {
				nearest, left = pieceAt(rw, cell), b[0]
			}
		}
	}
	if m.At.To < m.Row.CellOf(m.At.From).To || nearest.Row == nil {
		return r.nameBeside(m)
	}
	return r.statedNameIn(nearest)
}

// areaOf returns the area that the address label m may describe: beside and below the label, up to the next such label
// on its right.
func (r *Reader) areaOf(m page.LabelMatch, labels []page.LabelMatch) doc.Box {
	const above, below = 3, 6 // text heights
	b, h := m.Row.BoxOf(m.At), r.page.Layout.Heights[0]
	area := doc.Box{b[0] - h, b[1] - above*h, math.MaxInt32, b[3] + below*h}
	for _, o := range labels {
		if other := o.Row.BoxOf(o.At); other[0] > b[2] && layout.Overlap(other, b) > 0 {
			area[2] = min(area[2], other[0])
		}
	}
	return area
}

// nearestLabel returns the nearest address label whose area has b. A label above b in its column heads b, whereas a
// label to the left of b may be centred beside several lines.
func (r *Reader) nearestLabel(b doc.Box, labels []page.LabelMatch) (nearest page.LabelMatch) {
	least := math.MaxInt
	for _, m := range labels {
		label := m.Row.BoxOf(m.At)
		distance := max(0, b[1]-label[3], label[1]-b[3]) + max(0, b[0]-label[2])/maxBlockOffset
		if distance < least && (label[2] <= b[0] || label[1] < b[1]) && r.areaOf(m, labels).Overlaps(b) {
			nearest, least = m, distance
		}
	}
	return nearest
}

// honouredName returns the name before an honorific that ends cell, and so marks the addressee. If the honorific follows
// a person or a department, the company above counts.
func (r *Reader) honouredName(rw *layout.Row, cell layout.Span) (piece, bool) {
	last := cell.To - 1
	if last == 0 || !locale.IsExactly("honorifics", rw.Tokens[last].Squash) {
		return piece{}, false
	}
	from := last - 1
	for from > rw.CellOf(last-1).From && !strings.HasSuffix(rw.Tokens[from-1].Text, ":") {
		from--
	}
	line := pieceAt(rw, layout.Span{From: from, To: last})
	lines := append([]piece{line}, r.followColumn(line.cell(), up, nameLines-1)...)
	return r.statedNameIn(lines[max(0, slices.IndexFunc(lines, func(l piece) bool { return isLegalName(l.Text) }))])
}

// withRole returns the first name with the given role. A company is preferred to a person.
func (names statedNames) withRole(role doc.Party) (piece, bool) {
	var best statedName
	for _, n := range names {
		if n.role == role && (best.Row == nil || isLegalName(n.Text) && !isLegalName(best.Text)) {
			best = n
		}
	}
	return best.piece, best.Row != nil
}

// isBuyer reports whether the document states that name is the buyer's.
func (names statedNames) isBuyer(name string) bool {
	return slices.ContainsFunc(names, func(n statedName) bool { return n.role == doc.PartyBuyer && equalNormalised(n.Text, name) })
}

// roleNear returns the role of the name that is nearest to b, or doc.PartyNone if none is near. h is the text height.
func (names statedNames) roleNear(b doc.Box, h int) doc.Party {
	const maxDistance = 5 // text heights
	role, least := doc.PartyNone, maxDistance*h
	for _, n := range names {
		name := n.box()
		if distance := max(0, b[1]-name[3], 2*(name[1]-b[3])) + max(0, b[0]-name[2], name[0]-b[2])/2; distance < least {
			role, least = n.role, distance
		}
	}
	return role
}

// afterName matches the words that end a name: an honorific, a branch or the label of a number.
var afterName = locale.NewPattern(`(?i)[\s,;(]*(?:{after names}|{honorifics}$)`)

// cutDetails returns a name in another script without the details that follow it. A name that begins with its legal
// form ends at a comma.
func cutDetails(name string) string {
	if !locale.HasNonLatin(name) {
		return name
	}
	if at := afterName.FindStringIndex(name); at != nil && at[0] > 0 {
		name = name[:at[0]]
	}
	if head, _, ok := strings.Cut(name, ", "); ok && locale.HasPrefix("legal forms", head) && !locale.Is("legal forms", head) {
		return head
	}
	return name
}

// applyStatedBuyer gives the role of the buyer to the address of the stated buyer, or to its name if it has no address.
func (r *Reader) applyStatedBuyer(ps *parties) {
	name, ok := ps.stated.withRole(doc.PartyBuyer)
	if !ok {
		return
	}
	k := slices.IndexFunc(ps.list, func(p *party) bool { return p.name.Row == name.Row && p.name.At.Overlaps(name.At) })
	if ps.buyer = r.partyAt(name, place{}); k >= 0 {
		ps.buyer = ps.list[k]
	}
	ps.buyer.role, ps.buyer.name, ps.buyer.labelled = doc.PartyBuyer, name, true
}

// IsBuyerDetail reports whether c, such as a tax number, is printed nearer to the stated buyer than to the seller.
func (r *Reader) IsBuyerDetail(c page.Scored) bool {
	return c.Page == 0 && r.parties().stated.roleNear(c.Box, r.page.Layout.Heights[0]) == doc.PartyBuyer
}
