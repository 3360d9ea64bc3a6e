package index

import (
	"bytes"
	"encoding/json"
	"fmt"

	"go.etcd.io/bbolt"

	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/doc/listing"
)

// countedType returns the access type under which the document in r is counted, or "" if the list of documents omits it.
func countedType(r row) (string, error) {
	if r.state == erasedState || r.isReplaced() {
		return "", nil
	}
	if bytes.Contains(r.summary, partsMark) {
		var details listing.Details
		if err := json.Unmarshal(r.summary, &details); err != nil {
			return "", fmt.Errorf("%w: %w", ErrDamaged, err)
		}
		if details.Status == listing.Container {
			return "", nil
		}
	}
	return r.accessType(), nil
}

// addType adds an encoded row to the counter of its type, or subtracts the row if sign is -1.
func (c *counts) addType(encodedRow []byte, sign int64) error {
	r, err := decodeRow(encodedRow)
	if err != nil {
		return err
	}
	name, err := countedType(r)
	if name != "" {
		c.delta[string(countType)+name] += sign
	}
	return err
}

// CountTypes returns the number of documents of each type that has any, without erased and replaced ones and containers.
// It reads only counters, unless the access scope names sources: then it scans all rows and caches the result, which
// callers must not modify.
func (v View) CountTypes() (map[string]int, error) {
	if len(v.sight.Sources) > 0 {
		return countCached(v, "types", v.scanTypes)
	}
	byType := map[string]int{}
	err := v.x.db.View(func(tx *bbolt.Tx) error {
		b, prefix := tx.Bucket(bucketCounts), []byte{countType}
		cursor := b.Cursor()
		for k, _ := cursor.Seek(prefix); bytes.HasPrefix(k, prefix); k, _ = cursor.Next() {
			if name := string(k[len(prefix):]); v.sight.CoversType(name) {
				byType[accessscope.OwnType(name)] += int(getUint(b, k))
			}
		}
		return nil
	})
	return byType, err
}

// scanTypes computes the result of CountTypes from the rows.
func (v View) scanTypes() (map[string]int, error) {
	f, byType := filter{sight: v.sight}, map[string]int{}
	err := v.x.db.View(func(tx *bbolt.Tx) error {
		return tx.Bucket(bucketRows).ForEach(func(k, encodedRow []byte) error {
			r, err := decodeRow(encodedRow)
			if err != nil {
				return err
			}
			if visible, err := f.inScope(tx, v.x.db, k, r); !visible || err != nil {
				return err
			}
			name, err := countedType(r)
			if name != "" {
				byType[accessscope.OwnType(name)]++
			}
			return err
		})
	})
	return byType, err
}
