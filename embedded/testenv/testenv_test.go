package testenv

import (
	"errors"
	"os"
	"testing"
)

// recorder notes whether a test would have been skipped or failed.
type recorder struct {
	testing.TB
	outcome string
}

func (r *recorder) Skipf(string, ...any)  { r.end("skip") }
func (r *recorder) Fatalf(string, ...any) { r.end("fail") }

// end keeps the first outcome, at which a real test would have stopped.
func (r *recorder) end(outcome string) {
	if r.outcome == "run" {
		r.outcome = outcome
	}
}

func TestPolicyOfEachSuite(t *testing.T) {
	needs := []func(testing.TB){
		func(t testing.TB) { Require(t, "an installed server", nil) },
		func(t testing.TB) { Require(t, "a missing server", errors.New("not found")) },
		func(t testing.TB) { Tool(t, "go") },
		func(t testing.TB) { Tool(t, "no-such-tool") },
		func(t testing.TB) { Permission(t, "a permitted mount", nil) },
		func(t testing.TB) { Permission(t, "a mount", os.ErrPermission) },
	}
	for suite, want := range map[string][6]string{
		Core: {"skip", "skip", "run", "skip", "run", "skip"},
		"":   {"run", "skip", "run", "skip", "run", "skip"},
		All:  {"run", "fail", "run", "fail", "run", "fail"},
	} {
		t.Setenv(SuiteVariable, suite)
		var got [6]string
		for i, need := range needs {
			r := &recorder{t, "run"}
			need(r)
			got[i] = r.outcome
		}
		if got != want {
			t.Errorf("suite %q: got %v, want %v", suite, got, want)
		}
	}
}
