package connect

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"mime"
	"net/mail"
	"strings"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
)

const mostHeader = 256 << 10 // bytes before the text of a message

// Message begins to read an e-mail: it gives a name for it as a document, and all of it, unchanged. Invalid: it is none.
func Message(r io.Reader) (name string, whole io.Reader, err error) {
	in := bufio.NewReaderSize(r, 32<<10)
	var head []byte
	for len(head) < mostHeader {
		part, err := in.ReadSlice('\n')
		head = append(head, part...)
		if err != nil && !errors.Is(err, bufio.ErrBufferFull) && !errors.Is(err, io.EOF) {
			return "", nil, err // the sender is gone
		}
		if len(bytes.TrimRight(part, "\r\n")) > 0 && !errors.Is(err, io.EOF) {
			continue
		}
		m, err := mail.ReadMessage(bytes.NewReader(head))
		if err != nil {
			break
		}
		return titled(m.Header.Get("Subject")), io.MultiReader(bytes.NewReader(head), in), nil
	}
	return "", nil, doc.Errorf(doc.Invalid, "this is not an e-mail: its header cannot be read")
}

// titled names a message by its subject.
func titled(subject string) string {
	if subject = strings.TrimSpace(strings.NewReplacer("/", "-", `\`, "-").Replace(Subject(subject))); subject == "" {
		subject = "message"
	}
	return subject + ".eml"
}

// Legible gives a name in UTF-8. Old devices write that of western Windows, and don't say so.
func Legible(name string) string {
	if utf8.ValidString(name) {
		return name
	}
	out, _ := io.ReadAll(doc.FromCharset("windows-1252", strings.NewReader(name))) // it takes every byte
	return string(out)
}

// Subject decodes what a header says.
func Subject(subject string) string {
	subject = Legible(subject)
	words := mime.WordDecoder{CharsetReader: func(name string, r io.Reader) (io.Reader, error) { return doc.FromCharset(name, r), nil }}
	if said, err := words.DecodeHeader(subject); err == nil {
		subject = said
	}
	return subject
}
