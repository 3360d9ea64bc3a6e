package main

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime/debug"
	"slices"
	"syscall"
	"time"

	"github.com/recto-edge/recto/lab/rules/off"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/learn/eval"
	"github.com/recto-edge/recto/node/reader"
)

// Impact is the change in extraction results when one rule is disabled.
type Impact struct {
	Rule
	Come   int           // documents that reach the rule
	Moved  int           // of those, with a different result
	Right  int           // change in correct values
	Wrong  int           // change in wrong values
	Silent int           // change in wrong values that are accepted
	Alone  int           // change in straight-through documents
	Time   time.Duration // extra CPU time per document that reaches the rule
	Needed bool          // extraction crashes without the rule
}

// runWorker is the instrumented child process. It extracts all documents with every rule enabled and then,
// depending on o, looks for redundant rules or prints the impact of disabling each rule in turn.
func runWorker(ctx context.Context, o options) error {
	b, err := os.ReadFile(o.worker)
	if err != nil {
		return err
	}
	var rules []Rule
	if err := json.Unmarshal(b, &rules); err != nil {
		return err
	}
	debug.SetGCPercent(300) // all documents stay in memory
	l, err := openCorpus(ctx, o)
	if err != nil {
		return err
	}
	defer l.Close()
	l.splitSetsByType()
	if !o.worth {
		return l.printRedundantRules(rules)
	}
	out := json.NewEncoder(os.Stdout)
	if err := out.Encode(Impact{}); err != nil {
		return err
	}
	for _, r := range rules[o.from:] {
		if err := out.Encode(l.measureImpact(r, sampleEvenly(l.documentsReaching(r), o.most), o.time)); err != nil {
			return err
		}
	}
	return nil
}

// measureImpact extracts the documents with rule r disabled and returns how the results change. If timed is set,
// it also measures the change in CPU time.
func (l *corpus) measureImpact(r Rule, documents []*labelledDoc, timed bool) Impact {
	w := Impact{Rule: r, Come: len(documents)}
	changedSets := map[*dataSet]bool{}
	for _, p := range documents {
		if p.variant = l.extractWithout(p, []Rule{r}); p.variant.Said != p.baseline.Said {
			w.Moved, changedSets[p.set] = w.Moved+1, true
		}
		if timed { // the run above has warmed all caches
			w.Time += (l.cpuTime(p, r) - l.cpuTime(p)) / time.Duration(len(documents))
		}
	}
	for s := range changedSets {
		before, after := l.scoreSet(s, baselineOf), l.scoreSet(s, variantOf)
		w.Right += after.Micro.Right - before.Micro.Right
		w.Wrong += after.Micro.Predicted - after.Micro.Right - before.Micro.Predicted + before.Micro.Right
		w.Silent += after.SilentErrors - before.SilentErrors
		w.Alone += after.StraightThrough - before.StraightThrough
	}
	for _, p := range documents {
		p.variant = p.baseline
	}
	return w
}

// cpuTime returns the CPU time needed to extract a document with the given rules disabled, excluding garbage
// collection.
func (l *corpus) cpuTime(p *labelledDoc, disabled ...Rule) time.Duration {
	defer debug.SetGCPercent(debug.SetGCPercent(-1))
	spent := func() time.Duration {
		var u syscall.Rusage
		_ = syscall.Getrusage(syscall.RUSAGE_SELF, &u) // fails only for invalid arguments
		return time.Duration(u.Utime.Nano() + u.Stime.Nano())
	}
	before := spent()
	l.extractWithout(p, disabled)
	return spent() - before
}

// extractWithout extracts a document with the given rules disabled. A step limit stops endless loops.
func (l *corpus) extractWithout(p *labelledDoc, disabled []Rule) extraction {
	for _, r := range disabled {
		off.SetDisabled(r.First, r.Last, true)
	}
	off.LimitSteps(3*p.steps + 1e6)
	a := l.extractDocument(p)
	off.LimitSteps(0)
	for _, r := range disabled {
		off.SetDisabled(r.First, r.Last, false)
	}
	return a
}

// writeAnswers extracts all data sets, writes every result to the file o.answers and prints each set's accuracy.
func writeAnswers(ctx context.Context, o options) error {
	l, err := openCorpus(ctx, o)
	if err != nil {
		return err
	}
	defer l.Close()
	f, err := os.Create(o.answers)
	if err != nil {
		return err
	}
	out := bufio.NewWriter(f)
	for _, p := range l.documents {
		fmt.Fprintf(out, "%s/%s\n%s", p.set.name(), p.c.ID, p.baseline.Said)
	}
	if err := errors.Join(out.Flush(), f.Close()); err != nil {
		return err
	}
	fmt.Printf("%-24s %6s %6s %6s %6s %9s %6s\n", "", "papers", "F1", "alone", "wrong", "accepted", "wrong")
	for _, s := range l.sets {
		r := l.scoreSet(s, baselineOf)
		fmt.Printf("%-24s %6d %6.4f %6d %6d %9d %6d\n", s.name(), r.Of, r.Micro.F1, r.StraightThrough, r.WrongAlone, r.Accepted, r.SilentErrors)
	}
	return nil
}

// scoreSet scores a data set's results against its ground truth. resultOf selects the result to use for each
// document.
func (l *corpus) scoreSet(s *dataSet, resultOf func(*labelledDoc) extraction) eval.Report {
	var cases []eval.Case
	var outcomes []eval.Outcome
	for _, p := range l.documents {
		if p.set == s {
			cases = append(cases, p.c)
			outcomes = append(outcomes, eval.Outcome{ID: p.c.ID, Answer: eval.Answer{Result: keepLabelledFields(p.c, resultOf(p).Result)}})
		}
	}
	return eval.Score(cases, outcomes, eval.Options{Types: types.Shipped(), Form: value.CompareForm})
}

// keepLabelledFields removes from r the fields that have no ground truth, if the document is only partly labelled.
func keepLabelledFields(c eval.Case, r doc.Result) doc.Result {
	if c.Notes["labelled"] == "partly" {
		r.Fields = slices.DeleteFunc(slices.Clone(r.Fields), func(f doc.Field) bool { return c.Labels[f.Name] == nil })
	}
	return r
}

// siteFilesIn returns the paths of the company and supplier files in a data set's folder. The path of a missing
// file is empty.
func siteFilesIn(folder string) reader.MasterDataFiles {
	at := reader.MasterDataFiles{Site: filepath.Join(folder, "site.json"), Suppliers: filepath.Join(folder, "suppliers.csv")}
	if _, err := os.Stat(at.Site); err != nil {
		at.Site = ""
	}
	if _, err := os.Stat(at.Suppliers); err != nil {
		at.Suppliers = ""
	}
	return at
}

// documentsReaching returns the documents whose extraction reaches rule r.
func (l *corpus) documentsReaching(r Rule) []*labelledDoc {
	return slices.DeleteFunc(slices.Clone(l.documents), func(p *labelledDoc) bool { return !p.reaches(r) })
}

// sampleEvenly returns up to limit evenly spaced elements of all, or every element if limit is 0.
func sampleEvenly[T any](all []T, limit int) []T {
	if limit <= 0 || len(all) <= limit {
		return all
	}
	sample := make([]T, limit)
	for i := range sample {
		sample[i] = all[i*len(all)/limit]
	}
	return sample
}

// reaches reports whether extracting p with all rules enabled evaluates rule r.
func (p *labelledDoc) reaches(r Rule) bool {
	i, found := slices.BinarySearch(p.reached, int32(r.First))
	return found || i < len(p.reached) && int(p.reached[i]) <= r.Last
}
