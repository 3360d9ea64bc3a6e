// Command testrun runs go test, prints the output of the tests that fail, and ends with the slowest and the skipped tests.
//
//	testrun -log FILE [-keep] [-after FILE]... [-calling FUNCTIONS] -- FLAGS... PACKAGES... [+ FLAGS... PACKAGES...]...
//
// The log holds the events of go test -json. Flags of go test must have the form -name or -name=value.
//
// A plus sign starts another batch, which runs after the previous batch has ended and adds its flags to those before.
// A package runs only in the last batch that names it.
//
// Without -count=1, go test uses its cache of results, except for packages whose tests start bin/recto, Go or a script.
//
// With -after, the tests that passed in the earlier logs are left out, so that make test-all does not repeat make test.
// If an earlier run had -keep, its test binaries are used again unless their sources or build flags have changed.
package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
)

// options holds the flags of testrun.
type options struct {
	log, calling string
	after        []string
	keep         bool
}

func main() {
	var o options
	flag.StringVar(&o.log, "log", "", "write the events of go test -json to this `file`")
	flag.Func("after", "leave out the tests that passed in this earlier `log` (repeatable)", func(log string) error {
		o.after = append(o.after, log)
		return nil
	})
	flag.StringVar(&o.calling, "calling", "", "in the last batch, run only the tests that call one of these `functions`, separated by spaces")
	flag.BoolVar(&o.keep, "keep", false, "keep the binaries of packages with skipped or failed tests for a run with -after")
	patterns := flag.String("exec", "", "run a test binary with its skip pattern from this `folder` (go test calls this)")
	tool := flag.Bool("tool", false, "run the compiler or linker (go test calls this)")
	flag.Parse()

	var err error
	switch {
	case *tool:
		err = runTool(o, flag.Args())
	case *patterns != "":
		err = execTestBinary(*patterns, flag.Args())
	case o.log == "":
		err = errors.New("the flag -log is required")
	default:
		err = run(o, flag.Args())
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "testrun:", err)
		os.Exit(1)
	}
}

func run(o options, args []string) error {
	// Whatever a test leaves in the temporary folder is removed with it. Servers that run as other users write there too.
	temp, err := createTempFolder(o.log, !slices.Contains(args, noCache))
	if err != nil {
		return err
	}
	defer os.RemoveAll(temp)
	if err := os.Chmod(temp, 0o777|os.ModeSticky); err != nil {
		return err
	}
	batches, err := listBatches(args)
	if err != nil {
		return err
	}
	if o.calling != "" {
		if err := batches[len(batches)-1].selectCallers(strings.Fields(o.calling)); err != nil {
			return err
		}
	}
	if batches, err = separateUncacheable(batches); err != nil {
		return err
	}
	patterns := filepath.Join(temp, "skip")
	if len(o.after) > 0 {
		if err := leaveOutPassed(batches, o.after, patterns); err != nil {
			return err
		}
	}
	wrappers, err := wrapperFlags(o, patterns)
	if err != nil {
		return err
	}
	if err := errors.Join(os.RemoveAll(binariesFolder(o.log)), os.MkdirAll(filepath.Dir(o.log), 0o777)); err != nil {
		return err
	}
	log, err := os.Create(o.log)
	if err != nil {
		return err
	}
	defer log.Close()

	all := results{}
	var errs []error
	for _, b := range batches {
		if len(b.packages) == 0 {
			continue
		}
		cmd := exec.Command("go", b.testArgs(wrappers)...)
		cmd.Env, cmd.Stderr = append(os.Environ(), "TMPDIR="+temp, slowestVariable+"="), os.Stderr
		err := all.collect(cmd, log, func(name string) {
			if o.keep && all[name].complete("") {
				errs = append(errs, os.RemoveAll(keptFolder(o.log, name)))
			}
		})
		errs = append(errs, err)
	}
	listPath := besideLog(o.log, "-skipped.txt")
	errs = append(errs, os.WriteFile(listPath, []byte(all.listSkipped()), 0o666), all.reportSlowest(os.Stdout))
	all.printSummary(os.Stdout, listPath)
	return errors.Join(errs...)
}

// collect runs go test, adds its events to the results and the log, and calls ended after each package.
func (r results) collect(cmd *exec.Cmd, log io.Writer, ended func(pkg string)) error {
	events, err := cmd.StdoutPipe()
	if err != nil {
		return err
	}
	if err := cmd.Start(); err != nil {
		return err
	}
	readErr := r.read(io.TeeReader(events, log), os.Stdout, ended)
	return errors.Join(readErr, cmd.Wait())
}

// wrapperFlags returns the flags that make go test start its tools, and with -after the test binaries, through testrun.
func wrapperFlags(o options, patterns string) ([]string, error) {
	self, err := os.Executable()
	if err != nil {
		return nil, err
	}
	dir, err := os.Getwd()
	if err != nil {
		return nil, err
	}
	absolute := func(path string) string {
		if filepath.IsAbs(path) {
			return path
		}
		return filepath.Join(dir, path)
	}
	tool := []string{self, "-tool", fmt.Sprint("-keep=", o.keep), "-log=" + absolute(o.log)}
	for _, log := range o.after {
		tool = append(tool, "-after="+absolute(log))
	}
	flags := []string{"-toolexec=" + quoteWords(append(tool, "--")...)}
	if len(o.after) > 0 {
		flags = append(flags, "-exec="+quoteWords(self, "-exec", patterns, "--"))
	}
	return flags, nil
}

// quoteWords returns a command line for a flag of the go command, which knows quotes but no escapes.
func quoteWords(words ...string) string {
	quoted := make([]string, len(words))
	for i, word := range words {
		quote := `"`
		if strings.Contains(word, quote) {
			quote = "'"
		}
		quoted[i] = quote + word + quote
	}
	return strings.Join(quoted, " ")
}

// besideLog returns the path of a log with the suffix in place of its extension.
func besideLog(log, suffix string) string {
	return strings.TrimSuffix(log, filepath.Ext(log)) + suffix
}
