package decode

import (
	"bytes"
	"cmp"
	"encoding/base64"
	"fmt"
	"io"
	"mime"
	"net/mail"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/read/envelope"
)

// This file decides what becomes of each part of an e-mail: a document, or a warning with the reason why not.

// Reasons why a part is not a document.
const (
	reasonEmpty        = "the file is empty"
	reasonMetadata     = "it contains only file system metadata"
	reasonLogo         = "it appears to be a logo or a banner"
	reasonNote         = "it is a covering note"
	reasonNoAmount     = "it contains no amount"
	reasonTable        = "CSV files are not read as documents"
	reasonAncillary    = "it is a signature, a calendar entry or another accompanying file"
	reasonHiddenSheet  = "the sheet is hidden"
	reasonNotRendered  = "it cannot be read in this file format: save the document as PDF"
	reasonUncalculated = "the formula has no stored result: open the workbook in a spreadsheet program and save it"
	reasonUnicode      = "the text is already in Unicode"
	reasonLink         = "the invoice appears to be behind a link, and Recto does not follow links: download the invoice and upload it"
)

// bodyName names the body of a message among its parts.
const bodyName = "message text"

// choiceName names the encoding that a user chose in warnings.
const choiceName = "the chosen encoding"

// headerName names the header of a message, or of one of its parts, in warnings.
const headerName = "message header"

// mailFile is a file attached to a message. Only name and data are always known.
type mailFile struct {
	name, mediaType, charset, contentID string
	data                                []byte
}

// skip lists a routine part that is not a document. Unlike omit, it does not request a review.
func (u *unpacker) skip(name, reason string) {
	if len(u.warnings) >= maxWarnings/2 { // leave room for the omissions
		u.unlisted++
		return
	}
	u.warn(doc.WarnPartSkipped, name, reason)
}

// omitAttachment holds a container for a file that was not read, with the warning w. For the attachment of an e-mail, w
// identifies the sender and the kind of file, so that a reviewer's answer can be remembered.
func (u *unpacker) omitAttachment(f mailFile, w doc.Warning) {
	if u.letter != nil {
		if from, err := mail.ParseAddress(lastAddress.FindString(u.letter.header.Get("From"))); err == nil {
			w = w.FromSender(from.Address, cmp.Or(path.Ext(f.name), f.mediaType))
		}
	}
	u.addWarning(w)
}

// lastAddress matches the address at the end of a From header, whose display name may be malformed.
var lastAddress = regexp.MustCompile(`<[^<>]+>\s*$|[^\s<>"]+@[^\s<>"]+\s*$`)

// omitText lists a text file that is no document. Any text in an attachment holds the e-mail.
func (u *unpacker) omitText(f mailFile, text, reason string) {
	if u.letter == nil || !value.HasAlnum(text) {
		u.skip(f.name, reason)
		return
	}
	u.omitAttachment(f, doc.NewWarning(doc.WarnPartOmitted, f.name, reason))
}

// memoryPart returns a Part with the content b.
func memoryPart(name string, kind Kind, b []byte) Part {
	return Part{Name: name, Size: int64(len(b)), Kind: kind, open: func() (io.ReadCloser, error) {
		return io.NopCloser(bytes.NewReader(b)), nil
	}}
}

// ancillaryType matches the media types of parts that are never documents.
var ancillaryType = regexp.MustCompile(`^text/(calendar|(x-)?vcard|css|rfc822-headers|x-amp-html|watch-html)$|^application/(.*-signature|pgp-keys|ics)$`)

// isMetadata reports whether the file that begins with head is a Mac resource fork or a folder's view settings.
func isMetadata(name string, head []byte) bool {
	base := path.Base(name)
	return bytes.HasPrefix(head, []byte("\x00\x05\x16\x07")) ||
		kindOf(head) == "" && (strings.HasPrefix(base, ".") || strings.Contains(name, "__MACOSX/") || base == "Thumbs.db")
}

