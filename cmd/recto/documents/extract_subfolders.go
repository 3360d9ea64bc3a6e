package documents

import (
	"path/filepath"
	"strings"

	"github.com/recto-edge/recto/node/export/filename"
)

// subfolders maps input files to the subfolders of the output folder in which their results are saved.
type subfolders map[string]string

// of returns the subfolder for a file, or for a document within a file. It is "" for the output folder itself.
func (s subfolders) of(path string) string {
	for {
		if folder, ok := s[path]; ok {
			return folder
		}
		end := strings.LastIndex(path, "/")
		if end < 0 {
			return ""
		}
		path = path[:end]
	}
}

// chooseSubfolders returns the input's subfolders for all files if c.keepFolders is set. Otherwise only the files get theirs
// whose results would share a name with the result of a file in another folder.
func (c *converter) chooseSubfolders(files []string) subfolders {
	root := commonFolder(c.inputs)
	stemOf := func(file string) string {
		return strings.ToLower(strings.TrimSuffix(filepath.Base(file), filepath.Ext(file)))
	}
	firstFolders, isShared := map[string]string{}, map[string]bool{}
	for _, file := range files {
		if first, ok := firstFolders[stemOf(file)]; !ok {
			firstFolders[stemOf(file)] = folderOf(file)
		} else if first != folderOf(file) {
			isShared[stemOf(file)] = true
		}
	}
	out := subfolders{}
	for _, file := range files {
		relative, err := filepath.Rel(root, folderOf(file))
		if err == nil && filepath.IsLocal(relative) && (c.keepFolders || c.name == filename.ByOriginal && isShared[stemOf(file)]) {
			out[file] = relative
		}
	}
	return out
}

// folderOf returns the absolute path of the folder that holds a file.
func folderOf(file string) string {
	path, _ := filepath.Abs(file) // fails only without a working directory, in which no file could be read
	return filepath.Dir(path)
}

// commonFolder returns the absolute path of the innermost folder that holds all files and is or holds all folders in paths.
func commonFolder(paths []string) (root string) {
	for _, path := range paths {
		if isFolder(path) {
			path = filepath.Join(path, "file")
		}
		folder := folderOf(path)
		if root == "" {
			root = folder
		}
		for root != filepath.Dir(root) && folder != root && !strings.HasPrefix(folder, root+string(filepath.Separator)) {
			root = filepath.Dir(root)
		}
	}
	return root
}
