package reader

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/cache"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract"
)

// Read returns the extraction result for a file, from the cache if possible.
func (r *Reader) Read(ctx context.Context, in extract.Input) (extract.Output, error) {
	keeps := r.cache != nil && r.saved == nil && in.SHA256 != "" && !in.PictureOnly
	key := ""
	if keeps {
		key = r.resultKey(in)
		if result, ok := r.cache.Result(key); ok {
			result.Cached = true
			return extract.Output{Result: result}, nil
		}
	}
	words, err := r.Words(ctx, in)
	if err != nil {
		return extract.Output{}, err
	}
	out, err := r.engine.Answer(words, in.Question)
	if err != nil {
		return out, err
	}
	if len(out.Parts) == 0 && in.Progress != nil {
		in.Progress("fields", out.Result.Pages, out.Result.Pages)
	}
	if keeps && in.Password == "" && len(out.Parts) == 0 { // not if split: the parts must be returned each time
		if err := r.cache.PutResult(key, out.Result); err != nil {
			r.log.Warn("answer not cached; it would have to be found again", "error", err)
		}
	}
	return out, nil
}

// Answer extracts fields from text that was read earlier. It opens no file.
func (r *Reader) Answer(words extract.Words, q extract.Question) (extract.Output, error) {
	return r.engine.Answer(words, q)
}

// Words returns the text of a file's pages and caches it. Cached pages are not read again, but the file is still
// opened for its exact sources of values.
func (r *Reader) Words(ctx context.Context, in extract.Input) (extract.Words, error) {
	if r.saved != nil && in.SHA256 != "" {
		return r.loadOrSaveWords(ctx, in)
	}
	if in.SHA256 == "" || in.PictureOnly {
		return r.engine.Words(ctx, in)
	}
	if in.Reading == nil {
		if before, ok := r.Remembered(in.SHA256); ok {
			in.Reading = &before
		}
	}
	words, err := r.engine.Words(ctx, in)
	switch {
	case err != nil || in.Reading != nil || len(words.Reading.Pages) == 0:
	case in.Password != "":
		r.decrypted.put(r.WordsKey(in.SHA256), words.Reading)
	default:
		r.Remember(in.SHA256, words.Reading)
	}
	return words, err
}

// Remembered returns the cached pages of the file with the given SHA-256, and whether there are any.
func (r *Reader) Remembered(sum string) (doc.Reading, bool) {
	key := r.WordsKey(sum)
	if r.cache != nil {
		if pages, ok := r.cache.Reading(key); ok {
			return pages, true
		}
	}
	return r.decrypted.get(key)
}

// AnyWords returns a file's pages from the disk cache, whichever model read them. Pages of password-protected
// files are not included.
func (r *Reader) AnyWords(sum string) (pages doc.Reading, known bool) {
	if r.cache == nil {
		return pages, false
	}
	raw, known := r.cache.Any(cache.Readings, sum+"/")
	return pages, known && json.Unmarshal(raw, &pages) == nil
}

// Remember caches pages under the given SHA-256. It is used for pages that were read elsewhere, or before they
// were split into a file of their own.
func (r *Reader) Remember(sum string, pages doc.Reading) {
	if r.cache == nil {
		return
	}
	if err := r.cache.PutReading(r.WordsKey(sum), pages); err != nil {
		r.log.Warn("words not cached; they will be read again", "error", err)
	}
}

// Forget drops the in-memory pages of a password-protected file.
func (r *Reader) Forget(sum string) { r.decrypted.deletePrefix(sum + "/") }

// WordsKey returns the cache key for the pages of the file with the given SHA-256.
func (r *Reader) WordsKey(sum string) string { return r.cacheKey(sum, "") }

// resultKey returns the cache key for a file's extraction result. Unless the input names a type, the key covers
// all document types, because classification depends on all of them.
func (r *Reader) resultKey(in extract.Input) string {
	known := in.Knowledge
	if known == nil {
		known = extract.Known(nil)
	}
	revisions := make([]string, 0, len(in.Types))
	for _, t := range in.Types {
		if in.Type == "" || in.Type == t.Name {
			revisions = append(revisions, t.Name+"@"+t.Revision()+"@"+known.Of(t.Name).Key())
		}
	}
	slices.Sort(revisions)
	if in.Whole {
		revisions = append(revisions, "whole") // the result has no suggestions for splitting
	}
	for _, d := range in.Cut {
		revisions = append(revisions, fmt.Sprint("cut ", d.Pages, d.Type))
	}
	if d := in.Site.Digest(); d != "" {
		revisions = append(revisions, "site "+d)
	}
	return r.cacheKey(in.SHA256, strings.Join(revisions, ","))
}

// cacheKey returns a cache key for the file with SHA-256 sum and the variant how. The key begins with sum, so that
// all entries of a file can be deleted together.
func (r *Reader) cacheKey(sum, how string) string {
	return sum + "/" + cache.Key(sum, r.settingsKey+how, r.engine.Models()...)
}
