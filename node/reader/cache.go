package reader

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/extract"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/store/cache"
	"github.com/recto-edge/recto/node/store/migrate"
)

// Read returns the extraction result for a file, from the cache if possible.
func (r *Reader) Read(ctx context.Context, in extract.Input) (extract.Output, error) {
	cacheable := r.cache != nil && r.saved == nil && in.SHA256 != "" && !in.PictureOnly && !slices.ContainsFunc(in.Cut, hasOtherFiles)
	key := ""
	if cacheable {
		key = r.resultKey(in)
		if result, ok := r.cache.Result(key); ok {
			migrate.Result(&result)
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
	cacheable = cacheable && !slices.ContainsFunc(words.Reading.Pages, hasRecogniserFailure)
	if cacheable && in.Password == "" && len(out.Parts) == 0 { // not if split: the parts must be returned each time
		if err := r.cache.PutResult(key, accessscope.WithoutFormerText(out.Result)); err != nil {
			r.log.Warn("cannot cache extraction result; it will be recomputed", "error", err)
		}
	}
	return out, nil
}

func hasOtherFiles(d doc.SplitDocument) bool { return len(d.From) > 0 }

// ExtractFields extracts field values from a document's text, which an earlier call to Words returned. q specifies what
// to extract. Answer opens no file.
func (r *Reader) ExtractFields(words extract.Words, q extract.Question) (extract.Output, error) {
	return r.engine.Answer(words, q)
}

// Words returns the text of a file's pages and caches it. Cached pages are not read again, but the file is still
// opened for structured data such as embedded XML.
func (r *Reader) Words(ctx context.Context, in extract.Input) (extract.Words, error) {
	if r.saved != nil && r.cache == nil && in.SHA256 != "" {
		return r.loadOrSaveWords(ctx, in)
	}
	if in.SHA256 == "" || in.PictureOnly {
		return r.engine.Words(ctx, in)
	}
	if in.Reading == nil {
		if cached, ok := r.CachedPages(inputID(in)); ok {
			in.Reading = &cached
		}
	}
	key := r.WordsKey(inputID(in))
	words, err := r.engine.Words(ctx, r.withRegionCache(in))
	switch {
	case err != nil || in.Reading != nil || len(words.Reading.Pages) == 0:
	case slices.ContainsFunc(words.Reading.Pages, hasRecogniserFailure):
	case key != r.WordsKey(inputID(in)): // a language was installed or removed meanwhile
	case in.Password != "":
		r.decrypted.put(key, words.Reading)
	default:
		r.CachePages(inputID(in), words.Reading)
	}
	return words, err
}

// TextID identifies the text of the file with the given SHA-256 in a chosen encoding, which is usually empty. The methods
// for cached pages take it as their digest.
func TextID(digest, encoding string) string {
	if encoding == "" {
		return digest
	}
	return digest + "/" + encoding // erasure deletes the keys that begin with the digest and a slash
}

func inputID(in extract.Input) string { return TextID(in.SHA256, in.Encoding) }

// DefaultEncoding returns the usual name of Config.Encoding.
func (r *Reader) DefaultEncoding() string { return r.encoding }

// CachedPages returns the cached pages of the file with the given SHA-256, and whether there are any.
func (r *Reader) CachedPages(digest string) (doc.Reading, bool) {
	key := r.WordsKey(digest)
	if r.cache != nil {
		if pages, ok := r.cache.Reading(key); ok {
			return migrate.Reading(pages), true
		}
	}
	if r.saved != nil {
		if saved, ok := r.saved.get(r.savedKey(digest, asSent)); ok {
			r.CachePages(digest, saved.Reading)
			return saved.Reading, true
		}
	}
	return r.decrypted.get(key)
}

// CachedPagesAnyModel returns the page text of a file from the disk cache, regardless of which OCR model produced the text.
// digest is the file's SHA-256. found is false if nothing is cached. Password-protected files are never found.
func (r *Reader) CachedPagesAnyModel(digest string) (pages doc.Reading, found bool) {
	if r.cache == nil {
		return pages, false
	}
	if pages, found = r.cache.Reading(r.WordsKey(digest)); found { // an earlier reading may lack a language
		return migrate.Reading(pages), true
	}
	raw, found := r.cache.Any(cache.Readings, digest+"/")
	found = found && json.Unmarshal(raw, &pages) == nil
	return migrate.Reading(pages), found
}

// CachePages caches the page text of a file, so that the file need not be read again. digest is the file's SHA-256.
// It is used for pages that were read elsewhere, and for pages that were read as part of a larger file before that
// file was split. It ignores a reading in which Tesseract failed.
func (r *Reader) CachePages(digest string, pages doc.Reading) {
	if r.cache == nil || slices.ContainsFunc(pages.Pages, hasRecogniserFailure) {
		return
	}
	err := r.cache.PutReading(r.WordsKey(digest), pages)
	if err == nil && r.saved != nil {
		err = r.saved.put(r.savedKey(digest, asSent), savedReading{Reading: pages})
	}
	if err != nil {
		r.log.Warn("cannot cache page text; it will be read again", "error", err)
	}
}

// EvictPages drops the in-memory page text of the password-protected file with the given SHA-256.
func (r *Reader) EvictPages(digest string) { r.decrypted.deletePrefix(digest + "/") }

// WordsKey returns the cache key for the pages of the file with the given SHA-256.
func (r *Reader) WordsKey(digest string) string { return r.cacheKey(digest, "") }

// resultKey returns the cache key for a file's extraction result. Unless the input names a type and is
// never split, the key covers all document types, because classification and splitting depend on all of them.
func (r *Reader) resultKey(in extract.Input) string {
	known := in.Knowledge
	if known == nil {
		known = extract.Known(nil)
	}
	revisions := make([]string, 0, len(in.Types))
	for _, t := range in.Types {
		if in.Type == "" || in.Type == t.Name || !in.Whole {
			revisions = append(revisions, t.Name+"@"+types.Revision(t)+"@"+known.Of(t.Name).Key())
			if t.Disabled {
				revisions = append(revisions, fmt.Sprint(t.Name, " disabled ", in.IsNew))
			}
		}
	}
	slices.Sort(revisions)
	revisions = append(revisions, "as "+in.Type)
	if in.Whole {
		revisions = append(revisions, "whole") // the result has no suggestions for splitting
	}
	if in.IsPart {
		revisions = append(revisions, "part")
	}
	if in.IsJoined {
		revisions = append(revisions, "joined")
	}
	if in.IsArranged {
		revisions = append(revisions, "arranged")
	}
	if in.EarlierSplit != nil {
		revisions = append(revisions, fmt.Sprint("split ", in.EarlierSplit.Documents))
	}
	for _, d := range in.Cut {
		revisions = append(revisions, fmt.Sprint("cut ", d.Pages, d.Type))
	}
	if d := in.Site.Digest(); d != "" {
		revisions = append(revisions, "site "+d)
	}
	return r.cacheKey(inputID(in), strings.Join(revisions, ","))
}

// cacheKey returns the cache key for data derived from a file. digest is the file's SHA-256. variant tells apart
// the different entries of one file, such as its page text and its extraction results. The key begins with the
// digest, so that all entries of a file can be deleted together.
func (r *Reader) cacheKey(digest, variant string) string {
	return digest + "/" + cache.Key(digest, r.settingsKey()+variant, r.engine.Models()...)
}
