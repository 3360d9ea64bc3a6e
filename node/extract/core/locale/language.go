package locale

import (
	"slices"
	"strings"
	"sync"

	"github.com/recto-edge/recto/node/extract/core/pattern"
)

// Language looks up words in the languages of one document. The same word may mean different things in two languages:
// "pago" is "paid" in Portuguese, but "payment" in Spanish.
type Language struct {
	entries func() []*Entry
}

// LanguageOf returns the Language of the document with the given lines, which are read on first use.
//
// A language counts if the document has more than half as many of its "common words" as of any other language's. Entries
// without that list always count: English, which is used everywhere, and the languages that their script identifies.
func LanguageOf(lines []string) *Language {
	return &Language{sync.OnceValue(func() []*Entry {
		printed := map[string]bool{}
		for _, line := range lines {
			for word := range strings.FieldsFuncSeq(strings.ToLower(line), noLetter) {
				printed[word] = true
			}
		}
		counts, most := map[*Entry]int{}, 0
		for _, e := range All() {
			for _, word := range e.Words["common words"] {
				if printed[word] {
					counts[e]++
				}
			}
			most = max(most, counts[e])
		}
		return slices.DeleteFunc(slices.Clone(All()), func(e *Entry) bool {
			return len(e.Words["common words"]) > 0 && 2*counts[e] <= most
		})
	})}
}

// Has reports whether s contains a word from the list k in one of the document's languages.
func (l *Language) Has(k Kind, s string) bool {
	return Has(k, s) && slices.ContainsFunc(l.entries(), func(e *Entry) bool { return e.has(k, s) })
}

// MayHave is like Has, but also counts a foreign word, unless that word has another meaning in the document's languages.
// Use Has to accept a value, and MayHave to doubt a value.
func (l *Language) MayHave(k Kind, s string) bool {
	if !Has(k, s) {
		return false
	}
	if l.Has(k, s) {
		return true
	}
	foreign := slices.DeleteFunc(strings.Fields(s), func(word string) bool {
		word = strings.TrimFunc(word, noLetter)
		return slices.ContainsFunc(l.entries(), func(e *Entry) bool { return e.lists(word) })
	})
	return Has(k, strings.Join(foreign, " "))
}

// entryPatterns holds a *Pattern for each entry and word list that has been used.
var entryPatterns sync.Map

// has reports whether s contains a word from the list k of e.
func (e *Entry) has(k Kind, s string) bool {
	if len(e.Words[k]) == 0 {
		return false
	}
	key := [2]any{e, k}
	cached, _ := entryPatterns.Load(key)
	p, ok := cached.(*Pattern)
	if !ok {
		p = &Pattern{pattern.New(`(?i)` + OneOf(e.Words[k]))}
		entryPatterns.Store(key, p)
	}
	return p.MatchString(s)
}

// lists reports whether any word list of e has word.
func (e *Entry) lists(word string) bool {
	for _, words := range e.Words {
		if slices.ContainsFunc(words, func(w string) bool { return strings.EqualFold(w, word) }) {
			return true
		}
	}
	return false
}
