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
	maxTempFiles   = 100         // files per connection awaiting their final name
	maxListedFiles = 10_000      // files visible to a device
	maxFolders     = 100         // folders created by a device
	sidecarWindow  = time.Minute // between a scan and its metadata file
	diskCheckBytes = 16 << 20    // bytes between checks of free disk space
)

// uploadFS is the virtual file system of one SFTP or FTP session. It shows folders, which may be named after
// document types, and the files uploaded in this session. A file is submitted as a document when it is closed or,
// if it has a temporary name, when it is renamed.
type uploadFS struct {
	s   *Stations
	w   *protocolServer
	ctx context.Context
	// who is the signed-in device, and line is its connection.
	who  auth.Principal
	line *deviceConn

	mu      sync.Mutex
	files   map[string]*uploadedFile
	folders map[string]bool // created by the device
}

// uploadedFile is a file in an uploadFS.
type uploadedFile struct {
	size  int64
	at    time.Time
	spool connect.Spool // nil if submitted or empty
}

// discard closes and thereby deletes the file's spool, if it has one.
func (p *uploadedFile) discard() {
	if p.spool != nil {
		_ = p.spool.Close() // the file is unlinked, so closing deletes it
		p.spool = nil
	}
}

// newUploadFS returns an empty virtual file system for the SFTP or FTP session of a signed-in device on conn.
func (s *Stations) newUploadFS(ctx context.Context, w *protocolServer, principal auth.Principal, conn *deviceConn) *uploadFS {
	return &uploadFS{s: s, w: w, ctx: ctx, who: principal, line: conn, files: map[string]*uploadedFile{}, folders: map[string]bool{}}
}

var errTempName = &doc.Error{Code: doc.Invalid, Message: "the file still has a temporary name and was not imported: give it a name such as scan.pdf"}

// closeSession cleans up at the end of an FTP or SFTP session. Files that still have a temporary name were never
// submitted, and are deleted. They are recorded as refused uploads, because the device itself received no error.
func (t *uploadFS) closeSession() {
	t.mu.Lock()
	defer t.mu.Unlock()
	for name, p := range t.files {
		base := displayName(name)
		if isOfMacOS := base == ".DS_Store" || strings.HasPrefix(base, "._"); p.spool != nil && !isOfMacOS {
			_ = t.s.recordRefusal(t.w, t.who, base, errTempName)
		}
		p.discard()
	}
	clear(t.files)
}

// create starts the upload of the named file. If resume is set and an unsubmitted file of that name exists, it
// continues that file.
func (t *uploadFS) create(name string, resume bool) (*upload, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	f := &upload{tray: t, name: path.Clean("/" + name), done: t.line.beginTransfer()}
	if p := t.files[f.name]; resume && p != nil && p.spool != nil {
		f.file, f.size, f.written = p.spool, p.size, p.size
		f.offset = f.size
		delete(t.files, f.name)
		return f, nil
	}
	free, err := t.s.site.Deliver.Room()
	if err == nil && free <= 0 {
		err = syscall.ENOSPC
	}
	var file connect.Spool
	if err == nil {
		file, err = t.s.site.Deliver.Spool()
	}
	if err != nil {
		f.done()
		return nil, t.s.recordRefusal(t.w, t.who, displayName(name), mapDiskFull(err))
	}
	f.file = file
	return f, nil
}

// displayName returns the base name of a path in readable form.
func displayName(name string) string { return connect.ToUTF8(path.Base(name)) }

// mapDiskFull returns a doc.Full error if err means that disk space or quota is exhausted, and err otherwise.
func mapDiskFull(err error) error {
	if errors.Is(err, syscall.ENOSPC) || errors.Is(err, syscall.EDQUOT) {
		return &doc.Error{Code: doc.Full, Message: "Recto's disk is full: nothing was stored, try again later", Err: err}
	}
	return err
}

