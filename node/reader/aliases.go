package reader

import (
	"context"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract"
)

// This file keeps former public names working.

// SiteFiles is the former name of [MasterDataFiles].
//
// Deprecated: Use [MasterDataFiles].
type SiteFiles = MasterDataFiles

// Answer is the former name of [Reader.ExtractFields].
//
// Deprecated: Use [Reader.ExtractFields].
func (r *Reader) Answer(words extract.Words, q extract.Question) (extract.Output, error) {
	return r.ExtractFields(words, q)
}

// Remembered is the former name of [Reader.CachedPages].
//
// Deprecated: Use [Reader.CachedPages].
func (r *Reader) Remembered(digest string) (doc.Reading, bool) { return r.CachedPages(digest) }

// AnyWords is the former name of [Reader.CachedPagesAnyModel].
//
// Deprecated: Use [Reader.CachedPagesAnyModel].
func (r *Reader) AnyWords(digest string) (doc.Reading, bool) { return r.CachedPagesAnyModel(digest) }

// Remember is the former name of [Reader.CachePages].
//
// Deprecated: Use [Reader.CachePages].
func (r *Reader) Remember(digest string, pages doc.Reading) { r.CachePages(digest, pages) }

// Forget is the former name of [Reader.EvictPages].
//
// Deprecated: Use [Reader.EvictPages].
func (r *Reader) Forget(digest string) { r.EvictPages(digest) }

// Knowledge is the former name of [LoadKnowledge].
//
// Deprecated: Use [LoadKnowledge].
func Knowledge(file string) (extract.Knowledge, error) { return LoadKnowledge(file) }

// Picture is the former name of [Reader.PageImage].
//
// Deprecated: Use [Reader.PageImage].
func (r *Reader) Picture(ctx context.Context, in extract.Input, n int, rotation int, width int) ([]byte, error) {
	return r.PageImage(ctx, in, n, rotation, width)
}

// SomePages is the former name of [Reader.ReadPages].
//
// Deprecated: Use [Reader.ReadPages].
func (r *Reader) SomePages(ctx context.Context, in extract.Input, numbers []int) ([]doc.Page, error) {
	return r.ReadPages(ctx, in, numbers)
}

// Reason is the former name of [UserError].
//
// Deprecated: Use [UserError].
func Reason(err error) *doc.Error { return UserError(err) }
