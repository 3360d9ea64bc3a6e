package einvoice

import (
	"bytes"
	"cmp"
	"encoding/base64"
	"path"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/markup"
)

// Attachment is a file that is embedded in an e-invoice.
type Attachment struct {
	Name string // as the sender wrote it; a label, never a path
	Data []byte
}

// attachmentMapping locates embedded files. The queries are relative to each element at path.
type attachmentMapping struct {
	path      string
	name      query
	format    query  // file extension or media type, for a name without an extension
	data      query  // Base64, unless plainText matches
	plainText string // path that matches if the data is not encoded
}

// embeddedFiles locates the files embedded in UBL and CII (BT-125). A file without a name is named after its
// reference.
var embeddedFiles = []attachmentMapping{
	{
		path: "AdditionalDocumentReference", name: "Attachment/EmbeddedDocumentBinaryObject@filename ID",
		format: "Attachment/EmbeddedDocumentBinaryObject@mimeCode", data: "Attachment/EmbeddedDocumentBinaryObject",
	},
	{
		path: agreement + "AdditionalReferencedDocument", name: "AttachmentBinaryObject@filename IssuerAssignedID",
		format: "AttachmentBinaryObject@mimeCode", data: "AttachmentBinaryObject",
	},
}

// MaxAttachments is the maximum number of attachments that are listed for one e-invoice.
const MaxAttachments = 100

// maxAttachmentName is the maximum number of characters in the name of an attachment.
const maxAttachmentName = 200

// addAttachments decodes the files embedded below n. It warns of files that cannot be decoded.
func (b *builder) addAttachments(n *markup.Node, mappings []attachmentMapping) {
	seen := 0
	for _, m := range mappings {
		for _, k := range selectNodes(n, m.path) {
			text := m.data.evaluate(k)
			if text == "" { // a reference to an external document
				continue
			}
			if seen++; seen > MaxAttachments {
				b.warnings = append(b.warnings, doc.NewWarning(doc.WarnEInvoiceAttachmentLimit))
				return
			}
			data, err := []byte(text), error(nil)
			if m.plainText == "" || len(selectNodes(k, m.plainText)) == 0 {
				data, err = decodeBase64(text)
			}
			name := attachmentName(m.name.evaluate(k), m.format.evaluate(k), data)
			if err != nil {
				b.warnings = append(b.warnings, doc.NewWarning(doc.WarnEInvoiceAttachmentDamaged, name))
				continue
			}
			b.attachments = append(b.attachments, Attachment{name, data})
		}
	}
}

// decodeBase64 decodes Base64 that may contain white space and may lack its padding.
func decodeBase64(text string) ([]byte, error) {
	return base64.RawStdEncoding.DecodeString(strings.Map(func(r rune) rune {
		if r == '=' || unicode.IsSpace(r) {
			return -1
		}
		return r
	}, text))
}

// attachmentName returns the name under which an attachment is saved. A name without an extension gets that of
// format, and compressed data gets the extension of its archive.
func attachmentName(name, format string, data []byte) string {
	name = CleanAttachmentName(name)
	if extension := strings.ToLower(path.Base("/" + format)); path.Ext(name) == "" && len(extension) > 1 && len(extension) <= len("xlsx") {
		name = CleanAttachmentName(name + "." + extension)
	}
	switch extension := strings.ToLower(path.Ext(name)); {
	case bytes.HasPrefix(data, []byte("\x1f\x8b")) && extension != ".gz":
		return name + ".gz"
	case bytes.HasPrefix(data, []byte("PK\x03\x04")) && (extension == "" || extension == ".pdf" || extension == ".xml" || extension == ".txt"):
		return name + ".zip"
	}
	return name
}

// CleanAttachmentName returns a sender's file name without folders and invisible characters, and of bounded length.
func CleanAttachmentName(name string) string {
	name = strings.Map(func(r rune) rune {
		if unicode.IsSpace(r) {
			return ' '
		}
		if !unicode.IsPrint(r) {
			return -1
		}
		return r
	}, name[strings.LastIndexAny(name, `/\`)+1:])
	if runes := []rune(name); len(runes) > maxAttachmentName {
		name = "…" + string(runes[len(runes)-maxAttachmentName:]) // the end has the extension
	}
	return cmp.Or(strings.Trim(name, " ."), "attachment")
}