// textFileName matches the names of text and HTML files.
var textFileName = regexp.MustCompile(`(?i)\.(txt|text|x?html?)$`)

// htmlPattern matches tags that identify HTML.
var htmlPattern = regexp.MustCompile(`(?i)<(!doctype html|html|body|table|div|p|br)[\s/>]`)

// addMailFile makes a document of an attached file, unpacks the file, or lists it with the reason why it is skipped.
func (u *unpacker) addMailFile(f mailFile, depth int) error {
	f = unwrapMailFile(f)
	head := f.data[:min(len(f.data), 4096)]
	kind := kindOf(head)
	switch {
	case isMetadata(f.name, head):
		u.skip(f.name, reasonMetadata)
	case len(f.data) == 0 && (harmless.MatchString(f.name) || ancillaryType.MatchString(f.mediaType)):
		u.skip(f.name, reasonEmpty)
	case len(f.data) == 0:
		u.warn(doc.WarnPartOmitted, f.name, reasonEmpty)
	case isTNEF(head) && u.letter != nil: // it holds the body and the attachments of the same message
		return u.addTNEFContent(f.data, strings.TrimSuffix(f.name, path.Base(f.name)), depth)
	case kind == KindArchive || kind == KindMail:
		return u.nested(f.data, kind, f.name, depth)
	case kind == "" && isOutlookMessage(bytes.NewReader(f.data), int64(len(f.data))):
		return u.nested(f.data, KindMail, f.name, depth)
	case kind == "" && isXLS(bytes.NewReader(f.data), int64(len(f.data))):
		u.parts = append(u.parts, memoryPart(f.name, KindOffice, f.data))
	case kind == "" && (strings.EqualFold(path.Ext(f.name), ".csv") || f.mediaType == "text/csv") && u.letter != nil:
		u.omitText(f, string(f.data), reasonTable)
		var table letter
		u.addPiece(&table, bodyPiece{mediaType: plainType, declared: f.charset, data: f.data})
		u.addUnreadText(&table)
	case isTextFile(f, kind):
		u.addTextFile(f)
	case kind == "" && (harmless.MatchString(f.name) || ancillaryType.MatchString(f.mediaType)), kind == KindXML && receipts.Match(head):
		u.skip(f.name, reasonAncillary)
	case kind == "":
		u.omitAttachment(f, doc.NewWarning(doc.WarnPartOmitted, f.name, describe(head)))
	case u.letter != nil && mayBeLogo(f, kind):
		u.letter.images = append(u.letter.images, mailImage{f, kind, len(u.parts)})
		fallthrough
	default:
		u.parts = append(u.parts, memoryPart(f.name, kind, f.data))
	}
	return nil
}

// mayNeedContent reports whether addMailFile may need more than the head of a file that kindOf does not recognise.
func mayNeedContent(name string, head []byte) bool {
	return bytes.HasPrefix(head, []byte(compoundSignature)) || envelope.IsSigned(head) || isTextFile(mailFile{name: name, data: head}, "")
}

// isTextFile reports whether f, whose content was recognised as kind, is plain text or HTML.
func isTextFile(f mailFile, kind Kind) bool {
	if kind != "" && kind != KindXML {
		return false
	}
	head := []byte(decodeLabel(f.data[:min(len(f.data), 4096)], f.charset))
	declared := textFileName.MatchString(f.name) || f.mediaType == "text/html" || f.mediaType == "text/plain" && !harmless.MatchString(f.name)
	if kind == KindXML { // HTML with an XML declaration or in UTF-16 looks like XML
		return declared && htmlPattern.Match(head)
	}
	return isText(bytes.ReplaceAll(head, []byte("\x1a"), nil)) && (declared || htmlPattern.Match(head) || isHTML(head))
}

