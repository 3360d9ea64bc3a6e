// Command testrun runs go test, prints the output of the tests that fail, and ends with what was skipped and why.
//
//	testrun -log FILE [-after FILE] -- FLAGS... PACKAGES...
//
// The log holds the events of go test -json. With -after, the tests that passed in that earlier log are left out,
// so that make test-all does not repeat make test. Flags of go test must have the form -name or -name=value.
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
	"syscall"
)

func main() {
	log := flag.String("log", "", "write the events of go test -json to this `file`")
	after := flag.String("after", "", "leave out the tests that passed in this earlier `log`")
	patterns := flag.String("exec", "", "run a test binary with its skip pattern from this `folder` (go test calls this)")
	flag.Parse()

	var err error
	if *patterns != "" {
		err = execTestBinary(*patterns, flag.Args())
	} else {
		err = run(*log, *after, flag.Args())
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "testrun:", err)
		os.Exit(1)
	}
}

func run(logPath, after string, args []string) error {
	// Whatever a test leaves in the temporary folder is removed with it. Servers that run as other users write there too.
	temp, err := os.MkdirTemp("", "rt")
	if err != nil {
		return err
	}
	defer os.RemoveAll(temp)
	if err := os.Chmod(temp, 0o777|os.ModeSticky); err != nil {
		return err
	}
	if after != "" {
		if args, err = leaveOutPassed(after, filepath.Join(temp, "skip"), args); err != nil {
			return err
		}
		if !slices.ContainsFunc(args, isPackage) {
			fmt.Println("all of these tests have passed already")
			return nil
		}
	}
	if err := os.MkdirAll(filepath.Dir(logPath), 0o777); err != nil {
		return err
	}
	log, err := os.Create(logPath)
	if err != nil {
		return err
	}
	defer log.Close()

	cmd := exec.Command("go", append([]string{"test", "-json"}, args...)...)
	cmd.Env, cmd.Stderr = append(os.Environ(), "TMPDIR="+temp), os.Stderr
	events, err := cmd.StdoutPipe()
	if err != nil {
		return err
	}
	if err := cmd.Start(); err != nil {
		return err
	}
	results, readErr := readResults(io.TeeReader(events, log), os.Stdout)
	waitErr := cmd.Wait()

	listPath := strings.TrimSuffix(logPath, filepath.Ext(logPath)) + "-skipped.txt"
	listErr := os.WriteFile(listPath, []byte(results.listSkipped()), 0o666)
	results.printSummary(os.Stdout, listPath)
	return errors.Join(readErr, waitErr, listErr)
}

func isPackage(arg string) bool { return !strings.HasPrefix(arg, "-") }

// leaveOutPassed rewrites the arguments of go test so that it runs only what did not pass in an earlier log. Test names
// are unique only within a package, so each package's skip pattern is saved below the folder, for execTestBinary.
func leaveOutPassed(logPath, folder string, args []string) ([]string, error) {
	log, err := os.Open(logPath)
	if err != nil {
		return nil, fmt.Errorf("read the earlier results: %w; run make test first", err)
	}
	defer log.Close()
	earlier, err := readResults(log, io.Discard)
	if err != nil {
		return nil, err
	}
	self, err := os.Executable()
	if err != nil {
		return nil, err
	}
	list := exec.Command("go", "list", "-f", "{{.ImportPath}} {{.Dir}}")
	list.Stderr = os.Stderr
	rest := []string{fmt.Sprintf("-exec=%q -exec %q --", self, folder)}
	for _, arg := range args {
		if isPackage(arg) {
			list.Args = append(list.Args, arg)
		} else {
			rest = append(rest, arg)
		}
	}
	listed, err := list.Output()
	if err != nil {
		return nil, err
	}
	for line := range strings.Lines(string(listed)) {
		name, dir, _ := strings.Cut(strings.TrimSuffix(line, "\n"), " ")
		pkg := earlier.find(name)
		if pkg.complete("") {
			continue
		}
		path := patternPath(folder, dir)
		if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o777), os.WriteFile(path, []byte(pkg.skipPattern()), 0o666)); err != nil {
			return nil, err
		}
		rest = append(rest, name)
	}
	return rest, nil
}

func patternPath(folder, packageDir string) string {
	return filepath.Join(folder, packageDir, "pattern.txt")
}

// execTestBinary replaces this process with a test binary, which go test has started in its package's directory.
func execTestBinary(folder string, command []string) error {
	dir, err := os.Getwd()
	if err != nil {
		return err
	}
	pattern, err := os.ReadFile(patternPath(folder, dir))
	if err != nil {
		return err
	}
	return syscall.Exec(command[0], append(command, "-test.skip="+string(pattern)), os.Environ())
}
