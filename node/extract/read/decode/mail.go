package decode

import (
	"bufio"
	"bytes"
	"fmt"
	"image"
	"io"
	"mime"
	"net/mail"
	"net/textproto"
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/charset"
	"github.com/recto-edge/recto/node/sys/mailheader"
)

// maxMultipart is how deep multipart bodies may be nested within one message.
const maxMultipart = 20

// letter is what a person wrote in a message.
type letter struct {
	header      mail.Header
	plain, html []byte            // UTF-8
	pieces      []bodyPiece       // of plain and html, as they were sent
	encodings   []charset.Decoded // of plain and html, without their text
	images      []mailImage       // attached images that may be logos
}

// mail collects the documents of one MIME message, and lists its other parts.
func (u *unpacker) mail(r io.Reader, folder string, depth int) error {
	in := bufio.NewReader(within{u.ctx, r})
	start, _ := in.Peek(64) // a shorter message is valid
	first, hasMark := strings.CutPrefix(string(start), utf8Mark)
	if hasMark {
		_, _ = in.Discard(len(utf8Mark)) // these bytes are buffered
	}
	m, err := mailheader.Read(in)
	if err != nil {
		return doc.Unreadable(doc.DetailDamaged, "the header of the e-mail is damaged: save the e-mail again, or send its attachments", err)
	}
	// The ID of a part from composeMail does not cover a field that follows a byte order mark.
	if name, _, _ := strings.Cut(first, ":"); hasMark && slices.Contains(memoFields, strings.ToLower(name)) {
		delete(m.Header, textproto.CanonicalMIMEHeaderKey(name))
	}
	return u.collectMessage(m.Header, folder, depth, func() error { return u.entity(m, folder, depth, 0) })
}

const utf8Mark = "\ufeff"

var boundary = regexp.MustCompile(`(?i)boundary\s*=\s*(?:"([^"]+)"|([^\s;]+))`)

// contentType reads the type of a part. Many programs write parameters that the
// standard forbids; what they mean is clear all the same.
func contentType(h mail.Header) (kind string, params map[string]string) {
	said := h.Get("Content-Type")
	kind, params, err := mime.ParseMediaType(said)
	if err == nil {
		return kind, params
	}
	kind, _, _ = strings.Cut(strings.ToLower(said), ";")
	if kind = strings.TrimSpace(kind); !strings.Contains(kind, "/") {
		if said == "" {
			return "text/plain", nil
		}
		return "application/octet-stream", nil
	}
	params = map[string]string{}
	if m := boundary.FindStringSubmatch(said); m != nil {
		params["boundary"] = m[1] + m[2]
	}
	return kind, params
}

// entity looks into one part of a message: a leaf, or several parts.
func (u *unpacker) entity(m mailheader.Message, folder string, depth, level int) error {
	if m.Damaged {
		u.warnOnce(doc.WarnPartTruncated, folder+headerName)
	}
	kind, params := contentType(m.Header)
	if kind == "multipart/encrypted" {
		return doc.Unreadable(doc.DetailPassword, "the e-mail is encrypted: save the files in it and send them", nil)
	}
	if !strings.HasPrefix(kind, "multipart/") || params["boundary"] == "" {
		return u.leaf(m.Header, kind, m.Body, folder, depth, level)
	}
	if level >= maxMultipart {
		return doc.Unreadable(doc.DetailDepth,
			fmt.Sprintf("the parts of the e-mail are nested more than %d deep: save its attachments and send them", maxMultipart), nil)
	}
	parts, lines := splitMultipart(m.Body, params["boundary"])
	for {
		raw, err := parts.NextRawPart()
		if err == io.EOF { //nolint:errorlint // a wrapped io.EOF means that the closing delimiter is missing
			if lines.hasPartAfterEnd() {
				u.warnOnce(doc.WarnMailTruncated)
			}
			return u.ctx.Err()
		}
		if err != nil {
			u.warnOnce(doc.WarnMailTruncated)
			return u.ctx.Err()
		}
		p, err := mailheader.Read(raw)
		if err != nil {
			u.warnOnce(doc.WarnPartDamaged, folder+clean(""))
			continue
		}
		if kind == "multipart/digest" && p.Header.Get("Content-Type") == "" {
			p.Header["Content-Type"] = []string{"message/rfc822"}
		}
		if err := u.entity(p, folder, depth, level+1); err != nil {
			return err
		}
	}
}

