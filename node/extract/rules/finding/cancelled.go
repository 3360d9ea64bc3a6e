package finding

import (
	"maps"
	"regexp"
	"slices"
	"strings"
	"sync"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
)

const (
	stampSize      = 1.5 // times the usual text height
	maxClauseWords = 24
	maxWordLength  = 24 // letters of the longest word or phrase in a vocabulary
	proseWords     = 6  // a line with this many words may continue on the next line
	lettersPerSlip = 8  // OCR may misread one in this many letters of a stamp
)

// vocabulary is a set of words and phrases, normalised by value.Squash so that case, spaces and punctuation do not
// matter.
type vocabulary map[string]bool

// cancellations holds the words for a cancellation that count in every country.
var cancellations = sync.OnceValue(func() vocabulary { return vocabulary{}.add(locale.Words("cancellations")) })

// add inserts words into v, also with umlauts spelled as ae, oe and ue, and returns v.
func (v vocabulary) add(words []string) vocabulary {
	for _, w := range words {
		v[value.Squash(w)] = true
		v[value.Squash(umlauts.Replace(w))] = true
	}
	return v
}

var umlauts = strings.NewReplacer("ä", "ae", "ö", "oe", "ü", "ue")

// longest finds the longest phrase of the vocabulary at the start of words. It returns the number of words in that
// phrase, or 0 if no phrase matches. Words are concatenated before the lookup, so letter-spaced text such as "V O
// I D" matches too.
func (v vocabulary) longest(words []string) (n int) {
	joined := ""
	for i, w := range words {
		if joined += w; len(joined) > 2*maxWordLength {
			break
		}
		if v[joined] {
			n = i + 1
		}
	}
	return n
}

// companions are the words that may accompany the word for "cancelled" on a stamp or in a note.
var companions = sync.OnceValue(func() vocabulary {
	v := vocabulary{}
	for _, k := range []locale.Kind{"cancellation context", "invoices", "numbers"} {
		v.add(locale.Words(k))
	}
	return v
})

// stampReader recognises the text of a cancellation stamp or note on one document. markers holds the words for
// "cancelled".
type stampReader struct {
	markers vocabulary
	number  string // the document's own number, without case, spaces or punctuation
}

// cancellation returns the stamp or note that cancels the document, or "".
func (d document) cancellation() string {
	s := stampReader{maps.Clone(cancellations()), value.Squash(d.field(doc.FactFields("number")...))}
	country, currency := d.field("seller_country"), d.result.Facts().Currency
	for _, e := range locale.All() {
		if words := e.Words["local cancellations"]; len(words) > 0 && (e.Code == country || len(e.Currencies) > 0 && e.Currencies[0].Code == currency) {
			s.markers.add(words)
		}
	}
	for _, r := range d.Rows {
		if text := d.cancellingText(r, s); text != "" {
			return text
		}
	}
	overlays := d.result.Values("notes")
	for _, p := range d.Pages {
		overlays = append(overlays, p.Overlays...)
	}
	for _, text := range overlays {
		if s.cancels(text, true) {
			return text
		}
	}
	return ""
}

// cancellingText returns the text in row r that marks the document as cancelled, such as a large "VOID", or "" if
// there is none.
func (d document) cancellingText(r *layout.Row, s stampReader) string {
	for from := 0; from < len(r.Tokens); from++ { // large text counts wherever it is, even across a table
		to := from
		for to < len(r.Tokens) && d.size(r, r.Tokens[to].Box) >= stampSize {
			to++
		}
		if text := r.TextOf(layout.Span{From: from, To: to}); to > from && s.cancels(text, true) && !d.partOfTitle(r, from, to) {
			return text
		}
		from = to
	}
	if r.Page > 0 && r.Page < len(d.Pages)-1 {
		return ""
	}
	for i, cell := range r.Cells {
		text := r.TextOf(cell)
		if !s.cancels(text, false) || strings.HasSuffix(text, ":") || i+1 < len(r.Cells) && locale.Is("denials", r.TextOf(r.Cells[i+1])) {
			continue
		}
		status := i > 0 && locale.Is("cancellation context", r.TextOf(r.Cells[i-1])) && !hasAmount(r)
		if status || !d.continuesProse(r, cell) && (locale.Has("invoices", text) && !hasAmount(r) || !d.inTable(r)) {
			return text
		}
	}
	return ""
}

// partOfTitle reports whether the words [from, to) of row r are only part of a longer title. This is the case if
// an adjacent word in the same cell is at least two thirds as tall.
func (d document) partOfTitle(r *layout.Row, from, to int) bool {
	height := r.BoxOf(layout.Span{From: from, To: to}).H()
	similar := func(i, beside int) bool {
		return i >= 0 && i < len(r.Tokens) && r.Tokens[i].Cell == r.Tokens[beside].Cell && 3*r.Tokens[i].Box.H() >= 2*height
	}
	return similar(from-1, from) || similar(to, to-1)
}

