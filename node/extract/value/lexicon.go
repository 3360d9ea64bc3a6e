package value

import (
	"maps"
	"regexp"
	"slices"
	"strings"
	"sync"
	"unicode"

	"github.com/recto-edge/recto/node/extract/locale"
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

// byLength holds the lexicon's words by length, for the search of near ones.
var byLength = sync.OnceValue(func() map[int][]string {
	out := map[int][]string{}
	for _, w := range slices.Sorted(maps.Keys(lexicon())) {
		out[len(w)] = append(out[len(w)], w)
	}
	return out
})

// byShape holds the lexicon's words by their letters' shapes.
var byShape = sync.OnceValue(func() map[string]string {
	out := map[string]string{}
	for _, w := range slices.Sorted(maps.Keys(lexicon())) {
		out[shapes(w)] = w
	}
	return out
})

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
var spacedInitials = regexp.MustCompile(`\(\s?(\p{Lu})\s(\p{Lu})\s?\)`)

// legalMarks puts right single letters of legal forms.
var legalMarks = strings.NewReplacer("S.r.I.", "S.r.l.", "z 0.0.", "z o.o.", "z 0.o.", "z o.o.", "z o.0.", "z o.o.", "d.0.0.", "d.o.o.")

// gluedForm is a legal form without the blank before it.
var gluedForm = regexp.MustCompile(`(?i)(\p{L}{3})(sdn\.?\s?bhd)\b`)

// RepairName puts right the legal form of a name and digits inside its words;
// the other words of a name may be anything.
func RepairName(s string) string {
	s = gluedForm.ReplaceAllString(s, "$1 $2")
	words := strings.Fields(legalMarks.Replace(spacedInitials.ReplaceAllString(s, "($1$2)")))
	for i := 1; i+1 < len(words); i++ {
		if privateLimited(words[i], words[i+1]) {
			words[i], words[i+1] = formAs(words[i], "SDN"), formAs(words[i+1], "BHD")
		}
	}
	for i, w := range words {
		bare := strings.ToUpper(strings.Trim(w, ".,"))
		legal, ok := legalSlips[bare]
		last := i == len(words)-1
		switch {
		case ok && i > 0 && legal == "SDN" && !last && (LegalForm.MatchString("SDN "+words[i+1]) || legalSlips[strings.ToUpper(strings.Trim(words[i+1], ".,"))] == "BHD"):
			words[i] = legal
		case ok && i > 0 && legal != "SDN" && last:
			words[i] = legal
		default:
			words[i] = digitsInWord(w)
		}
	}
	return strings.Join(words, " ")
}

// privateLimited says whether two words are "SDN BHD" with one of them misread: two letters
// of three are left.
func privateLimited(a, b string) bool {
	if Squash(a) == "sdn" && strings.HasPrefix(Squash(b), "bhd") {
		return false // nothing to put right
	}
	a, b = strings.ToUpper(strings.Trim(a, ".,")), strings.ToUpper(strings.Trim(b, ".,"))
	return twoOf(a, "SDN") && twoOf(b, "BHD") && (a == "SDN" || b == "BHD" || legalSlips[a] == "SDN" || legalSlips[b] == "BHD")
}

// formAs gives a legal form in capitals unless the word read for it has small letters.
func formAs(w, form string) string {
	switch {
	case strings.EqualFold(strings.Trim(w, ".,"), form):
		return w
	case w != strings.ToUpper(w):
		return form[:1] + strings.ToLower(form[1:])
	}
	return form
}

// twoOf says whether two letters of a word of three stand in a short word, in their order.
func twoOf(short, word string) bool {
	if n := len([]rune(short)); n < 2 || n > 4 {
		return false
	}
	for skip := range word {
		at := 0
		for _, c := range word[:skip] + word[skip+1:] {
			i := strings.IndexRune(short[at:], c)
			if i < 0 {
				at = -1
				break
			}
			at += i + 1
		}
		if at >= 0 {
			return true
		}
	}
	return false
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

// leastWord is of how many letters a word must be to be told by the others when one is wrong.
const leastWord = 5

// repairWord reads a word that is almost one of the lexicon as that: a clear one only
// where a doubled letter was read once or l and i were taken for each other, which OCR
// does without a doubt.
func repairWord(w string, clear bool) string {
	form := Squash(w)
	if len(form) < leastWord || lexicon()[form] || HasDigit(form) {
		return w
	}
	if known, ok := byShape()[shapes(form)]; ok {
		return likeCase(w, form, known)
	}
	for i := range len(form) {
		if known := form[:i+1] + form[i:]; lexicon()[known] {
			return likeCase(w, form, known)
		}
	}
	if clear {
		return w
	}
	found := ""
	for n := len(form) - 1; n <= len(form)+1; n++ {
		if n < leastWord {
			continue
		}
		for _, known := range byLength()[n] {
			if (n != len(form) && len(form) < 7) || Distance(form, known, 1) > 1 {
				continue
			}
			if found != "" {
				return w // between two words there is nothing to choose
			}
			found = known
		}
	}
	if found == "" {
		return w
	}
	return likeCase(w, form, found)
}

// legalSlips are ways in which OCR misreads short legal forms.
var legalSlips = map[string]string{"5/B": "S/B", "S/D": "S/B", "S/8": "S/B", "5/8": "S/B", "SDW": "SDN", "SBN": "SDN", "SIN": "SDN", "SON": "SDN", "5DN": "SDN", "SDM": "SDN", "8HD": "BHD", "BHO": "BHD", "3HD": "BHD", "BH0": "BHD", "6MBH": "GMBH"}

// alike writes the letters that look like an l as one.
var alike = strings.NewReplacer("I", "l", "i", "l", "1", "l", "!", "l", "|", "l")

// shortWord reads "JIn", "J1n" and "BIk" as what they were meant to be.
func shortWord(w string) string {
	core := strings.TrimRight(w, ".,")
	if len(core) < 2 || len(core) > 5 || w == strings.ToUpper(w) && !strings.ContainsAny(w, "1!|") {
		return w
	}
	known := strings.ToLower(alike.Replace(core))
	known = strings.ToUpper(known[:1]) + known[1:]
	if !locale.Exactly("short spellings", known) || strings.EqualFold(known, core) {
		return w
	}
	if core == strings.ToUpper(core) {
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
	rs, all := []rune(w), []rune(w)
	lower := strings.ContainsFunc(w, unicode.IsLower)
	for i, r := range rs {
		x, ok := letterOf(r, lower)
		if !ok {
			continue
		}
		all[i] = x
		if i > 0 && i+1 < len(rs) && unicode.IsLetter(rs[i-1]) && unicode.IsLetter(rs[i+1]) && l >= 3 {
			rs[i] = x
		}
	}
	if lexicon()[Squash(string(all))] {
		return string(all)
	}
	return string(rs)
}

// letterOf gives the letter that a digit looks like, in a word with small letters or without.
func letterOf(r rune, lower bool) (rune, bool) {
	letters := "OISB"
	if lower {
		letters = "ols"
	}
	if i := strings.IndexRune("0158", r); i >= 0 && i < len(letters) {
		return rune(letters[i]), true
	}
	return r, false
}

// likeCase writes known in the case of w and with the marks around it.
func likeCase(w, form, known string) string {
	start := strings.IndexFunc(w, IsAlnum)
	end := strings.LastIndexFunc(w, IsAlnum)
	core := w[start:]
	if end >= start {
		size := len(string([]rune(w[end:])[:1]))
		core = w[start : end+size]
	}
	if len(Squash(core)) != len(form) || strings.ContainsFunc(core, func(r rune) bool { return !IsAlnum(r) }) {
		return w // marks inside: two words that were glued
	}
	fixed := known
	switch {
	case core == strings.ToUpper(core):
		fixed = strings.ToUpper(known)
	case unicode.IsUpper([]rune(core)[0]):
		fixed = strings.ToUpper(known[:1]) + known[1:]
	}
	return strings.Replace(w, core, fixed, 1)
}
