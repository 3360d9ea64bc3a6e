package backups

import (
	"archive/tar"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"
)

// copyBackup copies a backup stream from src to dst. It returns the reasons, if any, why
// the node marked the backup as incomplete.
func copyBackup(dst io.Writer, src io.Reader) (gaps []string, err error) {
	tee := io.TeeReader(src, dst)
	for r := tar.NewReader(tee); ; {
		h, err := r.Next()
		if errors.Is(err, io.EOF) {
			break
		}
		if err != nil {
			return nil, err
		}
		if h.Name != "end.json" {
			continue
		}
		var end struct {
			Incomplete []string `json:"incomplete"`
		}
		if err := json.NewDecoder(r).Decode(&end); err != nil {
			return nil, err
		}
		gaps = end.Incomplete
	}
	if len(gaps) > 0 {
		return gaps, nil // the node aborts the response here, for clients that ignore the mark
	}
	_, err = io.Copy(dst, src)
	return nil, err
}

// incompleteBackup returns an error saying that the backup file was saved but may be incomplete. gaps lists the
// reasons that the node gave.
func incompleteBackup(file string, gaps []string) error {
	return fmt.Errorf("%s was saved and can be restored, but it MAY BE INCOMPLETE: %s. Keep your earlier backups, and make a new one when this is fixed",
		file, strings.Join(gaps, "; "))
}
