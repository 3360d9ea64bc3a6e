package learn

import (
	"fmt"
	"sync"

	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
)

// ShippedModels returns the built-in models by type name. All callers share the result, and must not modify it.
func ShippedModels() (map[string]*lesson.Model, error) { return decodeShipped() }

var decodeShipped = sync.OnceValues(func() (models map[string]*lesson.Model, err error) {
	models = map[string]*lesson.Model{}
	for name, file := range types.Models() {
		if models[name], err = lesson.DecodeModel(file); err != nil {
			return nil, fmt.Errorf("the shipped model for %s: %w", name, err)
		}
	}
	return models, nil
})
