package jsonschema

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/recto-edge/recto/embedded/durable"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/rules"
)

// LoadTypes returns the built-in document types, and those that the *.json files in dir define or describe as a JSON
// Schema. A definition replaces the built-in type of the same name. If dir is "", only the built-in types are returned.
func LoadTypes(dir string) ([]doc.Type, error) {
	all := types.Shipped()
	if dir == "" {
		return all, nil
	}
	files, err := durable.Glob(dir, "*.json")
	if err != nil {
		return nil, fmt.Errorf("find types: %w", err)
	}
	for _, file := range files {
		raw, err := os.ReadFile(file)
		if err != nil {
			return nil, fmt.Errorf("read type: %w", err)
		}
		t, err := parseTypeFile(raw, filepath.Base(file), all)
		if err == nil {
			_, err = rules.Compile(t)
		}
		if err != nil {
			return nil, fmt.Errorf("%s: %w", file, err)
		}
		all = append(slices.DeleteFunc(all, func(x doc.Type) bool { return x.Name == t.Name }), t)
	}
	return all, nil
}

// parseTypeFile parses a type definition or a JSON Schema. The type of a schema is named after its title or else its
// file, and never replaces one of the known types.
func parseTypeFile(raw []byte, file string, known []doc.Type) (doc.Type, error) {
	if !IsSchema(raw) {
		t, err := types.Parse(raw)
		if err != nil {
			return t, err
		}
		return Adapt(doc.Type{}, t)
	}
	t, err := Convert(raw, "")
	if err != nil {
		return t, err
	}
	isTaken := func(name string) bool {
		return name == "" || slices.ContainsFunc(known, func(other doc.Type) bool { return other.Name == name })
	}
	stem, _, _ := strings.Cut(file, ".")
	if isTaken(t.Name) {
		t.Name = types.NameOf(splitWords(stem))
	}
	if isTaken(t.Name) {
		t.Name = freeName(strings.TrimPrefix(t.Name+"_schema", "_"), isTaken)
	}
	t.Title = cmp.Or(t.Title, titleOf("", t.Name))
	t, _ = ProtectOtherTypes(t, known)
	return t, nil
}
