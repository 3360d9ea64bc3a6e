package accept

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/lab/sourcetest"
)

// retiredReasons occur only in the stored results of earlier releases.
var retiredReasons = []*Reason{LayoutPages, NewMark, NewAmount, UnexplainedAmount}

const rulesIntroduction = "## Deciding rules\n\n" +
	"A field's `decided_by` names the rule that [accepted its value](acceptance.md), or left it unverified. The first rule that applies decides.\n" +
	"A type allows automatic approval if it has [`needed`](types.md) fields.\n\n"

const evidenceIntroduction = "## Evidence\n\n" +
	"A field's `evidence` lists what speaks for and against its value, oldest entry first. Table cells, and results of 0.9.0 and earlier, have no evidence.\n" +
	"Each entry has its source in `by`, an `effect` and a `reason`. It can also have the `value` and the `confidence` that it refers to.\n\n" +
	"| effect | meaning |\n|---|---|\n" +
	"| `proposes` | A reader offers a value. The reason is the reader's method. |\n" +
	"| `suggests` | A reader found another value, but yields. |\n" +
	"| `amends` | The value is completed or spelt differently. |\n" +
	"| `supports` | The value passed a check, or was confirmed. |\n" +
	"| `contradicts` | The value failed a check, and stays unverified until the check is withdrawn or a reviewer confirms the value. |\n" +
	"| `doubts` | No check failed, but the value is less reliable than it seems. |\n" +
	"| `withdraws` | An earlier check no longer applies, because its inputs have changed. |\n" +
	"| `estimates` | The entry gives a new confidence, or the confidence that acceptance requires. |\n\n" +
	"The reason is one of these codes, or the name of a [check](#checks). The column *check* names what the reason adds to `checks`, or to `failed_checks` if it contradicts the value.\n\n"

const checksIntroduction = "## Checks\n\n" +
	"A field lists the checks that it passed in `checks`, and those that it failed in `failed_checks`. A sum of the type is named by its equation, such as `net+tax=gross`.\n" +
	"Look up other names under [Evidence](#evidence).\n\n"

// TestReferenceCodes generates the rules, the reasons and the checks in docs/reference/codes.md.
func TestReferenceCodes(t *testing.T) {
	t.Parallel()
	rules := [][]string{{"rule", "accepted", "applies if"}}
	for _, r := range policy {
		rules = append(rules, []string{codeSpan(r.Code), map[bool]string{true: "yes", false: "no"}[r.Accepts], r.Text})
	}
	evidence := [][]string{{"reason", "by", "effect", "check", "meaning"}}
	for _, code := range slices.Sorted(maps.Keys(reasonsByCode)) {
		r := reasonsByCode[code]
		text := r.Text
		if slices.Contains(retiredReasons, r) {
			text += " **No longer raised.**"
		}
		evidence = append(evidence, []string{codeSpan(code), string(r.By), string(r.Effect), codeSpan(r.check), text})
	}
	if len(reasonsByCode) != len(reasons) {
		t.Errorf("%d reasons have only %d codes", len(reasons), len(reasonsByCode))
	}
	sourcetest.CheckReferencePart(t, "codes.md", rulesIntroduction+sourcetest.MarkdownTable(rules)+"\n\n"+
		evidenceIntroduction+sourcetest.MarkdownTable(evidence)+"\n\n"+checksIntroduction+sourcetest.MarkdownTable(checkRows()))
}

// checkRows returns the table of the checks in checkSentences.
func checkRows() [][]string {
	names := map[string]bool{}
	for key := range checkSentences {
		name, outcome, _ := strings.Cut(key, "_")
		if name != "equation" && name != "other" && (outcome == "passed" || outcome == "failed") {
			names[name] = true
		}
	}
	rows := [][]string{{"check", "passed", "failed"}}
	for _, name := range slices.Sorted(maps.Keys(names)) {
		rows = append(rows, []string{codeSpan(name), checkSentences[name+"_passed"], checkSentences[name+"_failed"]})
	}
	return rows
}

// codeSpan formats text as Markdown code, unless it is empty.
func codeSpan(text string) string {
	if text == "" {
		return ""
	}
	return "`" + text + "`"
}
