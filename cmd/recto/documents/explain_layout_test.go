package documents

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestReportExplainsWhyADocumentWasSent(t *testing.T) {
	use := &doc.LayoutUse{Examples: 4, Outcome: doc.LayoutSent, Reasons: []doc.LayoutReason{
		{Code: "heading_changed", Field: "rates", Column: "buy", Quote: "Last year"},
	}}
	const want = `rates.buy  heading_changed  The column has another heading. ("Last year")`
	for _, field := range []string{layoutField, "total"} {
		var out strings.Builder
		err := printReport(&out, fieldReport{Field: field, Layout: use})
		if err != nil || !strings.Contains(out.String(), want) || strings.Contains(out.String(), "layout was not found") {
			t.Errorf("--explain %s: %v\n%s", field, err, &out)
		}
	}
}
