package cache

import (
	"bytes"
	"fmt"

	"go.etcd.io/bbolt"
)

// Namespace is a key-value namespace in the cache file for one component of the node. It must hold only small values
// that can be recomputed if the file is recreated.
type Namespace struct {
	db     *DB
	bucket []byte
}

// Namespace returns the key-value namespace of the named component. The name is stored and must not change.
func (d *DB) Namespace(component string) *Namespace {
	return &Namespace{d, []byte("notes " + component)}
}

// Get returns the values of keys, with nil for each missing key.
func (n *Namespace) Get(keys ...string) ([][]byte, error) {
	out := make([][]byte, len(keys))
	err := n.db.View(func(tx *bbolt.Tx) error {
		b := tx.Bucket(n.bucket)
		for i := 0; b != nil && i < len(keys); i++ {
			out[i] = bytes.Clone(b.Get([]byte(keys[i])))
		}
		return nil
	})
	if err != nil {
		return nil, fmt.Errorf("read notes: %w", err)
	}
	return out, nil
}

// Put writes all entries atomically. A nil value deletes its key.
func (n *Namespace) Put(notes map[string][]byte) error {
	err := n.db.Update(func(tx *bbolt.Tx) error {
		b, err := tx.CreateBucketIfNotExists(n.bucket)
		for key, value := range notes {
			switch {
			case err != nil:
				return err
			case value == nil:
				err = b.Delete([]byte(key))
			default:
				err = b.Put([]byte(key), value)
			}
		}
		return err
	})
	if err != nil {
		return fmt.Errorf("write notes: %w", err)
	}
	return nil
}

// KeysAfter lists up to limit keys that begin with prefix, in ascending order. key is a paging cursor: the list starts
// with the first key greater than it.
func (n *Namespace) KeysAfter(prefix, key string, limit int) ([]string, error) {
	var out []string
	err := n.db.View(func(tx *bbolt.Tx) error {
		b := tx.Bucket(n.bucket)
		if b == nil {
			return nil
		}
		c := b.Cursor()
		for k, _ := c.Seek([]byte(max(prefix, key))); k != nil && bytes.HasPrefix(k, []byte(prefix)) && len(out) < limit; k, _ = c.Next() {
			if string(k) != key {
				out = append(out, string(k))
			}
		}
		return nil
	})
	if err != nil {
		return nil, fmt.Errorf("read notes: %w", err)
	}
	return out, nil
}
