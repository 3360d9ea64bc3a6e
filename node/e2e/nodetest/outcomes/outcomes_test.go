package outcomes

import (
	"os"
	"path/filepath"
	"testing"
)

// fakeTest notes failures instead of reporting them.
type fakeTest struct {
	testing.TB
	failed  bool
	cleanup func()
}

func (f *fakeTest) Errorf(string, ...any) { f.failed = true }
func (f *fakeTest) Failed() bool          { return f.failed }
func (f *fakeTest) Cleanup(fn func())     { f.cleanup = fn }

func TestRecord(t *testing.T) {
	const before = "a: waits\n"
	for _, c := range []struct {
		what, flag, name, outcome, after string
		assertionFails, wantFailure      bool
	}{
		{what: "same outcome", name: "a", outcome: "waits", after: before},
		{what: "changed outcome", name: "a", outcome: "done", after: before, wantFailure: true},
		{what: "new case", name: "b", outcome: "waits", after: before, wantFailure: true},
		{what: "rewrite", flag: "write", name: "a", outcome: "done", after: "a: done\n"},
		{what: "rewrite by a failed test", flag: "write", name: "a", outcome: "done", after: before, assertionFails: true, wantFailure: true},
	} {
		t.Setenv("RECTO_OUTCOMES", c.flag)
		path := filepath.Join(t.TempDir(), "outcomes.txt")
		if err := os.WriteFile(path, []byte(before), 0o600); err != nil {
			t.Fatal(err)
		}
		fake := &fakeTest{TB: t, failed: c.assertionFails}
		Open(fake, path).Check(fake, c.name, c.outcome)
		fake.cleanup()
		if after, _ := os.ReadFile(path); string(after) != c.after || fake.failed != c.wantFailure {
			t.Errorf("%s: the record is %q, and the test failed: %t", c.what, after, fake.failed)
		}
	}
}

func TestOnlyACompleteRunRemovesLines(t *testing.T) {
	path := filepath.Join(t.TempDir(), "outcomes.txt")
	r := &Record{path: path, recorded: map[string]string{"a": "waits"}, observed: map[string]string{"b": "done"}}
	for isPartial, want := range map[bool]string{true: "a: waits\nb: done\n", false: "b: done\n"} {
		err := r.write(isPartial)
		if got, _ := os.ReadFile(path); err != nil || string(got) != want {
			t.Errorf("partial %t: the record is %q, want %q: %v", isPartial, got, want, err)
		}
	}
}
