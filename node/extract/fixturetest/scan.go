package fixturetest

import (
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// Scan is like Lines for a page with the measurements of OCR, which a word states in its prefix: "~" for handwriting,
// "?" for a weak character, and "=" for a stroke through the word. A run of "#" is ink that OCR could not read.
func Scan(lines ...string) doc.Reading {
	r := Lines(lines...)
	p := &r.Pages[0]
	words := p.Words
	p.Words = nil
	for _, w := range words {
		if strings.Trim(w.Text, "#") == "" {
			p.Ink = append(p.Ink, w.Box)
			continue
		}
		text := strings.TrimLeft(w.Text, "~?=")
		marks := strings.TrimSuffix(w.Text, text)
		w.Text, w.Handwritten, w.Struck = text, strings.Contains(marks, "~"), strings.Contains(marks, "=")
		switch isWeak := strings.Contains(marks, "?"); {
		case isWeak && w.Handwritten:
			w.Weakest = 0.95
		case isWeak:
			w.Weakest = 0.7
		case w.Handwritten:
			w.Weakest = 0.99
		default:
			w.Weakest = 0.85
		}
		p.Words = append(p.Words, w)
	}
	return r
}
