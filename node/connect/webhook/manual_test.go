package webhook

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestDocumentedFiltersReportWithdrawnInvoices(t *testing.T) {
	example := regexp.MustCompile(`(?m)^recto connect webhook add .*`)
	filter := regexp.MustCompile(`--(type|state) (\S+)`)
	for _, file := range []string{"../../../docs/outputs.md", "../../../cmd/recto/examples.txt"} {
		text, err := os.ReadFile(file)
		command := example.FindString(string(text))
		if command == "" {
			t.Fatalf("%s has no example (error: %v)", file, err)
		}
		var d dispatcher
		for _, flag := range filter.FindAllStringSubmatch(command, -1) {
			for value := range strings.SplitSeq(flag[2], ",") {
				if flag[1] == "type" {
					d.set.Types = append(d.set.Types, value)
				} else {
					d.set.States = append(d.set.States, doc.State(value))
				}
			}
		}
		for change, revision := range map[string]doc.Record{
			"finished": {State: doc.StateDone, Result: &doc.Result{Type: "invoice"}},
			"reopened": {State: doc.StateReview, Result: &doc.Result{Type: "invoice"}},
			"rejected": {State: doc.StateFailed, Result: &doc.Result{Type: "invoice"}},
			"erased":   {State: doc.StateErased},
		} {
			if !d.matchesFilter(revision) {
				t.Errorf("%s: %q misses an invoice that is %s", file, command, change)
			}
		}
	}
}
