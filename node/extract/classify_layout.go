package extract

import (
	"slices"
	"sync"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/learning/classify"
	"github.com/recto-edge/recto/node/extract/rules/fields"
	"github.com/recto-edge/recto/node/extract/rules/heading"
	"github.com/recto-edge/recto/node/extract/template"
	"github.com/recto-edge/recto/node/extract/types"
)

// templateUsed returns the entries of Result.Models for the confirmed documents by which a document was read or accepted.
func templateUsed(picked fields.Extraction) (models []string) {
	if picked.Template == nil {
		return nil
	}
	for _, s := range slices.Concat([]*template.Sample{picked.Template.Source}, picked.Template.Witnesses) {
		if model := template.ModelPrefix + s.Digest(); !slices.Contains(models, model) {
			models = append(models, model)
		}
	}
	return models
}

// layoutMatchConfidence is the confidence in the type of a document whose layout matches that of a reviewed
// document.
const layoutMatchConfidence = 0.95

// classifyByLayout classifies a document by comparing its page layout with the reviewed documents of each type that
// relies on layouts. verdict is the result of the earlier classification. It is returned unchanged if no single type
// matches best, or if it is confident and does not come from the trained model. A confident verdict of the model
// stands if a reviewer has confirmed it for the layout too.
func classifyByLayout(q Question, verdict classify.Classification, all []doc.Type, pages []doc.Page) classify.Classification {
	sure := verdict.Type != typeGeneric && verdict.Confidence >= classify.Sure
	if sure && !classify.IsTrained(verdict.Type) {
		return verdict
	}
	arranged := sync.OnceValue(func() *layout.Text {
		reading, _ := layout.Deskew(doc.Reading{Pages: pages})
		return layout.Arrange(reading)
	})
	var best, next float64
	name := ""
	for _, t := range all {
		if t.Name == typeGeneric || classify.IsTrained(t.Name) || classify.IsFiledOnly(t) || sure && !types.ReliesOnLayouts(t.Name) {
			continue
		}
		memory := q.knowledge().Of(t.Name).Memory
		if memory == nil {
			continue
		}
		switch match := memory.Match(arranged()); {
		case match.Similarity == 0, verdict.Type != typeGeneric && match.HasOtherTitle(): // a supplier's invoice resembles its delivery note
		case match.Similarity > best:
			best, next, name = match.Similarity, best, t.Name
		case match.Similarity > next:
			next = match.Similarity
		}
	}
	if name == "" || best == next || sure && q.knowledge().Of(verdict.Type).Memory.Match(arranged()).Similarity > 0 {
		return verdict
	}
	return classifiedByRule(name, layoutMatchConfidence)
}

// classifyBySupplier classifies a document as an invoice if a reviewer confirmed an invoice of the same supplier, in the
// same layout and with the same headings, and no document of another type has that layout. A confident verdict for
// another type yields only to a heading, and a notice never does.
func classifyBySupplier(q Question, verdict classify.Classification, types []doc.Type, pages []doc.Page) classify.Classification {
	memory, sure := q.knowledge().Of(typeInvoice).Memory, verdict.Type != typeGeneric && verdict.Confidence >= classify.Sure
	if _, ok := findType(types, typeInvoice); !ok || memory == nil || verdict.Type == classify.Notice || verdict.Type == typeInvoice && sure {
		return verdict
	}
	reading, _ := layout.Deskew(doc.Reading{Pages: pages})
	text := layout.Arrange(reading)
	if len(text.Rows) == 0 {
		return verdict
	}
	if confirmed, titled := memory.Match(text).HasConfirmedHeading(heading.Read(text)); !confirmed || sure && !titled {
		return verdict
	}
	for _, t := range types {
		if t.Name == typeInvoice || verdict.Type == typeInvoice {
			continue
		}
		if form, _ := q.knowledge().Of(t.Name).Memory.FormOf(text); form != nil {
			return verdict
		}
	}
	return classifiedByRule(typeInvoice, layoutMatchConfidence)
}
