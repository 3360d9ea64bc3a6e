package fields

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// Vendor guesses who made a document, as a key that is the same for documents of
// one vendor: for sets of documents whose labels do not say. It is the first
// line of letters of the first page.
func Vendor(reading doc.Reading) string {
	for _, rw := range layout.Arrange(reading).Rows {
		if _, l := value.Counts(rw.Text); l >= 4 {
			return value.Squash(rw.Text)
		}
	}
	return ""
}
