package index

import (
	"bytes"

	"go.etcd.io/bbolt"

	"github.com/recto-edge/recto/node/doc"
)

// withFullTextMatches adds the results of the full-text search to a search of extracted field values. valueMatches
// iterates over the documents whose field values may match the query. The returned iterator also yields the
// documents whose page text may match. It yields each document's row once, newest first.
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

// listSummary builds the entry for one document in a list of search results. r is the document's index row, and
// key is the row's key. The document's name is replaced if it would reveal a file that the caller may not see. If
// the search matched the page text rather than the field values, the entry includes an excerpt of that text.
func (f filter) listSummary(tx *bbolt.Tx, db *DB, key []byte, r row) (doc.Summary, error) {
	s, err := decodeSummary(r)
	if err == nil && bytes.Contains(r.summary, metadataMark) {
		var rec doc.Record
		rec, _, err = getRecord(tx.Bucket(bucketDocs), db, s.ID)
		s.Metadata = rec.Metadata
	}
	if name, masked := f.maskedName(tx, db, key, r); masked {
		s.Name = name
	}
	if err == nil && f.pages != nil && !f.query.MatchesValues(r.text) {
		s.Found = f.pages.Excerpt(key)
	}
	return s, err
}
