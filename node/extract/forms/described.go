package forms

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/pattern"
	"github.com/recto-edge/recto/node/extract/value"
)

// described is what a field is said to be, in the words of its title and its description.
type described struct {
	title  []string
	words  []string // of the description, in order
	quoted []string // parts of it in brackets or quotes: often what is printed
	box    string   // the number of the box that it names
}

var quotes = pattern.New(`\(([^()]+)\)|"([^"]+)"|“([^”]+)”|„([^“”]+)[“”]|«([^»]+)»`)

// boxSaid is how people name a box of a form: "box 2", "Feld 16a".
var boxSaid = locale.NewPattern(`(?i){boxes}\s+(\d{1,2}[a-z]?|[a-z])\b`)

// isBox says whether a caption has the number of the box that a description names. One box may have two: "e/f".
func (d described) isBox(c caption) bool {
	return d.box != "" && slices.Contains(strings.Split(strings.ToLower(c.box), "/"), d.box) && d.shares(c.text) > 0
}

// shares says how many of the words of a caption a description has.
func (d described) shares(caption string) float64 {
	words := wordsIn(caption)
	return float64(among(words, d.words, sameStem)) / float64(max(1, len(words)))
}

// among says how many of some words are like one of others.
func among(words, others []string, same func(a, b string) bool) int {
	return count(words, func(w string) bool { return slices.ContainsFunc(others, func(o string) bool { return same(w, o) }) })
}

// hasLabel says whether a text is one of some captions, however it is written.
func hasLabel(labels []string, text string) bool {
	return slices.ContainsFunc(labels, func(l string) bool { return value.Squash(l) == value.Squash(text) })
}

func describedBy(f doc.FieldSpec) described {
	d := described{title: wordsIn(f.Title), words: plainWords(f.Description), quoted: quotedIn(f.Description)}
	if m := boxSaid.FindStringSubmatch(f.Description); m != nil {
		d.box = strings.ToLower(m[1])
	}
	return d
}

// quotedIn gives the parts of a description that stand in brackets or quotes, but for examples of values.
func quotedIn(text string) (out []string) {
	for _, m := range quotes.FindAllStringSubmatch(text, -1) {
		said := strings.Join(m[1:], "")
		if locale.Begins("examples", said) {
			continue
		}
		for _, part := range strings.FieldsFunc(said, func(r rune) bool { return r == ',' || r == ';' }) {
			if part = strings.TrimSpace(part); speaks(part) && len(strings.Fields(part)) <= mostLike {
				out = append(out, part)
			}
		}
	}
	return out
}

// withQuoted gives a field the captions that its description quotes: in the head of a table one may be broken over lines.
func withQuoted(f doc.FieldSpec) []string {
	out := slices.Clone(f.Labels)
	for _, q := range quotedIn(f.Description) {
		if !hasLabel(out, q) {
			out = append(out, q)
		}
	}
	return out
}

// covers says whether a caption has all words of a field's title, as "Name and address" has those of both.
func covers(caption, title string) bool {
	words := wordsIn(title)
	return len(words) > 0 && among(words, wordsIn(caption), kin) == len(words)
}

// besides gives the caption of whom an address belongs to, where it has none of its own: "Customer" over the name and the address.
func besides(fields []doc.FieldSpec, i int) []string {
	words := wordsIn(fields[i].Title)
	if len(words) < 2 || !locale.Is("addresses", words[len(words)-1]) {
		return nil
	}
	for k, f := range fields {
		if whose := wordsIn(f.Title); k != i && ofWords(f.Type) && len(whose) > 0 && sameStem(whose[0], words[0]) && len(f.Labels) > 0 {
			return f.Labels[:1]
		}
	}
	return nil
}

// spans says of two days with one caption that they are the ends of a span.
func spans(fields []doc.FieldSpec) []doc.FieldSpec {
	first := map[string]int{}
	for i, f := range fields {
		if f.Type != doc.Date || len(f.Labels) == 0 {
			continue
		}
		form := value.Squash(f.Labels[0])
		if k, ok := first[form]; ok && fields[k].Hint == "" && f.Hint == "" {
			fields[k].Hint, fields[i].Hint = "range-start", "range-end"
		}
		first[form] = i
	}
	return fields
}

func plainWords(text string) []string {
	var out []string
	for _, w := range strings.FieldsFunc(text, func(r rune) bool { return !value.IsAlnum(r) }) {
		out = append(out, value.Squash(w))
	}
	return out
}

// How much a caption says that a description has word by word.
const (
	quotedLike = 1.2   // more than any likeness of words
	phraseLike = 0.62  // just enough: see leastLike
	forTitle   = 0.35  // of which so much by the words that the title has too
	forLetter  = 0.002 // of two that fit the longer one wins
	mostLetter = 50
)

// tells says how surely a description means a caption: it quotes it, or has all its words in a row.
func (d described) tells(caption string) (much float64, quoted bool) {
	words := plainWords(caption)
	form := strings.Join(words, "")
	if len(d.words) == 0 || form == "" {
		return 0, false
	}
	shared := among(d.title, words, sameStem)
	extra := forTitle*float64(shared)/float64(max(1, len(d.title))) + forLetter*float64(min(mostLetter, utf8.RuneCountInString(form)))
	if hasLabel(d.quoted, caption) {
		return quotedLike + extra, true
	}
	if len(words) == 1 && shared == 0 || !hasRun(d.words, form) {
		return 0, false
	}
	return phraseLike + extra, false
}

// hasRun says whether words one after another are a text, however it is written apart.
func hasRun(words []string, form string) bool {
	for i := range words {
		rest, ok := form, true
		for k := i; ok && rest != "" && k < len(words); k++ {
			rest, ok = strings.CutPrefix(rest, words[k])
		}
		if ok && rest == "" {
			return true
		}
	}
	return false
}

// speaks says whether a text has letters enough to be a caption: two signs are a word in Chinese and Japanese.
func speaks(text string) bool {
	signs := count([]rune(text), func(r rune) bool {
		return unicode.In(r, unicode.Han, unicode.Hiragana, unicode.Katakana, unicode.Hangul)
	})
	return signs > 1 || value.HasLetters(text, leastStem)
}
