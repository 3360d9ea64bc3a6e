package scanner

import (
	"context"
	"crypto/rand"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// tray holds the pages that one user has scanned but not yet submitted.
type tray struct {
	mu sync.Mutex
	// used is the time of the last activity.
	used        time.Time
	pages       []*scannedPage
	preview     *scannedPage // the last preview
	lastOptions scanOptions  // options of the last scan
	device      string       // scanner of the last scan

	// fronts are the IDs, in order, of the last pages from the feeder, whose back sides may be scanned next.
	fronts []string
	backs  int    // back sides received
	uneven [2]int // counts of fronts and backs, if they differed

	stop        context.CancelFunc // cancels the running pass; nil if idle
	interrupted bool               // the last pass ended early; the next one continues the stack
	lastErr     error              // why the last pass ended early
	sent        doc.Receipt        // receipt of the last submission

	lost  int             // pages that were discarded by a restart or by expiry, until the user has dismissed that
	store func(count int) // persists how many pages the user would miss after a restart
}

// persistCount stores the number of pages in the tray, and of those that it has lost. The caller must hold t.mu.
func (t *tray) persistCount() { t.store(t.lost + len(t.pages)) }

// dismissLoss ends the warning about lost pages.
func (t *tray) dismissLoss() {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.lost = 0
	t.persistCount()
}

// scanPass specifies where the pages from one run of the scanner are inserted among the pages that the user has
// already scanned.
type scanPass struct {
	replace string // ID of the page that the first new page replaces
	after   string // ID of the page to insert after; empty to append
	back    bool   // the pages are the back sides of the previous run, and arrive in reverse order
}

// beginPass records that the user has started a scan. stop cancels that scan, device is the scanner's name, and
// opts holds the scan's options. pass specifies where the new pages are to be inserted. It fails if a scan is
// already running, or if pass refers to a page that the user does not have.
func (t *tray) beginPass(stop context.CancelFunc, device string, opts scanOptions, pass *scanPass) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.stop != nil {
		return doc.Errorf(doc.Conflict, "a scan is still running: wait until it is over")
	}
	if pass.back && len(t.fronts) == 0 {
		return doc.Errorf(doc.Conflict, "scan the front sides first")
	}
	for _, id := range []string{pass.replace, pass.after} {
		if id != "" && t.indexOf(id) < 0 {
			return errPageNotFound
		}
	}
	if opts.From == sourceFeeder && *pass == (scanPass{}) && (!t.interrupted || t.backs > 0) {
		t.fronts, t.backs = nil, 0
	}
	t.stop, t.lastErr, t.uneven, t.sent, t.device = stop, nil, [2]int{}, doc.Receipt{}, device
	if !opts.preview {
		t.lastOptions = opts
	}
	return nil
}

var errPageNotFound = doc.Errorf(doc.NotFound, "this page is no longer there")

// endPass records that the user's running scan has finished. pass is the value that was given to beginPass.
// endedEarly is true if the scan stopped before its last page. err is the error to show to the user, or nil.
func (t *tray) endPass(pass *scanPass, endedEarly bool, err error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.stop()
	t.stop, t.interrupted, t.lastErr, t.used = nil, endedEarly, err, time.Now()
	if pass.back && !endedEarly {
		if t.backs != len(t.fronts) {
			t.uneven = [2]int{len(t.fronts), t.backs}
		}
		t.fronts, t.backs = nil, 0
	}
}

// insertPage adds the newly scanned page s to the user's unsubmitted pages. p specifies the position. If the scan
// options o are for a preview, s becomes the preview image instead.
func (t *tray) insertPage(s *scannedPage, o scanOptions, p *scanPass) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.used = time.Now()
	s.ID, s.back = strings.ToLower(rand.Text()), p.back
	if o.preview {
		t.preview.discard()
		t.preview = s
		return
	}
	t.preview.discard() // a stale preview would be shown above the pages
	t.preview = nil
	at := len(t.pages)
	switch {
	case p.replace != "":
		if old := t.indexOf(p.replace); old >= 0 {
			t.pages[old].discard()
			t.pages[old] = s
			if front := slices.Index(t.fronts, p.replace); front >= 0 {
				t.fronts[front] = s.ID
			}
			p.replace, p.after = "", s.ID
			return
		}
	case p.back && len(t.fronts) > 0: // the stack was flipped, so the last sheet comes first
		t.backs++
		at = t.indexOf(t.fronts[max(0, len(t.fronts)-t.backs)]) + 1
	case p.after != "":
		at = t.indexOf(p.after) + 1
		if front := slices.Index(t.fronts, p.after); front >= 0 && t.awaitsBack(front) && o.From != sourceDuplex {
			t.fronts = slices.Insert(t.fronts, front+1, s.ID) // a missed sheet, whose back comes with the others
		}
		p.after = s.ID
	case o.From == sourceFeeder:
		t.fronts = append(t.fronts, s.ID)
	}
	t.pages = slices.Insert(t.pages, at, s)
	t.persistCount()
}

