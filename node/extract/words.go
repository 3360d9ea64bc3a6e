package extract

import (
	"context"
	"errors"
	"slices"
	"sync/atomic"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/decode"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/rules/split"
	"github.com/recto-edge/recto/node/extract/structured/einvoice"
)

// maxXML is the size limit of a standalone XML file, in bytes.
const maxXML = 64 << 20

// Words is the content that was read from one file, before any fields are extracted: page text, e-invoice data and
// nested files. It is plain data. Using it has no side effects, opens no file and needs no OCR engine.
type Words struct {
	// Reading holds the words on each page.
	Reading doc.Reading
	Parts   []Part // for an archive, e-mail or batch: the files in it

	invoice []doc.Field // from an e-invoice that the file is or holds
	// attachments describes the files embedded in the e-invoice.
	attachments []doc.Attachment
	// pages is the number of pages.
	pages    int
	unpacked bool       // an archive or e-mail: there is nothing but Parts
	plan     split.Plan // how the pages are split into documents
	warnings []doc.Warning
	// analysis holds what splitting derived from the pages, until Answer takes it. It may be nil.
	analysis *atomic.Pointer[layout.Analysis]
	// spent is the time taken, keyed by processing stage.
	spent map[string]time.Duration
}

// Words reads the text on a file's pages and the data from exact sources in the file, such as an e-invoice. Errors
// are *doc.Error with a Detail, or the cause of ctx if it ends first.
func (r *Reader) Words(ctx context.Context, in Input) (Words, error) {
	sw := newStopwatch()
	stop := sw.stage("open")
	f, err := r.open(ctx, in)
	stop()
	if err != nil {
		return Words{}, err
	}
	w := Words{pages: f.NumPages, warnings: slices.Clone(f.WarningDetails)}
	if f.NumPages == 0 && len(f.Parts) > 0 {
		w.Parts, w.unpacked = f.Parts, true // they read from in.R, which outlives f
	} else {
		err = r.readContent(ctx, in, f, sw, &w)
	}
	w.spent = sw.times()
	return w, errors.Join(err, f.Close())
}

// readContent fills w with an opened file's e-invoice data, its page text and, for a batch, its parts.
func (r *Reader) readContent(ctx context.Context, in Input, f *decode.File, sw *stopwatch, w *Words) error {
	var invoices []einvoice.File
	if !in.PictureOnly || f.Kind == decode.KindXML {
		stop := sw.stage("structured")
		found, err := parseEInvoices(in, f)
		stop()
		if err != nil {
			return err
		}
		if len(found.lot) > 0 {
			w.Parts, w.unpacked = found.lot, true
			return nil
		}
		invoices, w.warnings, w.attachments = found.invoices, append(w.warnings, found.warnings...), describeAttachments(found.attachments)
	}
	in.exact = len(invoices) > 0
	if in.Reading != nil {
		w.Reading = *in.Reading
	} else if err := r.readPages(ctx, in, f, sw, &w.Reading); err != nil {
		return err
	}
	if len(invoices) > 0 {
		chosen := einvoice.Choose(invoices, w.Reading.Pages)
		w.invoice, w.warnings = chosen.Fields, append(w.warnings, chosen.Warnings...)
	}
	w.plan = batchOf(in, f, w.startAnalysis(), w.invoice)
	switch {
	case w.isBatch():
		w.Parts = r.partsOf(in, f, w.Reading, w.plan)
	case len(w.invoice) == 0 && !in.Whole && !in.PictureOnly: // the attachments of an e-invoice belong to it
		w.Parts, w.unpacked = f.Parts, len(f.Parts) > 0 && decode.IsPortfolioCover(w.Reading.Pages)
	}
	return nil
}

// IsTextOnly reports whether the page text is the file's entire content. It returns false if the file also has nested
// files, e-invoice data or warnings.
func (w Words) IsTextOnly() bool {
	return len(w.Parts)+len(w.invoice)+len(w.warnings) == 0 && !w.unpacked
}

// WordsFromPages wraps already recognised pages in a Words value. The value describes a file with a single document,
// and with no nested files or e-invoice data.
func WordsFromPages(pages doc.Reading) Words { return Words{Reading: pages, pages: len(pages.Pages)} }

// isBatch reports whether the file holds several documents, which are in Parts.
func (w Words) isBatch() bool { return len(w.plan.Documents) > 0 && !w.plan.Whole() }

// modelsUsed returns the names of the models that contributed to a reading.
func (r *Reader) modelsUsed(reading doc.Reading) []string {
	if slices.ContainsFunc(reading.Pages, func(p doc.Page) bool { return p.Source == doc.FromOCR }) {
		return r.Models()
	}
	return []string{Revision}
}

// orEmpty returns s, or an empty non-nil slice if s is nil.
func orEmpty[T any](s []T) []T {
	if s == nil {
		return []T{}
	}
	return s
}

// errorMessage returns the user-facing message of a doc.Error, or the text of any other error.
func errorMessage(err error) string {
	if e, ok := errors.AsType[*doc.Error](err); ok {
		return e.Message
	}
	return err.Error()
}
