package citation

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/locate"
)

// This file lists the cases in which a name is whole although further words follow it without punctuation.

// minNameWords is the number of words in a person's full name.
const minNameWords = 2

// endsName reports whether the name at m, a value of field s, ends before the words rest.
func (j *Judge) endsName(s doc.FieldSpec, m locate.Match, rest []layout.Token) bool {
	name, after := strings.Fields(m.Raw), textsOf(rest)
	if value.HasDigit(m.Raw) || !isCapitalised(name[len(name)-1]) || leadsToLegalForm(after) {
		return false
	}
	isFullName := len(slices.DeleteFunc(slices.Clone(name), isTitle)) >= minNameWords
	isPerson := !slices.ContainsFunc(name, isRole) && !means(name[len(name)-1], "specialities") && !hasWord(nameWords(s), "positions")
	switch next := after[0]; {
	case means(next, "afterNames") && (isFullName || strings.HasSuffix(next, ".")):
		return true
	case isFullName && isPerson && (isDegree(next) || slices.ContainsFunc(after[:min(len(after), maxEntryWords-1)], isRole)):
		return true
	case isFullName && isLowerCase(next) && (means(next, "copulas") || means(next, "modals")):
		return true
	}
	return isCapitalised(after[0]) && j.precedesNoun(m, after[0], isFullName)
}

// precedesNoun reports whether next, which follows the name at m, is a noun in a language that capitalises all nouns. A
// name that begins a sentence is followed by the verb instead.
func (j *Judge) precedesNoun(m locate.Match, next string, isFullName bool) bool {
	before, name := j.wordsBefore(m.Lines[0]), strings.Fields(m.Raw)
	last := name[len(name)-1]
	if len(before) == 0 || !j.capitalisesNouns(m.Lines[0].Row) || means(last, "givenNames") || means(last, "placePrefixes") ||
		locale.Has("organisations", next) || locale.Is("trades", next) || locale.Is("company words", next) {
		return false
	}
	previous := before[len(before)-1]
	isAddressed := (isTitle(previous) || isTitle(name[0])) && !isTitle(last)
	return isFullName || means(previous, "beforePlaces") || isAddressed && hasEnding(next, "nounEndings")
}

// wordsBefore returns the words of the sentence that precede p, on its line and the one above. It returns nil if all of them
// are capitalised, as a label or a heading is.
func (j *Judge) wordsBefore(p layout.Piece) []string {
	words := textsOf(p.Row.Tokens[p.Row.CellOf(p.At.From).From:p.At.From])
	if i := p.Row.Index; i > 0 && len(p.Row.Cells) == 1 {
		if above := j.text.Rows[i-1]; len(above.Cells) == 1 && len(above.Tokens) > maxEntryWords {
			words = append(textsOf(above.Tokens), words...)
		}
	}
	for i, word := range slices.Backward(words) {
		if strings.ContainsAny(word[len(word)-1:], ".:!?") && !isTitle(word) && !value.HasDigit(word) {
			words = words[i+1:]
			break
		}
	}
	if !slices.ContainsFunc(words, isLowerCase) {
		return nil
	}
	return words
}

// capitalisesNouns reports whether line or one of its neighbours is in a language that capitalises all nouns.
func (j *Judge) capitalisesNouns(line *layout.Row) bool {
	return slices.ContainsFunc(j.text.Rows[max(0, line.Index-1):min(len(j.text.Rows), line.Index+2)], func(row *layout.Row) bool {
		return hasWord(tokensOf(row.Text), "capitalisingLanguage")
	})
}

// leadsToLegalForm reports whether words begin with the rest of a company's name, up to its legal form.
func leadsToLegalForm(words []string) bool {
	for _, word := range words[:min(len(words), maxEntryWords)] {
		if isLegalForm(word) || !isCapitalised(word) && word != "&" || strings.ContainsAny(word, ",;") {
			return isLegalForm(word)
		}
	}
	return false
}

func isTitle(word string) bool { return locale.Is("titles", word) || locale.Is("salutations", word) }

func isRole(word string) bool {
	return isCapitalised(word) && (means(word, "roles") || hasEnding(word, "roleEndings") || locale.Is("company officers", word))
}

// isDegree reports whether word is a qualification such as MA, and not a surname such as Ma.
func isDegree(word string) bool {
	first, _, _ := strings.Cut(word, "-") // Dipl.-Ing.
	return means(first, "degrees") && strings.TrimRight(word[1:], "abcdefghijklmnopqrstuvwxyz,") != ""
}

func isLowerCase(word string) bool { return value.HasLetters(word, 1) && !isCapitalised(word) }

// means reports whether the printed word has the given meaning.
func means(word, meaning string) bool { return hasWord([]string{value.Squash(word)}, meaning) }

// hasEnding reports whether the printed word ends with a word that has the given meaning.
func hasEnding(word, meaning string) bool {
	key := value.Squash(word)
	return slices.ContainsFunc(loadWords().Meanings[meaning], func(ending string) bool { return strings.HasSuffix(key, ending) })
}

func textsOf(tokens []layout.Token) (texts []string) {
	for _, t := range tokens {
		texts = append(texts, t.Text)
	}
	return texts
}
