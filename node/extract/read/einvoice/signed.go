package einvoice

import (
	"bytes"
	"encoding/base64"
	"errors"

	"github.com/recto-edge/recto/node/extract/core/pattern"
)

// signedDataOID is the encoded object identifier of CMS SignedData (RFC 5652).
const signedDataOID = "\x06\x09\x2a\x86\x48\x86\xf7\x0d\x01\x07\x02"

// maxEnvelopes limits how many signatures may be nested around an invoice.
const maxEnvelopes = 4

var (
	errEnvelope = errors.New("read signed file: the CMS envelope is damaged or has no content")
	xmlStart    = pattern.New(`<\?xml|<(\w+:)?FatturaElettronica`)
)

// IsSignedXML reports whether head is the start of an XML file in a CMS signature envelope (.p7m), in binary or
// Base64 form.
func IsSignedXML(head []byte) bool {
	envelope := decodeEnvelope(head[:min(len(head), 512)])
	return envelope != nil && xmlStart.MatchString(string(envelope[:min(len(envelope), 256)]))
}

// decodeEnvelope returns src in binary form if src starts like a CMS SignedData envelope, and otherwise nil.
func decodeEnvelope(src []byte) []byte {
	text := bytes.TrimSpace(src)
	if bytes.HasPrefix(text, []byte("-----BEGIN ")) {
		_, text, _ = bytes.Cut(text, []byte("\n"))
	}
	if bytes.HasPrefix(text, []byte("MI")) {
		// The PEM footer or a cut ends the decoding. readElement detects missing content.
		text, _, _ = bytes.Cut(text, []byte("-"))
		src, _ = base64.StdEncoding.AppendDecode(nil, text)
	}
	if len(src) == 0 || src[0] != 0x30 || !bytes.Contains(src[:min(len(src), 20)], []byte(signedDataOID)) {
		return nil
	}
	return src
}

// removeSignatures returns the content of a signed file, or src if src is not signed. It verifies no signature.
func removeSignatures(src []byte) ([]byte, error) {
	for range maxEnvelopes + 1 {
		content := decodeEnvelope(src)
		if content == nil {
			return src, nil
		}
		// The path is ContentInfo, content, SignedData, encapContentInfo, eContent. Each number is the count of
		// preceding siblings.
		for _, skip := range []int{0, 1, 0, 2, 1} {
			rest := content
			for range skip + 1 {
				var err error
				if content, rest, err = readElement(rest, 0); err != nil {
					return nil, err
				}
			}
		}
		var err error
		if src, err = appendOctets(nil, content, 0); err != nil {
			return nil, err
		}
	}
	return nil, errEnvelope
}

// BER tags and limits.
const (
	berOctetString = 0x04
	berConstructed = 0x20
	berIndefinite  = 0x80
	maxBERDepth    = 16
)

// readElement returns the content of the first BER element of src, and the bytes after the element. Signing tools
// write indefinite lengths, which encoding/asn1 rejects.
func readElement(src []byte, depth int) (content, rest []byte, err error) {
	if len(src) < 2 || depth > maxBERDepth {
		return nil, nil, errEnvelope
	}
	length, body := uint64(src[1]), src[2:]
	if length == berIndefinite {
		for rest = body; !bytes.HasPrefix(rest, []byte{0, 0}); {
			if _, rest, err = readElement(rest, depth+1); err != nil {
				return nil, nil, err
			}
		}
		return body[:len(body)-len(rest)], rest[2:], nil
	}
	if length > berIndefinite {
		size := int(length - berIndefinite)
		if size > min(8, len(body)) {
			return nil, nil, errEnvelope
		}
		length = 0
		for _, c := range body[:size] {
			length = length<<8 | uint64(c)
		}
		body = body[size:]
	}
	if length > uint64(len(body)) {
		return nil, nil, errEnvelope
	}
	return body[:length], body[length:], nil
}

// appendOctets appends the content of the octet strings in src to out. An octet string may consist of chunks.
func appendOctets(out, src []byte, depth int) ([]byte, error) {
	for len(src) > 0 {
		content, rest, err := readElement(src, depth)
		switch {
		case err != nil:
			return nil, err
		case src[0] == berOctetString:
			out = append(out, content...)
		case src[0] == berOctetString|berConstructed:
			if out, err = appendOctets(out, content, depth+1); err != nil {
				return nil, err
			}
		default:
			return nil, errEnvelope
		}
		src = rest
	}
	return out, nil
}
