package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/recto-edge/recto/embedded/durable"
	"github.com/recto-edge/recto/lab/floors"
	"github.com/recto-edge/recto/lab/growth/site"
	"github.com/recto-edge/recto/node"
	"github.com/recto-edge/recto/node/backup"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/config"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest"
)

const (
	scatteredCount = 50 // receipts that expire between invoices that stay
	backupRepeats  = 5
	day            = 24 * time.Hour
)

// archiveNode is a node in this process, so that the benchmark can start a sweep at a later date.
type archiveNode struct {
	*client.Client
	node *node.Node
	dir  string
}

// measureArchive measures an incremental backup of the node in dir. If expire is not zero, it also erases about that
// many of the oldest documents, and then a few scattered ones.
func measureArchive(ctx context.Context, dir string, documents, expire int) (f measurements, err error) {
	f.documents = documents
	// The generated files stand for those of earlier days.
	today := filepath.Join(dir, "blobs", ".lately", time.Now().UTC().Format(time.DateOnly))
	if err := errors.Join(os.RemoveAll(today), durable.Remove(filepath.Join(dir, filledFile))); err != nil {
		return f, err
	}
	n, cfg := archiveNode{dir: dir}, config.Default()
	cfg.Data, cfg.Listen, cfg.Cluster.Listen = dir, "127.0.0.1:0", "127.0.0.1:0"
	log := slog.New(slog.NewTextHandler(os.Stderr, &slog.HandlerOptions{Level: slog.LevelWarn}))
	if n.node, n.Client, err = nodetest.StartNode(ctx, cfg, nodetest.Options{Logger: log}); err != nil {
		return f, err
	}
	defer func() { err = errors.Join(err, n.node.Stop(context.WithoutCancel(ctx))) }()
	defer n.Close()
	cpu, err := n.measureIncrementalBackup(ctx)
	if f.addFigure("backup", "CPU of an incremental backup of 100 documents", cpu); err != nil || expire == 0 {
		return f, err
	}
	all := site.New(doc.Record{}, documents, time.Now().UTC())
	if f.expiryKB, err = n.measureExpiry(ctx, "*", all, expire); err != nil {
		return f, err
	}
	_, err = n.measureExpiry(ctx, "receipt", all, documents/2+scatteredCount*site.ReceiptShare)
	return f, err
}

// measureIncrementalBackup adds new documents, and returns the median CPU time of their backup.
func (n archiveNode) measureIncrementalBackup(ctx context.Context) (time.Duration, error) {
	after := time.Now().Truncate(time.Second).Add(time.Hour) // a backup overlaps its base by an hour
	for i := range newDocumentCount {
		body := site.Invoice{Vendor: "Neu GmbH", Number: fmt.Sprint("N-", i), Day: "2026-12-01", Gross: "20.00"}.XML()
		receipt, err := n.Submit(ctx, "new.xml", bytes.NewReader(body), int64(len(body)), client.SubmitOptions{})
		if err == nil {
			_, err = n.Wait(ctx, receipt.ID, nil)
		}
		if err != nil {
			return 0, err
		}
	}
	if _, err := waitUntilIdle(ctx, n); err != nil {
		return 0, err
	}
	var used []time.Duration
	for range backupRepeats {
		var file bytes.Buffer
		before := readCPU()
		if err := n.node.Backup(ctx, &file, after); err != nil {
			return 0, err
		}
		used = append(used, readCPU()-before)
		const objectsPerDocument = 4 // at least: the original, the intake record and two revisions
		if contents, err := backup.Verify(ctx, &file); err != nil || contents.Objects < objectsPerDocument*newDocumentCount {
			return 0, errors.Join(err, fmt.Errorf("the backup has only %d objects", contents.Objects))
		}
	}
	slices.Sort(used)
	return used[backupRepeats/2], nil
}

