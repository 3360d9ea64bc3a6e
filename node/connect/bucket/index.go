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
func objectRecordKey(bucketURL, key string) string { return "o" + nul + bucketURL + nul + key }

// pendingKey returns the index key that marks an object as having pending work.
func pendingKey(bucketURL, key string) string { return "w" + nul + bucketURL + nul + key }

// documentLinkKey returns the index key that links a document to an object it was imported from.
func documentLinkKey(id doc.ID, bucketURL, key string) string {
	return "d" + nul + string(id) + nul + bucketURL + nul + key
}

// getRecords returns the import record of each object in a bucket, or the zero record for an object that is new.
func (b objectIndex) getRecords(bucketURL string, objects []Object) ([]objectRecord, error) {
	keys := make([]string, len(objects))
	for i, o := range objects {
		keys[i] = objectRecordKey(bucketURL, o.Key)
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

// getRecord returns the import record of one object in a bucket, or the zero record if the object is new.
func (b objectIndex) getRecord(bucketURL, key string) (objectRecord, error) {
	e, err := b.getRecords(bucketURL, []Object{{Key: key}})
	if err != nil {
		return objectRecord{}, err
	}
	return e[0], nil
}

// putRecord stores an object's import record. pending sets or clears the mark that the object's result must still
// be written back to the bucket.
func (b objectIndex) putRecord(bucketURL, key string, rec objectRecord, pending bool) error {
	raw, err := json.Marshal(rec)
	if err != nil {
		return fmt.Errorf("encode import record: %w", err)
	}
	notes := map[string][]byte{objectRecordKey(bucketURL, key): raw, pendingKey(bucketURL, key): nil}
	if rec.Doc != "" {
		notes[documentLinkKey(rec.Doc, bucketURL, key)] = []byte{1}
	}
	if pending {
		notes[pendingKey(bucketURL, key)] = nowTimestamp()
	}
	return b.notes.Put(notes)
}

// nowTimestamp returns the current UTC time in RFC 3339 format.
func nowTimestamp() []byte { return []byte(time.Now().UTC().Format(time.RFC3339)) }

// recordImport records that an object was imported, unless that is already recorded or newer content was imported
// since. If pending is set, it also marks the object for having its result written back to the bucket.
func (b objectIndex) recordImport(bucketURL, key string, rec objectRecord, pending bool) error {
	b.mu.Lock()
	defer b.mu.Unlock()
	old, err := b.getRecord(bucketURL, key)
	switch {
	case err != nil:
		return err
	case old.Mark == rec.Mark && old.Doc == rec.Doc:
		if !pending {
			return nil
		}
		rec = old
	case old.At.After(rec.At):
		return nil
	}
	return b.putRecord(bucketURL, key, rec, pending && rec.Doc != "")
}

// markDocumentPending marks the objects that the document id was imported from for having their result written
// back, and returns the set of their bucket URLs.
func (b objectIndex) markDocumentPending(id doc.ID) (map[string]bool, error) {
	prefix := "d" + nul + string(id) + nul
	found, err := b.notes.After(prefix, "", 1000)
	if err != nil || len(found) == 0 {
		return nil, err
	}
	bucketURLs, marks := map[string]bool{}, map[string][]byte{}
	for _, k := range found {
		bucketURL, key, _ := strings.Cut(strings.TrimPrefix(k, prefix), nul)
		bucketURLs[bucketURL], marks[pendingKey(bucketURL, key)] = true, nowTimestamp()
	}
	return bucketURLs, b.notes.Put(marks)
}

// listPending returns, in order, up to n keys of the objects in a bucket whose result must still be written back.
// Only keys that have the prefix and sort after the key after are returned.
func (b objectIndex) listPending(bucketURL, prefix, after string, n int) ([]string, error) {
	if after != "" {
		after = pendingKey(bucketURL, after)
	}
	found, err := b.notes.After(pendingKey(bucketURL, prefix), after, n)
	for i, k := range found {
		found[i] = strings.TrimPrefix(k, pendingKey(bucketURL, ""))
	}
	return found, err
}

// recordProgress stores an object's updated import record, unless other content has replaced the object. The
// object stays marked for write-back if rec.Owed is set.
func (b objectIndex) recordProgress(bucketURL, key string, rec objectRecord) error {
	b.mu.Lock()
	defer b.mu.Unlock()
	stored, err := b.getRecord(bucketURL, key)
	if err != nil {
		return err
	}
	if stored.Mark != rec.Mark || stored.Doc != rec.Doc {
		return nil
	}
	return b.putRecord(bucketURL, key, rec, rec.Owed)
}

// clearPending removes the mark that an object's result must still be written back to the bucket.
func (b objectIndex) clearPending(bucketURL, key string) error {
	return b.notes.Put(map[string][]byte{pendingKey(bucketURL, key): nil})
}

// pendingFor returns how long an object has been waiting for its result to be written back, or 0 if it is not
// waiting.
func (b objectIndex) pendingFor(bucketURL, key string) time.Duration {
	raw, err := b.notes.Get(pendingKey(bucketURL, key))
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
func (b objectIndex) pruneRecords(bucketURL, prefix string, exists func(key string) bool, before time.Time) error {
	b.mu.Lock()
	defer b.mu.Unlock()
	for after := ""; ; {
		found, err := b.notes.After(objectRecordKey(bucketURL, prefix), after, 1000)
		if err != nil || len(found) == 0 {
			return err
		}
		after = found[len(found)-1]
		var gone []Object
		for _, k := range found {
			if key := strings.TrimPrefix(k, objectRecordKey(bucketURL, "")); !exists(key) {
				gone = append(gone, Object{Key: key})
			}
		}
		records, err := b.getRecords(bucketURL, gone)
		if err != nil {
			return err
		}
		drop := map[string][]byte{}
		for i, e := range records {
			if key := gone[i].Key; e.At.Before(before) {
				drop[objectRecordKey(bucketURL, key)], drop[documentLinkKey(e.Doc, bucketURL, key)], drop[pendingKey(bucketURL, key)] = nil, nil, nil
			}
		}
		if err := b.notes.Put(drop); err != nil {
			return err
		}
	}
}
