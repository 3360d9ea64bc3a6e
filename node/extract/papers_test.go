package extract_test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/detect/classify"
	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
)

// TestPapers reads the papers that lie beside the rules they are for, in */testdata/papers.
// docs/develop/misread.md says how to add one.
func TestPapers(t *testing.T) {
	t.Parallel()
	const stages = "./"
	var files []string
	for _, packages := range []string{stages + "core/*", stages + "rules/*", stages + "find/*"} {
		found, err := filepath.Glob(packages + "/testdata/papers/*.txt")
		if err != nil || len(found) == 0 {
			t.Fatalf("%d fixtures in %s: %v", len(found), packages, err)
		}
		files = append(files, found...)
	}
	for _, file := range files {
		t.Run(strings.NewReplacer(stages, "", "testdata/papers/", "", ".txt", "").Replace(file), func(t *testing.T) {
			t.Parallel()
			b, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			var p paper
			line := 1
			for text := range strings.SplitSeq(string(b), "\n===\n") {
				p = p.next(t, text)
				t.Run("line-"+strconv.Itoa(line), func(t *testing.T) {
					p.test(t)
					if p.typ.Name == doc.TypeBooked {
						p.testBooking(t)
					}
					if strings.HasPrefix(file, "locale/") { // whole papers, by whose words the type is recognised, too
						if v := classify.Classify(p.reading, types.Shipped()); v.Type != p.typ.Name {
							t.Errorf("taken for %+v", v)
						}
					}
				})
				line += strings.Count(text, "\n") + 2
			}
		})
	}
}

// paper is a document, who reads it as what, and what is right.
type paper struct {
	typ       doc.Type
	companies []masterdata.Company
	suppliers []masterdata.Supplier
	reading   doc.Reading
	// right holds a value, or those of a repeated field; of a table its columns, then its rows. Its keys
	// are the names of fields, alone or with a blank and what else is said of them.
	right map[string][]string
}

// next parses the paper that follows p in its file. It has p's type, unless it names another, and p's site.
func (p paper) next(t *testing.T, text string) paper {
	t.Helper()
	parts := strings.Split(text, "\n---\n")
	p.reading, p.right = fixturetest.Pages(parts[1:]...), map[string][]string{}
	last := ""
	for line := range strings.Lines(parts[0]) {
		line = strings.TrimSpace(line)
		name, says, ok := strings.Cut(line, ":")
		says = strings.TrimSpace(says)
		switch {
		case line == "" || line[0] == '#':
		case line[0] == '|':
			p.right[last] = append(p.right[last], cells(line))
		case !ok:
			t.Fatalf("%q: want a name, a colon and what is right", line)
		case name == "type" && says == "own":
			p.typ = doc.Type{Name: says}
		case name == "type" && !strings.HasPrefix(says, `"`): // in quotes it is the value of a field of that name
			p.typ = fixturetest.Type(t, says)
		case name == "own field":
			p.typ.Fields = with(t, p.typ.Fields, says)
		case name == "own check":
			p.typ.Checks = append(slices.Clip(p.typ.Checks), says)
		case name == "our company":
			p.companies = with(t, p.companies, says)
		case name == "our supplier":
			p.suppliers = with(t, p.suppliers, says)
		case name == "large letters":
			p.change(t, says, func(w *doc.Word) { w.Box[1], w.Box[3] = w.Box[1]-5, w.Box[3]+5 })
		case name == "unsure words":
			p.change(t, says, func(w *doc.Word) { w.Confidence = 0.8 })
		default:
			if last = name; strings.HasPrefix(says, "|") {
				says = cells(says)
			}
			p.right[name] = append(p.right[name], says)
		}
	}
	if len(parts) == 1 || len(p.right) == 0 && !p.typ.OpenKeys {
		t.Fatal("want what is right, a line of three dashes, and the page")
	}
	return p
}

// with gives a list with one more, which is written in JSON.
func with[T any](t *testing.T, list []T, text string) []T {
	t.Helper()
	var one T
	d := json.NewDecoder(strings.NewReader(text))
	d.DisallowUnknownFields()
	if err := d.Decode(&one); err != nil {
		t.Fatalf("%s: %v", text, err)
	}
	return append(slices.Clip(list), one)
}

