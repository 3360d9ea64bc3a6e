// Package template learns the layout of a supplier's documents from confirmed values, and reads later documents
// in the same layout. It works on words and their boxes, in any language and number format.
//
// Learn turns one confirmed document into a Sample, which depends on no other document. A Set indexes samples,
// Set.Match finds those that share a page's supplier and layout, and Match.ReadValues lets them vote on each field.
// Match.Compare finds the changes from them. A template is therefore never stored: it is the few newest samples that
// match, and the order in which samples were added has no effect.
package template

import (
	"cmp"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/locate"
)

// Limits on the part of a document that templates examine.
const (
	maxRows      = 2000
	maxRowTokens = 200
	minLineSize  = 12 // thousandths of the page width
)

// hash is a 24-bit digest of a text. Samples store digests in place of words. The zero value means no text.
type hash uint32

// hashOf returns the FNV-1a digest of s, folded to 24 bits.
func hashOf(s string) hash {
	if s == "" {
		return 0
	}
	h := uint32(2166136261)
	for i := range len(s) {
		h = (h ^ uint32(s[i])) * 16777619
	}
	return hash(max(1, (h>>24^h)&0xffffff))
}

// rect is a position on a page, in thousandths of the page width. y is the vertical centre.
type rect struct{ page, x0, x1, y, height int }

// word is a token that can be part of a layout's fixed text.
type word struct {
	rect
	key hash
}

// Page is a document prepared for matching and reading. It is not safe for concurrent use.
type Page struct {
	text  *layout.Text
	rows  []*layout.Row
	index *locate.Index // of rows
	keys  [][]hash      // by row and token; 0 for a token that is not a word
	words []word
	byKey map[hash][]word
	line  int // tolerance of positions: the height of a line

	slopes     map[int]float64       // by page; see findSlopes
	alignments map[*Sample]alignment // results of alignmentOf

	spans    [spanKinds]*spanList   // found on first use
	mentions []mention              // found on first use; see findMentions
	marks    map[string]bool        // found on first use; see identifiers
	names    map[string]bool        // results of printsName
	amounts  map[int64][]occurrence // results of findAmount

	// IdentifiesIssuer reports whether a sample's identifier, in the form of MarkOf, counts as evidence for the
	// sample's supplier. If it is nil, all identifiers count.
	IdentifiesIssuer func(mark, supplier string) bool
}

// NewPage prepares the arranged text of a document.
func NewPage(text *layout.Text) *Page {
	p := &Page{text: text, rows: text.Rows[:min(len(text.Rows), maxRows)], byKey: map[hash][]word{}, names: map[string]bool{}, line: minLineSize}
	p.slopes, p.alignments, p.amounts = findSlopes(text, p.rows), map[*Sample]alignment{}, map[int64][]occurrence{}
	p.keys, p.index = make([][]hash, len(p.rows)), locate.New(&layout.Text{Pages: text.Pages, Rows: p.rows}, value.Hints{})
	for i, row := range p.rows {
		p.keys[i] = make([]hash, len(row.Tokens))
		for k, t := range row.Tokens[:min(len(row.Tokens), maxRowTokens)] {
			if key := hashOf(wordOf(t.Squash)); key != 0 {
				w := word{p.rectOf(row.Page, t.Box), key}
				p.keys[i][k], p.words, p.byKey[key] = key, append(p.words, w), append(p.byKey[key], w)
			}
		}
	}
	if len(p.rows) > 0 {
		first := p.rows[0].Page
		p.line = max(minLineSize, p.rectOf(first, doc.Box{0, 0, 0, text.Heights[first]}).height)
	}
	return p
}

// isScan reports whether the first page was read by OCR. A scanned enclosure does not make a document a scan.
func (p *Page) isScan() bool { return len(p.rows) > 0 && isScanned(p.text.Pages[p.firstPage()]) }

