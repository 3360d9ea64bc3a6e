package intake

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log/slog"
	"maps"
	"os"
	"path/filepath"
	"sync"
	"syscall"
	"time"

	"github.com/cenkalti/backoff/v7"
	"github.com/fsnotify/fsnotify"

	"github.com/recto-edge/recto/node/doc"
)

// FolderConfig is one watched folder.
type FolderConfig struct {
	Dir       string              // must exist
	Type      string              // document type of what arrives; empty: recognise
	SubType   func(string) bool   // nil: subfolders are ignored; else a subfolder for whose name it is true gives the type
	Priority  doc.Priority        // empty: normal
	Quiet     time.Duration       // a file must not have changed for this long; 0: 2 s
	MaxAge    time.Duration       // an unfinished file that has not changed for this long is failed; 0: 1 h
	Poll      time.Duration       // how often to look when no event comes; 0: 5 s
	NoEvents  bool                // look only: for network file systems
	Delete    bool                // delete files once their documents are read, instead of moving them to done/; needs Outcomes
	Outcomes  Outcomes            // nil: accepted files stay in done/, whatever becomes of them
	Protected []string            // paths of files that are never imported, moved or deleted
	Report    func(string)        // told what keeps files from being read, and "" when nothing does any more; may be nil
	Logger    *slog.Logger        // nil: silent
	Now       func() time.Time    // nil: time.Now
	isWritten func(*os.File) bool // nil: asks the system; for tests
}

// Submitter is the door as a channel sees it.
type Submitter interface {
	Submit(ctx context.Context, r io.Reader, d doc.Delivery) (doc.Receipt, error)
}

// Folder brings the files of a folder through the door, each as one document. A
// file is taken when it has not changed for a while, nobody on this machine has
// it open for writing, its end is there (where the format says what an end is),
// and it is still the same after it was read. An accepted file moves to done/, one
// that can never be accepted to failed/ with a .reason.txt beside it, and so does one
// that turns out to be unreadable or locked while this folder is watched. Nothing is
// remembered: after a restart the folder is looked through again, and a file that
// was accepted but not yet moved is a duplicate then. Erasing a document removes its
// file from done/ and failed/.
type Folder struct {
	cfg  FolderConfig
	door Submitter

	trouble folderProblems

	// Only the goroutine that calls Scan uses these.
	processing map[string]processingFile // by path relative to Dir
	erasures   erasures

	mu    sync.Mutex
	files map[string]*arriving // by path relative to Dir
}

// arriving is what is known of a file that waits.
type arriving struct {
	stamp   stamp
	since   time.Time // first seen
	changed time.Time // last seen to change
	why     string
	trouble string    // why it cannot be taken, when that is nothing that passes by waiting
	retry   time.Time // not before
	delays  backoff.ExponentialBackOff
}

// stamp tells whether a file is what it was.
type stamp struct {
	size  int64
	mtime time.Time
}

const (
	doneDir   = "done"
	failedDir = "failed"
	firstWait = 2 * time.Second // after a refusal that may pass; doubles
	longWait  = time.Minute
	// takenAtOnce is how many files are taken side by side: they share syncs then.
	takenAtOnce = 8
)

// NewFolder makes the channel; Run works it. Invalid: Dir is not a folder.
func NewFolder(cfg FolderConfig, door Submitter) (*Folder, error) {
	if info, err := os.Stat(cfg.Dir); err != nil || !info.IsDir() {
		return nil, &doc.Error{Code: doc.Invalid, Err: err, Message: fmt.Sprintf("watched folder %s does not exist or is not a folder: create it, or check folder.path", cfg.Dir)}
	}
	if cfg.Delete && cfg.Outcomes == nil {
		return nil, errors.New("a folder that deletes files needs the outcomes of their documents")
	}
	setDefault(&cfg.Quiet, 2*time.Second)
	setDefault(&cfg.MaxAge, time.Hour)
	setDefault(&cfg.Poll, 5*time.Second)
	if cfg.Logger == nil {
		cfg.Logger = slog.New(slog.DiscardHandler)
	}
	if cfg.Now == nil {
		cfg.Now = time.Now
	}
	if cfg.isWritten == nil {
		cfg.isWritten = isWritten
	}
	return &Folder{cfg: cfg, door: door, files: map[string]*arriving{}}, nil
}

func setDefault(d *time.Duration, v time.Duration) {
	if *d <= 0 {
		*d = v
	}
}

// Run looks at the folder when something happens in it, and every Poll anyway,
// until ctx ends.
func (f *Folder) Run(ctx context.Context) {
	var events <-chan fsnotify.Event
	var errs <-chan error
	if w := f.watch(); w != nil {
		defer w.Close()
		events, errs = w.Events, w.Errors
	}
	changes := f.subscribeOutcomes(ctx)
	for ctx.Err() == nil {
		timer := time.NewTimer(f.Scan(ctx))
		for waiting := true; waiting; {
			select {
			case <-ctx.Done():
				waiting = false
			case <-timer.C:
				waiting = false
			case <-events:
				waiting = false
			case err := <-errs: // too many at once, or the folder went away: looking tells
				f.cfg.Logger.Warn("folder change events were lost", "folder", f.cfg.Dir, "error", err)
				waiting = false
			case e, ok := <-changes:
				if f.handleOutcome(ctx, e); !ok {
					changes = nil
				}
			}
		}
		timer.Stop()
		drain(events)
	}
}

// drain takes the events that the next look covers.
func drain(events <-chan fsnotify.Event) {
	for {
		select {
		case <-events:
		default:
			return
		}
	}
}

