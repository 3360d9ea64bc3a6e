// Command rules finds the parts of the reading rules that no labelled paper needs: functions, branches,
// conditions, weights and lists of words that can all go together, and every paper is answered as before.
//
//	go run ./lab/rules                              all of them
//	go run ./lab/rules -kind function -only ^party/ the functions of one room; minutes
//	go run ./lab/rules -worth -kind file            what each file is worth by itself, in values right and wrong
//	go run ./lab/rules -fit                         fits the weights, and says whether that reads other papers better
//	go run ./lab/rules -answers FILE                how all sets are read, and each answer, to compare two builds by
//
// Of two parts that do the same one stays. What it finds may stand for papers that no set has: the tests
// of the rooms and reading tell. Words are read once and kept.
package main

import (
	"bufio"
	"bytes"
	"cmp"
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
)

type options struct {
	kind    string
	only    string
	worth   bool
	time    bool
	fit     bool
	write   bool
	limit   int
	most    int
	words   string
	data    string
	printed string
	sets    sets
	among   string
	answers string
	patient time.Duration

	worker string // file with the rules; set in the copy that reads
	from   int
}

func main() {
	var o options
	flag.StringVar(&o.kind, "kind", "", "leave out only these: file, function, branch, condition, weight or words")
	flag.StringVar(&o.only, "only", "", "only parts whose file and text match this pattern; files are named from node/extract on")
	flag.BoolVar(&o.worth, "worth", false, "count what each part is worth by itself, which takes long; else find those that can go together")
	flag.BoolVar(&o.time, "time", false, "with -worth, time each part too, which takes three times as long")
	flag.BoolVar(&o.fit, "fit", false, "fit the weights with countries and suppliers left out, and count what each is worth")
	flag.BoolVar(&o.write, "write", false, "with -fit, write the fitted weights into "+weightFile)
	flag.IntVar(&o.limit, "limit", 0, "read only the first N papers of each set")
	flag.IntVar(&o.most, "most", 0, "with -worth, try a part on at most N of the papers that come to it, spread over all sets")
	flag.StringVar(&o.words, "readings", ".cache/readings", "folder that keeps the words read")
	flag.StringVar(&o.data, "data", cmp.Or(os.Getenv("RECTO_DATA"), "../shared/data"), "folder of the development data")
	flag.StringVar(&o.printed, "papers", ".cache/papers", "folder of the sets that make papers prints")
	flag.Var(&o.sets, "set", "another folder of labelled papers, as type=FOLDER or FOLDER")
	flag.StringVar(&o.among, "sets", "", "only sets whose name matches this pattern")
	flag.StringVar(&o.answers, "answers", "", "leave nothing out, and write what is answered into this file")
	flag.DurationVar(&o.patient, "patience", 2*time.Minute, "a part without which reading takes longer than this is needed")
	flag.StringVar(&o.worker, "worker", "", "used by the command itself")
	flag.IntVar(&o.from, "from", 0, "used by the command itself")
	flag.Parse()
	if o.fit {
		o.kind, o.worth = aWeight, false
	}
	run := measure
	switch {
	case o.worker != "":
		run = work
	case o.answers != "":
		run = compare
	}
	err := run(context.Background(), o)
	if err != nil {
		fmt.Fprintln(os.Stderr, "rules:", err)
		os.Exit(1)
	}
}

// measure builds a copy of Recto's reading whose parts can be left out, has it read, and
// starts it anew where it fell over a part that was missing.
func measure(ctx context.Context, o options) error {
	root, err := filepath.Abs(".")
	if err != nil {
		return err
	}
	into, err := os.MkdirTemp("", "recto-rules")
	if err != nil {
		return err
	}
	defer os.RemoveAll(into)
	rules, overlay, err := instrument(root, into, o)
	if err != nil {
		return fmt.Errorf("%w (start it in the root of the repository)", err)
	}
	only, err := regexp.Compile(o.only)
	if err != nil {
		return err
	}
	rules = slices.DeleteFunc(rules, func(r Rule) bool {
		r.File = strings.TrimPrefix(r.File, "node/extract/")
		return o.kind != r.Kind && (o.kind != "" || r.Kind == aFile) || !o.fit && !only.MatchString(r.File+" "+r.Text)
	})
	program, list := filepath.Join(into, "rules"), filepath.Join(into, "rules.json")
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
		c := exec.CommandContext(ctx, program, append([]string{"-worker", list}, passed()...)...)
		c.Stdout, c.Stderr = os.Stdout, os.Stderr
		return c.Run()
	}
	worths := make([]Worth, 0, len(rules))
	for len(worths) < len(rules) {
		args := append([]string{"-worker", list, "-from", fmt.Sprint(len(worths))}, passed()...)
		more, err := o.read(ctx, program, args)
		worths = append(worths, more...)
		if err != nil && len(more) == 0 && len(worths) == 0 {
			return err
		}
		if len(worths) < len(rules) {
			worths = append(worths, Worth{Rule: rules[len(worths)], Needed: true})
		}
	}
	return table(os.Stdout, worths, o.time)
}

// passed gives the flags that the worker needs as well.
func passed() []string {
	var args []string
	flag.Visit(func(f *flag.Flag) {
		if f.Name == "set" {
			for _, s := range *f.Value.(*sets) {
				args = append(args, "-set", s.Type+"="+s.Folder)
			}
			return
		}
		args = append(args, "-"+f.Name+"="+f.Value.String())
	})
	return args
}

// read starts the copy and gives what it found before it ended, fell or hung.
func (o options) read(ctx context.Context, program string, args []string) ([]Worth, error) {
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	c := exec.CommandContext(ctx, program, args...)
	out, err := c.StdoutPipe()
	if err != nil {
		return nil, err
	}
	var said strings.Builder
	c.Stderr = &beginning{to: &said}
	if err := c.Start(); err != nil {
		return nil, err
	}
	late := time.AfterFunc(24*time.Hour, stop) // the first time words are read, too
	var found []Worth
	lines := bufio.NewScanner(out)
	lines.Buffer(nil, 1<<20)
	for lines.Scan() {
		late.Reset(o.patient)
		var w Worth
		if err := json.Unmarshal(lines.Bytes(), &w); err != nil {
			return found, errors.Join(err, c.Wait())
		}
		if w.File != "" { // not only a sign that it begins
			found = append(found, w)
			fmt.Fprintln(os.Stderr, w.row(o.time)) // the table comes hours later
		}
	}
	if err := c.Wait(); err != nil {
		return found, fmt.Errorf("the copy ended: %w: %s", err, said.String())
	}
	return found, nil
}

// beginning keeps the beginning of what a process complains of.
type beginning struct{ to *strings.Builder }

func (l *beginning) Write(p []byte) (int, error) {
	if room := 2000 - l.to.Len(); room > 0 {
		l.to.Write(p[:min(room, len(p))])
	}
	return len(p), nil
}
