package extract

import (
	"context"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/stopwatch"
	"github.com/recto-edge/recto/node/extract/detect/split"
	"github.com/recto-edge/recto/node/extract/read"
	"github.com/recto-edge/recto/node/extract/read/decode"
	"github.com/recto-edge/recto/node/extract/structure"
)

// Words is the content that was read from one file, before any fields are extracted: page text, e-invoice data and
// nested files. It is plain data. Using it has no side effects, opens no file and needs no OCR engine.
type Words struct {
	// Reading holds the words on each page.
	Reading doc.Reading
	Parts   []Part // for an archive, e-mail or batch: the files in it

	file     read.Summary
	unpacked bool               // an archive or e-mail: there is nothing but Parts
	plan     split.Plan         // how the pages are split into documents
	analysis *structure.Pending // what splitting derived from the pages
	// isRearranged reports that a person has changed the order of the pages, or joined them with other files.
	isRearranged bool
	// spent is the time taken, keyed by processing stage.
	spent map[string]time.Duration
}

// Words reads the text on a file's pages and the data from exact sources in the file, such as an e-invoice. Errors
// are *doc.Error with a Detail, or the cause of ctx if it ends first.
func (r *Reader) Words(ctx context.Context, in Input) (Words, error) {
	sw := stopwatch.New()
	f, err := r.files.File(ctx, in.forReading(), sw)
	if err != nil {
		return Words{}, err
	}
	w := Words{Reading: f.Reading, file: f.Summary}
	if f.IsContainer {
		w.Parts, w.unpacked = f.Parts, true
	} else {
		r.findParts(ctx, in, f, &w)
	}
	w.spent = sw.Times()
	return w, nil
}

// findParts adds to w the documents of a batch, or else those that the file encloses. f is the content of in.
//
// A file is not split if it is an e-invoice, if it is only measured, or if it needed a password, because its pages must
// not be stored unprotected. A person's cut applies also to an e-invoice.
func (r *Reader) findParts(ctx context.Context, in Input, f read.File, w *Words) {
	var pages []doc.Page
	pages, w.analysis = structure.Start(f.Reading.Pages)
	mayHaveParts := !in.Whole && !in.PictureOnly && len(f.Invoice) == 0 // the attachments of an e-invoice belong to it
	switch {
	case in.Password != "" || in.PictureOnly:
	case len(in.Cut) > 0:
		w.plan, w.isRearranged = split.By(ownPages(in.Cut), f.PageCount), slices.ContainsFunc(in.Cut, isRearranged)
	case mayHaveParts && f.PageCount > 1:
		w.plan = in.findDocuments(pages, r.files.OneProgram(ctx, in.forReading(), f))
	}
	if w.isBatch() {
		for _, d := range w.plan.Documents {
			part := r.files.PagesAsPart([]read.Source{{Input: in.forReading().Input, File: f}}, decode.SourcePages(0, d.Pages))
			part.Type = d.Type
			w.Parts = append(w.Parts, part)
		}
	} else if mayHaveParts && !in.IsPart {
		w.Parts, w.unpacked = f.Parts, len(f.Parts) > 0 && decode.IsPortfolioCover(f.Reading.Pages)
	}
}

func isRearranged(d doc.SplitDocument) bool { return len(d.From) > 0 || !slices.IsSorted(d.Pages) }

// ownPages returns the documents of cut that have only the file's own pages. The caller makes the others.
func ownPages(cut []doc.SplitDocument) []doc.SplitDocument {
	return slices.DeleteFunc(slices.Clone(cut), func(d doc.SplitDocument) bool { return len(d.From) > 0 })
}

// IsTextOnly reports whether the page text is the file's entire content. It returns false if the file also has nested
// files, e-invoice data or warnings.
func (w Words) IsTextOnly() bool {
	return len(w.Parts)+len(w.file.Invoice)+len(w.file.Warnings) == 0 && !w.unpacked
}

// EInvoice returns the fields of the e-invoice that the file is or contains, or nil. The caller must not modify them.
func (w Words) EInvoice() []doc.Field { return w.file.Invoice }

// WordsFromPages wraps already recognised pages in a Words value. The value describes a file with a single document,
// and with no nested files or e-invoice data.
func WordsFromPages(pages doc.Reading) Words {
	return Words{Reading: pages, file: read.Summary{PageCount: len(pages.Pages)}}
}

// isBatch reports whether the file holds several documents, which are in Parts.
func (w Words) isBatch() bool { return w.isRearranged || len(w.plan.Documents) > 0 && !w.plan.Whole() }
