package folders

import (
	"maps"
	"slices"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/setting"
)

// Documents and rules name a folder by its path. A folder remembers its former paths, and each of its paths stands for all
// of them, so that a change of the path is a single write that no scope or rule can miss.

const kindName = "folders"

// All returns the watched folders by name, including those that are paused.
func All(state setting.Store) map[string]Folder { return connect.AllSettings[Folder](state, kindName) }

// PathsOf returns the present path and then the former paths of the watched folder that has or had path. If there is no
// such folder, it returns only path.
func PathsOf(state setting.Store, path string) []string {
	all := All(state)
	for _, name := range slices.Sorted(maps.Keys(all)) {
		if paths := all[name].paths(); slices.Contains(paths, path) {
			return paths
		}
	}
	return []string{path}
}

func (f Folder) paths() []string { return append([]string{f.DisplayAddress()}, f.FormerPaths...) }

// rememberPath returns updated with the former paths of stored, which is zero for a new folder.
func rememberPath(updated, stored Folder) Folder {
	updated.FormerPaths = nil
	if stored.Address != "" {
		updated.FormerPaths = slices.DeleteFunc(stored.paths(), func(path string) bool { return path == updated.DisplayAddress() })
	}
	return updated
}

// checkPathIsFree returns Invalid if path is a former path of another folder than the named one, because the documents of
// the two folders could not be told apart.
func checkPathIsFree(state setting.Store, name, path string) error {
	for other, f := range All(state) {
		if other != name && slices.Contains(f.FormerPaths, path) {
			const format = "%s cannot be watched because it is a former path of %s, whose access scopes and rules would apply: choose another folder"
			return doc.Errorf(doc.Invalid, format, path, other)
		}
	}
	return nil
}
