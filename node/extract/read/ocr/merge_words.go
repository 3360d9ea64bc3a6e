package ocr

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/extract/read/ocr/alphabet"
)

// Confidences at which a reading counts.
const (
	clearLatin        = 0.95 // the built-in recogniser, for a word with letters
	clearNumber       = 0.8  // the built-in recogniser, for a number
	clearDigit        = 0.9  // the built-in recogniser, for a digit among letters that it does not know
	reliableExternal  = 0.8
	plausibleExternal = 0.5 // below this, the external recogniser neither wins nor contradicts
)

// disputedConfidence is the highest confidence of a word about whose digits the two recognisers disagree.
const disputedConfidence = 0.6

// maxAdvance is the widest distance between the centres of two Latin characters, in pixels of the strip.
const maxAdvance = 34

// imitations holds, by script, the Latin letters that the built-in recogniser confidently takes its letters for.
var imitations = map[alphabet.Script]string{
	alphabet.Greek:    "ABEHIKMNOPTXYZaeiknopqtuvwxy",
	alphabet.Cyrillic: "ABCEHIJKMNOPRSTWXYabcehijkmnoprstuwxy",
}

// numberPattern matches digits with the separators of amounts, dates and times between them.
var numberPattern = regexp.MustCompile(`[0-9]+(?:[.,/:-][0-9]+)*`)

// doubledZero matches a zero that Tesseract has also read as a letter.
var doubledZero = regexp.MustCompile(`[OΟО]0|0[OΟО]`)

// doubledSeparator matches a separator in a number that Tesseract has read twice.
var doubledSeparator = regexp.MustCompile(`([0-9][.,])[.,]([0-9])`)

// chooseWords returns the words of one segment of a line, which the built-in recogniser read as own and the external one
// as external. Digits and Latin words come from own, and other letters from external. A word about whose digits the two
// disagree gets at most disputedConfidence.
func chooseWords(script alphabet.Script, own []word, external word) []word {
	whole := joinWords(own)
	switch {
	case whole.text == external.text && len(own) > 0:
		for i := range own {
			own[i].conf = max(own[i].conf, external.conf)
		}
		return own
	case isLatinText(script, whole, external) || isOwnNumber(script, whole, external):
		if contradicts(script, external, whole) {
			disputeNumbers(own)
		}
		return own
	case external.text == "":
		return nil
	case hasDigit(external.text):
		external = mergeDigits(script, whole, external)
	}
	return []word{external}
}

// disputeNumbers lowers the confidence of the words with digits.
func disputeNumbers(words []word) {
	for i := range words {
		if hasDigit(words[i].text) {
			words[i].conf = min(words[i].conf, disputedConfidence)
		}
	}
}

// joinWords returns words as one word, without spaces and with their lowest confidence.
func joinWords(words []word) word {
	if len(words) == 0 {
		return word{}
	}
	whole := word{conf: 1, x0: words[0].x0, x1: words[len(words)-1].x1}
	for _, w := range words {
		whole.text, whole.chars, whole.conf = whole.text+w.text, append(whole.chars, w.chars...), min(whole.conf, w.conf)
	}
	return whole
}

// coversInk reports whether the characters of w leave no room for characters that the built-in recogniser dropped.
func coversInk(w word) bool {
	last := w.x0 - maxAdvance/3
	for _, c := range w.chars {
		if c.x-last > maxAdvance {
			return false
		}
		last = c.x
	}
	return w.x1+maxAdvance/3-last <= maxAdvance
}

// isLatinText reports whether own is a Latin word or has a sign such as €, which the external recogniser cannot read.
func isLatinText(script alphabet.Script, own, external word) bool {
	isForeign := hasForeignRune(external.text)
	if own.conf < clearNumber || !coversInk(own) || isForeign && script == alphabet.Vietnamese {
		return false
	}
	imitated, hasImitations := imitations[script]
	letters, distinct := countLetters(own.text, ""), countLetters(own.text, imitated)
	isWeak := !isForeign || external.conf < plausibleExternal
	switch {
	case distinct > 0 && hasDigit(own.text) && (isWeak || letters > 1 && !hasImitations): // an identifier
		return true
	case own.conf < clearLatin:
		return false
	case letters == 0: // Greek and Cyrillic letters stand in for signs, whereas signs stand in for Hangul
		return strings.ContainsAny(own.text, "€$£¥%") && (!isForeign || hasImitations && !strings.ContainsFunc(external.text, isForeignSign))
	case distinct > 0:
		return (letters > 1 || hasDigit(own.text)) && (hasImitations || !isForeign || own.conf >= certainWord || external.conf < reliableExternal)
	}
	// Only lower-case letters show that a word is Latin, because capitals have identical twins.
	return letters > 1 && strings.ContainsFunc(own.text, unicode.IsLower) && (isWeak || own.conf >= certainWord && external.conf < reliableExternal)
}

// countLetters returns the number of ASCII letters in text that are not in except.
func countLetters(text, except string) (n int) {
	for _, r := range text {
		if r < utf8.RuneSelf && unicode.IsLetter(r) && !strings.ContainsRune(except, r) {
			n++
		}
	}
	return n
}

