package forms

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// fieldDescription holds the title and description of a field, parsed for matching against labels.
type fieldDescription struct {
	title  []string
	words  []string // words of the description, in order
	quoted []string // bracketed or quoted parts, often the printed label
	box    string   // form box number that the description names
}

var quotes = pattern.New(`\(([^()]+)\)|"([^"]+)"|“([^”]+)”|„([^“”]+)[“”]|«([^»]+)»`)

// boxReference matches a reference to a form box: "box 2", "Feld 16a".
var boxReference = locale.NewPattern(`(?i){boxes}\s+(\d{1,2}[a-z]?|[a-z])\b`)

// namesBox reports whether a field's description refers to a printed label by its box number, as on a tax form.
// For example, "Tax withheld, box 2" refers to the label "2 Federal income tax withheld". The description must
// also share a word with the label. A box may have two numbers, such as "e/f".
func (d fieldDescription) namesBox(label printedLabel) bool {
	return d.box != "" && slices.Contains(strings.Split(strings.ToLower(label.box), "/"), d.box) && d.wordOverlap(label.text) > 0
}

// wordOverlap returns the fraction of the label's words that occur in the description.
func (d fieldDescription) wordOverlap(label string) float64 {
	words := significantWords(label)
	return float64(countMatching(words, d.words, sameStem)) / float64(max(1, len(words)))
}

// countMatching returns how many elements of words match at least one element of candidates. The function same
// decides whether two words match.
func countMatching(words, candidates []string, same func(a, b string) bool) int {
	return count(words, func(w string) bool { return slices.ContainsFunc(candidates, func(o string) bool { return same(w, o) }) })
}

// hasLabel reports whether text equals one of labels, ignoring case, spaces and punctuation.
func hasLabel(labels []string, text string) bool {
	return slices.ContainsFunc(labels, func(l string) bool { return value.Squash(l) == value.Squash(text) })
}

// parseDescription parses the title and description of f.
func parseDescription(f doc.FieldSpec) fieldDescription {
	d := fieldDescription{title: significantWords(f.Title), words: normalisedWords(f.Description), quoted: quotedPhrases(f.Description)}
	if m := boxReference.FindStringSubmatch(f.Description); m != nil {
		d.box = strings.ToLower(m[1])
	}
	return d
}

// quotedPhrases returns the bracketed or quoted phrases of a description that could be labels. Example values are
// skipped.
func quotedPhrases(text string) (out []string) {
	for _, m := range quotes.FindAllStringSubmatch(text, -1) {
		phrase := strings.Join(m[1:], "")
		if locale.HasPrefix("examples", phrase) {
			continue
		}
		for _, part := range strings.FieldsFunc(phrase, func(r rune) bool { return r == ',' || r == ';' }) {
			if part = strings.TrimSpace(part); longEnoughForLabel(part) && len(strings.Fields(part)) <= maxLabelWords {
				out = append(out, part)
			}
		}
	}
	return out
}

// IsQuotedLabel reports whether the description of f quotes label, which is then no guess.
func IsQuotedLabel(f doc.FieldSpec, label string) bool {
	return hasLabel(quotedPhrases(f.Description), label)
}

// labelsWithQuoted returns the labels of the field f, plus any phrases quoted in its description. A quoted phrase
// is added even if it was not found on the page, because a table heading may be broken across lines.
func labelsWithQuoted(f doc.FieldSpec) []string {
	out := slices.Clone(f.Labels)
	for _, q := range quotedPhrases(f.Description) {
		if !hasLabel(out, q) {
			out = append(out, q)
		}
	}
	return out
}

// labelCoversTitle reports whether a label contains all words of a field's title. For example, "Name and address"
// covers both "Name" and "Address".
func labelCoversTitle(label, title string) bool {
	words := significantWords(title)
	return len(words) > 0 && countMatching(words, significantWords(label), differsByAffix) == len(words)
}

