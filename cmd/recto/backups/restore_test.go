package backups

import (
	"io"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/backup"
)

func TestCheckChain(t *testing.T) {
	t.Parallel()
	// In a chain, F3 is a full backup of day 3, and i4 an incremental backup of day 4.
	for chain, want := range map[string]string{
		"F1 i2 i3":       "F1 i2 i3",
		"i2 i3":          "i2 i3", // the node checks the base
		"F1 i3":          "i3: this backup is incremental and its base is missing",
		"i2 i4":          "i4: this backup is incremental and its base is missing",
		"F1 i3 F4 i5":    "F1 F4 i5",
		"i2 i3 F4 i5":    "F4 i5",
		"F1 i2 F3 i4 i6": "i6: this backup is incremental and its base is missing",
	} {
		var files []backupFile
		for name := range strings.FieldsSeq(chain) {
			m := backup.Manifest{At: time.Date(2026, 12, int(name[1]-'0'), 2, 0, 0, 1, time.UTC)}
			if name[0] == 'i' {
				m.After = m.At.AddDate(0, 0, -1)
			}
			files = append(files, backupFile{name, m})
		}
		files, err := checkChain(io.Discard, files)
		var got []string
		for _, f := range files {
			got = append(got, f.path)
		}
		if err == nil && strings.Join(got, " ") != want || err != nil && !strings.HasPrefix(err.Error(), want) {
			t.Errorf("%s: got %v, %v, want %q", chain, got, err, want)
		}
	}
}
