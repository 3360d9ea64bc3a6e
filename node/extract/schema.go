package extract

import (
	"github.com/recto-edge/recto/internal/extract/core/lookup"
	"github.com/recto-edge/recto/internal/extract/find"
	"github.com/recto-edge/recto/internal/extract/imported"
	"github.com/recto-edge/recto/internal/extract/read"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doctypes/jsonschema"
)

// AnswerFirstDocument is like Answer for a file that was kept whole, and for a type that was imported from a JSON Schema.
// If the file holds several documents of that type, the output has the values and the reading of the first, and a hold.
func (r *Reader) AnswerFirstDocument(w Words, q Question) (Output, error) {
	t, ok := lookup.Type(q.Types, q.Type)
	if !ok {
		return r.Answer(w, q)
	}
	whole := find.Document{Type: t, Pages: w.Reading.Pages, Facts: read.Facts{Summary: w.file}, Types: q.Types}
	second, warnings := asImported(whole, w, q).EndOfFirst()
	if second > 0 {
		w.Reading.Pages = w.Reading.Pages[:second-1]
	}
	out, err := r.Answer(w, q)
	if err != nil {
		return out, err
	}
	out.Result.AddWarnings(warnings...)
	if second > 0 {
		out.Result.AddHolds(jsonschema.SecondDocumentHold(second))
	}
	return out, nil
}

// asImported returns d, the document of w, with the means to pass it through the stages again as another type.
func asImported(d find.Document, w Words, q Question) imported.Document {
	extractAs := func(w Words, typeName string, all []doc.Type, keptWhole bool) doc.Result {
		res, _ := runStages(w, Question{Type: typeName, Types: all, Knowledge: q.Knowledge, Site: q.Site, KeptWhole: keptWhole})
		return res // empty if all lacks the type, which is the only error
	}
	return imported.Document{
		Document: d, KeptWhole: q.KeptWhole,
		ExtractAs: func(typeName string, all []doc.Type) doc.Result { return extractAs(w, typeName, all, q.KeptWhole) },
		ExtractPagesAs: func(pages []doc.Page, typeName string, all []doc.Type) doc.Result {
			return extractAs(WordsFromPages(doc.Reading{Pages: pages}), typeName, all, false)
		},
	}
}
