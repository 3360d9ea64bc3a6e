//go:build bench

package e2e_test

import (
	"context"
	"encoding/json"
	"io"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/lab/floors"
	"github.com/recto-edge/recto/node"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	labels "github.com/recto-edge/recto/node/learn/eval"
	"github.com/recto-edge/recto/node/learn/replay"
)

// meteredNode measures a node's CPU time for each document, from before the upload until the node is idle again. That
// includes intake, storage, indexing and garbage collection, but no review.
type meteredNode struct {
	*client.Client
	p      *process
	file   string
	before time.Duration
	costs  map[string]time.Duration // by file name
	stages map[string]map[string]int
}

// cpuTime returns the CPU time of all threads of the node's process.
func (m *meteredNode) cpuTime() time.Duration {
	const schedulerClock = 2 // see clock_getcpuclockid(3)
	var now unix.Timespec
	if err := unix.ClockGettime(int32(^m.p.running.Pid()<<3|schedulerClock), &now); err != nil {
		m.p.t.Fatal(err)
	}
	return time.Duration(now.Nano())
}

// cpuTimeWhenIdle waits until the node has finished its background work, and returns its CPU time.
func (m *meteredNode) cpuTimeWhenIdle() (cpu time.Duration) {
	const period, idle = 200 * time.Millisecond, 4 * time.Millisecond
	cpu = m.cpuTime()
	m.p.until("the node is idle", func() bool {
		time.Sleep(period)
		before := cpu
		cpu = m.cpuTime()
		return cpu-before < idle
	})
	return cpu
}

func (m *meteredNode) Submit(ctx context.Context, name string, r io.Reader, size int64, o client.SubmitOptions) (doc.Receipt, error) {
	m.file, m.before = name, m.cpuTimeWhenIdle()
	return m.Client.Submit(ctx, name, r, size, o)
}

func (m *meteredNode) Wait(ctx context.Context, id doc.ID, progress func(doc.Event)) (doc.Record, error) {
	rec, err := m.Client.Wait(ctx, id, progress)
	m.costs[m.file] = m.cpuTimeWhenIdle() - m.before
	if rec.Result != nil {
		m.stages[m.file] = rec.Result.TimingsMS
	}
	return rec, err
}

// startMeteredNode starts an empty node with the companies in the file site.json of dir.
func startMeteredNode(t *testing.T, dir string) *meteredNode {
	t.Helper()
	p := newProcess(t)
	p.start()
	p.ready()
	access, err := node.LocalAccess(p.data)
	if err != nil {
		t.Fatal(err)
	}
	c, err := client.New(access.URL, access.Key, client.TLS{Fingerprint: access.Cert})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(c.Close)
	var site struct{ Companies []doc.Company }
	if err := json.Unmarshal(mustRead(t, filepath.Join(dir, "site.json")), &site); err != nil {
		t.Fatal(err)
	}
	if _, err := c.SetCompanies(t.Context(), site.Companies); err != nil {
		t.Fatal(err)
	}
	return &meteredNode{Client: c, p: p, costs: map[string]time.Duration{}, stages: map[string]map[string]int{}}
}

// TestP0Office replays the born-digital documents of an office on a running node, and compares the node's CPU time for
// each supplier's first and later invoices with that of pdftotext, which runs once for each file.
func TestP0Office(t *testing.T) {
	dir := testenv.Data(t, "real_invoices")
	cases, err := labels.Load(dir)
	if err != nil {
		t.Fatal(err)
	}
	files := bornDigitalInvoices(t)
	cases = slices.DeleteFunc(cases, func(c labels.Case) bool { return c.Notes["office"] == "" || !slices.Contains(files, c.Path) })
	m, peer := startMeteredNode(t, dir), map[string]time.Duration{}
	report, err := replay.Run(t.Context(), m, cases, replay.Options{Before: func(file string, _, _ int) error {
		runs := make([]time.Duration, 3)
		for i := range runs {
			runs[i], _ = cost(t, "pdftotext", file, os.DevNull)
		}
		peer[filepath.Base(file)] = median(runs)
		return nil
	}})
	if err != nil {
		t.Fatal(err)
	}
	for _, group := range []replay.Group{replay.GroupFirst, replay.GroupLater} {
		var ours, theirs time.Duration
		var ratios []float64
		for _, o := range report.Documents {
			if o.Group != group {
				continue
			}
			file := filepath.Base(cases[slices.IndexFunc(cases, func(c labels.Case) bool { return c.ID == o.ID })].Path)
			ours, theirs = ours+m.costs[file], theirs+peer[file]
			ratios = append(ratios, m.costs[file].Seconds()/peer[file].Seconds())
			t.Logf("%s %s: recto %d ms, pdftotext %d ms, elapsed ms %v", group, o.ID, m.costs[file].Milliseconds(), peer[file].Milliseconds(), m.stages[file])
		}
		if len(ratios) == 0 {
			continue
		}
		slices.Sort(ratios)
		each := func(sum time.Duration) time.Duration {
			return (sum / time.Duration(len(ratios))).Round(100 * time.Microsecond)
		}
		t.Logf("P0 | %d %s invoices in a running node | recto %v each | pdftotext %v | total ratio %.1f | ratio of the median file %.1f",
			len(ratios), group, each(ours), each(theirs), ours.Seconds()/theirs.Seconds(), ratios[len(ratios)/2])
		floors.Print(ours.Seconds()/theirs.Seconds(), "pdf/node-%s:%d/pdftotext-ratio", group, len(ratios))
	}
}