// commitFile handles a file that a device has finished uploading: it submits the file p as a document and lists it
// under name. Three kinds of file are listed but not submitted. These are empty files, files with a temporary
// name, which wait to be renamed, and metadata files that accompany a scan. The caller must hold t.mu.
func (t *uploadFS) commitFile(name string, p *uploadedFile) error {
	base := displayName(name)
	switch {
	case p.size == 0: // many devices test write access with an empty file
		p.discard()
	case t.s.site.Deliver.Temporary(base):
		waiting := 0
		for _, other := range t.files {
			if other.spool != nil {
				waiting++
			}
		}
		if waiting >= maxTempFiles {
			return t.s.recordRefusal(t.w, t.who, base, doc.Errorf(doc.TooLarge, "too many unfinished files: give them their final names first"))
		}
	case t.isSidecar(name, p):
		t.s.site.Logger.Info("scan metadata file ignored", "way", t.w.name, "station", t.who.Name)
		p.discard()
	default:
		if missing := t.s.site.Deliver.Unfinished(p.spool, p.size); missing != "" {
			return t.s.recordRefusal(t.w, t.who, base, doc.Errorf(doc.Invalid, "the file is incomplete (%s): send it again", missing))
		}
		if err := t.s.site.Deliver.Foreign(p.spool, p.size); err != nil {
			return t.s.recordRefusal(t.w, t.who, base, err)
		}
		to := t.targetOf(path.Dir(strings.ReplaceAll(name, `\`, "/"))) // accept Windows path separators
		if _, err := t.s.submitFile(t.ctx, t.w, t.who, io.NewSectionReader(p.spool, 0, p.size), doc.Delivery{Name: base, Channel: "station", Type: to.kind, Priority: to.priority}); err != nil {
			return err
		}
		p.discard()
	}
	if len(t.files) >= maxListedFiles {
		t.pruneSubmitted()
	}
	t.files[name] = p
	return nil
}

// pruneSubmitted removes the submitted files from the listing. The caller must hold t.mu.
func (t *uploadFS) pruneSubmitted() {
	for name, p := range t.files {
		if p.spool == nil {
			delete(t.files, name)
		}
	}
}

// targetOf returns the document type and priority that the upload folder dir selects, such as the type invoice for
// "/invoices". The first path element that names a type or a priority decides. If none does, the result is the
// zero value.
func (t *uploadFS) targetOf(dir string) deliveryTarget {
	for part := range strings.SplitSeq(connect.ToUTF8(dir), "/") {
		if p, err := t.s.parseTarget(t.ctx, part); err == nil && p != (deliveryTarget{}) {
			return p
		}
	}
	return deliveryTarget{}
}

// isSidecar reports whether the uploaded file p, called name, only holds metadata about a scan. Some devices
// upload such a file after the scan, for example scan1.xml after scan1.pdf. An XML e-invoice never counts as
// metadata.
func (t *uploadFS) isSidecar(name string, p *uploadedFile) bool {
	ext := path.Ext(name)
	if !slices.Contains([]string{".xml", ".txt", ".csv", ".hps"}, strings.ToLower(ext)) || p.size > 1<<20 {
		return false
	}
	hasScan := false
	for _, scan := range []string{".pdf", ".tif", ".tiff", ".jpg", ".jpeg", ".PDF", ".TIF", ".JPG"} {
		scan = strings.TrimSuffix(name, ext) + scan
		other := t.files[scan]
		hasScan = hasScan || other != nil && other.spool == nil || t.s.latest.find(func(a UploadAttempt) bool { // some devices reconnect for each file
			return a.Key == t.who.ID && a.Document != "" && a.Name == displayName(scan) && time.Since(a.At) < sidecarWindow
		}) != nil
	}
	if !hasScan {
		return false
	}
	text := make([]byte, p.size) // an invoice may begin with pages of comments
	if _, err := io.ReadFull(io.NewSectionReader(p.spool, 0, p.size), text); err != nil {
		return false
	}
	text = bytes.ReplaceAll(text, []byte{0}, nil) // crude UTF-16 decoding
	return !bytes.Contains(text, []byte("CrossIndustry")) && !bytes.Contains(text, []byte("oasis:names:specification:ubl"))
}

// mkdir records a folder, so that a name such as 25.12.2026 is not mistaken for a file.
func (t *uploadFS) mkdir(name string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if len(t.folders) >= maxFolders {
		clear(t.folders)
	}
	t.folders[path.Clean("/"+name)] = true
}

// rename renames an uploaded file. If the file has not been submitted as a document yet, it is submitted now. Many
// devices upload under a temporary name and rename the file when it is complete.
func (t *uploadFS) rename(from, to string) error {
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
	defer t.line.beginTransfer()()
	if err := t.commitFile(to, p); err != nil {
		t.files[from] = p // allow a retry
		return err
	}
	return nil
}

// remove deletes a file from the listing. A document that was already submitted is not affected.
func (t *uploadFS) remove(name string) error {
	name = path.Clean("/" + name)
	t.mu.Lock()
	defer t.mu.Unlock()
	p := t.files[name]
	if p == nil {
		return fs.ErrNotExist
	}
	p.discard()
	delete(t.files, name)
	return nil
}

// stat returns information about a file or folder. Any name without an extension is reported as a folder, because
// devices check that their target folder exists.
func (t *uploadFS) stat(name string) (fs.FileInfo, error) {
	name = path.Clean("/" + name)
	t.mu.Lock()
	defer t.mu.Unlock()
	if p := t.files[name]; p != nil {
		return virtualFileInfo{path.Base(name), p.size, p.at, false}, nil
	}
	if strings.Contains(path.Base(name), ".") && !t.folders[name] {
		return nil, fs.ErrNotExist
	}
	return virtualFileInfo{path.Base(name), 0, time.Now(), true}, nil
}

// list returns the files in dir. The root also lists one folder per document type.
func (t *uploadFS) list(dir string) (out []fs.FileInfo) {
	dir = path.Clean("/" + dir)
	if dir == "/" {
		types, _ := t.s.site.Types(t.ctx) // uploads still work if the types are unavailable
		for _, kind := range doc.EnabledTypes(types) {
			out = append(out, virtualFileInfo{kind.Name, 0, time.Now(), true})
		}
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	for name, p := range t.files {
		if path.Dir(name) == dir {
			out = append(out, virtualFileInfo{path.Base(name), p.size, p.at, false})
		}
	}
	slices.SortFunc(out, func(a, b fs.FileInfo) int { return strings.Compare(a.Name(), b.Name()) })
	return out
}

// virtualFileInfo implements fs.FileInfo for the files and folders of an uploadFS.
type virtualFileInfo struct {
	name string
	size int64
	at   time.Time
	dir  bool
}

func (e virtualFileInfo) Name() string       { return e.name }
func (e virtualFileInfo) Size() int64        { return e.size }
func (e virtualFileInfo) ModTime() time.Time { return e.at }
func (e virtualFileInfo) IsDir() bool        { return e.dir }
func (e virtualFileInfo) Sys() any           { return nil }

// Mode implements fs.FileInfo.
func (e virtualFileInfo) Mode() fs.FileMode {
	if e.dir {
		return fs.ModeDir | 0o755
	}
	return 0o644
}

// upload is a file that a device is currently writing to a spool.
type upload struct {
	// tray is the virtual file system that the file belongs to.
	tray *uploadFS
	name string
	// done marks the transfer as finished on the connection.
	done func()

	mu            sync.Mutex
	file          connect.Spool
	offset        int64 // offset of the next Write
	size, written int64
	room          int64 // bytes until the next disk space check
	dropped       int64 // bytes received after err
	err           error // why the upload will be discarded
}

// WriteAt implements io.WriterAt.
func (f *upload) WriteAt(b []byte, off int64) (int, error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.write(b, off)
}

// write writes b at offset off, enforcing the size limit and checking free disk space. After an error all further
// writes fail. The caller must hold f.mu.
func (f *upload) write(b []byte, off int64) (int, error) {
	limit := f.tray.s.site.Deliver.MaxBytes
	switch n := int64(len(b)); {
	case f.err != nil:
		return 0, f.err
	case off < 0 || off+n > limit:
		f.err = doc.Errorf(doc.TooLarge, "the file is larger than %d MB, the limit of this server", limit>>20)
		return 0, f.err
	case f.room < n:
		room, err := f.tray.s.site.Deliver.Room()
		if err == nil && room < n {
			f.err = mapDiskFull(syscall.ENOSPC)
			return 0, f.err
		}
		f.room = max(n, min(room, diskCheckBytes))
	}
	n, err := f.file.WriteAt(b, off)
	f.written, f.room, f.size = f.written+int64(n), f.room-int64(n), max(f.size, off+int64(n))
	if err != nil {
		f.err = mapDiskFull(err)
	}
	return n, f.err
}

// TransferError marks the upload as incomplete. The FTP and SFTP libraries call it when a transfer fails.
func (f *upload) TransferError(err error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.err == nil {
		f.err = err
	}
}

// Close submits the file. The device receives its acknowledgement only after Close returns.
func (f *upload) Close() error {
	defer f.done()
	f.mu.Lock()
	defer f.mu.Unlock()
	t := f.tray
	if f.err == nil && f.written < f.size {
		f.err = doc.Errorf(doc.Invalid, "the file is incomplete (parts of it were not sent): send it again from the beginning")
	}
	if f.err != nil {
		_ = f.file.Close() // the file is unlinked, so closing deletes it
		return t.s.recordRefusal(t.w, t.who, displayName(f.name), f.err)
	}
	p := &uploadedFile{size: f.size, at: time.Now(), spool: f.file}
	t.mu.Lock()
	defer t.mu.Unlock()
	if old := t.files[f.name]; old != nil {
		old.discard()
	}
	if err := t.commitFile(f.name, p); err != nil {
		p.discard()
		return err
	}
	return nil
}
