package station

import (
	"bytes"
	"context"
	"errors"
	"io"
	"io/fs"
	"path"
	"slices"
	"strings"
	"sync"
	"syscall"
	"time"

	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
)

const (
	mostUnfinished = 100         // files of a connection that wait for their final name
	mostSeen       = 10_000      // files that a device sees
	mostFolders    = 100         // that a device made
	together       = time.Minute // within which a scan and its description arrive
	roomStep       = 16 << 20    // bytes after which the disk is asked again
)

// tray is what a device sees that has signed in by SFTP or FTP: folders, which may have the name of a document type,
// and the files that it has put there on this connection. A file that is closed is a document, unless its name says
// that it is not finished: then it is one as soon as it gets another name.
type tray struct {
	s    *Stations
	w    *way
	ctx  context.Context
	who  auth.Principal
	line *line

	mu    sync.Mutex
	files map[string]*paper
	made  map[string]bool // folders
}

// paper is a file in a tray.
type paper struct {
	size  int64
	at    time.Time
	spool connect.Spool // nil: it was delivered, or is empty
}

func (p *paper) drop() {
	if p.spool != nil {
		_ = p.spool.Close() // it has no name: nothing is left of it
		p.spool = nil
	}
}

func (s *Stations) newTray(ctx context.Context, w *way, who auth.Principal, l *line) *tray {
	return &tray{s: s, w: w, ctx: ctx, who: who, line: l, files: map[string]*paper{}, made: map[string]bool{}}
}

var errNameless = &doc.Error{Code: doc.Invalid, Message: "the file kept a temporary name and was not taken: give it a name such as scan.pdf"}

// end forgets what was not finished, and leaves a note of it: the device was told nothing.
func (t *tray) end() {
	t.mu.Lock()
	defer t.mu.Unlock()
	for name, p := range t.files {
		if base := called(name); p.spool != nil && !strings.HasPrefix(base, ".") { // systems put hidden files everywhere
			_ = t.s.refused(t.w, t.who, base, errNameless)
		}
		p.drop()
	}
	clear(t.files)
}

// create begins a file, or goes on with one that is not finished.
func (t *tray) create(name string, goOn bool) (*incoming, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	f := &incoming{tray: t, name: path.Clean("/" + name), done: t.line.begin()}
	if p := t.files[f.name]; goOn && p != nil && p.spool != nil {
		f.file, f.size, f.written = p.spool, p.size, p.size
		f.at = f.size
		delete(t.files, f.name)
		return f, nil
	}
	room, err := t.s.site.Deliver.Room()
	if err == nil && room <= 0 {
		err = syscall.ENOSPC
	}
	var file connect.Spool
	if err == nil {
		file, err = t.s.site.Deliver.Spool()
	}
	if err != nil {
		f.done()
		return nil, t.s.refused(t.w, t.who, called(name), full(err))
	}
	f.file = file
	return f, nil
}

// called gives the name of a file as people read it.
func called(name string) string { return connect.Legible(path.Base(name)) }

// full tells a disk without room from other trouble.
func full(err error) error {
	if errors.Is(err, syscall.ENOSPC) || errors.Is(err, syscall.EDQUOT) {
		return &doc.Error{Code: doc.Full, Message: "the disk of Recto is full: nothing was kept, try again later", Err: err}
	}
	return err
}

