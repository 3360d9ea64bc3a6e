package extract

import (
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/learned/template"
)

// Undo reopens the documents that name the undone review. Only the oldest of three examples explains the sentence.
func TestResultNamesTheExampleThatExplainsOtherText(t *testing.T) {
	t.Parallel()
	const sentence = "\nThe sample was sieved before testing"
	o := newOffice(t, reportType)
	for _, text := range []string{reportText(0) + sentence, reportText(1), reportText(2)} {
		o.approve(printedFrom(doc.FromText, text))
	}
	got := o.wantRoute("approved sentence", printedFrom(doc.FromText, reportText(3)+sentence), doc.RouteLocal)
	named := slices.DeleteFunc(got.Models, func(m string) bool { return !strings.HasPrefix(m, template.ModelPrefix) })
	if len(named) != 3 {
		t.Errorf("the result names %q, want all three examples", named)
	}
}
