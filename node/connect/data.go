package connect

import (
	"context"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/result"
)

// WithData returns r as it is sent to other systems; see result.Of.
func (s Site) WithData(ctx context.Context, r doc.Record, acceptedOnly bool) doc.Record {
	var all []doc.Type
	if s.Types != nil {
		all, _ = s.Types(ctx) // without its type, the record has a problem in place of data
	}
	return result.Of(all, s.Payments.Apply(r), acceptedOnly)
}
