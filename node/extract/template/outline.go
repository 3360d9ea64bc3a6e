package template

import (
	"cmp"
	"math/bits"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/types"
	"github.com/recto-edge/recto/node/extract/value"
)

// outline is the text of a document without its values: the labels, headings and sentences that a layout repeats.
type outline struct {
	Pages  int                    `json:"pages"`
	Rows   []outlineRow           `json:"rows,omitempty"`
	Stamps []hash                 `json:"stamps,omitempty"` // the words of stamps, watermarks and annotations, sorted
	Tables map[string]tableSample `json:"tables,omitempty"`
}

// outlineRow is one row of an outline.
type outlineRow struct {
	Cells []outlineCell `json:"cells"`
	// InTable means that the row belongs to an extracted table, and has further text.
	InTable bool `json:"in_table,omitempty"`
}

// outlineCell is one cell of an outline.
type outlineCell struct {
	// Key is the digest of the cell's first words, up to a colon, a number or a value. It is 0 if there are none.
	Key hash `json:"key,omitempty"`
	// Letters and Length describe the same words roughly, so that they are recognised despite OCR errors.
	Letters uint32 `json:"letters,omitempty"`
	Length  int    `json:"length,omitempty"`
	X0      int    `json:"x0"`
	X1      int    `json:"x1"`
	// Prominent means that the cell is printed like a heading.
	Prominent bool `json:"prominent,omitempty"`
	// Heads means that the cell is the label of a value below it.
	Heads bool `json:"heads,omitempty"`

	hasValue bool
	clear    bool // OCR is certain of the words
}

// Limits on the size of an outline.
const (
	maxOutlineRows  = 300
	maxOutlineCells = 16
)

// area is a box on the page with the given index.
type area struct {
	page int
	box  doc.Box
}

func (a area) holds(page int, b doc.Box) bool {
	x, y := (b[0]+b[2])/2, (b[1]+b[3])/2
	return a.page == page && a.box[0] <= x && x <= a.box[2] && a.box[1] <= y && y <= a.box[3]
}

// learnOutline returns the outline of the confirmed document p, whose other parts s already holds. It returns nil for
// a type that does not rely on layouts.
func (p *Page) learnOutline(t doc.Type, s *Sample, tables []doc.Field) *outline {
	if !types.ReliesOnLayouts(t.Name) {
		return nil
	}
	o := p.newOutline(p.valueAreas(t, value.Hints{}, []*Sample{s}), tables)
	for _, table := range tables {
		if len(table.Rows) > 0 {
			o.Tables[table.Name] = newTableSample(table)
		}
	}
	return o
}

// valueAreas returns the places of the values to which the samples point.
func (p *Page) valueAreas(t doc.Type, h value.Hints, samples []*Sample) (out []area) {
	for _, s := range samples {
		for _, spec := range t.Fields {
			for _, x := range p.sight(s, samples, spec, h) {
				out = append(out, area{x.span.page, x.box})
			}
		}
	}
	return out
}

// cellAreas returns the places of the cells of the tables among fs.
func (p *Page) cellAreas(fs []doc.Field) (out []area) {
	indexes := map[int]int{}
	for i, page := range p.text.Pages {
		indexes[cmp.Or(page.Number, i+1)] = i
	}
	for _, f := range fs {
		for _, cell := range slices.Concat(f.Rows...) {
			if cell.Box != nil {
				out = append(out, area{indexes[cell.Page], *cell.Box})
			}
		}
	}
	return out
}

// newOutline returns the outline of the document without the given values, and without the tables among fs.
func (p *Page) newOutline(values []area, fs []doc.Field) *outline {
	o, cells := &outline{Pages: len(p.text.Pages), Tables: map[string]tableSample{}}, p.cellAreas(fs)
	o.Stamps = p.findStampWords()
	for _, row := range p.rows {
		if len(o.Rows) == maxOutlineRows {
			break
		}
		elsewhere := func(a area) bool { return a.page != row.Page || a.box[3] < row.Box[1] || a.box[1] > row.Box[3] }
		inRow := slices.DeleteFunc(slices.Clone(cells), elsewhere)
		next := outlineRow{InTable: slices.ContainsFunc(row.Tokens, func(t layout.Token) bool { return isIn(inRow, row.Page, t.Box) })}
		masked := slices.Concat(inRow, slices.DeleteFunc(slices.Clone(values), elsewhere))
		for _, cell := range row.Cells[:min(len(row.Cells), maxOutlineCells)] {
			if value.HasAlnum(row.TextOf(cell)) {
				next.Cells = append(next.Cells, p.newOutlineCell(row, cell, masked))
			}
		}
		if len(o.Rows) > 0 {
			o.Rows[len(o.Rows)-1].markHeads(next)
		}
		if len(next.Cells) > 0 && (!next.InTable || next.firstKeyed() != nil) {
			o.Rows = append(o.Rows, next)
		}
	}
	return o
}

