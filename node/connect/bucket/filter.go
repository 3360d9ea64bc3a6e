package bucket

import (
	"path"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/backupname"
)

// parseNamePatterns parses s.Only, a comma-separated list of glob patterns such as "*.pdf". Only objects whose
// name matches one of the patterns are imported. An empty result means that all objects are imported.
func parseNamePatterns(s doc.BucketSetting) ([]string, error) {
	var out []string
	for p := range strings.SplitSeq(s.Only, ",") {
		if p = strings.ToLower(strings.TrimSpace(p)); p == "" {
			continue
		}
		if _, err := path.Match(p, ""); err != nil {
			return nil, doc.Errorf(doc.Invalid, "%q is not a valid pattern: use patterns like *.pdf, *.tif", p)
		}
		out = append(out, p)
	}
	return out, nil
}

// isImportable reports whether the bucket object with the given key should be imported. Objects that Recto wrote
// or moved are excluded. If name patterns such as "*.pdf" are configured, one must match. A pattern that contains
// a slash is matched against the path below the watched folder, and any other against the file name.
func (w *watcher) isImportable(key string) bool {
	isResult := strings.HasSuffix(key, resultSuffix) || strings.HasSuffix(key, pdfSuffix)
	_, isBackup := backupname.Parse(baseName(key))
	if isResult || isBackup || w.setting.After == doc.ObjectMoves && strings.HasPrefix(key, w.setting.MoveTo) {
		return false
	}
	for _, p := range w.only {
		name := baseName(key)
		if strings.Contains(p, "/") {
			name = strings.TrimPrefix(key, w.addr.prefix)
		}
		if ok, err := path.Match(p, strings.ToLower(name)); ok && err == nil {
			return true
		}
	}
	return len(w.only) == 0
}
