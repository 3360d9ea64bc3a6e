// Package main compares the resource use of a node that has run for years with that of a new node. It fills a data
// directory with many documents using the product's own packages (originals, intake records, revisions, log and
// index), starts the real binary on it, and sends the requests that users and scanners would send.
//
//	go run ./lab/growth -documents 1000000
package main

import (
	"context"
	"flag"
	"fmt"
	"math"
	"os"
	"os/signal"
	"path/filepath"
	"syscall"
	"text/tabwriter"
	"time"

	"github.com/recto-edge/recto/lab/floors"
)

// folderPrefix marks the folders that this program creates, and may therefore delete, in the folder that the user names.
const folderPrefix = "recto-growth-"

type options struct {
	bin, dir  string
	few, many int
	files     int
	expire    int
	keep      bool
	startOnly bool
}

func main() {
	var o options
	flag.StringVar(&o.bin, "bin", "bin/recto", "the binary to measure")
	flag.StringVar(&o.dir, "dir", "/var/tmp/growth", "where the data folders are created; they are removed at the end")
	flag.IntVar(&o.many, "documents", 1_000_000, "number of documents in the large installation")
	flag.IntVar(&o.few, "few", 1000, "number of documents in the small installation that it is compared with")
	flag.IntVar(&o.files, "files", math.MaxInt, "number of newest documents that get their files (default all); the files of a million take 24 GB")
	flag.BoolVar(&o.keep, "keep", false, "keep the data folders, and reuse existing ones")
	flag.BoolVar(&o.startOnly, "start-only", false, "measure only start-up and erasure")
	flag.IntVar(&o.expire, "expire", 0, "measure only incremental backups, and the expiry of this many documents (at most half)")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGINT, syscall.SIGTERM)
	defer stop()
	if err := run(ctx, o); err != nil {
		fmt.Fprintln(os.Stderr, "growth:", err)
		stop()
		os.Exit(1)
	}
}

// run generates the small and the large data directory, measures a node on each and prints the comparison.
func run(ctx context.Context, o options) error {
	both := []int{o.few, o.many}
	dir := func(documents int) string { return filepath.Join(o.dir, fmt.Sprint(folderPrefix, documents)) }
	for _, n := range both {
		if !o.keep {
			defer os.RemoveAll(dir(n))
		}
		if _, err := os.Stat(filepath.Join(dir(n), filledFile)); err == nil {
			continue
		}
		start := time.Now()
		if err := generateDataDir(ctx, o.bin, dir(n), n, o.files, o.expire > 0); err != nil {
			return fmt.Errorf("generate an installation with %d documents: %w", n, err)
		}
		logf("%d documents generated in %v", n, time.Since(start).Round(time.Second))
	}
	if o.expire > 0 {
		return compareArchives(ctx, o, dir)
	}
	var sites []measurements
	for _, n := range both {
		f, err := measureNode(ctx, o.bin, dir(n), n, o.startOnly)
		if err != nil {
			return fmt.Errorf("measure an installation with %d documents: %w", n, err)
		}
		sites = append(sites, f)
	}
	if o.startOnly {
		return printComparison("startup", sites[0], sites[1])
	}
	return printComparison("growth", sites[0], sites[1])
}

// logf prints a timestamped progress message to standard error.
func logf(format string, args ...any) {
	fmt.Fprintf(os.Stderr, time.Now().Format("15:04:05 ")+format+"\n", args...)
}

// printComparison prints the measurements of both installations side by side, and the figures of the benchmark.
func printComparison(benchmark string, few, many measurements) error {
	for i, a := range few.rows {
		if a.figure != "" {
			floors.Print(many.rows[i].value/a.value, "%s/%d:%d/%s-ratio", benchmark, many.documents, few.documents, a.figure)
		}
	}
	w := tabwriter.NewWriter(os.Stdout, 0, 0, 2, ' ', 0)
	fmt.Fprintf(w, "\t%d documents\t%d documents\tratio\n", few.documents, many.documents)
	for i, a := range few.rows {
		b := many.rows[i]
		fmt.Fprintf(w, "%s\t%s\t%s\t%.2f\n", a.what, a.text(), b.text(), b.value/a.value)
	}
	return w.Flush()
}
