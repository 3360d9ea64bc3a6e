package connect

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"mime"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/charset"
	"github.com/recto-edge/recto/node/sys/mailheader"
)

const maxHeaderBytes = 256 << 10 // of an e-mail

// PeekMessage reads the header of an e-mail and returns a file name derived from its subject, and a reader for the
// entire unchanged message. It returns Invalid if r is not an e-mail.
func PeekMessage(r io.Reader) (name string, message io.Reader, err error) {
	in := bufio.NewReaderSize(r, 32<<10)
	var head []byte
	for len(head) < maxHeaderBytes {
		part, err := in.ReadSlice('\n')
		head = append(head, part...)
		if err != nil && !errors.Is(err, bufio.ErrBufferFull) && !errors.Is(err, io.EOF) {
			return "", nil, err // the sender has disconnected
		}
		if len(bytes.TrimRight(part, "\r\n")) > 0 && !errors.Is(err, io.EOF) {
			continue
		}
		m, err := mailheader.Read(bytes.NewReader(head))
		if err != nil || len(head) == 0 {
			break
		}
		return fileNameFromSubject(m.Header.Get("Subject")), io.MultiReader(bytes.NewReader(head), in), nil
	}
	return "", nil, doc.Errorf(doc.Invalid, "this is not an e-mail: its header cannot be read")
}

// fileNameFromSubject returns a .eml file name based on the subject of an e-mail.
func fileNameFromSubject(subject string) string {
	if subject = strings.TrimSpace(strings.NewReplacer("/", "-", `\`, "-").Replace(DecodeSubject(subject))); subject == "" {
		subject = "message"
	}
	return subject + ".eml"
}

// ToUTF8 returns name as valid UTF-8. Invalid input is decoded as Windows-1252, which old devices send without
// declaring it.
func ToUTF8(name string) string {
	return charset.Decode([]byte(name), charset.Hints{Default: charset.Western}).Text
}

// DecodeSubject decodes an e-mail header value, including RFC 2047 encoded words, to UTF-8.
func DecodeSubject(subject string) string {
	subject = ToUTF8(subject)
	decoder := mime.WordDecoder{CharsetReader: func(name string, r io.Reader) (io.Reader, error) {
		word, err := io.ReadAll(r)
		return strings.NewReader(charset.Decode(word, charset.Hints{Declared: name, Default: charset.Western}).Text), err
	}}
	if decoded, err := decoder.DecodeHeader(subject); err == nil {
		subject = decoded
	}
	return subject
}
