package main

import (
	"os"
	"os/exec"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/recto-edge/recto/embedded/testenv"
)

// The expected output was recorded by running the same program in a checkout of 0.12.0.
func TestProgramForRelease012BehavesAsBefore(t *testing.T) {
	testenv.Slow(t)
	want, err := os.ReadFile("testdata/output-0.12.0.txt")
	if err != nil {
		t.Fatal(err)
	}
	program := exec.CommandContext(t.Context(), "go", "run", "./testdata/program.go")
	program.Stderr = t.Output()
	got, err := program.Output()
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(string(want), string(got)); diff != "" {
		t.Errorf("the output differs (-0.12.0 +now):\n%s", diff)
	}
}
