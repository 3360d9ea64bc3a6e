package doc

import (
	"slices"
	"strings"
)

// Notice is a warning from extraction, classified for display.
type Notice struct {
	Text string
	Asks bool // the reviewer must act; otherwise the notice only describes the file
	// Question reports that the review screen presents the notice as a question: which type the document has, or
	// whether the file is a single document.
	Question bool
	// Again reports that the document is unreadable and must be scanned again.
	Again bool
}

// actionPhrases identify the warnings that require a reviewer to act, for example to compare two amounts or to
// check that the document is complete.
var actionPhrases = []string{
	"the e-invoice data says", "The e-invoice does not add up", "The e-invoice is marked as a test",
	"no machine-readable zone was found", "a part of the picture is missing", "others may be missing", "calls itself a copy",
	"may not be an invoice",
}

// questionPrefixes identify the warnings that the review screen presents as questions. The first two concern the
// document type.
var questionPrefixes = []string{"no document type fits this document", "the document type is not certain", "another document may begin on page "}

// rescanSuffix ends every warning that requests a new scan.
const rescanSuffix = "scan the page again"

// ActionRequiredPhrases returns the phrases that mark an extraction warning as requiring a reviewer's action. Warnings without
// such a phrase are only informational. A test checks the phrases against the warnings that extraction produces.
func ActionRequiredPhrases() []string { return slices.Concat(actionPhrases, questionPrefixes) }

// Notices returns the extraction warnings of r for display. Each Notice states whether the reviewer must act on
// the warning.
func (r Result) Notices() []Notice {
	var out []Notice
	for _, w := range r.Warnings {
		n := Notice{Text: w, Question: hasAnyPrefix(w, questionPrefixes), Again: strings.HasSuffix(w, rescanSuffix)}
		n.Asks = n.Question || slices.ContainsFunc(actionPhrases, func(part string) bool { return strings.Contains(w, part) })
		out = append(out, n)
	}
	return out
}

// IsTypeUncertain reports whether extraction was uncertain about the document's type.
func (r Result) IsTypeUncertain() bool {
	return slices.ContainsFunc(r.Warnings, func(w string) bool { return hasAnyPrefix(w, questionPrefixes[:2]) })
}

// NoTypeFits reports whether the document matches none of the configured document types. t is the type that was
// assigned to the document. The classification must be uncertain. In addition, either t is the catch-all type, or
// an LLM saw the whole document and found no matching type.
func (r Result) NoTypeFits(t Type) bool {
	return r.IsTypeUncertain() && (t.OpenKeys || r.Guess != nil && r.Guess.Type == "")
}

func hasAnyPrefix(s string, prefixes []string) bool {
	return slices.ContainsFunc(prefixes, func(prefix string) bool { return strings.HasPrefix(s, prefix) })
}
