package search

import (
	"bytes"
	"strings"
	"unicode"
)

const (
	minJoinedBytes = 5  // length of a number without separators; shorter ones would match by chance
	maxJoinedBytes = 40 // longer than any IBAN
	maxPrefixBytes = 6  // length of a word in capitals that may be part of a number, such as KI-HN
)

// numberGroup is a run of letters and digits in a number that is printed with separators.
type numberGroup struct {
	at       span // the word of the text that contains the group
	from, to int  // position in deriver.joined
	isStart  bool // a number may begin with this group
}

// addToNumber adds word to the number that is being read, or ends that number if word cannot be part of it.
// d.folded must hold a folded spelling of word.
func (d *deriver) addToNumber(word []byte, at span) {
	if len(word) == 1 && (word[0] == '/' || word[0] == '-') {
		return
	}
	core := trimPunctuation(word)
	hasLower := bytes.ContainsFunc(core, unicode.IsLower)
	isPrefix := len(core) > 0 && len(core) <= maxPrefixBytes && !hasLower
	if digits := countDigits(core); digits == 0 && !isPrefix || digits > 0 && isAmountOrDate(core) {
		d.flushNumber()
		return
	}
	if hasLower && bytes.Count(d.folded, []byte{' '}) == 2 { // a single word such as 10kg is no group of a number
		d.flushNumber()
		return
	}
	parts := bytes.Fields(d.folded)
	for i, part := range parts {
		isStart := len(d.groups) == 0 || i == 0 && len(parts) > 1 || countDigits(part) < len(part)
		if !isStart { // a label or prefix may be left out
			last := d.groups[len(d.groups)-1]
			isStart = countDigits(d.joined[last.from:last.to]) == 0
		}
		d.groups = append(d.groups, numberGroup{at, len(d.joined), len(d.joined) + len(part), isStart})
		d.joined = append(d.joined, part...)
	}
	if strings.IndexByte(",;:", word[len(word)-1]) >= 0 {
		d.flushNumber()
	}
}

// flushNumber emits the number that has been read without its separators, from each group at which it may begin.
func (d *deriver) flushNumber() {
	for i, first := range d.groups {
		if !first.isStart {
			continue
		}
		end := i
		for end+1 < len(d.groups) && d.groups[end+1].to-first.from <= maxJoinedBytes {
			end++
		}
		last := d.groups[end]
		if number := d.joined[first.from:last.to]; end > i && len(number) >= minJoinedBytes && countDigits(number) > 0 {
			d.emitWord(number, span{first.at.from, last.at.to})
		}
	}
	d.groups, d.joined = d.groups[:0], d.joined[:0]
}

// JoinNumber returns a reference number such as KB-2026-4400 in lower case and without its separators. It returns
// "" for text without digits or separators, for amounts and dates, and for very short or long text.
func JoinNumber(text string) string {
	if len(text) > 2*maxJoinedBytes {
		return ""
	}
	core := trimPunctuation([]byte(text))
	if countDigits(core) == 0 || isAmountOrDate(core) || isoDate.Match(core) {
		return ""
	}
	parts := bytes.Fields(Fold(core))
	if joined := bytes.Join(parts, nil); len(parts) > 1 && len(joined) >= minJoinedBytes && len(joined) <= maxJoinedBytes {
		return string(joined)
	}
	return ""
}

// isAmountOrDate reports whether the separators in word carry meaning: 12,50 is not 1250.
func isAmountOrDate(word []byte) bool {
	return bytes.IndexByte(word, ',') >= 0 || bytes.IndexByte(word, '.') >= 0 && typedAmount.Match(word) ||
		len(word) <= len("31.12.2026") && bytes.ContainsAny(word, "./-") && typedDate.Match(word)
}

// trimLeadingZeros removes the leading zeros of each word in folded text that keeps at least minNumberDigits digits.
func trimLeadingZeros(folded string) string {
	words := strings.Split(folded, " ")
	for i, word := range words {
		if bare := strings.TrimLeft(word, "0"); countDigits([]byte(bare)) >= minNumberDigits {
			words[i] = bare
		}
	}
	return strings.Join(words, " ")
}

func trimPunctuation(word []byte) []byte {
	return bytes.TrimFunc(word, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
}

func countDigits(word []byte) (n int) {
	for _, c := range word {
		if c >= '0' && c <= '9' {
			n++
		}
	}
	return n
}
