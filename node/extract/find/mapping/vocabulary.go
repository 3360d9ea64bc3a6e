package mapping

import (
	"cmp"
	_ "embed" // for vocabulary.json
	"regexp"
	"slices"
	"strings"
	"sync"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/core/value"
)

//go:embed vocabulary.json
var vocabularyFile []byte

// vocabulary is the content of vocabulary.json. Its lists use the words that are the keys of Synonyms.
type vocabulary struct {
	Synonyms        map[string][]string // the synonyms, translations and abbreviations of a word, of one or two words each
	Neutral         []string            // words that add no meaning
	NeutralInGroups []string            `json:"neutral_in_groups"` // the same in the name of an enclosing object
	NeutralInRows   []string            `json:"neutral_in_rows"`   // the same in the name of a column
	Generic         []string            // words that fit many fields
	Qualifiers      []string            // words that change the meaning of a name, and so must be matched
	Implied         map[doc.FieldType][]string
	Absorbs         map[string][]string // the words that a word makes redundant
	Parties         map[string]string   // matches the words by which a description names a party
	Formats         map[string]string   // matches the words by which a description asks for a format
	Shapes          []*shape            // the first that matches a name applies
	WithoutCents    []string            `json:"currencies_without_cents"`
	PostcodeLast    []string            `json:"countries_with_postcode_last"`

	meanings         map[string]string // the inverse of Synonyms
	parties, formats map[string]*regexp.Regexp
}

var loadVocabulary = sync.OnceValue(func() *vocabulary {
	v := &vocabulary{meanings: map[string]string{}}
	decodeData("vocabulary.json", vocabularyFile, v)
	for word, others := range v.Synonyms {
		for _, other := range append(others, word) {
			v.meanings[other] = word
		}
	}
	compile := func(exprs map[string]string) map[string]*regexp.Regexp {
		out := map[string]*regexp.Regexp{}
		for name, expr := range exprs {
			out[name] = regexp.MustCompile("(?i)" + expr)
		}
		return out
	}
	v.parties, v.formats = compile(v.Parties), compile(v.Formats)
	for _, s := range v.Shapes {
		s.names, s.holds = regexp.MustCompile(`(?:^|_)(?:`+s.Names+`)$`), regexp.MustCompile(s.Holds)
	}
	return v
})

// words is a sorted set of normalised words.
type words []string

func (w words) key() string { return strings.Join(w, " ") }

func (w words) without(others []string) words {
	return slices.DeleteFunc(slices.Clone(w), func(word string) bool { return slices.Contains(others, word) })
}

// with returns the union of w and others, without the words that another makes redundant.
func (w words) with(others ...string) words {
	out := words(slices.Compact(slices.Sorted(slices.Values(slices.Concat(w, others)))))
	for _, word := range out {
		if absorbed := loadVocabulary().Absorbs[word]; absorbed != nil {
			out = out.without(absorbed)
		}
	}
	return out
}

func (w words) isGeneric() bool { return len(w.without(loadVocabulary().Generic)) == 0 }

var camelCase = regexp.MustCompile(`([\p{Ll}\d])(\p{Lu})|(\p{Lu})(\p{Lu}\p{Ll}{2})`)

// splitName returns the words of a name or label in lower case, and without accents.
func splitName(text string) []string {
	if strings.ContainsFunc(text, unicode.IsUpper) {
		text = strings.ToLower(camelCase.ReplaceAllString(text, "$1$3 $2$4"))
	}
	out := strings.FieldsFunc(strings.ReplaceAll(text, "#", " no "), func(r rune) bool { return !value.IsAlnum(r) })
	for i, word := range out {
		if strings.ContainsFunc(word, func(r rune) bool { return r > unicode.MaxASCII }) {
			out[i] = cmp.Or(types.NameOf(word), word)
		}
	}
	return out
}

