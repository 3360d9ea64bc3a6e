package decode

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"io"
	"net/mail"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/charset"
)

// This file reads TNEF (MS-OXTNEF), the format of Outlook's winmail.dat: a list of attributes, first those of the
// message and then those of each attachment.

// tnefMark begins a TNEF file. A key of two bytes follows.
const tnefMark = "\x78\x9f\x3e\x22"

// isTNEF reports whether head begins a TNEF file.
func isTNEF(head []byte) bool { return bytes.HasPrefix(head, []byte(tnefMark)) }

// IDs of TNEF attributes, without the data type in the upper half.
const (
	tnefSubject              = 0x8004
	tnefBody                 = 0x800c
	tnefData                 = 0x800f
	tnefTitle                = 0x8010
	tnefNextAttachment       = 0x9002
	tnefMessageProperties    = 0x9003
	tnefAttachmentProperties = 0x9005
	tnefCodePage             = 0x9007
)

// tnefHeaderSize is the size of an attribute's level, ID and length. The data and a checksum of two bytes follow.
const tnefHeaderSize = 9

// tnefPart is the message or one attachment of a TNEF file. Its slices refer to the file.
type tnefPart struct {
	title, data []byte // the subject and the plain body, or the short file name and the content
	properties  mapiProperties
}

// unpackTNEF collects the documents of a TNEF file that is a message of its own.
func (u *unpacker) unpackTNEF(r io.ReaderAt, size int64, folder string, depth int) error {
	if size > u.left {
		return u.take(size)
	}
	b := make([]byte, size)
	if _, err := io.ReadFull(io.NewSectionReader(r, 0, size), b); err != nil {
		return damaged(err)
	}
	header, first := mail.Header{}, len(u.parts)
	return u.collectMessage(header, folder, depth, func() error {
		m, err := u.walkTNEF(b, folder, depth)
		if err != nil {
			return err
		}
		header["From"] = []string{strings.TrimSpace(m.text(mapiSenderName) + " " + m.text(mapiSenderEmail))}
		header["Subject"] = []string{cmp.Or(m.text(mapiSubject), m.decode(m.title))}
		switch rtf := describe([]byte(`{\rtf`)); {
		case len(u.letter.plain)+len(u.letter.html) > 0 || len(m.properties[mapiRTFBody].data) == 0:
		case len(u.parts) > first: // most winmail.dat files have a covering note in RTF
			u.skip(folder+bodyName, rtf)
		default:
			u.warn(doc.WarnPartOmitted, folder+bodyName, rtf)
		}
		return nil
	})
}

// addTNEFContent adds the body and the attachments in the winmail.dat b to the message that is being unpacked.
func (u *unpacker) addTNEFContent(b []byte, folder string, depth int) error {
	files := u.files
	_, err := u.walkTNEF(b, folder, depth)
	if err == nil && u.files == files { // at most a body in RTF, which the message also has as text
		u.warn(doc.WarnPartSkipped, folder+"winmail.dat")
	}
	return err
}

// tnefMessage is the message of a TNEF file, with the character set of its 8-bit strings.
type tnefMessage struct {
	tnefPart
	charset string
}

// decode converts an 8-bit string of the file to UTF-8.
func (m *tnefMessage) decode(b []byte) string { return mapiValue{mapiTypeANSI, b}.text(m.charset) }

// text returns a string property of the message in UTF-8, or "".
func (m *tnefMessage) text(id uint16) string { return m.properties[id].text(m.charset) }

// walkTNEF adds the attachments and the body in the TNEF file b to the current message. It keeps what precedes any damage.
func (u *unpacker) walkTNEF(b []byte, folder string, depth int) (*tnefMessage, error) {
	m := &tnefMessage{}
	var attachment *tnefPart
	intact := len(b) >= len(tnefMark)+2
	for b = b[min(len(b), len(tnefMark)+2):]; len(b) >= tnefHeaderSize; {
		id, size := binary.LittleEndian.Uint16(b[1:]), int64(binary.LittleEndian.Uint32(b[5:]))
		if size > int64(len(b)-tnefHeaderSize) {
			intact = intact && len(bytes.Trim(b, "\x00\r\n ")) == 0
			break
		}
		data := b[tnefHeaderSize : tnefHeaderSize+size]
		b = b[min(int64(len(b)), tnefHeaderSize+size+2):]
		if id == tnefNextAttachment {
			if err := u.addTNEFAttachment(m, attachment, folder, depth); err != nil {
				return nil, err
			}
			attachment = &tnefPart{}
		} else if attachment == nil && (id == tnefData || id == tnefTitle || id == tnefAttachmentProperties) {
			attachment = &tnefPart{}
		}
		intact = m.setAttribute(attachment, id, data) && intact
	}
	if err := u.addTNEFAttachment(m, attachment, folder, depth); err != nil {
		return nil, err
	}
	if !intact {
		u.warn(doc.WarnPartTruncated, folder+"winmail.dat")
	}
	return m, u.addTNEFBody(m)
}

// setAttribute stores an attribute in m or in its current attachment. It returns false if the attribute is damaged.
func (m *tnefMessage) setAttribute(attachment *tnefPart, id uint16, data []byte) bool {
	switch id {
	case tnefSubject:
		m.title = data
	case tnefBody:
		m.data = data
	case tnefCodePage:
		m.charset = charsetOfCodePage(data)
	case tnefMessageProperties:
		return m.properties.parse(data)
	case tnefTitle:
		attachment.title = data
	case tnefData:
		attachment.data = data
	case tnefAttachmentProperties:
		return attachment.properties.parse(data)
	}
	return true
}

// addTNEFBody makes the body of m that of the current message, in each form that the message lacks.
func (u *unpacker) addTNEFBody(m *tnefMessage) error {
	plain, html := cmp.Or(m.text(mapiPlainBody), m.decode(m.data)), m.properties[mapiHTMLBody]
	if plain == "" && len(html.data) == 0 {
		return nil
	}
	if err := u.take(int64(len(plain) + len(html.data))); err != nil {
		return err
	}
	u.fillBody(u.letter, bodyPiece{mediaType: plainType, declared: charset.UTF8, data: []byte(plain)})
	if html.kind == mapiTypeBinary {
		declared := charsetOfCodePage(m.properties[mapiInternetCodePage].data)
		u.fillBody(u.letter, bodyPiece{mediaType: htmlType, declared: declared, data: bytes.TrimRight(html.data, "\x00")})
	} else {
		u.fillBody(u.letter, bodyPiece{mediaType: htmlType, declared: charset.UTF8, data: []byte(html.text(m.charset))})
	}
	return nil
}

// addTNEFAttachment collects the documents of attachment a, if it is not nil.
func (u *unpacker) addTNEFAttachment(m *tnefMessage, a *tnefPart, folder string, depth int) error {
	if a == nil {
		return nil
	}
	text := func(id uint16) string { return a.properties[id].text(m.charset) }
	f := mailFile{
		name:      folder + clean(cmp.Or(text(mapiLongName), m.decode(a.title), text(mapiShortName), text(mapiDisplayName))),
		mediaType: strings.ToLower(text(mapiMediaType)), contentID: text(mapiContentID), data: a.data,
	}
	// For an embedded message, the attribute holds only a placeholder.
	if content := a.properties[mapiData].content(); len(f.data) == 0 || isTNEF(content) {
		f.data = content
	}
	if err := u.take(int64(len(f.data))); err != nil {
		return err
	}
	if isTNEF(f.data) {
		return u.nested(f.data, KindMail, f.name, depth)
	}
	return u.addOutlookFile(f, folder, depth)
}
