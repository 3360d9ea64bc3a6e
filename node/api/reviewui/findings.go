package reviewui

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/ui"
)

// showFindings adds a document's findings to its review screen. A finding is a warning that the reviewer must
// acknowledge, such as an invoice addressed to another company. The findings are computed again, because the
// companies and the supplier list may have changed since the document was processed. A finished document gets
// none.
func (h Handlers) showFindings(view *ui.Review, rec doc.Record) {
	if rec.State == doc.StateDone {
		return
	}
	for _, f := range h.Desk.Decider.OpenFindings(rec) {
		view.Findings = append(view.Findings, ui.Finding{Code: string(f.Code), Field: f.Field, Value: f.Value})
	}
	if rec.Safeguards != nil {
		for _, a := range rec.Safeguards.Acknowledged {
			view.Findings = append(view.Findings, ui.Finding{Code: string(a.Code), By: principalName(a.By)})
		}
	}
	for _, reason := range rec.ReviewReasons {
		if reason.Code == doc.ReasonSecondApproval {
			view.Threshold = reason.Value
		}
	}
}
