package documents

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestPrintWording(t *testing.T) {
	r := doc.Record{Result: &doc.Result{Wording: &doc.Wording{Status: doc.WordingUnread, Cause: doc.WordingNewWords, Lines: []doc.WordingLine{
		{Text: "Contra", Source: doc.WordingOnPage, Page: 2}, {Text: "Already\x1b[2J settled", Source: doc.WordingInEmail},
	}}}}
	var finished, waiting strings.Builder
	printWording(&finished, r)
	if got := finished.String(); got != "  wording: unread\n" {
		t.Errorf("an invoice that does not wait: got %q", got)
	}
	r.ReviewReasons = []doc.ReviewReason{{Code: doc.ReasonUnreadWording}}
	printWording(&waiting, r)
	if got := waiting.String(); !strings.Contains(got, "page 2: Contra\n    email: Already") || strings.Contains(got, "\x1b") {
		t.Errorf("an invoice that waits: got %q", got)
	}
}
