package decode

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"regexp"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/charset"
)

// mboxSeparator matches the line that precedes each message of an mbox file, and the first header after that line.
var mboxSeparator = regexp.MustCompile(`^From \S+ [^\n]*\d:\d\d[^\n]*\n[!-9;-~]+:`)

// unpackMail collects the documents of an e-mail, an Outlook message, a winmail.dat or an mbox file. folder prefixes their names,
// and depth counts the enclosing containers, including this one.
func (u *unpacker) unpackMail(r io.ReaderAt, size int64, folder string, depth int) error {
	if isOutlookMessage(r, size) {
		return u.unpackOutlook(r, size, folder, depth)
	}
	head := make([]byte, 4096) // as much as isMail has seen
	n, _ := r.ReadAt(head, 0)  // splitMbox reports any error
	if isTNEF(head[:n]) {
		return u.unpackTNEF(r, size, folder, depth)
	}
	if isWide, hasBareCR := isUTF16(head[:n]), endsLinesWithCR(head[:n]); isWide || hasBareCR {
		if size > u.left {
			return u.take(size)
		}
		raw, err := io.ReadAll(within{u.ctx, io.NewSectionReader(r, 0, size)})
		if err != nil {
			return damaged(err)
		}
		text := string(raw)
		if isWide {
			text = charset.Decode(raw, charset.Hints{}).Text
			defer func(enclosing bool) { u.isRecoded = enclosing }(u.isRecoded)
			u.isRecoded = true
		}
		if hasBareCR && !strings.Contains(text, "\r\n") {
			text = strings.ReplaceAll(text, "\r", "\n")
		}
		r, size = strings.NewReader(text), int64(len(text))
	}
	messages, err := u.splitMbox(r, size)
	if err != nil {
		return err
	}
	if len(messages) == 1 {
		return u.mail(messages[0], folder, depth)
	}
	u.mbox = u.mbox || depth == 1
	for i, m := range messages {
		name := fmt.Sprintf("%smessage %d", folder, i+1)
		if err := u.skipUnreadable(name, u.mail(m, name+"/", depth)); err != nil {
			return err
		}
	}
	return nil
}

// splitMbox returns the messages of an mbox file. Any other file is returned as a single message.
func (u *unpacker) splitMbox(r io.ReaderAt, size int64) ([]io.Reader, error) {
	lines := bufio.NewReader(within{u.ctx, io.NewSectionReader(r, 0, size)})
	var messages []io.Reader
	var start, at int64
	for atLineStart := true; at < size; {
		next, _ := lines.Peek(512) // ReadSlice reports any error
		separator := atLineStart && mboxSeparator.Match(next)
		if at == 0 && !separator {
			break
		}
		line, err := lines.ReadSlice('\n')
		if err != nil && !errors.Is(err, bufio.ErrBufferFull) && (!errors.Is(err, io.EOF) || len(line) == 0) {
			return nil, damaged(err)
		}
		if separator {
			if at > 0 {
				if err := u.take(0); err != nil {
					return nil, err
				}
				messages = append(messages, io.NewSectionReader(r, start, at-start))
			}
			start = at + int64(len(line))
		}
		at, atLineStart = at+int64(len(line)), err == nil
	}
	return append(messages, io.NewSectionReader(r, start, size-start)), nil
}

// skipUnreadable lists the named container as omitted if err reports that it is damaged, encrypted or unsupported.
// It returns any other error, such as an exceeded limit.
func (u *unpacker) skipUnreadable(name string, err error) error {
	known, ok := errors.AsType[*doc.Error](err)
	if !ok || u.ctx.Err() != nil {
		return err
	}
	switch known.Detail {
	case doc.DetailDamaged, doc.DetailUnsupported, doc.DetailPassword:
		u.warn(doc.WarnPartOmitted, name, known.Message)
		return nil
	}
	return err
}
