package duplicates

import (
	"maps"
	"slices"
	"sync"

	"github.com/recto-edge/recto/node/doc"
)

// noticeIndex finds the notices that mention an invoice number, so that a new invoice causes no search through all
// notices. It is safe for concurrent use, and its zero value is empty.
type noticeIndex struct {
	mu       sync.Mutex
	numbers  map[doc.ID][]string // the number keys that each notice mentions
	byNumber map[string][]doc.ID
	// due holds the notices whose links must be checked, each with the revision that caused the check.
	due map[doc.ID]revisionRef
}

// revisionRef names a revision of a document.
type revisionRef struct {
	id       doc.ID
	revision uint64
}

// isOpenOrDone reports whether r is a document of the given type that is in review or done.
func isOpenOrDone(r doc.Record, typeName string) bool {
	return r.Result != nil && r.Result.Type == typeName && (r.State == doc.StateDone || r.State == doc.StateReview)
}

// observe updates the index with the revision r, and reports whether a notice became due.
func (x *noticeIndex) observe(r doc.Record) bool {
	x.mu.Lock()
	defer x.mu.Unlock()
	x.forget(r.ID)
	return x.add(r)
}

// restore adds a notice that a scan found, unless observe has added a revision of it, which may be newer.
func (x *noticeIndex) restore(r doc.Record) {
	x.mu.Lock()
	defer x.mu.Unlock()
	if _, known := x.numbers[r.ID]; !known {
		x.add(r)
	}
}

// forget removes notice id. The caller holds x.mu.
func (x *noticeIndex) forget(id doc.ID) {
	for _, key := range x.numbers[id] {
		if x.byNumber[key] = slices.DeleteFunc(x.byNumber[key], func(other doc.ID) bool { return other == id }); len(x.byNumber[key]) == 0 {
			delete(x.byNumber, key)
		}
	}
	delete(x.numbers, id)
}

// add indexes r if it is a notice, and reports whether r makes a notice due. The caller holds x.mu.
func (x *noticeIndex) add(r doc.Record) bool {
	if x.due == nil {
		x.numbers, x.byNumber, x.due = map[doc.ID][]string{}, map[string][]doc.ID{}, map[doc.ID]revisionRef{}
	}
	var due []doc.ID
	switch {
	case isOpenOrDone(r, doc.TypeBooked):
		due = x.byNumber[doc.NumberKey(r.Result.Facts().Number)]
	case isOpenOrDone(r, doc.TypeNotice):
		for _, number := range r.Result.Values(fieldAbout) {
			if key := doc.NumberKey(number); key != "" {
				x.numbers[r.ID], x.byNumber[key] = append(x.numbers[r.ID], key), append(x.byNumber[key], r.ID)
				due = []doc.ID{r.ID} // its invoice may have been processed at the same time
			}
		}
	}
	for _, id := range due {
		x.due[id] = revisionRef{r.ID, r.Revision}
	}
	return len(due) > 0
}

// dueNotices returns the notices whose links must be checked, each with the revision that caused the check.
func (x *noticeIndex) dueNotices() map[doc.ID]revisionRef {
	x.mu.Lock()
	defer x.mu.Unlock()
	return maps.Clone(x.due)
}

// markChecked records that notice id was checked for cause. The notice stays due if it has a newer cause.
func (x *noticeIndex) markChecked(id doc.ID, cause revisionRef) {
	x.mu.Lock()
	defer x.mu.Unlock()
	if x.due[id] == cause {
		delete(x.due, id)
	}
}
