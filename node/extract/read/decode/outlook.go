package decode

import (
	"bytes"
	"cmp"
	"errors"
	"io"
	"maps"
	"net/mail"
	"slices"
	"strings"

	"github.com/richardlehane/mscfb"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/charset"
	"github.com/recto-edge/recto/node/sys/mailheader"
)

// compoundSignature begins a compound file, the container of Outlook messages and of old Office files.
const compoundSignature = "\xd0\xcf\x11\xe0"

// Names in an Outlook message (MS-OXMSG). A property's stream is named by the prefix, its ID and its type.
const (
	msgProperty   = "__substg1.0_"
	msgAttachment = "__attach_version1.0_"

	msgSubject     = "0037"
	msgHeaders     = "007D"
	msgSenderName  = "0C1A"
	msgSenderEmail = "0C1F"
	msgPlainBody   = "1000"
	msgRTFBody     = "1009"
	msgHTMLBody    = "1013"
	msgDisplayName = "3001"
	msgData        = "3701"
	msgShortName   = "3704"
	msgLongName    = "3707"
	msgMediaType   = "370E"
	msgContentID   = "3712"

	msgTypeStorage = "000D"
	msgTypeANSI    = "001E"
	msgTypeUnicode = "001F"
	msgTypeBinary  = "0102"
)

// msgEntry is a stream or a storage (a directory) of an Outlook message.
type msgEntry struct {
	data     []byte
	children map[string]*msgEntry
}

// child returns the named entry of e, which is added if it is missing.
func (e *msgEntry) child(name string) *msgEntry {
	if e.children == nil {
		e.children = map[string]*msgEntry{}
	}
	if e.children[name] == nil {
		e.children[name] = &msgEntry{}
	}
	return e.children[name]
}

// binary returns the binary property with the given ID, or nil.
func (e *msgEntry) binary(id string) []byte { return e.child(msgProperty + id + msgTypeBinary).data }

// text returns the string property with the given ID in UTF-8, or "".
func (e *msgEntry) text(id string) string {
	text := decodeLabel(e.child(msgProperty+id+msgTypeUnicode).data, "utf-16le")
	return strings.TrimRight(cmp.Or(text, decodeLabel(e.ansi(id), "")), "\x00")
}

// ansi returns the string property with the given ID if it is stored in a code page, or nil.
func (e *msgEntry) ansi(id string) []byte {
	return bytes.TrimRight(e.child(msgProperty+id+msgTypeANSI).data, "\x00")
}

// bodyPiece returns the body that the message e stores under the given ID.
func (e *msgEntry) bodyPiece(id, mediaType string) bodyPiece {
	if len(e.child(msgProperty+id+msgTypeUnicode).data) > 0 {
		return bodyPiece{mediaType: mediaType, declared: charset.UTF8, data: []byte(e.text(id))}
	}
	return bodyPiece{mediaType: mediaType, data: e.ansi(id)}
}

// isOutlookMessage reports whether r is a compound file with message properties.
func isOutlookMessage(r io.ReaderAt, size int64) (found bool) {
	head := make([]byte, len(compoundSignature))
	if _, err := r.ReadAt(head, 0); err != nil || string(head) != compoundSignature {
		return false
	}
	err := guard("open compound file", func() error {
		file, err := mscfb.New(io.NewSectionReader(r, 0, size))
		found = err == nil && slices.ContainsFunc(file.File, func(f *mscfb.File) bool {
			return len(f.Path) == 0 && strings.HasPrefix(f.Name, msgProperty)
		})
		return err
	})
	return err == nil && found
}

