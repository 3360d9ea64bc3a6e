// Package floors compares the figures of benchmarks with the floors and goals in floors.txt.
//
// A benchmark in any language prints each figure as a line "figure: NAME VALUE", and its make target pipes the output
// into the command in the folder check.
package floors

import (
	"bufio"
	_ "embed" // for floors.txt
	"errors"
	"fmt"
	"io"
	"regexp"
	"strconv"
	"strings"
	"text/tabwriter"
)

//go:embed floors.txt
var recorded string

var (
	floorLine  = regexp.MustCompile(`^(\S+) +([<>]=) +(\S+) +(\d+)% +(\S+) *(.*)$`)
	figureLine = regexp.MustCompile(`^\s*figure: (\S+) (\S+)\s*$`)
)

// floor is a line of floors.txt.
type floor struct {
	relation         string // ">=" if more is better, otherwise "<="
	value, tolerance float64
	release, goal    string
}

func (f floor) allows(value float64) bool {
	if f.relation == ">=" {
		return value >= f.value*(1-f.tolerance/100)
	}
	return value <= f.value*(1+f.tolerance/100)
}

func (f floor) String() string {
	if f.tolerance == 0 {
		return fmt.Sprintf("%s %g (%s)", f.relation, f.value, f.release)
	}
	return fmt.Sprintf("%s %g within %g %% (%s)", f.relation, f.value, f.tolerance, f.release)
}

// table holds floors by the name of their figure.
type table map[string]floor

func parseTable(text string) (table, error) {
	all := table{}
	for i, line := range strings.Split(text, "\n") {
		if line == "" || line[0] == '#' {
			continue
		}
		m := floorLine.FindStringSubmatch(line)
		if m == nil {
			return nil, fmt.Errorf("floors.txt:%d: want a name, >= or <=, a value, a tolerance and a release", i+1)
		}
		if _, exists := all[m[1]]; exists {
			return nil, fmt.Errorf("floors.txt:%d: %s already has a floor", i+1, m[1])
		}
		value, valueErr := strconv.ParseFloat(m[3], 64)
		tolerance, toleranceErr := strconv.ParseFloat(m[4], 64)
		if err := errors.Join(valueErr, toleranceErr); err != nil {
			return nil, fmt.Errorf("floors.txt:%d: %w", i+1, err)
		}
		if m[2] == ">=" && (value <= 0 || tolerance >= 100) {
			return nil, fmt.Errorf("floors.txt:%d: the floor of %s cannot fail: remove it", i+1, m[1])
		}
		all[m[1]] = floor{relation: m[2], value: value, tolerance: tolerance, release: m[5], goal: m[6]}
	}
	return all, nil
}

// Print writes a figure to standard output. The name is formatted as by fmt.Sprintf, with hyphens for its spaces.
// It must include each parameter that changes the figure, so that no other measurement is held to the floor.
func Print[T int | float64](value T, name string, args ...any) {
	fmt.Printf("figure: %s %.6g\n", strings.ReplaceAll(fmt.Sprintf(name, args...), " ", "-"), float64(value))
}

// Check returns an error if the named count misses its floor or has none. It is for tests that run without make bench.
func Check(name string, count int) error {
	all, err := parseTable(recorded)
	if err != nil {
		return err
	}
	return all.check(name, float64(count))
}

func (all table) check(name string, value float64) error {
	f, ok := all[name]
	if !ok {
		return fmt.Errorf("%s has no floor: add it to lab/floors/floors.txt", name)
	}
	if !f.allows(value) {
		return fmt.Errorf("%s is %g, want %s", name, value, f)
	}
	return nil
}

// Report copies the output of a benchmark from r to w, and then lists its figures with their floors and goals.
// It returns an error if a figure misses its floor, or if the output has no figure. With strict, a figure without a
// floor is an error too: a name includes the size of its set, so a changed size would otherwise end the check.
func Report(w io.Writer, r io.Reader, strict bool) error {
	all, err := parseTable(recorded)
	if err != nil {
		return err
	}
	return all.report(w, r, strict)
}

func (all table) report(w io.Writer, r io.Reader, strict bool) error {
	const maxLineBytes = 64 << 20
	var rows []string
	var failures error
	lines := bufio.NewScanner(io.TeeReader(r, w))
	lines.Buffer(nil, maxLineBytes)
	for lines.Scan() {
		m := figureLine.FindStringSubmatch(lines.Text())
		if m == nil {
			continue
		}
		value, err := strconv.ParseFloat(m[2], 64)
		verdict := "not checked\tnone\t"
		if f, ok := all[m[1]]; ok && err == nil {
			result := "ok"
			if err = all.check(m[1], value); err != nil {
				result = "FAIL"
			}
			verdict = fmt.Sprintf("%s\t%s\t%s", result, f, f.goal)
		} else if strict && !ok {
			err = all.check(m[1], value)
		}
		rows, failures = append(rows, m[1]+"\t"+m[2]+"\t"+verdict), errors.Join(failures, err)
	}
	if len(rows) == 0 {
		return errors.Join(lines.Err(), errors.New("the benchmark measured nothing: see its output above"))
	}
	columns := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	_, err := fmt.Fprintf(columns, "\nfigure\tmeasured\tresult\tfloor\tgoal\n%s\n", strings.Join(rows, "\n"))
	return errors.Join(failures, lines.Err(), err, columns.Flush())
}
