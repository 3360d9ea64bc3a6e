package classify

import (
	"iter"
	"math"
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/detect/linear"
)

// featurePages is the number of pages used for classification, counted from the first page with text. Later pages
// hold terms and tables.
const featurePages = 2

// features holds the words and layout properties of a document from which the classifier determines the document's
// type.
type features struct {
	// l is the document's text, arranged in rows and cells.
	l      *layout.Text
	rows   []*layout.Row   // rows of the pages used
	words  map[string]bool // normalised words and word pairs
	text   string          // all words in order, each surrounded by spaces
	glued  string          // text without spaces inside rows, since OCR drops spaces
	starts map[string]bool // the first word of every cell, its first two words, and so on
	titles map[string]bool // short cells in the top half of the first page

	trigrams  [1 << trigramBits]bool // of text; they rule out most phrases without a search
	zoneLines float64                // machine-readable zone lines on all pages, at most 2
}

// extractFeatures computes the classifier's features from the text of a document.
func extractFeatures(l *layout.Text) *features {
	s := &features{l: l, words: map[string]bool{}, starts: map[string]bool{}, titles: map[string]bool{}, zoneLines: min(mrzLines(l), 2)}
	var text, glued strings.Builder
	text.WriteByte(' ')
	for _, r := range l.Rows {
		first := l.Rows[0].Page
		if r.Page >= first+featurePages {
			break
		}
		s.rows = append(s.rows, r)
		before := ""
		for _, w := range wordsOfRow(r) {
			w = value.Squash(w)
			text.WriteString(w + " ")
			glued.WriteString(w)
			if !isFeatureWord(w) {
				before = ""
				continue
			}
			s.words[w] = true
			if before != "" {
				s.words[before+" "+w] = true
			}
			before = w
		}
		glued.WriteByte(' ')
		top := r.Page == first && r.Box[3] < l.Pages[first].Height/2
		for _, c := range r.Cells {
			start := normalisePhrase(r.TextOf(layout.Span{From: c.From, To: min(c.To, c.From+labelWords)}))
			for end := 1; end < len(start); end++ {
				if start[end] == ' ' {
					s.starts[start[:end+1]] = true
				}
			}
			if top && c.To-c.From <= labelWords {
				s.titles[start] = true
			}
		}
	}
	s.text, s.glued = text.String(), glued.String()
	for t := range trigramsOf(s.text) {
		s.trigrams[t] = true
	}
	return s
}

// wordsOfRow returns the words of r. It splits the tokens, which also separate words that are printed without a space.
func wordsOfRow(r *layout.Row) (out []string) {
	for _, t := range r.Tokens {
		out = slices.AppendSeq(out, strings.FieldsFuncSeq(t.Text, isWordSeparator))
	}
	return out
}

func isWordSeparator(r rune) bool { return !unicode.IsLetter(r) && !value.IsDigit(r) }

// labelWords is the maximum number of words in a label or title.
const labelWords = 5

// isFeatureWord reports whether w can indicate a document's type. Single letters and words with digits only
// identify an individual document.
func isFeatureWord(w string) bool {
	return len(w) >= 2 && strings.IndexFunc(w, func(r rune) bool { return !unicode.IsLetter(r) }) < 0
}

// normalisePhrase returns the words of s normalised by value.Squash, each surrounded by single spaces, as in " net
// total ". It returns "" if s has no words.
func normalisePhrase(s string) string {
	var b strings.Builder
	for _, w := range strings.FieldsFunc(s, isWordSeparator) {
		if w = value.Squash(w); w != "" {
			b.WriteByte(' ')
			b.WriteString(w)
		}
	}
	if b.Len() == 0 {
		return ""
	}
	return b.String() + " "
}

const trigramBits = 15

// trigramsOf yields a hash of each run of three bytes in s, ignoring spaces.
func trigramsOf(s string) iter.Seq[uint32] {
	return func(yield func(uint32) bool) {
		var last uint32
		for i := range len(s) {
			if s[i] == ' ' {
				continue
			}
			if last = (last<<8 | uint32(s[i])) & 0xffffff; last > 0xffff && !yield(last*0x9e3779b1>>(32-trigramBits)) {
				return
			}
		}
	}
}

