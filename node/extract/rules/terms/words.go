package terms

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// This file divides text into the words by which the wording of two invoices is compared.

const (
	minWordLetters   = 3 // of a word in a script with spaces
	minSpacedLetters = 4 // of a word that is spaced out; fewer are initials or a legal form
	minPhraseWords   = 4 // of a line in which a percentage is a word
)

var (
	percentage   = pattern.New(`\d+(?:[.,]\d+)? ?%`)
	alphanumeric = pattern.New(`[\pL\pM\d]+`)
	dateOrAmount = pattern.New(`^(?:\d\d?[./-]\d\d?[./-]|\d{4}-\d\d-\d\d|[\d.,]+[.,]\d\d\b)`)
)

// separateGluedWords returns text with spaces around the words that touch a number, as in "Paid03.09.2026". It leaves
// references, such as "INV20260001", and what isValue reports, which may be nil.
func separateGluedWords(text string, isValue func(word string) bool) string {
	const digits = "0123456789"
	if !strings.ContainsAny(text, digits) {
		return text
	}
	var out strings.Builder
	from := 0
	for _, at := range alphanumeric.FindAllStringIndex(text, -1) {
		token := text[at[0]:at[1]]
		letters := strings.Trim(token, digits)
		if letters == token || utf8.RuneCountInString(letters) < minWordLetters || value.HasDigit(letters) {
			continue
		}
		start := at[0] + strings.Index(token, letters)
		end := start + len(letters)
		isReference := isValue != nil && isValue(value.Squash(token)) || !resemblesWord(letters, text[end:])
		if !isReference || isPaymentWord(letters) {
			out.WriteString(text[from:start] + " " + letters + " ")
			from = end
		}
	}
	return out.String() + text[from:]
}

// resemblesWord reports whether letters, which touch a number and precede rest, are a word and not the prefix of a reference.
func resemblesWord(letters, rest string) bool {
	const minLetters, minCapitals = 4, 6
	n := utf8.RuneCountInString(letters)
	return n >= minLetters && (isCapitalised(letters) || letters == strings.ToLower(letters) ||
		n >= minCapitals && letters == strings.ToUpper(letters) || dateOrAmount.MatchString(rest))
}

// listAllWords is like listWords, and includes the words that touch a number.
func listAllWords(text string) []string { return listWords(separateGluedWords(text, nil)) }

// splitWords returns the runs of letters and digits in text, without case and accents. Letters that are spaced out, as
// in a stamp, form one word.
func splitWords(text string) (words []string) {
	parts := strings.FieldsFunc(text, func(r rune) bool { return !unicode.In(r, unicode.L, unicode.N, unicode.M) })
	isLetter := func(part string) bool { return utf8.RuneCountInString(part) == 1 && !value.HasDigit(part) }
	for i := 0; i < len(parts); {
		end := i
		for end < len(parts) && isLetter(parts[end]) {
			end++
		}
		if end-i < minSpacedLetters {
			end = i + 1
		}
		if word := value.Squash(strings.Join(parts[i:end], "")); word != "" {
			words = append(words, word)
		}
		i = end
	}
	return words
}

// isVariable reports whether word is a number, a reference, a month or a weekday.
func isVariable(word string) bool {
	return value.HasDigit(word) || value.IsMonth(word) || locale.Is("weekdays", word)
}

// listWords returns the distinct words of text that need a reader. A negation counts together with the word after it,
// because it reverses known words. An IBAN counts, and so does a percentage in a sentence.
func listWords(text string) (out []string) {
	add := func(word string) {
		if !slices.Contains(out, word) {
			out = append(out, word)
		}
	}
	for _, iban := range printedIBAN.FindAllString(text, -1) {
		if iban = value.Compact(iban); value.IsValidIBAN(iban) {
			add(strings.ToLower(iban))
		}
	}
	words, hasNegation := splitWords(printedIBAN.ReplaceAllString(text, " ")), locale.Has("negations", text)
	for i, word := range words {
		switch {
		case strings.ContainsFunc(word, locale.IsUnspaced):
			for _, part := range strings.FieldsFunc(word, unicode.IsDigit) {
				add(part)
			}
		case isVariable(word):
		case hasNegation && i > 0 && locale.Is("negations", words[i-1]):
			add(words[i-1] + " " + word)
			fallthrough
		default:
			if utf8.RuneCountInString(word) >= minWordLetters {
				add(word)
			}
		}
	}
	if len(out) >= minPhraseWords {
		for _, p := range percentage.FindAllString(text, -1) {
			add(strings.ReplaceAll(p, " ", ""))
		}
	}
	return out
}