// isOwnNumber reports whether own is a clear number in which the external recogniser saw no letters, or only doubtful ones.
func isOwnNumber(script alphabet.Script, own, external word) bool {
	switch {
	case own.conf < clearNumber || !hasDigit(own.text) || strings.ContainsFunc(own.text, unicode.IsLetter) || !coversInk(own):
		return false
	case !hasForeignRune(external.text):
		// If only the place of the punctuation around the number differs, external has it in logical order.
		return !slices.Equal(numberPattern.FindAllString(own.text, -1), numberPattern.FindAllString(external.text, -1)) || !hasSameRunes(own, external)
	case script == alphabet.Hangul && hasDigit(external.text): // an amount or a date with its unit
		return false
	case own.conf >= certainWord && external.conf < clearDigit && (len(own.text) == 1 || digitsOf(own.text) == digitsOf(external.text)):
		return true // Tesseract takes 3 for з, and may return both
	}
	return external.conf < plausibleExternal && own.conf >= clearLatin
}

// hasSameRunes reports whether a and b have the same characters, in any order.
func hasSameRunes(a, b word) bool {
	return slices.Equal(slices.Sorted(slices.Values([]rune(a.text))), slices.Sorted(slices.Values([]rune(b.text))))
}

// contradicts reports whether external has other digits than own. Two habits of Tesseract do not count: it drops digits
// in right-to-left text, and takes signs and Latin letters for digits.
func contradicts(script alphabet.Script, external, own word) bool {
	ours, theirs := digitsOf(own.text), digitsOf(external.text)
	isWeak := external.conf < plausibleExternal || external.conf < reliableExternal && own.conf >= certainWord
	if isWeak || theirs == "" || theirs == ours || script.RightToLeft() && len(theirs) < len(ours) {
		return false
	}
	if !strings.ContainsFunc(own.text, func(r rune) bool { return unicode.IsLetter(r) || unicode.Is(unicode.Sc, r) || r == '%' }) {
		return true
	}
	for _, digit := range ours { // theirs may have additional digits
		var found bool
		if _, theirs, found = strings.Cut(theirs, string(digit)); !found {
			return true
		}
	}
	return false
}

// mergeDigits returns external, a word with digits, with the numbers of own if own has them clearly.
func mergeDigits(script alphabet.Script, own, external word) word {
	if utf8.RuneCountInString(external.text) == len(own.chars)+1 {
		external.text = doubledZero.ReplaceAllString(external.text, "0")
	}
	clearText := make([]rune, len(own.chars))
	for i, c := range own.chars {
		if clearText[i] = c.r; unicode.IsDigit(c.r) && c.p < clearDigit {
			clearText[i] = '?'
		}
	}
	external.text = doubledSeparator.ReplaceAllString(external.text, "$1$2")
	theirs, ours := numberPattern.FindAllString(external.text, -1), numberPattern.FindAllString(own.text, -1)
	clearNumbers := numberPattern.FindAllString(string(clearText), -1)
	switch {
	case slices.Equal(theirs, ours) || slices.Equal(theirs, clearNumbers):
		if !strings.ContainsFunc(external.text, unicode.IsLetter) {
			external.conf = max(external.conf, own.conf)
		} else if script == alphabet.Hangul && hasDigit(external.text[:1]) { // a number with its unit
			external.conf = max(external.conf, clearDigit)
		}
		return external
	case len(ours) == len(theirs) && slices.Equal(ours, clearNumbers) && !mayHideLetters(ours, external.text):
		external.text = numberPattern.ReplaceAllStringFunc(external.text, func(string) (next string) {
			next, ours = ours[0], ours[1:]
			return next
		})
		if digitsOf(strings.Join(theirs, "")) == digitsOf(own.text) { // only separators differed
			return external
		}
	}
	external.conf = min(external.conf, disputedConfidence)
	return external
}

// mayHideLetters reports whether numbers have more digits than text, and those may be letters of text such as З or б.
func mayHideLetters(numbers []string, text string) bool {
	return hasForeignRune(text) && len(digitsOf(strings.Join(numbers, ""))) > len(digitsOf(text))
}

// hasForeignRune reports whether text has a letter or a sign that the built-in recogniser may not know.
func hasForeignRune(text string) bool {
	return strings.ContainsFunc(text, func(r rune) bool {
		return r >= utf8.RuneSelf && (unicode.IsLetter(r) || unicode.IsDigit(r) || unicode.IsMark(r)) || isForeignSign(r)
	})
}

// isForeignSign reports whether r is the numero sign or a currency sign such as ₪.
func isForeignSign(r rune) bool {
	return r == '№' || unicode.Is(unicode.Sc, r) && !strings.ContainsRune("€$£¥¢", r)
}

func hasDigit(text string) bool { return strings.ContainsAny(text, "0123456789") }

// digitsOf returns the ASCII digits of text.
func digitsOf(text string) string {
	return strings.Map(func(r rune) rune {
		if r < '0' || r > '9' {
			return -1
		}
		return r
	}, text)
}
