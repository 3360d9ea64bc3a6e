package index

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"slices"

	"go.etcd.io/bbolt"

	"github.com/recto-edge/recto/node/doc"
)

// A digest holds the few values of a record that a service needs of every document at start-up. Digests follow the
// state and revision in a document's entry in the heads index:
//
//	head | checksum of the whole entry without it (4 bytes) | type | name, digest | name, digest | …
//
// with a uvarint length before the type and each name and digest.
//
// The whole entry is replaced whenever the document changes or is erased. A digest is therefore either current or
// missing, and a missing one is derived again. A rebuild keeps the digests, because one may hold a previous revision.

// Digester derives one kind of digest.
type Digester struct {
	// Name identifies the digest and its version. It must change whenever Digest would return another result.
	Name string
	// Digest returns the digest of r, or nil if there is nothing to store. previous is the digest of the document's
	// previous revision, if it is known. For a tombstone, Digest is called only if OfTombstones is set.
	Digest       func(r doc.Record, previous []byte) []byte
	OfTombstones bool
}

// headDetails is the part of an entry in the heads index that follows the checksum.
type headDetails []byte

// appendPart appends part to b, preceded by its length.
func appendPart(b, part []byte) []byte {
	return append(binary.AppendUvarint(b, uint64(len(part))), part...)
}

// cutPart reverses appendPart. It returns nothing if b is truncated.
func cutPart(b []byte) (part, rest []byte) {
	n, size := binary.Uvarint(b)
	if size <= 0 || n > uint64(len(b)-size) {
		return nil, nil
	}
	return b[size : size+int(n)], b[size+int(n):]
}

// headChecksum returns the checksum of an entry in the heads index.
func headChecksum(head, details []byte) uint32 {
	return crc32.Update(crc32.Checksum(head, castagnoli), castagnoli, details)
}

// encodeEntry returns the entry of r in the heads index. previous is the entry that it replaces, or nil.
func (d *DB) encodeEntry(r doc.Record, previous []byte) []byte {
	details, before := appendPart(nil, []byte(r.Kind())), detailsOf(previous)
	for _, digester := range d.digesters {
		var digest []byte
		if r.State != doc.StateErased || digester.OfTombstones {
			old, _ := before.digest(digester.Name)
			digest = digester.Digest(r, old)
		}
		details = appendPart(appendPart(details, []byte(digester.Name)), digest)
	}
	head := encodeHead(r)
	return slices.Concat(head, binary.BigEndian.AppendUint32(nil, headChecksum(head, details)), details)
}

// detailsOf returns the details of an entry in the heads index, or nil if they are missing or damaged.
func detailsOf(entry []byte) headDetails {
	if len(entry) == 0 {
		return nil
	}
	_, size := binary.Uvarint(entry[1:])
	if size <= 0 || len(entry) <= 1+size+sumSize {
		return nil
	}
	head, details := entry[:1+size], entry[1+size+sumSize:]
	if binary.BigEndian.Uint32(entry[1+size:]) != headChecksum(head, details) {
		return nil
	}
	return details
}

// digest returns the named digest, which may be empty, and reports whether it has been derived.
func (h headDetails) digest(name string) (digest []byte, ok bool) {
	for _, rest := cutPart(h); len(rest) > 0; {
		var found []byte
		found, rest = cutPart(rest)
		if digest, rest = cutPart(rest); string(found) == name {
			return digest, true
		}
	}
	return nil, false
}

// excludesEntry reports whether a document's entry in the heads index shows that its state or type does not match f.
func (f filter) excludesEntry(entry []byte) bool {
	details := detailsOf(entry)
	if details == nil {
		return false
	}
	kind, _ := cutPart(details)
	return f.state >= 0 && int(entry[0]) != f.state || len(f.kind) > 0 && !bytes.Equal(f.kind, kind)
}

// Digest is a digest of the document ID.
type Digest struct {
	ID   doc.ID
	Data []byte
}

// maxDerivedPerBatch is the number of missing digests that Digests derives in one transaction, during which the index
// cannot follow the log.
const maxDerivedPerBatch = 200

// Digests returns the next non-empty digests with the given name, in ID order. It starts after the document after, and
// returns the ID at which to continue, or "" at the end. It decodes a record only if its digest is missing, and then
// stores the digest.
func (x *Index) Digests(name string, after doc.ID) (found []Digest, last doc.ID, err error) {
	batch := digestBatch{db: x.db, name: name}
	err = x.db.View(func(tx *bbolt.Tx) error {
		c := tx.Bucket(bucketHeads).Cursor()
		k, v := seekAfter(c, after)
		for n, hasRoom := 0, true; k != nil && n < maxSelectRows && hasRoom; n++ {
			last = doc.ID(k)
			hasRoom = batch.add(last, v)
			k, v = c.Next()
		}
		if k == nil {
			last = ""
		}
		return nil
	})
	if err != nil {
		return nil, "", fmt.Errorf("read digests: %w", err)
	}
	found, err = batch.complete()
	return found, last, err
}

// digestBatch collects the non-empty digests with one name.
type digestBatch struct {
	db      *DB
	name    string
	found   []Digest
	missing []doc.ID
}

// add adds the digest in a document's entry in the heads index, and reports whether the batch has room for more.
func (b *digestBatch) add(id doc.ID, entry []byte) bool {
	if digest, ok := detailsOf(entry).digest(b.name); !ok {
		b.missing = append(b.missing, id)
	} else if len(digest) > 0 {
		b.found = append(b.found, Digest{id, bytes.Clone(digest)})
	}
	return len(b.missing) < maxDerivedPerBatch
}

// complete derives and stores the missing digests, and returns all digests in ID order.
func (b *digestBatch) complete() ([]Digest, error) {
	if !slices.ContainsFunc(b.db.digesters, func(d Digester) bool { return d.Name == b.name }) {
		return nil, fmt.Errorf("read digests: the index was opened without the digester %q", b.name)
	}
	if len(b.missing) == 0 {
		return b.found, nil
	}
	err := b.db.Update(func(tx *bbolt.Tx) error {
		for _, id := range b.missing {
			entry, err := b.db.rewriteEntry(tx, id)
			if err != nil {
				return err
			}
			if entry != nil {
				b.add(id, entry)
			}
		}
		return nil
	})
	if err != nil {
		return nil, fmt.Errorf("read digests: %w", err)
	}
	slices.SortFunc(b.found, func(x, y Digest) int { return cmp.Compare(x.ID, y.ID) })
	return b.found, nil
}

// rewriteEntry derives a document's entry in the heads index from its record, and stores and returns the entry. It
// returns nil if the document is no longer indexed.
func (d *DB) rewriteEntry(tx *bbolt.Tx, id doc.ID) ([]byte, error) {
	heads := tx.Bucket(bucketHeads)
	previous := heads.Get([]byte(id))
	if previous == nil { // the index was reset
		return nil, nil
	}
	r, found, err := getRecord(tx.Bucket(bucketDocs), d, id)
	if err != nil || !found {
		return nil, errors.Join(ErrDamaged, err)
	}
	entry := d.encodeEntry(r, previous)
	return entry, heads.Put([]byte(id), entry)
}

// seekAfter moves c to the first key that follows id.
func seekAfter(c *bbolt.Cursor, id doc.ID) (k, v []byte) {
	if k, v = c.Seek([]byte(id)); k != nil && string(k) == string(id) {
		return c.Next()
	}
	return k, v
}
