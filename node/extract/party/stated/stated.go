// Package stated finds the seller and the buyer that a document in another script than Latin states explicitly.
//
// Addresses in these scripts seldom end in a postcode line, from which package party starts. Instead, a form labels
// each party's box, often vertically, or an honorific follows the buyer's name.
package stated

import (
	"math"
	"slices"
	"strings"
	"sync"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/value"
)

// Finder searches the first page of a document. Its functions supply the rules for names that all scripts share.
type Finder struct {
	Page *page.Page
	// Labels finds the address labels, and Role returns the party that such a label denotes.
	Labels *page.LabelIndex
	Role   func(page.LabelMatch) doc.Party
	// Trim returns the name with which a text begins, or false if the text is not a name.
	Trim func(layout.Piece) (layout.Piece, bool)
	// IsCompany reports whether a name has a legal form.
	IsCompany func(string) bool
	// Lines returns the nearest aligned lines above (-1) or below (1) a text.
	Lines func(from layout.Piece, direction int) []layout.Piece
}

// Name is a name whose role a label or an honorific states.
type Name struct {
	layout.Piece
	Role      doc.Party
	IsCompany bool
}

// Names holds the stated names of a document.
type Names []Name

// maxGap is the maximum distance, in text heights, from a label to the name on its right.
const maxGap = 12

// captionIndex finds the labels of a name within a party's box.
var captionIndex = sync.OnceValue(func() *page.LabelIndex {
	return page.IndexLabels(page.LabelsOf([]doc.FieldSpec{{Labels: locale.Words("name labels")}}))
})

// Find returns the stated names. A document in Latin letters has none.
func (f Finder) Find() (out Names) {
	first, last := f.Page.RowsOfPage(0)
	if !f.Page.NonLatin || first < 0 {
		return nil
	}
	rows := f.Page.Layout.Rows[:last+1]
	labels := slices.DeleteFunc(f.Labels.Matches(rows), func(m page.LabelMatch) bool { return m.Sim < 1 || !beginsEntry(m) })
	captions := slices.DeleteFunc(captionIndex().Matches(rows), func(m page.LabelMatch) bool { return m.Sim < 1 || !m.Edge && !beginsEntry(m) })
	for _, m := range labels {
		text, role := m.Row.TextOf(m.At), f.Role(m)
		if role == doc.PartyOther || utf8.RuneCountInString(text) == len(text) || locale.Is("payees", text) {
			continue
		}
		if name, ok := f.nameOfLabel(m, labels, captions); ok {
			out = append(out, Name{name, role, f.IsCompany(name.Text)})
		}
	}
	for _, rw := range rows {
		for _, cell := range rw.Cells {
			if name, ok := f.honouredName(rw, cell); ok {
				out = append(out, Name{name, doc.PartyBuyer, f.IsCompany(name.Text)})
			}
		}
	}
	return out
}

// beginsEntry reports whether the label m begins its cell, or follows the number in an adjoining box.
func beginsEntry(m page.LabelMatch) bool {
	return m.At.From == m.Row.CellOf(m.At.From).From || m.Edge && value.HasDigit(m.Row.Tokens[m.At.From-1].Text)
}

func pieceAt(rw *layout.Row, at layout.Span) layout.Piece {
	return layout.Piece{Row: rw, At: at, Text: rw.TextOf(at)}
}

// nameOfLabel returns the name that the address label m announces. labels holds all address labels of the page, and
// captions all labels of a name.
func (f Finder) nameOfLabel(m page.LabelMatch, labels, captions []page.LabelMatch) (layout.Piece, bool) {
	label := pieceAt(m.Row, m.At)
	name, ok := f.nameBeside(m)
	isInline := ok && strings.HasSuffix(label.Text, ":") && m.Row.CellOf(name.At.From) == m.Row.CellOf(m.At.From)
	if ok && f.IsCompany(name.Text) || isInline && !locale.Is("sales staff", label.Text) {
		return name, true
	}
	for _, c := range captions {
		if f.nearestLabel(c.Row.BoxOf(c.At), labels) != m {
			continue
		}
		if name, ok := f.nameInNextBox(c); ok {
			return name, true
		}
	}
	if below := f.Lines(label, 1); len(below) > 0 && m.At.To == m.Row.CellOf(m.At.From).To && below[0].IsWholeCell() {
		name, ok := f.Trim(below[0])
		return name, ok && f.IsCompany(name.Text)
	}
	return layout.Piece{}, false
}

// nameBeside returns the name that follows the label m on its row.
func (f Finder) nameBeside(m page.LabelMatch) (layout.Piece, bool) {
	rw, from := m.Row, m.At.To
	for from < len(rw.Tokens) && !value.HasAlnum(rw.Tokens[from].Text) {
		from++
	}
	if from == len(rw.Tokens) || rw.Tokens[from].Box[0]-rw.BoxOf(m.At)[2] > maxGap*f.Page.Layout.Heights[0] {
		return layout.Piece{}, false
	}
	return f.Trim(pieceAt(rw, layout.Span{From: from, To: rw.CellOf(from).To}))
}

