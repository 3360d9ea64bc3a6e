package template

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/structure/heading"
)

// This file compares the headings of a document with those of its supplier's confirmed documents.

// maxHeadings bounds the headings that are recorded for one document.
const maxHeadings = 40

// titleSample holds the headings of a confirmed document's first page.
type titleSample struct {
	// Lines are the sorted digests of the lines that name a kind of document or have the shape of a heading.
	Lines []hash `json:"lines,omitempty"`
	// Main are the sorted digests of the title and of the lines that may be the main heading instead.
	Main []hash `json:"main,omitempty"`
}

func digestsOf(lines []*heading.Line) (out []hash) {
	for _, l := range lines {
		out = append(out, hashOf(l.Key()))
	}
	return sortedSet(out, maxHeadings)
}

// mainLines returns the title of a page and the lines that cast doubt on it.
func mainLines(p *heading.Page, known heading.Known) []*heading.Line {
	lines := p.Doubts(known)
	if p.Title != nil {
		lines = append(lines, p.Title)
	}
	return lines
}

// learnTitle returns the headings of a document. The confirmed values explain the names in large type.
func (p *Page) learnTitle(c Confirmation) titleSample {
	var known heading.Known
	for _, v := range c.Values {
		known.Names = append(known.Names, v)
	}
	headings := heading.Read(p.text)
	return titleSample{Lines: digestsOf(headings.Lines), Main: digestsOf(mainLines(headings, known))}
}

func containsAll(set, subset []hash) bool {
	return !slices.ContainsFunc(subset, func(h hash) bool { return !slices.Contains(set, h) })
}

// ConfirmedKinds returns the values that reviewers confirmed for the named field on the supplier's documents that
// have the same layout and the same main heading as the document, newest first.
func (m *Match) ConfirmedKinds(field string, p *heading.Page, known heading.Known) (codes []string) {
	if !m.Certain {
		return nil
	}
	main, all := mainLines(p, known), digestsOf(p.Lines)
	for _, s := range m.Samples {
		code := s.Value(field)
		if code == "" {
			continue
		}
		if containsAll(s.Title.Lines, digestsOf(main)) && containsAll(all, s.Title.Main) ||
			m.IsScan() && !doc.IsCreditCode(code) && m.page.hasHeadingsOnScan(s, p, main) {
			codes = append(codes, code)
		}
	}
	return codes
}

// hasHeadingsOnScan reports whether a scan has the title of a sample, and whether its other main lines consist of words
// that the sample has in the same column. On each scan, OCR makes other labels and logos look like headings.
func (p *Page) hasHeadingsOnScan(s *Sample, headings *heading.Page, main []*heading.Line) bool {
	if headings.Title == nil || !slices.Contains(s.Title.Main, hashOf(headings.Title.Key())) {
		return false
	}
	moved := p.alignmentOf(s)
	return !slices.ContainsFunc(main, func(l *heading.Line) bool {
		if l == headings.Title || slices.Contains(s.Title.Lines, hashOf(l.Key())) {
			return false
		}
		words := 0
		for k := l.At.From; k < l.At.To && l.Row.Index < len(p.keys); k++ {
			key, x := p.keys[l.Row.Index][k], p.rectOf(l.Row.Page, l.Row.Tokens[k].Box).x0
			if key == 0 {
				continue
			}
			if words++; !slices.ContainsFunc(s.Words, func(w placedWord) bool { return w.key() == key && value.Abs(moved.x(w.x())-x) <= maxColumnShift }) {
				return true
			}
		}
		return words == 0 || l.Kind != heading.Unknown
	})
}