// leaf reads one attached file into memory, decoded.
func (u *unpacker) leaf(h mail.Header, kind string, body io.Reader, folder string, depth, level int) error {
	name, declared := attachmentName(h), headerParameter(h.Get("Content-Type"), "charset")
	if u.isRecoded && transferEncoding(h) == "" {
		declared = charset.UTF8
	}
	inline := name == "" && !strings.HasPrefix(strings.ToLower(h.Get("Content-Disposition")), "attachment")
	b, err := readContent(h, body, u.left)
	if err := u.take(int64(len(b))); err != nil {
		return err
	}
	if inline && (kind == "text/plain" || kind == "text/html" || kind == "text/enriched") && !bytes.HasPrefix(b, []byte("%PDF-")) {
		if err != nil {
			u.warnOnce(doc.WarnPartTruncated, folder+bodyName)
		}
		return u.written(b, kind, declared, folder, depth)
	}
	if name = clean(name); name == "unnamed" && kind == "message/rfc822" {
		name = "message.eml"
	}
	name = folder + name
	if err != nil {
		u.warn(doc.WarnPartTruncated, name)
	}
	if len(b) == 0 {
		return u.addMailFile(mailFile{name: name, mediaType: kind}, depth)
	}
	switch kind {
	case "message/rfc822":
		return u.nested(b, KindMail, name, depth)
	case "application/pkcs7-mime", "application/x-pkcs7-mime":
		if !isSignedFile(b) {
			return u.unpackSMIME(b, name, folder, depth, level)
		}
	case "application/ms-tnef", "application/vnd.ms-tnef":
		if !isTNEF(b) && kindOf(b[:min(len(b), 4096)]) == "" {
			u.warn(doc.WarnWinmailDamaged)
			return nil
		}
	}
	id := strings.Trim(h.Get("Content-Id"), "<> ")
	return u.addMailFile(mailFile{name: name, mediaType: kind, charset: declared, contentID: id, data: b}, depth)
}

// decoded gives a header as it is meant.
func decoded(s string) string {
	d := &mime.WordDecoder{CharsetReader: func(declared string, r io.Reader) (io.Reader, error) {
		b, err := io.ReadAll(r)
		return strings.NewReader(decodeLabel(b, declared)), err
	}}
	if out, err := d.DecodeHeader(s); err == nil {
		return out
	}
	return s
}

// decodeLabel converts a name or a header value to UTF-8. Such text is too short to detect its encoding.
func decodeLabel(b []byte, declared string) string {
	return charset.Decode(b, charset.Hints{Declared: declared, Default: charset.Western}).Text
}

// harmless are types of parts whose absence costs nobody a document.
var harmless = regexp.MustCompile(`(?i)\.(ics|vcf|p7s|asc|sig|txt|html?|css|gif)$`)

// receipts begin files that tax offices and mail services put beside an invoice: its signature, what they noted of it.
var receipts = regexp.MustCompile(`^\W*(?:<\?xml[^>]*>\s*)?(?:<!--[^>]*-->\s*)*<(?:[\w.-]+:)?(?:Signature|FileMetadati|MetadatiInvioFile|RicevutaConsegna|postacert)\b`)

// What is smaller, or much wider than high, is a logo or a banner and no picture of a
// document.
const (
	leastShort = 400 // pixels of the shorter side
	bannerWide = 2.5 // times as wide as high
)

// decorates says whether a picture in a message only makes it look nice.
func decorates(b []byte, kind Kind) bool {
	if kind != KindJPEG && kind != KindPNG && kind != KindWebP {
		return false
	}
	c, _, err := image.DecodeConfig(bytes.NewReader(b))
	return err == nil && (min(c.Width, c.Height) < leastShort || float64(c.Width) > bannerWide*float64(c.Height))
}

// written notes what a person wrote, and takes out the files that old programs put
// into the text.
func (u *unpacker) written(b []byte, kind, declared, folder string, depth int) error {
	if kind != "text/html" {
		rest, files := uudecode(b)
		for _, f := range files {
			if err := u.take(int64(len(f.body))); err != nil {
				return err
			}
			if err := u.addMailFile(mailFile{name: folder + clean(f.name), data: f.body}, depth); err != nil {
				return err
			}
		}
		b = rest
	}
	if kind != htmlType {
		kind = plainType
	}
	u.addPiece(u.letter, bodyPiece{mediaType: kind, declared: declared, data: b, separator: "\n"})
	return nil
}
