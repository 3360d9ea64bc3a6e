package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/recto-edge/recto/lab/growth/site"
	"github.com/recto-edge/recto/node/doc"
)

// measurement is one measured value with its description and unit.
type measurement struct {
	what, unit string
	value      float64
	cpu        float64 // CPU time, which other load affects less; 0: not measured
	figure     string  // names the ratio of both installations in the table of floors; may be empty
}

func (f measurement) text() string {
	if f.cpu == 0 {
		return fmt.Sprintf("%.1f %s", f.value, f.unit)
	}
	return fmt.Sprintf("%.1f %s (CPU %.1f)", f.value, f.unit, f.cpu)
}

// measurements holds the results for an installation with a given number of documents.
type measurements struct {
	documents int
	rows      []measurement
	expiryKB  float64 // written for each expired document
}

// add records a measurement and logs it.
func (f *measurements) add(what, unit string, value float64) {
	f.rows = append(f.rows, measurement{what: what, unit: unit, value: value})
	logf("%d: %s: %.1f %s", f.documents, what, value, unit)
}

const (
	queryRepeats     = 50 // requests per list query
	newDocumentCount = 100
	// followUpPeriod is how long a node keeps doing background work for a document after its last revision.
	followUpPeriod = 36 * time.Second
	// memoryReleaseDelay is how long an idle node takes to return unused memory to the system.
	memoryReleaseDelay = 45 * time.Second
)

// measureNode starts a node on dir and measures start-up and erasure. Unless startOnly is set, it also measures list
// queries, idle memory, new documents and an incremental backup.
func measureNode(ctx context.Context, bin, dir string, documents int, startOnly bool) (f measurements, err error) {
	f.documents = documents
	n, err := site.Start(ctx, bin, dir) // the first start derives what the generator has left out, such as layouts
	if err != nil {
		return f, err
	}
	if _, err = waitUntilIdle(ctx, n); errors.Join(err, n.Stop()) != nil {
		return f, fmt.Errorf("the first start failed: see %s.log", dir)
	}
	if n, err = site.Start(ctx, bin, dir); err != nil {
		return f, err
	}
	defer func() { err = errors.Join(err, n.Stop()) }()
	if err := f.measureStart(ctx, n); err != nil {
		return f, err
	}
	if err := f.measureErasure(ctx, n); err != nil {
		return f, err
	}
	if err := f.measureMemory(n, "after the erasures"); err != nil || startOnly {
		return f, err
	}
	if err := f.measureListQueries(ctx, n); err != nil {
		return f, err
	}
	if err := pause(ctx, memoryReleaseDelay); err != nil {
		return f, err
	}
	if err := f.measureMemory(n, "idle"); err != nil {
		return f, err
	}
	if err := f.measureNewDocuments(ctx, n); err != nil {
		return f, err
	}
	return f, f.measureBackup(ctx, n)
}

// addFigure is like add for a CPU time whose growth is the named figure.
func (f *measurements) addFigure(figure, what string, cpu time.Duration) {
	f.add(what, "ms", float64(cpu.Microseconds())/1000)
	f.rows[len(f.rows)-1].figure = figure
}

// measureStart records the cost of the start of n, which has just become ready.
func (f *measurements) measureStart(ctx context.Context, n *site.Node) error {
	ready, err := n.CPU()
	if err != nil {
		return err
	}
	f.add("ready after a start", "s", n.Ready.Seconds())
	f.addFigure("ready", "CPU until ready", ready)
	idle, err := waitUntilIdle(ctx, n)
	f.addFigure("idle", "CPU until idle, with background work", idle)
	return err
}

const (
	erasureCount = 10
	erasurePause = 3 * time.Second // so that each erasure has its own overwriting of free pages
)

// measureErasure records the CPU time of erasing one invoice from the middle of the archive, with the background work
// that follows, but without what an idle node uses in the same time.
func (f *measurements) measureErasure(ctx context.Context, n *site.Node) error {
	list, err := n.List(ctx, doc.Query{State: doc.StateDone, Until: time.Now().AddDate(-1, -6, 0), Limit: erasureCount})
	if err != nil || len(list.Documents) < erasureCount {
		return errors.Join(err, errors.New("too few invoices to erase"))
	}
	var used [2]time.Duration // without and with erasures
	for round := range used {
		before, err := n.CPU()
		for _, d := range list.Documents {
			if round == 1 && err == nil {
				_, err = n.EraseWithChoice(ctx, d.ID, doc.KeepRelated)
			}
			err = cmp.Or(err, pause(ctx, erasurePause))
		}
		if err := cmp.Or(err, pause(ctx, followUpPeriod)); err != nil {
			return err
		}
		after, err := n.CPU()
		if err != nil {
			return err
		}
		used[round] = after - before
	}
	f.addFigure("erasure", "CPU of an erasure", (used[1]-used[0])/erasureCount)
	return nil
}

