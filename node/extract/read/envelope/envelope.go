// Package envelope removes the CMS signature envelope (.p7m, RFC 5652) of a file of any format. It verifies no signature.
//
// Signing tools write BER with indefinite lengths, which encoding/asn1 rejects, and cut the content into pieces. An envelope
// may be binary, Base64 or PEM, and may hold another.
package envelope

import (
	"bytes"
	"encoding/base64"
	"io"

	"github.com/recto-edge/recto/node/doc"
)

// MaxBytes limits the size of a signed file, which is held in memory.
const MaxBytes = 256 << 20

const (
	signedDataOID    = "\x06\x09\x2a\x86\x48\x86\xf7\x0d\x01\x07\x02"
	envelopedDataOID = "\x06\x09\x2a\x86\x48\x86\xf7\x0d\x01\x07\x03"
	maxEnvelopes     = 4
	headBytes        = 256 // enough to recognise an envelope
)

// IsSigned reports whether head is the start of a signature envelope.
func IsSigned(head []byte) bool { return hasType(head, signedDataOID) }

// IsEncrypted reports whether head is the start of an encrypted CMS message.
func IsEncrypted(head []byte) bool { return hasType(head, envelopedDataOID) }

func hasType(head []byte, oid string) bool {
	p := parser{toBinary(head[:min(len(head), headBytes)])}
	return p.enter(tagSequence) && bytes.HasPrefix(p.rest, []byte(oid))
}

// toBinary decodes src if it is a sequence in Base64 or PEM.
func toBinary(src []byte) []byte {
	text := bytes.TrimSpace(src)
	if bytes.HasPrefix(text, []byte("-----BEGIN ")) {
		_, text, _ = bytes.Cut(text, []byte("\n"))
	}
	if !bytes.HasPrefix(text, []byte("M")) {
		return src
	}
	text, _, _ = bytes.Cut(text, []byte("-"))
	decoded, _ := base64.StdEncoding.AppendDecode(nil, text) // the parser detects missing content
	return decoded
}

// Content returns what src holds within all its envelopes, or src if it is not signed. If src is cut off or damaged, or is
// a signature without content, Content returns as much as it finds, and false.
func Content(src []byte) (content []byte, isWhole bool) {
	isWhole = true
	for depth := 0; IsSigned(src); depth++ {
		if depth == maxEnvelopes {
			return nil, false
		}
		p := parser{toBinary(src)}
		isFound := p.enter(tagSequence) && p.skip(0) && p.enter(tagContent) && // ContentInfo, and its type
			p.enter(tagSequence) && p.skip(0) && p.skip(0) && // SignedData, and its version and digests
			p.enter(tagSequence) && p.skip(0) && p.enter(tagContent) // EncapsulatedContentInfo, and its type
		src = nil
		isWhole = isFound && p.appendOctets(&src, 0) && isWhole
	}
	return src, isWhole
}

// Open returns the content of a file without its envelopes. A file that is not signed is not read beyond its first bytes.
// Errors: those of doc.Unreadable.
func Open(file io.ReaderAt, size int64) (*io.SectionReader, error) {
	head := make([]byte, min(size, headBytes))
	if n, _ := file.ReadAt(head, 0); !IsSigned(head[:n]) { // the format's reader reports an error
		return io.NewSectionReader(file, 0, size), nil
	}
	if size > MaxBytes {
		return nil, doc.Unreadable(doc.DetailUnsupported, "the signed file is larger than 256 MB: send its content without the signature", nil)
	}
	src := make([]byte, size)
	_, err := io.ReadFull(io.NewSectionReader(file, 0, size), src)
	content, isWhole := Content(src)
	if err != nil || !isWhole || len(content) == 0 {
		return nil, doc.Unreadable(doc.DetailDamaged, "the signed file is damaged, or holds only a signature: send the signed document itself", err)
	}
	return io.NewSectionReader(bytes.NewReader(content), 0, int64(len(content))), nil
}

// BER tags and limits.
const (
	tagOctets   = 0x04
	tagPieces   = 0x24 // a constructed OCTET STRING
	tagSequence = 0x30
	tagContent  = 0xa0
	indefinite  = -1
	maxDepth    = 16
)

// parser reads BER elements in order. It never needs the end of an element that it enters, so it also reads a file's head.
type parser struct{ rest []byte }

// header consumes the tag and the length of the next element.
func (p *parser) header() (tag byte, length int64, ok bool) {
	const longForm, maxLengthBytes = 0x80, 7
	if len(p.rest) < 2 {
		return 0, 0, false
	}
	tag, length, p.rest = p.rest[0], int64(p.rest[1]), p.rest[2:]
	if length < longForm {
		return tag, length, true
	}
	size := int(length - longForm)
	if size == 0 {
		return tag, indefinite, true
	}
	if size > min(maxLengthBytes, len(p.rest)) {
		return 0, 0, false
	}
	length = 0
	for _, c := range p.rest[:size] {
		length = length<<8 | int64(c)
	}
	p.rest = p.rest[size:]
	return tag, length, true
}

// enter consumes the header of an element that must have the given tag.
func (p *parser) enter(want byte) bool {
	tag, _, ok := p.header()
	return ok && tag == want
}

// take consumes length bytes, or all that are left.
func (p *parser) take(length int64) (body []byte, isWhole bool) {
	n := min(length, int64(len(p.rest)))
	body, p.rest = p.rest[:n], p.rest[n:]
	return body, n == length
}

// forEachChild calls consume until the end of the constructed element whose header has been read.
func (p *parser) forEachChild(length int64, consume func() bool) bool {
	for end := int64(len(p.rest)) - length; length == indefinite || int64(len(p.rest)) > end; {
		if rest, isEnd := bytes.CutPrefix(p.rest, []byte{0, 0}); isEnd && length == indefinite {
			p.rest = rest
			return true
		}
		if !consume() {
			return false
		}
	}
	return true
}

// skip consumes one element.
func (p *parser) skip(depth int) bool {
	_, length, ok := p.header()
	switch {
	case !ok || depth > maxDepth:
		return false
	case length == indefinite:
		return p.forEachChild(length, func() bool { return p.skip(depth + 1) })
	}
	_, ok = p.take(length)
	return ok
}

// appendOctets consumes an octet string, which may consist of pieces, and appends its content to out.
func (p *parser) appendOctets(out *[]byte, depth int) bool {
	tag, length, ok := p.header()
	switch {
	case !ok || depth > maxDepth:
		return false
	case tag == tagPieces:
		return p.forEachChild(length, func() bool { return p.appendOctets(out, depth+1) })
	case tag != tagOctets || length == indefinite:
		return false
	}
	body, ok := p.take(length)
	*out = append(*out, body...)
	return ok
}
