package types

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// Find returns the document type called name, or a NotFound error.
func Find(all []doc.Type, name string) (doc.Type, error) {
	i := slices.IndexFunc(all, func(t doc.Type) bool { return t.Name == name })
	if i < 0 {
		names := make([]string, len(all))
		for i, t := range all {
			names[i] = t.Name
		}
		return doc.Type{}, &doc.Error{
			Code: doc.NotFound, Detail: doc.DetailUnknownType,
			Message: fmt.Sprintf("unknown document type %q; available types: %s", name, strings.Join(names, ", ")),
		}
	}
	return all[i], nil
}

// WithFolder returns the built-in document types plus those defined by the *.json files in dir. A file replaces
// the built-in type of the same name. If dir is "", only the built-in types are returned. It is used to extract
// documents without a running node.
func WithFolder(dir string) ([]doc.Type, error) {
	all := Shipped()
	if dir == "" {
		return all, nil
	}
	files, err := filepath.Glob(filepath.Join(dir, "*.json"))
	if err != nil {
		return nil, fmt.Errorf("find types: %w", err)
	}
	for _, f := range files {
		raw, err := os.ReadFile(f)
		if err != nil {
			return nil, fmt.Errorf("read type: %w", err)
		}
		t, err := Parse(raw)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", f, err)
		}
		all = slices.DeleteFunc(all, func(x doc.Type) bool { return x.Name == t.Name })
		all = append(all, t)
	}
	return all, nil
}
