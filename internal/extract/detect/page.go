package detect

import (
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/internal/extract/core/layout"
	"github.com/recto-edge/recto/internal/extract/core/locale"
	"github.com/recto-edge/recto/internal/extract/structure/heading"
	"github.com/recto-edge/recto/node/doc"
)

// Page is what one page says about its document. Detection reads the first page in this way, and splitting every page.
type Page struct {
	Text     *layout.Text
	Headings *heading.Page
	// Title is the prominent line that names an invoice, a credit note or a bill, or nil.
	Title *heading.Line
	// Position is the printed page number.
	Position Position
}

// ReadPage returns what p says about its document.
func ReadPage(p doc.Page) *Page {
	text := arrange([]doc.Page{p})
	page := &Page{Text: text, Headings: heading.Read(text), Position: ReadPosition(p)}
	if title := page.Headings.Title; title != nil && title.IsProminent() {
		page.Title = title
	}
	return page
}

// IsAppendix reports whether the page is headed as an annex, terms, a timesheet or the like.
func (p *Page) IsAppendix() bool {
	return slices.ContainsFunc(p.Headings.Lines, func(l *heading.Line) bool {
		return locale.Has("appendices", l.Text) && (p.Title == nil || l.Size > p.Title.Size || l == p.Title)
	})
}

// IsLast reports whether the page is numbered as the last one, such as "page 2 of 2". A bare "2/2" counts also if it
// shares its line with other text, as in a footer or a table of the document's details.
func (p *Page) IsLast() bool {
	if p.Position.Of > 0 {
		return p.Position.Number == p.Position.Of
	}
	return slices.ContainsFunc(p.Text.Rows, func(row *layout.Row) bool {
		return slices.ContainsFunc(row.Cells, func(cell layout.Span) bool {
			m := bareOf.FindStringSubmatch(row.TextOf(cell))
			return m != nil && m[1] == m[2]
		})
	})
}

// Position is a printed page number, such as "page 2 of 3". A part that is not printed is 0.
type Position struct {
	Number, Of int
	text       string
}

var (
	pageOf = locale.NewPattern(`(?i)(?:{pages-}|\b[ps]\.)\s*:?\s*(?:{-numbers-}\.?\s*)?(\d{1,3})(?:\s*(?:/|{-page of-})\s*(\d{1,3}))?\b`)
	bareOf = locale.NewPattern(`^\W*(\d{1,3})(?:\.?\s*(?i:{-pages-})[,，]?)?\s*(?:/|{-page of-})\s*(\d{1,3})(?:\.?\s*(?i:{-pages-}))?\W*$`)
)

// ReadPosition returns the last page number on p. A number with a page count takes precedence.
func ReadPosition(p doc.Page) (at Position) {
	for _, line := range Lines(p) {
		m := pageOf.FindStringSubmatch(line)
		if m == nil {
			m = bareOf.FindStringSubmatch(strings.TrimSpace(line))
		}
		if m == nil {
			continue
		}
		number, _ := strconv.Atoi(m[1]) // the patterns admit only small numbers
		of, _ := strconv.Atoi(m[2])     // 0 if absent
		if number > 0 && (number <= of || of == 0 && at.Of == 0) {
			at = Position{number, of, m[0]}
		}
	}
	return at
}

// Lines returns the lines of p as its text layer or OCR found them, in the order of their first words.
func Lines(p doc.Page) []string {
	var words [][]string
	index := map[int]int{}
	for _, w := range p.Words {
		i, ok := index[w.Line]
		if !ok {
			i, index[w.Line] = len(words), len(words)
			words = append(words, nil)
		}
		words[i] = append(words[i], w.Text)
	}
	lines := make([]string, len(words))
	for i, line := range words {
		lines[i] = strings.Join(line, " ")
	}
	return lines
}
