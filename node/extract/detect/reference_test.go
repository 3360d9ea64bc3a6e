package detect

import (
	"maps"
	"slices"
	"testing"

	"github.com/recto-edge/recto/lab/sourcetest"
)

// TestReferenceCodes generates the rules and the reasons of type detection in docs/reference/codes.md.
func TestReferenceCodes(t *testing.T) {
	t.Parallel()
	rules := [][]string{{"rule", "meaning"}}
	for _, r := range append(slices.Clone(policy), confirmedRule) {
		rules = append(rules, []string{"`" + r.code + "`", r.text})
	}
	evidence := [][]string{{"reason", "meaning"}}
	for _, code := range slices.Sorted(maps.Keys(reasonTexts)) {
		evidence = append(evidence, []string{"`" + code + "`", reasonTexts[code]})
	}
	sourcetest.CheckReferencePart(t, "codes.md", "## Type detection\n\n"+
		"`type_decided_by` names the rule that [decided the document's type](detection.md). The first rule that applies decides. The last one is applied after extraction.\n\n"+
		sourcetest.MarkdownTable(rules)+"\n\n"+
		"`type_evidence` lists the findings from which the rules decide.\n\n"+
		sourcetest.MarkdownTable(evidence))
}
