// Package redact removes identifiers from text before it is sent elsewhere. It detects account, card, tax and
// telephone numbers, e-mail addresses, dates of birth, long numbers of any kind and names after a title. It
// replaces texts with placeholders such as [IBAN_1], the same placeholder for every occurrence of a text, and
// restores the placeholders in a response.
//
// It guarantees that nothing is restored by position. Detection relies on format, check digits and preceding
// labels, and cannot find everything: callers must choose what may be sent, rather than what must be hidden.
package redact

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/extract/core/value"
)

// Kind is a type of identifier, as it appears in placeholders.
type Kind string

// Kinds of identifier.
const (
	Email   Kind = "EMAIL"
	IBAN    Kind = "IBAN"
	Card    Kind = "CARD"
	Tax     Kind = "TAX" // VAT and other taxpayer numbers
	Phone   Kind = "PHONE"
	Birth   Kind = "BIRTH"
	Number  Kind = "NUMBER" // long numbers, such as customer, insurance or contract numbers
	Name    Kind = "NAME"
	Address Kind = "ADDRESS"
	Date    Kind = "DATE"   // any other date
	Amount  Kind = "AMOUNT" // monetary amount
	Text    Kind = "TEXT"   // any other words
)

// Found is an identifier in a text, at byte offsets From to To.
type Found struct {
	Kind     Kind
	From, To int
}

// Find returns the identifiers in line, the most reliable first. Matches do not overlap.
func Find(line string) []Found {
	var out []Found
	for _, f := range identifierPatterns {
		for _, m := range f.re.FindAllStringSubmatchIndex(line, -1) {
			from, to := m[0], m[1]
			if len(m) > 2 && m[len(m)-2] >= 0 {
				from, to = m[len(m)-2], m[len(m)-1]
			}
			taken := slices.ContainsFunc(out, func(o Found) bool { return from < o.To && to > o.From })
			if !taken && f.valid(line, from, to) {
				out = append(out, Found{f.kind, from, to})
			}
		}
	}
	return out
}

// Redactor maps texts to placeholders and back for one LLM request. It is not safe for concurrent use.
type Redactor struct {
	texts        map[string]string // placeholder to text
	placeholders map[string]string // kind and normalised text to placeholder
	// count holds the number of placeholders of each kind.
	count map[Kind]int
}

// New returns an empty Redactor.
func New() *Redactor {
	return &Redactor{texts: map[string]string{}, placeholders: map[string]string{}, count: map[Kind]int{}}
}

// Redact returns the placeholder, such as [IBAN_1], that stands for text in an LLM request. kind is the type of the
// text. The same text always gets the same placeholder.
func (b *Redactor) Redact(kind Kind, text string) string {
	key := string(kind) + value.Squash(text)
	if p, ok := b.placeholders[key]; ok {
		return p
	}
	b.count[kind]++
	p := fmt.Sprintf("[%s_%d]", kind, b.count[kind])
	b.placeholders[key], b.texts[p] = p, text
	return p
}

// Counts returns the number of distinct identifiers replaced, by lower-case kind.
func (b *Redactor) Counts() map[string]int {
	out := map[string]int{}
	for k, n := range b.count {
		out[strings.ToLower(string(k))] = n
	}
	return out
}

var placeholderPattern = regexp.MustCompile(`\[?([A-Z]+)[_ ](\d+)\]?`)

// Restore replaces placeholders such as [IBAN_1] in an LLM's response with the original text. line is the redacted
// document text that the response refers to. If the model altered a placeholder, it is still restored if line has
// only one placeholder of that kind. The bool is false if a placeholder cannot be matched to one in line.
func (b *Redactor) Restore(response, line string) (string, bool) {
	ok := true
	out := placeholderPattern.ReplaceAllStringFunc(response, func(p string) string {
		m := placeholderPattern.FindStringSubmatch(p)
		if b.count[Kind(m[1])] == 0 {
			return p // document text that only resembles a placeholder
		}
		exact := "[" + m[1] + "_" + m[2] + "]"
		if text, known := b.texts[exact]; known && strings.Contains(line, exact) {
			return text
		}
		var same []string
		for _, on := range placeholderPattern.FindAllString(line, -1) {
			if strings.HasPrefix(on, "["+m[1]+"_") && !slices.Contains(same, on) {
				same = append(same, on)
			}
		}
		if len(same) != 1 {
			ok = false
			return p
		}
		return b.texts[same[0]]
	})
	return out, ok
}

// Clean replaces tabs and line breaks with spaces, and removes invisible characters: control characters, direction
// marks, and tag characters that can spell hidden text.
func Clean(line string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case r == '\t' || r == '\n' || r == '\r':
			return ' '
		case unicode.Is(unicode.Cc, r), unicode.Is(unicode.Cf, r), unicode.Is(unicode.Co, r), r >= 0xFE00 && r <= 0xFE0F, r >= 0xE0100 && r <= 0xE01EF:
			return -1
		}
		return r
	}, line)
}
