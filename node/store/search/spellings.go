package search

import (
	"bytes"
	"slices"
	"strings"
)

// The replacers convert lower-case text between the two spellings of umlauts. In "bauer", "steuer" and "quelle",
// ue is not an umlaut.
var (
	expandUmlauts   = strings.NewReplacer("ä", "ae", "ö", "oe", "ü", "ue", "a\u0308", "ae", "o\u0308", "oe", "u\u0308", "ue")
	contractUmlauts = strings.NewReplacer("aue", "aue", "eue", "eue", "que", "que", "ae", "ä", "oe", "ö", "ue", "ü")
)

// addValueSpellings adds the spellings of the lower-case text with and without umlauts and ß to t.Values.
func (t *Term) addValueSpellings(text string) {
	contracted := contractUmlauts.Replace(text)
	for _, form := range []string{
		contracted, strings.ReplaceAll(contracted, "ss", "ß"), strings.ReplaceAll(contracted, "ß", "ss"),
		strings.ReplaceAll(expandUmlauts.Replace(text), "ß", "ss"),
	} {
		t.Values = appendDistinct(t.Values, []byte(form))
	}
}

// addPhraseSpellings adds the spellings of a lower-case phrase with and without umlauts to t.
func (t *Term) addPhraseSpellings(phrase string) {
	t.addValueSpellings(phrase)
	if len(t.Pages) > 0 {
		t.Pages = appendDistinct(t.Pages, Fold([]byte(expandUmlauts.Replace(phrase))))
		if strings.Contains(phrase, " ") { // IndexText expands the umlauts of single words only
			t.Pages = appendDistinct(t.Pages, Fold([]byte(contractUmlauts.Replace(phrase))))
		}
	}
}

// addWordSpellings adds to t the spellings of a lower-case word that correspond to those of IndexText.
func (t *Term) addWordSpellings(word string) {
	t.addValueSpellings(word)
	if len(t.Pages) == 0 {
		return
	}
	for _, spelling := range []string{word, expandUmlauts.Replace(word)} {
		folded := bytes.TrimSuffix(Fold([]byte(spelling)), []byte{' '})
		t.Pages = appendDistinct(t.Pages, folded)
		if bare := folded[1:]; len(bare) >= minCompoundTail && countDigits(bare) == 0 && !bytes.ContainsRune(bare, ' ') {
			t.Pages = appendDistinct(t.Pages, appendReversed(nil, bare))
		}
	}
	if joined := JoinNumber(word); joined != "" {
		t.Values = appendDistinct(t.Values, []byte(joined))
		t.Pages = appendDistinct(t.Pages, []byte(" "+joined))
	}
	if folded := string(Fold([]byte(word))); trimLeadingZeros(folded) != folded { // a whole number, not a prefix
		t.Pages = appendDistinct(t.Pages, []byte(trimLeadingZeros(folded)))
	}
}

// appendDistinct appends form to forms unless forms already contains it.
func appendDistinct(forms [][]byte, form []byte) [][]byte {
	if slices.ContainsFunc(forms, func(have []byte) bool { return bytes.Equal(have, form) }) {
		return forms
	}
	return append(forms, form)
}