// waitUntilIdle waits until the node uses almost no CPU, and returns its total CPU time so far.
func waitUntilIdle(ctx context.Context, n interface{ CPU() (time.Duration, error) }) (time.Duration, error) {
	const interval = 12 * time.Second // longer than the delay before a node compares its files
	for {
		before, err := n.CPU()
		if err != nil {
			return 0, err
		}
		if err := pause(ctx, interval); err != nil {
			return 0, err
		}
		if now, err := n.CPU(); err != nil || now-before < interval/40 {
			return now, err
		}
	}
}

// pause sleeps for d, or returns the context's error if ctx ends first.
func pause(ctx context.Context, d time.Duration) error {
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-time.After(d):
		return nil
	}
}

// measureMemory records the node's resident and anonymous memory. when describes the node's state.
func (f *measurements) measureMemory(n *site.Node, when string) error {
	for _, m := range []struct{ name, what string }{{"VmRSS", "resident memory"}, {"RssAnon", "of it not in files"}} {
		mb, err := n.Memory(m.name)
		if err != nil {
			return err
		}
		f.add(m.what+", "+when, "MB", mb)
	}
	return nil
}

// measureListQueries records the median latency and the CPU time of typical list and search queries.
func (f *measurements) measureListQueries(ctx context.Context, n *site.Node) error {
	queries := []struct {
		what string
		q    doc.Query
	}{
		{"first page", doc.Query{}},
		{"search, common word, as the page asks", doc.Query{Text: site.CommonWord, CountTo: 10_000}},
		{"search, common word, all counted", doc.Query{Text: site.CommonWord}},
		{"search, rare vendor", doc.Query{Text: site.RareVendor}},
		{"search, nothing found", doc.Query{Text: "zzyzx"}},
		{"sorted by amount", doc.Query{Order: doc.ByAmount}},
		{"filter by vendor", doc.Query{ByFacts: doc.ByFacts{Vendor: site.RareVendor}, CountTo: 10_000}},
		{"filter by a common part of vendors", doc.Query{ByFacts: doc.ByFacts{Vendor: site.CommonWord}, CountTo: 10_000}},
		{"filter by a month on the document", doc.Query{ByFacts: doc.ByFacts{IssuedFrom: "2026-03-01", IssuedTo: "2026-03-31"}, CountTo: 10_000}},
		{"filter by amount", doc.Query{ByFacts: doc.ByFacts{Least: "100", Most: "200"}, CountTo: 10_000}},
	}
	for _, s := range doc.States {
		queries = append(queries, struct {
			what string
			q    doc.Query
		}{"list of " + string(s), doc.Query{State: s}})
	}
	for _, a := range queries {
		var took []float64
		before, err := n.CPU()
		if err != nil {
			return err
		}
		for range queryRepeats {
			begin := time.Now()
			if _, err := n.List(ctx, a.q); err != nil {
				return fmt.Errorf("%s: %w", a.what, err)
			}
			took = append(took, float64(time.Since(begin).Microseconds())/1000)
		}
		now, err := n.CPU()
		if err != nil {
			return err
		}
		slices.Sort(took)
		f.add(a.what, "ms", took[queryRepeats/2])
		f.rows[len(f.rows)-1].cpu = float64((now - before).Microseconds()) / 1000 / queryRepeats
	}
	return nil
}

// measureNewDocuments records the CPU time per new document, including the background work that follows it.
func (f *measurements) measureNewDocuments(ctx context.Context, n *site.Node) error {
	before, err := n.CPU()
	if err != nil {
		return err
	}
	for i := range newDocumentCount {
		p := site.Invoice{Vendor: fmt.Sprintf("Neu %d GmbH", i%7), Number: fmt.Sprintf("N-%d-%d", time.Now().UnixNano(), i), Day: "2026-12-01", Gross: "20.00"}
		r, err := n.Send(ctx, p)
		if err != nil {
			return err
		}
		if _, err := n.Wait(ctx, r.ID, nil); err != nil {
			return err
		}
	}
	if err := pause(ctx, followUpPeriod); err != nil {
		return err
	}
	now, err := n.CPU()
	f.addFigure("new-document", "CPU of a new document", (now-before)/newDocumentCount)
	return err
}

// measureBackup records the duration, CPU time and size of an incremental backup.
func (f *measurements) measureBackup(ctx context.Context, n *site.Node) error {
	before, err := n.CPU()
	if err != nil {
		return err
	}
	begin := time.Now()
	body, err := n.BackupAfter(ctx, begin.Add(-time.Minute))
	if err != nil {
		return err
	}
	size, err := io.Copy(io.Discard, body)
	if err := errors.Join(err, body.Close()); err != nil {
		return err
	}
	took := time.Since(begin)
	now, err := n.CPU()
	f.add("nightly backup", "s", took.Seconds())
	f.add("CPU of a nightly backup", "s", (now - before).Seconds())
	f.add("size of a nightly backup", "MB", float64(size)/1e6)
	return err
}
