package induction

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/extract/jsonschema"
	"github.com/recto-edge/recto/node/extract/learned/induction/seriestest"
)

type object = seriestest.Object

// document is a document with its right answer, and with the passages that a model cites, by JSON pointer.
type document struct {
	*source
	data     object
	passages map[string]string
}

func wordsOf(pages ...string) doc.Reading {
	words := fixturetest.Pages(pages...)
	for i := range words.Pages {
		words.Pages[i].Source = doc.FromText
	}
	return words
}

func generated(d seriestest.Document) document {
	out := document{transcribe(wordsOf(d.Pages...)), d.Data, map[string]string{}}
	for name, text := range d.Passages {
		out.passages["/"+strings.ReplaceAll(name, ".", "/")] = text
	}
	return out
}

// replay reads documents in order, and learns those that raise a doubt.
type replay struct {
	testing.TB
	docType  doc.Type
	examples []*Example
	free     []string // the IDs of the free areas
	// course has an M for each request, a dot for each document read alone, and an X if that reading was wrong.
	course string
	log    []string
	// distort changes a value of the teacher, if it is set.
	distort func(*doc.Field)
}

func newReplay(tb testing.TB, schema string) *replay {
	tb.Helper()
	docType, err := jsonschema.Convert([]byte(schema), "series")
	if err != nil {
		tb.Fatal(err)
	}
	return &replay{TB: tb, docType: docType}
}

func (r *replay) fieldsOf(specs []doc.FieldSpec, data any) (fields []doc.Field) {
	for _, spec := range specs {
		v := data
		for _, name := range strings.Split(spec.Pointer, "/")[1:] {
			parent, _ := v.(object)
			v = parent[name]
		}
		items, _ := v.([]any)
		f := doc.Field{Name: spec.Name, Type: spec.Type, Accepted: true}
		if spec.Type == doc.Table {
			for _, item := range items {
				f.Rows = append(f.Rows, r.fieldsOf(spec.Columns, item))
			}
			fields = append(fields, f)
			continue
		} else if !spec.Repeated {
			items = []any{v}
		}
		for _, item := range items {
			var err error
			if f.Value, err = jsonschema.FromJSON(spec, []byte(encodeJSON(item))); err != nil {
				r.Fatal(err)
			} else if f.Value != "" {
				fields = append(fields, f)
			}
		}
	}
	return fields
}

func (r *replay) resultOf(d document) doc.Result {
	var data any
	if err := json.Unmarshal([]byte(encodeJSON(d.data)), &data); err != nil {
		r.Fatal(err)
	}
	return doc.Result{Fields: r.fieldsOf(r.docType.Fields, data)}
}

// teach adds the example of d. As on a node, a passage is located where its text is first printed.
func (r *replay) teach(d document, a Answer) {
	n, p := len(r.examples), newPage(d.transcript)
	a.ID, a.At, a.Result = doc.ID(fmt.Sprint(n)), time.Unix(int64(n), 0), r.resultOf(d)
	for _, spec := range r.docType.Fields {
		if f, found := a.Result.Field(spec.Name), p.findText(d.passages[spec.Pointer]); f != nil && len(found) > 0 {
			(&reader{source: d.source}).setPlace(f, found[0])
		}
	}
	for i := 0; i < len(a.Result.Fields) && r.distort != nil; i++ {
		r.distort(&a.Result.Fields[i])
	}
	stored := new(Example)
	if err := json.Unmarshal([]byte(encodeJSON(learn(r.docType, d.source, a))), stored); err != nil {
		r.Fatal(err)
	}
	r.examples = append(r.examples, stored)
}

func (r *replay) read(d document) Reading {
	return read(r.examples, r.docType, "new", d.source, func(*Example) []string { return r.free })
}

func listValues(fields []doc.Field) (values []string) {
	for _, f := range fields {
		values = append(values, f.Name+"="+f.Value)
		for _, row := range f.Rows {
			values = append(values, fmt.Sprint(listValues(row)))
		}
	}
	return values
}

// differences describes the first wrong value of each field.
func (r *replay) differences(d document, reading Reading) (wrong []string) {
	right := r.resultOf(d)
	for _, spec := range r.docType.Fields {
		got, want := listValues(reading.Values[spec.Name].Fields), listValues(ValuesOf(right, spec))
		for len(got) > 0 && len(want) > 0 && got[0] == want[0] {
			got, want = got[1:], want[1:]
		}
		if !slices.Equal(got, want) {
			wrong = append(wrong, fmt.Sprintf("got %q, want %q", firstN(got, 1), firstN(want, 1)))
		}
	}
	return wrong
}

func (r *replay) process(d document) {
	reading := r.read(d)
	wrong, mark := r.differences(d, reading), "."
	if len(reading.Doubts) > 0 {
		mark = "M"
		r.teach(d, Answer{})
	} else if len(wrong) > 0 {
		mark = "X"
	}
	if mark != "." && len(reading.Neighbours) >= minSupport {
		r.log = append(r.log, fmt.Sprint(len(r.course), " ", mark, " ", firstN(reading.Doubts, 4), firstN(wrong, 2)))
	}
	r.course += mark
}

// expect fails if a document was read wrongly, or if there were too many requests.
func (r *replay) expect(maxRequests int) {
	r.Helper()
	if r.Log(r.course); strings.Contains(r.course, "X") || strings.Count(r.course, "M") > maxRequests {
		if wrong := filter(r.log, func(entry string) bool { return strings.Contains(entry, " X ") }); wrong != nil {
			r.log = wrong
		}
		r.Errorf("want no X and at most %d requests:\n%s", maxRequests, strings.Join(firstN(r.log, 12), "\n"))
	}
}

func TestRead_GeneratedLayouts(t *testing.T) {
	requests := map[string]int{ // as measured; lower them after an improvement
		"admission": 5, "analysis": 3, "boolean": 3, "certificate": 7, "claim": 4, "dated": 3,
		"enum": 3, "format": 3, "inspection": 5, "manifest": 4, "optional": 3, "permit": 5,
		"plain": 3, "reading": 3, "repair": 4, "ticket": 4,
	}
	for _, s := range slices.Concat(seriestest.All, seriestest.Simple) {
		t.Run(s.Name, func(t *testing.T) {
			r := newReplay(t, s.Schema)
			for i := range 50 {
				r.process(generated(s.Document(0, i)))
			}
			r.expect(requests[s.Name])
		})
	}
}
