package decode

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"slices"

	"github.com/recto-edge/recto/internal/pdffile"
	"github.com/recto-edge/recto/node/doc"
)

// PageCopier is a PDFDocument that can give some of its pages as a PDF of their
// own. Pages are counted from 0; the same pages give the same bytes every time.
// A PDF of more than limit bytes is an error.
type PageCopier interface {
	Extract(ctx context.Context, pages []int, limit int) ([]byte, error)
}

// PrunedPart is what Part.Open returns for pages of a PDF from which it removed unused images, such as those of other pages.
type PrunedPart struct {
	io.ReadCloser
	// FormerID is the ID of the same pages with these images, as releases up to 0.10.0 store them.
	FormerID doc.ID
}

// PagesOf gives some pages of a file (1 for the first) as a file of their own, a
// PDF whose bytes depend on nothing but theirs. The pages of a PDF stay as they
// are, without the images that they do not show; of other formats they become pictures. It is made when the part is opened,
// as long as in.R can be read; its Size is not known before. If the file is damaged
// and the part may therefore be incomplete, Open reports the part as damaged too.
func PagesOf(in Input, kind Kind, limits Limits, engine PDF, name string, pages []int) Part {
	limits = limits.withDefaults()
	return Part{Name: name, Kind: KindPDF, open: func() (io.ReadCloser, error) {
		ctx, budget := withCPULimit(context.Background(), limits.FileTimeout)
		defer budget.stop()
		var b, pruned []byte
		err := guard("extract pages of "+in.Name, func() (err error) {
			if kind == KindPDF {
				b, pruned, err = copyPages(ctx, in, limits, engine, pages)
			} else {
				b, err = paintPages(ctx, in, limits, engine, pages)
			}
			return err
		})
		if err != nil {
			return nil, explain(ctx, err)
		}
		if pruned != nil {
			return PrunedPart{io.NopCloser(bytes.NewReader(pruned)), doc.IDFromDigest(sha256.Sum256(b))}, nil
		}
		return io.NopCloser(bytes.NewReader(b)), nil
	}}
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
	zeroBased := make([]int, len(pages))
	for i, n := range pages {
		zeroBased[i] = n - 1
	}
	copied, err = copier.Extract(ctx, zeroBased, int(limits.MaxUnpacked))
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

// paintPages makes a PDF of the pictures of pages.
func paintPages(ctx context.Context, in Input, limits Limits, engine PDF, pages []int) ([]byte, error) {
	f, err := Open(ctx, in, limits, engine)
	if err != nil {
		return nil, err
	}
	var w pictureBook
	for _, n := range pages {
		if err = w.add(ctx, f, n); err != nil {
			err = fmt.Errorf("page %d: %w", n, err)
			break
		}
	}
	if err = errors.Join(err, f.Close()); err != nil {
		return nil, err
	}
	lostPages := slices.ContainsFunc(f.WarningDetails, func(w doc.Warning) bool {
		return w.Code == doc.WarnPageListDamaged || w.Code == doc.WarnPageListLoop
	})
	if lostPages && slices.Contains(pages, f.NumPages) {
		return append(w.bytes(), damagedSourceMark...), nil
	}
	return w.bytes(), nil
}