// awaitsBack reports whether the back of t.fronts[i] has not been received. The caller must hold t.mu.
func (t *tray) awaitsBack(i int) bool { return i < len(t.fronts)-t.backs }

// indexOf returns the index of the page with the given ID, or -1. The caller must hold t.mu.
func (t *tray) indexOf(id string) int {
	return slices.IndexFunc(t.pages, func(s *scannedPage) bool { return s.ID == id })
}

// size returns the total size of the tray's pages in bytes.
func (t *tray) size() (total int64) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, s := range t.pages {
		total += s.size
	}
	return total
}

// pageByID returns the page or preview with the given ID.
func (t *tray) pageByID(id string) (*scannedPage, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.preview != nil && t.preview.ID == id {
		return t.preview, nil
	}
	if n := t.indexOf(id); n >= 0 {
		return t.pages[n], nil
	}
	return nil, errPageNotFound
}

// editPage removes or reorders the scanned page with the given ID. If action is "remove", the page is deleted. Any
// other action moves the page one place towards the front.
func (t *tray) editPage(id, action string) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.used = time.Now()
	n := t.indexOf(id)
	switch {
	case n < 0:
		return errPageNotFound
	case action == "remove":
		t.pages[n].discard()
		t.pages = slices.Delete(t.pages, n, n+1)
		if front := slices.Index(t.fronts, id); front >= 0 {
			if !t.awaitsBack(front) {
				t.backs--
			}
			t.fronts = slices.Delete(t.fronts, front, front+1)
		}
		t.persistCount()
	case n > 0:
		if front := slices.Index(t.fronts, id); front > 0 && t.fronts[front-1] == t.pages[n-1].ID && t.awaitsBack(front) {
			t.fronts[front-1], t.fronts[front] = t.fronts[front], t.fronts[front-1]
		}
		t.pages[n-1], t.pages[n] = t.pages[n], t.pages[n-1]
	}
	return nil
}

// takePages removes and returns all pages for submission. It fails if a scan is running or the tray is empty.
func (t *tray) takePages() ([]*scannedPage, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	switch {
	case t.stop != nil:
		return nil, doc.Errorf(doc.Conflict, "a scan is still running: wait until it is over")
	case len(t.pages) == 0:
		return nil, doc.Errorf(doc.Invalid, "there are no pages to send")
	}
	all := t.pages
	t.pages, t.used = nil, time.Now()
	return all, nil
}

// finishSubmit cleans up after an attempt to submit scanned pages as a document. pages is the result of takePages,
// and receipt and err are the attempt's outcome. On success the pages are discarded. On failure they are put back
// among the user's unsubmitted pages.
func (t *tray) finishSubmit(pages []*scannedPage, receipt doc.Receipt, err error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if err != nil {
		t.pages = append(pages, t.pages...)
		return
	}
	for _, s := range pages {
		s.discard()
	}
	t.preview.discard()
	t.preview, t.fronts, t.backs, t.sent, t.lost = nil, nil, 0, receipt, 0
	t.persistCount()
}

// cancelScan cancels a running scan. Pages already received are kept.
func (t *tray) cancelScan() {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.stop != nil {
		t.stop()
	}
}

// clear discards all pages at the user's request.
func (t *tray) clear() {
	t.abandon()
	t.dismissLoss()
}

// abandon cancels a running scan and discards all pages and the preview. Their stored count remains, so that the user's
// next tray reports the loss.
func (t *tray) abandon() {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.stop != nil {
		t.stop()
	}
	for _, s := range append(t.pages, t.preview) {
		s.discard()
	}
	t.pages, t.preview, t.fronts, t.backs, t.lastErr = nil, nil, nil, 0, nil
}

// discard closes the page's unlinked spool file, which deletes it. s may be nil.
func (s *scannedPage) discard() {
	if s != nil {
		_ = s.file.Close()
	}
}
