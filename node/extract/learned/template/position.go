package template

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// This file checks that a supplier stands where it stood on its confirmed documents. A parent company in the footer,
// a predecessor in a note and a customer all print the supplier's name and identifiers too, but elsewhere.

// headerEnd is the lower edge of the letterhead and the addresses, in thousandths of the page width. Text below
// it moves with the length of the table.
const headerEnd = 450

func (n namePlace) isInHeader() bool { return n.Page == 0 && n.Y <= headerEnd }

// isOn reports whether a document with the given cells has the name in about the same place. The buyer's name is
// printed beside or below the seller's, so the tolerance is below the size of an address. A new logo moves the name further,
// but only along its line.
func (n namePlace) isOn(cells map[hash][]rect) bool {
	const tolerance, logoWidth = 80, 180
	return n.isWithin(cells, tolerance, tolerance) || n.isWithin(cells, logoWidth, minLineSize/2)
}

// isWithin reports whether a document with the given cells has the name at most dx and dy away from n.
func (n namePlace) isWithin(cells map[hash][]rect, dx, dy int) bool {
	return len(n.Cells) > 0 && !slices.ContainsFunc(n.Cells, func(c hash) bool { return len(cells[c]) == 0 }) &&
		slices.ContainsFunc(cells[n.Cells[0]], func(at rect) bool {
			return value.Abs(at.x0-n.X) <= dx && (value.Abs(at.y-n.Y) <= dy || min(at.y, n.Y) > headerEnd)
		})
}

// isDisplaced reports whether the supplier's name has left its place on a sample: the header no longer has the
// name, or has new words in one of the name's places. cells are those of p.
func (p *Page) isDisplaced(sample *Sample, cells map[hash][]rect) bool {
	places := slices.DeleteFunc(slices.Clone(sample.Names), func(n namePlace) bool { return !n.isInHeader() })
	if slices.ContainsFunc(places, func(n namePlace) bool { return !n.isWithin(cells, p.line, p.line/2) && p.hasNewNameAt(sample, n) }) {
		return true
	}
	if len(places) == 0 {
		places = sample.Names
	}
	return len(places) > 0 && !slices.ContainsFunc(places, func(n namePlace) bool { return n.isOn(cells) })
}

// hasNewNameAt reports whether a cell begins at the place n on the first page, and has a word that the sample
// lacks. A cell with digits or a final stop is a reference or a sentence, which has only pushed the name down.
func (p *Page) hasNewNameAt(sample *Sample, n namePlace) bool {
	return slices.ContainsFunc(p.rows, func(row *layout.Row) bool {
		return row.Page == p.firstPage() && slices.ContainsFunc(row.Cells, func(cell layout.Span) bool {
			at, text := p.rectOf(row.Page, row.BoxOf(cell)), row.TextOf(cell)
			isName := value.LegalForm.MatchString(text) || !value.HasDigit(text) && strings.TrimRight(text, ".!:") == text
			return value.Abs(at.x0-n.X) <= p.line && value.Abs(at.y-n.Y) <= p.line/2 && isName && p.hasNewWord([]*Sample{sample}, row, cell)
		})
	})
}

// HasNameInPlace reports whether the supplier's name is printed exactly where a sample has it first.
func (m *Match) HasNameInPlace() bool {
	if len(m.Samples) == 0 {
		return false
	}
	cells := m.page.cells(false)
	return slices.ContainsFunc(m.Samples, func(s *Sample) bool {
		return len(s.Names) > 0 && s.Names[0].isWithin(cells, m.page.line, m.page.line/2)
	})
}

// ConfirmsAsSupplier reports whether reviewers confirmed the matched supplier in the place where the document prints
// its name. If isLabelledAsBuyer, they must have done so despite the same label.
func (m *Match) ConfirmsAsSupplier(isLabelledAsBuyer bool) bool {
	return m.HasNameInPlace() && (!isLabelledAsBuyer || slices.ContainsFunc(m.Samples, func(s *Sample) bool { return s.LabelledAsBuyer }))
}

// IsOtherVATID reports whether vatID has replaced the supplier's: no sample has it, and the document lacks a VAT ID of
// each sample. For a sample without VAT IDs, all its identifiers count, unless their list was truncated.
func (m *Match) IsOtherVATID(vatID string) bool {
	mark := MarkOf(vatID)
	return len(m.Samples) > 0 && m.page.identifiers()[mark] && !slices.ContainsFunc(m.Samples, func(s *Sample) bool {
		known := s.VATIDs
		if len(known) == 0 && len(s.Marks) < maxMarks {
			known = s.Marks
		}
		return slices.Contains(known, mark) || !slices.ContainsFunc(known, func(own string) bool { return !m.page.identifiers()[own] })
	})
}

// IsNewText reports whether text has a word that occurs on none of the samples.
func (m *Match) IsNewText(text string) bool {
	return slices.ContainsFunc(strings.Fields(text), func(w string) bool {
		key := hashOf(wordOf(value.Squash(w)))
		return key != 0 && !knows(m.Samples, key)
	})
}

// WithoutIssuer returns m for a document that does not come from the matched supplier.
func (m *Match) WithoutIssuer() *Match {
	return &Match{Similar: m.Similar, Similarity: m.Similarity, set: m.set, page: m.page}
}

// knows reports whether a word occurs on any of the samples.
func knows(samples []*Sample, key hash) bool {
	return slices.ContainsFunc(samples, func(s *Sample) bool {
		i, _ := slices.BinarySearch(s.Words, placedWord(key)<<8)
		_, later := slices.BinarySearch(s.Vocabulary, key)
		return later || i < len(s.Words) && s.Words[i].key() == key
	})
}

// hasNewWord reports whether the tokens at of a row include a word, other than a month, that no sample has.
func (p *Page) hasNewWord(samples []*Sample, row *layout.Row, at layout.Span) bool {
	for k := at.From; k < at.To; k++ {
		if key := p.keys[row.Index][k]; key != 0 && !knows(samples, key) && !value.IsMonth(row.Tokens[k].Squash) {
			return true
		}
	}
	return false
}
