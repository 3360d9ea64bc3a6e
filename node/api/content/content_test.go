package content

import (
	"context"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

// An erasure is confirmed before its files are deleted, so the store must not be asked for them.
func TestErasedDocumentHasNoContent(t *testing.T) {
	t.Parallel()
	c := Content{Get: func(context.Context, doc.ID) (doc.Record, error) { return doc.Record{State: doc.StateErased}, nil }}
	c.GetOutline = c.Get
	if _, err := c.Original(t.Context(), "id"); doc.CodeOf(err) != doc.NotFound {
		t.Errorf("original: %v, want NotFound", err)
	}
	if _, err := c.PageImage(t.Context(), "id", 1, 100); doc.CodeOf(err) != doc.NotFound {
		t.Errorf("page image: %v, want NotFound", err)
	}
}
