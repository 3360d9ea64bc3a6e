package main

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"slices"
	"strings"
)

const (
	slowestCount = 30
	// slowestVariable names the file in which packaging/stages.sh collects the slowest tests of all stages.
	slowestVariable = "STAGE_SLOWEST"
)

// listSlowest returns a line for each of the slowest top-level tests, with its wall time.
// Go leaves parallel subtests out of a test's time, so a test takes at least the sum of its subtests.
func (r results) listSlowest() string {
	seconds, inSubtests := map[string]float64{}, map[string]float64{}
	r.each(func(pkg, name string, t *test) {
		top, _, _ := strings.Cut(name, "/")
		key := pkg + " " + top
		if strings.Count(name, "/") == 1 {
			inSubtests[key] += t.seconds
		}
		seconds[key] = max(seconds[key], t.seconds, inSubtests[key])
	})
	names := slices.SortedFunc(maps.Keys(seconds), func(a, b string) int {
		return cmp.Or(cmp.Compare(seconds[b], seconds[a]), cmp.Compare(a, b))
	})
	var list strings.Builder
	for _, name := range names[:min(len(names), slowestCount)] {
		fmt.Fprintf(&list, "%7.1f s  %s\n", seconds[name], name)
	}
	return list.String()
}

// reportSlowest prints the slowest tests to w. In a run of several stages, it adds them to the run's list instead.
func (r results) reportSlowest(w io.Writer) error {
	path := os.Getenv(slowestVariable)
	if path == "" {
		_, err := fmt.Fprintf(w, "\nSlowest tests:\n%s", r.listSlowest())
		return err
	}
	file, err := os.OpenFile(path, os.O_WRONLY|os.O_APPEND, 0)
	if err != nil {
		return err
	}
	_, err = file.WriteString(r.listSlowest())
	return errors.Join(err, file.Close())
}
