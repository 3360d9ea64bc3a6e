package read

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"path"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/decode"
	"github.com/recto-edge/recto/node/extract/read/einvoice"
	"github.com/recto-edge/recto/node/extract/read/envelope"
)

// maxXML is the size limit of a standalone XML file, in bytes.
const maxXML = 64 << 20

// eInvoices is the e-invoice data of one file.
type eInvoices struct {
	invoices    []einvoice.File
	attachments []einvoice.Attachment // embedded in the invoices, or in the PDF beside them
	lot         []decode.Part         // the invoices of an XML file that holds several; nothing else is set then
	warnings    []doc.Warning
}

// parseEInvoices parses the file itself or its XML attachments as e-invoices. An attachment that looks like an
// e-invoice but cannot be parsed holds the document, and the pages are used instead. A standalone e-invoice that is
// damaged or of an unsupported format is an error.
func parseEInvoices(in Input, f *decode.File) (out eInvoices, err error) {
	if f.Kind == decode.KindXML || f.MayBeEInvoice && in.ExpectsInvoice {
		return parseXMLFile(in, f)
	}
	for _, a := range f.Attachments {
		if strings.HasSuffix(strings.ToLower(a.Name), ".xml") {
			content, _ := envelope.Content(a.Data) // ParseFile rejects what is cut off
			invoice, err := einvoice.ParseFile(a.Name, content, in.Encoding)
			if err == nil {
				out.invoices, out.attachments = append(out.invoices, invoice), append(out.attachments, invoice.Attachments...)
				continue
			}
			if doc.DetailOf(err) != doc.DetailUnsupported {
				out.warnings = append(out.warnings, doc.NewWarning(doc.WarnEInvoiceUnreadable, err.Error()))
			}
		}
		out.attachments = append(out.attachments, einvoice.Attachment{Name: einvoice.CleanAttachmentName(a.Name), Data: a.Data})
	}
	if len(out.invoices) == 0 {
		return eInvoices{warnings: out.warnings}, nil
	}
	if len(out.attachments) > einvoice.MaxAttachments {
		out.attachments, out.warnings = out.attachments[:einvoice.MaxAttachments], append(out.warnings, doc.NewWarning(doc.WarnEInvoiceAttachmentLimit))
	}
	return out, nil
}

// parseXMLFile parses a standalone XML file as one e-invoice or, unless it must stay whole, as a lot.
func parseXMLFile(in Input, f *decode.File) (out eInvoices, err error) {
	raw, err := io.ReadAll(io.LimitReader(f.Content(), maxXML+1))
	if err != nil {
		return out, fmt.Errorf("read xml: %w", err)
	}
	if !in.Whole {
		singles, err := einvoice.Split(raw)
		for i, s := range singles {
			out.lot = append(out.lot, decode.NewPart(lotPartName(in.Name, i+1), decode.KindXML, s.Size(), s.Open))
		}
		if err != nil || len(singles) > 0 {
			return out, err
		}
	}
	invoice, err := einvoice.ParseFile(in.Name, raw, in.Encoding)
	return eInvoices{invoices: []einvoice.File{invoice}, attachments: invoice.Attachments}, err
}

// lotPartName returns the file name of the nth invoice of a lot.
func lotPartName(lot string, n int) string {
	base := strings.TrimSuffix(path.Base(strings.ReplaceAll(lot, `\`, "/")), ".p7m")
	return fmt.Sprintf("%s, invoice %d.xml", strings.TrimSuffix(base, path.Ext(base)), n)
}

// describeAttachments returns the name, size and digest of each attachment.
func describeAttachments(attachments []einvoice.Attachment) []doc.Attachment {
	var out []doc.Attachment
	for _, a := range attachments {
		sum := sha256.Sum256(a.Data)
		out = append(out, doc.Attachment{Name: a.Name, Size: int64(len(a.Data)), SHA256: hex.EncodeToString(sum[:])})
	}
	return out
}

// Attachment returns the file with the given SHA-256 digest that is embedded in an e-invoice, or a NotFound error.
func (r *Reader) Attachment(ctx context.Context, in Input, digest string) ([]byte, error) {
	f, err := r.Open(ctx, in)
	if err != nil {
		return nil, err
	}
	found, err := parseEInvoices(in, f)
	if err = errors.Join(err, f.Close()); err != nil {
		return nil, err
	}
	for i, a := range describeAttachments(found.attachments) {
		if a.SHA256 == digest {
			return found.attachments[i].Data, nil
		}
	}
	return nil, doc.Errorf(doc.NotFound, "the document has no such attachment")
}
