package decode

import (
	"bufio"
	"bytes"
	"encoding/base64"
	"errors"
	"io"
	"mime/multipart"
	"mime/quotedprintable"
	"net/mail"
	"strings"
)

// splitMultipart returns a reader of the parts of a multipart body. Each part begins with its unparsed header, because
// package multipart would give up on all further parts at one malformed header line.
func splitMultipart(body io.Reader, boundary string) (*multipart.Reader, *headerlessParts) {
	lines := &headerlessParts{lines: bufio.NewReader(body), delimiter: []byte("--" + boundary), atLineStart: true}
	return multipart.NewReader(lines, boundary), lines
}

// headerlessParts inserts an empty line after each delimiter of a multipart body.
type headerlessParts struct {
	lines       *bufio.Reader
	delimiter   []byte
	newline     []byte // the line ending of the first delimiter, which all others must share
	tail        []byte // the last two bytes that were read from lines
	atLineStart bool
	isClosed    bool // the closing delimiter was read
	isResumed   bool // a delimiter or the header of a part follows the closing delimiter
	pending     []byte
	err         error
}

func (h *headerlessParts) Read(p []byte) (int, error) {
	if len(h.pending) == 0 && h.err == nil {
		h.readLine()
	}
	n := copy(p, h.pending)
	if h.pending = h.pending[n:]; len(h.pending) > 0 {
		return n, nil
	}
	return n, h.err
}

// readLine makes the next line, or a piece of a long line, pending.
func (h *headerlessParts) readLine() {
	line, err := h.lines.ReadSlice('\n')
	if h.pending = line; !errors.Is(err, bufio.ErrBufferFull) {
		h.err = err
	}
	if h.atLineStart {
		h.trackEnd(line)
	}
	if rest, ok := bytes.CutPrefix(line, h.delimiter); ok && h.atLineStart {
		if rest = bytes.TrimLeft(rest, " \t"); h.newline == nil && (string(rest) == "\n" || string(rest) == "\r\n") {
			h.newline, h.tail = bytes.Clone(rest), bytes.Clone(rest)
		}
		if h.newline != nil && bytes.Equal(rest, h.newline) && bytes.HasSuffix(h.tail, h.newline) {
			h.pending = append(bytes.Clone(line), h.newline...)
		}
	}
	h.tail = append(h.tail, line[max(0, len(line)-2):]...)
	h.tail = h.tail[:copy(h.tail, h.tail[max(0, len(h.tail)-2):])]
	h.atLineStart = err == nil
}

// trackEnd records whether line closes the body, or begins a part after its end.
func (h *headerlessParts) trackEnd(line []byte) {
	const field = "Content-Type:"
	rest, isDelimiter := bytes.CutPrefix(bytes.TrimRight(line, " \t\r\n"), h.delimiter)
	if h.isClosed && (isDelimiter && len(rest) == 0 || bytes.EqualFold(line[:min(len(line), len(field))], []byte(field))) {
		h.isResumed = true
	}
	h.isClosed = h.isClosed || isDelimiter && string(rest) == "--"
}

// hasPartAfterEnd reads the rest of the body, and reports whether a part follows the closing delimiter.
func (h *headerlessParts) hasPartAfterEnd() bool {
	for h.err == nil && !h.isResumed {
		h.readLine()
	}
	return h.isResumed
}

// transferEncoding returns the Content-Transfer-Encoding of a part if the content must be decoded, and otherwise "".
func transferEncoding(h mail.Header) string {
	switch name := strings.ToLower(strings.TrimSpace(h.Get("Content-Transfer-Encoding"))); name {
	case "base64", "quoted-printable":
		return name
	case "x-uuencode", "uuencode", "x-uue", "uue":
		return "uuencode"
	}
	return ""
}

// readContent returns the decoded content of a part. It stops soon after limit bytes. With an error, it returns the
// content before the damage.
func readContent(h mail.Header, body io.Reader, limit int64) ([]byte, error) {
	switch transferEncoding(h) {
	case "base64":
		encoded, err := io.ReadAll(io.LimitReader(noBlanks{body}, 4*(limit+1))) // with padding, a byte may take four
		content, corrupt := decodeBase64(encoded)
		return content, errors.Join(err, corrupt)
	case "uuencode":
		return readUUEncoded(body, limit)
	case "quoted-printable":
		body = quotedprintable.NewReader(body)
	}
	return io.ReadAll(io.LimitReader(body, limit+1))
}

// readUUEncoded is like readContent for a uuencoded part. It returns a part without the line "begin" unchanged.
func readUUEncoded(body io.Reader, limit int64) ([]byte, error) {
	encoded, err := io.ReadAll(io.LimitReader(body, 2*(limit+1)))
	_, files := uudecode(encoded)
	switch {
	case len(files) == 0:
		return encoded, err
	case len(files) > 1 || !bytes.Contains(encoded, []byte("\nend")):
		err = errors.Join(err, io.ErrUnexpectedEOF)
	}
	return files[0].body, err
}

// decodeBase64 decodes base64 that may consist of several padded pieces. If a later piece is invalid, as a footer would be,
// it returns only the first piece with the error.
func decodeBase64(encoded []byte) (content []byte, err error) {
	first := -1
	for len(encoded) > 0 && err == nil {
		end := len(encoded)
		if padding := bytes.IndexByte(encoded, '='); padding >= 0 {
			end = min(end, padding/4*4+4)
		}
		if content, err = base64.StdEncoding.AppendDecode(content, encoded[:end]); first < 0 {
			first = len(content)
		}
		encoded = encoded[end:]
	}
	if err != nil {
		return content[:first], err
	}
	return content, nil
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
