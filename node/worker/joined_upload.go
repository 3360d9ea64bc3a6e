package worker

import (
	"context"

	"github.com/recto-edge/recto/node/doc"
)

// splittingOfParts returns whether the parts of r may be split. The sender's choice for a joined upload applies to the
// joined file.
func splittingOfParts(r doc.Record) doc.Splitting {
	if r.Join != "" {
		return r.Split
	}
	return ""
}

// isJoinedFile reports whether r has the pages of all files of a joined upload.
func (w *Worker) isJoinedFile(ctx context.Context, r doc.Record) (bool, error) {
	if r.Channel != fromArchive || r.Parent == "" {
		return false, nil
	}
	archive, _, err := w.cfg.Log.Latest(ctx, r.Parent)
	if doc.CodeOf(err) == doc.NotFound {
		return false, nil
	}
	return archive.Join != "", err
}
