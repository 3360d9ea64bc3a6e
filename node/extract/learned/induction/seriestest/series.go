// Package seriestest generates series of invented documents in one layout, with the answers of a model that is always right.
package seriestest

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"regexp"
	"strings"
	"time"
)

// Object is a JSON object.
type Object = map[string]any

// Series generates the documents of one layout.
type Series struct {
	Name   string // valid as the name of a type
	Schema string
	write  func(*writer)
}

// Document is one document of a series.
type Document struct {
	// Key is printed on this document and on no other.
	Key string
	// Pages holds the text of each page in characters of equal width. Two or more spaces separate columns.
	Pages []string
	Data  Object
	// Passages holds the text that a model cites for the properties that are not printed as such.
	Passages map[string]string
	schema   string
}

// Document returns the nth document of the variant seed of s.
func (s Series) Document(seed uint64, n int) Document {
	w := &writer{Rand: rand.New(rand.NewPCG(seed, uint64(n))), Document: Document{Pages: []string{""}, Passages: map[string]string{}, schema: s.Schema}, number: n}
	w.Key = fmt.Sprintf("%s-%d", strings.ToUpper(s.Name[:3]), 10000+1000*int(seed%80)+n)
	s.write(w)
	return w.Document
}

// Response returns the model's response to a request for d.
func (d Document) Response() string {
	passages := []Object{}
	for field, text := range d.Passages {
		passages = append(passages, Object{"field": field, "text": text})
	}
	var schema struct{ Properties Object }
	err := json.Unmarshal([]byte(d.schema), &schema)
	for name := range schema.Properties {
		schema.Properties[name] = d.Data[name] // null if it is absent
	}
	b, marshalErr := json.Marshal(Object{"fields": schema.Properties, "passages": passages})
	if err = errors.Join(err, marshalErr); err != nil {
		panic("seriestest: cannot marshal a response: " + err.Error())
	}
	return string(b)
}

// Replace returns d with the first occurrence of old on each page replaced.
func (d Document) Replace(old, text string) Document {
	pages := make([]string, len(d.Pages))
	for i, page := range d.Pages {
		pages[i] = strings.Replace(page, old, text, 1)
	}
	d.Pages = pages
	return d
}

var column = regexp.MustCompile(`\S+( \S+)*`)

