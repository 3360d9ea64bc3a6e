package reports

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/ui"
)

// sentenceKey returns the reason whose summary describes c.
func (c cause) sentenceKey() doc.ReasonCode {
	if sentence := c.code.Summary(); sentence == "" || c.field == "" && strings.Contains(sentence, "%s") {
		return doc.ReasonApprovalRequired
	}
	return c.code
}

// addSentences sets the English text of each reason. types supplies the titles of fields.
func addSentences(suppliers []SupplierReasons, types []doc.Type) {
	for _, s := range suppliers {
		for i, r := range s.Reasons {
			sentence := r.cause.sentenceKey().Summary()
			if strings.Contains(sentence, "%s") {
				sentence = fmt.Sprintf(sentence, fieldTitle(types, r.Field))
			}
			s.Reasons[i].Text = strings.TrimSpace(sentence + " " + r.cause.text)
		}
	}
}

// supplierReasonViews converts the suppliers' reasons to their view models.
func supplierReasonViews(r *api.Request, suppliers []SupplierReasons, types []doc.Type) (out []ui.SupplierReasons) {
	for _, s := range suppliers {
		view := ui.SupplierReasons{Name: s.Name, Documents: s.Documents, Waited: s.Waited}
		for _, reason := range s.Reasons {
			c := reason.cause
			line := ui.SupplierReason{
				Key: string(c.sentenceKey()), Evidence: c.evidence, Check: c.check,
				Documents: reason.Documents, Unchanged: reason.Unchanged, Example: string(reason.Example),
			}
			if strings.Contains(c.sentenceKey().Summary(), "%s") {
				line.Field = fieldTitle(types, c.field)
			}
			if c.code == doc.ReasonWarning {
				line.Warning = r.Translate(c.text)
			}
			view.Reasons = append(view.Reasons, line)
		}
		out = append(out, view)
	}
	return out
}

// supplierReasonsCSV returns one CSV row for each supplier and reason, with a header.
func supplierReasonsCSV(suppliers []SupplierReasons) [][]string {
	rows := [][]string{{"vendor", "latest_documents", "waited", "reason", "field", "text", "documents", "unchanged"}}
	for _, s := range suppliers {
		for _, r := range s.Reasons {
			rows = append(rows, []string{
				api.EscapeFormula(s.Name), strconv.Itoa(s.Documents), strconv.Itoa(s.Waited), string(r.Code), api.EscapeFormula(r.Field),
				r.Text, strconv.Itoa(r.Documents), strconv.Itoa(r.Unchanged),
			})
		}
	}
	return rows
}
