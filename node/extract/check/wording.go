package check

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/find"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
	"github.com/recto-edge/recto/node/extract/learned/template"
	"github.com/recto-edge/recto/node/extract/learned/wording"
	"github.com/recto-edge/recto/node/extract/rules/terms"
)

// recordWording compares the wording of the invoice res with that of its supplier's read invoices. That holds nothing: a
// node decides whether unread wording needs a review.
func recordWording(d find.Document, res *doc.Result, memory *lesson.Memory) {
	if d.Type.Name != types.Invoice || !wording.NeedsReader(res) {
		return
	}
	r := termsReader{d, res, terms.Read(d.Pages), memory}
	var history wording.History
	if len(d.Pages) > 0 { // XML alone is read without loading what was learned; the node compares its notes
		history = r.findWording()
	}
	res.Wording = history.Compare(res, r.text)
}

// findWording returns the read invoices of the invoice's supplier.
func (r termsReader) findWording() wording.History {
	memory := r.loadMemory()
	if memory == nil {
		return nil
	}
	return template.FindWording(memory.Templates, wording.SupplierOf(r.res), nil)
}
