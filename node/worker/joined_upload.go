package worker

import "github.com/recto-edge/recto/node/doc"

// splittingOfParts returns whether the parts of r may be split. The sender of a joined upload has stated that its only
// part is one document.
func splittingOfParts(r doc.Record) doc.Splitting {
	if r.Join != "" {
		return doc.SplitNever
	}
	return ""
}
