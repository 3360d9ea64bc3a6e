package decode

import (
	"archive/zip"
	"context"
	"strings"

	"github.com/recto-edge/recto/node/extract/read/office"
)

// maxUnreadText limits the result of UnreadText, in bytes.
const maxUnreadText = 4 << 20

// UnreadText returns the text of an e-mail or an archive that may become no document's page: the addresses, subjects and
// bodies of its messages, and the text files that are skipped. It returns "" for any other file, and what it has found
// so far for a damaged one. The error is only that of ctx.
func UnreadText(ctx context.Context, in Input, limits Limits) (string, error) {
	u, _ := scanUnread(ctx, in, limits) // processing has reported any fault of the file
	return u.unread.String(), context.Cause(ctx)
}

// scanUnread unpacks an e-mail or an archive only for its text. After an error, the unpacker has the text up to there.
func scanUnread(ctx context.Context, in Input, limits Limits) (*unpacker, error) {
	limits = limits.withDefaults()
	u := &unpacker{ctx: ctx, limits: limits, left: limits.MaxUnpacked, unread: &strings.Builder{}}
	return u, guard("read the text of "+in.Name, func() error {
		in, err := unwrap(in)
		if err != nil {
			return err
		}
		switch kind, _ := sniff(in.R, in.Size); kind {
		case KindMail:
			return u.unpackMail(in.R, in.Size, "", 1)
		case KindArchive:
			if z, err := zip.NewReader(in.R, in.Size); err != nil || office.Recognise(z) == "" {
				return u.archive(in.R, in.Size, "", 1)
			}
		}
		return nil
	})
}

// addUnreadText adds the headers and the body of m to the result of UnreadText, if that function is running.
func (u *unpacker) addUnreadText(m *letter) {
	if u.unread == nil || u.unread.Len() >= maxUnreadText {
		return
	}
	body, _ := m.text() // the headers are still worth finding
	texts := []string{decoded(m.header.Get("From")), decoded(m.header.Get("To")), decoded(m.header.Get("Cc")), decoded(m.header.Get("Subject")), body}
	if plain := strings.Join(strings.Fields(string(m.plain)), " "); !strings.Contains(body, plain) { // it may differ from the HTML version
		texts = append(texts, plain)
	}
	for _, text := range texts {
		for word := range strings.FieldsSeq(text) {
			if u.unread.Len()+len(word) < maxUnreadText {
				u.unread.WriteString(word + " ")
			}
		}
	}
}
