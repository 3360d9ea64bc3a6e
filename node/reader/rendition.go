package reader

import (
	"context"
	"errors"
	"io"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/export/rendition"
	"github.com/recto-edge/recto/node/extract"
)

// WriteRendition writes a document as a searchable PDF, as text or as Markdown. Only a PDF needs the original, in.
// After an error, the caller must discard what was written.
func (r *Reader) WriteRendition(ctx context.Context, w io.Writer, f rendition.Format, in extract.Input, d rendition.Document) (rendition.Info, error) {
	if f != rendition.PDF || len(d.Reading.Pages) == 0 {
		return rendition.Write(ctx, w, f, nil, d)
	}
	withoutPassword := in
	withoutPassword.Password = ""
	original, err := r.engine.OpenFile(ctx, withoutPassword)
	if d.Encrypted = doc.DetailOf(err) == doc.DetailPassword; d.Encrypted {
		original, err = r.engine.OpenFile(ctx, in)
	}
	if err != nil {
		return rendition.Info{}, err
	}
	info, err := rendition.Write(ctx, w, f, original, d)
	return info, errors.Join(err, original.Close())
}

// Copy implements decode.CopyablePDF.
func (p pdfDocument) Copy(ctx context.Context, limit int) ([]byte, error) {
	return p.d.Copy(ctx, limit)
}

// IsSigned implements decode.CopyablePDF.
func (p pdfDocument) IsSigned(ctx context.Context) (bool, error) { return p.d.IsSigned(ctx) }

// IsEncrypted reports whether the document has a password, so that a rendition can note its removal.
func (p pdfDocument) IsEncrypted(ctx context.Context) (bool, error) { return p.d.IsEncrypted(ctx) }
