package extract_test

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/fields"
	"github.com/recto-edge/recto/node/extract/kind"
	"github.com/recto-edge/recto/node/extract/types"
	"github.com/recto-edge/recto/node/extract/value"
)

// TestPapers reads the papers that lie beside the rules they are for, in */testdata/papers.
// docs/misread.md says how to add one.
func TestPapers(t *testing.T) {
	t.Parallel()
	files, err := filepath.Glob("*/testdata/papers/*.txt")
	if err != nil || len(files) == 0 {
		t.Fatalf("%d papers: %v", len(files), err)
	}
	for _, file := range files {
		t.Run(strings.TrimSuffix(strings.Replace(file, "testdata/papers/", "", 1), ".txt"), func(t *testing.T) {
			t.Parallel()
			b, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			p := paperOf(t, string(b))
			reading := p.reading()
			fs := fields.Pick(reading, p.typ)
			if strings.HasPrefix(file, "locale/") { // whole papers, by whose words the type is recognised, too
				if v := kind.Classify(reading, types.Shipped()); v.Type != p.typ.Name {
					t.Errorf("taken for %+v", v)
				}
			}
			for _, f := range fs {
				onPage(t, reading, f)
				for _, cell := range slices.Concat(f.Rows...) {
					onPage(t, reading, cell)
				}
			}
			for name, want := range p.right {
				spec, ok := p.typ.Field(name)
				if !ok {
					t.Errorf("%s: the type %s has no such field", name, p.typ.Name)
				}
				f := doc.Field{}
				if i := slices.IndexFunc(fs, func(f doc.Field) bool { return f.Name == name }); i >= 0 {
					f = fs[i]
				}
				if spec.Type == doc.Table {
					if d := cmp.Diff(want, rowsOf(f, want[0])); d != "" {
						t.Errorf("%s (-right +read):\n%s", name, d)
					}
				} else if spec.Repeated {
					if read := doc.JoinValues((&doc.Result{Fields: fs}).Values(name)); read != doc.JoinValues(want) {
						t.Errorf("%s is read as %q, right is %q", name, read, want)
					}
				} else if value.CompareForm(spec.Type, f.Value) != value.CompareForm(spec.Type, want[0]) {
					t.Errorf("%s is read as %q, right is %q", name, f.Value, want[0])
				}
			}
		})
	}
}

// onPage wants a value's place on a page, where words are.
func onPage(t *testing.T, r doc.Reading, f doc.Field) {
	t.Helper()
	if f.Confidence < 0 || f.Confidence > 1 || f.Source == "" || f.Method == "" {
		t.Errorf("%s: confidence %v, source %q, method %q", f.Name, f.Confidence, f.Source, f.Method)
	}
	if f.Box == nil {
		return
	}
	if f.Page < 1 || f.Page > len(r.Pages) || !slices.ContainsFunc(r.Pages[f.Page-1].Words, func(w doc.Word) bool { return w.Box.Overlaps(*f.Box) }) {
		t.Errorf("%s: no word stands at %v of page %d", f.Name, *f.Box, f.Page)
	}
}

// paper is a text file: why it is there, the type, what is right, and behind a line of dashes the pages as
// they look. Two blanks or more part columns, and what stands under three points stands at the page's foot.
type paper struct {
	typ   doc.Type
	right map[string][]string // a value, or those of a repeated field; of a table its columns, then its rows
	pages []string
}

func paperOf(t *testing.T, text string) paper {
	t.Helper()
	parts := strings.Split(text, "\n---\n")
	p := paper{right: map[string][]string{}, pages: parts[1:]}
	last := ""
	for line := range strings.Lines(parts[0]) {
		line = strings.TrimSpace(line)
		name, says, ok := strings.Cut(line, ":")
		switch {
		case line == "" || line[0] == '#':
		case line[0] == '|':
			p.right[last] = append(p.right[last], cells(line))
		case ok && name == "type":
			i := slices.IndexFunc(types.Shipped(), func(x doc.Type) bool { return x.Name == strings.TrimSpace(says) })
			if i < 0 {
				t.Fatalf("there is no type %s", says)
			}
			p.typ = types.Shipped()[i]
		case ok:
			last = name
			if says = strings.TrimSpace(says); strings.HasPrefix(says, "|") {
				says = cells(says)
			}
			p.right[name] = append(p.right[name], says)
		default:
			t.Fatalf("%q: want a name, a colon and what is right", line)
		}
	}
	if len(p.pages) == 0 || len(p.right) == 0 {
		t.Fatal("want what is right, a line of three dashes, and the page")
	}
	return p
}

// cells writes a row of a table in one way.
func cells(row string) string {
	var out []string
	for c := range strings.SplitSeq(strings.TrimPrefix(strings.TrimSpace(row), "|"), "|") {
		out = append(out, strings.TrimSpace(c))
	}
	return strings.Join(out, " | ")
}

// rowsOf gives the columns' names and the rows of a table.
func rowsOf(f doc.Field, columns string) []string {
	out := []string{columns}
	for _, row := range f.Rows {
		var line []string
		for name := range strings.SplitSeq(columns, " | ") {
			i := slices.IndexFunc(row, func(c doc.Field) bool { return c.Name == name })
			if i < 0 {
				line = append(line, "")
			} else {
				line = append(line, row[i].Value)
			}
		}
		out = append(out, strings.Join(line, " | "))
	}
	return out
}

const foot = 36 // the first line of the page's foot

// reading sets the pages: a letter is 10 pixels wide and 20 high, a line 30.
func (p paper) reading() doc.Reading {
	var r doc.Reading
	for i, text := range p.pages {
		page := doc.Page{Number: i + 1, Width: 1240, Height: 1754, Source: doc.FromOCR}
		lines, y := 0, -1
		for line := range strings.SplitSeq(strings.Trim(text, "\n"), "\n") {
			if y++; line == "..." {
				y = foot - 1
				continue
			}
			at, apart := 0, 2
			for w := range strings.SplitSeq(line, " ") {
				size := len([]rune(w))
				if size == 0 {
					apart++
					at++
					continue
				}
				if apart > 1 {
					lines++
				}
				x := 40 + 10*at
				page.Words = append(page.Words, doc.Word{Text: w, Confidence: 1, Line: lines, Box: doc.Box{x, 40 + 30*y, x + 10*size, 60 + 30*y}})
				page.Width = max(page.Width, x+10*size+40)
				at, apart = at+size+1, 1
			}
		}
		r.Pages = append(r.Pages, page)
	}
	return r
}