// put takes a file under its name. The caller holds the lock.
func (t *tray) put(name string, p *paper) error {
	base := called(name)
	switch {
	case p.size == 0: // many devices try first whether they may write
		p.drop()
	case t.s.site.Deliver.Temporary(base):
		waiting := 0
		for _, other := range t.files {
			if other.spool != nil {
				waiting++
			}
		}
		if waiting >= mostUnfinished {
			return t.s.refused(t.w, t.who, base, doc.Errorf(doc.TooLarge, "too many files that are not finished: give them their final names first"))
		}
	case t.describes(name, p):
		t.s.site.Logger.Info("a file that describes a scan was not taken", "way", t.w.name, "station", t.who.Name)
		p.drop()
	default:
		if why := t.s.site.Deliver.Unfinished(p.spool, p.size); why != "" {
			return t.s.refused(t.w, t.who, base, doc.Errorf(doc.Invalid, "the file is not whole (%s): send it again", why))
		}
		if err := t.s.site.Deliver.Foreign(p.spool, p.size); err != nil {
			return t.s.refused(t.w, t.who, base, err)
		}
		to := t.placeOf(path.Dir(strings.ReplaceAll(name, `\`, "/"))) // as people type it who know Windows
		if _, err := t.s.take(t.ctx, t.w, t.who, io.NewSectionReader(p.spool, 0, p.size), doc.Delivery{Name: base, Channel: "station", Type: to.kind, Priority: to.priority}); err != nil {
			return err
		}
		p.drop()
	}
	if len(t.files) >= mostSeen {
		t.forget()
	}
	t.files[name] = p
	return nil
}

// forget drops what was delivered from the view.
func (t *tray) forget() {
	for name, p := range t.files {
		if p.spool == nil {
			delete(t.files, name)
		}
	}
}

// placeOf gives what a folder asks for: the first part of its path that says something does.
func (t *tray) placeOf(dir string) place {
	for part := range strings.SplitSeq(connect.Legible(dir), "/") {
		if p, err := t.s.placeOf(t.ctx, part); err == nil && p != (place{}) {
			return p
		}
	}
	return place{}
}

// describes says whether a file only tells of a scan that was delivered before it under the same name: some devices
// write one beside each scan. An invoice in XML is a document.
func (t *tray) describes(name string, p *paper) bool {
	ending := path.Ext(name)
	if !slices.Contains([]string{".xml", ".txt", ".csv", ".hps"}, strings.ToLower(ending)) || p.size > 1<<20 {
		return false
	}
	beside := false
	for _, scan := range []string{".pdf", ".tif", ".tiff", ".jpg", ".jpeg", ".PDF", ".TIF", ".JPG"} {
		scan = strings.TrimSuffix(name, ending) + scan
		other := t.files[scan]
		beside = beside || other != nil && other.spool == nil || t.s.latest.find(func(a Arrival) bool { // some connect anew for each file
			return a.Key == t.who.ID && a.Document != "" && a.Name == called(scan) && time.Since(a.At) < together
		}) != nil
	}
	if !beside {
		return false
	}
	text := make([]byte, p.size) // an invoice may begin with pages of comments
	if _, err := io.ReadFull(io.NewSectionReader(p.spool, 0, p.size), text); err != nil {
		return false
	}
	text = bytes.ReplaceAll(text, []byte{0}, nil) // of UTF-16
	return !bytes.Contains(text, []byte("CrossIndustry")) && !bytes.Contains(text, []byte("oasis:names:specification:ubl"))
}

// mkdir notes a folder, whose name may look like that of a file: 25.12.2026.
func (t *tray) mkdir(name string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if len(t.made) >= mostFolders {
		clear(t.made)
	}
	t.made[path.Clean("/"+name)] = true
}

// rename gives a file its final name, which is how many devices say that it is finished.
func (t *tray) rename(from, to string) error {
	from, to = path.Clean("/"+from), path.Clean("/"+to)
	t.mu.Lock()
	defer t.mu.Unlock()
	p := t.files[from]
	if p == nil {
		return fs.ErrNotExist
	}
	delete(t.files, from)
	if p.spool == nil {
		t.files[to] = p
		return nil
	}
	defer t.line.begin()()
	if err := t.put(to, p); err != nil {
		t.files[from] = p // it can be tried again
		return err
	}
	return nil
}

// remove takes a file out of the view. A document that was delivered stays.
func (t *tray) remove(name string) error {
	name = path.Clean("/" + name)
	t.mu.Lock()
	defer t.mu.Unlock()
	p := t.files[name]
	if p == nil {
		return fs.ErrNotExist
	}
	p.drop()
	delete(t.files, name)
	return nil
}

// stat gives a file, or a folder. Names without an ending are folders: devices look whether theirs is there.
func (t *tray) stat(name string) (fs.FileInfo, error) {
	name = path.Clean("/" + name)
	t.mu.Lock()
	defer t.mu.Unlock()
	if p := t.files[name]; p != nil {
		return entry{path.Base(name), p.size, p.at, false}, nil
	}
	if strings.Contains(path.Base(name), ".") && !t.made[name] {
		return nil, fs.ErrNotExist
	}
	return entry{path.Base(name), 0, time.Now(), true}, nil
}

// list gives what is in a folder; in the first one, also a folder for each document type.
func (t *tray) list(dir string) (out []fs.FileInfo) {
	dir = path.Clean("/" + dir)
	if dir == "/" {
		types, _ := t.s.site.Types(t.ctx) // while they cannot be listed, files can be delivered all the same
		for _, kind := range types {
			out = append(out, entry{kind.Name, 0, time.Now(), true})
		}
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	for name, p := range t.files {
		if path.Dir(name) == dir {
			out = append(out, entry{path.Base(name), p.size, p.at, false})
		}
	}
	slices.SortFunc(out, func(a, b fs.FileInfo) int { return strings.Compare(a.Name(), b.Name()) })
	return out
}

// entry is a file or folder as devices see it.
type entry struct {
	name string
	size int64
	at   time.Time
	dir  bool
}

func (e entry) Name() string       { return e.name }
func (e entry) Size() int64        { return e.size }
func (e entry) ModTime() time.Time { return e.at }
func (e entry) IsDir() bool        { return e.dir }
func (e entry) Sys() any           { return nil }

// Mode implements fs.FileInfo.
func (e entry) Mode() fs.FileMode {
	if e.dir {
		return fs.ModeDir | 0o755
	}
	return 0o644
}

// incoming is a file that is being written.
type incoming struct {
	tray *tray
	name string
	done func()

	mu            sync.Mutex
	file          connect.Spool
	at            int64 // where Write goes on
	size, written int64
	room          int64 // bytes until the disk is asked again
	dropped       int64 // bytes that came after err
	err           error // why nothing of it is kept
}

// WriteAt implements io.WriterAt.
func (f *incoming) WriteAt(b []byte, at int64) (int, error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.write(b, at)
}

func (f *incoming) write(b []byte, at int64) (int, error) {
	most := f.tray.s.site.Deliver.MaxBytes
	switch n := int64(len(b)); {
	case f.err != nil:
		return 0, f.err
	case at < 0 || at+n > most:
		f.err = doc.Errorf(doc.TooLarge, "the file is larger than %d MB, the limit of this server", most>>20)
		return 0, f.err
	case f.room < n:
		room, err := f.tray.s.site.Deliver.Room()
		if err == nil && room < n {
			f.err = full(syscall.ENOSPC)
			return 0, f.err
		}
		f.room = max(n, min(room, roomStep))
	}
	n, err := f.file.WriteAt(b, at)
	f.written, f.room, f.size = f.written+int64(n), f.room-int64(n), max(f.size, at+int64(n))
	if err != nil {
		f.err = full(err)
	}
	return n, f.err
}

// TransferError is told by the libraries that the file is not whole.
func (f *incoming) TransferError(err error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.err == nil {
		f.err = err
	}
}

// Close delivers the file. Only then is the device told that it arrived.
func (f *incoming) Close() error {
	defer f.done()
	f.mu.Lock()
	defer f.mu.Unlock()
	t := f.tray
	if f.err == nil && f.written < f.size {
		f.err = doc.Errorf(doc.Invalid, "the file is not whole (parts of it were not sent): send it again from its beginning")
	}
	if f.err != nil {
		_ = f.file.Close() // it has no name: nothing is left of it
		return t.s.refused(t.w, t.who, called(f.name), f.err)
	}
	p := &paper{size: f.size, at: time.Now(), spool: f.file}
	t.mu.Lock()
	defer t.mu.Unlock()
	if old := t.files[f.name]; old != nil {
		old.drop()
	}
	if err := t.put(f.name, p); err != nil {
		p.drop()
		return err
	}
	return nil
}
