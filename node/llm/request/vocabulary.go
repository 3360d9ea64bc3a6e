package request

import (
	_ "embed"
	"strings"
	"sync"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// vocabulary is a set of words and phrases that identify nobody and so need no redaction: field labels and common
// words. All entries are normalised with value.Squash.
type vocabulary struct {
	words   map[string]bool // single words
	names   map[string]bool // the words that are also personal names
	phrases map[string]bool // multi-word phrases, without spaces
}

// nonIdentifyingKinds lists the locale word lists whose words describe what a value is rather than whose it is.
var nonIdentifyingKinds = []locale.Kind{
	"contacts", "headings", "sellers", "buyers", "other addresses", "taxes", "half taxes", "reverse charge", "tax free", "payment methods", "discounts",
	"surcharges", "less", "carriage", "rounding", "invoices", "credit notes", "part invoices", "proforma", "sums", "subtotals", "with or without", "salutations",
	"carried over", "delivery notes", "account holders", "pages", "corrected invoices",
}

//go:embed words.txt
var commonWords string

// commonVocabulary returns the vocabulary of all locales and built-in document types.
var commonVocabulary = sync.OnceValue(func() vocabulary {
	v := newVocabulary()
	for _, k := range nonIdentifyingKinds {
		v.add(locale.Words(k)...)
	}
	for _, t := range types.Shipped() {
		v.add(t.Keywords...)
		v.addType(t)
	}
	parts := strings.Split(commonWords, "\n\n") // sections: header, words, words that are also names
	for _, w := range strings.Fields(parts[1]) {
		v.add(strings.ReplaceAll(w, "_", " "))
	}
	for _, w := range strings.Fields(parts[2]) {
		v.names[w] = true
	}
	return v
})

func newVocabulary() vocabulary {
	return vocabulary{map[string]bool{}, map[string]bool{}, map[string]bool{}}
}

// typeVocabulary returns a vocabulary of the labels of t, which may be a custom document type.
func typeVocabulary(t doc.Type) vocabulary {
	v := newVocabulary()
	v.addType(t)
	return v
}

// addType adds the titles and labels of all fields and table columns of t.
func (v vocabulary) addType(t doc.Type) {
	for _, f := range t.Fields {
		v.add(f.Title)
		v.add(f.Labels...)
		for _, c := range f.Columns {
			v.add(c.Title)
			v.add(c.Labels...)
		}
	}
}

// add adds the words of each text to the vocabulary, so that they are not redacted. Month names and words with
// digits are left out. A text of several words is also added as a phrase. A text that starts with "/" is a regular
// expression and is skipped.
func (v vocabulary) add(texts ...string) {
	for _, text := range texts {
		if strings.HasPrefix(text, "/") {
			continue // a regular expression
		}
		parts := strings.FieldsFunc(text, func(r rune) bool { return !value.IsAlnum(r) })
		for _, w := range parts {
			if w = value.Squash(w); !value.HasDigit(w) && !value.IsMonth(w) { // August is also a personal name
				v.words[w] = true
			}
		}
		if len(parts) > 1 {
			v.phrases[value.Squash(text)] = true
		}
	}
}

// maxPhraseWords is the maximum number of words on a page that can match one phrase.
const maxPhraseWords = 8

// phraseEnd looks for the longest known phrase that starts at the word with index from in row rw. It returns the
// index after the phrase's last word, or from if there is no phrase. A phrase must stay within one cell.
func (v vocabulary) phraseEnd(rw *layout.Row, from int) int {
	end, text := from, ""
	for i := from; i < min(from+maxPhraseWords, len(rw.Tokens)) && rw.Tokens[i].Cell == rw.Tokens[from].Cell; i++ {
		text += rw.Tokens[i].Squash
		if v.phrases[text] {
			end = i + 1
		}
	}
	return end
}

// has reports whether every word in token is in the vocabulary.
func (v vocabulary) has(token string) bool {
	for _, part := range strings.FieldsFunc(token, func(r rune) bool { return !value.IsAlnum(r) }) {
		if !v.words[value.Squash(part)] {
			return false
		}
	}
	return true
}
