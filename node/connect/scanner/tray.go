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

// tray is what one person has scanned and not sent yet.
type tray struct {
	mu     sync.Mutex
	used   time.Time
	sheets []*sheet
	look   *sheet // the last preview
	wanted order  // what was asked for last
	device string // and of which scanner

	// fronts are the sheets of the last stack in the feeder whose backs may come next, in their order.
	fronts []string
	backs  int    // that have come
	uneven [2]int // fronts and backs, when they were not as many

	stop    context.CancelFunc // of the pass under way; nil: there is none
	cut     bool               // the last pass ended early: the next one brings the rest of the same stack
	trouble error              // why
	sent    doc.Receipt        // what was sent last
}

// pass is one run of a scanner: where its pages go.
type pass struct {
	replace string // the first page takes the place of this one
	after   string // they go behind this one; empty: to the end
	back    bool   // they are the backs of the last pass, and come in the opposite order
}

// begin takes the tray for a pass.
func (t *tray) begin(stop context.CancelFunc, device string, o order, p *pass) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.stop != nil {
		return doc.Errorf(doc.Conflict, "a scan is still running: wait until it is over")
	}
	if p.back && len(t.fronts) == 0 {
		return doc.Errorf(doc.Conflict, "scan the front sides first")
	}
	for _, id := range []string{p.replace, p.after} {
		if id != "" && t.find(id) < 0 {
			return errNoSheet
		}
	}
	if o.From == feeder && *p == (pass{}) && (!t.cut || t.backs > 0) {
		t.fronts, t.backs = nil, 0
	}
	t.stop, t.trouble, t.uneven, t.sent, t.device = stop, nil, [2]int{}, doc.Receipt{}, device
	if !o.look {
		t.wanted = o
	}
	return nil
}

var errNoSheet = doc.Errorf(doc.NotFound, "this page is no longer there")

// end says that a pass is over, or was cut short.
func (t *tray) end(p *pass, cut bool, err error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.stop()
	t.stop, t.cut, t.trouble, t.used = nil, cut, err, time.Now()
	if p.back && !cut {
		if t.backs != len(t.fronts) {
			t.uneven = [2]int{len(t.fronts), t.backs}
		}
		t.fronts, t.backs = nil, 0
	}
}

// put takes a page that has arrived, to its place.
func (t *tray) put(s *sheet, o order, p *pass) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.used = time.Now()
	s.ID, s.back = strings.ToLower(rand.Text()), p.back
	if o.look {
		t.look.drop()
		t.look = s
		return
	}
	t.look.drop() // it would stand above the pages
	t.look = nil
	at := len(t.sheets)
	switch {
	case p.replace != "":
		if old := t.find(p.replace); old >= 0 {
			t.sheets[old].drop()
			t.sheets[old] = s
			if front := slices.Index(t.fronts, p.replace); front >= 0 {
				t.fronts[front] = s.ID
			}
			p.replace, p.after = "", s.ID
			return
		}
	case p.back && len(t.fronts) > 0: // the last sheet lies on top now
		t.backs++
		at = t.find(t.fronts[max(0, len(t.fronts)-t.backs)]) + 1
	case p.after != "":
		at = t.find(p.after) + 1
		p.after = s.ID
	case o.From == feeder:
		t.fronts = append(t.fronts, s.ID)
	}
	t.sheets = slices.Insert(t.sheets, at, s)
}

// find gives the place of a sheet; -1 when it is not there. The caller holds the lock.
func (t *tray) find(id string) int {
	return slices.IndexFunc(t.sheets, func(s *sheet) bool { return s.ID == id })
}

// size is that of all sheets.
func (t *tray) size() (all int64) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, s := range t.sheets {
		all += s.size
	}
	return all
}

// sheet gives one that is to be shown.
func (t *tray) sheet(id string) (*sheet, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.look != nil && t.look.ID == id {
		return t.look, nil
	}
	if n := t.find(id); n >= 0 {
		return t.sheets[n], nil
	}
	return nil, errNoSheet
}

// change does something with a sheet: remove it, or put it before the one in front of it.
func (t *tray) change(id, what string) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.used = time.Now()
	n := t.find(id)
	switch {
	case n < 0:
		return errNoSheet
	case what == "remove":
		t.sheets[n].drop()
		t.sheets = slices.Delete(t.sheets, n, n+1)
		t.fronts = slices.DeleteFunc(t.fronts, func(f string) bool { return f == id })
	case n > 0:
		t.sheets[n-1], t.sheets[n] = t.sheets[n], t.sheets[n-1]
	}
	return nil
}

// take empties the tray, to send what is in it.
func (t *tray) take() ([]*sheet, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	switch {
	case t.stop != nil:
		return nil, doc.Errorf(doc.Conflict, "a scan is still running: wait until it is over")
	case len(t.sheets) == 0:
		return nil, doc.Errorf(doc.Invalid, "there are no pages to send")
	}
	all := t.sheets
	t.sheets, t.used = nil, time.Now()
	return all, nil
}

// done says what became of the sheets that were taken: they come back when they could not be sent.
func (t *tray) done(all []*sheet, sent doc.Receipt, err error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if err != nil {
		t.sheets = append(all, t.sheets...)
		return
	}
	for _, s := range all {
		s.drop()
	}
	t.look.drop()
	t.look, t.fronts, t.backs, t.sent = nil, nil, 0, sent
}

// halt stops a scan that is running. Pages that arrived stay.
func (t *tray) halt() {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.stop != nil {
		t.stop()
	}
}

// clear drops everything, and stops a scan that is running.
func (t *tray) clear() {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.stop != nil {
		t.stop()
	}
	for _, s := range append(t.sheets, t.look) {
		s.drop()
	}
	t.sheets, t.look, t.fronts, t.backs, t.trouble = nil, nil, nil, 0, nil
}

// drop forgets a sheet. Its file has no name: nothing is left of it.
func (s *sheet) drop() {
	if s != nil {
		_ = s.file.Close()
	}
}
