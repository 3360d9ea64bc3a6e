// Command rules finds extraction rules that no labelled document needs: functions, branches, conditions, weights
// and word lists that can all be removed together without changing any result.
//
//	go run ./lab/rules                              all rules
//	go run ./lab/rules -kind function -only /party/ the functions of one package; takes minutes
//	go run ./lab/rules -worth -kind file            each file's impact on correct and wrong values
//	go run ./lab/rules -answers FILE                accuracy of all sets and every result, to compare builds
//
// Of two redundant rules, one is kept. A reported rule may still serve documents that no data set contains, so
// check the package's tests and read the code. Recognised words are cached.
package main

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/embedded/durable"
	"github.com/recto-edge/recto/lab/datasets"
)

type options struct {
	kind        string
	only        string
	worth       bool
	time        bool
	limit       int
	most        int
	words       string
	data        string
	printed     string
	sets        dataSets
	among       string
	answers     string
	hangTimeout time.Duration

	worker string // file that lists the rules; set in the child process
	from   int
}

func main() {
	var o options
	flag.StringVar(&o.kind, "kind", "", "disable only rules of this kind: file, function, branch, condition, weight or words")
	flag.StringVar(&o.only, "only", "", "only rules whose file and text match this pattern; file names are relative to node/extract or node/extract")
	flag.BoolVar(&o.worth, "worth", false, "measure the impact of each rule separately, which is slow; by default, find the rules that can be removed together")
	flag.BoolVar(&o.time, "time", false, "with -worth, also time each rule, which takes three times as long")
	flag.IntVar(&o.limit, "limit", 0, "read only the first N documents of each set")
	flag.IntVar(&o.most, "most", 0, "with -worth, test a rule on at most N of the documents that reach it, spread over all sets")
	flag.StringVar(&o.words, "readings", ".cache/readings", "folder that caches recognised words")
	flag.StringVar(&o.data, "data", datasets.Root(), "folder of the development data; empty for none")
	flag.StringVar(&o.printed, "papers", ".cache/papers", "folder of the sets that \"make papers\" generates")
	flag.Var(&o.sets, "set", "another folder of labelled documents, as type=FOLDER or FOLDER")
	flag.StringVar(&o.among, "sets", "", "only sets whose name matches this pattern")
	flag.StringVar(&o.answers, "answers", "", "disable no rules, and write the extraction results to this file")
	flag.DurationVar(&o.hangTimeout, "patience", 2*time.Minute, "a rule counts as needed if extraction without it takes longer than this")
	flag.StringVar(&o.worker, "worker", "", "used by the command itself")
	flag.IntVar(&o.from, "from", 0, "used by the command itself")
	flag.Parse()
	if _, err := os.Stat(o.data); o.data != "" && err != nil {
		fmt.Fprintf(os.Stderr, "rules: %v. Run make data, set RECTO_DATA, or pass -data \"\".\n", err)
		os.Exit(1)
	}
	run := runInstrumented
	switch {
	case o.worker != "":
		run = runWorker
	case o.answers != "":
		run = writeAnswers
	}
	err := run(context.Background(), o)
	if err != nil {
		fmt.Fprintln(os.Stderr, "rules:", err)
		os.Exit(1)
	}
}

// runInstrumented builds an instrumented copy of this command in which rules can be disabled, and runs it. With
// -worth, it restarts the copy whenever a disabled rule makes it crash or hang.
func runInstrumented(ctx context.Context, o options) error {
	root, err := filepath.Abs(".")
	if err != nil {
		return err
	}
	tmpDir, err := os.MkdirTemp("", "recto-rules")
	if err != nil {
		return err
	}
	defer os.RemoveAll(tmpDir)
	rules, overlay, err := instrument(root, tmpDir, o)
	if err != nil {
		return fmt.Errorf("%w (start it in the root of the repository)", err)
	}
	only, err := regexp.Compile(o.only)
	if err != nil {
		return err
	}
	rules = slices.DeleteFunc(rules, func(r Rule) bool {
		r.File = r.shortFile()
		return o.kind != r.Kind && (o.kind != "" || r.Kind == kindFile) || !only.MatchString(r.File+" "+r.Text)
	})
	program, list := filepath.Join(tmpDir, "rules"), filepath.Join(tmpDir, "rules.json")
	build := exec.CommandContext(ctx, "go", "build", "-trimpath", "-overlay", overlay, "-o", program, "./lab/rules")
	build.Stdout, build.Stderr = os.Stderr, os.Stderr
	if err := build.Run(); err != nil {
		return fmt.Errorf("build the copy: %w", err)
	}
	b, err := json.Marshal(rules)
	if err != nil {
		return err
	}
	if err := durable.WriteFile(list, bytes.NewReader(b)); err != nil {
		return err
	}
	if !o.worth {
		c := exec.CommandContext(ctx, program, append([]string{"-worker", list}, forwardedFlags()...)...)
		c.Stdout, c.Stderr = os.Stdout, os.Stderr
		return c.Run()
	}
	impacts := make([]Impact, 0, len(rules))
	for len(impacts) < len(rules) {
		args := append([]string{"-worker", list, "-from", fmt.Sprint(len(impacts))}, forwardedFlags()...)
		more, err := o.collectImpacts(ctx, program, args)
		impacts = append(impacts, more...)
		if err != nil && len(more) == 0 && len(impacts) == 0 {
			return err
		}
		if len(impacts) < len(rules) {
			impacts = append(impacts, Impact{Rule: rules[len(impacts)], Needed: true})
		}
	}
	return printImpactTable(os.Stdout, impacts, o.time)
}

// forwardedFlags returns the flags that were set, as arguments for the child process.
func forwardedFlags() []string {
	var args []string
	flag.Visit(func(f *flag.Flag) {
		if f.Name == "set" {
			for _, s := range *f.Value.(*dataSets) {
				args = append(args, "-set", s.Type+"="+s.Folder)
			}
			return
		}
		args = append(args, "-"+f.Name+"="+f.Value.String())
	})
	return args
}

// collectImpacts runs the instrumented program and returns the impacts that it reported before it exited, crashed
// or hung.
func (o options) collectImpacts(ctx context.Context, program string, args []string) ([]Impact, error) {
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	c := exec.CommandContext(ctx, program, args...)
	out, err := c.StdoutPipe()
	if err != nil {
		return nil, err
	}
	var stderr strings.Builder
	c.Stderr = &prefixWriter{to: &stderr}
	if err := c.Start(); err != nil {
		return nil, err
	}
	watchdog := time.AfterFunc(24*time.Hour, stop) // the first run also recognises the words
	var found []Impact
	lines := bufio.NewScanner(out)
	lines.Buffer(nil, 1<<20)
	for lines.Scan() {
		watchdog.Reset(o.hangTimeout)
		var w Impact
		if err := json.Unmarshal(lines.Bytes(), &w); err != nil {
			return found, errors.Join(err, c.Wait())
		}
		if w.File != "" { // not the empty start signal
			found = append(found, w)
			fmt.Fprintln(os.Stderr, w.tableRow(o.time)) // progress: the table comes hours later
		}
	}
	if err := c.Wait(); err != nil {
		return found, fmt.Errorf("the instrumented program exited: %w: %s", err, stderr.String())
	}
	return found, nil
}

// prefixWriter keeps the first 2,000 bytes written to it and discards the rest.
type prefixWriter struct{ to *strings.Builder }

func (l *prefixWriter) Write(p []byte) (int, error) {
	if room := 2000 - l.to.Len(); room > 0 {
		l.to.Write(p[:min(room, len(p))])
	}
	return len(p), nil
}