// unpackOutlook collects the documents of an Outlook message (.msg).
func (u *unpacker) unpackOutlook(r io.ReaderAt, size int64, folder string, depth int) error {
	if size > u.left {
		return u.take(size)
	}
	root := &msgEntry{}
	err := guard("read Outlook message", func() error {
		file, err := mscfb.New(io.NewSectionReader(r, 0, size))
		if err != nil {
			return err
		}
		left := size
		for _, f := range file.File[1:] { // the first entry is the root
			entry := root
			for _, name := range f.Path {
				entry = entry.child(name)
			}
			if entry = entry.child(f.Name); f.FileInfo().IsDir() {
				continue
			}
			if left -= f.Size; left < 0 || f.Size < 0 {
				return errors.New("streams exceed the file size")
			}
			entry.data = make([]byte, f.Size)
			if _, err := io.ReadFull(f, entry.data); err != nil {
				return err
			}
		}
		return nil
	})
	if err != nil {
		return doc.Unreadable(doc.DetailDamaged, "the Outlook message is damaged: save it again, or send its attachments", err)
	}
	return u.unpackOutlookMessage(root, folder, depth)
}

// unpackOutlookMessage collects the documents of the message in storage m.
func (u *unpacker) unpackOutlookMessage(m *msgEntry, folder string, depth int) error {
	header := mail.Header{
		"From":    {strings.TrimSpace(m.text(msgSenderName) + " " + m.text(msgSenderEmail))},
		"Subject": {m.text(msgSubject)},
	}
	if original, err := mailheader.Read(strings.NewReader(m.text(msgHeaders) + "\r\n\r\n")); err == nil && !original.Damaged && original.Header.Get("From") != "" {
		header = original.Header
	}
	return u.collectMessage(header, folder, depth, func() error {
		u.addPiece(u.letter, m.bodyPiece(msgPlainBody, plainType))
		u.addPiece(u.letter, bodyPiece{mediaType: htmlType, data: m.binary(msgHTMLBody)})
		u.addPiece(u.letter, m.bodyPiece(msgHTMLBody, htmlType))
		size := len(u.letter.plain) + len(u.letter.html)
		if size == 0 && len(m.binary(msgRTFBody)) > 0 {
			u.warn(doc.WarnPartOmitted, folder+bodyName, describe([]byte(`{\rtf`)))
		}
		if err := u.take(int64(size)); err != nil {
			return err
		}
		for _, name := range slices.Sorted(maps.Keys(m.children)) {
			if !strings.HasPrefix(name, msgAttachment) {
				continue
			}
			if err := u.unpackOutlookAttachment(m.children[name], folder, depth); err != nil {
				return err
			}
		}
		return nil
	})
}

// unpackOutlookAttachment collects the documents of the attachment in storage a.
func (u *unpacker) unpackOutlookAttachment(a *msgEntry, folder string, depth int) error {
	name := folder + clean(cmp.Or(a.text(msgLongName), a.text(msgShortName), a.text(msgDisplayName)))
	data, mediaType := a.binary(msgData), strings.ToLower(a.text(msgMediaType))
	if err := u.take(int64(len(data))); err != nil {
		return err
	}
	if embedded := a.children[msgProperty+msgData+msgTypeStorage]; embedded != nil {
		if embedded.children["__properties_version1.0"] == nil { // an OLE object, not a message
			u.warn(doc.WarnPartOmitted, name, describe(nil))
			return nil
		}
		if err := u.checkDepth(name, depth); err != nil {
			return err
		}
		return u.skipUnreadable(name, u.unpackOutlookMessage(embedded, name+"/", depth+1))
	}
	return u.addOutlookFile(mailFile{name: name, mediaType: mediaType, contentID: a.text(msgContentID), data: data}, folder, depth)
}

// addOutlookFile is addMailFile for an attachment that Outlook has stored, which may be the message's signed content.
func (u *unpacker) addOutlookFile(f mailFile, folder string, depth int) error {
	switch f.mediaType {
	case "multipart/signed": // Outlook stores a signed message as one MIME attachment
		if m, err := mailheader.Read(bytes.NewReader(f.data)); err == nil {
			return u.entity(m, folder, depth, 1)
		}
	case "application/pkcs7-mime", "application/x-pkcs7-mime":
		if strings.EqualFold(f.name, folder+"smime.p7m") {
			return u.unpackSMIME(f.data, f.name, folder, depth, 1)
		}
	}
	return u.addMailFile(f, depth)
}
