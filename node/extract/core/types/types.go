// Package types holds the document types that Recto ships, as data: one JSON
// file a type, of the same form as the types an admin adds. Words for them may
// also stand in the files of package locale, with their country. It guarantees that
// what it hands out is valid, and knows nothing of how fields are picked.
package types

import (
	"bytes"
	"embed"
	"encoding/json"
	"fmt"
	"io/fs"
	"maps"
	"path"
	"slices"
	"strings"
	"sync"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/charset"
)

//go:embed *.json models
var files embed.FS

// Models gives the files of the models that are shipped, by type name.
func Models() map[string][]byte { return embedded("models", ".model") }

// embedded gives the files of a folder that have an ending, by their names without it.
func embedded(dir, ending string) map[string][]byte {
	out := map[string][]byte{}
	names, _ := fs.Glob(files, path.Join(dir, "*"+ending)) // the pattern is well formed
	for _, name := range names {
		out[strings.TrimSuffix(path.Base(name), ending)], _ = files.ReadFile(name) // it was embedded
	}
	return out
}

// Shipped gives the shipped document types, sorted by name. The list is the caller's
// own; what the types hold is shared and must not be changed.
func Shipped() []doc.Type { return slices.Clone(shipped()) }

// shipped parses the files once: types are asked for with every document.
var shipped = sync.OnceValue(parseShipped)

func parseShipped() (out []doc.Type) {
	all := embedded(".", ".json")
	for _, name := range slices.Sorted(maps.Keys(all)) {
		t, err := Parse(all[name])
		if err != nil {
			panic(fmt.Sprintf("types: shipped type %s: %v", name, err)) // a broken build, found by the package's tests
		}
		out = append(out, withLocaleLabels(t))
	}
	return out
}

// Parse reads a document type from JSON and validates it. Unknown keys are
// errors, with code Invalid.
func Parse(b []byte) (doc.Type, error) {
	t, err := Decode(b)
	if err != nil {
		return doc.Type{}, err
	}
	if err := t.Validate(); err != nil {
		return doc.Type{}, err
	}
	return t, nil
}

// Decode is like Parse, but does not validate the type, which may still lack its name.
func Decode(b []byte) (doc.Type, error) {
	f, err := DecodeFile(b)
	return f.Definition(doc.Type{}), err
}

// DecodeFile is like Decode, and also returns the settings that are stored apart from the type.
func DecodeFile(b []byte) (t doc.TypeFile, err error) {
	b = []byte(charset.Decode(b, charset.Hints{Default: charset.UTF8}).Text)
	d := json.NewDecoder(bytes.NewReader(b))
	d.DisallowUnknownFields()
	if err = d.Decode(&t); err == nil {
		err = json.Unmarshal(b, new(json.RawMessage)) // reports text after the definition
	}
	if err != nil {
		return doc.TypeFile{}, doc.Errorf(doc.Invalid, "document type: %w", WithLine(b, err))
	}
	return t, nil
}
