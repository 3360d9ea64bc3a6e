package heading

import (
	"slices"
	"strings"
	"sync"

	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// Kind is the kind of document that a heading names. A later kind is more specific than an earlier one.
type Kind int

// The kinds of document. Bill stands for general words such as "receipt", which may accompany any other kind.
const (
	Unknown Kind = iota
	Bill
	Invoice
	Proforma
	PartInvoice
	CreditNote
	Correction
)

// Code returns the UNTDID 1001 code of k. An unknown kind has the code of an invoice.
func (k Kind) Code() string {
	return [...]string{"380", "380", "380", "325", "326", "381", "384"}[k]
}

// reverses reports whether a document of kind k may reduce what is owed.
func (k Kind) reverses() bool { return k >= CreditNote }

// role is the function of a phrase in a heading.
type role int

const (
	unknownWord role = iota
	kindWord         // names a kind of document
	loneCredit       // names a credit note if nothing else is unknown
	neutralWord      // does not change the kind
	numberMark       // announces a number
	linkWord         // introduces a subject or a reference
	detailWord       // turns a kind into a label
)

type meaning struct {
	role role
	kind Kind
}

// wordLists assigns a meaning to the phrases of locale word lists. The first list that has a phrase decides.
var wordLists = []struct {
	list locale.Kind
	meaning
}{
	{"corrected invoices", meaning{kindWord, Correction}},
	{"credit notes", meaning{kindWord, CreditNote}},
	{"part invoices", meaning{kindWord, PartInvoice}},
	{"proforma", meaning{kindWord, Proforma}},
	{"invoices", meaning{kindWord, Invoice}},
	{"advance invoices", meaning{kindWord, Invoice}},
	{"bill headings", meaning{kindWord, Bill}},
	{"credit headings", meaning{loneCredit, CreditNote}},
	{"numbers", meaning{role: numberMark}},
	{"heading links", meaning{role: linkWord}},
	{"invoice details", meaning{role: detailWord}},
	{"heading words", meaning{role: neutralWord}},
	{"copies", meaning{role: neutralWord}},
	{"pages", meaning{role: neutralWord}},
	{"page of", meaning{role: neutralWord}},
	{"delivery papers", meaning{role: neutralWord}}, // an invoice may double as these
	{"order confirmations", meaning{role: neutralWord}},
}

// vocabulary maps the squashed phrases of wordLists to their meanings.
var vocabulary = sync.OnceValue(func() map[string]meaning {
	out := map[string]meaning{}
	for _, l := range slices.Backward(wordLists) {
		for _, phrase := range locale.Words(l.list) {
			if !strings.HasPrefix(phrase, "/") {
				out[value.Squash(phrase)] = l.meaning
			}
		}
	}
	return out
})

// guardedInvoiceWords holds the squashed words for an invoice of the languages that have the list "title warnings".
var guardedInvoiceWords = sync.OnceValue(func() map[string]bool {
	out := map[string]bool{}
	for _, entry := range locale.All() {
		for _, w := range entry.Words["invoices"] {
			out[value.Squash(w)] = out[value.Squash(w)] || len(entry.Words["title warnings"]) > 0
		}
	}
	return out
})

// word is a run of letters, or a whole number such as "RE-4711", with the index of its token.
type word struct {
	text     string // squashed
	token    int
	isNumber bool
}

// wordsOf splits the tokens at of a row at their punctuation, as in "Invoice/Receipt".
func wordsOf(row *layout.Row, at layout.Span) (out []word) {
	for k := at.From; k < at.To; k++ {
		t := row.Tokens[k]
		if value.HasDigit(t.Text) {
			out = append(out, word{t.Squash, k, true})
			continue
		}
		for _, part := range strings.FieldsFunc(t.Text, func(r rune) bool { return strings.ContainsRune("/-–—.,:()|'’", r) }) {
			if text := value.Squash(part); text != "" {
				out = append(out, word{text: text, token: k})
			}
		}
	}
	return out
}

// maxPhraseWords allows for a heading in spaced letters: "I N V O I C E".
const maxPhraseWords = 40

// longestPhrase returns the meaning and the length of the longest known phrase at the start of words. An unknown
// word has length 1.
func longestPhrase(words []word) (m meaning, length int) {
	phrase := ""
	length = 1
	for i, w := range words[:min(len(words), maxPhraseWords)] {
		if w.isNumber {
			break
		}
		phrase += w.text
		if found, ok := vocabulary()[phrase]; ok {
			m, length = found, i+1
		}
	}
	if m.role == unknownWord && len(words) > 0 && isNeutralCompound(words[0].text) {
		m.role = neutralWord
	}
	return m, length
}

// isNeutralCompound reports whether a word of a script without spaces consists of neutral words, as a province and a city
// before a Chinese heading do.
func isNeutralCompound(text string) bool {
	const maxBytes = 120
	if len(text) > maxBytes || !strings.ContainsFunc(text, locale.IsUnspaced) {
		return false
	}
	reached := map[int]bool{0: true} // the offsets at which a neutral word ends
	for from := range text {
		for to := from + 1; to <= len(text) && reached[from]; to++ {
			reached[to] = reached[to] || vocabulary()[text[from:to]].role == neutralWord
		}
	}
	return reached[len(text)]
}

// wording is what the words of a line mean.
type wording struct {
	// Kind is the most specific kind of document that the line names.
	Kind Kind
	// Mixed means that the line names both an invoice and a credit note.
	Mixed bool

	unknown    []string // words that may change the meaning of Kind
	qualifiers int      // how many of the unknown words precede the number
	numbered   bool     // a number, or a word that announces a number, follows the kind
	number     int      // the token of the first number that directly follows the kind, or 0
	isLabel    bool     // the kind belongs to a label such as "Invoice date", or to a reference
}

// Limits on the words of a heading.
const (
	minWordLetters   = 3 // shorter words, such as "e" in "e-Invoice", mean nothing alone
	maxOrdinalLength = 3 // "2nd invoice"; a longer number before the kind makes the line a code
)

// readWording interprets the words of a line.
func readWording(words []word) (w wording) {
	linked, onlyLone, spaced := false, true, ""
	for i := 0; i < len(words); {
		at := words[i]
		m, length := longestPhrase(words[i:])
		i += length
		if length > 1 || at.isNumber || value.HasLetters(at.text, 2) {
			spaced = ""
		} else if spaced += at.text; value.HasLetters(spaced, 2) { // an unknown word in spaced letters
			m, at.text = meaning{}, spaced
		}
		switch {
		case at.isNumber && w.Kind == Unknown:
			w.isLabel = w.isLabel || len(at.text) > maxOrdinalLength
		case at.isNumber:
			if w.number == 0 && !linked {
				w.number, w.numbered, w.qualifiers = at.token, true, len(w.unknown)
			}
		case m.role == linkWord:
			linked, w.isLabel = true, w.isLabel || w.Kind == Unknown || i == len(words)
		case linked && w.Kind > Bill: // "Credit note for invoice 4711"; the subject of a mere receipt may be a refund
			w.Mixed = w.Mixed || m.role == kindWord && m.kind.reverses() && !w.Kind.reverses()
		case m.kind != Unknown:
			w.Mixed = w.Mixed || w.Kind == Invoice && m.kind == CreditNote || w.Kind == CreditNote && m.kind == Invoice
			w.Kind, onlyLone = max(w.Kind, m.kind), onlyLone && m.role == loneCredit
		case m.role == numberMark:
			w.numbered = true
		case m.role == detailWord:
			w.isLabel = w.isLabel || w.number == 0
		case m.role == unknownWord && value.HasLetters(at.text, minWordLetters) && !value.IsMonth(at.text):
			if !value.HasLetters(spaced, minWordLetters+1) {
				w.unknown = append(w.unknown, at.text)
			}
		}
	}
	if onlyLone && len(w.unknown) > 0 { // "Credit Union"
		w.Kind = Unknown
	}
	return w
}

// stems returns the squashed phrases of a word list without their last letter, which declension may change.
func stems(lists ...locale.Kind) func() []string {
	const minStemLetters = 5
	return sync.OnceValue(func() (out []string) {
		for _, list := range lists {
			for _, phrase := range locale.Words(list) {
				stem := []rune(value.Squash(phrase))
				if len(stem) > minStemLetters {
					stem = stem[:len(stem)-1]
				}
				out = append(out, string(stem))
			}
		}
		return out
	})
}

var (
	creditStems  = stems("credit notes", "credit headings", "corrected invoices")
	invoiceStems = stems("invoices", "bill headings")
	strictStems  = stems("invoices")
)

// NamesInvoice reports whether a label has a word for an invoice, also in a compound or a declined form. Unlike
// LabelKind, it does not count general words such as "bill" and "receipt".
func NamesInvoice(label string) bool {
	squashed := value.Squash(label)
	return slices.ContainsFunc(strictStems(), func(stem string) bool { return strings.Contains(squashed, stem) })
}

// LabelKind returns the kind of document that the label of a number names, also in a compound or a declined form:
// CreditNote for "Gutschriftsnummer", Invoice for "Číslo faktury", and Unknown for "Document no.". Only the part
// after a link counts, so the label "Credit note for invoice" is that of an invoice's number.
func LabelKind(label string) Kind {
	words := strings.Fields(label)
	for i, w := range slices.Backward(words) {
		if i < len(words)-1 && vocabulary()[value.Squash(w)].role == linkWord {
			words = words[i+1:]
			break
		}
	}
	tails := make([]string, len(words)) // the label from each word on
	for i := range words {
		tails[i] = value.Squash(strings.Join(words[i:], ""))
	}
	has := func(stem string) bool {
		return slices.ContainsFunc(tails, func(tail string) bool { return strings.HasPrefix(tail, stem) })
	}
	switch {
	case slices.ContainsFunc(creditStems(), has):
		return CreditNote
	case slices.ContainsFunc(invoiceStems(), has) || locale.Has("invoice abbreviations", label):
		return Invoice
	}
	return Unknown
}

// LabelOf returns the words that label the tokens at of a row: those before them in their cell, else the cell to
// their left, else the cell above.
func LabelOf(text *layout.Text, row *layout.Row, at layout.Span) string {
	cell := row.CellOf(at.From)
	label := row.TextOf(layout.Span{From: cell.From, To: at.From})
	if LabelKind(label) == Unknown && cell.From > 0 && !value.HasLetters(label, minWordLetters) {
		if left := row.TextOf(row.CellOf(cell.From - 1)); !value.HasDigit(left) {
			label = left + " " + label
		}
	}
	if above := text.TextAbove(row, cell); LabelKind(label) == Unknown && at.From == cell.From && !value.HasDigit(above) {
		label += " " + above
	}
	return label
}
