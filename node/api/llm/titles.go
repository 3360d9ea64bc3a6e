package llm

import (
	"cmp"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/ui"
)

// titles looks up the display names of document types and fields. A name without a title stands for itself.
type titles []doc.Type

// ofType returns the title of the named document type.
func (all titles) ofType(name string) string {
	for _, t := range all {
		if t.Name == name {
			return cmp.Or(t.Title, name)
		}
	}
	return name
}

// ofField returns the title of a field of the named document type, or of any type if docType is empty.
func (all titles) ofField(docType, name string) string {
	for _, t := range all {
		for _, f := range t.Fields {
			if f.Name == name && (docType == "" || t.Name == docType) {
				return cmp.Or(f.Title, name)
			}
		}
	}
	return name
}

// selector returns what a disclosure rule or spending limit applies to.
func (all titles) selector(docType, field, source, model string, isDead bool) ui.LLMSelector {
	return ui.LLMSelector{
		Type: all.ofType(docType), Field: all.ofField(docType, field), Source: source, Model: model, IsDead: isDead,
		Removal: map[string]string{"type": docType, "field": field, "source": source, "model": model},
	}
}
