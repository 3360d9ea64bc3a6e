package backups

import (
	"archive/tar"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/backup"
)

// copyBackup copies a backup stream from src to dst. It returns the backup's manifest, which
// shows whether the node marked the backup as incomplete.
func copyBackup(dst io.Writer, src io.Reader) (end backup.Manifest, err error) {
	tee := io.TeeReader(src, dst)
	for r := tar.NewReader(tee); ; {
		h, err := r.Next()
		if errors.Is(err, io.EOF) {
			break
		}
		if err != nil {
			return end, err
		}
		if h.Name != "end.json" {
			continue
		}
		if err := json.NewDecoder(r).Decode(&end); err != nil {
			return end, err
		}
	}
	if len(end.Incomplete) > 0 {
		return end, nil // the node aborts the response here, for clients that ignore the mark
	}
	_, err = io.Copy(dst, src)
	return end, err
}

// saveBackup saves the backup that write produces, and returns its path. An incomplete backup does not replace the file
// at path, which may be the only complete one.
func saveBackup(path string, write func(io.Writer) (backup.Manifest, error)) (string, error) {
	err := cli.SaveFileAs(path, 0o600, func(w io.Writer) (string, error) {
		end, err := write(w)
		if earlier, statErr := os.Stat(path); statErr == nil && earlier.Size() > 0 && len(end.Incomplete) > 0 {
			path += ".incomplete"
		}
		return path, err
	})
	return path, err
}

// incompleteBackup returns an error saying that the backup file was saved but may be incomplete. gaps lists the
// reasons that the node gave.
func incompleteBackup(file string, gaps []string) error {
	return fmt.Errorf("%s was saved and can be restored, but it MAY BE INCOMPLETE: %s. Keep your earlier backups, and make a new one when this is fixed",
		file, strings.Join(gaps, "; "))
}
