package jsonschema

import (
	"bytes"
	"encoding/json"
	"errors"
	"slices"
	"strings"
	"sync"
	"time"

	validator "github.com/santhosh-tekuri/jsonschema/v6"
	"github.com/santhosh-tekuri/jsonschema/v6/kind"
	"golang.org/x/text/language"
	"golang.org/x/text/message"
)

// compiled is a parsed schema. It is safe for concurrent use.
type compiled struct {
	document
	layout    *node
	validator func() (*validator.Schema, error)
}

// maxCacheBytes limits the JSON text of the cached schemas. A full cache is emptied.
const maxCacheBytes = 8 << 20

var cache struct {
	sync.RWMutex
	schemas map[string]*compiled
	bytes   int
}

// compile returns the parsed form of a schema, from the cache if possible. Errors: Invalid.
func compile(data []byte) (*compiled, error) {
	cache.RLock()
	c := cache.schemas[string(data)]
	cache.RUnlock()
	if c != nil {
		return c, nil
	}
	d, err := normalise(data)
	if err != nil {
		return nil, err
	}
	c = &compiled{document: d, layout: layOut(d.root, "", false), validator: sync.OnceValues(d.newValidator)}
	cache.Lock()
	defer cache.Unlock()
	if cache.bytes += len(data) + d.size; cache.schemas == nil || cache.bytes > maxCacheBytes {
		cache.schemas, cache.bytes = map[string]*compiled{}, len(data)+d.size
	}
	cache.schemas[string(data)] = c
	return c, nil
}

func (d document) newValidator() (*validator.Schema, error) {
	const location = "urn:recto:schema"
	c := validator.NewCompiler()
	c.DefaultDraft(validator.Draft2020)
	c.UseLoader(validator.SchemeURLLoader{}) // supports no scheme, not even file
	c.UseRegexpEngine(newPattern)
	c.AssertFormat()
	c.RegisterFormat(timeFormat("date", time.DateOnly)) // the library's message would quote Go's parser
	c.RegisterFormat(timeFormat("date-time", time.RFC3339, "2006-01-02T15:04:05"))
	c.RegisterFormat(timeFormat("time", "15:04:05Z07:00", time.TimeOnly, "15:04"))
	err := c.AddResource(location, plain(d.standalone(d.root)))
	var schema *validator.Schema
	if err == nil {
		schema, err = c.Compile(location)
	}
	if err != nil {
		return nil, problem("", strings.Join(strings.Fields(err.Error()), " "))
	}
	return schema, nil
}

// timeFormat returns a format that allows any of the layouts. Documents rarely state a time zone, and Pydantic needs none.
func timeFormat(name string, layouts ...string) *validator.Format {
	return &validator.Format{Name: name, Validate: func(v any) error {
		text, isText := v.(string)
		for _, layout := range layouts {
			if _, err := time.Parse(layout, text); err == nil || !isText {
				return nil
			}
		}
		return errors.New("expected ISO 8601")
	}}
}

// Problem is a place where a result does not match its schema.
type Problem struct {
	Pointer string `json:"pointer"` // the JSON pointer of the value
	Message string `json:"message"`
	Missing bool   `json:"missing,omitempty"` // the value is required, and was not found
}

const missingValue = "the required value was not found"

// problems returns the places where v does not match the schema, sorted by pointer.
func (c *compiled) problems(v any) ([]Problem, error) {
	schema, err := c.validator()
	if err != nil {
		return nil, err
	}
	if !hasUsableNumbers(v) {
		return []Problem{{Message: "a number has too many digits"}}, nil
	}
	var mismatch *validator.ValidationError
	if err := schema.Validate(plain(v)); !errors.As(err, &mismatch) {
		return nil, err
	}
	out := problemsOf(mismatch)
	slices.SortFunc(out, func(a, b Problem) int { return strings.Compare(a.Pointer+" "+a.Message, b.Pointer+" "+b.Message) })
	return slices.Compact(out), nil
}

func problemsOf(e *validator.ValidationError) (out []Problem) {
	pointer := ""
	for _, step := range e.InstanceLocation {
		pointer = childPointer(pointer, step)
	}
	switch k := e.ErrorKind.(type) {
	case *kind.Required:
		for _, name := range k.Missing {
			out = append(out, Problem{Pointer: childPointer(pointer, name), Message: missingValue, Missing: true})
		}
		return out
	case *kind.Type:
		return []Problem{{Pointer: pointer, Message: describeWantedType(k.Want)}}
	case *kind.AnyOf, *kind.OneOf:
		if out = closestBranch(e); out != nil {
			return out
		}
	}
	for _, cause := range e.Causes {
		out = append(out, problemsOf(cause)...)
	}
	if len(out) == 0 {
		text := e.ErrorKind.LocalizedString(message.NewPrinter(language.BritishEnglish))
		out = []Problem{{Pointer: pointer, Message: "the value does not match the schema: " + shorten(text, maxTitle)}}
	}
	return out
}

// typeMessages says what a value must be, by JSON type. Each message is whole, so that the web interface can translate it.
var typeMessages = map[string]string{
	"integer": "the value must be a whole number", "number": "the value must be a number", "string": "the value must be text",
	"boolean": "the value must be yes or no", "array": "the value must be a list", "object": "the value must be a group of fields",
}

// describeWantedType returns the problem of a value that has none of the wanted JSON types.
func describeWantedType(wanted []string) string {
	wanted = slices.DeleteFunc(slices.Clone(wanted), func(name string) bool { return name == "null" })
	if len(wanted) == 1 {
		return typeMessages[wanted[0]]
	}
	return "the value does not match the schema: it has none of the allowed types"
}

// closestBranch returns the problems of the branch of a union that the value comes closest to: a branch of the value's
// type, with the fewest problems.
func closestBranch(union *validator.ValidationError) (best []Problem) {
	bestHasType := false
	for _, branch := range union.Causes {
		_, otherType := branch.ErrorKind.(*kind.Type)
		hasType := !otherType || len(branch.InstanceLocation) > len(union.InstanceLocation)
		found := problemsOf(branch)
		if best == nil || hasType && !bestHasType || hasType == bestHasType && len(found) < len(best) {
			best, bestHasType = found, hasType
		}
	}
	return best
}

// compact returns valid JSON without insignificant white space.
func compact(data []byte) json.RawMessage {
	var out bytes.Buffer
	_ = json.Compact(&out, data) // the caller has parsed data
	return out.Bytes()
}
