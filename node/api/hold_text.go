package api

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/review/decision"
)

// HasOwnText reports whether h is shown with its stored text instead of the current sentence of its code.
func HasOwnText(h doc.ReviewHold) bool {
	mayHaveOwnText := h.Code == doc.HoldNewMark || h.Code == doc.HoldNotPayable || h.Code == doc.HoldUnreadEmail
	isSpecific := mayHaveOwnText && h.Text != "" && h.Text != h.Code.Sentence()
	return h.Warning != "" || h.Code.Sentence() == "" || isSpecific || decision.IsInherited(h)
}