// minWordBytes is the length of the shortest word: three Latin letters, or one Chinese character.
const minWordBytes = 3

// wordOf returns the letters of a normalised token, or "" if the token is too short or mostly digits.
func wordOf(squashed string) string {
	letters := lettersOf(squashed)
	if len(letters) < minWordBytes || 2*len(letters) <= len(squashed) {
		return ""
	}
	return letters
}

func lettersOf(s string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsLetter(r) {
			return r
		}
		return -1
	}, s)
}

// defaultWidth is assumed for a page without a size: A4 at 150 dpi.
const defaultWidth = 1240

func (p *Page) rectOf(page int, b doc.Box) rect {
	width := cmp.Or(max(0, p.text.Pages[page].Width), defaultWidth)
	b = p.straighten(page, b)
	return rect{page, b[0] * 1000 / width, b[2] * 1000 / width, (b[1] + b[3]) * 500 / width, b.H() * 1000 / width}
}

// firstPage returns the index of the first page that has text.
func (p *Page) firstPage() int {
	if len(p.rows) == 0 {
		return 0
	}
	return p.rows[0].Page
}

// maxLabelWords is the number of words that make up a label.
const maxLabelWords = 3

// labelBefore returns the digest of the last words to the left of a token, all from one cell, or 0.
func (p *Page) labelBefore(row *layout.Row, token int) hash {
	var label hash
	cell, n := -1, 0
	for k := token - 1; k >= 0 && n < maxLabelWords; k-- {
		key := p.keys[row.Index][k]
		if key == 0 {
			continue
		}
		if cell >= 0 && row.Tokens[k].Cell != cell {
			break
		}
		cell, n, label = row.Tokens[k].Cell, n+1, (label*31+key)&0xffffff
	}
	return label
}

// cellKey returns the digest of the letters in a cell.
func cellKey(row *layout.Row, cell layout.Span) hash {
	var letters strings.Builder
	for _, t := range row.Tokens[cell.From:cell.To] {
		letters.WriteString(lettersOf(t.Squash))
	}
	return hashOf(letters.String())
}

// minMarkDigits is the length of the shortest number that can identify a supplier.
const minMarkDigits = 6

// identifiers returns the set of long numbers and e-mail addresses in the document, in the form of MarkOf. A
// number that is printed in groups is included both whole and by group.
func (p *Page) identifiers() map[string]bool {
	if p.marks != nil {
		return p.marks
	}
	p.marks = map[string]bool{}
	const maxGroups = 8
	for _, row := range p.rows {
		tokens := row.Tokens[:min(len(row.Tokens), maxRowTokens)]
		for i, t := range tokens {
			if strings.Contains(t.Text, "@") {
				p.marks[MarkOf(t.Text)] = true
			}
			digits := ""
			for _, next := range tokens[i:min(len(tokens), i+maxGroups)] {
				more := digitsOf(next.Squash)
				if more == "" || next.Cell != t.Cell {
					break
				}
				digits += more
				p.marks[MarkOf(digits)] = true
			}
		}
	}
	delete(p.marks, "")
	return p.marks
}

// maxMarkDigits is the number of final digits that are compared, which omits the country prefix of a phone number.
const maxMarkDigits = 9

// MarkOf normalises an identifier of a supplier, such as a VAT ID, registration number, account, phone number or
// e-mail address. It returns "" if the text is too short to identify anyone.
func MarkOf(text string) string {
	if _, domain, ok := strings.Cut(text, "@"); ok {
		return value.Squash(text[strings.LastIndexAny(text[:len(text)-len(domain)], ": ")+1:])
	}
	digits := digitsOf(text)
	if len(digits) < minMarkDigits {
		return ""
	}
	return digits[max(0, len(digits)-maxMarkDigits):]
}

func digitsOf(s string) string {
	return strings.Map(func(r rune) rune {
		if value.IsDigit(r) {
			return r
		}
		return -1
	}, s)
}
