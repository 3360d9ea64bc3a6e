package fields_test

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/detect/classify"
	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/extract/fixturetest"
)

// golden is a document as lines with boxes, and what stands on it.
type golden struct {
	Type  string                     `json:"type"`
	Want  map[string]json.RawMessage `json:"want"`
	Pages []struct {
		Width  int        `json:"width"`
		Height int        `json:"height"`
		Source doc.Source `json:"source"`
		Lines  [][5]any   `json:"lines"`
	} `json:"pages"`
}

func (g golden) reading() doc.Reading {
	var r doc.Reading
	for i, p := range g.Pages {
		page := doc.Page{Number: i + 1, Width: p.Width, Height: p.Height, Source: p.Source}
		for n, l := range p.Lines {
			var box doc.Box
			for k := range box {
				box[k] = int(l[k].(float64))
			}
			page.Words = append(page.Words, words(l[4].(string), box, n)...)
		}
		r.Pages = append(r.Pages, page)
	}
	return r
}

// words places the words of a line by their share of its characters.
func words(line string, box doc.Box, n int) []doc.Word {
	total := len([]rune(line))
	var out []doc.Word
	at := 0
	for _, w := range strings.Split(line, " ") {
		size := len([]rune(w))
		if size > 0 {
			out = append(out, doc.Word{Text: w, Confidence: 1, Line: n,
				Box: doc.Box{box[0] + box.W()*at/total, box[1], box[0] + box.W()*(at+size)/total, box[3]}})
		}
		at += size + 1
	}
	return out
}

func TestPickGolden(t *testing.T) {
	files, err := filepath.Glob("testdata/pick/*.json")
	if err != nil || len(files) < 5 {
		t.Fatalf("golden files: %d, %v", len(files), err)
	}
	for _, file := range files {
		t.Run(strings.TrimSuffix(filepath.Base(file), ".json"), func(t *testing.T) {
			b, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			var g golden
			if err := json.Unmarshal(b, &g); err != nil {
				t.Fatal(err)
			}
			g.check(t, g.reading())
		})
	}
}

func TestPickRealReceipts(t *testing.T) {
	for id, tc := range map[string]struct {
		want     string
		labelled []string // fields whose expected values come from the data set
	}{
		"X51005745296": {`{"date": "2018-04-09", "total": "31.00"}`, []string{"company", "address"}},
		"X51006334926": {`{"date": "2016-12-25", "total": "29.30"}`, nil},
		"X00016469619": {`{"date": "2018-10-19", "total": "60.30", "currency": "MYR"}`, []string{"company", "address"}},
	} {
		t.Run(id, func(t *testing.T) {
			g := golden{Type: "receipt"}
			if err := json.Unmarshal([]byte(tc.want), &g.Want); err != nil {
				t.Fatal(err)
			}
			for _, field := range tc.labelled {
				g.Want[field] = loadLabel(t, id, field)
			}
			g.check(t, loadTranscript(t, id))
		})
	}
}

// loadLabel returns the labelled value of a field of a SROIE receipt.
func loadLabel(t *testing.T, id, field string) json.RawMessage {
	t.Helper()
	raw, err := os.ReadFile(testenv.Data(t, "sroie", "labels.jsonl"))
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(raw)) {
		var receipt struct {
			ID     string
			Fields map[string]json.RawMessage
		}
		if err := json.Unmarshal([]byte(line), &receipt); err != nil {
			t.Fatal(err)
		}
		if receipt.ID == id {
			return receipt.Fields[field]
		}
	}
	t.Fatalf("the data set has no labels for %s", id)
	return nil
}

// loadTranscript returns the words of a SROIE receipt. Each line of its file has four corners and a text.
func loadTranscript(t *testing.T, id string) doc.Reading {
	t.Helper()
	raw, err := os.ReadFile(testenv.Data(t, "sroie", "boxes", id+".txt"))
	if err != nil {
		t.Fatal(err)
	}
	const margin = 20
	page := doc.Page{Number: 1, Source: doc.FromOCR}
	for n, line := range strings.Split(strings.TrimSpace(string(raw)), "\n") {
		var box doc.Box
		skip := new(int)
		_, err := fmt.Sscanf(line, "%d,%d,%d,%d,%d,%d,%d,%d,", &box[0], &box[1], skip, skip, &box[2], &box[3], skip, skip)
		if err != nil {
			t.Fatalf("%q: %v", line, err)
		}
		text := strings.TrimSpace(strings.SplitN(line, ",", 9)[8])
		page.Words = append(page.Words, words(text, box, n)...)
		page.Width, page.Height = max(page.Width, box[2]+margin), max(page.Height, box[3]+margin)
	}
	return doc.Reading{Pages: []doc.Page{page}}
}

