package read

import (
	"context"
	"errors"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/stopwatch"
	"github.com/recto-edge/recto/node/extract/read/decode"
	"github.com/recto-edge/recto/node/extract/read/einvoice"
)

// File is the content of one file.
type File struct {
	Summary
	Kind    decode.Kind
	Reading doc.Reading
	// Parts holds the files in an archive or e-mail, the invoices of a lot, or the documents that a PDF encloses.
	Parts []decode.Part
	// IsContainer reports that the file has no content besides Parts.
	IsContainer bool
}

// Summary is what a file states besides the words of its pages.
type Summary struct {
	PageCount int
	// Invoice holds the fields of the e-invoice that the file is or contains.
	Invoice []doc.Field
	// Attachments describes the files that are embedded in the e-invoice.
	Attachments []doc.Attachment
	Warnings    []doc.Warning
}

// File reads the pages of a file and its e-invoice data. Errors are *doc.Error with a Detail, or the cause of ctx.
func (r *Reader) File(ctx context.Context, in Input, sw *stopwatch.Stopwatch) (File, error) {
	if in.Join != "" {
		return r.joinFiles(ctx, in, sw)
	}
	stop := sw.Stage("open")
	f, err := r.Open(ctx, in)
	stop()
	if err != nil {
		return File{}, err
	}
	out := File{
		Summary: Summary{PageCount: f.NumPages, Warnings: slices.Clone(f.WarningDetails)},
		Kind:    f.Kind, IsContainer: f.NumPages == 0 && len(f.Parts) > 0,
		Parts: f.Parts, // they read from in.R, which outlives f
	}
	if !out.IsContainer {
		err = r.readContent(ctx, in, f, sw, &out)
	}
	return out, errors.Join(err, f.Close())
}

// readContent fills out with an opened file's e-invoice data and its page text.
func (r *Reader) readContent(ctx context.Context, in Input, f *decode.File, sw *stopwatch.Stopwatch, out *File) error {
	var invoices []einvoice.File
	if !in.PictureOnly || f.Kind == decode.KindXML {
		stop := sw.Stage("structured")
		in.Encoding.Default = r.cfg.Encoding
		found, err := parseEInvoices(in, f)
		stop()
		if err != nil {
			return err
		}
		if len(found.lot) > 0 {
			out.Parts, out.IsContainer = found.lot, true
			return nil
		}
		invoices, out.Warnings, out.Attachments = found.invoices, append(out.Warnings, found.warnings...), describeAttachments(found.attachments)
	}
	in.exact = len(invoices) > 0
	if f.IsRecoded { // another machine may have decoded the text differently
		in.Reading, in.Share = nil, nil
	}
	if in.Reading != nil {
		out.Reading = *in.Reading
	} else if err := r.readPages(ctx, in, f, sw, &out.Reading); err != nil {
		return err
	}
	if len(invoices) > 0 {
		chosen := einvoice.Choose(invoices, out.Reading.Pages)
		out.Invoice, out.Warnings = chosen.Fields, append(out.Warnings, chosen.Warnings...)
	}
	return nil
}