// containsPhrase reports whether a normalised phrase occurs in the document. A phrase that is long enough to be
// unambiguous also matches without its spaces.
func (s *features) containsPhrase(phrase string) bool {
	if phrase == "" {
		return false
	}
	for t := range trigramsOf(phrase) {
		if !s.trigrams[t] {
			return false
		}
	}
	if strings.Contains(s.text, phrase) {
		return true
	}
	spaces := strings.Count(phrase, " ")
	return len(phrase)-spaces >= 9 && spaces > 2 && strings.Contains(s.glued, strings.ReplaceAll(phrase, " ", ""))
}

// shapeNames names the values that shapeFeatures returns, in order.
var shapeNames = []string{
	"narrow", "row_chars", "words", "words_a_row", "prose_rows", "amount_rows", "amounts", "amount_words",
	"digit_words", "tall", "sheet", "pages", "cells_a_row", "label_rows", "percent", "bank", "till", "zone",
}

// shapeFeatures returns the language-independent layout features of the document, each roughly in 0..1.
func (s *features) shapeFeatures() []float64 {
	tall := usualSheet
	if len(s.l.Pages) > 0 && s.l.Pages[0].Width > 0 {
		tall = float64(s.l.Pages[0].Height) / float64(s.l.Pages[0].Width)
	}
	var widest, words, prose, amountRows, amounts, digits, cells, labels, percent float64
	for _, r := range s.rows {
		widest = max(widest, float64(r.Box.W())/float64(s.l.Heights[r.Page]))
		words += float64(len(r.Tokens))
		cells += float64(len(r.Cells))
		found := float64(len(value.CentsForm.FindAllString(r.Text, -1)))
		amounts += found
		amountRows += linear.Flag(found > 0)
		for _, t := range r.Tokens {
			digits += linear.Flag(strings.ContainsFunc(t.Text, value.IsDigit))
		}
		prose += linear.Flag(len(r.Tokens) >= 8 && len(r.Cells) <= 2 && !strings.ContainsFunc(r.Text, value.IsDigit))
		labels += linear.Flag(strings.Contains(r.Text, ":"))
		percent += linear.Flag(strings.Contains(r.Text, "%"))
	}
	n, words, roll := float64(max(len(s.rows), 1)), max(words, 1), linear.Flag(isNarrowColumn(s.l))
	return []float64{
		roll, min(widest/100, linear.Cap), math.Log1p(words) / 6, min(words/n/10, linear.Cap), prose / n, amountRows / n,
		math.Log1p(amounts) / 4, amounts / words, digits / words, min(tall/3, longRoll), linear.Flag(tall > lowSheet && tall < highSheet),
		math.Log1p(float64(len(s.l.Pages))) / 2, min(cells/n/4, linear.Cap), labels / n, math.Log1p(percent) / 2,
		linear.Flag(s.containsPhrase(" iban ") || s.containsPhrase(" bic ")), roll * min(amounts/4, 1), s.zoneLines / 2,
	}
}

// Page aspect ratios (height to width).
const (
	lowSheet, usualSheet, highSheet = 1.25, 1.4, 1.6 // from Letter to just below Legal; A4 is the default
	longRoll                        = 1.2            // cap on a third of the ratio, for long till rolls
	lowestRoll                      = 0.8            // minimum for the printed area of a till roll
)

// mrzLines counts the rows that have the length and the characters of a machine-readable zone.
func mrzLines(l *layout.Text) (n float64) {
	for _, r := range l.Rows {
		if strings.Count(r.Text, "<") >= 3 {
			s := strings.Join(strings.Fields(strings.ReplaceAll(r.Text, "«", "<")), "")
			n += linear.Flag(len(s) >= 28 && len(s) <= 46 && strings.Trim(s, "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789<") == "")
		}
	}
	return n
}

// isNarrowColumn reports whether the text of the first page forms one narrow column, as on a receipt, regardless
// of the page size.
func isNarrowColumn(l *layout.Text) bool {
	var b doc.Box
	widest := 0
	for _, r := range l.Rows {
		if r.Page == 0 {
			b = b.Union(r.Box)
			widest = max(widest, r.Box.W())
		}
	}
	return !b.Empty() && widest < 45*l.Heights[0] && float64(b.H()) > lowestRoll*float64(b.W())
}
