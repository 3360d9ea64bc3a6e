package reviewui

import (
	"slices"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/doc"
)

// Templates resolves the layout template that read a document.
type Templates interface {
	// TemplateSource returns the confirmed document by whose layout a result was read, if there still is one.
	TemplateSource(result doc.Result) (doc.ID, bool)
}

// TemplateUse describes which fields of a document a layout template read, and where it was learned.
type TemplateUse struct {
	Fields []string `json:"fields"`
	// Document and Number identify the confirmed document. They are empty if it was erased, reopened or forgotten,
	// or lies outside the caller's access scope.
	Document doc.ID `json:"document,omitempty"`
	Number   string `json:"number,omitempty"`
}

// templateCheck names the check that a value stands where it was confirmed on a document in the same layout.
const templateCheck = "template"

// getTemplateUse responds with the use of a layout template on the document in the path.
func (h Handlers) getTemplateUse(r *api.Request) error {
	rec, err := h.Desk.Records.Get(r.Context(), r.DocumentID())
	if err != nil {
		return err
	}
	return r.JSON(h.templateUse(r, rec))
}

func (h Handlers) templateUse(r *api.Request, rec doc.Record) TemplateUse {
	use := TemplateUse{Fields: []string{}}
	if rec.Result == nil || h.Templates == nil {
		return use
	}
	for _, f := range rec.Result.Fields {
		if slices.Contains(f.Checks, templateCheck) {
			use.Fields = append(use.Fields, f.Name)
		}
	}
	id, ok := h.Templates.TemplateSource(*rec.Result)
	if !ok || id == rec.ID || len(use.Fields) == 0 {
		return use
	}
	if source, err := h.Desk.Records.Get(r.Context(), id); err == nil && source.Result != nil { // fails outside the scope
		use.Document, use.Number = id, source.Result.Facts().Number
	}
	return use
}
