package types

import (
	"fmt"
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
