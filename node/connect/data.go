package connect

import (
	"context"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doctypes/jsonschema"
)

// WithData returns r with its values in the shape of its type's JSON Schema, if it has one; see jsonschema.WithData.
func (s Site) WithData(ctx context.Context, r doc.Record, acceptedOnly bool) doc.Record {
	if s.Types != nil {
		all, _ := s.Types(ctx) // without the types, the record has no data
		r = jsonschema.WithData(all, r, acceptedOnly)
	}
	return r
}
