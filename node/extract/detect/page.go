package detect

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/structure/heading"
	"github.com/recto-edge/recto/node/extract/structure/pagenumber"
)

// Page is what one page says about its document. Detection reads the first page in this way, and splitting every page.
type Page struct {
	Text     *layout.Text
	Headings *heading.Page
	// Title is the prominent line that names an invoice, a credit note or a bill, or nil.
	Title *heading.Line
	// Position is the printed page number.
	Position pagenumber.Position
}

// ReadPage returns what p says about its document.
func ReadPage(p doc.Page) *Page {
	text := arrange([]doc.Page{p})
	page := &Page{Text: text, Headings: heading.Read(text), Position: pagenumber.Read(p)}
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

// IsHeadedAsAny reports whether a heading of the page names one of the types that are recognised by their title.
func (p *Page) IsHeadedAsAny(all []doc.Type) bool {
	return len(slices.DeleteFunc(findTypeHeadings(all, p.Headings, p.Headings.Candidates()), typeHeading.isPartial)) > 0
}

// HasKeywordTitle reports whether the page begins with a line in large type that has a keyword of one of the types, as
// "Service agreement" does. That suggests a first page, but not its type.
func (p *Page) HasKeywordTitle(all []doc.Type) bool {
	const titleRows = 3
	return slices.ContainsFunc(p.Headings.Lines, func(l *heading.Line) bool {
		isAtTop := slices.ContainsFunc(p.Text.Rows[:min(titleRows, len(p.Text.Rows))], func(row *layout.Row) bool { return row.Text == l.Text })
		if !l.IsLarge() || !isAtTop {
			return false
		}
		words := strings.Fields(strings.ToLower(l.Text))
		return slices.ContainsFunc(all, func(t doc.Type) bool {
			return slices.ContainsFunc(t.Keywords, func(keyword string) bool { return slices.Contains(words, strings.ToLower(keyword)) })
		})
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
			return pagenumber.IsLast(row.TextOf(cell))
		})
	})
}
