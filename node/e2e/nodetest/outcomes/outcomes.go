// Package outcomes compares the outcome of each test case with a recorded one.
//
// Many cases accept either the right result or a review. Their assertions cannot notice that a right result begins to
// wait; the record does. RECTO_OUTCOMES=write rewrites the records, so that a diff shows the effect of a change.
package outcomes

import (
	"errors"
	"flag"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

// Record is a file with one line for each case: its name, a colon and its outcome. It is safe for concurrent use.
type Record struct {
	path     string
	rewrite  bool
	ignored  bool // see OpenSeeded
	recorded map[string]string

	mu       sync.Mutex
	observed map[string]string
}

// Open reads the record at path, which belongs to the test t alone. With RECTO_OUTCOMES=write, the record is rewritten
// when t has passed.
func Open(t testing.TB, path string) *Record {
	t.Helper()
	r := &Record{path: path, rewrite: os.Getenv("RECTO_OUTCOMES") == "write", recorded: map[string]string{}, observed: map[string]string{}}
	content, err := os.ReadFile(path)
	if err != nil && !errors.Is(err, os.ErrNotExist) {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(content)) {
		name, outcome, _ := strings.Cut(strings.TrimSpace(line), ": ")
		r.recorded[name] = outcome
	}
	t.Cleanup(func() {
		if !r.rewrite || t.Failed() || t.Skipped() {
			return
		}
		if err := r.write(selectsSubtests()); err != nil {
			t.Error(err)
		}
	})
	return r
}

// OpenByName opens the record testdata/outcomes/NAME.txt, where NAME is the name of the top-level test t.
func OpenByName(t testing.TB) *Record {
	t.Helper()
	return Open(t, filepath.Join("testdata", "outcomes", t.Name()+".txt"))
}

// OpenSeeded is like OpenByName for a test with random cases. The record holds the cases of the default seed, so with
// another seed it is neither checked nor rewritten.
func OpenSeeded(t testing.TB) *Record {
	t.Helper()
	if os.Getenv("RECTO_SEED")+os.Getenv("RECTO_FIRST_SEED") != "" {
		return &Record{ignored: true}
	}
	return OpenByName(t)
}

// separators removes from a case's name what would end the name or its line.
var separators = strings.NewReplacer(": ", " ", "\n", " / ")

// Check fails the test unless outcome is the recorded outcome of the named case.
func (r *Record) Check(t testing.TB, name, outcome string) {
	t.Helper()
	if r.ignored {
		return
	}
	name = separators.Replace(name)
	r.mu.Lock()
	defer r.mu.Unlock()
	if _, exists := r.observed[name]; exists {
		t.Errorf("two cases are named %q", name)
	}
	r.observed[name] = outcome
	if want := r.recorded[name]; outcome != want && !r.rewrite {
		t.Errorf("%s: the outcome is %q, but %s has %q; if that is intended, run the test with RECTO_OUTCOMES=write",
			name, outcome, r.path, want)
	}
}

// Describe returns the outcome of a case that has expected values.
func Describe(isRight, waits bool) string {
	if isRight {
		return "right, " + Route(waits)
	}
	return "wrong, " + Route(waits)
}

// DescribeField returns the outcome of a field, which may be nil, whose right value is want.
func DescribeField(f *doc.Field, want string) string {
	if f == nil || f.Value == "" {
		return "missing"
	}
	value, status := "wrong", "unverified"
	if f.Value == want {
		value = "right"
	}
	if f.Accepted {
		status = "accepted"
	}
	return value + ", " + status
}

// Route returns the outcome of a case that has no expected values.
func Route(waits bool) string {
	if waits {
		return "waits"
	}
	return "straight-through"
}

// write stores the observed outcomes. After a partial run, it keeps the lines of the other cases.
func (r *Record) write(isPartial bool) error {
	all := map[string]string{}
	if isPartial {
		maps.Copy(all, r.recorded)
	}
	maps.Copy(all, r.observed)
	var content []byte
	for _, name := range slices.Sorted(maps.Keys(all)) {
		content = fmt.Appendf(content, "%s: %s\n", name, all[name])
	}
	if err := os.MkdirAll(filepath.Dir(r.path), 0o755); err != nil {
		return err
	}
	return os.WriteFile(r.path, content, 0o644)
}

// selectsSubtests reports whether -run or -skip may leave out some cases of a test.
func selectsSubtests() bool {
	return strings.Contains(flag.Lookup("test.run").Value.String()+flag.Lookup("test.skip").Value.String(), "/")
}
