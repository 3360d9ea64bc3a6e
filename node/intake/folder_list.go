package intake

import (
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/sys/backupname"
)

// list gives the files of the folder and of the subfolders that name a type.
func (f *Folder) list() ([]string, error) {
	entries, err := os.ReadDir(f.cfg.Dir)
	if err != nil {
		return nil, err
	}
	var names []string
	for _, e := range entries {
		switch {
		case Temporary(e.Name()):
		case e.Type().IsRegular():
			names = append(names, e.Name())
		case e.IsDir() && f.cfg.SubType != nil && e.Name() != doneDir && e.Name() != failedDir && f.cfg.SubType(e.Name()):
			inner, err := os.ReadDir(filepath.Join(f.cfg.Dir, e.Name()))
			if err != nil {
				f.cfg.Logger.Warn("subfolder cannot be read", "folder", f.cfg.Dir, "subfolder", e.Name(), "error", err)
				f.trouble.folders = append(f.trouble.folders, e.Name()+"/: "+describeFileError(err))
				continue
			}
			for _, i := range inner {
				if i.Type().IsRegular() && !Temporary(i.Name()) {
					names = append(names, filepath.Join(e.Name(), i.Name()))
				}
			}
		case e.IsDir() && e.Name() != doneDir && e.Name() != failedDir:
			f.noteIgnoredSubfolder(e.Name())
		}
	}
	return names, nil
}

// withoutProtected returns names without the protected files and scheduled backups, and reports each of those as a
// problem. It compares the protected files themselves, because a path may be relative or lead through a link.
func (f *Folder) withoutProtected(names []string) []string {
	if len(names) == 0 {
		return names
	}
	var protected []os.FileInfo
	for _, path := range f.cfg.Protected {
		if info, err := os.Stat(path); err == nil {
			protected = append(protected, info)
		}
	}
	return slices.DeleteFunc(names, func(name string) bool {
		info, err := os.Lstat(filepath.Join(f.cfg.Dir, name))
		_, isBackup := backupname.Parse(filepath.Base(name))
		if err != nil || !isBackup && !slices.ContainsFunc(protected, func(p os.FileInfo) bool { return os.SameFile(p, info) }) {
			return false
		}
		f.trouble.folders = append(f.trouble.folders, name+" is not imported because it is one of Recto's own files: move it to another folder")
		return true
	})
}

// Temporary says whether a name is one that programs give to what is not finished,
// or to their own books.
func Temporary(name string) bool {
	low := strings.ToLower(name)
	for _, end := range []string{".tmp", ".part", ".partial", ".crdownload", ".filepart", ".swp", "~"} {
		if strings.HasSuffix(low, end) {
			return true
		}
	}
	return name[0] == '.' || strings.HasPrefix(name, "~$") || low == "thumbs.db" || low == "desktop.ini"
}
