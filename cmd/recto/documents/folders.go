package documents

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// expandFolders replaces each folder in paths by the files in it and in its subfolders, sorted by name. It skips
// hidden files and folders, and follows links to files but not to folders. It prints a line to warnings for anything
// else that it leaves out; failed is the number of those that are errors.
func expandFolders(paths []string, warnings io.Writer) (files []string, failed int) {
	for _, path := range paths {
		if info, err := os.Stat(path); path == cli.Stdio || err != nil || !info.IsDir() {
			files = append(files, path)
			continue
		}
		w := folderWalk{warnings: warnings}
		if w.addFolder(path); len(w.files) == 0 && w.failed == 0 {
			w.fail(path, errors.New("the folder contains no files"))
		}
		files, failed = append(files, w.files...), failed+w.failed
	}
	return files, failed
}

// findUploads is like expandFolders, but also reports and leaves out the paths that do not exist.
func findUploads(paths []string, warnings io.Writer) (files []string, failed int) {
	w := folderWalk{warnings: warnings}
	for _, path := range paths {
		if _, err := os.Stat(path); err != nil && path != cli.Stdio {
			w.fail(path, err)
			continue
		}
		w.files = append(w.files, path)
	}
	files, failed = expandFolders(w.files, warnings)
	return files, failed + w.failed
}

// folderWalk collects files and counts errors.
type folderWalk struct {
	warnings io.Writer
	files    []string
	failed   int
}

// addFolder adds the files in dir and in its subfolders.
func (w *folderWalk) addFolder(dir string) {
	entries, err := os.ReadDir(dir)
	if err != nil {
		w.fail(dir, err)
	}
	stems := map[string]bool{} // the names of the files that are not text, with and without their extension
	for _, entry := range entries {
		if name := entry.Name(); !entry.IsDir() && !textFileName.MatchString(name) {
			stems[name], stems[strings.TrimSuffix(name, filepath.Ext(name))] = true, true
		}
	}
	for _, entry := range entries {
		if strings.HasPrefix(entry.Name(), ".") {
			continue
		}
		// filepath.Join would resolve "link/.." lexically, and turn "./-" into the name of standard input.
		path := strings.TrimSuffix(dir, string(filepath.Separator)) + string(filepath.Separator) + entry.Name()
		switch info, err := os.Stat(path); {
		case err != nil:
			w.fail(path, err)
		case entry.IsDir():
			w.addFolder(path)
		case info.IsDir():
			_, _ = terminal.Fprintf(w.warnings, "%s: skipped, because it is a link to a folder; to include it, name it as an argument\n", path)
		case isSidecar(entry.Name(), stems):
			_, _ = terminal.Fprintf(w.warnings, "%s: skipped, because it accompanies a file of the same name; to include it, name it as an argument\n", path)
		case !info.Mode().IsRegular():
			w.fail(path, errors.New("not a regular file"))
		default:
			w.files = append(w.files, path)
		}
	}
}

// textFileName matches the names of text files, except XML, which may be an e-invoice.
var textFileName = regexp.MustCompile(`(?i)\.(txt|md|csv|tsv|json|html?|log|ini|idx|md5|sha256)$`)

// isSidecar reports whether name is a text file that belongs to another file, as scan.txt belongs to scan.pdf.
func isSidecar(name string, stems map[string]bool) bool {
	return textFileName.MatchString(name) && stems[strings.TrimSuffix(name, filepath.Ext(name))]
}

// fail reports that path is left out because of err.
func (w *folderWalk) fail(path string, err error) {
	if pathErr := (*fs.PathError)(nil); errors.As(err, &pathErr) {
		err = pathErr.Err
	}
	w.failed++
	_, _ = terminal.Fprintf(w.warnings, "%s: %v\n", path, err)
}
