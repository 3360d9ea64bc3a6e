package bucket

import (
	"path"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// parseNamePatterns parses the comma-separated glob patterns in s.Only, one of which an object's name must match.
// No patterns means that all names match.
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

// isImportable reports whether the object key was not written by Recto and matches a name pattern. A pattern with
// a slash applies to the key after the prefix; other patterns apply to the last path element.
func (w *watcher) isImportable(key string) bool {
	if strings.HasSuffix(key, resultSuffix) || w.setting.After == doc.ObjectMoves && strings.HasPrefix(key, w.setting.MoveTo) {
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