// findStampWords returns the sorted digests of the words in stamps, watermarks and annotations. On a scan, OCR also takes
// creases and faded lines for stamps, so only a short text in capitals counts that does not repeat the page's words.
func (p *Page) findStampWords() (out []hash) {
	const maxStampWords, minStampLetters = 4, 4
	for _, page := range p.text.Pages {
		for _, overlay := range page.Overlays {
			words := strings.Fields(overlay)
			for _, w := range words {
				key := wordOf(value.Squash(w))
				if key == "" || value.IsMonth(key) {
					continue
				}
				isClean := len(words) <= maxStampWords && value.AllUpper(w) && !value.HasDigit(w) && len(key) >= minStampLetters
				if !isScanned(page) || isClean && !p.hasSimilarWord(key) {
					out = append(out, hashOf(key))
				}
			}
		}
	}
	return sortedSet(out, maxWords)
}

// hasSimilarWord reports whether the document has the squashed word, apart from a few misread letters.
func (p *Page) hasSimilarWord(word string) bool {
	limit := len(word) / 3
	return slices.ContainsFunc(p.rows, func(row *layout.Row) bool {
		return slices.ContainsFunc(row.Tokens, func(t layout.Token) bool { return value.Distance(t.Squash, word, limit) <= limit })
	})
}

func isIn(areas []area, page int, b doc.Box) bool {
	return slices.ContainsFunc(areas, func(a area) bool { return a.holds(page, b) })
}

// newOutlineCell returns a cell of a row without the tokens in the areas of values.
func (p *Page) newOutlineCell(row *layout.Row, cell layout.Span, values []area) outlineCell {
	const large, minClearConfidence, minClearLetters = 1.4, 0.95, 4
	at, text := p.rectOf(row.Page, row.BoxOf(cell)), row.TextOf(cell)
	c, letters, ended, height, confidence := outlineCell{X0: at.x0, X1: at.x1}, "", false, 0, 1.0
	for k := cell.From; k < cell.To; k++ {
		t := row.Tokens[k]
		isValue := isIn(values, row.Page, t.Box)
		c.hasValue = c.hasValue || isValue
		switch {
		case ended:
		case isValue || value.HasDigit(t.Text) || value.IsMonth(t.Squash):
			ended = letters != ""
		default:
			letters, height, confidence = letters+lettersOf(t.Squash), max(height, t.Box.H()), min(confidence, t.Conf)
			ended = letters != "" && strings.HasSuffix(t.Text, ":")
		}
	}
	if len(letters) < minWordBytes {
		return c
	}
	for _, r := range letters {
		c.Letters |= 1 << (value.FoldLookalike(r) % 32)
	}
	c.Key, c.Length, c.clear = hashOf(letters), len(letters), len(letters) >= minClearLetters && confidence >= minClearConfidence
	c.Prominent = float64(height) >= large*float64(p.text.Heights[row.Page]) ||
		!p.isScan() && len(row.Cells) == 1 && value.AllUpper(text) && !value.HasDigit(text)
	return c
}

// markHeads marks the cells of r that are the labels of values in the row below.
func (r outlineRow) markHeads(below outlineRow) {
	for k, v := range below.Cells {
		if !v.hasValue || v.Key != 0 || k > 0 && below.Cells[k-1].Key != 0 && !below.InTable {
			continue
		}
		for i, c := range r.Cells {
			r.Cells[i].Heads = c.Heads || c.Key != 0 && c.overlaps(v, 0)
		}
	}
}

// firstKeyed returns the first cell of r that has words, or nil.
func (r outlineRow) firstKeyed() *outlineCell {
	if i := slices.IndexFunc(r.Cells, func(c outlineCell) bool { return c.Key != 0 }); i >= 0 {
		return &r.Cells[i]
	}
	return nil
}

// joined returns the words of all cells of r as one cell, because OCR divides a row differently each time.
func (r outlineRow) joined() (all outlineCell) {
	for _, c := range r.Cells {
		all.Letters, all.Length = all.Letters|c.Letters, all.Length+c.Length
	}
	return all
}

func (c outlineCell) overlaps(other outlineCell, tolerance int) bool {
	return c.X0 < other.X1+tolerance && other.X0 < c.X1+tolerance
}

// resembles reports whether the words of two cells may be the same apart from OCR errors.
func (c outlineCell) resembles(other outlineCell) bool {
	const lettersPerError = 5
	errors := min(c.Length, other.Length) / lettersPerError
	return errors > 0 && value.Abs(c.Length-other.Length) <= min(errors, 3) && bits.OnesCount32(c.Letters^other.Letters) <= 2
}
