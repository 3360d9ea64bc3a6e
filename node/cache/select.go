package cache

import (
	"fmt"
	"time"

	"go.etcd.io/bbolt"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/search/pages"
)

// maxLooked is how many rows one Select looks at: a reader that takes long keeps the
// file from using its free pages again.
const maxLooked = 5000

// Select gives the next documents behind id that match q, in the order of their IDs, at
// most limit of them; "" is before the first. It says how far it looked: "" when nothing
// is left. Cursor and Limit of q mean nothing here.
func (v View) Select(q doc.Query, id doc.ID, limit int) (found []doc.Record, last doc.ID, err error) {
	x, f := v.x, newFilter(q)
	f.sight = v.sight
	if q.State != "" && f.state < 0 {
		return nil, "", doc.Errorf(doc.Invalid, "unknown state %q", q.State)
	}
	look := func(tx *bbolt.Tx) error {
		docs, rows := tx.Bucket(bucketDocs), tx.Bucket(bucketRows)
		c := docs.Cursor()
		k, v := c.Seek([]byte(id))
		if string(k) == string(id) {
			k, v = c.Next()
		}
		for looked := 0; k != nil; k, v = c.Next() {
			if len(found) == limit || looked == maxLooked {
				return nil
			}
			looked++
			last = doc.ID(k)
			key := rowKeyOf(v, k)
			r, err := decodeRow(rows.Get(key))
			if err != nil {
				return err
			}
			if ok, err := f.admits(tx, x.db, key, r); err != nil {
				return err
			} else if !ok {
				continue
			}
			rec, _, err := getRecord(docs, x.db, last)
			if err != nil {
				return err
			}
			if (q.Bucket == "" || q.Bucket == rec.Bucket()) && q.Match(rec.Result.Facts()) {
				rec.Name = f.sight.Name(rec, lookupIn(tx, x.db))
				found = append(found, rec)
			}
		}
		last = ""
		return nil
	}
	err = x.db.pages.Find(f.query, func(on *pages.Found) error {
		f.pages = on
		return x.db.view(look)
	})
	if err != nil {
		return nil, "", fmt.Errorf("select documents: %w", err)
	}
	return found, last, nil
}

// during says whether the document of a row was received when the filter asks for.
func (f filter) during(rowKey []byte) bool {
	return string(rowKey) >= f.since && (f.until == "" || string(rowKey) < f.until)
}

// timeOf is the beginning of the keys of documents received at t; "" for no time.
func timeOf(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	return string(rowKey(doc.Record{Arrival: doc.Arrival{ReceivedAt: t}}))
}
