package heading

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// Known describes the text on a page that is known not to be a heading.
type Known struct {
	// Names are the names and addresses of the parties. A logo repeats their words.
	Names []string
	// Boxes are the places of extracted values other than the document's number.
	Boxes []doc.Box
	// HasInvoiceNumber means that a label calls the document's number an invoice number.
	HasInvoiceNumber bool
	// IsLabel reports whether a line is the label of a field or a column. It may be nil.
	IsLabel func(*Line) bool
}

// partyLists are the word lists for the labels and lines of an address block, for the parts of a company's name, and for the
// headings of sections.
var partyLists = []locale.Kind{
	"sellers", "buyers", "other addresses", "address heads", "areas", "trades", "company words", "paid stamps", "payment slips", "section headings",
}

// Explains reports whether l is a name, an address, a value or a label.
func (k Known) Explains(l *Line) bool {
	words := slices.DeleteFunc(wordsOf(l.Row, l.At), func(w word) bool { return w.isNumber || !value.HasLetters(w.text, minWordLetters) })
	named := 0
	for _, w := range words {
		if k.explainsAll([]string{w.text}) || isFromImage(l.Row.Tokens[w.token]) && k.resemblesName(w.text) {
			named++
		}
	}
	return len(l.unknown) == 0 || 2*named > len(words) || slices.ContainsFunc(k.Boxes, l.Box.Overlaps) || k.IsLabel != nil && k.IsLabel(l) ||
		slices.ContainsFunc(partyLists, func(list locale.Kind) bool { return locale.Is(list, l.Text) }) ||
		locale.Has("legal forms", l.Text) || locale.HasPrefix("salutations", l.Text) || l.isAddress()
}

// explainsAll reports whether each of the squashed words is part of a name.
func (k Known) explainsAll(words []string) bool {
	return !slices.ContainsFunc(words, func(w string) bool {
		return !slices.ContainsFunc(k.Names, func(name string) bool { return strings.Contains(value.Squash(name), w) })
	})
}

// resemblesName reports whether a squashed word is a word of a name, apart from a few letters that OCR may have misread.
func (k Known) resemblesName(word string) bool {
	const lettersPerError = 5
	limit := len(word) / lettersPerError
	return slices.ContainsFunc(k.Names, func(name string) bool {
		return slices.ContainsFunc(strings.Fields(name), func(w string) bool { return value.Distance(value.Squash(w), word, limit) <= limit })
	})
}

// withDomains adds the companies, the towns and the web and e-mail domains in rows to the names, because a logo often shows
// the brand or the town only.
func (k Known) withDomains(rows []*layout.Row) Known {
	k.Names = slices.Clone(k.Names)
	const maxNameWords = 6
	for _, row := range rows {
		for _, cell := range row.Cells {
			if text := row.TextOf(cell); cell.To-cell.From <= maxNameWords && (locale.Has("legal forms", text) || isPostcodeLine(text)) {
				k.Names = append(k.Names, text)
			}
		}
		for _, t := range row.Tokens {
			for _, mark := range []string{"@", "www."} {
				if _, domain, ok := strings.Cut(t.Text, mark); ok {
					domain, _, _ = strings.Cut(domain, "/")
					k.Names = append(k.Names, domain)
				}
			}
		}
	}
	return k
}
