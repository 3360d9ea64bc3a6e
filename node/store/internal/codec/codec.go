// Package codec encodes the revisions of documents for the log and the archive.
//
// A revision is plain JSON if it fits into one message of the broker. A larger one is compressed into the member
// "compressed" of a placeholder record. Releases up to 0.12.0 ignore that member, and read a document that has failed
// because of its size, so they neither stop at the revision nor deliver a part of its data.
package codec

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
)

// Limits of a revision, in bytes.
const (
	MaxEncoded = 4<<20 - 64<<10 // leaves room for headers in a message
	maxDecoded = 32 << 20
)

const compressedPrefix = `{"compressed":`

// IsCompressed reports whether body, a result of Encode, holds a compressed revision.
func IsCompressed(body []byte) bool { return bytes.HasPrefix(body, []byte(compressedPrefix)) }

// Encode returns the stored form of r, which exceeds MaxEncoded if r is too large to store.
func Encode(r doc.Record) ([]byte, error) {
	plain, err := json.Marshal(accessscope.RestoreLegacyText(r))
	if err != nil || len(plain) <= MaxEncoded || len(plain) > maxDecoded {
		return plain, err
	}
	var compressed bytes.Buffer
	w := gzip.NewWriter(&compressed)
	_, err = w.Write(plain)
	if err = errors.Join(err, w.Close()); err != nil {
		return nil, err
	}
	member, err := json.Marshal(compressed.Bytes())
	if err != nil {
		return nil, err
	}
	rest, err := json.Marshal(placeholder(r))
	if err != nil {
		return nil, err
	}
	return slices.Concat([]byte(compressedPrefix), member, []byte(","), rest[1:]), nil
}

// placeholder returns what an earlier release reads in place of r.
func placeholder(r doc.Record) doc.Record {
	r.Result, r.Review, r.ReviewReasons = nil, nil, nil
	if r.State.Settled() {
		r.State = doc.StateFailed
		r.Reason = doc.Errorf(doc.TooLarge, "the extracted data is too large for this release: upgrade the node")
	}
	return r
}

// Decode returns the revision that Encode has stored in body.
func Decode(body []byte) (r doc.Record, err error) {
	if IsCompressed(body) {
		if body, err = decompress(body); err != nil {
			return r, fmt.Errorf("decompress revision: %w", err)
		}
	}
	err = json.Unmarshal(body, &r)
	return accessscope.HideLegacyText(r), err
}

func decompress(body []byte) ([]byte, error) {
	var envelope struct {
		Compressed []byte `json:"compressed"`
	}
	if err := json.Unmarshal(body, &envelope); err != nil {
		return nil, err
	}
	r, err := gzip.NewReader(bytes.NewReader(envelope.Compressed))
	if err != nil {
		return nil, err
	}
	return io.ReadAll(io.LimitReader(r, maxDecoded+1))
}
