package value

import (
	"maps"
	"slices"
	"strings"
	"sync"
	"unicode"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/pattern"
)

// LegalForm finds the legal form in the name of a company, in many languages.
var LegalForm = locale.NewPattern(`(?i){legal forms}`)

// lexicon holds words that stand in many addresses and company names: kinds of
// streets, buildings and businesses, legal forms, and names of countries, states
// and large towns. A word that OCR got wrong by one character is read as the one
// it comes closest to. Names of companies do not belong here.
var lexicon = sync.OnceValue(func() map[string]bool { return WordSet(strings.Join(locale.Words("spellings"), " ")) })

// Spelled says whether a word, in the form of Squash, is one of the lexicon.
func Spelled(word string) bool { return lexicon()[word] }

// WordSet gives the words of a text in the form of Squash.
func WordSet(s string) map[string]bool {
	out := map[string]bool{}
	for _, w := range strings.Fields(s) {
		out[Squash(w)] = true
	}
	return out
}

// spellings are the words of the lexicon in their order, for the search of near ones.
var spellings = sync.OnceValue(func() []string { return slices.Sorted(maps.Keys(lexicon())) })

// RepairAddress puts right what OCR commonly gets wrong in addresses: digits
// inside words and letters inside codes, words cut in two, and words of the lexicon with
// one wrong character. What it cannot know it leaves alone, and so it does the words of
// clear, in the form of squash: a place may be called almost like another word.
func RepairAddress(s string, clear map[string]bool) string {
	words := strings.Fields(s)
	var out []string
	for i := 0; i < len(words); i++ {
		if i+1 < len(words) && joinsToKnown(words[i], words[i+1]) {
			out = append(out, words[i]+words[i+1])
			i++
			continue
		}
		w := zeroInCode(digitsInWord(markInWord(shortWord(words[i]))))
		out = append(out, repairWord(w, clear[Squash(words[i])]))
	}
	return strings.Join(out, " ")
}

// spacedInitials are two letters in brackets that OCR set apart: "(K L)".
var spacedInitials = pattern.New(`\(\s?(\p{Lu})\s(\p{Lu})\s?\)`)

