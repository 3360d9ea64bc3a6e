package cache

import (
	"bytes"

	"go.etcd.io/bbolt"

	"github.com/recto-edge/recto/node/doc"
)

// orOnPages walks through the rows of values and through those of documents on whose pages the query may stand, newest
// first, each once.
func (f filter) orOnPages(tx *bbolt.Tx, values walk) walk {
	if f.pages == nil {
		return values
	}
	rows := tx.Bucket(bucketRows)
	k, v := values()
	page := f.pages.Next()
	return func() (key, row []byte) {
		for row == nil && (k != nil || page != nil) {
			order := bytes.Compare(k, page)
			if order >= 0 {
				key, row = k, v
				k, v = values()
			} else {
				key, row = page, rows.Get(page) // none: it is not in the index yet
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

// shown gives a row as the list shows it: with the place on the pages, where the values do not say why it was found.
func (f filter) shown(tx *bbolt.Tx, db *DB, key []byte, r row) (doc.Summary, error) {
	s, err := summaryOf(tx, db, r)
	if name, masked := f.maskedName(tx, db, key, r); masked {
		s.Name = name
	}
	if err == nil && f.pages != nil && !f.query.InValues(r.text) {
		s.Found = f.pages.Excerpt(key)
	}
	return s, err
}
