package connect

import (
	"context"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doctypes/jsonschema"
	"github.com/recto-edge/recto/node/internal/derive"
)

// WithData returns r as it is sent to other systems: without stale derived values, and with its values in the shape of
// its type's JSON Schema, if it has one. See derive.ForExport and jsonschema.WithData.
func (s Site) WithData(ctx context.Context, r doc.Record, acceptedOnly bool) doc.Record {
	if s.Types == nil {
		return derive.ForExport(nil, r)
	}
	all, _ := s.Types(ctx) // without the types, the record has no data
	return jsonschema.WithData(all, derive.ForExport(all, r), acceptedOnly)
}
