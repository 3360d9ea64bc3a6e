package documents

import (
	"fmt"
	"io"
	"math"
	"strings"
	"text/tabwriter"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/detect"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// maxListedCells is the number of unverified cells that the text form names.
const maxListedCells = 10

// textWriter collects formatted text whose arguments are untrusted.
type textWriter struct{ strings.Builder }

func (w *textWriter) printf(format string, args ...any) {
	_, _ = terminal.Fprintf(&w.Builder, format, args...) // a strings.Builder does not fail
}

// printReport prints a report as text.
func printReport(out io.Writer, r fieldReport) error {
	var w textWriter
	w.printf("%s  %s\n", r.File, strings.TrimSpace(strings.Join([]string{string(r.ID), string(r.State), r.Type}, "  ")))
	isOnlyLayout := r.Field == layoutField && len(r.Explanations) == 0
	if r.Detection != nil {
		w.printDetection(*r.Detection)
	} else if len(r.Explanations) == 0 && !isOnlyLayout {
		w.printf("\n%s was not found in the document.\n", r.Field)
	}
	for _, value := range r.Explanations {
		w.printValue(value)
	}
	if r.Layout != nil || isOnlyLayout {
		w.printLayout(r.Layout)
	}
	if r.HoldsDocument {
		field, _, _ := strings.Cut(r.Field, "[")
		w.printf("\n%s holds the document for review.\n", field)
	} else if !isOnlyLayout {
		w.printf("\n%s does not hold the document for review.\n", r.Field)
	}
	var reasons []string
	for _, reason := range r.ReviewReasons {
		reasons = append(reasons, strings.TrimSpace(string(reason.Code)+" "+reason.Field))
	}
	if len(reasons) > 0 {
		w.printf("Reasons for review: %s\n", strings.Join(reasons, ", "))
	}
	aligned := tabwriter.NewWriter(out, 0, 0, 2, ' ', 0)
	if _, err := io.WriteString(aligned, w.String()+"\n"); err != nil {
		return err
	}
	return aligned.Flush()
}

// printDetection prints the evidence about a document's type. Tabs separate the columns.
func (w *textWriter) printDetection(x detect.Explanation) {
	w.printf("\ntype: %s\n  confidence %s\n", x.Type, formatPercent(x.Confidence))
	if len(x.Evidence) == 0 {
		w.printf("  No evidence was recorded: the file only contains other documents, or an earlier release read it.\n")
		return
	}
	w.printf("  Evidence:\n")
	for _, f := range x.Evidence {
		note := ""
		if f.Quote != "" {
			note = fmt.Sprintf(" (%q)", f.Quote)
		} else if f.Confidence > 0 {
			note = " (" + formatPercent(f.Confidence) + ")"
		}
		w.printf("    %s\t%s\t%s%s\n", f.Type, f.Reason, f.Text, note)
	}
	w.printf("  Rule %s: %s\n", x.Rule.Code, x.Rule.Text)
}

// printValue prints the explanation of one value. Tabs separate the columns.
func (w *textWriter) printValue(x explainedValue) {
	shown := func(value string) string {
		if value == "" && x.Rows > 0 {
			return "(table)"
		}
		return cli.Clip(value, 60)
	}
	verdict := "unverified"
	if x.Accepted {
		verdict = "accepted"
	}
	if x.Rows > 0 {
		w.printf("\n%s: %s\n", x.Field, cli.Plural(x.Rows, "row"))
	} else {
		w.printf("\n%s: %s\n", x.Field, x.Value)
	}
	w.printf("  %s, confidence %s\n", verdict, formatPercent(x.Confidence))
	w.printf("  Candidates:\n")
	for _, c := range x.Candidates {
		note := ""
		if c.By != doc.ByReviewer { // a reviewer states no confidence
			note = formatPercent(c.Confidence)
		}
		if c.Chosen {
			note += "  (chosen)"
		}
		w.printf("    %s\t%s\t%s\n", shown(c.Value), c.By, strings.TrimSpace(note))
	}
	if len(x.Evidence) == 0 {
		w.printf("  Evidence: none\n")
	} else {
		w.printf("  Evidence:\n")
	}
	for _, f := range x.Evidence {
		w.printf("    %s\t%s\t%s%s\n", f.Effect, f.Reason, f.Text, formatFigures(f))
	}
	w.printf("  Rule %s: %s\n", x.Rule.Code, x.Rule.Text)
	if x.Missing != nil {
		w.printf("  %s\n", x.Missing.Text)
	}
	if x.Reconstructed {
		w.printf("  The value was stored without evidence; this explanation rests on its checks and outcome.\n")
	}
	if cells := x.UnverifiedCells; len(cells) > maxListedCells {
		w.printf("  Unverified cells: %s and %d more\n", strings.Join(cells[:maxListedCells], ", "), len(cells)-maxListedCells)
	} else if len(cells) > 0 {
		w.printf("  Unverified cells: %s\n", strings.Join(cells, ", "))
	}
}

// formatFigures returns the value and the figures of a finding in parentheses, or "" if it has none.
func formatFigures(f accept.Finding) string {
	var notes []string
	if f.Value != "" {
		notes = append(notes, "value "+cli.Clip(f.Value, 60))
	}
	if threshold := f.Threshold(); threshold > 0 {
		notes = append(notes, formatPercent(threshold))
	}
	if f.NewConfidence > 0 {
		notes = append(notes, "now "+formatPercent(f.NewConfidence))
	}
	if f.Superseded {
		notes = append(notes, "no longer applies")
	}
	if len(notes) == 0 {
		return ""
	}
	return " (" + strings.Join(notes, "; ") + ")"
}

// formatPercent rounds down, so that only certainty is shown as 100 %.
func formatPercent(confidence float64) string {
	return fmt.Sprintf("%.1f %%", math.Floor(confidence*1000+1e-9)/10)
}
