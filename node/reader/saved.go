package reader

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"sync"

	"github.com/klauspost/compress/zstd"

	"github.com/recto-edge/recto/embedded/durable"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract"
	"github.com/recto-edge/recto/node/store/cache"
	"github.com/recto-edge/recto/node/store/migrate"
)

// savedWords stores the page text of labelled documents in a directory, one file per document, named by content
// hash and OCR model. Evaluation and training read the same documents repeatedly with the same model, from several
// processes at once, which the node's cache does not support.
type savedWords struct{ dir string }

func openSavedWords(dir string) (*savedWords, error) {
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return nil, fmt.Errorf("save page text: %w", err)
	}
	return &savedWords{dir}, nil
}

// savedReading is the stored page text of one document.
type savedReading struct {
	doc.Reading
	Alone bool `json:"alone,omitempty"` // the file contains nothing but these pages; see extract.Words.Alone
}

// get returns the saved pages for key. An unreadable file counts as missing.
func (s *savedWords) get(key string) (*savedReading, bool) {
	b, err := os.ReadFile(filepath.Join(s.dir, key))
	var r savedReading
	if err != nil || unmarshalCompressed(b, &r) != nil {
		return nil, false
	}
	r.Reading = migrate.Reading(r.Reading)
	return &r, true
}

func (s *savedWords) put(key string, r savedReading) error {
	b, err := marshalCompressed(r)
	if err != nil {
		return fmt.Errorf("save page text: %w", err)
	}
	return durable.WriteFile(filepath.Join(s.dir, key), bytes.NewReader(b))
}

var (
	zstdEncoder = sync.OnceValues(func() (*zstd.Encoder, error) { return zstd.NewWriter(nil) })
	zstdDecoder = sync.OnceValues(func() (*zstd.Decoder, error) { return zstd.NewReader(nil) })
)

// marshalCompressed encodes v as zstd-compressed JSON.
func marshalCompressed(v any) ([]byte, error) {
	b, err := json.Marshal(v)
	if err != nil {
		return nil, fmt.Errorf("pack: %w", err)
	}
	enc, err := zstdEncoder()
	if err != nil {
		return nil, fmt.Errorf("pack: %w", err)
	}
	return enc.EncodeAll(b, nil), nil
}

// unmarshalCompressed decodes the zstd-compressed JSON in b into v.
func unmarshalCompressed(b []byte, v any) error {
	dec, err := zstdDecoder()
	if err == nil {
		b, err = dec.DecodeAll(b, nil)
	}
	if err == nil {
		err = json.Unmarshal(b, v)
	}
	if err != nil {
		return fmt.Errorf("unpack: %w", err)
	}
	return nil
}

// asSent is the variant of the saved pages for which a PDF's text layer was used.
const asSent = "as sent"

// savedKey returns the file name of the saved pages of the document with the given SHA-256.
func (r *Reader) savedKey(digest, variant string) string {
	return cache.Key(digest, r.settingsKey()+variant, r.engine.Recognisers()...)
}

// loadOrSaveWords returns the text of a file, using the Config.SavedWords directory as a cache. If the file's
// pages are not saved there yet, it reads and saves them. If they are saved and the file is known to contain
// nothing else, the file is not opened at all, because opening is slower than extracting the fields.
func (r *Reader) loadOrSaveWords(ctx context.Context, in extract.Input) (extract.Words, error) {
	variant := asSent
	if in.PictureOnly && isPDF(in) { // other formats contain only images
		variant = "pictures"
	}
	key := r.savedKey(inputID(in), variant)
	saved, ok := r.saved.get(key)
	if ok {
		if saved.Alone && in.Whole {
			return extract.WordsFromPages(saved.Reading), nil
		}
		in.Reading = &saved.Reading
	}
	words, err := r.engine.Words(ctx, in)
	if slices.ContainsFunc(words.Reading.Pages, hasRecogniserFailure) {
		return words, err
	}
	if err == nil && len(words.Parts) == 0 && (!ok || words.IsTextOnly() && !saved.Alone) {
		err = r.saved.put(key, savedReading{words.Reading, words.IsTextOnly()})
	}
	return words, err
}

func isPDF(in extract.Input) bool {
	head := make([]byte, 1024) // PDF readers search this far for the header
	n, _ := in.R.ReadAt(head, 0)
	return bytes.Contains(head[:n], []byte("%PDF-"))
}

// openInput opens the file at path for extraction. It returns a copy of the input with the file's name, reader,
// size and SHA-256 filled in. The caller must close the returned file.
func openInput(input extract.Input, path string) (extract.Input, *os.File, error) {
	f, err := os.Open(path)
	if err != nil {
		return input, nil, doc.Errorf(doc.NotFound, "%w", err)
	}
	h := sha256.New()
	size, err := io.Copy(h, f)
	if err != nil {
		return input, nil, errors.Join(doc.Errorf(doc.NotFound, "read: %w", err), f.Close())
	}
	input.Name, input.R, input.Size, input.SHA256 = path, f, size, hex.EncodeToString(h.Sum(nil))
	return input, f, nil
}

// FileWords returns the text of the file at path; see Words.
func (r *Reader) FileWords(ctx context.Context, in extract.Input, path string) (extract.Words, error) {
	in, f, err := openInput(in, path)
	if err != nil {
		return extract.Words{}, err
	}
	defer f.Close()
	return r.Words(ctx, in)
}

// TextLayer returns the pages of a file that have a trustworthy text layer, or nil if there are none. The result
// is stored in Config.SavedWords, if set.
func (r *Reader) TextLayer(ctx context.Context, path string) (*doc.Reading, error) {
	in, f, err := openInput(extract.Input{}, path)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	key := cache.Key(in.SHA256, "text layer")
	var layer *savedReading
	if r.saved != nil {
		layer, _ = r.saved.get(key)
	}
	if layer == nil {
		got, err := r.engine.TextLayer(ctx, in)
		if err != nil {
			return nil, err
		}
		layer = &savedReading{Reading: got}
		if r.saved != nil {
			if err := r.saved.put(key, *layer); err != nil {
				return nil, err
			}
		}
	}
	if len(layer.Pages) == 0 {
		return nil, nil
	}
	return &layer.Reading, nil
}