// PDF returns d as a born-digital PDF in a proportional font.
func (d Document) PDF() []byte {
	objects := []string{"<< /Type /Catalog /Pages 2 0 R >>", "", "<< /Type /Font /Subtype /Type1 /BaseFont /Helvetica >>"}
	escape, kids := strings.NewReplacer(`\`, `\\`, "(", `\(`, ")", `\)`), ""
	for _, page := range d.Pages {
		var text strings.Builder
		for y, line := range strings.Split(page, "\n") {
			for _, at := range column.FindAllStringIndex(line, -1) {
				fmt.Fprintf(&text, "BT /F1 9 Tf %d %d Td (%s) Tj ET\n", 40+5*at[0], 800-14*y, escape.Replace(line[at[0]:at[1]]))
			}
		}
		kids += fmt.Sprintf("%d 0 R ", len(objects)+1)
		objects = append(objects,
			fmt.Sprintf("<< /Type /Page /Parent 2 0 R /MediaBox [0 0 595 842] /Contents %d 0 R /Resources << /Font << /F1 3 0 R >> >> >>", len(objects)+2),
			fmt.Sprintf("<< /Length %d >>\nstream\n%sendstream", text.Len(), text.String()))
	}
	objects[1] = fmt.Sprintf("<< /Type /Pages /Kids [%s] /Count %d >>", kids, len(d.Pages))
	out, offsets := bytes.NewBufferString("%PDF-1.4\n"), ""
	for i, o := range objects {
		offsets += fmt.Sprintf("%010d 00000 n \n", out.Len())
		fmt.Fprintf(out, "%d 0 obj\n%s\nendobj\n", i+1, o)
	}
	size := len(objects) + 1
	fmt.Fprintf(out, "xref\n0 %d\n0000000000 65535 f \n%strailer << /Size %d /Root 1 0 R >>\nstartxref\n%d\n%%%%EOF\n", size, offsets, size, out.Len())
	return out.Bytes()
}

// writer composes one document.
type writer struct {
	*rand.Rand
	Document
	number int
}

func (w *writer) line(format string, args ...any) {
	for line := range strings.SplitSeq(fmt.Sprintf(format, args...), "\n") {
		w.Pages[len(w.Pages)-1] += strings.TrimRight(line, " ") + "\n"
	}
}

func (w *writer) newPage() { w.Pages = append(w.Pages, "") }

// skipTo adds empty lines until the page has n.
func (w *writer) skipTo(n int) {
	for strings.Count(w.Pages[len(w.Pages)-1], "\n") < n {
		w.line("")
	}
}

func (w *writer) pick(from ...string) string { return from[w.IntN(len(from))] }

func (w *writer) chance() bool { return w.IntN(2) == 0 }

// option returns one of the pairs of a printed text and its value.
func (w *writer) option(pairs ...string) (printed, value string) {
	i := 2 * w.IntN(len(pairs)/2)
	return pairs[i], pairs[i+1]
}

// date returns a date as it is printed in the given layout, and as YYYY-MM-DD.
func (w *writer) date(layout string) (printed, value string) {
	t := time.Date(2026, 1, 1+w.IntN(365), 0, 0, 0, 0, time.UTC)
	return t.Format(layout), t.Format(time.DateOnly)
}

func (w *writer) person() string {
	return w.pick("Anna", "Marek", "Ines", "Tobias", "Leila", "Oren", "Priya") + " " + w.pick("Varga", "Okafor", "Lindqvist", "Moreau", "Tanaka", "De Wit")
}

func (w *writer) company() string {
	return w.pick("Aldmoor", "Brenwick", "Corvale", "Dunmere", "East Harrow", "Fenwold") + " " + w.pick("Freight", "Foods", "Plastics", "Timber") + " " + w.pick("Ltd", "plc")
}

func (w *writer) town() string {
	return w.pick("Aldmoor", "Port Brenwick", "Corvale", "Dunmere", "St Ivel", "Upper Fenwold", "Garsby")
}

func (w *writer) part() string {
	return w.pick("Winch", "Wire rope", "Hook", "Brake", "Sheave", "Limit switch", "Slewing ring", "Hydraulic hose", "Shackle")
}

// phrase returns a description of n words.
func (w *writer) phrase(n int) string {
	words := []string{w.pick("Replace", "Inspect", "Clean", "Adjust", "Seal")}
	for len(words) < n {
		words = append(words, w.pick("upper", "valve", "housing", "and", "gasket", "rear", "bearing", "with", "filter", "pump", "cover"))
	}
	return strings.Join(words, " ")
}

// wrap divides text into lines of at most width characters.
func wrap(text string, width int) (lines []string) {
	for _, word := range strings.Fields(text) {
		if last := len(lines) - 1; last >= 0 && len(lines[last])+len(word) < width {
			lines[last] += " " + word
		} else {
			lines = append(lines, word)
		}
	}
	return lines
}

// amount prints cents with the given separators.
func amount(cents int, thousands, decimal string) string {
	if cents >= 100_000 {
		return fmt.Sprintf("%d%s%03d%s%02d", cents/100_000, thousands, cents/100%1000, decimal, cents%100)
	}
	return fmt.Sprintf("%d%s%02d", cents/100, decimal, cents%100)
}

func either(condition bool, yes, no string) string {
	if condition {
		return yes
	}
	return no
}

func box(isTicked bool) string { return either(isTicked, "[x]", "[ ]") }

// schemaOf returns an object schema. Each property is "name", which is a string, or "name:SCHEMA", where SCHEMA may be the name
// of a JSON type.
func schemaOf(properties ...string) string {
	for i, p := range properties {
		name, schema, _ := strings.Cut(p, ":")
		if !strings.HasPrefix(schema, "{") {
			schema = fmt.Sprintf(`{"type":%q}`, either(schema == "", "string", schema))
		}
		properties[i] = fmt.Sprintf("%q:%s", name, schema)
	}
	return `{"type":"object","properties":{` + strings.Join(properties, ",") + `}}`
}

func tableOf(properties ...string) string {
	return `{"type":"array","items":` + schemaOf(properties...) + `}`
}

func enumOf(values ...string) string {
	return `{"type":"string","enum":["` + strings.Join(values, `","`) + `"]}`
}

const (
	isoDate  = `{"type":"string","description":"as YYYY-MM-DD"}`
	dateType = `{"type":"string","format":"date"}`
)