// inTable reports whether a row belongs to a table of amounts, where "cancelled" describes a line item.
func (d document) inTable(r *layout.Row) bool {
	near := func(from, to int) bool {
		return slices.ContainsFunc(d.Rows[max(0, from):min(len(d.Rows), to)], func(o *layout.Row) bool {
			return o.Page == r.Page && hasAmount(o)
		})
	}
	const columns = 4
	above, below := near(r.Index-3, r.Index), near(r.Index+1, r.Index+4)
	return hasAmount(r) || above && below || len(r.Cells) >= columns && below
}

// continuesProse reports whether a cell is the rest of a sentence that begins on the line above.
func (d document) continuesProse(r *layout.Row, cell layout.Span) bool {
	if r.Index == 0 || d.Rows[r.Index-1].Page != r.Page {
		return false
	}
	above, box := d.Rows[r.Index-1], r.BoxOf(cell)
	return box[1]-above.Box[3] < box.H()+d.Heights[r.Page]/2 && slices.ContainsFunc(above.Cells, func(c layout.Span) bool {
		text := []rune(above.TextOf(c))
		last := text[len(text)-1]
		return c.To-c.From >= proseWords && layout.InColumn(above.BoxOf(c), box) && (unicode.IsLetter(last) || last == ',')
	})
}

var (
	clauseEnd = regexp.MustCompile(`[!;,\n\r(–—]|\.\s|\s-+\s`)
	date      = regexp.MustCompile(`\b\d{1,4}[./-] ?\d{1,2}[./-] ?\d{2,4}\b|\b\d{1,2}\.? \pL{3,9}\.? \d{4}\b|\b\d{1,2}:\d\d\b`)
	numberDot = locale.NewPattern(`(?i){numbers}\.\s`)
)

// cancels reports whether text declares this document cancelled, as in "Invoice cancelled". A clause about
// something else ("Toner, cancelled") does not count, nor does a condition ("cancelled if unpaid"). Set stamped if
// the text comes from a stamp instead of the body; OCR errors are then tolerated.
func (s stampReader) cancels(text string, stamped bool) bool {
	if !stamped && !s.mayCancel(text) {
		return false
	}
	text = date.ReplaceAllString(numberDot.ReplaceAllString(text, " "), " ")
	clauses := clauseEnd.Split(text, maxClauseWords)
	for i, clause := range clauses {
		if !s.isCancellationClause(clause, stamped) {
			continue
		}
		// "Toner, cancelled" is about the toner, and "cancelled, if unpaid" is a condition.
		subject := i == 0 || stamped || locale.Has("invoices", clause) || s.isCancellationClause(strings.Join(clauses[:i+1], " "), false)
		return subject && !slices.ContainsFunc(clauses[:min(i+2, len(clauses))], func(c string) bool { return locale.Has("provisos", c) })
	}
	return false
}

// mayCancel reports whether text contains a word for "cancelled". It is a quick test that rules out most body
// text.
func (s stampReader) mayCancel(text string) bool {
	words := squashedWords(text)
	for i := range words {
		if s.markers.longest(words[i:]) > 0 {
			return true
		}
	}
	return false
}

// squashedWords splits text into words, normalises each with value.Squash and drops those that become empty.
func squashedWords(text string) (words []string) {
	for w := range strings.FieldsSeq(text) {
		if w = value.Squash(w); w != "" {
			words = append(words, w)
		}
	}
	return words
}

// isCancellationClause reports whether a clause consists only of a word for "cancelled" and words that may
// accompany it, such as "invoice" or the document's number. If stamped is set, OCR errors are tolerated.
func (s stampReader) isCancellationClause(clause string, stamped bool) bool {
	words, marked := squashedWords(clause), false
	for len(words) > 0 && len(words) <= maxClauseWords {
		marker, companion := s.markers.longest(words), companions().longest(words)
		switch {
		case marker > companion:
			words, marked = words[marker:], true
		case stamped && companion == 0 && s.isMisreadMarker(words[0]):
			words, marked = words[1:], true
		case stamped && !marked && s.isMisreadMarker(strings.Join(words, "")):
			return true
		case companion > 0:
			words = words[companion:]
		case words[0] == s.number, stamped && len(words[0]) == 1: // OCR reads the frame of a stamp as a letter
			words = words[1:]
		default:
			return false
		}
	}
	return marked
}

// isMisreadMarker reports whether word is a long word for "cancelled" with one wrong letter.
func (s stampReader) isMisreadMarker(word string) bool {
	for marker := range s.markers {
		if len(marker) >= lettersPerSlip && value.Distance(word, marker, 1) <= 1 {
			return !similarCompanion(word)
		}
	}
	return false
}

// similarCompanion reports whether word differs by at most one letter from a harmless word that may appear on a
// stamp. Such a word must not be taken for a misread "cancelled". For example, the Czech "neplaťte" (do not pay,
// as it is paid) is one letter away from "neplatné" (void).
func similarCompanion(word string) bool {
	for companion := range companions() {
		if value.Distance(word, companion, 1) <= 1 {
			return true
		}
	}
	return false
}
