package doc

import (
	"slices"
	"strings"
)

// Notice is a sentence that reading left on a document.
type Notice struct {
	Text string
	Asks bool // something of who checks the document; else it is about the file
	// Question says that the review asks it in its own words: what the document is, and whether it is one.
	Question bool
	// Again says that the paper has to be scanned once more: nobody could read it like this.
	Again bool
}

// Parts of the sentences that ask a person to compare two amounts, or to see whether the paper is whole.
var asking = []string{
	"the e-invoice data says", "The e-invoice does not add up", "The e-invoice is marked as a test",
	"no machine-readable zone was found", "a part of the picture is missing", "others may be missing", "calls itself a copy",
	"may not be an invoice",
}

// Beginnings of the sentences that the review asks as questions; the first two are about the type.
var questions = []string{"no document type fits this document", "the document type is not certain", "another document may begin on page "}

// scanAgain ends the sentences that ask for another scan.
const scanAgain = "scan the page again"

// Asking gives the words by which notices are told apart: a test holds them against what reading says.
func Asking() []string { return slices.Concat(asking, questions) }

// Notices gives what reading left on the document.
func (r Result) Notices() []Notice {
	var out []Notice
	for _, w := range r.Warnings {
		n := Notice{Text: w, Question: begins(w, questions), Again: strings.HasSuffix(w, scanAgain)}
		n.Asks = n.Question || slices.ContainsFunc(asking, func(part string) bool { return strings.Contains(w, part) })
		out = append(out, n)
	}
	return out
}

// TypeInDoubt says whether reading was not certain of the type of the document.
func (r Result) TypeInDoubt() bool {
	return slices.ContainsFunc(r.Warnings, func(w string) bool { return begins(w, questions[:2]) })
}

// NoTypeFits says whether a document whose type is in doubt is of none of the site's: only the open one, t, was left for it, or
// a model that saw it whole says so.
func (r Result) NoTypeFits(t Type) bool {
	return r.TypeInDoubt() && (t.OpenKeys || r.Guess != nil && r.Guess.Type == "")
}

func begins(s string, with []string) bool {
	return slices.ContainsFunc(with, func(begin string) bool { return strings.HasPrefix(s, begin) })
}
