package einvoice

import (
	"fmt"
	"strings"

	"github.com/recto-edge/recto/node/extract/markup"
)

// embeddedFiles selects the names of the files embedded in UBL and CII (BT-125). A file without a name is
// identified by its reference.
const embeddedFiles query = "AdditionalDocumentReference/Attachment/EmbeddedDocumentBinaryObject@filename " +
	"AdditionalDocumentReference[Attachment/EmbeddedDocumentBinaryObject][Attachment/EmbeddedDocumentBinaryObject@filename!]/ID " +
	agreement + "AdditionalReferencedDocument/AttachmentBinaryObject@filename " +
	agreement + "AdditionalReferencedDocument[AttachmentBinaryObject][AttachmentBinaryObject@filename!]/IssuerAssignedID"

// maxAttachmentList is the maximum number of characters in the list of attachment names.
const maxAttachmentList = 1000

// warnOfAttachments adds a warning that lists the values at all paths of q, which are names of embedded files.
func (b *builder) warnOfAttachments(n *markup.Node, q query) {
	var names []string
	for path := range strings.FieldsSeq(string(q)) {
		names = append(names, selectValues(n, path)...)
	}
	if len(names) == 0 {
		return
	}
	list := []rune(strings.Join(strings.Fields(strings.Join(names, ", ")), " "))
	if len(list) > maxAttachmentList {
		list = append(list[:maxAttachmentList], '…')
	}
	b.warnings = append(b.warnings, fmt.Sprintf("The e-invoice has embedded attachments, which Recto keeps in the original file but does not show: %s", string(list)))
}
