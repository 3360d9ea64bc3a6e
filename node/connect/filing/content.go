package filing

import (
	"bytes"
	"context"
	"errors"
	"io"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/envelope"
)

const (
	pdfExtension    = ".pdf"
	xmlExtension    = ".xml"
	resultExtension = ".json"
)

// spooledFile is a connect.TempFile in a spool.
type spooledFile struct {
	connect.Spool
	size int64
}

func (f spooledFile) Size() int64 { return f.size }

// unwrappedFile is the content of a temporary file.
type unwrappedFile struct {
	*io.SectionReader
	io.Closer
}

// openContent returns the searchable PDF of r and its extension. An XML e-invoice has no pages, and the PDF of an encrypted
// file would lack its password, so their originals are returned instead, without a signature envelope.
func openContent(ctx context.Context, site connect.Site, r doc.Record) (connect.TempFile, string, error) {
	pdf, refusal := site.SearchablePDF(ctx, r.ID)
	extension, signature := pdfExtension, "%PDF-"
	switch code := doc.CodeOf(refusal); {
	case refusal == nil:
		return pdf, extension, nil
	case code == doc.Invalid && r.Result.Pages == 0:
		extension, signature = xmlExtension, "<"
	case (code == doc.Forbidden || doc.DetailOf(refusal) == doc.DetailPassword) && r.Cut == nil:
	default:
		return nil, "", refusal
	}
	original, err := spoolOriginal(ctx, site, r.ID)
	if err != nil {
		return nil, "", err
	}
	if content, err := envelope.Open(original, original.Size()); err == nil {
		head := make([]byte, 1024)
		if n, _ := content.ReadAt(head, 0); bytes.Contains(head[:n], []byte(signature)) {
			return unwrappedFile{content, original}, extension, nil
		}
	}
	_ = original.Close() // a temporary file
	return nil, "", refusal
}

func spoolOriginal(ctx context.Context, site connect.Site, id doc.ID) (connect.TempFile, error) {
	original, err := site.Original(ctx, id)
	if err != nil {
		return nil, err
	}
	defer func() { _ = original.Close() }()
	spool, err := site.Deliver.Spool()
	if err != nil {
		return nil, err
	}
	size, err := io.Copy(io.NewOffsetWriter(spool, 0), original)
	if err != nil {
		return nil, errors.Join(err, spool.Close())
	}
	return spooledFile{spool, size}, nil
}
