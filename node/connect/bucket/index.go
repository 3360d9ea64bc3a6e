package bucket

import (
	"encoding/json"
	"fmt"
	"strings"
	"sync"
	"time"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
)

// objectIndex is this node's record of the objects that were imported. The first letter of a key gives its kind:
//
//	o place key            the objectRecord of an object
//	d document place key   the objects that a document was imported from
//	w place key            the time since which an object has pending work
type objectIndex struct {
	notes connect.LocalStore
	mu    *sync.Mutex // serialises read-modify-write of a record
}

// objectRecord is the import state of one object.
type objectRecord struct {
	Mark    string `json:"m"` // identifies the content that was imported
	Version string `json:"v,omitempty"`
	Doc     doc.ID `json:"d,omitempty"`
	Why     string `json:"w,omitempty"` // why the object can never be imported
	Told    string `json:"t,omitempty"` // identifies the result last written for it
	Result  string `json:"r,omitempty"` // where that result was written
	Owed    bool   `json:"o,omitempty"` // the action after writing the result is still pending
	Gone    bool   `json:"g,omitempty"` // it was moved or removed as configured
	Moved   string `json:"n,omitempty"` // its name after the move

	At time.Time `json:"at"` // when it was imported
}

const nul = "\x00"

// objectRecordKey returns the index key of an object's record.
func objectRecordKey(place, key string) string { return "o" + nul + place + nul + key }

// pendingKey returns the index key that marks an object as having pending work.
func pendingKey(place, key string) string { return "w" + nul + place + nul + key }

// documentLinkKey returns the index key that links a document to an object it was imported from.
func documentLinkKey(id doc.ID, place, key string) string {
	return "d" + nul + string(id) + nul + place + nul + key
}

// getRecords returns the record of each object, or the zero record for an object that is new.
func (b objectIndex) getRecords(place string, objects []Object) ([]objectRecord, error) {
	keys := make([]string, len(objects))
	for i, o := range objects {
		keys[i] = objectRecordKey(place, o.Key)
	}
	raw, err := b.notes.Get(keys...)
	if err != nil {
		return nil, err
	}
	out := make([]objectRecord, len(objects))
	for i, r := range raw {
		if r != nil && json.Unmarshal(r, &out[i]) != nil {
			out[i] = objectRecord{} // corrupt, so the object is imported again
		}
	}
	return out, nil
}

// getRecord returns the record of one object, or the zero record if the object is new.
func (b objectIndex) getRecord(place, key string) (objectRecord, error) {
	e, err := b.getRecords(place, []Object{{Key: key}})
	if err != nil {
		return objectRecord{}, err
	}
	return e[0], nil
}

// putRecord stores an object's record and sets or clears its pending mark according to due.
func (b objectIndex) putRecord(place, key string, e objectRecord, due bool) error {
	raw, err := json.Marshal(e)
	if err != nil {
		return fmt.Errorf("note an object: %w", err)
	}
	notes := map[string][]byte{objectRecordKey(place, key): raw, pendingKey(place, key): nil}
	if e.Doc != "" {
		notes[documentLinkKey(e.Doc, place, key)] = []byte{1}
	}
	if due {
		notes[pendingKey(place, key)] = nowTimestamp()
	}
	return b.notes.Put(notes)
}

// nowTimestamp returns the current UTC time in RFC 3339 format.
func nowTimestamp() []byte { return []byte(time.Now().UTC().Format(time.RFC3339)) }

// recordImport records that an object was imported, unless that is already recorded or newer content was imported
// since. If due is set, it also marks the object as pending, because a result may need to be written.
func (b objectIndex) recordImport(place, key string, e objectRecord, due bool) error {
	b.mu.Lock()
	defer b.mu.Unlock()
	old, err := b.getRecord(place, key)
	switch {
	case err != nil:
		return err
	case old.Mark == e.Mark && old.Doc == e.Doc:
		if !due {
			return nil
		}
		e = old
	case old.At.After(e.At):
		return nil
	}
	return b.putRecord(place, key, e, due && e.Doc != "")
}

// markDocumentPending marks as pending the objects that the document id was imported from, and returns the set of
// their buckets.
func (b objectIndex) markDocumentPending(id doc.ID) (map[string]bool, error) {
	prefix := "d" + nul + string(id) + nul
	found, err := b.notes.After(prefix, "", 1000)
	if err != nil || len(found) == 0 {
		return nil, err
	}
	places, due := map[string]bool{}, map[string][]byte{}
	for _, k := range found {
		place, key, _ := strings.Cut(strings.TrimPrefix(k, prefix), nul)
		places[place], due[pendingKey(place, key)] = true, nowTimestamp()
	}
	return places, b.notes.Put(due)
}

// listPending returns, in order, up to n keys of pending objects that have the prefix and sort after the key
// after.
func (b objectIndex) listPending(place, prefix, after string, n int) ([]string, error) {
	if after != "" {
		after = pendingKey(place, after)
	}
	found, err := b.notes.After(pendingKey(place, prefix), after, n)
	for i, k := range found {
		found[i] = strings.TrimPrefix(k, pendingKey(place, ""))
	}
	return found, err
}

// recordProgress stores the updated record e of an object, unless other content has replaced the object. The
// object stays pending if e.Owed is set.
func (b objectIndex) recordProgress(place, key string, e objectRecord) error {
	b.mu.Lock()
	defer b.mu.Unlock()
	now, err := b.getRecord(place, key)
	if err != nil {
		return err
	}
	if now.Mark != e.Mark || now.Doc != e.Doc {
		return nil
	}
	return b.putRecord(place, key, e, e.Owed)
}

// clearPending removes an object's pending mark.
func (b objectIndex) clearPending(place, key string) error {
	return b.notes.Put(map[string][]byte{pendingKey(place, key): nil})
}

// pendingFor returns how long an object has been pending, or 0 if it is not.
func (b objectIndex) pendingFor(place, key string) time.Duration {
	raw, err := b.notes.Get(pendingKey(place, key))
	if err != nil || raw[0] == nil {
		return 0
	}
	at, err := time.Parse(time.RFC3339, string(raw[0]))
	if err != nil {
		return time.Hour
	}
	return time.Since(at)
}

// pruneRecords deletes the records of objects that were imported before the given time and no longer exist, so
// that a busy bucket does not fill the disk.
func (b objectIndex) pruneRecords(place, prefix string, there func(key string) bool, before time.Time) error {
	b.mu.Lock()
	defer b.mu.Unlock()
	for after := ""; ; {
		found, err := b.notes.After(objectRecordKey(place, prefix), after, 1000)
		if err != nil || len(found) == 0 {
			return err
		}
		after = found[len(found)-1]
		var gone []Object
		for _, k := range found {
			if key := strings.TrimPrefix(k, objectRecordKey(place, "")); !there(key) {
				gone = append(gone, Object{Key: key})
			}
		}
		known, err := b.getRecords(place, gone)
		if err != nil {
			return err
		}
		drop := map[string][]byte{}
		for i, e := range known {
			if key := gone[i].Key; e.At.Before(before) {
				drop[objectRecordKey(place, key)], drop[documentLinkKey(e.Doc, place, key)], drop[pendingKey(place, key)] = nil, nil, nil
			}
		}
		if err := b.notes.Put(drop); err != nil {
			return err
		}
	}
}
