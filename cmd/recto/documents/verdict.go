package documents

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/jsonschema"
	"github.com/recto-edge/recto/node/reader"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// typeOf returns the type of a file among known. It returns the zero Type for a file that has failed, or only contains
// other documents.
func typeOf(known []doc.Type, r reader.FileResult) doc.Type {
	if r.Result == nil || len(r.Fields) == 0 && (r.Pages == 0 || r.Split != nil && len(r.Split.Documents) > 0) {
		return doc.Type{}
	}
	t, _ := types.Find(known, r.Type) // extraction has used the same types
	return t
}

// fileOutput is what "recto extract --json" prints for a file: its result, and the derived members as in doc.Record.
type fileOutput struct {
	reader.FileResult
	doc.DerivedMembers
	ReviewReasons []doc.ReviewReason `json:"review_reasons,omitempty"`
}

// maxPrintedReasons is the number of reasons for review that fit on a screen, with their remedies.
const maxPrintedReasons = 8

// modelAdvice follows the results of a command if a language model would probably have settled one of them.
const modelAdvice = "A language model would read more: add --llm, as described in recto extract --help"

// holdRemedies names the flags that settle a hold. A person must look at a document with any other hold.
var holdRemedies = map[doc.HoldCode]string{
	doc.HoldUncertainType: "If you know the type, name it with --type. For a type of your own, use --schema.",
	doc.HoldOtherType:     "If you know the type, name it with --type.",
	doc.HoldOtherCompany:  "If the company is yours, add it to the file of --site.",
}

// printVerdict prints the verdict on judged, a document of type t, and whether it needs review. It then prints each
// reason for the review with its remedy. advise returns the master data that settles a field, or "".
func printVerdict(w io.Writer, t doc.Type, judged doc.Record, advise func(doc.FieldSpec) string) {
	adviceOn := func(field string) string {
		spec, _ := t.Field(field)
		return advise(spec)
	}
	r, verdict := *judged.Result, strings.TrimPrefix(string(judged.Verdict)+", ", ", ") // a container has no verdict
	if r.Route != doc.RouteReview && len(judged.ReviewReasons) == 0 {
		terminal.Fprintf(w, "  Verdict: %sno review needed.\n", verdict)
		printTableDoubts(w, "  note: ", r)
		return
	}
	terminal.Fprintf(w, "  Verdict: %sneeds review.\n", verdict)
	count := 0
	report := func(reason string, remedies ...string) {
		if count++; count <= maxPrintedReasons {
			printReason(w, reason, remedies...)
		}
	}
	for _, f := range r.FailedRules {
		report(f.Text())
	}
	for _, h := range r.Holds {
		report(describeHold(h), holdRemedies[h.Code], adviceOn(h.Field))
	}
	for _, reason := range judged.ReviewReasons {
		isHold := func(h doc.ReviewHold) bool { return h.Text == reason.Value }
		switch f := r.Field(reason.Field); {
		case reason.Field != "" && slices.ContainsFunc(r.Holds, func(h doc.ReviewHold) bool { return h.Field == reason.Field }):
		case reason.Code == doc.ReasonWarning && !slices.ContainsFunc(r.Holds, isHold):
			report(strings.TrimPrefix(reason.Field+": "+reason.Value, ": "))
		case f != nil && accept.MissesTotal(*f):
		case reason.Code == doc.ReasonUnverifiedField && f != nil:
			cause, remedy := explainUnverified(t, *f)
			report(reason.Field+" is unverified. "+cause, remedy, adviceOn(reason.Field))
		case reason.Code == doc.ReasonUnverifiedField:
			report(reason.Field+" is unverified.", "--explain "+reason.Field+" shows the evidence.")
		case reason.Code == doc.ReasonMissingField && reason.Field == "":
			report("no values were found", "To name the values that you need, use --schema.")
		case reason.Code == doc.ReasonMissingField:
			report(reason.Field+" was not found", cmp.Or(adviceOn(reason.Field), adviseOnMissing(t)))
		}
	}
	if count > maxPrintedReasons {
		printReason(w, cli.Plural(count-maxPrintedReasons, "more reason")+": --json has all holds and fields")
	}
	printTableDoubts(w, "  - ", r)
}

// printReason prints a reason for review, and below it each remedy that is not empty.
func printReason(w io.Writer, reason string, remedies ...string) {
	terminal.Fprintf(w, "  - %s\n", reason)
	for _, remedy := range remedies {
		if remedy != "" {
			terminal.Fprintf(w, "    %s\n", remedy)
		}
	}
}

// explainUnverified returns why f, a field of a document of type t, is unverified, and what the user can do about it.
func explainUnverified(t doc.Type, f doc.Field) (cause, remedy string) {
	x, evidence := accept.Explain(f), "--explain "+f.Name+" shows the evidence."
	missing := accept.ExplainMissing(t, f, false)
	if missing == nil {
		for _, finding := range slices.Backward(x.Evidence) {
			if !finding.Superseded && (finding.Effect == doc.EffectContradicts || finding.Effect == doc.EffectDoubts) {
				return finding.Text, "Check the value against the page. " + evidence
			}
		}
		return x.Rule.Text, evidence
	}
	cause, remedy, _ = strings.Cut(missing.Text, " Check ")
	remedy = "Check " + remedy
	switch sign := strings.Trim(f.Raw, " .,0123456789"); {
	case f.Type == doc.Currency && len(value.CurrenciesForSign(sign)) > 0:
		return fmt.Sprintf("The page prints only %q, which several currencies use.", sign), remedy
	case f.Type == doc.Date && accept.Has(f, accept.Ambiguous):
		return fmt.Sprintf("%q could also mean another date.", f.Raw), remedy
	}
	return cause, remedy
}

// adviseOnMissing returns the remedy for a required field of type t that was not found.
func adviseOnMissing(t doc.Type) string {
	return "Check whether the page shows it, and whether the document is of the type " + t.Name + "; --type sets another."
}

// mayNeedModel reports whether r waits only for values that a language model could find or confirm, or for its type.
func mayNeedModel(t doc.Type, r doc.Result) bool {
	if r.Route != doc.RouteReview || slices.ContainsFunc(r.Holds, func(h doc.ReviewHold) bool { return h.Code != doc.HoldUncertainType }) {
		return false
	}
	return len(r.Holds) > 0 || slices.ContainsFunc(r.ReviewReasons(t), func(reason doc.ReviewReason) bool {
		f := r.Field(reason.Field)
		if reason.Code == doc.ReasonUnverifiedField && f != nil { // a second reader settles no ambiguous page, and only the checks of ink
			return f.NeedsImage() || len(f.FailedChecks) == 0 && !accept.Has(*f, accept.Ambiguous) && f.Type != doc.Currency
		}
		return reason.Code == doc.ReasonMissingField
	})
}

// printTableDoubts prints a line that begins with prefix for each table of r whose rows do not add up, and for
// line items that are incomplete for another reason.
func printTableDoubts(w io.Writer, prefix string, r doc.Result) {
	isPrintedBelow := r.LineItemStatus == doc.LineItemsUnbalanced && slices.ContainsFunc(r.Fields, accept.MissesTotal)
	if r.LineItemStatus.IsIncomplete() && !isPrintedBelow {
		terminal.Fprintf(w, "%s%s\n", prefix, jsonschema.DescribeLineItems(r.LineItemStatus))
	}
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
