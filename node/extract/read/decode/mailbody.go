package decode

import (
	"bytes"
	"crypto/sha256"
	"io"
	"mime"
	"slices"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/charset"
)

// This file decodes the body of an e-mail, and makes a part of the body. The bytes of that part, and so its ID, depend
// only on the message: not on a chosen, default or guessed encoding.

// Media types of a body.
const (
	plainType = "text/plain"
	htmlType  = "text/html"
)

// bodyPiece is one of the texts that make up a body, as it was sent.
type bodyPiece struct {
	mediaType string
	declared  string // the charset, if any
	data      []byte
	separator string // follows the decoded text
}

// decodeAsStated returns the text of p without a choice or a guess.
func (p bodyPiece) decodeAsStated() charset.Decoded {
	return charset.Decode(p.data, charset.Hints{Declared: p.declared, Default: charset.Western})
}

// isUTF8 reports whether the bytes and the declaration of p leave no doubt that p is ASCII or UTF-8. NUL and ESC
// suggest UTF-16 and ISO 2022.
func (p bodyPiece) isUTF8() bool {
	return utf8.Valid(p.data) && !bytes.ContainsAny(p.data, "\x00\x1b") &&
		p.decodeAsStated().Text == string(bytes.TrimPrefix(p.data, []byte(utf8Mark)))
}

// decodePiece converts p to UTF-8. A choice does not override a correct declaration of UTF-8, because the choice also
// applies to the other pieces and messages of the file.
func (u *unpacker) decodePiece(p bodyPiece) charset.Decoded {
	hints := u.encoding
	hints.Declared = p.declared
	if declared, _ := charset.Canonical(p.declared); declared == charset.UTF8 && utf8.Valid(p.data) { // an unknown name is ignored
		hints.Chosen = ""
	}
	return charset.Decode(p.data, hints)
}

// addPiece appends p to the body of m.
func (u *unpacker) addPiece(m *letter, p bodyPiece) {
	if len(p.data)+len(p.separator) == 0 {
		return
	}
	decoded, to := u.decodePiece(p), m.body(p.mediaType)
	*to = append(append(*to, decoded.Text...), p.separator...)
	m.pieces = append(m.pieces, p)
	m.encodings = append(m.encodings, charset.Decoded{Encoding: decoded.Encoding, Guessed: decoded.Guessed})
}

// fillBody makes p the body of m in its media type, if that body is blank.
func (u *unpacker) fillBody(m *letter, p bodyPiece) {
	if to := m.body(p.mediaType); len(bytes.TrimSpace(*to)) == 0 {
		*to, m.pieces = nil, slices.DeleteFunc(m.pieces, func(blank bodyPiece) bool { return blank.mediaType == p.mediaType })
		u.addPiece(m, p)
	}
}

// body returns the decoded body of m in a media type.
func (m *letter) body(mediaType string) *[]byte {
	if mediaType == htmlType {
		return &m.html
	}
	return &m.plain
}

// warnOfUnusedChoice adds a warning if the chosen encoding applies to no piece of the body of m.
func (u *unpacker) warnOfUnusedChoice(m *letter) {
	chosen, _ := charset.Canonical(u.encoding.Chosen) // an unknown name is ignored
	if chosen != "" && !slices.ContainsFunc(m.encodings, func(d charset.Decoded) bool { return d.Encoding == chosen }) {
		u.skip(choiceName, reasonUnicode)
	}
}

// part returns the body of m as an e-mail without attachments, which Open lays out as pages. Unless the whole body is
// UTF-8, each piece keeps its bytes and its charset, so that the part can be reprocessed in another encoding.
func (m *letter) part(name string) Part {
	converted := composeMail(m.header, "alternative", m.convertedBodies())
	if !slices.ContainsFunc(m.pieces, func(p bodyPiece) bool { return !p.isUTF8() }) {
		return memoryPart(name+".eml", KindMail, converted)
	}
	var files []mailFile
	for _, p := range m.pieces {
		if p.isUTF8() {
			p.declared = charset.UTF8
		}
		if p.declared != "" {
			p.mediaType = mime.FormatMediaType(p.mediaType, map[string]string{"charset": p.declared})
		}
		files = append(files, mailFile{mediaType: p.mediaType, data: p.data})
	}
	original, formerID := composeMail(m.header, "mixed", files), doc.IDFromDigest(sha256.Sum256(converted))
	return Part{Name: name + ".eml", Size: int64(len(original)), Kind: KindMail, open: func() (io.ReadCloser, error) {
		return PrunedPart{io.NopCloser(bytes.NewReader(original)), formerID}, nil
	}}
}

// convertedBodies returns one file in UTF-8 for each media type of the body of m.
func (m *letter) convertedBodies() (files []mailFile) {
	for _, mediaType := range []string{plainType, htmlType} {
		var text []byte
		for _, p := range m.pieces {
			if p.mediaType == mediaType {
				text = append(append(text, p.decodeAsStated().Text...), p.separator...)
			}
		}
		if len(text) > 0 {
			files = append(files, mailFile{mediaType: mediaType + "; charset=utf-8", data: text})
		}
	}
	return files
}