// addTextFile makes a document of a text or HTML file that contains an amount.
func (u *unpacker) addTextFile(f mailFile) {
	var body letter
	piece := bodyPiece{mediaType: plainType, declared: f.charset, data: f.data}
	if text := piece.decodeAsStated().Text; htmlPattern.MatchString(text) || htmlStart.MatchString(text) {
		piece.mediaType = htmlType
	}
	u.addPiece(&body, piece)
	if u.letter != nil {
		body.header = u.letter.header
	}
	switch text, err := body.text(); {
	case err != nil:
		u.warn(doc.WarnPartOmitted, f.name, errorText(officeError(err)))
	case len(amountsIn(text)) == 0:
		u.omitText(f, text, reasonNoAmount)
		u.addUnreadText(&body)
	default:
		u.parts = append(u.parts, body.part(f.name))
	}
}

// collectMessage runs walk, which adds the body and the attachments of one message, and then decides which of the
// images and whether the body are documents. The body of the outermost message is left to openContainer if the
// message has no other document.
func (u *unpacker) collectMessage(header mail.Header, folder string, depth int, walk func() error) error {
	enclosing, first := u.letter, len(u.parts)
	m := &letter{header: header}
	u.letter = m
	defer func() { u.letter = enclosing }()
	if err := walk(); err != nil {
		return err
	}
	if u.addUnreadText(m); u.unread != nil {
		u.messages = JoinCoveringTexts(u.messages, m.coveringText())
		return u.ctx.Err()
	}
	logos := u.removeLogos(m)
	if depth == 1 && !u.mbox && len(u.parts) == 0 {
		m.addCoveringText(logos)
		u.outermost, u.ornaments = *m, logos
		return u.ctx.Err()
	}
	u.skipLogos(logos)
	attached := slices.Clone(u.parts[first:])
	u.mergeInvoiceCopies(header, first)
	m.addCoveringText(u.parts[first:])
	u.addBody(m, folder+bodyName, attached)
	return u.ctx.Err()
}

// addBody makes a document of the body of m if the body is an invoice, and otherwise lists it under name. attached
// are the message's other documents.
func (u *unpacker) addBody(m *letter, name string, attached []Part) {
	text, err := m.text()
	switch {
	case err != nil:
		u.warn(doc.WarnPartOmitted, name, errorText(officeError(err)))
	case strings.TrimSpace(text) == "":
		if len(attached) == 0 {
			u.skip(name, reasonNoAmount)
		}
	case len(attached) == 0 && len(amountsIn(text)) > 0, len(attached) > 0 && u.isSeparateInvoice(text, attached):
		u.parts = append(u.parts, m.part(name))
	case m.linksToInvoice(text) && !mentionsAttachment(text) && !u.mayContainInvoice(attached):
		u.warn(doc.WarnPartOmitted, name, reasonLink)
	case len(attached) == 0:
		u.skip(name, reasonNoAmount)
	default:
		u.skip(name, reasonNote)
	}
}

// composeMail returns a multipart e-mail of the given subtype with files, and with the sender, date and subject of
// header. The same arguments yield the same bytes, so reprocessing an e-mail creates no new documents.
func composeMail(header mail.Header, subtype string, files []mailFile) []byte {
	b := fmt.Appendf(nil, "MIME-Version: 1.0\r\nContent-Type: multipart/%s; boundary=\"=_part\"\r\n", subtype)
	for _, name := range []string{"From", "Date", "Subject"} {
		if v := decoded(header.Get(name)); v != "" {
			b = fmt.Appendf(b, "%s: %s\r\n", name, mime.QEncoding.Encode("utf-8", strings.ToValidUTF8(v[:min(len(v), 500)], "")))
		}
	}
	for _, f := range files {
		b = fmt.Appendf(b, "\r\n--=_part\r\nContent-Type: %s\r\nContent-Transfer-Encoding: base64\r\n", f.mediaType)
		if f.name != "" {
			b = fmt.Appendf(b, "Content-Disposition: %s\r\n", mime.FormatMediaType("attachment", map[string]string{"filename": f.name}))
		}
		for line := range slices.Chunk(f.data, 57) {
			b = base64.StdEncoding.AppendEncode(append(b, "\r\n"...), line)
		}
	}
	return append(b, "\r\n--=_part--\r\n"...)
}
