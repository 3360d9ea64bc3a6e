package documents

import (
	"cmp"
	"strings"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/ui"
)

// layoutField is the argument of --explain that asks only how the learned layout was used.
const layoutField = "layout"

var layoutOutcomeTexts = map[doc.LayoutOutcome]string{
	doc.LayoutReadAlone:      "The layout read the document alone, without a request.",
	doc.LayoutAuditAgreed:    "The document was sent to the model as an audit, and the model agreed with the layout.",
	doc.LayoutAuditDisagreed: "The document was sent to the model as an audit, and the model disagreed with the layout.",
	doc.LayoutSent:           "The document was sent to the model.",
	doc.LayoutSentInPart:     "The document was sent to the model, but only for the fields that are never printed.",
	doc.LayoutUncertain:      "The layout could not read the document alone, and no model has answered.",
}

// printLayout prints whether a learned layout read the document alone, and why not. Tabs separate the columns.
func (w *textWriter) printLayout(use *doc.LayoutUse) {
	if use == nil {
		w.printf("\nNo use of a learned layout is recorded. Only a node records it, and only for your own types.\n")
		return
	}
	w.printf("\nlayout: compared with %s\n", cli.Plural(use.Examples, "earlier document"))
	w.printf("  %s\n", cmp.Or(layoutOutcomeTexts[use.Outcome], string(use.Outcome)))
	if len(use.Differing) > 0 {
		w.printf("  Fields that differ: %s\n", strings.Join(use.Differing, ", "))
	}
	for _, reason := range use.Reasons {
		subject := cmp.Or(strings.TrimSuffix(reason.Field+"."+reason.Column, "."), "document")
		w.printf("    %s\t%s\t%s", subject, reason.Code, ui.DescribeLayoutReason(reason.Code))
		if reason.Quote != "" {
			w.printf(" (%q)", reason.Quote)
		}
		w.printf("\n")
	}
}
