// Command series measures how many recurring documents a node reads by a learned layout, and how many of those wrongly.
//
//	go run ./lab/series [flags] FOLDER [SERIES...]
//
// It starts a real node, and uploads the documents of each series in FOLDER one at a time. A fake model or a simulated
// reviewer teaches from the labels. lab/README.md describes the input and the columns. The exit status is 1 if a
// document that was read alone is wrong.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"maps"
	"os"
	"os/signal"
	"path/filepath"
	"slices"
	"syscall"

	"github.com/recto-edge/recto/lab/floors"
)

// options holds the flags.
type options struct {
	binary     string
	shuffle    uint64
	without    string
	errorRate  float64
	variation  float64
	points     bool
	freesAreas bool
	words      string
	seed       uint64
	noModel    bool
	first      int
	verbose    bool
}

func main() {
	var o options
	flag.StringVar(&o.binary, "bin", "bin/recto", "the `binary` to measure")
	flag.Uint64Var(&o.shuffle, "shuffle", 0, "shuffle each series with this `seed`; 0 keeps the order")
	flag.StringVar(&o.without, "without", "", "`properties` to leave out, with commas; odd or even for every second one")
	flag.Float64Var(&o.errorRate, "errors", 0, "`share` of the properties that the teacher gets wrong, such as 0.02")
	flag.Uint64Var(&o.seed, "seed", 1, "`seed` of the teacher's errors and variations")
	flag.Float64Var(&o.variation, "vary", 0, "`share` of the properties that the model spells differently, such as 0.2")
	flag.BoolVar(&o.points, "point", false, "with -no-model: the reviewer also points at options and booleans")
	flag.BoolVar(&o.freesAreas, "free-areas", false, "let the text vary in each area that review offers, or that the type's page lists")
	flag.StringVar(&o.words, "words", "", "run the node in this process, and cache the pages' words in this `folder`")
	flag.BoolVar(&o.noModel, "no-model", false, "use no model: a reviewer corrects and approves the documents that wait")
	flag.IntVar(&o.first, "first", 0, "upload only this `number` of documents of each series")
	flag.BoolVar(&o.verbose, "v", false, "print the reasons, doubts and differences of each document")
	flag.Parse()
	isForOtherTeacher := o.noModel && o.variation > 0 || !o.noModel && o.points
	if flag.NArg() == 0 || min(o.errorRate, o.variation) < 0 || max(o.errorRate, o.variation) > 1 || isForOtherTeacher {
		fmt.Fprintln(os.Stderr, "usage: series [flags] FOLDER [SERIES...]")
		flag.PrintDefaults()
		os.Exit(2)
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	results, err := measure(ctx, os.Stdout, o, flag.Arg(0), flag.Args()[1:])
	stop()
	for _, name := range slices.Sorted(maps.Keys(results)) {
		for _, f := range o.figuresOf(name, scoreOf(results[name])) {
			floors.Print(f.count, "%s", f.name)
		}
		if wrong := scoreOf(results[name]).wrong; wrong > 0 {
			err = errors.Join(err, fmt.Errorf("%s: wrong documents that were read alone: %d", name, wrong))
		}
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

// measure replays the named series, or all in the folder, prints a table, and returns the outcomes by series.
func measure(ctx context.Context, w io.Writer, o options, folder string, names []string) (map[string][]outcome, error) {
	if len(names) == 0 {
		entries, err := os.ReadDir(folder)
		if err != nil {
			return nil, err
		}
		for _, e := range entries {
			if _, err := os.Stat(filepath.Join(folder, e.Name(), labelsFile)); err == nil {
				names = append(names, e.Name())
			}
		}
	}
	if len(names) == 0 {
		return nil, fmt.Errorf("no folder in %s has a file %s", folder, labelsFile)
	}
	n := &node{options: o}
	defer n.stop()
	if err := n.start(ctx); err != nil {
		return nil, err
	}
	printHeader(w)
	results := map[string][]outcome{}
	var all []outcome
	for _, name := range names {
		s, err := loadSeries(filepath.Join(folder, name), o)
		if err == nil {
			results[name], err = n.replay(ctx, s)
		}
		if err != nil {
			return nil, fmt.Errorf("%s: %w", name, err)
		}
		printSeries(w, name, results[name], o.verbose)
		all = append(all, results[name]...)
	}
	printScore(w, "all", scoreOf(all), "")
	return results, nil
}