// legalSlips gives what was meant by the misread legal forms of locale: those with full stops are put right wherever
// they stand, the others are words in capitals.
var legalSlips = sync.OnceValues(func() (*strings.Replacer, map[string]string) {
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

// gluedForm is a legal form without the blank before it.
var gluedForm = locale.NewPattern(`(?i)(\p{L}{3})({-paired forms})`)

// RepairName puts right the legal form of a name and digits inside its words;
// the other words of a name may be anything.
func RepairName(s string) string {
	dotted, meant := legalSlips()
	s = gluedForm.ReplaceAllString(s, "$1 $2")
	words := strings.Fields(dotted.Replace(spacedInitials.ReplaceAllString(s, "($1$2)")))
	for _, pair := range locale.Words("paired forms") {
		first, second, _ := strings.Cut(strings.ToUpper(strings.ReplaceAll(pair, ".", "")), " ")
		for i := 1; i+1 < len(words); i++ {
			a, b := capitals(words[i]), capitals(words[i+1])
			near := twoOf(a, first) && twoOf(b, second)
			switch whole := strings.HasPrefix(Squash(b), Squash(second)); {
			case whole && (meant[a] == first || near && b == second && Squash(a) != Squash(first)):
				words[i] = formAs(words[i], first)
			case !whole && near && (a == first || meant[a] == first || meant[b] == second):
				words[i], words[i+1] = formAs(words[i], first), formAs(words[i+1], second)
			}
		}
	}
	for i, w := range words {
		words[i] = digitsInWord(w)
		if legal := meant[capitals(w)]; i > 0 && i == len(words)-1 && LegalForm.MatchString(legal) {
			words[i] = legal
		}
	}
	return strings.Join(words, " ")
}

// capitals gives a word in capitals, without the full stops and commas around it.
func capitals(w string) string { return strings.ToUpper(strings.Trim(w, ".,")) }

// formAs gives a legal form in capitals unless the word read for it has small letters.
func formAs(w, form string) string {
	switch {
	case capitals(w) == form:
		return w
	case !AllUpper(w):
		return form[:1] + strings.ToLower(form[1:])
	}
	return form
}

// twoOf says whether two letters of a word of three stand in a short word, in their order.
func twoOf(short, word string) bool {
	ordered := func(i, j int) bool {
		_, rest, _ := strings.Cut(short, word[i:i+1])
		return strings.Contains(rest, word[j:j+1])
	}
	return len(word) == 3 && utf8.RuneCountInString(short) <= 4 && (ordered(0, 1) || ordered(0, 2) || ordered(1, 2))
}

// joinsToKnown says whether two pieces make a word of the lexicon that neither is.
func joinsToKnown(a, b string) bool {
	x, y := Squash(a), Squash(b)
	if len(x) < 2 || len(y) == 0 || len(x)+len(y) < 6 || strings.ContainsAny(a, ".,;:)") {
		return false
	}
	return lexicon()[x+y] && !(lexicon()[x] && lexicon()[y])
}

// zeroInCode reads one O among four digits or more as a zero, as in a postcode.
func zeroInCode(w string) string {
	rest := strings.Trim(strings.TrimRight(w, ",."), "0123456789")
	if d, _ := Counts(w); d < 4 || rest != "O" && rest != "o" {
		return w
	}
	return strings.Replace(w, rest, "0", 1)
}

// Of how many letters a word must be to be told by the others when one is wrong, and when one is missing or too many.
const (
	leastWord      = 5
	leastShortened = 7
)

// repairWord reads a word that is almost one of the lexicon as that: a clear one only
// where a doubled letter was read once or l and i were taken for each other, which OCR
// does without a doubt.
func repairWord(w string, clear bool) string {
	form := Squash(w)
	if len(form) < leastWord || lexicon()[form] || HasDigit(form) {
		return w
	}
	var near []string
	for _, known := range spellings() {
		switch d := Distance(form, known, 1); {
		case d == 0:
			return likeCase(w, known)
		case d == 1 && (len(known) == len(form) || len(form) >= leastShortened):
			near = append(near, known)
		}
	}
	for i := range len(form) {
		if known := form[:i+1] + form[i:]; lexicon()[known] {
			return likeCase(w, known)
		}
	}
	if clear || len(near) != 1 { // between two words there is nothing to choose
		return w
	}
	return likeCase(w, near[0])
}

// shortWord reads "JIn", "J1n" and "BIk" as what they were meant to be.
func shortWord(w string) string {
	core := strings.TrimRight(w, ".,")
	if len(core) < 2 || len(core) > 5 || AllUpper(w) && !strings.ContainsAny(w, "1!|") {
		return w
	}
	known := strings.ToLower(strings.Map(func(r rune) rune { return Swap(r, "Ii1!|", "lllll") }, core))
	known = strings.ToUpper(known[:1]) + known[1:]
	if !locale.Exactly("short spellings", known) || strings.EqualFold(known, core) {
		return w
	}
	if AllUpper(core) {
		known = strings.ToUpper(known)
	}
	return known + w[len(core):]
}

// markInWord reads an exclamation mark within or behind a word of capitals as I,
// within small letters as i.
func markInWord(w string) string {
	i := strings.IndexByte(w, '!')
	if _, l := Counts(w); i <= 0 || l < 2 {
		return w
	}
	if strings.ContainsFunc(w, unicode.IsLower) {
		return w[:i] + "i" + w[i+1:]
	}
	return w[:i] + "I" + w[i+1:]
}

// digitsInWord reads a digit between letters of a longer word as the letter it
// looks like, and any digit of a word that then is in the lexicon.
func digitsInWord(w string) string {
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

// likeCase writes known in the case of w and with the marks around it.
func likeCase(w, known string) string {
	core := strings.TrimFunc(w, isMark)
	switch {
	case core == "" || strings.ContainsFunc(core, isMark): // marks inside: two words that were glued
		return w
	case AllUpper(core):
		known = strings.ToUpper(known)
	case unicode.IsUpper([]rune(core)[0]):
		known = strings.ToUpper(known[:1]) + known[1:]
	}
	return strings.Replace(w, core, known, 1)
}
