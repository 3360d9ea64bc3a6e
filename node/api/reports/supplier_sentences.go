package reports

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/ui"
)

// reasonSentences holds the English sentence for each reason for review. %s is the title of a field. The page shows
// the messages below "waits_because", which a test keeps equal to these.
var reasonSentences = map[doc.ReasonCode]string{
	doc.ReasonUnverifiedField:  "The field “%s” was unverified.",
	doc.ReasonMissingField:     "No value was found for the field “%s”.",
	doc.ReasonUncertainType:    "The document type was uncertain.",
	doc.ReasonPossibleSplit:    "The file seemed to contain several documents.",
	doc.ReasonWarning:          "Extraction raised a warning:",
	doc.ReasonLayoutChanged:    "The document differed from the approved documents in its layout, or had a watermark.",
	doc.ReasonApprovalRequired: "The document needed an approval.",
	doc.ReasonDuplicate:        "The invoice looked like a duplicate of an earlier invoice.",
	doc.ReasonMissingInvoice:   "A reminder referred to an invoice that was never received.",
	doc.ReasonNewAccount:       "The payment details were new for this supplier.",
	doc.ReasonExpiredAccount:   "The bank account was no longer valid according to your supplier list.",
	doc.ReasonBlockedSupplier:  "The supplier was blocked.",
	doc.ReasonOtherCompany:     "The invoice was addressed to none of your companies.",
	doc.ReasonCancelled:        "The document was marked as cancelled.",
	doc.ReasonAdvancePayment:   "The document asked for an advance payment.",
	doc.ReasonFirstInvoice:     "Your settings require a review of each supplier’s first invoice.",
	doc.ReasonMissingTax:       "No tax was found, although the supplier’s earlier invoices had tax.",
	doc.ReasonUnusualNumber:    "The invoice number did not fit the supplier’s earlier numbers.",
	doc.ReasonUnusualAmounts:   "The amounts did not add up as on the supplier’s earlier invoices.",
	doc.ReasonSecondApproval:   "The amount required two approvals.",
}

// sentenceKey returns the key of the sentence for c in reasonSentences.
func (c cause) sentenceKey() doc.ReasonCode {
	if sentence, known := reasonSentences[c.code]; !known || c.field == "" && strings.Contains(sentence, "%s") {
		return doc.ReasonApprovalRequired
	}
	return c.code
}

// addSentences sets the English text of each reason. types supplies the titles of fields.
func addSentences(suppliers []SupplierReasons, types []doc.Type) {
	for _, s := range suppliers {
		for i, r := range s.Reasons {
			sentence := reasonSentences[r.cause.sentenceKey()]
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
			if strings.Contains(reasonSentences[c.sentenceKey()], "%s") {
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