// nameInNextBox is like nameBeside, but also finds a name that is centred beside a label of two lines.
func (f Finder) nameInNextBox(m page.LabelMatch) (layout.Piece, bool) {
	label, rows := m.Row.BoxOf(m.At), f.Page.Layout.Rows
	nearest, left := layout.Piece{}, label[2]+maxGap*f.Page.Layout.Heights[0]
	for _, rw := range rows[max(0, m.Row.Index-2):min(len(rows), m.Row.Index+3)] {
		for _, cell := range rw.Cells {
			b := rw.BoxOf(cell)
			if rw.Page == 0 && b[0] >= label[2] && b[0] < left && value.Abs(b[1]+b[3]-label[1]-label[3]) <= b.H()+label.H() {
				nearest, left = pieceAt(rw, cell), b[0]
			}
		}
	}
	if m.At.To < m.Row.CellOf(m.At.From).To || nearest.Row == nil {
		return f.nameBeside(m)
	}
	return f.Trim(nearest)
}

// areaOf returns the area that the address label m may describe: beside and below the label, up to the next such label
// on its right.
func (f Finder) areaOf(m page.LabelMatch, labels []page.LabelMatch) doc.Box {
	const above, below = 3, 6 // text heights
	b, h := m.Row.BoxOf(m.At), f.Page.Layout.Heights[0]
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
func (f Finder) nearestLabel(b doc.Box, labels []page.LabelMatch) (nearest page.LabelMatch) {
	least := math.MaxInt
	for _, m := range labels {
		label := m.Row.BoxOf(m.At)
		distance := max(0, b[1]-label[3], label[1]-b[3]) + max(0, b[0]-label[2])/maxGap
		if distance < least && (label[2] <= b[0] || label[1] < b[1]) && f.areaOf(m, labels).Overlaps(b) {
			nearest, least = m, distance
		}
	}
	return nearest
}

// honouredName returns the name before an honorific that ends cell, and so marks the addressee. If the honorific follows
// a person or a department, the company above counts.
func (f Finder) honouredName(rw *layout.Row, cell layout.Span) (layout.Piece, bool) {
	last := cell.To - 1
	if last == 0 || !locale.IsExactly("honorifics", rw.Tokens[last].Squash) {
		return layout.Piece{}, false
	}
	from := last - 1
	for from > rw.CellOf(last-1).From && !strings.HasSuffix(rw.Tokens[from-1].Text, ":") {
		from--
	}
	line := pieceAt(rw, layout.Span{From: from, To: last})
	lines := append([]layout.Piece{line}, f.Lines(line, -1)...)
	return f.Trim(lines[max(0, slices.IndexFunc(lines, func(l layout.Piece) bool { return f.IsCompany(l.Text) }))])
}

// Of returns the first name with the given role. A company is preferred to a person.
func (names Names) Of(role doc.Party) (layout.Piece, bool) {
	var best Name
	for _, n := range names {
		if n.Role == role && (best.Row == nil || n.IsCompany && !best.IsCompany) {
			best = n
		}
	}
	return best.Piece, best.Row != nil
}

// IsBuyer reports whether the document states that name is the buyer's.
func (names Names) IsBuyer(name string) bool {
	return slices.ContainsFunc(names, func(n Name) bool { return n.Role == doc.PartyBuyer && value.Squash(n.Text) == value.Squash(name) })
}

// RoleNear returns the role of the name that is nearest to b, or doc.PartyNone if none is near. h is the text height.
func (names Names) RoleNear(b doc.Box, h int) doc.Party {
	const maxDistance = 5 // text heights
	role, least := doc.PartyNone, maxDistance*h
	for _, n := range names {
		name := n.Row.BoxOf(n.At)
		if distance := max(0, b[1]-name[3], 2*(name[1]-b[3])) + max(0, b[0]-name[2], name[0]-b[2])/2; distance < least {
			role, least = n.Role, distance
		}
	}
	return role
}

// details matches the words that end a name: an honorific, a branch or the label of a number.
var details = locale.NewPattern(`(?i)[\s,;(]*(?:{after names}|{honorifics}$)`)

// CutDetails returns a name in another script without the details that follow it. A name that begins with its legal
// form ends at a comma.
func CutDetails(name string) string {
	if !locale.HasNonLatin(name) {
		return name
	}
	if at := details.FindStringIndex(name); at != nil && at[0] > 0 {
		name = name[:at[0]]
	}
	if head, _, ok := strings.Cut(name, ", "); ok && locale.HasPrefix("legal forms", head) && !locale.Is("legal forms", head) {
		return head
	}
	return name
}
