package cache

import (
	"bytes"

	"go.etcd.io/bbolt"

	"github.com/recto-edge/recto/node/doc"
)

// withFullTextMatches extends valueMatches, an iterator over the documents whose field values may match the query,
// with the documents whose page text may match. It yields each row once, newest first.
func (f filter) withFullTextMatches(tx *bbolt.Tx, valueMatches rowIterator) rowIterator {
	if f.pages == nil {
		return valueMatches
	}
	rows := tx.Bucket(bucketRows)
	k, v := valueMatches()
	page := f.pages.Next()
	return func() (key, row []byte) {
		for row == nil && (k != nil || page != nil) {
			order := bytes.Compare(k, page)
			if order >= 0 {
				key, row = k, v
				k, v = valueMatches()
			} else {
				key, row = page, rows.Get(page) // nil if the document is not indexed yet
			}
			if order <= 0 {
				page = f.pages.Next()
			}
		}
		if row == nil {
			return nil, nil
		}
		return key, row
	}
}

// listSummary returns the summary of a row for a result list, with its name masked if the access scope requires
// it, and with an excerpt of the page text if the query did not match the field values.
func (f filter) listSummary(tx *bbolt.Tx, db *DB, key []byte, r row) (doc.Summary, error) {
	s, err := decodeSummary(tx, db, r)
	if name, masked := f.maskedName(tx, db, key, r); masked {
		s.Name = name
	}
	if err == nil && f.pages != nil && !f.query.InValues(r.text) {
		s.Found = f.pages.Excerpt(key)
	}
	return s, err
}
