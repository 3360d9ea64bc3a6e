package station

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/doc/lifecycle"
	"github.com/recto-edge/recto/node/doc/stack"
)

// ScanStatus is the processing status of a file that a station delivered today.
type ScanStatus struct {
	ID    doc.ID // empty if refused
	Name  string
	At    time.Time
	Pages int
	State string   // processing state as shown to the person scanning, such as scanArrived or scanFailed
	Why   []string // explanations for the person scanning
	// Stack counts the documents of a file that was split, or may have to be. It is set when the page is rendered.
	Stack *stack.Summary

	documents []doc.Record // of a stack
}

// Values of ScanStatus.State: simplified document states for the people who scan.
const (
	scanArrived       = "arrived"
	scanRead          = "read"
	scanRescan        = "again"    // must be scanned again
	scanNeedsPassword = "password" // the file is password-protected
	scanFailed        = "failed"   // some or all of it could not be read
	scanRefused       = "refused"  // the device received the reason
)

const (
	maxScansShown   = 60
	maxRecordsRead  = 600       // after so many, the list ends with the next scan, because the page reloads every few seconds
	maxListingDelay = time.Hour // a document may appear in lists this long after arrival
)

// todayIndex records which documents each scanner or copier has uploaded today. It is a cache: document lists omit
// the sender, so each document's record has to be fetched once to find it.
type todayIndex struct {
	mu sync.Mutex
	// day is the start of the indexed day. Documents received before upTo are already indexed.
	day, upTo time.Time
	// seen is the set of documents already indexed.
	seen      map[doc.ID]bool
	byStation map[string][]doc.ID // by the ID of the device's API key
}

// documentsOf returns the IDs of the documents that one scanner or copier uploaded today, oldest first. keyID is
// the ID of the device's API key. It first updates the index with the documents that arrived since the last call,
// which it reads through s.
func (t *todayIndex) documentsOf(ctx context.Context, s *Stations, keyID string, now time.Time) ([]doc.ID, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if day := time.Date(now.Year(), now.Month(), now.Day(), 0, 0, 0, 0, now.Location()); !day.Equal(t.day) {
		t.day, t.upTo, t.seen, t.byStation = day, day, map[doc.ID]bool{}, map[string][]doc.ID{}
	}
	var added []doc.ID // newest first, as listed
	from := map[doc.ID]string{}
	unscoped := accessscope.Unrestricted(ctx) // the index is shared by all users and never shown unfiltered
	for q := (doc.Query{Since: t.upTo, Limit: 500, CountTo: 1}); ; {
		list, err := s.site.Documents(unscoped, q)
		if err != nil {
			return nil, err
		}
		for _, d := range list.Documents {
			if _, fetched := from[d.ID]; fetched || t.seen[d.ID] {
				continue
			}
			rec, err := s.site.Document(unscoped, d.ID)
			if err != nil && doc.CodeOf(err) != doc.NotFound {
				return nil, err
			}
			added, from[d.ID] = append(added, d.ID), stationOf(rec)
		}
		if q.Cursor = list.Next; q.Cursor == "" {
			break
		}
	}
	for _, id := range slices.Backward(added) {
		t.seen[id] = true
		t.byStation[from[id]] = append(t.byStation[from[id]], id)
	}
	if late := now.Add(-maxListingDelay); late.After(t.day) {
		t.upTo = late
	}
	return slices.Clone(t.byStation[keyID]), nil
}

// stationOf returns the ID of the API key that delivered a document, or "" if no key did.
func stationOf(r doc.Record) string {
	key, ok := strings.CutPrefix(r.Sender, "key:")
	if !ok {
		return ""
	}
	key, _, _ = strings.Cut(key, "/")
	return key
}