// wordsOf returns what the words of a name or label mean in a document of the type k.
func (k *kind) wordsOf(text string, isColumn bool) words {
	v, parts := loadVocabulary(), splitName(text)
	var out words
	for i := 0; i < len(parts); i++ {
		word := parts[i]
		if i+1 < len(parts) && v.meanings[word+" "+parts[i+1]] != "" {
			word += " " + parts[i+1]
			i++
		} else if len(word) > 3 && v.meanings[word] == "" && !strings.HasSuffix(word, "ss") && !strings.HasSuffix(word, "us") {
			word = strings.TrimSuffix(word, "s")
		}
		word = cmp.Or(v.meanings[word], word)
		word = cmp.Or(k.Words[word], word)
		if !slices.Contains(v.Neutral, word) && !slices.Contains(k.Neutral, word) && (!isColumn || !slices.Contains(v.NeutralInRows, word)) {
			out = append(out, word)
		}
	}
	return out.with()
}

// describedParty returns the party that a description names first, or "".
func (k *kind) describedParty(description string) (party string) {
	first := len(description)
	for name, re := range loadVocabulary().parties {
		if at := re.FindStringIndex(description); at != nil && at[0] < first {
			first, party = at[0], cmp.Or(k.Words[name], name)
		}
	}
	if party != seller && party != buyer {
		return "" // a bank issues a statement
	}
	return party
}

// The values of synonym.Party.
const (
	seller = "seller"
	buyer  = "buyer"
)

// phrases indexes the name, title, aliases and labels of a built-in field. Each map holds a weight that is 1 for the
// name, and falls towards 0 for the last label.
type phrases struct {
	spelled map[string]float64 // by the letters alone: invoicenumber
	whole   map[string]float64 // by words.key
	bare    map[string]float64 // the same without the words that the field's type implies
	known   map[string]bool    // all their words
}

func (k *kind) newPhrases(t *target, isColumn bool) phrases {
	p := phrases{map[string]float64{}, map[string]float64{}, map[string]float64{}, map[string]bool{}}
	own := slices.Concat([]string{t.Name, t.Title}, t.Aliases, t.synonym.Phrases)
	for i, text := range slices.Concat(own, t.Labels) {
		if strings.HasPrefix(text, "!") { // a phrase that is no label
			continue
		}
		weight := 1.0
		if i >= len(own) {
			weight = 0.9 * (1 - float64(i-len(own))/float64(len(t.Labels)))
		}
		add := func(to map[string]float64, key string) {
			if key != "" {
				to[key] = max(to[key], weight)
			}
		}
		w := k.wordsOf(text, isColumn)
		add(p.spelled, strings.Join(splitName(text), ""))
		add(p.whole, w.key())
		add(p.bare, w.without(loadVocabulary().Implied[t.Type]).key())
		for _, word := range w {
			p.known[word] = true
		}
	}
	return p
}

// How well the words of a property fit a phrase. The phrase's weight is added, and only decides within a level.
const (
	fitsWithExtraWord = 1 + iota // previous_unpaid_balance
	fitsWithoutType              // tax_value for "Total tax"
	fitsWhole
	fitsListed // by synonyms.json
)

// score returns how well w, the words of a property of the type of, name t, or 0.
func (t *target) score(w words, of doc.FieldType) float64 {
	v, p := loadVocabulary(), t.phrases()
	if weight := p.whole[w.key()]; weight > 0 {
		return fitsWhole + weight/2
	}
	bare := w.without(v.Implied[t.Type])
	hasType := len(bare) < len(w) || of != doc.Text && t.Type != doc.Identifier // "customer" is no "Customer number"
	if weight := p.bare[bare.key()]; weight > 0 && hasType {
		return fitsWithoutType + weight/2
	}
	best := 0.0
	for _, extra := range w {
		rest := w.without([]string{extra})
		isHarmless := p.known[extra] && !slices.Contains(v.Qualifiers, extra) && !slices.Contains(v.Generic, extra)
		if weight := p.whole[rest.key()]; weight > 0 && isHarmless && len(rest) > 1 && !rest.isGeneric() {
			best = max(best, fitsWithExtraWord+weight/2)
		}
	}
	return best
}
