package decode

import (
	"bytes"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/envelope"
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
	content, isWhole := envelope.Content(b)
	switch {
	case envelope.IsEncrypted(b) && level == 0:
		return doc.Unreadable(doc.DetailPassword, "the e-mail is encrypted (S/MIME): save its attachments and upload them", nil)
	case !envelope.IsSigned(b) || !isWhole || level >= maxMultipart:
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