// todaysScans returns the status of today's accepted and refused uploads by the device with the given API key ID,
// newest first.
func (s *Stations) todaysScans(ctx context.Context, keyID string) ([]ScanStatus, error) {
	now := time.Now()
	ids, err := s.today.documentsOf(ctx, s, keyID, now)
	if err != nil {
		return nil, err
	}
	var out []ScanStatus
	records := map[doc.ID]doc.Record{}
	get := func(id doc.ID) (r doc.Record, err error) {
		r, isLoaded := records[id]
		if !isLoaded {
			if r, err = s.site.Document(ctx, id); err == nil {
				records[id] = r
			}
		}
		return r, err
	}
	add := func(id doc.ID, at time.Time) error {
		p, isShown, err := describeScan(id, get)
		if isShown {
			p.At = cmp.Or(at, p.At)
			out = append(out, p)
		}
		return err
	}
	for _, a := range s.latest.all() {
		if a.Key != keyID || a.At.Local().Format(time.DateOnly) != now.Format(time.DateOnly) {
			continue
		}
		if a.Document == "" {
			out = append(out, ScanStatus{Name: a.Name, At: a.At, State: scanRefused, Why: []string{a.Refused}})
		} else if !slices.Contains(ids, a.Document) { // a duplicate of a file from an earlier day
			if err := add(a.Document, a.At); err != nil {
				return nil, err
			}
			ids = append(ids, a.Document)
		}
	}
	slices.Reverse(ids)
	earlier := len(out)
	for _, id := range ids {
		if slices.ContainsFunc(out, func(p ScanStatus) bool { return p.ID == id }) {
			continue
		}
		before := len(out)
		if err := add(id, time.Time{}); err != nil {
			return nil, err
		}
		if len(out) == earlier+maxScansShown || len(out) > before && len(records) > maxRecordsRead {
			break
		}
	}
	slices.SortStableFunc(out, func(a, b ScanStatus) int { return b.At.Compare(a.At) })
	return out[:min(len(out), maxScansShown)], nil
}

// describeScan returns the status of the document id, and reports whether it is shown. A stack is shown in place of its
// parts, except for those that the person who scanned them must attend to. A caller who may not see the whole stack gets
// only the parts that get finds.
func describeScan(id doc.ID, get stack.Getter) (p ScanStatus, isShown bool, err error) {
	rec, err := get(id)
	if doc.CodeOf(err) == doc.NotFound {
		return p, false, nil
	} else if err != nil {
		return p, false, err
	}
	if p, isShown = scanStatusOf(rec); !isShown {
		return p, false, nil
	}
	if rec.Channel == accessscope.BatchChannel && (p.State == scanRead || p.State == scanArrived) {
		if parent, err := get(rec.Parent); err == nil && stack.IsStack(parent) {
			return p, false, nil
		}
	}
	if stack.IsStack(rec) {
		p.documents, err = stack.Documents(rec, get)
	}
	if p.State == scanRead && slices.ContainsFunc(p.documents, func(r doc.Record) bool { return !r.State.Settled() }) {
		p.State = scanArrived
	}
	return p, err == nil, err
}

// scanStatusOf converts the record of an uploaded document to the status shown to the person who scanned it. It
// returns false if the document should not be shown. That applies to an erased document, and to a finished e-mail
// or archive, whose parts are shown instead.
func scanStatusOf(r doc.Record) (ScanStatus, bool) {
	p := ScanStatus{ID: r.ID, Name: r.Name, At: r.ReceivedAt, State: scanRead}
	if r.Result != nil {
		p.Pages = r.Result.Pages
	}
	switch {
	case lifecycle.IsErased(r), lifecycle.IsReplaced(r), lifecycle.IsContainer(r) && r.State == doc.StateDone && !stack.IsStack(r):
		return p, false
	case !r.State.Settled():
		p.State = scanArrived
	case r.Reason != nil && r.Reason.Detail == doc.DetailPassword:
		p.State, p.Why = scanNeedsPassword, []string{r.Reason.Message}
	case r.State == doc.StateFailed:
		p.State = scanFailed
		if r.Reason != nil {
			p.Why = []string{r.Reason.Message}
		}
	case r.State == doc.StateReview && r.Result != nil:
		for _, n := range r.Result.Notices() {
			if n.Again {
				p.State, p.Why = scanRescan, append(p.Why, n.Text)
			}
		}
		if lifecycle.IsContainer(r) { // an e-mail of which a part was skipped
			p.State, p.Why = scanFailed, slices.Clone(r.Result.Warnings)
		}
	}
	return p, true
}

// unlockDocument supplies the password for the password-protected document id, so that it can be processed. It
// fails unless the document was uploaded by the scanner or copier whose API key has the ID keyID. by identifies
// who entered the password.
func (s *Stations) unlockDocument(ctx context.Context, keyID string, id doc.ID, password, by string) error {
	if !id.Valid() || password == "" {
		return doc.Errorf(doc.Invalid, "enter the password of the file")
	}
	rec, err := s.site.Document(ctx, id)
	if err != nil {
		return err
	}
	if stationOf(rec) != keyID {
		return doc.Errorf(doc.NotFound, "there is no document %s", id)
	}
	return s.site.Unlock(ctx, id, password, by)
}
