package pdfium

import (
	"context"
	"errors"
	"fmt"

	"github.com/klippa-app/go-pdfium/requests"
)

// Copy returns the whole document as PDFium writes it: unencrypted, without object streams, and with a single
// cross-reference table. It returns ErrMemory if the copy has more than limit bytes.
func (d *Document) Copy(ctx context.Context, limit int) ([]byte, error) {
	out := &bounded{limit: limit}
	out.Grow(min(limit, int(d.src.Size+d.src.Size/16)))
	err := d.do(ctx, func(in *instance) error {
		return in.guarded(ctx, "copy the file", func() error { return d.saveCopy(in, out) })
	})
	if out.over {
		return nil, fmt.Errorf("copy the file: %w", ErrMemory)
	}
	return out.Bytes(), err
}

// saveCopy writes the whole file to out, without encryption.
func (d *Document) saveCopy(in *instance, out *bounded) error {
	from, err := d.openAgain(in)
	if err != nil {
		return err
	}
	_, err = in.owner.FPDF_SaveAsCopy(&requests.FPDF_SaveAsCopy{Document: from, FileWriter: out, Flags: requests.SaveFlagRemoveSecurity})
	_, closeErr := in.owner.FPDF_CloseDocument(&requests.FPDF_CloseDocument{Document: from})
	return errors.Join(err, closeErr)
}

// IsEncrypted reports whether the document has a password, also if it opens without one.
func (d *Document) IsEncrypted(ctx context.Context) (encrypted bool, err error) {
	err = d.do(ctx, func(in *instance) error {
		revision, err := in.long(ctx, "FPDF_GetSecurityHandlerRevision", uint64(d.doc))
		encrypted = int32(revision) >= 0
		return err
	})
	return encrypted, err
}

// IsSigned reports whether the document has a digital signature. An empty signature field does not count.
func (d *Document) IsSigned(ctx context.Context) (signed bool, err error) {
	const maxFields = 100
	err = d.do(ctx, func(in *instance) error {
		count, err := in.long(ctx, "FPDF_GetSignatureCount", uint64(d.doc))
		for i := 0; err == nil && !signed && i < min(int(int32(count)), maxFields); i++ {
			var field, size uint64
			if field, err = in.long(ctx, "FPDF_GetSignatureObject", uint64(d.doc), uint64(i)); err == nil {
				size, err = in.long(ctx, "FPDFSignatureObj_GetContents", field, 0, 0)
			}
			signed = uint32(size) > 0
		}
		return err
	})
	return signed, err
}
