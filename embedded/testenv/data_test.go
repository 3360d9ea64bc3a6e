package testenv

import (
	"os"
	"path/filepath"
	"testing"
)

func TestDataInAFolderWithSomeSets(t *testing.T) {
	checkout := t.TempDir()
	for _, dir := range []string{"go.mod", "package", ".cache/data/a/docs", "other/b/docs", "other/empty"} {
		if err := os.MkdirAll(filepath.Join(checkout, dir), 0o777); err != nil {
			t.Fatal(err)
		}
	}
	t.Chdir(filepath.Join(checkout, "package"))
	for _, c := range []struct{ suite, variable, set, want string }{
		{All, "", "a", "run"},
		{Core, "", "a", "skip"},
		{All, "", "b", "skip"},
		{All, "other", "a", "skip"},
		{All, "other", "b", "run"},
		{All, filepath.Join(checkout, "other"), "b", "run"},
		{All, "other", "empty", "fail"},
		{All, "mistyped", "a", "fail"},
	} {
		t.Setenv(SuiteVariable, c.suite)
		t.Setenv("RECTO_DATA", c.variable)
		r := &recorder{t, "run"}
		if Data(r, c.set, "docs"); r.outcome != c.want {
			t.Errorf("%+v: got %s", c, r.outcome)
		}
	}
}
