package direction

import (
	"slices"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/unicode/bidi"

	"github.com/recto-edge/recto/node/doc"
)

const (
	brackets      = "()[]{}«»" // in pairs
	trailingSigns = ",.:;!?%٪،؛؟"
	leadingSigns  = "#-−+"
)

// FromVisual is like Order, for words whose characters are given from left to right, as the page shows them.
func FromVisual(words []doc.Word) {
	if !AnyRightToLeft(words) {
		return
	}
	for i := range words {
		words[i].Text = Flip(words[i].Text)
	}
	orderLines(words, moveSigns)
	for _, line := range split(words, func(a, b doc.Word) bool { return a.Line != b.Line }) {
		if AnyRightToLeft(line) {
			orientBrackets(line)
		}
	}
}

// Flip converts the characters of a word from left-to-right order to logical order, or back. It does not change a word
// without right-to-left letters.
func Flip(word string) string {
	if !HasRightToLeft(word) {
		return word
	}
	runes := []rune(word)
	isCore := func(r rune) bool { return isAlphanumeric(r) && !isRightToLeft(r) }
	for _, run := range split(runes, func(a, b rune) bool { return isRightToLeft(a) || isRightToLeft(b) }) {
		from, to := slices.IndexFunc(run, isCore), len(run)
		if from < 0 {
			continue
		}
		for !isCore(run[to-1]) {
			to--
		}
		if to < len(run) && isNumberSuffix(run[to]) {
			to++
		}
		slices.Reverse(run[from:to])
	}
	slices.Reverse(runes)
	return string(runes)
}

// isNumberSuffix reports whether r is a sign, such as % or €, that stays on the right of its number.
func isNumberSuffix(r rune) bool {
	p, _ := bidi.LookupRune(r)
	return p.Class() == bidi.ET && r != '#'
}

// moveSigns moves the punctuation around the numbers and Latin runs of a phrase to its logical place. The comma after
// "14" is printed on its left, for example. The phrase is given from left to right.
func moveSigns(phrase []doc.Word, page bool) {
	if runsRightToLeft(phrase, wordText, page) {
		for _, run := range leftToRightRuns(phrase, wordText) {
			moveSignsOfRun(run)
		}
	} else if page && len(phrase) == 1 && strings.IndexAny(phrase[0].Text, ":%٪") == 0 && !HasRightToLeft(phrase[0].Text) {
		moveSignsOfRun(phrase)
	}
}

func moveSignsOfRun(run []doc.Word) {
	count := 0
	for _, w := range run {
		for _, r := range w.Text {
			if strings.ContainsRune(brackets, r) {
				count++
			}
		}
	}
	first, last := &run[0].Text, &run[len(run)-1].Text
	left, right := trailingSigns, leadingSigns
	if count%2 == 1 { // the other bracket is outside the run
		left, right = left+brackets, right+brackets
	} else if inner := strings.TrimLeft(*first, brackets); strings.IndexAny(inner, "%٪") == 0 && strings.ContainsAny(*last, brackets) {
		left, right = left+brackets, right+brackets // "(%15)"
	}
	rest := strings.TrimLeft(*first, left)
	suffix := []rune((*first)[:len(*first)-len(rest)])
	*first = rest
	rest = strings.TrimRight(*last, right)
	prefix := []rune((*last)[len(rest):])
	slices.Reverse(suffix)
	slices.Reverse(prefix)
	*last = rest + string(suffix)
	*first = string(prefix) + *first
}

// orientBrackets makes each bracket of a line, which is in reading order, an opening or a closing one according to its
// position. PDF generators and PDFium disagree on whether a bracket in right-to-left text is stored mirrored.
func orientBrackets(line []doc.Word) {
	pairs, isOpen := []rune(brackets), map[int]bool{}
	for i, w := range line {
		if !strings.ContainsAny(w.Text, brackets) {
			continue
		}
		var b strings.Builder
		for at, r := range w.Text {
			if k := slices.Index(pairs, r); k >= 0 {
				pair := k / 2
				before := strings.ContainsFunc(w.Text[:at], isAlphanumeric)
				after := strings.ContainsFunc(w.Text[at+utf8.RuneLen(r):], isAlphanumeric)
				isOpen[pair] = after && !before || after == before && !isOpen[pair]
				if r = pairs[2*pair+1]; isOpen[pair] {
					r = pairs[2*pair]
				}
			}
			b.WriteRune(r)
		}
		line[i].Text = b.String()
	}
}