// measureExpiry erases the documents of one type that arrived before the document number end. It returns the kilobytes
// that the node writes for each, until their content has left the log's files and the node is idle.
func (n archiveNode) measureExpiry(ctx context.Context, documentType string, all site.Site, end int) (float64, error) {
	cutoff := all.Invoice(end).At
	days := int(time.Since(cutoff)/day) + 32 // a new rule gives 30 days' notice
	rule := doc.RetentionRule{Type: documentType, Days: days, Erase: true}
	if err := n.SetRetention(ctx, doc.Retention{Rules: []doc.RetentionRule{rule}}); err != nil {
		return 0, err
	}
	names, err := n.listNumbers(ctx)
	if err != nil {
		return 0, err
	}
	writtenBefore, err := readWritten()
	if err != nil {
		return 0, err
	}
	logf("the documents of type %s expire", documentType)
	erased, err := n.node.EraseExpired(ctx, cutoff.Add(time.Duration(days)*day))
	if err != nil || erased == 0 {
		return 0, errors.Join(err, errors.New("the sweep failed or erased nothing"))
	}
	ended := time.Now()
	writtenBySweep, err := readWritten()
	if err != nil {
		return 0, err
	}
	kept, err := n.listNumbers(ctx)
	if maps.DeleteFunc(names, func(name string, _ bool) bool { return kept[name] }); err != nil || len(names) != erased {
		return 0, errors.Join(err, fmt.Errorf("found %d of %d erased documents", len(names), erased))
	}
	if err := n.awaitRemoval(ctx, names); err != nil {
		return 0, err
	}
	removal := time.Since(ended).Round(time.Second)
	if _, err := waitUntilIdle(ctx, n); err != nil {
		return 0, err
	}
	written, err := readWritten()
	kb := func(bytes int64) float64 { return float64(bytes) / 1000 / float64(erased) }
	logf("%d documents of type %s expired: %.0f KB written for each (%.0f KB during the sweep)",
		erased, documentType, kb(written-writtenBefore), kb(writtenBySweep-writtenBefore))
	logf("their content left the log's files %v after the sweep", removal)
	return kb(written - writtenBefore), err
}

// listNumbers returns the numbers of the finished documents.
func (n archiveNode) listNumbers(ctx context.Context) (map[string]bool, error) {
	numbers := map[string]bool{}
	for q := (doc.Query{State: doc.StateDone, Limit: 200, CountTo: 1}); ; {
		list, err := n.List(ctx, q)
		for _, d := range list.Documents {
			numbers[strings.TrimSuffix(d.Name, ".xml")] = true
		}
		if q.Cursor = list.Next; err != nil || q.Cursor == "" {
			return numbers, err
		}
	}
}

// awaitRemoval waits until no block of the document log holds any of the invoice numbers.
func (n archiveNode) awaitRemoval(ctx context.Context, numbers map[string]bool) error {
	blocks, err := durable.Glob(n.dir, "broker/jetstream/*/streams/DOCS/msgs/*.blk")
	if err != nil || len(blocks) == 0 {
		return errors.Join(err, errors.New("the log's files were not found"))
	}
	for _, path := range blocks {
		err := site.Until(ctx, "erased invoices have left "+path, func() bool {
			block, err := os.ReadFile(path)
			for rest := range bytes.SplitSeq(block, []byte(`"R-`)) {
				if numbers["R-"+string(rest[:min(len(rest), len("0000000"))])] {
					return false
				}
			}
			return err == nil || errors.Is(err, os.ErrNotExist)
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// CPU returns the CPU time of this process.
func (archiveNode) CPU() (time.Duration, error) { return readCPU(), nil }

func readCPU() time.Duration {
	var usage syscall.Rusage
	_ = syscall.Getrusage(syscall.RUSAGE_SELF, &usage) // fails only for invalid arguments
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}

// readWritten returns the bytes that this process has passed to write calls, including those for sockets. The kernel's
// count of written blocks is not repeatable: it charges a whole folio of the page cache, up to 2 MB, for one changed page.
func readWritten() (written int64, err error) {
	counters, err := os.ReadFile("/proc/self/io")
	if err == nil {
		_, err = fmt.Sscanf(string(counters), "rchar: %d\nwchar: %d", new(int64), &written)
	}
	return written, err
}

// compareArchives measures both installations, and prints the comparison.
func compareArchives(ctx context.Context, o options, dir func(documents int) string) error {
	few, err := measureArchive(ctx, dir(o.few), o.few, 0)
	if err != nil {
		return err
	}
	many, err := measureArchive(ctx, dir(o.many), o.many, o.expire)
	if err != nil {
		return err
	}
	floors.Print(many.expiryKB, "archive/%d:%d/expiry-write-calls-kb", o.many, o.expire)
	return printComparison("archive", few, many)
}
