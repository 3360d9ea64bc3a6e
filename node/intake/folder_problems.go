package intake

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"syscall"
	"time"
)

const (
	maxListedProblems = 3               // problems listed in a report; the rest are counted
	rewriteWindow     = 2 * time.Minute // a file that reappears within this time may have more pages
	maxQuietPeriod    = time.Minute
	stalledAfter      = 5 * time.Minute // an unfinished file that has not changed for this long is reported
	outdatedShown     = time.Hour
	contentSampleSize = 512 // bytes sampled to recognise a file again
	maxComparedBytes  = 256 << 20
	mayWrite          = 2 // W_OK of access(2)
)

// folderProblems tracks the problems that prevent a folder's files from being imported, for reporting to the
// administrator.
type folderProblems struct {
	lastReport string // the text last passed to cfg.Report
	// folders holds the error messages about the folder itself and its subfolders.
	folders []string

	mu sync.Mutex // guards the following fields and cfg.Quiet
	// taken holds the recently imported files, by name.
	taken    map[string]recentImport
	outdated string // notice about a file imported before its last page was written
	// since is when the notice in outdated was recorded.
	since time.Time
}

// recentImport describes a recently imported file, so that a longer version of it can be recognised.
type recentImport struct {
	// stamp is the file's size and modification time when it was imported.
	stamp
	// at is the time of the import.
	at    time.Time
	piece []byte // a sample of its content
}

// reportProblems passes the folder's current problems to cfg.Report if they have changed since the last report.
func (f *Folder) reportProblems() {
	if f.cfg.Report == nil {
		return
	}
	all := slices.Clone(f.trouble.folders)
	f.mu.Lock()
	for name, a := range f.files {
		if a.trouble != "" {
			all = append(all, name+": "+a.trouble)
		}
	}
	f.mu.Unlock()
	slices.Sort(all)
	if f.trouble.outdated != "" && f.cfg.Now().Sub(f.trouble.since) < outdatedShown {
		all = append(all, f.trouble.outdated)
	}
	if more := len(all) - maxListedProblems; more > 0 {
		all = append(all[:maxListedProblems], fmt.Sprintf("and %d more", more))
	}
	if text := strings.Join(all, "; "); text != f.trouble.lastReport {
		f.trouble.lastReport = text
		f.cfg.Report(text)
	}
}

// noteUnfinished records a problem for an unfinished file that nothing seems to be writing any more.
func (f *Folder) noteUnfinished(a *arriving, why string, now time.Time) {
	if now.Sub(a.changed) < stalledAfter {
		return
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	a.trouble = "the file is unfinished and no longer changes (" + why + "): save it again, or it will be moved to failed/"
}

// describeFileError returns a message for the administrator that explains why a file or folder cannot be read.
func describeFileError(err error) string {
	if errors.Is(err, syscall.EROFS) {
		return "it is read-only for Recto, which moves files to done/ and failed/: if Recto runs as a systemd service, add the folder to ReadWritePaths= in the unit"
	}
	if errors.Is(err, fs.ErrPermission) {
		return "permission denied: give the user that runs Recto read and write access to the folder and its files"
	}
	return err.Error()
}

// noteIgnoredSubfolder records a problem for a subfolder that is not imported, unless it is empty apart from
// temporary files.
func (f *Folder) noteIgnoredSubfolder(name string) {
	entries, err := os.ReadDir(filepath.Join(f.cfg.Dir, name))
	if err != nil {
		f.trouble.folders = append(f.trouble.folders, name+"/: "+describeFileError(err))
		return
	}
	if slices.ContainsFunc(entries, func(e os.DirEntry) bool { return !Temporary(e.Name()) }) {
		f.trouble.folders = append(f.trouble.folders, name+"/ is not imported: move its files into the folder itself, or name it after a document type")
	}
}

// readContentSample returns some bytes from the named file in the watched folder, by which the file can be
// recognised later. s holds the file's size. It returns nil if the file cannot be read.
func (f *Folder) readContentSample(name string, s stamp) []byte {
	file, err := os.OpenFile(filepath.Join(f.cfg.Dir, name), os.O_RDONLY|syscall.O_NOFOLLOW|syscall.O_NONBLOCK, 0)
	if err != nil {
		return nil
	}
	defer file.Close()
	sample := make([]byte, min(contentSampleSize, s.size-s.size/4))
	if n, _ := file.ReadAt(sample, s.size/4); n < len(sample) {
		return nil
	}
	return sample
}

// rememberImport records that the named file was just imported, so that it is recognised if a scanner writes it
// again with more pages. s holds the file's size and modification time. sample holds some bytes of its content.
func (f *Folder) rememberImport(name string, s stamp, sample []byte) {
	f.trouble.mu.Lock()
	defer f.trouble.mu.Unlock()
	if f.trouble.taken == nil {
		f.trouble.taken = map[string]recentImport{}
	}
	if len(sample) > 0 {
		f.trouble.taken[name] = recentImport{s, f.cfg.Now(), sample}
	}
}

// expireRecentImports forgets files imported more than rewriteWindow ago.
func (f *Folder) expireRecentImports() {
	f.trouble.mu.Lock()
	defer f.trouble.mu.Unlock()
	now := f.cfg.Now()
	maps.DeleteFunc(f.trouble.taken, func(_ string, t recentImport) bool { return now.Sub(t.at) > rewriteWindow })
}

// quietPeriod returns how long a file must remain unchanged before it is imported.
func (f *Folder) quietPeriod() time.Duration {
	f.trouble.mu.Lock()
	defer f.trouble.mu.Unlock()
	return f.cfg.Quiet
}

// detectRewrittenFile reports whether the named file is a longer version of a file that was just imported. Some
// scanners rewrite the file after each page. s holds the file's current size and modification time. If the file
// was rewritten, the folder waits longer before importing files from now on, and a notice is recorded for the
// administrator.
func (f *Folder) detectRewrittenFile(name string, s stamp) bool {
	f.trouble.mu.Lock()
	defer f.trouble.mu.Unlock()
	t, ok := f.trouble.taken[name]
	if !ok || s.size <= t.size || s.size > maxComparedBytes || f.cfg.Now().Sub(t.at) > rewriteWindow {
		return false
	}
	b, err := os.ReadFile(filepath.Join(f.cfg.Dir, name))
	if err != nil || !bytes.Contains(b, t.piece) {
		return false
	}
	delete(f.trouble.taken, name)
	f.cfg.Quiet = min(max(f.cfg.Quiet, 2*s.mtime.Sub(t.mtime)), maxQuietPeriod)
	f.trouble.since = f.cfg.Now()
	f.trouble.outdated = fmt.Sprintf("%s was imported before its last page was written, and then reappeared: its first document is outdated. Files are now imported once they have not changed for %s", name, f.cfg.Quiet)
	f.cfg.Logger.Warn("file reappeared with more pages; quiet period increased", "folder", f.cfg.Dir, "quiet", f.cfg.Quiet)
	return true
}
