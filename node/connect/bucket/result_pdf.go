package bucket

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/doc/lifecycle"
)

// pdfSuffix ends the key of every result PDF, so that none is imported as a new document.
const pdfSuffix = ".recto.pdf"

// ResultPDF describes the searchable PDF of one document in a Result.
type ResultPDF struct {
	Document doc.ID `json:"document"`
	Key      string `json:"key,omitempty"`   // of the PDF in the bucket
	Error    string `json:"error,omitempty"` // why the document has no PDF
}

// writtenPDF records a result PDF in the bucket.
type writtenPDF struct {
	Key string `json:"k"`
	// Version changes when the PDF must be written again. A review does not change it.
	Version string `json:"v"`
}

// pdfKey returns the key of the PDF of document id in the result r of the object key: KEY.recto.pdf for the object's own
// document, and KEY.ID.recto.pdf for a document within it.
func (w *watcher) pdfKey(key string, r Result, id doc.ID) string {
	base := strings.TrimSuffix(resultKey(w.addr, w.setting, key), resultSuffix)
	if id == r.ID {
		return base + pdfSuffix
	}
	return base + "." + string(id) + pdfSuffix
}

// isResultPDF reports whether key is that of a PDF in the result whose JSON file is base+resultSuffix.
func isResultPDF(key, base string) bool {
	id, isPDF := strings.CutSuffix(strings.TrimPrefix(key, base+"."), pdfSuffix)
	return key == base+pdfSuffix || isPDF && doc.ID(id).Valid()
}

// syncPDFs makes the bucket hold one PDF for each processed document in r, and no others. It updates e.PDFs, also if
// it fails, and returns the PDFs and the documents for which none can be made.
func (w *watcher) syncPDFs(ctx context.Context, key string, e *objectRecord, r Result) (all []ResultPDF, err error) {
	obsolete, err := w.existingPDFs(ctx, key, e, r)
	if err != nil {
		return nil, err
	}
	for _, d := range append([]doc.Record{r.Record}, r.Documents...) {
		pdf := ResultPDF{Document: d.ID, Key: w.pdfKey(key, r, d.ID)}
		if d.Result == nil || !lifecycle.IsCurrent(d) || !w.setting.ResultPDF && !obsolete[pdf.Key] {
			continue
		}
		if pdf.Error, err = w.writePDF(ctx, pdf.Key, e, d); err != nil {
			return nil, err
		}
		if pdf.Error != "" {
			pdf.Key = ""
		}
		delete(obsolete, pdf.Key)
		all = append(all, pdf)
	}
	for key := range obsolete {
		if err := w.src.Remove(ctx, Object{Key: key}); err != nil && !errors.Is(err, errGone) {
			return nil, err
		}
		e.forgetPDF(key)
	}
	return all, nil
}

// existingPDFs returns the keys of the PDFs of the object key. After an erasure it also lists the bucket, because e lacks
// the PDFs that another node has written.
func (w *watcher) existingPDFs(ctx context.Context, key string, e *objectRecord, r Result) (map[string]bool, error) {
	keys := map[string]bool{}
	for _, written := range e.PDFs {
		keys[written.Key] = true
	}
	hasLostPDF := func(d doc.Record) bool { return lifecycle.IsErased(d) || lifecycle.IsReplaced(d) }
	if !w.setting.ResultPDF || !hasLostPDF(r.Record) && !slices.ContainsFunc(r.Documents, hasLostPDF) {
		return keys, nil
	}
	base := strings.TrimSuffix(w.pdfKey(key, r, r.ID), pdfSuffix)
	err := w.src.List(ctx, base+".", "", func(objects []Object) error {
		for _, o := range objects {
			if isResultPDF(o.Key, base) {
				keys[o.Key] = true
			}
		}
		return nil
	})
	if errors.Is(err, errRefused) { // the access key may list only the folder from which it imports
		return keys, nil
	}
	return keys, err
}

// writePDF writes the PDF of d to key, unless e shows that it is up to date. It returns the reason if d has no PDF, and
// an error if a retry may help.
func (w *watcher) writePDF(ctx context.Context, key string, e *objectRecord, d doc.Record) (reason string, err error) {
	if err := accessscope.CheckExport(d); err != nil {
		return messageOf(err), nil
	}
	written := writtenPDF{key, fmt.Sprintf("%.8x", sha256.Sum256(fmt.Append(nil, d.ID, d.Result.Models)))}
	if slices.Contains(e.PDFs, written) {
		return "", nil
	}
	pdf, err := w.b.cfg.SearchablePDF(ctx, d.ID)
	if code := doc.CodeOf(err); err != nil && (code == doc.Unavailable || code == doc.Full || ctx.Err() != nil) {
		return "", cmp.Or(context.Cause(ctx), err)
	}
	if err != nil {
		w.b.cfg.Logger.Warn("cannot create the result PDF; the result file states the reason", "bucket", w.name, "id", d.ID, "error", err)
		return messageOf(err), nil
	}
	defer pdf.Close()
	if err := w.src.Write(ctx, key, "application/pdf", io.NewSectionReader(pdf, 0, pdf.Size())); err != nil {
		return "", err
	}
	e.forgetPDF(key)
	e.PDFs = append(e.PDFs, written)
	return "", nil
}

// forgetPDF removes the PDF with the given key from e.
func (e *objectRecord) forgetPDF(key string) {
	e.PDFs = slices.DeleteFunc(e.PDFs, func(written writtenPDF) bool { return written.Key == key })
}
