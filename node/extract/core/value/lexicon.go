package value

import (
	"maps"
	"slices"
	"strings"
	"sync"
	"unicode"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/pattern"
)

// LegalForm matches the legal form in a company name, in many languages.
var LegalForm = locale.NewPattern(`(?i){legal forms}`)

// lexicon returns the set of words that are common in addresses and company names: types of street, building and
// business, legal forms, and names of countries, states and large towns. A word with one OCR error is corrected to
// the closest of them. Company names do not belong here.
var lexicon = sync.OnceValue(func() map[string]bool { return WordSet(strings.Join(locale.Words("spellings"), " ")) })

// InLexicon reports whether word, normalised with Squash, is in the lexicon of address and company words.
func InLexicon(word string) bool { return lexicon()[word] }

// WordSet returns the set of the words of s, normalised with Squash.
func WordSet(s string) map[string]bool {
	out := map[string]bool{}
	for _, w := range strings.Fields(s) {
		out[Squash(w)] = true
	}
	return out
}

// spellings returns the words of the lexicon in sorted order, for approximate matching.
var spellings = sync.OnceValue(func() []string { return slices.Sorted(maps.Keys(lexicon())) })

// RepairAddress corrects common OCR errors in an address: digits inside words, letters inside codes, split words,
// and common address words with one wrong character. It does not guess. confident is the set of words that OCR
// read with high confidence, normalised with Squash; they are not replaced by near matches, because a place name
// may resemble another word.
func RepairAddress(s string, confident map[string]bool) string {
	words := strings.Fields(s)
	var out []string
	for i := 0; i < len(words); i++ {
		if i+1 < len(words) && joinsToKnown(words[i], words[i+1]) {
			out = append(out, words[i]+words[i+1])
			i++
			continue
		}
		w := fixZeroInCode(fixDigitsInWord(fixExclamationMark(fixAbbreviation(words[i]))))
		out = append(out, repairWord(w, confident[Squash(words[i])]))
	}
	return strings.Join(out, " ")
}

// spacedInitials matches two letters in brackets that OCR separated: "(K L)".
var spacedInitials = pattern.New(`\(\s?(\p{Lu})\s(\p{Lu})\s?\)`)

// legalFormCorrections returns the corrections for misread legal forms from package locale: a replacer for forms
// with full stops, which applies anywhere, and a map for whole upper-case words.
var legalFormCorrections = sync.OnceValues(func() (*strings.Replacer, map[string]string) {
	var dotted []string
	words := map[string]string{}
	for _, slip := range locale.Words("misread forms") {
		if read, meant, _ := strings.Cut(slip, "="); strings.Contains(read, ".") {
			dotted = append(dotted, read, meant)
		} else {
			words[read] = meant
		}
	}
	return strings.NewReplacer(dotted...), words
})

// gluedForm matches a legal form that lacks the space before it.
var gluedForm = locale.NewPattern(`(?i)(\p{L}{3})({-paired forms})`)

// RepairName corrects OCR errors in the legal form of a company name and digits inside its words. It does not
// spell-check the other words, which may be anything.
func RepairName(s string) string {
	dotted, corrections := legalFormCorrections()
	s = gluedForm.ReplaceAllString(s, "$1 $2")
	words := strings.Fields(dotted.Replace(spacedInitials.ReplaceAllString(s, "($1$2)")))
	for _, pair := range locale.Words("paired forms") {
		first, second, _ := strings.Cut(strings.ToUpper(strings.ReplaceAll(pair, ".", "")), " ")
		for i := 1; i+1 < len(words); i++ {
			a, b := upperTrimmed(words[i]), upperTrimmed(words[i+1])
			near := sharesTwoLetters(a, first) && sharesTwoLetters(b, second)
			switch secondIntact := strings.HasPrefix(Squash(b), Squash(second)); {
			case secondIntact && (corrections[a] == first || near && b == second && Squash(a) != Squash(first)):
				words[i] = legalFormInCaseOf(words[i], first)
			case !secondIntact && near && (a == first || corrections[a] == first || corrections[b] == second):
				words[i], words[i+1] = legalFormInCaseOf(words[i], first), legalFormInCaseOf(words[i+1], second)
			}
		}
	}
	for i, w := range words {
		words[i] = fixDigitsInWord(w)
		if legal := corrections[upperTrimmed(w)]; i > 0 && i == len(words)-1 && LegalForm.MatchString(legal) {
			words[i] = legal
		}
	}
	return strings.Join(words, " ")
}

// upperTrimmed returns w in upper case, without surrounding full stops and commas.
func upperTrimmed(w string) string { return strings.ToUpper(strings.Trim(w, ".,")) }

// legalFormInCaseOf returns the corrected spelling of a company's legal form that OCR misread as w. form is the
// correct legal form in upper case, such as "LTD". If w has lower-case letters, the result is capitalised ("Ltd");
// otherwise it stays in upper case.
func legalFormInCaseOf(w, form string) string {
	switch {
	case upperTrimmed(w) == form:
		return w
	case !AllUpper(w):
		return form[:1] + strings.ToLower(form[1:])
	}
	return form
}

