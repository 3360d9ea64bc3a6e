package blob

import (
	"bytes"
	"context"
)

// ByteStore adapts a Store to byte slices, for objects that fit in memory: models, supplier memories and lists.
type ByteStore struct{ Store }

// maxByteStoreObject is the maximum size in bytes of an object that a ByteStore reads.
const maxByteStoreObject = 256 << 20

// Put stores body under key.
func (s ByteStore) Put(ctx context.Context, key string, body []byte) error {
	return s.Store.Put(ctx, key, bytes.NewReader(body), int64(len(body)))
}

// Get returns the content of the object at key.
func (s ByteStore) Get(ctx context.Context, key string) ([]byte, error) {
	return ReadAll(ctx, s.Store, key, maxByteStoreObject)
}

// Keys returns the keys that start with prefix, in order.
func (s ByteStore) Keys(ctx context.Context, prefix string) ([]string, error) {
	var out []string
	err := s.List(ctx, prefix, "", func(i Info) error {
		out = append(out, i.Key)
		return nil
	})
	return out, err
}
