package mapping

import (
	"bytes"
	_ "embed" // for synonyms.json
	"encoding/json"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
)

//go:embed synonyms.json
var synonymsFile []byte

// synonyms is the content of synonyms.json. Its expressions match names without case, accents and separators.
type synonyms struct {
	Types      []*kind
	Words      map[string]string // expressions that others insert as {word}
	Properties []synonym
	Exact      []synonym      // the fields that only the data of an e-invoice has
	Payable    *regexp.Regexp // matches the words in the title or description of a schema for invoices to pay
}

// kind is a built-in type, with the words that name it.
type kind struct {
	Name    string
	Titles  string            // matches the title of a schema that is meant for this type
	Also    string            // another type whose schemas this type fills too
	Words   map[string]string // what words of the vocabulary mean here: the issuer of an order is the buyer
	Neutral []string          // words that name the document itself
	// ListedOnly reports that only the names of its fields and their synonyms match. The labels of such a type are parts
	// of sentences, or fit the properties of too many other documents.
	ListedOnly bool `json:"listed_only"`

	titles  *regexp.Regexp
	targets func() []*target
}

// synonym describes the properties that mean one built-in field or column.
type synonym struct {
	Fields  map[string]string // the name of the field, by built-in type
	Party   string            // "seller" or "buyer", if the field describes one of them
	Names   string            // matches the path or title of a property that certainly means the field
	Similar string            // the same for a property that may mean it
	Phrases []string          // compared word by word, like the field's labels
	Prefer  string            // matches the property that gets the field if several mean it
	Unless  string            // matches the words in a title or description that give the name another meaning
	Columns []synonym
	// Repeated reports that a document may have the field several times, although the built-in type does not declare that.
	Repeated bool

	// A field that the built-in type lacks is made from others.
	Type  doc.FieldType
	Parts []string
	Sign  string // "-" or "+": only the amounts with this sign, without it; "word": "debit" or "credit"

	names, similar, prefer, unless *regexp.Regexp
}

// target is a built-in field or column, with everything by which a property can name it.
type target struct {
	doc.FieldSpec
	synonym synonym
	ownKey  string // of its name; empty if the built-in type lacks the field
	columns []*target
	phrases func() phrases
}

var loadSynonyms = sync.OnceValue(func() (s synonyms) {
	decodeData("synonyms.json", synonymsFile, &s)
	s.compile(s.Properties, "{group}*")
	s.compile(s.Exact, "{group}*")
	shipped := types.Shipped()
	for _, k := range s.Types {
		t := shipped[slices.IndexFunc(shipped, func(t doc.Type) bool { return t.Name == k.Name })]
		if k.Titles != "" {
			k.titles = regexp.MustCompile(k.Titles)
		}
		k.targets = sync.OnceValue(func() []*target { return k.newTargets(s.Properties, t.Fields, false) })
	}
	return s
})

func decodeData(name string, data []byte, into any) {
	d := json.NewDecoder(bytes.NewReader(data))
	d.DisallowUnknownFields()
	if err := d.Decode(into); err != nil {
		panic("mapping: " + name + ": " + err.Error()) // a broken build, which the package's tests find
	}
}

var placeholder = regexp.MustCompile(`\{[a-z]+\}`)

// compile compiles the expressions in list. prefix matches what may precede a name.
func (s synonyms) compile(list []synonym, prefix string) {
	whole := func(names string) string {
		if names == "" {
			return ""
		}
		names = "^" + prefix + "(?:" + names + ")$"
		for placeholder.MatchString(names) {
			names = placeholder.ReplaceAllStringFunc(names, func(word string) string { return "(?:" + s.Words[strings.Trim(word, "{}")] + ")" })
		}
		return names
	}
	optional := func(flags, expr string) *regexp.Regexp {
		if expr == "" {
			return nil
		}
		return regexp.MustCompile(flags + expr)
	}
	for i := range list {
		x := &list[i]
		x.names, x.similar = optional("", whole(x.Names)), optional("", whole(x.Similar))
		x.prefer, x.unless = optional("", x.Prefer), optional("(?i)", x.Unless)
		s.compile(x.Columns, "")
	}
}

// newTargets returns the fields or columns that list names for k, followed by the remaining specs.
func (k *kind) newTargets(list []synonym, specs []doc.FieldSpec, areColumns bool) (out []*target) {
	add := func(spec doc.FieldSpec, s synonym) {
		t := &target{FieldSpec: spec, synonym: s, columns: k.newTargets(s.Columns, spec.Columns, true)}
		if t.Repeated = t.Repeated || s.Repeated; s.Type == "" {
			t.ownKey = key(spec.Name)
		}
		t.phrases = sync.OnceValue(func() phrases { return k.newPhrases(t, areColumns) })
		out = append(out, t)
	}
	for _, s := range list {
		if name := s.Fields[k.Name]; name != "" {
			spec, ok := doc.Type{Fields: specs}.Field(name)
			if !ok {
				spec = doc.FieldSpec{Name: name, Type: s.Type}
			} else {
				s.Type = ""
			}
			add(spec, s)
		}
	}
	for _, spec := range specs {
		if !slices.ContainsFunc(out, func(t *target) bool { return t.Name == spec.Name }) {
			add(spec, synonym{})
		}
	}
	return out
}

// kindOf returns the named built-in type, or nil for any other name.
func kindOf(name string) *kind {
	kinds := loadSynonyms().Types
	if i := slices.IndexFunc(kinds, func(k *kind) bool { return k.Name == name }); i >= 0 {
		return kinds[i]
	}
	return nil
}

func key(name string) string { return strings.ReplaceAll(types.NameOf(name), "_", "") }

// matchesAny reports whether re, which may be nil, matches one of texts.
func matchesAny(re *regexp.Regexp, texts ...string) bool {
	return re != nil && slices.ContainsFunc(texts, re.MatchString)
}
