package index

import (
	"bytes"
	"errors"

	"go.etcd.io/bbolt"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/listing"
)

// upgradeBatchRows is the number of rows that upgradeRows examines per transaction.
const upgradeBatchRows = 5000

// upgradeRows adds listing.Details, the facts of all types and corrected currencies to the rows that an earlier version
// wrote, and recounts the containers. It can be interrupted and repeated.
func upgradeRows(b *bbolt.DB, d *DB) error {
	var containers uint64
	for from := []byte{}; from != nil; {
		err := b.Update(func(tx *bbolt.Tx) error {
			rows, upgraded := tx.Bucket(bucketRows), map[string][]byte{}
			c := rows.Cursor()
			k, v := c.Seek(from)
			for n := 0; k != nil && n < upgradeBatchRows; n++ {
				r, err := decodeRow(v)
				if err == nil && (!bytes.Contains(r.summary, statusMark) || mayLackFacts(r) || mayHaveFormerCurrency(r)) {
					r.summary, err = currentSummary(tx, d, doc.ID(k[8:]))
					upgraded[string(k)] = r.encode()
				}
				if err != nil {
					return err
				}
				if status, _ := jsonStringAfter(r.summary, statusMark); listing.Status(status) == listing.Container {
					containers++
				}
				k, v = c.Next()
			}
			from = bytes.Clone(k)
			var err error
			for key, encoded := range upgraded {
				err = errors.Join(err, rows.Put([]byte(key), encoded))
			}
			return err
		})
		if err != nil {
			return err
		}
	}
	return b.Update(func(tx *bbolt.Tx) error { return putUint(tx.Bucket(bucketCounts), keyContainers, containers) })
}

// mayLackFacts reports whether an earlier version may have left the party, number or date out of a row.
func mayLackFacts(r row) bool {
	f, ok := decodeFacts(r.summary)
	return ok && string(r.kind) != doc.TypeBooked && (f.Vendor == "" || f.Number == "" || f.Issued == "")
}

// mayHaveFormerCurrency reports whether the headline of a row may have another currency than its document.
func mayHaveFormerCurrency(r row) bool {
	f, _ := decodeFacts(r.summary)
	if f.Currency != "" && !bytes.Contains(r.summary, []byte(" "+f.Currency+`"`)) {
		return true
	}
	// The facts of another type may have their currency from an amount.
	return string(r.kind) != doc.TypeBooked && bytes.Contains(r.summary, []byte(`"reviewed":true`))
}

// currentSummary returns the JSON summary of an indexed document as this version writes it.
func currentSummary(tx *bbolt.Tx, d *DB, id doc.ID) ([]byte, error) {
	rec, found, err := getRecord(tx.Bucket(bucketDocs), d, id)
	if err == nil && !found {
		err = ErrDamaged
	}
	if err != nil {
		return nil, err
	}
	use, err := documentUse(tx.Bucket(bucketUsage), id)
	if err != nil {
		return nil, err
	}
	return encodeSummary(rec, use)
}

// markRowsAwaitingModel rewrites the rows of the documents that awaited a model under an earlier release.
func (d *DB) markRowsAwaitingModel(tx *bbolt.Tx) error {
	t := newIndexTx(tx, d)
	next := newestRowsInStates(tx, listing.AwaitingModel.BacklogStates())
	for k, _ := next(); k != nil; k, _ = next() {
		r, _, err := getRecord(t.docs, d, doc.ID(k[8:]))
		if err == nil && r.AwaitsModel() {
			err = t.refreshRow(r.ID)
		}
		if err != nil {
			return err
		}
	}
	return t.counts.flush()
}
