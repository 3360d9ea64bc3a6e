// Command schemas measures Recto on documents that each have their own JSON schema, as in public extraction
// benchmarks. The data is in the folders "schemas", "labels" and "documents", and "results/MODEL" holds the
// recorded responses of LLMs.
//
//	recto extract --json --words FILE > FOLDER/words/ID.json   run for each document
//	go run ./lab/schemas types FOLDER              writes a type per schema to FOLDER/types
//	go run ./lab/schemas find FOLDER gpt           counts a model's values that are found on the page
//	go run ./lab/schemas answer FOLDER             extracts without an LLM, to FOLDER/results/recto
//	go run ./lab/schemas -described answer FOLDER  the same without hand-written labels: results/recto_described
//	go run ./lab/schemas answer FOLDER gpt …       the same with recorded LLM responses: results/recto_gpt
package main

import (
	"bufio"
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/fields"
	"github.com/recto-edge/recto/node/extract/value"
	"github.com/recto-edge/recto/node/llm/fill/pages"
)

func main() {
	verbose := flag.Bool("v", false, "list the values that are not found")
	described := flag.Bool("described", false, "with answer: build types from the schema alone and let Recto find the labels, as for a type created from a description")
	flag.Usage = func() { fmt.Fprintln(os.Stderr, usage) }
	flag.Parse()
	var err error
	switch args := flag.Args(); {
	case len(args) == 2 && args[0] == "types":
		err = writeTypes(args[1])
	case len(args) == 3 && args[0] == "find":
		err = locateAll(args[1], args[2], *verbose)
	case len(args) >= 2 && args[0] == "answer":
		err = extractAll(context.Background(), args[1], args[2:], *described)
	default:
		flag.Usage()
		os.Exit(2)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

const usage = `usage: schemas types FOLDER
       schemas [-v] find FOLDER MODEL
       schemas [-described] answer FOLDER [MODEL…]`

// matchCounts counts the values in a model's responses, how many were found on the page, and the same for the
// wrong values.
type matchCounts struct{ given, found, wrong, wrongFound int }

func (t *matchCounts) add(o matchCounts) {
	t.given, t.found, t.wrong, t.wrongFound = t.given+o.given, t.found+o.found, t.wrong+o.wrong, t.wrongFound+o.wrongFound
}

func (t matchCounts) String() string {
	return fmt.Sprintf("%4d of %4d found, %2d of %2d wrong ones", t.found, t.given, t.wrongFound, t.wrong)
}

// locateAll prints, for each document and in total, how many of the values in a model's responses are found on the
// page.
func locateAll(folder, model string, verbose bool) error {
	files, err := filepath.Glob(filepath.Join(folder, "words", "*.json"))
	if err != nil {
		return fmt.Errorf("find words: %w", err)
	}
	var heads, cells matchCounts
	for _, file := range files {
		id := strings.TrimSuffix(filepath.Base(file), ".json")
		h, c, err := locateInDocument(folder, model, id, verbose)
		if err != nil {
			return fmt.Errorf("%s: %w", id, err)
		}
		fmt.Printf("%s  values %s   cells %s\n", id, h, c)
		heads.add(h)
		cells.add(c)
	}
	fmt.Printf("all       values %s   cells %s\n", heads, cells)
	return nil
}

// object is a decoded JSON object.
type object = map[string]any

// locateInDocument counts how many of a model's header values and table cells for document id are found on the
// page. If verbose is set, it prints those that are not.
func locateInDocument(folder, model, id string, verbose bool) (heads, cells matchCounts, err error) {
	var s schema
	var recorded struct{ Data object }
	var label object
	for path, dest := range map[string]any{
		filepath.Join("schemas", id+".json"): &s, filepath.Join("results", model, id+".json"): &recorded, filepath.Join("labels", id+".json"): &label,
	} {
		b, err := os.ReadFile(filepath.Join(folder, path))
		if err == nil {
			err = json.Unmarshal(b, dest)
		}
		if err != nil {
			return heads, cells, fmt.Errorf("read %s: %w", path, err)
		}
	}
	reading, err := loadReading(filepath.Join(folder, "words", id+".json"))
	if err != nil {
		return heads, cells, err
	}
	t := doc.Type{Name: "paper"}
	all := flattenSchema(s, nil)
	for _, f := range all {
		t.Fields = append(t.Fields, f.FieldSpec)
	}
	known := fields.NewFinder(reading, t)
	finder := pages.New(known.Text(), known.Hints())
	miss := func(where, text string) {
		if verbose {
			fmt.Printf("%s  %s: %q\n", id, where, text)
		}
	}
	for _, f := range all {
		given, right := valueAt(recorded.Data, f.Path), valueAt(label, f.Path)
		if f.Type == doc.Table {
			cells.add(locateTableCells(finder, f, given, right, miss))
			continue
		}
		text := scalarText(given)
		if text == "" {
			continue
		}
		_, ok := finder.Value(f.FieldSpec, pages.Citation{Text: text})
		heads.count(ok, equalNormalised(text, scalarText(right)))
		if !ok {
			miss(f.Name, text)
		}
	}
	return heads, cells, nil
}

// count counts one value, according to whether it was found on the page and whether it is correct.
func (t *matchCounts) count(found, right bool) {
	t.given++
	if found {
		t.found++
	}
	if !right {
		t.wrong++
		if found {
			t.wrongFound++
		}
	}
}

// locateTableCells counts how many cells of the table that a model returned for field f are found on the page.
// truth is the ground truth, and miss is called for each cell that is not found.
func locateTableCells(finder *pages.Finder, f field, table, truth any, miss func(where, text string)) matchCounts {
	var out matchCounts
	var rows []pages.Row
	list, _ := table.([]any)
	labels, _ := truth.([]any)
	for _, x := range list {
		var r pages.Row
		for _, c := range f.Columns {
			r.Cells = append(r.Cells, scalarText(valueAt(x, c.Path)))
		}
		rows = append(rows, r)
	}
	for i, places := range finder.Table(f.FieldSpec, rows) {
		for c, p := range places {
			text := rows[i].Cells[c]
			if text == "" {
				continue
			}
			ok := slices.ContainsFunc(labels, func(l any) bool { return equalNormalised(scalarText(valueAt(l, f.Columns[c].Path)), text) })
			out.count(p != nil, ok)
			if p == nil {
				miss(f.Name+"."+f.Columns[c].Name+" "+strconv.Itoa(i), text)
			}
		}
	}
	return out
}

// valueAt returns the value at path in the decoded JSON x, or nil.
func valueAt(x any, path []string) any {
	for _, name := range path {
		o, _ := x.(object)
		x = o[name]
	}
	return x
}

// scalarText formats a JSON string, number or boolean ("yes" or "no") as text. It returns "" for any other value.
func scalarText(x any) string {
	switch x := x.(type) {
	case string:
		return x
	case float64:
		return strconv.FormatFloat(x, 'f', -1, 64)
	case bool:
		return map[bool]string{true: "yes", false: "no"}[x]
	}
	return ""
}

// degreeFixer corrects labels that use the ordinal indicator for the degree sign.
var degreeFixer = strings.NewReplacer("º", "°")

// equalNormalised reports whether a and b are equal after normalisation with value.Squash.
func equalNormalised(a, b string) bool {
	return value.Squash(degreeFixer.Replace(a)) == value.Squash(degreeFixer.Replace(b))
}

// loadReading reads the recognised words of a document from a JSON Lines file written by recto extract.
func loadReading(path string) (doc.Reading, error) {
	var out doc.Reading
	f, err := os.Open(path)
	if err != nil {
		return out, fmt.Errorf("read words: %w", err)
	}
	defer func() { _ = f.Close() }()
	in := bufio.NewScanner(f)
	in.Buffer(nil, 64<<20)
	for in.Scan() {
		var line struct{ Reading doc.Reading }
		if err := json.Unmarshal(in.Bytes(), &line); err != nil {
			return out, fmt.Errorf("read words: %w", err)
		}
		out.Pages = append(out.Pages, line.Reading.Pages...)
	}
	return out, in.Err()
}
