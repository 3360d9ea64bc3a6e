package ocr

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/ocr/alphabet"
)

// The remedies that a warning about unread text names. They are also keys of translations in ui/messages.
const (
	remedySetting = "add its language (%s) to the setting reading.languages and install Tesseract, or use a language model that reads images"
	remedyPackage = "install Tesseract with its language data (%s), or use a language model that reads images"
	remedyModel   = "enter the missing values, or use a language model that reads images"
	remedyDigits  = "its digits cannot be recognised reliably, so enter the numbers, or use a language model that reads images"
)

// remedy returns what the user can do about a script for which no language is both configured and installed.
func (e *Engine) remedy(script alphabet.Script) string {
	var packages []string
	for _, code := range script.Select(e.cfg.Languages) {
		language, _ := alphabet.Lookup(code)
		packages = append(packages, language.Package())
	}
	switch {
	case script.BuiltIn() || len(script.Codes()) == 0:
		return remedyModel
	case len(packages) == 0:
		return fmt.Sprintf(remedySetting, strings.Join(script.Codes(), ", "))
	}
	return fmt.Sprintf(remedyPackage, strings.Join(packages, ", "))
}

// withhold removes from the lines of g what the Latin output layer made of the script's letters. The words with letters
// that remain on such a line may be part of a longer name, so they lose confidence.
func (g scriptGroup) withhold() {
	for _, l := range g.lines {
		var kept []word
		for _, w := range l.words {
			if w, ok := g.latinPart(l, w); ok {
				if w.hasLetter() && l.head.foreign(certain) >= minLineSteps {
					w.conf = min(w.conf, alphabet.BesideUnread)
				}
				kept = append(kept, w)
			}
		}
		l.setWords(kept)
	}
}

// warning returns the warning about unread words in g. It holds the document only if the words are substantial.
func (g scriptGroup) warning(substantial bool, remedy string) []doc.Warning {
	if substantial {
		return []doc.Warning{doc.NewWarning(doc.WarnUnsupportedScript, g.script, remedy)}
	}
	return []doc.Warning{doc.NewWarning(doc.WarnScriptSkipped, g.script, remedy)}
}

// signedAmount matches an amount beside a currency sign, such as ₪ or ฿, that was read as a letter.
var signedAmount = regexp.MustCompile(`^(\pL[\d.,]+[.,]\d\d|\pL\d{1,3}(,\d{3})+|[\d.,]+[.,]\d\d\pL)$`)

// plainAmount matches an amount with two decimals and without a currency sign.
var plainAmount = regexp.MustCompile(`^-?\d[\d.,]*[.,]\d\d-?$`)

// latinPart returns w if it is a Latin word or a number, or else the number that adjoins the script's letters in w.
func (g scriptGroup) latinPart(l *line, w word) (word, bool) {
	hasSign := !g.stray && signedAmount.MatchString(w.text)
	chars := slices.DeleteFunc(slices.Clone(w.chars), func(c char) bool {
		at := l.head.between(c.x, c.x)
		return at.foreign(likely) > 0 || g.script == alphabet.Other && at.count(upsideDown, likely) > 0 || hasSign && unicode.IsLetter(c.r)
	})
	digits := countDigits(chars)
	switch {
	case len(chars) < len(w.chars) && g.stray && g.script.HasLookalikes() && plainAmount.MatchString(w.text):
		// A dotted or slashed zero resembles Θ or Ф. Removing characters would leave another amount.
		w.conf = min(w.conf, alphabet.BesideUnread)
		return w, true
	case len(chars) < len(w.chars):
		if digits < 2 || slices.ContainsFunc(chars, func(c char) bool { return unicode.IsLetter(c.r) }) {
			return word{}, false
		}
		w.chars, w.x0, w.x1 = chars, max(w.x0, chars[0].x-2*stepWidth), min(w.x1, chars[len(chars)-1].x+2*stepWidth)
		w.spell()
		return w, true
	case digits >= 2:
		return w, true
	case !w.hasLetter():
		return w, coversInk(w) || digits > 0
	}
	return w, w.conf >= sure && !g.script.CouldSpell(w.text)
}

func countDigits(chars []char) int {
	n := 0
	for _, c := range chars {
		if unicode.IsDigit(c.r) {
			n++
		}
	}
	return n
}

// checkExternal removes from the lines of g the numbers in Arabic-Indic digits, which no recogniser reads reliably. It
// returns a warning if there were any, or if the LineRecogniser failed on a substantial part of the page.
func (g scriptGroup) checkExternal() []doc.Warning {
	var unread tally
	digits := false
	for _, l := range g.lines {
		if g.script == alphabet.Arabic {
			digits = l.dropArabicDigits() || digits
		}
		l.setWords(g.withoutImitations(l))
		if l.external = true; l.conf < poor {
			unread.add(l)
		}
	}
	switch {
	case digits:
		return g.warning(true, remedyDigits)
	case unread.isSubstantial(g.all):
		return g.warning(true, remedyModel)
	case slices.ContainsFunc(g.lines, func(l *line) bool { return l.n == 0 && l.isStray() }):
		return g.warning(false, remedyModel)
	}
	return nil
}

// withoutImitations returns the words of l without Latin words in places where the script head is certain of the script
// of g. If such a word consists of look-alike letters, it is spelled in that script instead.
func (g scriptGroup) withoutImitations(l *line) []word {
	var kept []word
	for _, w := range l.words {
		covered := l.head.between(w.x0, w.x1)
		isImitation := g.script != alphabet.Vietnamese && w.hasLetter() && !hasForeignRune(w.text) && !hasDigit(w.text) &&
			3*covered.count(g.script, certain) > 2*len(covered)
		switch {
		case isImitation && g.script.CouldSpell(w.text):
			w.text = g.script.Spell(w.text)
		case isImitation && w.conf < clearLatin:
			continue
		}
		kept = append(kept, w)
	}
	return kept
}

// dropArabicDigits removes the words of l that are printed in Arabic-Indic digits, and reports whether l has such digits.
func (l *line) dropArabicDigits() bool {
	before := len(l.words)
	l.words = slices.DeleteFunc(l.words, func(w word) bool {
		covered := l.head.between(w.x0, w.x1)
		return 2*covered.count(arabicDigits, likely) > len(covered) ||
			strings.ContainsFunc(w.text, func(r rune) bool { return unicode.IsDigit(r) && r > unicode.MaxASCII })
	})
	return len(l.words) < before || l.head.count(arabicDigits, certain) >= minLineSteps
}

// setWords replaces the words of l, and derives its length and confidence from them.
func (l *line) setWords(words []word) {
	l.words, l.n, l.conf = words, 0, 0
	for _, w := range words {
		n := utf8.RuneCountInString(w.text)
		l.n, l.conf = l.n+n, l.conf+w.conf*float64(n)
	}
	l.conf /= float64(max(1, l.n))
}
