package documents

import (
	"fmt"
	"slices"
	"strings"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/jsonschema"
)

// Limits that keep the verdict on one document within a screen.
const (
	maxFindingLines  = 10  // problems, doubts and warnings together
	maxFindingLength = 240 // characters of a doubt or a warning; a problem ends with its remedy, and is never cut
	maxPointerWidth  = 50  // characters of the pointers that share a message
	maxPropertyWidth = 140 // characters of the properties that are unchecked or handwritten, or were not found
)

// summariseVerdict returns the lines that describe the verdict on e. It returns none if every property has a confirmed
// value and nothing else is to be reported.
func summariseVerdict(e doc.Extraction) (lines []string) {
	counts := map[string]int{}
	for _, v := range e.Values {
		if v.Unchecked {
			counts[doc.ProblemUnchecked]++
		} else {
			counts[string(v.Status)]++
		}
	}
	hasFindings := len(e.Problems)+len(e.Doubts)+len(e.NotFound) > 0
	if counts[string(doc.ValueConfirmed)] < len(e.Values) || len(e.Values) > 0 && hasFindings {
		lines = append(lines, cli.Plural(len(e.Values), "value")+": "+describeStatuses(counts))
	}
	problems, doubts, warnings := groupFindings(e.Problems), groupFindings(e.Doubts), groupWarnings(e.Warnings)
	omitted := shortenLists(&warnings, &doubts, &problems)
	lines = append(lines, problems...)
	for _, doubt := range doubts {
		lines = append(lines, "doubt: "+shortenFinding(doubt))
	}
	var unchecked []string
	for _, entry := range e.Unchecked {
		unchecked = append(unchecked, entry.Pointer)
	}
	if len(unchecked) > 0 {
		lines = append(lines, "unchecked: "+listPointers(unchecked, maxPropertyWidth))
	}
	if handwritten := jsonschema.ListHandwritten(e); len(handwritten) > 0 {
		lines = append(lines, "handwritten: "+listPointers(handwritten, maxPropertyWidth))
	}
	if len(e.NotFound) > 0 {
		lines = append(lines, "not found: "+listPointers(e.NotFound, maxPropertyWidth))
	}
	for _, warning := range warnings {
		lines = append(lines, "warning: "+shortenFinding(warning))
	}
	if omitted > 0 {
		lines = append(lines, cli.Plural(omitted, "more finding")+": --json lists all")
	}
	return lines
}

// describeStatuses returns the number of values with each status, such as "3 confirmed, 1 guessed".
func describeStatuses(counts map[string]int) string {
	var parts []string
	for _, status := range []doc.ValueStatus{
		doc.ValueConfirmed, doc.ValuePrinted, doc.ValueDerived, doc.ProblemUnchecked,
		doc.ValueGuessed, doc.ValueDisputed, doc.ValueNotOnPage,
	} {
		if n := counts[string(status)]; n > 0 {
			parts = append(parts, fmt.Sprintf("%d %s", n, strings.ReplaceAll(string(status), "_on_", " on the ")))
		}
	}
	return strings.Join(parts, ", ")
}

// groupFindings returns one line for each distinct message, after the first pointers that have the message.
func groupFindings(findings []doc.ExtractionProblem) (lines []string) {
	pointers := map[string][]string{}
	for _, f := range findings {
		if _, isListed := pointers[f.Message]; !isListed {
			lines, pointers[f.Message] = append(lines, f.Message), nil
		}
		if f.Pointer != "" {
			pointers[f.Message] = append(pointers[f.Message], f.Pointer)
		}
	}
	for i, message := range lines {
		if len(pointers[message]) > 0 {
			lines[i] = listPointers(pointers[message], maxPointerWidth) + ": " + message
		}
	}
	return lines
}

// groupWarnings is like groupFindings for warnings, which begin with a pointer if they concern one value.
func groupWarnings(warnings []string) []string {
	findings := make([]doc.ExtractionProblem, len(warnings))
	for i, text := range warnings {
		findings[i].Message = text
		if pointer, message, ok := strings.Cut(text, ": "); ok && strings.HasPrefix(text, "/") {
			findings[i].Pointer, findings[i].Message = pointer, message
		}
	}
	return groupFindings(findings)
}

// listPointers names the first of pointers, and further ones up to width characters. It counts the rest.
func listPointers(pointers []string, width int) string {
	text := pointers[0]
	for i, pointer := range pointers[1:] {
		if len(text)+len(", ")+len(pointer) > width {
			return fmt.Sprintf("%s and %d more", text, len(pointers)-1-i)
		}
		text += ", " + pointer
	}
	return text
}

// shortenLists removes lines from the longest of lists until maxFindingLines remain, and returns how many it removed.
func shortenLists(lists ...*[]string) (removed int) {
	total := 0
	for _, list := range lists {
		total += len(*list)
	}
	for ; total-removed > maxFindingLines; removed++ {
		longest := slices.MaxFunc(lists, func(a, b *[]string) int { return len(*a) - len(*b) })
		*longest = (*longest)[:len(*longest)-1]
	}
	return removed
}

func shortenFinding(text string) string {
	if runes := []rune(text); len(runes) > maxFindingLength {
		return string(runes[:maxFindingLength]) + "…"
	}
	return text
}
