package extract

import (
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/lookup"
	"github.com/recto-edge/recto/node/extract/core/types"
)

func TestNoticeIsNotDatedByAnotherDate(t *testing.T) {
	t.Parallel()
	notice, _ := lookup.Type(types.Shipped(), doc.TypeNotice)
	for label, want := range map[string]bool{"Date": true, "Due date": false, "Delivery date": false} {
		words := printedFrom(doc.FromText, "Anker Tools Ltd\n1 Quay Street\n\nQuotation\n\n"+label+": 28 January 2027\n\nTotal   119.00 EUR")
		result := answerWithMemory(t, notice, nil, words)
		if got := result.Values("sent_on"); slices.Contains(got, "2027-01-28") != want {
			t.Errorf("%s: the notice has the date %v", label, got)
		}
	}
}
