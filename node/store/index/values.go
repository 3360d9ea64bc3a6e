package index

import (
	"bytes"
	"fmt"
	"slices"

	"go.etcd.io/bbolt"

	"github.com/recto-edge/recto/node/doc"
)

// The duplicate index lists every single value of a document whose type may name identifying fields. The keys lack the
// field's name, so earlier documents are found as soon as a type names such fields, and after a field is renamed.

// valueKeyPrefixes returns the distinct key prefixes of the documents of a type that have the given values.
func valueKeyPrefixes(docType string, values []string) (prefixes [][]byte) {
	for _, value := range values {
		if key := doc.IdentityKey(value); key != "" {
			prefixes = append(prefixes, duplicateKeyPrefix(byValue, docType, key))
		}
	}
	slices.SortFunc(prefixes, bytes.Compare)
	return slices.CompactFunc(prefixes, bytes.Equal)
}

// identifyingValues returns the values of r by which its type could identify it.
func identifyingValues(r *doc.Result) (values []string) {
	if !doc.AcceptsIdentifyingFields(r.Type) {
		return nil
	}
	for _, f := range r.Fields {
		if (doc.FieldSpec{Type: f.Type}).CanIdentify() {
			values = append(values, f.Value)
		}
	}
	return values
}

// FindByValues returns the documents of a type that have all of the values in any fields, newest first. It compares
// values by [doc.IdentityKey], ignores empty ones, and returns nothing if all are empty.
func (x *Index) FindByValues(docType string, values []string) (ids []doc.ID, err error) {
	prefixes := valueKeyPrefixes(docType, values)
	if len(prefixes) == 0 {
		return nil, nil
	}
	err = x.db.View(func(tx *bbolt.Tx) error {
		c := tx.Bucket(bucketDuplicates).Cursor()
		// Each value's keys skip ahead to the candidate, so the rarest value bounds the work.
		var candidate []byte
		for i, agreed := 0, 0; ; i = (i + 1) % len(prefixes) {
			k, _ := c.Seek(slices.Concat(prefixes[i], candidate))
			row, ok := bytes.CutPrefix(k, prefixes[i])
			if !ok {
				return nil
			}
			if !bytes.Equal(row, candidate) {
				candidate, agreed = row, 0
			}
			if agreed++; agreed == len(prefixes) {
				ids = append(ids, doc.ID(complement(row)[8:]))
				candidate, agreed = slices.Concat(row, []byte{0}), 0
			}
		}
	})
	if err != nil {
		return nil, fmt.Errorf("find documents by their values: %w", err)
	}
	return ids, nil
}