// sharesTwoLetters reports whether text could be an OCR misreading of word, which has three letters. text must
// have at most four characters and contain two of the word's letters in the same order.
func sharesTwoLetters(text, word string) bool {
	ordered := func(i, j int) bool {
		_, rest, _ := strings.Cut(text, word[i:i+1])
		return strings.Contains(rest, word[j:j+1])
	}
	return len(word) == 3 && utf8.RuneCountInString(text) <= 4 && (ordered(0, 1) || ordered(0, 2) || ordered(1, 2))
}

// joinsToKnown reports whether the adjacent words a and b are really one word that OCR split in two. Joined, they
// must form a common address or company word. They are not joined if both are such words by themselves.
func joinsToKnown(a, b string) bool {
	x, y := Squash(a), Squash(b)
	if len(x) < 2 || len(y) == 0 || len(x)+len(y) < 6 || strings.ContainsAny(a, ".,;:)") {
		return false
	}
	return lexicon()[x+y] && !(lexicon()[x] && lexicon()[y])
}

// fixZeroInCode replaces a single O among four or more digits with a zero, as in a postcode.
func fixZeroInCode(w string) string {
	rest := strings.Trim(strings.TrimRight(w, ",."), "0123456789")
	if d, _ := Counts(w); d < 4 || rest != "O" && rest != "o" {
		return w
	}
	return strings.Replace(w, rest, "0", 1)
}

// The minimum length of a word for correcting a wrong letter, and for correcting a missing or extra letter.
const (
	leastWord      = 5
	leastShortened = 7
)

// repairWord corrects an OCR misreading of a common address or company word. It returns w unchanged if no such
// word is a near match. confident is true if OCR read w with high confidence. Only two errors are then corrected,
// because OCR makes them even when confident: a doubled letter read once, and l confused with i.
func repairWord(w string, confident bool) string {
	form := Squash(w)
	if len(form) < leastWord || lexicon()[form] || HasDigit(form) {
		return w
	}
	var near []string
	for _, known := range spellings() {
		if !sharesEnd(form, known) {
			continue
		}
		switch d := Distance(form, known, 1); {
		case d == 0:
			return matchCase(w, known)
		case d == 1 && (len(known) == len(form) || len(form) >= leastShortened):
			near = append(near, known)
		}
	}
	for i := range len(form) {
		if known := form[:i+1] + form[i:]; lexicon()[known] {
			return matchCase(w, known)
		}
	}
	if confident || len(near) != 1 { // leave an ambiguous word unchanged
		return w
	}
	return matchCase(w, near[0])
}

// fixAbbreviation corrects short words in which l was misread, such as "JIn", "J1n" and "BIk".
func fixAbbreviation(w string) string {
	core := strings.TrimRight(w, ".,")
	if len(core) < 2 || len(core) > 5 || AllUpper(w) && !strings.ContainsAny(w, "1!|") {
		return w
	}
	known := strings.ToLower(strings.Map(func(r rune) rune { return Swap(r, "Ii1!|", "lllll") }, core))
	known = strings.ToUpper(known[:1]) + known[1:]
	if !locale.IsExactly("short spellings", known) || strings.EqualFold(known, core) {
		return w
	}
	if AllUpper(core) {
		known = strings.ToUpper(known)
	}
	return known + w[len(core):]
}

// fixExclamationMark replaces an exclamation mark inside or after a word with I, or with i if the word has
// lower-case letters.
func fixExclamationMark(w string) string {
	i := strings.IndexByte(w, '!')
	if _, l := Counts(w); i <= 0 || l < 2 {
		return w
	}
	if strings.ContainsFunc(w, unicode.IsLower) {
		return w[:i] + "i" + w[i+1:]
	}
	return w[:i] + "I" + w[i+1:]
}

// fixDigitsInWord replaces a digit between the letters of a longer word with its lookalike letter. It replaces all
// digits if that yields a lexicon word.
func fixDigitsInWord(w string) string {
	d, l := Counts(w)
	if d == 0 || l < 2 || d > 2 || strings.ContainsAny(w, "/-&#") {
		return w
	}
	letter := asCapital
	if strings.ContainsFunc(w, unicode.IsLower) {
		letter = func(r rune) rune { return Swap(r, "015", "ols") }
	}
	if all := strings.Map(letter, w); lexicon()[Squash(all)] {
		return all
	}
	rs := []rune(w)
	for i := 1; i+1 < len(rs); i++ {
		if l >= 3 && unicode.IsLetter(rs[i-1]) && unicode.IsLetter(rs[i+1]) {
			rs[i] = letter(rs[i])
		}
	}
	return string(rs)
}

// matchCase returns replacement in the letter case of w and with the punctuation around w.
func matchCase(w, replacement string) string {
	core := strings.TrimFunc(w, isNotAlnum)
	switch {
	case core == "" || strings.ContainsFunc(core, isNotAlnum): // inner punctuation: two joined words
		return w
	case AllUpper(core):
		replacement = strings.ToUpper(replacement)
	case unicode.IsUpper([]rune(core)[0]):
		replacement = strings.ToUpper(replacement[:1]) + replacement[1:]
	}
	return strings.Replace(w, core, replacement, 1)
}
