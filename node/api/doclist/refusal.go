package doclist

import (
	"errors"
	"strings"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/jsonschema"
	"github.com/recto-edge/recto/node/review"
)

// ExplainRefusal returns the message of err in the user's language. For a refused approval, it returns the
// texts of the holds.
func ExplainRefusal(r *api.Request, err error) string {
	var held *review.HeldError
	if !errors.As(err, &held) {
		return r.ErrorMessage(err)
	}
	label := r.LabelTranslator("")
	titles := jsonschema.Titles{Fields: held.Fields, Of: func(f doc.FieldSpec) string { return label("title", fieldTitle(f)) }}
	texts := make([]string, len(held.Holds))
	for i, h := range held.Holds {
		if texts[i] = label("hold", string(h.Code)); api.HasOwnText(h) {
			texts[i] = r.Translate(titles.InWarning(h.Text))
		}
	}
	return strings.Join(texts, " ")
}
