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

// objectIndex is this node's key-value record of the bucket objects that were imported. It holds three kinds of
// entry, which the first letter of the entry's key distinguishes:
//
//   - o, bucket URL, object key: the object's import state, an objectRecord
//   - d, document ID, bucket URL, object key: links a document to an object that it was imported from
//   - w, bucket URL, object key: the time since which the object's result has waited to be written back
type objectIndex struct {
	notes connect.LocalStore
	mu    *sync.Mutex // serialises read-modify-write of a record
}

// objectRecord is the import state of one object.
type objectRecord struct {
	Mark    string `json:"m"` // ETag of the content that was imported
	Version string `json:"v,omitempty"`
	Doc     doc.ID `json:"d,omitempty"`
	Why     string `json:"w,omitempty"` // why the object can never be imported
	Told    string `json:"t,omitempty"` // revision numbers of the result that was last written back to the bucket
	Result  string `json:"r,omitempty"` // key of the object that holds that result
	Owed    bool   `json:"o,omitempty"` // the object still has to be tagged, moved or deleted
	Gone    bool   `json:"g,omitempty"` // the object was moved or deleted as configured
	Moved   string `json:"n,omitempty"` // the object's key after the move

	PDFs []writtenPDF `json:"p,omitempty"` // the result PDFs in the bucket

	At time.Time `json:"at"` // when it was imported
}

const nul = "\x00"

// objectRecordKey returns the index key of an object's record.
func objectRecordKey(bucketURL, key string) string { return "o" + nul + bucketURL + nul + key }

// pendingKey returns the key of the local index entry that marks a bucket object as waiting for its extraction
// result to be written back. bucketURL and key identify the object.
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

// nowTimestamp returns the current UTC time in RFC 3339 format, with nanoseconds so that pending marks differ.
func nowTimestamp() []byte { return []byte(time.Now().UTC().Format(time.RFC3339Nano)) }

// recordImport stores rec as the import record of the object that bucketURL and key identify. An existing record
// is kept if it describes the same import or a later one. If pending is set, the object is also marked as waiting
// for its extraction result to be written back to the bucket.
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
	rec.PDFs = old.PDFs // the next result replaces or removes them
	return b.putRecord(bucketURL, key, rec, pending && rec.Doc != "")
}

// hasNoImports reports whether the index is known to list no document that was imported from a bucket.
func (b objectIndex) hasNoImports() bool {
	found, err := b.notes.KeysAfter("d"+nul, "", 1)
	return err == nil && len(found) == 0
}

// markDocumentPending schedules the extraction result of the document id to be written back to its buckets. It
// marks every bucket object from which the document was imported. It returns the set of the URLs of those buckets.
func (b objectIndex) markDocumentPending(id doc.ID) (map[string]bool, error) {
	prefix := "d" + nul + string(id) + nul
	found, err := b.notes.KeysAfter(prefix, "", 1000)
	if err != nil || len(found) == 0 {
		return nil, err
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	bucketURLs, marks := map[string]bool{}, map[string][]byte{}
	for _, k := range found {
		bucketURL, key, _ := strings.Cut(strings.TrimPrefix(k, prefix), nul)
		bucketURLs[bucketURL], marks[pendingKey(bucketURL, key)] = true, nowTimestamp()
	}
	return bucketURLs, b.notes.Put(marks)
}

// linkedKeys returns the keys of the objects below addr from which the document id was imported.
func (b objectIndex) linkedKeys(id doc.ID, addr address) ([]string, error) {
	prefix := documentLinkKey(id, addr.bucketURL(), "")
	keys, err := b.notes.KeysAfter(prefix+addr.prefix, "", 1000) // as many as markDocumentPending marks
	for i, link := range keys {
		keys[i] = strings.TrimPrefix(link, prefix)
	}
	return keys, err
}

// listPending returns the keys of up to n objects in a bucket whose extraction results still have to be written
// back, in ascending order. Only keys that begin with prefix are included. after is a paging cursor: the list
// starts with the first key greater than it.
func (b objectIndex) listPending(bucketURL, prefix, after string, n int) ([]string, error) {
	if after != "" {
		after = pendingKey(bucketURL, after)
	}
	found, err := b.notes.KeysAfter(pendingKey(bucketURL, prefix), after, n)
	for i, k := range found {
		found[i] = strings.TrimPrefix(k, pendingKey(bucketURL, ""))
	}
	return found, err
}

// recordProgress saves rec, an object's import record, after a step of writing its result back to the bucket. It
// does nothing if the object has been imported again with different content in the meantime. If rec.Owed is set,
// the object still has to be tagged, moved or deleted, and stays marked as pending. loadedAt is the object's pending
// mark from before the result was loaded. A newer mark remains too, because the document has changed since.
func (b objectIndex) recordProgress(bucketURL, key string, rec objectRecord, loadedAt string) error {
	b.mu.Lock()
	defer b.mu.Unlock()
	stored, err := b.getRecord(bucketURL, key)
	if err != nil {
		return err
	}
	if stored.Mark != rec.Mark || stored.Doc != rec.Doc {
		return nil
	}
	mark, err := b.getPendingMark(bucketURL, key)
	if err != nil {
		return err
	}
	return b.putRecord(bucketURL, key, rec, rec.Owed || mark != "" && mark != loadedAt)
}

// getPendingMark returns the time at which an object was last marked as pending, or "" if it is not pending.
func (b objectIndex) getPendingMark(bucketURL, key string) (string, error) {
	raw, err := b.notes.Get(pendingKey(bucketURL, key))
	if err != nil {
		return "", err
	}
	return string(raw[0]), nil
}

// clearPending removes the mark that an object's result must still be written back to the bucket.
func (b objectIndex) clearPending(bucketURL, key string) error {
	return b.notes.Put(map[string][]byte{pendingKey(bucketURL, key): nil})
}

// pendingFor returns how long an object has been waiting for its result to be written back, or 0 if it is not
// waiting.
func (b objectIndex) pendingFor(bucketURL, key string) time.Duration {
	mark, err := b.getPendingMark(bucketURL, key)
	if err != nil || mark == "" {
		return 0
	}
	at, err := time.Parse(time.RFC3339, mark)
	if err != nil {
		return time.Hour
	}
	return time.Since(at)
}

// pruneRecords deletes the import records of objects that are no longer in the bucket, so that a busy bucket does
// not fill the local disk. It considers only the objects whose keys begin with prefix and that were imported
// earlier than the time in before. exists reports whether the object with a given key is still in the bucket.
func (b objectIndex) pruneRecords(bucketURL, prefix string, exists func(key string) bool, before time.Time) error {
	b.mu.Lock()
	defer b.mu.Unlock()
	for after := ""; ; {
		found, err := b.notes.KeysAfter(objectRecordKey(bucketURL, prefix), after, 1000)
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
			hasResults := e.Result != "" || len(e.PDFs) > 0 // which an erasure must still find
			if key := gone[i].Key; e.At.Before(before) && !hasResults {
				drop[objectRecordKey(bucketURL, key)], drop[documentLinkKey(e.Doc, bucketURL, key)], drop[pendingKey(bucketURL, key)] = nil, nil, nil
			}
		}
		if err := b.notes.Put(drop); err != nil {
			return err
		}
	}
}
