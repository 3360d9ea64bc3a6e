package main

import (
	"fmt"
	"io"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// outcome is what happened to one document.
type outcome struct {
	record      doc.Record // before any review
	requests    int
	differences []string // between record and the labels
	alterations []string // between the final data and what the teacher stated
	refusal     string   // why the node refused the review

	isInSecondHalf, isReviewed, isFinished, isMistaught bool
}

func (o outcome) isAlone() bool { return o.isFinished && o.requests == 0 && !o.isReviewed }

func (o outcome) isWrong() bool { return o.isAlone() && len(o.differences) > 0 }

func (o outcome) layout() doc.LayoutUse {
	if o.record.Result == nil || o.record.Result.Layout == nil {
		return doc.LayoutUse{}
	}
	return *o.record.Result.Layout
}

func (o outcome) isAudit() bool {
	return o.layout().Outcome == doc.LayoutAuditAgreed || o.layout().Outcome == doc.LayoutAuditDisagreed
}

// mark returns the document's character in the column "course".
func (o outcome) mark() string {
	switch {
	case !o.isFinished:
		return "!"
	case o.isWrong():
		return "X"
	case o.isAlone():
		return "."
	case o.isReviewed && len(o.differences) > 0:
		return "C"
	case o.isReviewed:
		return "r"
	case o.layout().Outcome == doc.LayoutAuditDisagreed:
		return "D"
	case o.isAudit():
		return "a"
	}
	return "M"
}

func courseOf(outcomes []outcome) string {
	var course strings.Builder
	for _, o := range outcomes {
		course.WriteString(o.mark())
	}
	return course.String()
}

// score counts documents, except for requests.
type score struct {
	documents, requests, audits, alone, secondHalf, aloneInSecondHalf int
	wrong, withoutDoubt, right, mistaught, altered, unfinished        int
}

func scoreOf(outcomes []outcome) score {
	s := score{documents: len(outcomes)}
	countIf := func(counter *int, applies bool) {
		if applies {
			*counter++
		}
	}
	for _, o := range outcomes {
		s.requests += o.requests
		countIf(&s.audits, o.isAudit())
		countIf(&s.alone, o.isAlone())
		countIf(&s.secondHalf, o.isInSecondHalf)
		countIf(&s.aloneInSecondHalf, o.isInSecondHalf && o.isAlone())
		countIf(&s.wrong, o.isWrong())
		countIf(&s.withoutDoubt, o.record.State == doc.StateDone && len(o.record.DataDoubts)+len(o.record.DataProblems) == 0)
		countIf(&s.right, len(o.differences) == 0)
		countIf(&s.mistaught, o.isMistaught)
		countIf(&s.altered, len(o.alterations) > 0)
		countIf(&s.unfinished, !o.isFinished)
	}
	return s
}

// figure is a count with its name in the table of floors.
type figure struct {
	name  string
	count int
}

// figuresOf returns the figures of the named series. Those of a run that changes the series or its labels have no floor.
func (o options) figuresOf(name string, s score) []figure {
	teacher := "model"
	switch {
	case o.points:
		teacher = "reviewer"
	case o.noModel:
		teacher = "typing-reviewer"
	}
	if o.freesAreas {
		teacher += "-freeing"
	}
	if o.shuffle != 0 || o.without != "" || o.errorRate+o.variation > 0 {
		teacher += "-varied"
	}
	prefix := fmt.Sprintf("series/%s/%s:%d/", teacher, name, s.documents)
	if o.noModel {
		return []figure{{prefix + "alone", s.alone}}
	}
	return []figure{{prefix + "alone", s.alone}, {prefix + "without-doubt", s.withoutDoubt}}
}

const rowFormat = "%-22v %8v %6v %14v %14v %5v %14v %5v %9v %7v  %v\n"

func printHeader(w io.Writer) {
	_, _ = fmt.Fprintf(w, rowFormat, "series", "requests", "audits", "read alone", "second half", "wrong",
		"without doubt", "right", "mistaught", "altered", "course")
}

func printScore(w io.Writer, name string, s score, course string) {
	share := func(n, of int) string { return fmt.Sprintf("%d/%d %3d %%", n, of, 100*n/max(of, 1)) }
	_, _ = fmt.Fprintf(w, rowFormat, name, s.requests, s.audits, share(s.alone, s.documents),
		share(s.aloneInSecondHalf, s.secondHalf), s.wrong, share(s.withoutDoubt, s.documents),
		s.right, s.mistaught, s.altered, course)
}

// printSeries prints the row of a series, and the details of its wrong and unfinished documents, or of all.
func printSeries(w io.Writer, name string, outcomes []outcome, verbose bool) {
	printScore(w, name, scoreOf(outcomes), courseOf(outcomes))
	for _, o := range outcomes {
		if verbose || o.isWrong() || !o.isFinished {
			_, _ = fmt.Fprintf(w, "  %s %s %s\n", o.mark(), o.record.Name, o.refusal)
			printDetails(w, "reasons", o.layout().Reasons)
			printDetails(w, "review", o.record.ReviewReasons)
			printDetails(w, "doubts", o.record.DataDoubts)
			printDetails(w, "problems", o.record.DataProblems)
			printDetails(w, "differences", o.differences)
			printDetails(w, "altered", o.alterations)
		}
	}
}

func printDetails[T any](w io.Writer, title string, items []T) {
	const maxItems = 5
	if len(items) > 0 {
		_, _ = fmt.Fprintf(w, "      %s (%d): %v\n", title, len(items), items[:min(len(items), maxItems)])
	}
}
