package connect

import (
	"net/url"
	"path/filepath"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/health"
)

// IsWithin reports whether path is dir or lies below it. Both are clean, and dir is not the root.
func IsWithin(path, dir string) bool { return path == dir || strings.HasPrefix(path, dir+"/") }

// ResolvePath returns the absolute path without symbolic links. Parts that do not exist are kept as they are.
func ResolvePath(path string) string {
	if absolute, err := filepath.Abs(path); err == nil {
		path = absolute
	}
	if resolved, err := filepath.EvalSymlinks(path); err == nil {
		return resolved
	}
	if parent := filepath.Dir(path); parent != path {
		return filepath.Join(ResolvePath(parent), filepath.Base(path))
	}
	return path
}

// Location returns the address of a folder or bucket in a form that is equal for different spellings of one destination.
func Location(address string) string {
	u, err := url.Parse(address)
	if err != nil || filepath.IsAbs(address) {
		return ResolvePath(address)
	}
	return strings.TrimSuffix(strings.ToLower(u.Host), ":443") + "/" + strings.Trim(u.Path, "/")
}

// FilingKind is the name of the kind that files finished documents.
const FilingKind = "filing"

// FilingFolders returns the resolved folders of all filings, including paused filings.
func (s Site) FilingFolders() []string { return s.storedFolders(FilingKind) }

// BackupFolders returns the resolved folders of all backup schedules, including paused schedules.
func (s Site) BackupFolders() []string { return s.storedFolders(health.BackupKind) }

// WatchedFolders returns the resolved paths of all watched folders, including paused folders and the folders in the
// nodes' configuration files.
func (s Site) WatchedFolders() []string {
	folders := s.storedFolders("folders")
	for _, c := range s.How() {
		if c.Kind == doc.KindFolder {
			folders = append(folders, ResolvePath(c.At))
		}
	}
	return folders
}

// storedFolders returns the resolved addresses of the systems of a kind, where the address is a folder.
func (s Site) storedFolders(kind string) (folders []string) {
	type located struct {
		Address string `json:"address"`
	}
	for _, system := range StoredSettings[located](s.State, kind) {
		if filepath.IsAbs(system.Address) {
			folders = append(folders, ResolvePath(system.Address))
		}
	}
	return folders
}
