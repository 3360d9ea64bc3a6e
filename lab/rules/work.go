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
	"github.com/recto-edge/recto/node/eval"
	"github.com/recto-edge/recto/node/extract/types"
	"github.com/recto-edge/recto/node/extract/value"
	"github.com/recto-edge/recto/node/reader"
)

// Worth is what changes when a part is left out.
type Worth struct {
	Rule
	Come   int           // papers that come to it
	Moved  int           // of these, answered otherwise
	Right  int           // values, more or fewer
	Wrong  int           // of these
	Silent int           // wrong, and accepted
	Alone  int           // papers that need nobody
	Time   time.Duration // that a paper which comes to it takes longer
	Needed bool          // reading ends without it
}

// work reads all papers with every part in its place, and then without one after the other.
func work(ctx context.Context, o options) error {
	b, err := os.ReadFile(o.worker)
	if err != nil {
		return err
	}
	var rules []Rule
	if err := json.Unmarshal(b, &rules); err != nil {
		return err
	}
	debug.SetGCPercent(300) // all papers stay in memory
	l, err := openLibrary(ctx, o)
	if err != nil {
		return err
	}
	defer l.Close()
	l.byType()
	if o.fit {
		return l.fit(o, rules)
	}
	if !o.worth {
		return l.needless(rules)
	}
	out := json.NewEncoder(os.Stdout)
	if err := out.Encode(Worth{}); err != nil {
		return err
	}
	for _, r := range rules[o.from:] {
		if err := out.Encode(l.worth(r, spread(l.come(r), o.most), o.time)); err != nil {
			return err
		}
	}
	return nil
}

// worth answers some papers without a part, and counts what changes.
func (l *library) worth(r Rule, papers []*paper, timed bool) Worth {
	w := Worth{Rule: r, Come: len(papers)}
	moved := map[*set]bool{}
	for _, p := range papers {
		if p.again = l.without(p, []Rule{r}); p.again.Said != p.first.Said {
			w.Moved, moved[p.set] = w.Moved+1, true
		}
		if timed { // after an answer that has made all that is made once
			w.Time += (l.took(p, r) - l.took(p)) / time.Duration(len(papers))
		}
	}
	for s := range moved {
		before, now := l.report(s, first), l.report(s, again)
		w.Right += now.Micro.Right - before.Micro.Right
		w.Wrong += now.Micro.Predicted - now.Micro.Right - before.Micro.Predicted + before.Micro.Right
		w.Silent += now.SilentErrors - before.SilentErrors
		w.Alone += now.StraightThrough - before.StraightThrough
	}
	for _, p := range papers {
		p.again = p.first
	}
	return w
}

// took gives the processor time of answering a paper with some parts left out, without that of collecting garbage.
func (l *library) took(p *paper, parts ...Rule) time.Duration {
	defer debug.SetGCPercent(debug.SetGCPercent(-1))
	spent := func() time.Duration {
		var u syscall.Rusage
		_ = syscall.Getrusage(syscall.RUSAGE_SELF, &u) // it fails only for other arguments
		return time.Duration(u.Utime.Nano() + u.Stime.Nano())
	}
	before := spent()
	l.without(p, parts)
	return spent() - before
}

// without answers a paper with some parts left out.
func (l *library) without(p *paper, parts []Rule) answer {
	for _, r := range parts {
		off.Leave(r.First, r.Last, true)
	}
	off.Within(3*p.steps + 1e6)
	a := l.answer(p)
	off.Within(0)
	for _, r := range parts {
		off.Leave(r.First, r.Last, false)
	}
	return a
}

// compare prints how all sets are read, and writes what is answered.
func compare(ctx context.Context, o options) error {
	l, err := openLibrary(ctx, o)
	if err != nil {
		return err
	}
	defer l.Close()
	f, err := os.Create(o.answers)
	if err != nil {
		return err
	}
	out := bufio.NewWriter(f)
	for _, p := range l.papers {
		fmt.Fprintf(out, "%s/%s\n%s", p.set.name(), p.c.ID, p.first.Said)
	}
	if err := errors.Join(out.Flush(), f.Close()); err != nil {
		return err
	}
	fmt.Printf("%-24s %6s %6s %6s %6s %9s %6s\n", "", "papers", "F1", "alone", "wrong", "accepted", "wrong")
	for _, s := range l.sets {
		r := l.report(s, first)
		fmt.Printf("%-24s %6d %6.4f %6d %6d %9d %6d\n", s.name(), r.Of, r.Micro.F1, r.StraightThrough, r.WrongAlone, r.Accepted, r.SilentErrors)
	}
	return nil
}

// report counts what the papers of a set are answered.
func (l *library) report(s *set, which func(*paper) answer) eval.Report {
	var cases []eval.Case
	var outcomes []eval.Outcome
	for _, p := range l.papers {
		if p.set == s {
			cases = append(cases, p.c)
			outcomes = append(outcomes, eval.Outcome{ID: p.c.ID, Answer: eval.Answer{Result: labelled(p.c, which(p).Result)}})
		}
	}
	return eval.Score(cases, outcomes, eval.Options{Types: types.Shipped(), Form: value.CompareForm})
}

// labelled leaves out of a result what the record of a partly labelled paper is silent about.
func labelled(c eval.Case, r doc.Result) doc.Result {
	if c.Notes["labelled"] == "partly" {
		r.Fields = slices.DeleteFunc(slices.Clone(r.Fields), func(f doc.Field) bool { return c.Labels[f.Name] == nil })
	}
	return r
}

// siteOf gives what is known of the site of a set's papers, where it lies beside them.
func siteOf(folder string) reader.SiteFiles {
	at := reader.SiteFiles{Site: filepath.Join(folder, "site.json"), Suppliers: filepath.Join(folder, "suppliers.csv")}
	if _, err := os.Stat(at.Site); err != nil {
		at.Site = ""
	}
	if _, err := os.Stat(at.Suppliers); err != nil {
		at.Suppliers = ""
	}
	return at
}

// come gives the papers that come to a part.
func (l *library) come(r Rule) []*paper {
	return slices.DeleteFunc(slices.Clone(l.papers), func(p *paper) bool { return !p.comesTo(r) })
}

// spread gives at most so many of all, at even distances; all for 0.
func spread[T any](all []T, most int) []T {
	if most <= 0 || len(all) <= most {
		return all
	}
	some := make([]T, most)
	for i := range some {
		some[i] = all[i*len(all)/most]
	}
	return some
}

func (p *paper) comesTo(r Rule) bool {
	i, found := slices.BinarySearch(p.reached, int32(r.First))
	return found || i < len(p.reached) && int(p.reached[i]) <= r.Last
}
