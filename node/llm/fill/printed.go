package fill

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/rules/fields"
	"github.com/recto-edge/recto/node/extract/value"
)

// verify compares f, a model's value g, with its printed text. extracted is the field that f replaces, or nil. A
// number without a printed unit keeps the unit of that field's label.
func (c *fillSession) verify(f, extracted *doc.Field, g groundedValue) {
	if extracted != nil && extracted.Type == doc.Number {
		if printed, _ := value.Parse(doc.Number, extracted.Raw, c.finder.Hints()); printed.Unit == "" {
			f.Unit = extracted.Unit
		}
	}
	if !g.notOnPage && !g.fromImage {
		c.finder.Verify(f)
		return
	}
	// Only the model's own transcript shows what is printed.
	parsed, _ := value.Parse(f.Type, f.Raw, c.finder.Hints())
	if fields.RecordDoubts(f, parsed.Doubts); f.Type == doc.Number && parsed.Unit != "" {
		f.Unit = parsed.Unit
	}
}