// addressOwnerLabel finds a label for the address field fields[i] by borrowing it from the matching name field.
// For example, "Customer address" borrows "Customer", which is often printed above both name and address. The
// result has one element. It is nil if fields[i] is not an address or has no matching field.
func addressOwnerLabel(fields []doc.FieldSpec, i int) []string {
	words := significantWords(fields[i].Title)
	if len(words) < 2 || !locale.Is("addresses", words[len(words)-1]) {
		return nil
	}
	for k, f := range fields {
		if owner := significantWords(f.Title); k != i && isTextType(f.Type) && len(owner) > 0 && sameStem(owner[0], words[0]) && len(f.Labels) > 0 {
			return f.Labels[:1]
		}
	}
	return nil
}

// markDateRanges finds pairs of date fields that share a label and so form a date range. It gives one
// field of the pair RolePeriodStart and the other RolePeriodEnd. It modifies fields in place and returns the slice.
func markDateRanges(fields []doc.FieldSpec) []doc.FieldSpec {
	first := map[string]int{}
	for i, f := range fields {
		if f.Type != doc.Date || len(f.Labels) == 0 {
			continue
		}
		form := value.Squash(f.Labels[0])
		if k, ok := first[form]; ok && fields[k].Role() == doc.RoleNone && f.Role() == doc.RoleNone {
			fields[k].Hint, fields[i].Hint = doc.RolePeriodStart.Hint(), doc.RolePeriodEnd.Hint()
		}
		first[form] = i
	}
	return fields
}

// normalisedWords splits text into alphanumeric words and normalises each with value.Squash.
func normalisedWords(text string) []string {
	var out []string
	for _, w := range strings.FieldsFunc(text, func(r rune) bool { return !value.IsAlnum(r) }) {
		out = append(out, value.Squash(w))
	}
	return out
}

// Scores for a label that occurs verbatim in a description.
const (
	quotedLabelScore = 1.2   // higher than any word similarity
	phraseLabelScore = 0.62  // just above minLabelScore
	titleWordBonus   = 0.35  // maximum bonus for words shared with the title
	lengthBonus      = 0.002 // bonus per character, so the longer label wins
	maxBonusLength   = 50
)

// scoreLabel rates how well a label printed on the page matches a field's description. The label matches if the
// description quotes it or contains its words consecutively. score is 0 if there is no match. quoted reports
// whether the description quotes the label.
func (d fieldDescription) scoreLabel(label string) (score float64, quoted bool) {
	words := normalisedWords(label)
	form := strings.Join(words, "")
	if len(d.words) == 0 || form == "" {
		return 0, false
	}
	shared := countMatching(d.title, words, sameStem)
	extra := titleWordBonus*float64(shared)/float64(max(1, len(d.title))) + lengthBonus*float64(min(maxBonusLength, utf8.RuneCountInString(form)))
	if hasLabel(d.quoted, label) {
		return quotedLabelScore + extra, true
	}
	if len(words) == 1 && shared == 0 || !containsPhrase(d.words, form) {
		return 0, false
	}
	return phraseLabelScore + extra, false
}

// containsPhrase reports whether some consecutive words, concatenated without spaces, equal phrase.
func containsPhrase(words []string, phrase string) bool {
	for i := range words {
		rest, ok := phrase, true
		for k := i; ok && rest != "" && k < len(words); k++ {
			rest, ok = strings.CutPrefix(rest, words[k])
		}
		if ok && rest == "" {
			return true
		}
	}
	return false
}

// longEnoughForLabel reports whether text has enough letters to be a label. Two Chinese, Japanese or Korean
// characters are enough.
func longEnoughForLabel(text string) bool {
	signs := count([]rune(text), func(r rune) bool {
		return unicode.In(r, unicode.Han, unicode.Hiragana, unicode.Katakana, unicode.Hangul)
	})
	return signs > 1 || value.HasLetters(text, minStemLen)
}
