package einvoice

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/read/markup"
)

// reviewRule sends the files in which path matches to review, with a warning that gives the reason.
type reviewRule struct {
	path    string
	warning doc.Warning
}

// testIf returns the rule for test documents.
func testIf(path string) reviewRule { return reviewRule{path, doc.NewWarning(doc.WarnEInvoiceTest)} }

// specialIf returns a rule for documents that may not be payable. marker names the matching code in the warning.
func specialIf(path, marker string) reviewRule {
	return reviewRule{path, doc.NewWarning(doc.WarnEInvoiceSpecial, marker)}
}

// unauthorisedIf returns the rule for documents without the authorisation that gives them fiscal value. marker names
// the missing element in the warning.
func unauthorisedIf(path, marker string) reviewRule {
	return reviewRule{path, doc.NewWarning(doc.WarnEInvoiceUnauthorised, marker)}
}

// standardReviewRules are the rules for CII and UBL.
var standardReviewRules = []reviewRule{
	testIf("ExchangedDocumentContext|SpecifiedExchangedDocumentContext/TestIndicator[Indicator=true|1]"),
	testIf("[ProfileExecutionID=2]/UUID[@schemeName=CUFE-SHA384|CUDE-SHA384]"), // Colombia's test environment
	specialIf("[CopyIndicator=true|1]", "CopyIndicator"),
	specialIf(head+"CopyIndicator[Indicator=true|1]", "CopyIndicator"),
}

// applyReviewRules adds the warning of each rule that matches n. A match sends the invoice to review by lowering the
// confidence of the invoice number, which automatic approval requires.
func (b *builder) applyReviewRules(rules []reviewRule, n *markup.Node) {
	for _, rule := range rules {
		if len(selectNodes(n, rule.path)) == 0 {
			continue
		}
		b.warnings = append(b.warnings, rule.warning)
		if number := b.find("invoice_number"); number != nil {
			accept.RecordFigure(number, accept.Incomplete, ambiguousConfidence)
		}
	}
}
