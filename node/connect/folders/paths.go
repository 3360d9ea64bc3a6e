package folders

import (
	"cmp"
	"path/filepath"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
)

// systemTrees are the folders below which nothing may be watched.
var systemTrees = []string{
	"/bin", "/boot", "/dev", "/etc", "/lib", "/lib32", "/lib64", "/proc", "/root", "/run", "/sbin", "/snap", "/sys", "/usr",
	"/var/backups", "/var/cache", "/var/lib", "/var/log", "/var/mail", "/var/run", "/var/spool",
}

// sharedFolders may not be watched, but their subfolders may.
var sharedFolders = []string{"/", "/home", "/media", "/mnt", "/opt", "/srv", "/tmp", "/var", "/var/tmp"}

// isSystemFolder reports whether a clean absolute path belongs to the operating system, is a home folder, or is or
// lies in a hidden folder.
func isSystemFolder(path string) bool {
	return slices.Contains(sharedFolders, path) || filepath.Dir(path) == "/home" || strings.Contains(path, "/.") ||
		slices.ContainsFunc(systemTrees, func(tree string) bool { return connect.IsWithin(path, tree) })
}

// checkOnNode returns Invalid if this node must not watch the named folder. all holds the unpaused folders by name.
func checkOnNode(site connect.Site, name string, all map[string]Folder) error {
	folder := all[name]
	path, data := folder.DisplayAddress(), connect.ResolvePath(site.Deliver.DataFolder)
	if target := connect.ResolvePath(path); target != path {
		return doc.Errorf(doc.Invalid, "%s cannot be watched because it leads through a symbolic link: enter its target, %s", path, target)
	}
	holdsProgram := slices.ContainsFunc(site.Deliver.ProgramFolders, func(dir string) bool { return connect.ResolvePath(dir) == path })
	if holdsProgram || connect.IsWithin(path, data) || connect.IsWithin(data, path) {
		return doc.Errorf(doc.Invalid, "%s cannot be watched because it holds Recto's own files: choose a folder that holds only incoming documents", path)
	}
	if slices.ContainsFunc(site.BackupFolders(), func(dir string) bool { return connect.IsWithin(dir, path) }) {
		return doc.Errorf(doc.Invalid, "%s cannot be watched because backups are stored there: choose another folder", path)
	}
	if slices.ContainsFunc(site.FilingFolders(), func(dir string) bool { return connect.IsWithin(dir, path) || connect.IsWithin(path, dir) }) {
		return doc.Errorf(doc.Invalid, "%s cannot be watched because finished documents are filed there: choose another folder", path)
	}
	var watched []string
	for other, f := range all {
		if other != name {
			watched = append(watched, f.DisplayAddress())
		}
	}
	for _, c := range site.How() {
		if c.Kind == doc.KindFolder {
			watched = append(watched, connect.ResolvePath(c.At))
		}
	}
	for _, dir := range watched {
		if path == dir || connect.IsWithin(path, dir+"/done") || connect.IsWithin(path, dir+"/failed") {
			return doc.Errorf(doc.Invalid, "%s is already watched: choose another folder", dir)
		}
	}
	return cmp.Or(checkPathIsFree(site.State, name, path), site.CheckType(folder.Type))
}
