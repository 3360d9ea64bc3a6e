package promise

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// failures collects the errors of a test instead of failing it.
type failures struct {
	testing.TB
	text string
}

func (f *failures) Errorf(format string, args ...any) { f.text += fmt.Sprintf(format, args...) }

func TestCheck(t *testing.T) {
	for name, tc := range map[string]struct{ mode, current, failure, file string }{
		"unchanged":         {"", "c a a", "", "a\nc\n"},
		"new":               {"", "a b c", "b\nTo record them, run: " + recordCommand, "a\nc\n"},
		"gone":              {"", "a", "breaks other programs:\n\tc\n", "a\nc\n"},
		"new, adding":       {"add", "a b c", "", "a\nb\nc\n"},
		"renamed, adding":   {"add", "a b", "breaks other programs:\n\tc\n", "a\nb\nc\n"},
		"nothing was found": {"add", "", "breaks other programs:\n\ta\n\tc\n", "a\nc\n"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Setenv("RECTO_PROMISE", tc.mode)
			path, got := filepath.Join(t.TempDir(), "flags.txt"), &failures{TB: t}
			write(t, path, []string{"a", "c"})
			Check(got, path, strings.Fields(tc.current))
			if !strings.Contains(got.text, tc.failure) || (got.text == "") != (tc.failure == "") {
				t.Errorf("the failure is %q, want %q", got.text, tc.failure)
			}
			if file, err := os.ReadFile(path); err != nil || string(file) != tc.file {
				t.Errorf("the file has %q, want %q (error %v)", file, tc.file, err)
			}
		})
	}
}
