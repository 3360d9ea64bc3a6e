// Package mapping gives the properties of an imported JSON Schema the values of the built-in invoice and receipt
// readers. synonyms.json lists the usual names of each built-in field, such as vendor.name for seller_name.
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
	"github.com/recto-edge/recto/node/extract/types"
)

// The built-in types whose values are mapped.
const (
	Invoice = "invoice"
	Receipt = "receipt"
)

//go:embed synonyms.json
var synonymsFile []byte

// synonyms is the content of synonyms.json. Its expressions match names without case, accents and separators.
type synonyms struct {
	Words      map[string]string // expressions that others insert as {word}
	Titles     string            // matches the title or a property of a schema that is meant for invoices or receipts
	Properties []synonym

	titles *regexp.Regexp
}

// synonym describes the properties that mean one built-in field or column.
type synonym struct {
	Invoice, Receipt string // the name of the field in each type; "+" joins the parts of an address
	Names            string // matches the path of a property, or its title
	Unless           string // matches the words in a title or description that give the name another meaning
	Columns          []synonym

	names, unless *regexp.Regexp
}

var loadSynonyms = sync.OnceValue(func() (s synonyms) {
	d := json.NewDecoder(bytes.NewReader(synonymsFile))
	d.DisallowUnknownFields()
	if err := d.Decode(&s); err != nil {
		panic("mapping: synonyms.json: " + err.Error()) // a broken build, which the package's tests find
	}
	s.titles = regexp.MustCompile(s.Titles)
	s.compile(s.Properties, "{group}*")
	return s
})

var placeholder = regexp.MustCompile(`\{[a-z]+\}`)

// compile compiles the expressions in list. prefix matches what may precede a name.
func (s synonyms) compile(list []synonym, prefix string) {
	for i := range list {
		names := "^" + prefix + "(?:" + list[i].Names + ")$"
		for placeholder.MatchString(names) {
			names = placeholder.ReplaceAllStringFunc(names, func(word string) string { return "(?:" + s.Words[strings.Trim(word, "{}")] + ")" })
		}
		if list[i].names = regexp.MustCompile(names); list[i].Unless != "" {
			list[i].unless = regexp.MustCompile("(?i)" + list[i].Unless)
		}
		s.compile(list[i].Columns, "")
	}
}

func key(name string) string { return strings.ReplaceAll(types.NameOf(name), "_", "") }

// matches reports whether an imported field or column means s.
func (s synonym) matches(spec doc.FieldSpec) bool {
	path := spec.Pointer
	if path == "" { // the top-level list, or a field that is not in the schema
		path = spec.Name
	}
	switch {
	case spec.Structured, spec.Repeated, (spec.Type == doc.Table) != (len(s.Columns) > 0):
		return false
	case s.unless != nil && s.unless.MatchString(spec.Title+" "+spec.Description):
		return false
	}
	return s.names.MatchString(key(path)) || s.names.MatchString(key(spec.Title))
}

// field returns the name of the field in the named built-in type, or "".
func (s synonym) field(typeName string) string {
	return map[string]string{Invoice: s.Invoice, Receipt: s.Receipt}[typeName]
}

// Applies reports whether the imported type t has a property that a built-in reader can fill.
func Applies(t doc.Type) bool {
	return slices.ContainsFunc(t.Fields, func(spec doc.FieldSpec) bool {
		return slices.ContainsFunc(loadSynonyms().Properties, func(s synonym) bool { return s.matches(spec) })
	})
}

// IsForInvoices reports whether the title of t, or a property such as invoice_number, shows that t is meant for invoices
// or receipts.
func IsForInvoices(t doc.Type) bool {
	s := loadSynonyms()
	return s.titles.MatchString(key(t.Title)) || slices.ContainsFunc(t.Fields, func(spec doc.FieldSpec) bool {
		return s.Properties[0].matches(spec) && s.titles.MatchString(key(spec.Pointer))
	})
}

// WithoutStructured returns t without its structured fields and columns, which only a language model or a reviewer fills.
func WithoutStructured(t doc.Type) doc.Type {
	t.Fields = withoutStructured(t.Fields)
	return t
}

func withoutStructured(specs []doc.FieldSpec) []doc.FieldSpec {
	hasStructured := func(f doc.FieldSpec) bool {
		return f.Structured || slices.ContainsFunc(f.Columns, func(c doc.FieldSpec) bool { return c.Structured })
	}
	if !slices.ContainsFunc(specs, hasStructured) {
		return specs
	}
	var out []doc.FieldSpec
	for _, f := range specs {
		if f.Columns = withoutStructured(f.Columns); !f.Structured && (f.Type != doc.Table || len(f.Columns) > 0) {
			out = append(out, f)
		}
	}
	return out
}
