// Package pagenumber reads printed page numbers, such as "Page 2 of 3". Their wordings are locale data.
package pagenumber

import (
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/locale"
)

// Position is a printed page number, such as "page 2 of 3". A part that is not printed is 0.
type Position struct {
	Number, Of int
	// Text is the number with its label, as printed.
	Text string
}

var (
	pageOf = locale.NewPattern(`(?i)(?:{pages-}|\b[ps]\.)\s*:?\s*(?:{-numbers-}\.?\s*)?(\d{1,3})(?:\s*(?:/|{-page of-})\s*(\d{1,3}))?\b`)
	bareOf = locale.NewPattern(`^\W*(\d{1,3})(?:\.?\s*(?i:{-pages-})[,，]?)?\s*(?:/|{-page of-})\s*(\d{1,3})(?:\.?\s*(?i:{-pages-}))?\W*$`)
)

// Read returns the last page number on p. A number with a page count takes precedence.
func Read(p doc.Page) (at Position) {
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

// IsLast reports whether cell consists of the number of a last page, such as "2/2".
func IsLast(cell string) bool {
	m := bareOf.FindStringSubmatch(cell)
	return m != nil && m[1] == m[2]
}
