package index

import "go.etcd.io/bbolt"

// CountSamples returns the number of sample documents that have not been removed.
func (x *Index) CountSamples() (n int, err error) {
	err = x.db.View(func(tx *bbolt.Tx) error {
		n = int(getUint(tx.Bucket(bucketCounts), keySamples))
		return nil
	})
	return n, err
}

// HasDocuments reports whether a document is stored that is neither erased nor a sample.
func (x *Index) HasDocuments() (found bool, err error) {
	err = x.db.View(func(tx *bbolt.Tx) error {
		found = !hasOnlySamples(tx)
		return nil
	})
	return found, err
}

// hasOnlySamples reports whether every document that is not erased is a sample.
func hasOnlySamples(tx *bbolt.Tx) bool {
	counts, s := tx.Bucket(bucketCounts), scan{}
	return int(getUint(counts, keySamples)) == s.count(counts, -1)-s.count(counts, int(erasedState))
}
