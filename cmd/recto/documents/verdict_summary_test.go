package documents

import (
	"fmt"
	"io"
	"strings"
	"testing"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/doc"
)

func TestSummariseVerdict_FitsOnAScreen(t *testing.T) {
	t.Parallel()
	e := doc.Extraction{Values: map[string]doc.ExtractedValue{}, Unchecked: []doc.ExtractionProblem{{Pointer: "/rows/*/share"}}}
	for i := range 500 {
		row := fmt.Sprint("/rows/", i)
		e.Values[row+"/share"] = doc.ExtractedValue{Status: doc.ValueDerived, Unchecked: true}
		e.Problems = append(e.Problems, doc.ExtractionProblem{Pointer: row + "/id", Message: "not found"})
		e.Doubts = append(e.Doubts, doc.ExtractionProblem{Pointer: row + "/name", Message: fmt.Sprint("reason ", i)})
		e.Warnings, e.NotFound = append(e.Warnings, row+"/at: UTC is assumed"), append(e.NotFound, row+"/note")
	}
	lines := summariseVerdict(e)
	text := strings.Join(lines, "\n")
	for _, want := range []string{
		"500 values: 500 unchecked", "/rows/3/id and 496 more: not found", "doubt: /rows/0/name: reason 0",
		"unchecked: /rows/*/share", "496 more: UTC is assumed", "492 more findings",
	} {
		if len(lines) > 14 || !strings.Contains(text, want) {
			t.Fatalf("want %q within 14 lines:\n%s", want, text)
		}
	}
}

func TestUncheckedValuesFailOnlyOnRequest(t *testing.T) {
	t.Parallel()
	for failsUnchecked, want := range map[bool]int{false: 0, true: 1} {
		p := schemaPrinter{s: cli.Session{Err: io.Discard}, resultFlags: resultFlags{isStrict: true, failsUnchecked: failsUnchecked}}
		p.noteVerdict("a.pdf", doc.Extraction{Complete: true, Unchecked: []doc.ExtractionProblem{{Pointer: "/share"}}})
		if p.incomplete != want {
			t.Errorf("with the flag %t, %d files fail", failsUnchecked, p.incomplete)
		}
	}
}
