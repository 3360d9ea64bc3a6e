package decode

import (
	"bytes"
	"encoding/base64"
	"errors"
	"image"
	"io"
	"mime"
	"mime/multipart"
	"mime/quotedprintable"
	"net/mail"
	"net/textproto"
	"regexp"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// maxMultipart is how deep multipart bodies may be nested within one message.
const maxMultipart = 20

// letter is what a person wrote in a message.
type letter struct {
	header      mail.Header
	plain, html []byte      // UTF-8
	images      []mailImage // attached images that may be logos
}

// mail collects the documents of one MIME message, and lists its other parts.
func (u *unpacker) mail(r io.Reader, folder string, depth int) error {
	m, err := mail.ReadMessage(within{u.ctx, r})
	if err != nil {
		return doc.Unreadable(doc.DetailDamaged, "the e-mail is damaged and cannot be read", err)
	}
	return u.collectMessage(m.Header, folder, depth, func() error {
		return u.entity(textproto.MIMEHeader(m.Header), m.Body, folder, depth, 0)
	})
}

var boundary = regexp.MustCompile(`(?i)boundary\s*=\s*(?:"([^"]+)"|([^\s;]+))`)

// contentType reads the type of a part. Many programs write parameters that the
// standard forbids; what they mean is clear all the same.
func contentType(h textproto.MIMEHeader) (kind string, params map[string]string) {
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
func (u *unpacker) entity(h textproto.MIMEHeader, body io.Reader, folder string, depth, level int) error {
	kind, params := contentType(h)
	if kind == "multipart/encrypted" {
		return doc.Unreadable(doc.DetailPassword, "the e-mail is encrypted: save the files in it and send them", nil)
	}
	if !strings.HasPrefix(kind, "multipart/") || params["boundary"] == "" {
		return u.leaf(h, kind, body, folder, depth, level)
	}
	if level >= maxMultipart {
		return doc.Unreadable(doc.DetailDepth, "the parts of the e-mail are nested too deep", nil)
	}
	parts := multipart.NewReader(body, params["boundary"])
	for {
		p, err := parts.NextRawPart()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			if u.ctx.Err() != nil {
				return u.ctx.Err()
			}
			u.warn(doc.WarnMailTruncated)
			return nil
		}
		if kind == "multipart/digest" && p.Header.Get("Content-Type") == "" {
			p.Header.Set("Content-Type", "message/rfc822")
		}
		if err := u.entity(p.Header, p, folder, depth, level+1); err != nil {
			return err
		}
	}
}

// leaf reads one attached file into memory, decoded.
func (u *unpacker) leaf(h textproto.MIMEHeader, kind string, body io.Reader, folder string, depth, level int) error {
	name, charset := attachmentName(h), headerParameter(h.Get("Content-Type"), "charset")
	inline := name == "" && !strings.HasPrefix(strings.ToLower(h.Get("Content-Disposition")), "attachment")
	switch strings.ToLower(strings.TrimSpace(h.Get("Content-Transfer-Encoding"))) {
	case "base64":
		body = base64.NewDecoder(base64.StdEncoding, noBlanks{body})
	case "quoted-printable":
		body = quotedprintable.NewReader(body)
	}
	b, err := io.ReadAll(io.LimitReader(body, u.left+1))
	if err := u.take(int64(len(b))); err != nil {
		return err
	}
	if inline && (kind == "text/plain" || kind == "text/html" || kind == "text/enriched") && !bytes.HasPrefix(b, []byte("%PDF-")) {
		return u.written(b, kind, charset, folder, depth)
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
		if kindOf(b[:min(len(b), 4096)]) != KindXML { // a signed e-invoice has the same media type
			return u.unpackSMIME(b, name, folder, depth, level)
		}
	case "application/ms-tnef", "application/vnd.ms-tnef":
		if !isTNEF(b) && kindOf(b[:min(len(b), 4096)]) == "" {
			u.warn(doc.WarnWinmailDamaged)
			return nil
		}
	}
	id := strings.Trim(h.Get("Content-Id"), "<> ")
	return u.addMailFile(mailFile{name: name, mediaType: kind, charset: charset, contentID: id, data: b}, depth)
}

// decoded gives a header as it is meant.
func decoded(s string) string {
	d := &mime.WordDecoder{CharsetReader: func(charset string, r io.Reader) (io.Reader, error) {
		b, err := io.ReadAll(r)
		return bytes.NewReader(toUTF8(b, charset)), err
	}}
	if out, err := d.DecodeHeader(s); err == nil {
		return out
	}
	return s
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
func (u *unpacker) written(b []byte, kind, charset, folder string, depth int) error {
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
	to := &u.letter.plain
	if kind == "text/html" {
		to = &u.letter.html
	}
	*to = append(append(*to, decodeText(b, charset)...), '\n')
	return nil
}

// noBlanks drops what base64 in mails holds beside its alphabet.
type noBlanks struct{ r io.Reader }

func (n noBlanks) Read(p []byte) (int, error) {
	for {
		got, err := n.r.Read(p)
		kept := 0
		for _, c := range p[:got] {
			if c > ' ' {
				p[kept] = c
				kept++
			}
		}
		if kept > 0 || err != nil {
			return kept, err
		}
	}
}
