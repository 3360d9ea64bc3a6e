package backups

import (
	"io"
	"os"
	"path/filepath"
	"testing"

	"github.com/recto-edge/recto/node/backup"
)

func TestIncompleteBackupReplacesNoFile(t *testing.T) {
	t.Parallel()
	path, gaps := filepath.Join(t.TempDir(), "daily.tar"), []string{"a file cannot be read"}
	for _, c := range []struct {
		content, suffix, kept string
		gaps                  []string
	}{{"first", "", "first", gaps}, {"second", "", "second", nil}, {"third", ".incomplete", "second", gaps}} {
		saved, err := saveBackup(path, func(w io.Writer) (backup.Manifest, error) {
			_, err := io.WriteString(w, c.content)
			return backup.Manifest{Incomplete: c.gaps}, err
		})
		written, _ := os.ReadFile(saved)
		kept, _ := os.ReadFile(path)
		if err != nil || saved != path+c.suffix || string(written) != c.content || string(kept) != c.kept {
			t.Errorf("%s: %s contains %q, and the named file %q: %v", c.content, saved, written, kept, err)
		}
	}
}
