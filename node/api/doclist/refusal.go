package doclist

import (
	"errors"
	"strings"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/review"
)

// ExplainRefusal returns the message of err in the user's language. For a refused approval, it returns the
// texts of the holds.
func ExplainRefusal(r *api.Request, err error) string {
	var held *review.HeldError
	if !errors.As(err, &held) {
		return r.ErrorMessage(err)
	}
	texts := make([]string, len(held.Holds))
	for i, h := range held.Holds {
		if texts[i] = r.LabelTranslator("")("hold", string(h.Code)); api.HasOwnText(h) {
			texts[i] = r.Translate(h.Text)
		}
	}
	return strings.Join(texts, " ")
}
