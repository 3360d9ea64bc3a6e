// Package codec encodes the revisions of documents for the log and the archive.
//
// A revision is plain JSON if it fits into one message of the broker. A larger one is compressed into the member
// "compressed". Package migrate defines the JSON.
package codec

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"errors"
	"fmt"
	"io"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/migrate"
)

// Limits of a revision, in bytes.
const (
	MaxEncoded = 4<<20 - 64<<10 // leaves room for headers in a message
	maxDecoded = 32 << 20
)

// envelope is the stored form of a compressed revision.
type envelope struct {
	Compressed []byte `json:"compressed"`
}

const compressedPrefix = `{"compressed":`

// IsCompressed reports whether body, a result of Encode, holds a compressed revision.
func IsCompressed(body []byte) bool { return bytes.HasPrefix(body, []byte(compressedPrefix)) }

// Encode returns the stored form of r, which exceeds MaxEncoded if r is too large to store.
func Encode(r doc.Record) ([]byte, error) {
	plain, err := migrate.EncodeRevision(r)
	if s := r.Stored; s != nil && s.Compressed != "" && s.JSON == string(plain) {
		return []byte(s.Compressed), nil
	}
	if err != nil || len(plain) <= MaxEncoded || len(plain) > maxDecoded {
		return plain, err
	}
	var compressed bytes.Buffer
	w := gzip.NewWriter(&compressed)
	_, err = w.Write(plain)
	if err = errors.Join(err, w.Close()); err != nil {
		return nil, err
	}
	return json.Marshal(envelope{compressed.Bytes()})
}

// Decode returns the revision that Encode has stored in body.
func Decode(body []byte) (doc.Record, error) {
	if !IsCompressed(body) {
		return migrate.DecodeRevision(body)
	}
	plain, err := decompress(body)
	if err != nil {
		return doc.Record{}, fmt.Errorf("decompress revision: %w", err)
	}
	r, err := migrate.DecodeRevision(plain)
	if r.Stored != nil {
		r.Stored.Compressed = string(body)
	}
	return r, err
}

func decompress(body []byte) ([]byte, error) {
	var e envelope
	if err := json.Unmarshal(body, &e); err != nil {
		return nil, err
	}
	r, err := gzip.NewReader(bytes.NewReader(e.Compressed))
	if err != nil {
		return nil, err
	}
	return io.ReadAll(io.LimitReader(r, maxDecoded+1))
}
