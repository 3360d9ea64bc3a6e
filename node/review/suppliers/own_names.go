package suppliers

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// nameWord is a word of a company's name, without case, accents and punctuation.
type nameWord struct {
	text      string
	shortened bool // a full stop follows
}

// splitName returns the words of a name, without legal forms and links such as "of".
func splitName(name string) (words []nameWord) {
	for _, w := range strings.FieldsFunc(name, func(r rune) bool { return strings.ContainsRune(" ,-–/()", r) }) {
		isFiller := slices.ContainsFunc([]locale.Kind{"legal forms", "weak legal forms", "name links", "conjunctions", "name articles"},
			func(k locale.Kind) bool { return len(words) > 0 && locale.Is(k, w) })
		if text := value.Squash(w); text != "" && !isFiller && len(words) < maxNameWords {
			words = append(words, nameWord{text, strings.HasSuffix(w, ".")})
		}
	}
	return words
}

// abbreviates reports whether one of two names abbreviates the other, as "San Mateo PD" does "San Mateo Police
// Department". A printed name without a legal form may also leave out the last words of own, or add words.
func abbreviates(printed, own string) bool {
	a, b := splitName(printed), splitName(own)
	if len(a) == 0 || len(b) == 0 {
		return false
	}
	if locale.Has("legal forms", printed) {
		restA, restB := skipCommonWords(a, b)
		return len(restA)+len(restB) == 0
	}
	for from := range a {
		if restA, restB := skipCommonWords(a[from:], b); len(restB) == 0 || from == 0 && len(restA) == 0 {
			return true
		}
	}
	return false
}

// skipCommonWords returns the words that remain after the longest beginning on which two names agree.
func skipCommonWords(a, b []nameWord) (restA, restB []nameWord) {
	for len(a) > 0 && len(b) > 0 {
		if n := a[0].standsFor(b); n > 0 {
			a, b = a[1:], b[n:]
		} else if n := b[0].standsFor(a); n > 0 {
			a, b = a[n:], b[1:]
		} else {
			break
		}
	}
	return a, b
}

// standsFor returns the number of the first words that w repeats, shortens or gives the initials of, or 0.
func (w nameWord) standsFor(words []nameWord) int {
	if w.text == words[0].text || w.shortened && strings.HasPrefix(words[0].text, w.text) {
		return 1
	}
	initials := []rune(w.text)
	if len(initials) < 2 || len(initials) > len(words) {
		return 0
	}
	for i, r := range initials {
		if !strings.HasPrefix(words[i].text, string(r)) {
			return 0
		}
	}
	return len(initials)
}
