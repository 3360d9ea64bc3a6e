package decode

import (
	"bytes"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/mailheader"
)

// embeddedFile is a file extracted from uuencoded message text.
type embeddedFile struct {
	name string
	body []byte
}

// uudecode extracts the uuencoded files ("begin 644 NAME") from b and returns the remaining text and the files.
func uudecode(b []byte) (rest []byte, files []embeddedFile) {
	if !bytes.Contains(b, []byte("begin ")) {
		return b, nil
	}
	var file *embeddedFile
	for line := range bytes.Lines(b) {
		row := bytes.TrimRight(line, "\r\n")
		switch {
		case file == nil:
			f := strings.SplitN(string(row), " ", 3)
			if _, err := strconv.ParseUint(f[min(1, len(f)-1)], 8, 16); len(f) == 3 && f[0] == "begin" && err == nil {
				file = &embeddedFile{name: f[2]}
				continue
			}
			rest = append(rest, line...)
		case string(row) == "end":
			files = append(files, *file)
			file = nil
		case len(row) > 0:
			file.body = append(file.body, uudecodeLine(row)...)
		}
	}
	if file != nil { // the message is truncated
		files = append(files, *file)
	}
	return rest, files
}

// uudecodeLine decodes one non-empty uuencoded line.
func uudecodeLine(row []byte) []byte {
	n := int(row[0]-' ') & 63
	row = append(bytes.Clone(row[1:]), "    "...) // trailing spaces get lost in transit
	var out []byte
	for ; len(out) < n && len(row) >= 4; row = row[4:] {
		a, b, c, d := (row[0]-' ')&63, (row[1]-' ')&63, (row[2]-' ')&63, (row[3]-' ')&63
		out = append(out, a<<2|b>>4, b<<4|c>>2, c<<6|d)
	}
	return out[:min(n, len(out))]
}

// unpackSMIME unpacks the e-mail inside b, an S/MIME signed message. name identifies the message in warnings, and
// folder is prepended to the names of the unpacked files. depth counts the enclosing containers, such as archives,
// and level counts the enclosing MIME parts. An encrypted message is an error if level is 0. A nested part that is
// encrypted or damaged is omitted with a warning.
func (u *unpacker) unpackSMIME(b []byte, name, folder string, depth, level int) error {
	content, encrypted := signedContent(b)
	switch {
	case encrypted && level == 0:
		return doc.Unreadable(doc.DetailPassword, "the e-mail is encrypted (S/MIME): save its attachments and upload them", nil)
	case content == nil || level >= maxMultipart:
		u.warn(doc.WarnPartEncrypted, name)
		return nil
	}
	m, err := mailheader.Read(bytes.NewReader(content))
	if err != nil {
		u.warn(doc.WarnPartNotMail, name)
		return nil
	}
	return u.entity(m, folder, depth, level+1)
}

// ASN.1 tags needed to locate the content of a CMS message.
const (
	asnOctets            = 0x04
	asnObject            = 0x06
	asnSequence          = 0x30
	asnConstructedOctets = 0x24 // constructed OCTET STRING
)

var (
	cmsSigned    = []byte{0x2a, 0x86, 0x48, 0x86, 0xf7, 0x0d, 0x01, 0x07, 0x02}
	cmsEnveloped = []byte{0x2a, 0x86, 0x48, 0x86, 0xf7, 0x0d, 0x01, 0x07, 0x03}
)

// signedContent returns the content of a CMS SignedData message, or nil if there is none. encrypted is true for
// EnvelopedData. The signature is not verified.
func signedContent(b []byte) (content []byte, encrypted bool) {
	message, _ := parseASN(b)
	kind, rest := parseASN(message.body)
	if message.tag != asnSequence || kind.tag != asnObject {
		return nil, false
	}
	if !bytes.Equal(kind.body, cmsSigned) {
		return nil, bytes.Equal(kind.body, cmsEnveloped)
	}
	explicit, _ := parseASN(rest)
	data, _ := parseASN(explicit.body)
	for rest = data.body; len(rest) > 0; { // version, digests, content, …
		var part asnElement
		if part, rest = parseASN(rest); part.tag != asnSequence {
			continue
		}
		_, inner := parseASN(part.body) // skip the content type
		wrapped, _ := parseASN(inner)
		octets, _ := parseASN(wrapped.body)
		return octets.octets(), false
	}
	return nil, false
}

// asnElement is one ASN.1 value.
type asnElement struct {
	tag  byte
	body []byte
}

// octets returns the bytes of a primitive or constructed OCTET STRING, or nil for other types.
func (e asnElement) octets() (out []byte) {
	if e.tag == asnOctets {
		return e.body
	}
	if e.tag != asnConstructedOctets {
		return nil
	}
	for rest := e.body; len(rest) > 0; {
		var piece asnElement
		if piece, rest = parseASN(rest); piece.tag == asnOctets {
			out = append(out, piece.body...)
		}
	}
	return out
}

// parseASN parses the first ASN.1 element of b. It returns a zero element and nil if b is malformed.
func parseASN(b []byte) (e asnElement, rest []byte) { return parseASNAtDepth(b, 0) }

// maxASNDepth limits the nesting of indefinite-length elements.
const maxASNDepth = 20

// parseASNAtDepth is parseASN at a given nesting depth. It supports definite and indefinite lengths.
func parseASNAtDepth(b []byte, depth int) (e asnElement, rest []byte) {
	if len(b) < 2 || depth > maxASNDepth {
		return e, nil
	}
	e.tag = b[0]
	n, at := int(b[1]), 2
	switch {
	case n == 0x80: // indefinite length: ends with two zero bytes
		for rest = b[2:]; len(rest) >= 2 && (rest[0] != 0 || rest[1] != 0); {
			if _, rest = parseASNAtDepth(rest, depth+1); rest == nil {
				return asnElement{}, nil
			}
		}
		e.body = b[2 : len(b)-len(rest)]
		return e, rest[min(2, len(rest)):]
	case n > 0x80:
		size := n & 0x7f
		if size > 4 || len(b) < 2+size {
			return asnElement{}, nil
		}
		n = 0
		for _, c := range b[2 : 2+size] {
			n = n<<8 | int(c)
		}
		at += size
	}
	if n < 0 || n > len(b)-at {
		return asnElement{}, nil
	}
	e.body = b[at : at+n]
	return e, b[at+n:]
}
