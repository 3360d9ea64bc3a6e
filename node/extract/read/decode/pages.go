package decode

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/pdffile"
)

// PageCopier is a PDFDocument that can give some of its pages as a PDF of their
// own. Pages are counted from 0; the same pages give the same bytes every time.
// A PDF of more than limit bytes is an error.
type PageCopier interface {
	Extract(ctx context.Context, pages []int, limit int) ([]byte, error)
}

// PrunedPart is what Part.Open returns for pages of a PDF, or the body of an e-mail, that may already be stored under a second ID.
type PrunedPart struct {
	io.ReadCloser
	// FormerID is the ID that the same pages have with their unused images, as negatives, or without the mark of a damaged
	// source that their own file bears. For a body, it is the ID of the body in UTF-8.
	FormerID doc.ID
}

// Source is a file from which pages are taken.
type Source struct {
	Input
	Kind Kind
}

// SourcePage identifies a page in a list of sources.
type SourcePage struct {
	Source int // index in the list
	Page   int // from 1
}

// SourcePages returns the pages with the given numbers of one source.
func SourcePages(source int, numbers []int) []SourcePage {
	pages := make([]SourcePage, len(numbers))
	for i, n := range numbers {
		pages[i] = SourcePage{source, n}
	}
	return pages
}

// OnlySource returns the source and the numbers of pages. ok is false unless all pages have the same source.
func OnlySource(pages []SourcePage) (source int, numbers []int, ok bool) {
	for _, p := range pages {
		if source = p.Source; source != pages[0].Source {
			return 0, nil, false
		}
		numbers = append(numbers, p.Page)
	}
	return source, numbers, len(pages) > 0
}

// PagesOf is [Assemble] for the pages of one file, from 1.
func PagesOf(in Input, kind Kind, limits Limits, engine PDF, name string, pages []int) Part {
	return Assemble([]Source{{in, kind}}, SourcePages(0, pages), limits, engine, name)
}

// Assemble returns the given pages, in that order, as one PDF. Its bytes depend only on the content of these pages'
// files, on the engine and on Go's compressors. Document IDs derive from them, so avoid any change: the same pages of
// another upload would become a second document. The pages of a PDF stay as they are, without the content of other pages;
// those of other formats become images.
//
// The PDF is made when the part is opened, as long as the sources can be read; its Size is not known before. If a source
// is damaged and the part may therefore be incomplete, [Open] reports the part as damaged too.
//
// Time is linear in the size of the sources, and memory in that of the largest source and the result. The result is
// limited to Limits.MaxPages pages and, unless all pages are images of one file, to Limits.MaxUnpacked bytes.
func Assemble(sources []Source, pages []SourcePage, limits Limits, engine PDF, name string) Part {
	limits = limits.withDefaults()
	return Part{Name: name, Kind: KindPDF, open: func() (io.ReadCloser, error) {
		if err := limits.CheckPageCount(len(pages)); err != nil {
			return nil, err
		}
		if slices.ContainsFunc(pages, func(p SourcePage) bool { return p.Source < 0 || p.Source >= len(sources) }) {
			return nil, doc.Errorf(doc.Invalid, "a page belongs to none of the %d files", len(sources))
		}
		if source, numbers, ok := OnlySource(pages); ok {
			in, err := unwrap(sources[source].Input)
			if err != nil {
				return nil, err
			}
			return extractPages(Source{in, sources[source].Kind}, numbers, limits, engine)
		}
		b, err := mergePages(sources, pages, limits, engine)
		if err != nil {
			return nil, err
		}
		return io.NopCloser(bytes.NewReader(b)), nil
	}}
}

// CheckPageCount returns an error if a document of count pages is empty or exceeds MaxPages.
func (l Limits) CheckPageCount(count int) error {
	if count == 0 {
		return noPages()
	}
	if limit := l.withDefaults().MaxPages; count > limit {
		return tooManyPages(count, limit)
	}
	return nil
}

// extractPages returns a PDF of some pages of one file.
func extractPages(from Source, pages []int, limits Limits, engine PDF) (io.ReadCloser, error) {
	ctx, budget := withCPULimit(context.Background(), limits.FileTimeout)
	defer budget.stop()
	var b, pruned []byte
	err := guard("extract pages of "+from.Name, func() (err error) {
		if from.Kind == KindPDF {
			b, pruned, err = copyPages(ctx, from.Input, limits, engine, pages)
		} else {
			b, pruned, err = paintPages(ctx, from.Input, limits, engine, pages)
		}
		return err
	})
	if err != nil {
		return nil, explain(ctx, err)
	}
	var former []byte
	if pruned != nil {
		former, b = b, pruned
	}
	if from.Kind == KindPDF && hasDamagedSource(from.Input) && !bytes.HasSuffix(b, []byte(damagedSourceMark)) {
		former, b = b, append(b, damagedSourceMark...)
	}
	if former != nil {
		return PrunedPart{io.NopCloser(bytes.NewReader(b)), doc.IDFromDigest(sha256.Sum256(former))}, nil
	}
	return io.NopCloser(bytes.NewReader(b)), nil
}

// copyPages returns the engine's copy of some pages. If that copy has images that the pages do not show, pruned omits them.
func copyPages(ctx context.Context, in Input, limits Limits, engine PDF, pages []int) (copied, pruned []byte, err error) {
	d, mended, err := openDocument(ctx, in, engine)
	if err != nil {
		return nil, nil, err
	}
	copier, ok := d.(PageCopier)
	if !ok {
		return nil, nil, errors.Join(doc.Errorf(doc.Unavailable, "this PDF engine cannot extract pages from a file"), d.Close())
	}
	copied, err = copier.Extract(ctx, pageIndices(pages), int(limits.MaxUnpacked))
	if err = errors.Join(err, d.Close()); err != nil {
		return nil, nil, err
	}
	if pruned, err = pdffile.Prune(ctx, copied); err != nil {
		return nil, nil, fmt.Errorf("remove the images of other pages: %w", err)
	}
	if mended || isTruncatedPDF(in) { // a lost object or update may belong to any page
		if copied = append(copied, damagedSourceMark...); pruned != nil {
			pruned = append(pruned, damagedSourceMark...)
		}
	}
	return copied, pruned, nil
}

// pageIndices converts page numbers, from 1, to indices.
func pageIndices(numbers []int) []int {
	indices := make([]int, len(numbers))
	for i, n := range numbers {
		indices[i] = n - 1
	}
	return indices
}

// paintPages makes a PDF of the pictures of pages. If that PDF shows negatives, corrected does not.
func paintPages(ctx context.Context, in Input, limits Limits, engine PDF, pages []int) (painted, corrected []byte, err error) {
	f, err := Open(ctx, in, limits, engine)
	if err != nil {
		return nil, nil, err
	}
	var w pictureBook
	for _, n := range pages {
		if err = w.add(ctx, f, n); err != nil {
			err = fmt.Errorf("page %d: %w", n, err)
			break
		}
	}
	if err = errors.Join(err, f.Close()); err != nil {
		return nil, nil, err
	}
	mark := ""
	if f.mayLackPages() && slices.Contains(pages, f.NumPages) {
		mark = damagedSourceMark
	}
	if len(w.negatives) > 0 {
		corrected = append(w.bytes(), mark...)
	}
	return append(w.withNegatives().bytes(), mark...), corrected, nil
}

// mayLackPages reports whether pages may be missing after the last one.
func (f *File) mayLackPages() bool {
	return slices.ContainsFunc(f.WarningDetails, func(w doc.Warning) bool {
		return w.Code == doc.WarnPageListDamaged || w.Code == doc.WarnPageListLoop
	})
}
