package wording

import (
	"encoding/binary"
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/graphics"
)

// This file lists and compares what an invoice shows besides words: stamps, drawings, strokes and unread scripts.

// maxMarks limits doc.Wording.Marks, and the marks that are remembered of one invoice. The others remain unread.
const maxMarks = 100

// Lengths in thousandths of the page's width.
const (
	minScanInk = 30 // of the shorter side; smaller ink on a scan is mostly dirt or a misread character
	slack      = 7  // by which two renderings of a mark may differ
)

// listMarks returns the marks on pages, in the order of the pages.
func listMarks(pages []doc.Page) (marks []doc.WordingMark) {
	for _, p := range pages {
		own := slices.Concat(listGraphics(p), listStrokes(p))
		for _, w := range p.WarningDetails {
			if w.Code == doc.WarnScriptSkipped {
				own = append(own, doc.WordingMark{Kind: doc.MarkScript, Page: p.Number, Pattern: digestText(w.Params["script"])})
			}
		}
		marks = append(marks, own...)
	}
	return marks
}

func newMark(p doc.Page, kind doc.MarkKind, box doc.Box, pattern []byte) doc.WordingMark {
	m := doc.WordingMark{Kind: kind, Page: p.Number, Box: &box, Pattern: pattern}
	for i := range box {
		m.Place[i] = 1000 * box[i] / max(p.Width, 1)
	}
	return m
}

// listGraphics returns the images and drawings on p. Those of a scan have no pattern, and neither has a stamp that is too
// pale to be a doc.Graphic.
func listGraphics(p doc.Page) (marks []doc.WordingMark) {
	for _, g := range p.Graphics {
		marks = append(marks, newMark(p, doc.MarkGraphic, g.Box, g.Pattern))
	}
	isExplained := func(b doc.Box) bool {
		return slices.ContainsFunc(marks, func(m doc.WordingMark) bool { return b.IsMostlyIn(*m.Box) || m.Pattern != nil && m.Box.Overlaps(b) }) ||
			slices.ContainsFunc(p.Symbols, func(s doc.Symbol) bool { return b.IsMostlyIn(s.Box) })
	}
	for _, stamp := range p.Marks {
		isReadAsWords := p.Source != doc.FromOCR && len(stamp.Clear) > 0 && len(stamp.Unclear) == 0
		if !isReadAsWords && !isExplained(stamp.Box) {
			marks = append(marks, newMark(p, doc.MarkGraphic, stamp.Box, nil))
		}
	}
	for _, b := range p.Ink {
		if m := newMark(p, doc.MarkGraphic, b, nil); p.Source == doc.FromOCR && min(m.Place.W(), m.Place.H()) >= minScanInk && !isExplained(b) {
			marks = append(marks, m)
		}
	}
	return marks
}

// listStrokes returns a mark for the struck-out words of each line on p. Its pattern is a digest of their letters, so that
// a list price that is always struck out may vary, and a struck-out row accounts for no other row.
func listStrokes(p doc.Page) (marks []doc.WordingMark) {
	var box doc.Box
	var text string
	for i, w := range p.Words {
		if w.Struck || w.Style&doc.StyleStruck != 0 {
			box, text = box.Union(w.Box), text+w.Text
		}
		if isLast := i+1 == len(p.Words) || p.Words[i+1].Line != w.Line; isLast && !box.Empty() {
			marks, box, text = append(marks, newMark(p, doc.MarkStroke, box, digestText(text))), doc.Box{}, ""
		}
	}
	return marks
}

// digestText returns a digest of the letters in text.
func digestText(text string) []byte {
	letters := strings.Join(strings.FieldsFunc(strings.ToLower(text), func(r rune) bool { return !unicode.IsLetter(r) }), "")
	return binary.BigEndian.AppendUint32(nil, digestWord(letters))
}

// learnMarks returns the distinct marks on pages, without their pages and boxes.
func learnMarks(pages []doc.Page) (marks []doc.WordingMark) {
	for _, m := range listMarks(pages) {
		if m.Page, m.Box = 0, nil; len(marks) < maxMarks && !accountsFor(marks, m) {
			marks = append(marks, m)
		}
	}
	return marks
}

// accountsFor reports whether one of the read marks is the mark m. A graphic with a pattern may have moved anywhere, and
// any other mark only up or down, as a signature does with the number of items.
func accountsFor(read []doc.WordingMark, m doc.WordingMark) bool {
	isNear := func(a, b int) bool { return max(a-b, b-a) <= slack+min(a, b)/20 }
	return slices.ContainsFunc(read, func(o doc.WordingMark) bool {
		a, b := m.Place, o.Place
		level := doc.Box{a[0], b[1], a[2], b[1] + a.H()} // a, moved to the top of b
		switch {
		case o.Kind != m.Kind:
			return false
		case m.Kind == doc.MarkScript:
			return slices.Equal(o.Pattern, m.Pattern)
		case m.Kind == doc.MarkStroke:
			return slices.Equal(o.Pattern, m.Pattern) && level.IsMostlyIn(b)
		case m.Pattern != nil:
			return isNear(a.W(), b.W()) && isNear(a.H(), b.H()) && graphics.IsAlike(o.Pattern, m.Pattern)
		}
		return a.IsMostlyIn(b) && b.IsMostlyIn(a) || isNear(a.W(), b.W()) && isNear(a.H(), b.H()) && level.IsMostlyIn(b)
	})
}

// removeReadMarks returns marks without those that occur in h, and templates with the invoices that first had them.
func (h History) removeReadMarks(marks []doc.WordingMark, templates []string) (unread []doc.WordingMark, _ []string) {
	templates = slices.Clone(templates)
	for _, m := range marks {
		switch i := slices.IndexFunc(h, func(e Entry) bool { return accountsFor(e.Marks, m) }); {
		case i < 0:
			unread = append(unread, m)
		case !slices.Contains(templates, h[i].Template):
			templates = append(templates, h[i].Template)
		}
	}
	return unread, templates
}