// change changes the words of a text where it stands first.
func (p paper) change(t *testing.T, text string, change func(*doc.Word)) {
	t.Helper()
	want := strings.Fields(text)
	for _, page := range p.reading.Pages {
		for i := range len(page.Words) - len(want) + 1 {
			if ws := page.Words[i : i+len(want)]; slices.EqualFunc(ws, want, func(w doc.Word, s string) bool { return w.Text == s }) {
				for k := range ws {
					change(&ws[k])
				}
				return
			}
		}
	}
	t.Fatalf("%q stands on no page", text)
}

func (p paper) test(t *testing.T) {
	var at *masterdata.MasterData
	if len(p.companies)+len(p.suppliers) > 0 {
		at = masterdata.New(p.companies, p.suppliers)
	}
	fs, sender := fields.ExtractWithMasterData(p.reading, p.typ, lesson.Knowledge{}, at)
	for _, f := range fs {
		fixturetest.AssertOnPage(t, p.reading, f)
		if _, ok := p.typ.Field(f.Name); !ok && (p.right[f.Name] == nil || f.Confidence > 0.5 || f.Box == nil) {
			t.Errorf("%+v: a pair of key and value must be listed as right, have a place, and not be sure", f)
		}
	}
	for key, want := range p.right {
		name, about, _ := strings.Cut(key, " ")
		spec, ok := p.typ.Field(name)
		f := fixturetest.Field(fs, name)
		switch {
		case key == "sender proven":
			same(t, key, map[bool]string{true: "yes", false: "no"}[sender.Proven], want[0])
		case !ok && !p.typ.OpenKeys:
			t.Errorf("%s: the type %s has no such field", name, p.typ.Name)
		case about == "checks":
			hasChecks(t, f, name, want[0])
		case about == "hold":
			p.assertHeld(t, name, doc.HoldCode(want[0]))
		case about == "printed":
			same(t, key, f.Raw, want[0])
		case about == "page":
			same(t, key, strconv.Itoa(f.Page), want[0])
		case about != "":
			t.Errorf("%s: behind a field's name may stand checks, hold, printed or page", key)
		case spec.Type == doc.Table:
			if read := rowsOf(f, want[0]); !slices.Equal(read, want) {
				t.Errorf("%s is read as\n%s\nright is\n%s", name, strings.Join(read, "\n"), strings.Join(want, "\n"))
			}
		case spec.Repeated:
			same(t, name, doc.JoinValues((&doc.Result{Fields: fs}).Values(name)), doc.JoinValues(want))
		case strings.HasPrefix(want[0], `"`):
			same(t, name, f.Value, strings.Trim(want[0], `"`))
		case value.CompareForm(spec.Type, f.Value) != value.CompareForm(spec.Type, want[0]):
			same(t, name, f.Value, want[0])
		}
	}
}

// assertHeld checks that the whole pipeline raises the hold, and leaves the named field unverified.
func (p paper) assertHeld(t *testing.T, name string, code doc.HoldCode) {
	t.Helper()
	q := extract.Question{Types: types.Shipped(), Type: p.typ.Name}
	out, err := extract.New(extract.Config{}).Answer(extract.WordsFromPages(p.reading), q)
	if f := fixturetest.Field(out.Result.Fields, name); err != nil || f.Accepted || !out.Result.HasHold(code) {
		t.Errorf("%s is accepted: %t, with the holds %v, want %s: %v", name, f.Accepted, out.Result.Holds, code, err)
	}
}

func same(t *testing.T, what, read, right string) {
	t.Helper()
	if read != right {
		t.Errorf("%s is read as %q, right is %q", what, read, right)
	}
}

// hasChecks wants of a field what a list such as "sum, not proven, failed product" says.
func hasChecks(t *testing.T, f doc.Field, name, list string) {
	t.Helper()
	has := slices.Clone(f.Checks)
	for _, c := range f.FailedChecks {
		has = append(has, "failed", "failed "+c)
	}
	for want := range strings.SplitSeq(list, ", ") {
		if check, not := strings.CutPrefix(want, "not "); slices.Contains(has, check) == not {
			t.Errorf("%s is read as %q with the checks %q, right is %q", name, f.Value, has, want)
		}
	}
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
			line = append(line, fixturetest.Field(row, name).Value)
		}
		out = append(out, strings.Join(line, " | "))
	}
	return out
}