// isInBlock reports whether a cell is an inner line of a block such as an address: the lines directly above and below it
// begin in the same column, are set as large, and the line above has only words that the samples have.
func (p *Page) isInBlock(samples []*Sample, row *layout.Row, cell layout.Span) bool {
	const rowsAround = 3 // rows of a neighbouring column may lie between
	box, above, below := row.BoxOf(cell), false, false
	for _, other := range p.rows[min(len(p.rows), max(0, row.Index-rowsAround)):min(len(p.rows), row.Index+rowsAround+1)] {
		for _, at := range other.Cells {
			b := other.BoxOf(at)
			if other == row || other.Page != row.Page || 2*value.Abs(b[0]-box[0]) > box.H() || 5*b.H() < 4*box.H() ||
				max(b[1]-box[3], box[1]-b[3]) > box.H() {
				continue
			}
			above, below = above || b[1] < box[1] && !p.hasNewWord(samples, other, at), below || b[1] > box[1]
		}
	}
	return above && below
}

// HasConfirmedHeading reports whether a reviewer confirmed a document of the same supplier, in the same layout and with the
// same headings as p. titled is false if neither document has a heading.
func (m *Match) HasConfirmedHeading(p *heading.Page) (confirmed, titled bool) {
	all := digestsOf(p.Lines)
	return m.Certain && slices.ContainsFunc(m.Samples, func(s *Sample) bool {
		return s.HasValues() && containsAll(all, s.Title.Main) &&
			(p.Title == nil || slices.Contains(s.Title.Main, hashOf(p.Title.Key())))
	}), p.Title != nil
}

// findNewHeading finds a line in large type that no sample has. The examples of a form show which of its headings
// vary, so package induction judges those.
func (c *comparison) findNewHeading() []Change {
	if IsForm(c.Type) {
		return nil
	}
	if l := c.newHeadingLine(c.headings, c.Known); l != nil {
		return []Change{c.page.changeAt(NewHeading, l.Row, l.At).about(c.fieldWithRole(doc.RoleDocumentKind))}
	}
	return nil
}

// findOtherTitle finds a title that names a kind of document, and that no sample has. Without outlines, only a large
// title in a text layer counts, because a line in body type may be worded differently each time.
func (c *comparison) findOtherTitle() []Change {
	title := c.headings.Title
	if c.isOtherTitle(title) && (c.outlined != nil || title.IsLarge() && !c.IsScan()) {
		return []Change{c.page.changeAt(OtherTitle, title.Row, title.At)}
	}
	return nil
}

// HasOtherTitle reports whether the document is headed as an invoice, a credit note or the like, unlike all samples in
// its layout.
func (m *Match) HasOtherTitle() bool {
	return m.page != nil && m.isOtherTitle(heading.Read(m.page.text).Title)
}

func (m *Match) isOtherTitle(title *heading.Line) bool {
	if title == nil || title.Kind <= heading.Bill || title.Row.Index >= len(m.page.rows) {
		return false
	}
	samples := slices.Concat(m.Samples, m.Similar)
	if m.IsScan() { // OCR makes another line the title each time
		return m.page.hasNewWord(samples, title.Row, title.At)
	}
	return !slices.ContainsFunc(samples, func(s *Sample) bool { return slices.Contains(s.Title.Lines, hashOf(title.Key())) })
}

// newHeadingLine returns a line in large type that none of the supplier's confirmed documents in this layout has, or
// nil. Scans are not compared, because OCR misreads logos and stamps differently each time.
func (m *Match) newHeadingLine(p *heading.Page, known heading.Known) *heading.Line {
	if m.Supplier == "" && !m.Certain || len(m.Samples) == 0 || m.IsScan() {
		return nil
	}
	for _, l := range p.Large(known) {
		if l.Kind == heading.Unknown && m.page.isInBlock(m.Samples, l.Row, l.At) {
			continue
		}
		if !slices.ContainsFunc(m.Samples, func(s *Sample) bool { return slices.Contains(s.Title.Lines, hashOf(l.Key())) }) {
			return l
		}
	}
	return nil
}

// LacksHeading reports whether each of the supplier's confirmed documents in this layout has a main heading that
// the document does not have.
func (m *Match) LacksHeading(p *heading.Page) bool {
	all := digestsOf(p.Lines)
	return m.Supplier != "" && len(m.Samples) > 0 && !m.IsScan() &&
		!slices.ContainsFunc(m.Samples, func(s *Sample) bool { return containsAll(all, s.Title.Main) })
}
