package floors

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestRecord(t *testing.T) {
	const before = "# comment\ncpu    <= 2 10% 1.0.0 at most 1\nright  >= 5 0% 1.0.0\n"
	for log, want := range map[string]string{
		"log\nfigure: cpu 1.5\nfigure: other 1\n": "# comment\ncpu    <= 1.5     10%  2.0.0  at most 1\nright  >= 5 0% 1.0.0\n",
		"figure: other 1":                         before,
		"figure: cpu fast":                        before,
	} {
		path := filepath.Join(t.TempDir(), "floors.txt")
		if err := os.WriteFile(path, []byte(before), 0o600); err != nil {
			t.Fatal(err)
		}
		err := Record(path, strings.NewReader(log), "2.0.0")
		got, readErr := os.ReadFile(path)
		if readErr != nil || string(got) != want || (err != nil) != (want == before) {
			t.Errorf("%q: errors %v and %v, floors:\n%s", log, err, readErr, got)
		}
	}
}
