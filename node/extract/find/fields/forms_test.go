package fields_test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/find/fields"
)

// form is a page, the type that somebody made for it of names and captions alone, and what is right.
type form struct {
	Type    doc.Type                   `json:"type"`
	Reading doc.Reading                `json:"reading"`
	Right   map[string]json.RawMessage `json:"right"`
}

// Pages of several trades are read by types that know nothing but captions.
func TestTypesOfOnesOwn(t *testing.T) {
	t.Parallel()
	files, err := filepath.Glob("testdata/forms/*.json")
	if more := os.Getenv("FORMS"); more != "" {
		files, err = filepath.Glob(more)
	}
	if err != nil || len(files) == 0 {
		t.Fatal("there are no pages", err)
	}
	for _, name := range files {
		raw, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		var f form
		if err := json.Unmarshal(raw, &f); err != nil {
			t.Fatal(err)
		}
		if err := f.Type.Validate(); err != nil {
			t.Fatal(err)
		}
		got := fields.Pick(f.Reading, f.Type)
		for _, spec := range f.Type.Fields {
			if want, is := wanted(t, f.Right[spec.Name]), said(got, spec); !slices.Equal(want, is) {
				t.Errorf("%s, %s: %q, want %q", filepath.Base(name), spec.Name, is, want)
			}
		}
	}
}

// wanted gives the values of a field, or the rows of a table, each as one text.
func wanted(t *testing.T, raw json.RawMessage) (out []string) {
	t.Helper()
	var one string
	var list []json.RawMessage
	switch {
	case len(raw) == 0:
		return nil
	case json.Unmarshal(raw, &one) == nil:
		return []string{strings.ToLower(one)}
	}
	if err := json.Unmarshal(raw, &list); err != nil {
		t.Fatal(err)
	}
	for _, x := range list {
		var row map[string]string
		if json.Unmarshal(x, &row) != nil {
			out = append(out, wanted(t, x)...)
			continue
		}
		var cells []string
		for name, v := range row {
			cells = append(cells, name+"="+v)
		}
		slices.Sort(cells)
		out = append(out, strings.ToLower(strings.Join(cells, "; ")))
	}
	return out
}

func said(fs []doc.Field, spec doc.FieldSpec) (out []string) {
	text := func(f doc.Field) string { return strings.TrimSpace(f.Value + " " + f.Unit) }
	for _, f := range fs {
		if f.Name != spec.Name {
			continue
		}
		for _, row := range f.Rows {
			var cells []string
			for _, c := range row {
				cells = append(cells, c.Name+"="+text(c))
			}
			slices.Sort(cells)
			out = append(out, strings.ToLower(strings.Join(cells, "; ")))
		}
		if spec.Type != doc.Table {
			out = append(out, strings.ToLower(text(f)))
		}
	}
	return out
}
