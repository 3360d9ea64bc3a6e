package forms

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// postcodeAndTown matches the end of an address: "76185 Karlsruhe", "Leeds LS9 8AB" or "Austin, TX 78701".
var postcodeAndTown = regexp.MustCompile(`\b\d{4,5} \p{Lu}|\b[A-Z]{1,2}\d[A-Z\d]? \d[A-Z]{2}\b|\b[A-Z]{2} \d{5}\b`)

// addressLines is the number of lines below a company's name in which its postcode is expected.
const addressLines = 2

// guessHeading returns the heading of a document of unknown type, or "". It prefers a smaller heading to the name in
// a letterhead, which as a keyword would also match the company's other documents.
func (f *pairFinder) guessHeading() string {
	if named := f.namedHeading(); named != "" {
		return named
	}
	const maxWordLength = 40 // a longer word is the text of a barcode font
	isTitle := func(l line) bool {
		return value.HasLetters(l.text(), minStemLen) && len(l.text()) <= maxTitleLength &&
			!slices.ContainsFunc(strings.Fields(l.text()), func(w string) bool { return len([]rune(w)) > maxWordLength })
	}
	heading := largestHeading(f.text, func(l line) bool {
		return isTitle(l) && !f.used[l] && !f.isLetterhead(l) && float64(l.box().H()) >= float64(f.text.Heights[l.row.Page])
	})
	return cmp.Or(heading, largestHeading(f.text, isTitle))
}

// documentNoun matches a word that names a kind of document, also at the end of a compound.
var documentNoun = regexp.MustCompile(`(?i)\b(certificate|report|statement|notice|note|order|ticket|permit|form|circular|bulletin|list|sheet|slip|` +
	`schedule|summary|record|confirmation|declaration|application|request|advice|licen[cs]e|policy|agreement|voucher|rates|status|` +
	`\pL*(schein|bericht|bescheinigung|bescheid|protokoll|zeugnis|nachweis|antrag|auftrag|abrechnung|meldung|bestätigung)|` +
	`certificat|attestation|rapport|bordereau|fiche|avis|certificado|informe|boletín|boletim|relatório|certificato|rapporto|prospetto|bollettino)(\s|$)`)

const (
	maxHeadingWords = 10
	maxPairsAbove   = 4   // as in a letterhead; a heading below more pairs is probably that of a section
	minHeadingSize  = 1.3 // word heights that distinguish a heading from a label with a value beside it
)

// namedHeading returns the largest text in the top half of the first page that names a kind of document, or "".
// The text ends before its first figure, which differs between documents.
func (f *pairFinder) namedHeading() string {
	best, size := "", 0.0
	for _, row := range f.text.Rows {
		isInBody := len(f.pairs) > maxPairsAbove && f.pairs[maxPairsAbove].label[0].row.Index < row.Index
		if isInBody || row.Page != f.text.Rows[0].Page || row.Box[1] > f.text.Pages[row.Page].Height/2 {
			break
		}
		for _, cell := range row.Cells {
			whole := line{row, cell}
			words := strings.Fields(whole.text())
			if i := slices.IndexFunc(words, value.HasDigit); i >= 0 {
				words = words[:i]
			}
			text, height := strings.Join(words, " "), f.capHeight(whole)
			isLabel := strings.Contains(text, ":") || f.used[whole] && height < minHeadingSize*float64(f.text.Heights[row.Page])
			isSentence := len(words) > maxHeadingWords || startsLowerCase(whole) || strings.HasSuffix(whole.text(), ".")
			if height > size && !isLabel && !isSentence && len(text) <= maxTitleLength && documentNoun.MatchString(text) && !value.LegalForm.MatchString(text) {
				best, size = text, height
			}
		}
	}
	return best
}

// isLetterhead reports whether l has a legal form, or an address directly below it.
func (f *pairFinder) isLetterhead(l line) bool {
	bottom := l.box()[3]
	for _, row := range f.text.Below(l.row, addressLines) {
		for _, cell := range cellsUnder(row, l.box()) {
			if below := (line{row, cell}); below.box()[1]-bottom <= f.text.Heights[row.Page] && !f.used[below] {
				if bottom = below.box()[3]; postcodeAndTown.MatchString(below.text()) {
					return true
				}
			}
		}
	}
	return value.LegalForm.MatchString(l.text())
}

// largestHeading returns the largest short text in the top half of the first page for which fits reports true, or "".
func largestHeading(text *layout.Text, fits func(line) bool) string {
	best, maxHeight := "", 0
	for _, rw := range text.Rows {
		if rw.Page != text.Rows[0].Page || rw.Box[1] > text.Pages[rw.Page].Height/2 {
			break
		}
		for _, cell := range rw.Cells {
			cellText := rw.TextOf(cell)
			if h := rw.BoxOf(cell).H(); h > maxHeight && fits(line{rw, cell}) && cell.To-cell.From <= maxLabelWords && !value.HasDigit(cellText) {
				best, maxHeight = cellText, h
			}
		}
	}
	return best
}