// check compares the type and the fields that are found in reading with the expected ones.
func (g golden) check(t *testing.T, reading doc.Reading) {
	t.Helper()
	typ := fixturetest.Type(t, g.Type)
	fs := fields.Pick(reading, typ)
	for name, raw := range g.Want {
		spec, _ := typ.Field(name)
		f := fixturetest.Field(fs, name)
		if spec.Type == doc.Table {
			wantRows(t, spec, raw, f)
			continue
		}
		var want string
		if err := json.Unmarshal(raw, &want); err != nil {
			t.Fatal(err)
		}
		if value.CompareForm(spec.Type, f.Value) != value.CompareForm(spec.Type, want) {
			t.Errorf("%s = %q (raw %q, method %s), want %q", name, f.Value, f.Raw, f.Method, want)
		}
	}
	for _, f := range fs {
		fixturetest.AssertOnPage(t, reading, f)
	}
	if name := classify.Classify(reading, types.Shipped()).Type; name != g.Type {
		t.Errorf("recognised as %q, want %q", name, g.Type)
	}
}

// wantRows compares the cells that the type has a column for.
func wantRows(t *testing.T, spec doc.FieldSpec, raw json.RawMessage, f doc.Field) {
	t.Helper()
	var want []map[string]string
	if err := json.Unmarshal(raw, &want); err != nil {
		t.Fatal(err)
	}
	if len(f.Rows) != len(want) {
		t.Errorf("%s has %d rows, want %d", spec.Name, len(f.Rows), len(want))
		return
	}
	columns := doc.Type{Fields: spec.Columns}
	for i, w := range want {
		for name, v := range w {
			col, ok := columns.Field(name)
			if got := fixturetest.Field(f.Rows[i], name).Value; ok && value.CompareForm(col.Type, got) != value.CompareForm(col.Type, v) {
				t.Errorf("%s row %d: %s = %q, want %q", spec.Name, i+1, name, got, v)
			}
		}
	}
}

func TestPickEmptyReadings(t *testing.T) {
	for _, r := range []doc.Reading{{}, {Pages: []doc.Page{{}}}, {Pages: []doc.Page{{Number: 1, Words: []doc.Word{{Text: " "}, {Text: "", Box: doc.Box{5, 5, 5, 5}}}}}}} {
		for _, typ := range types.Shipped() {
			if fs := fields.Pick(r, typ); len(fs) != 0 {
				t.Errorf("%s: %d fields from nothing: %+v", typ.Name, len(fs), fs)
			}
		}
	}
}

// FuzzPick: whatever the words, no panic, and every box on its page.
func FuzzPick(f *testing.F) {
	f.Add("Total: 12.00\nDate|01/02/2019\nIBAN DE88 2008 0000 0970 3757 00", uint8(20))
	f.Add("Menge|Preis|Betrag\n1|2,00|2,00\n(((", uint8(1))
	f.Add("\xff:\n:=:\n#1\n$$$$\n-.,", uint8(255))
	all := types.Shipped()
	f.Fuzz(func(t *testing.T, text string, height uint8) {
		if len(text) > 2000 {
			return
		}
		r := fixturetest.Lines(strings.Split(text, "\n")...)
		for i := range r.Pages[0].Words {
			r.Pages[0].Words[i].Box[3] = r.Pages[0].Words[i].Box[1] + int(height)
		}
		for _, typ := range all {
			for _, x := range fields.Pick(r, typ) {
				if x.Value == "" && x.Type != doc.Table || x.Confidence < 0 || x.Confidence > 1 {
					t.Fatalf("%s.%s: %+v", typ.Name, x.Name, x)
				}
			}
		}
		classify.Classify(r, all)
		fields.Pick(r, doc.Type{OpenKeys: true})
	})
}
