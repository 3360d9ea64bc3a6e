package documents

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/accept"
	"github.com/recto-edge/recto/node/extract/types"
	"github.com/recto-edge/recto/node/reader"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// typeOf returns the type of a file among known. It returns the zero Type for a file that only contains other documents.
func typeOf(known []doc.Type, r reader.FileResult) doc.Type {
	if len(r.Fields) == 0 && (r.Pages == 0 || r.Split != nil && len(r.Split.Documents) > 0) {
		return doc.Type{}
	}
	t, _ := types.Find(known, r.Type) // extraction has used the same types
	return t
}

// printVerdict prints whether a document of type t needs review, and one line for each reason.
func printVerdict(w io.Writer, t doc.Type, r doc.Result) {
	if r.Route != doc.RouteReview {
		terminal.Fprintf(w, "  Verdict: no review needed.\n")
		printMissedTotals(w, "  - ", r)
		return
	}
	terminal.Fprintf(w, "  Verdict: needs review.\n")
	for _, h := range r.AllHolds() {
		terminal.Fprintf(w, "  - %s\n", describeHold(h))
	}
	for _, reason := range r.ReviewReasons(t) {
		switch {
		case reason.Field != "" && slices.ContainsFunc(r.AllHolds(), func(h doc.ReviewHold) bool { return h.Field == reason.Field }):
		case r.Field(reason.Field) != nil && accept.MissesTotal(*r.Field(reason.Field)):
		case reason.Code == doc.ReasonUnverifiedField:
			terminal.Fprintf(w, "  - %s is unverified; --explain %s shows why\n", reason.Field, reason.Field)
		case reason.Code == doc.ReasonMissingField && reason.Field == "":
			terminal.Fprintf(w, "  - no values were found\n")
		case reason.Code == doc.ReasonMissingField:
			terminal.Fprintf(w, "  - %s was not found\n", reason.Field)
		}
	}
	printMissedTotals(w, "  - ", r)
}

// printMissedTotals prints a line that begins with prefix for each table of r whose rows do not add up.
func printMissedTotals(w io.Writer, prefix string, r doc.Result) {
	for _, f := range r.Fields {
		if accept.MissesTotal(f) {
			terminal.Fprintf(w, "%s%s failed the check sum: its rows do not add up to the total\n", prefix, f.Name)
		}
	}
}

// describeHold returns the sentence of h with its field, its quotes and its page.
func describeHold(h doc.ReviewHold) string {
	var details []string
	if h.Field != "" {
		details = append(details, h.Field)
	}
	if h.Quote != "" {
		details = append(details, fmt.Sprintf("%q", h.Quote))
	}
	if h.Former != "" {
		details = append(details, fmt.Sprintf("formerly %q", h.Former))
	}
	if h.Box != nil { // a warning about a whole page names the page itself
		details = append(details, fmt.Sprintf("page %d", h.Page))
	}
	if len(details) == 0 {
		return h.Text
	}
	return h.Text + " (" + strings.Join(details, ", ") + ")"
}
