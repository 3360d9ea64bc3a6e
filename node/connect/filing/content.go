package filing

import (
	"bytes"
	"context"
	"errors"
	"io"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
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

// openContent returns the searchable PDF of r and its extension. An XML e-invoice has no pages, and the PDF of an encrypted
// file would lack its password, so their originals are returned instead.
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
	head := make([]byte, 1024)
	if n, _ := original.ReadAt(head, 0); !bytes.Contains(head[:n], []byte(signature)) {
		_ = original.Close() // a temporary file
		return nil, "", refusal
	}
	return original, extension, nil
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