// watch asks the system for events; nil where it sends none.
func (f *Folder) watch() *fsnotify.Watcher {
	if f.cfg.NoEvents {
		return nil
	}
	w, err := fsnotify.NewWatcher()
	if err == nil {
		if err = w.Add(f.cfg.Dir); err == nil {
			return w
		}
		err = errors.Join(err, w.Close())
	}
	f.cfg.Logger.Warn("file system events unavailable; polling folder", "folder", f.cfg.Dir, "every", f.cfg.Poll, "error", err)
	return nil
}

// Scan looks at every file once, takes those that are ready, and says how long to
// wait before the next look if nothing happens. It is called by one goroutine.
func (f *Folder) Scan(ctx context.Context) time.Duration {
	next := f.cfg.Poll
	f.trouble.folders = nil
	defer f.reportProblems()
	names, err := f.list()
	if err != nil {
		f.trouble.folders = []string{"the folder: " + describeFileError(err)}
		f.cfg.Logger.Warn("cannot read watched folder; retrying", "folder", f.cfg.Dir, "error", err)
		return next
	}
	if err := syscall.Access(f.cfg.Dir, mayWrite); err != nil { // said before a file comes, which would stay
		f.trouble.folders = append(f.trouble.folders, "the folder: "+describeFileError(err))
	}
	names = f.withoutProtected(names)
	f.forgetAllBut(names)
	f.expireRecentImports()
	var looks sync.WaitGroup
	var mu sync.Mutex // of next
	free := make(chan struct{}, takenAtOnce)
	for _, name := range names {
		free <- struct{}{}
		if ctx.Err() != nil {
			break
		}
		looks.Go(func() {
			defer func() { <-free }()
			if wait := f.look(ctx, name); wait > 0 {
				mu.Lock()
				defer mu.Unlock()
				next = min(next, wait)
			}
		})
	}
	looks.Wait()
	if f.cfg.Outcomes != nil {
		f.releaseProcessed(ctx)
		f.removeErased(ctx)
	}
	return next
}

func (f *Folder) forgetAllBut(names []string) {
	there := make(map[string]bool, len(names))
	for _, name := range names {
		there[name] = true
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	maps.DeleteFunc(f.files, func(name string, _ *arriving) bool { return !there[name] })
}

// look decides about one file; it gives how long to wait before the next look.
func (f *Folder) look(ctx context.Context, name string) time.Duration {
	info, err := os.Lstat(filepath.Join(f.cfg.Dir, name))
	if err != nil || !info.Mode().IsRegular() {
		return 0 // gone
	}
	now := f.cfg.Now()
	a := f.track(name, stamp{info.Size(), info.ModTime()}, now)
	quiet := f.quietPeriod()
	if wait := a.changed.Add(quiet).Sub(now); wait > 0 {
		return f.note(a, "it was written to a moment ago", wait)
	}
	if wait := a.retry.Sub(now); wait > 0 {
		return wait
	}
	if f.detectRewrittenFile(name, a.stamp) {
		quiet = f.quietPeriod()
		a.retry = now.Add(quiet)
		return f.note(a, "it is being written page by page", quiet)
	}
	piece := f.readContentSample(name, a.stamp)
	err = f.take(ctx, name, a.stamp)
	var not notYet
	switch {
	case err == nil || errors.Is(err, fs.ErrNotExist):
		if err == nil {
			f.rememberImport(name, a.stamp, piece)
		}
		f.drop(name)
		return 0
	case errors.As(err, &not):
		if now.Sub(a.changed) < f.cfg.MaxAge {
			a.retry = now.Add(quiet)
			f.noteUnfinished(a, not.why, now)
			return f.note(a, not.why, quiet)
		}
		err = doc.Errorf(doc.Invalid, "the file was never finished: %s, and it did not change for %s", not.why, f.cfg.MaxAge)
	}
	if final(err) {
		if err = f.fail(name, a.stamp, err); err == nil {
			f.drop(name)
			return 0
		}
	}
	if ctx.Err() != nil {
		return f.cfg.Poll // a stop is not a failure
	}
	wait := a.delays.NextBackOff()
	a.retry = now.Add(wait)
	f.cfg.Logger.Warn("cannot import file yet; retrying", "folder", f.cfg.Dir, "in", wait, "error", err)
	f.mu.Lock()
	a.trouble = describeFileError(err)
	f.mu.Unlock()
	return f.note(a, err.Error(), wait)
}

// final says whether repeating cannot help.
func final(err error) bool {
	code := doc.CodeOf(err)
	return code == doc.Invalid || code == doc.TooLarge || code == doc.Conflict // Conflict: the file was erased
}

func (f *Folder) track(name string, s stamp, now time.Time) *arriving {
	f.mu.Lock()
	defer f.mu.Unlock()
	a, ok := f.files[name]
	if !ok {
		a = &arriving{since: now, changed: now, stamp: s, delays: backoff.ExponentialBackOff{InitialInterval: firstWait, MaxInterval: longWait, Multiplier: 2}}
		f.files[name] = a
	} else if !a.stamp.mtime.Equal(s.mtime) || a.stamp.size != s.size {
		a.stamp, a.changed, a.retry, a.trouble = s, now, time.Time{}, ""
		a.delays.Reset()
	}
	return a
}

func (f *Folder) note(a *arriving, why string, wait time.Duration) time.Duration {
	f.mu.Lock()
	defer f.mu.Unlock()
	a.why = why
	return wait
}

func (f *Folder) drop(name string) {
	f.mu.Lock()
	defer f.mu.Unlock()
	delete(f.files, name)
}
