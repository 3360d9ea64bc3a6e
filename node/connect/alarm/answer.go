package alarm

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"io"
	"maps"
	"net/mail"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/background"
	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
)

const (
	bySMTP     = "smtp"         // how a setting calls what came by SMTP
	fresh      = 24 * time.Hour // a message that is older gets no answer
	calmSender = time.Hour      // between two answers to one address
	mostHeader = 256 << 10      // bytes
	mostFiles  = 200            // of a message that are looked at
	longest    = 150            // characters of a subject that is repeated
)

// answers is what keeps a sender from being answered twice.
type answers struct {
	Since    time.Time            `json:"since,omitzero"` // when senders began to be answered
	Answered map[doc.ID]time.Time `json:"answered,omitempty"`
	Senders  map[string]time.Time `json:"senders,omitempty"`
}

// answerSenders looks for some seconds for messages of which something could not be read.
func (a Recipients) answerSenders(ctx context.Context, t *connect.Task, known *memory) error {
	if len(a.Answer) == 0 {
		if !known.Since.IsZero() { // what comes from now on is not answered later, either
			known.answers = answers{}
			t.Keep(ctx, *known)
		}
		background.Pause(ctx, period)
		return nil
	}
	if known.Since.IsZero() { // what came before is nobody's business any more
		known.Since = t.FromSetting()
		t.Keep(ctx, *known)
	}
	until := time.Now().Add(period)
	for left := period; left > 0 && ctx.Err() == nil; left = time.Until(until) {
		rev, some, err := t.Next(ctx, left)
		switch {
		case connect.Renewed(err):
			return err
		case err != nil: // alarms are told without the document log, too
			background.Pause(ctx, left)
			return nil
		case !some:
			continue
		}
		err = a.answer(ctx, t, known, rev.Record)
		if doc.CodeOf(err) == doc.Unavailable { // the node's trouble, of which alarms have to tell
			t.Again()
			background.Pause(ctx, time.Until(until))
			return nil
		}
		if err != nil {
			return err
		}
		t.Told(rev.Seq)
	}
	return nil
}

// answer tells the sender of a message what of it could not be read, once all that is in it was.
func (a Recipients) answer(ctx context.Context, t *connect.Task, known *memory, r doc.Record) error {
	if !r.State.Settled() {
		return nil
	}
	for depth := 0; r.Parent != "" && depth < 5; depth++ {
		above, err := t.Document(ctx, r.Parent)
		if err != nil {
			return unless(err, doc.NotFound)
		}
		r = above
	}
	now := time.Now().UTC()
	if _, done := known.Answered[r.ID]; done || !a.wanted(r) || r.ReceivedAt.Before(known.Since) || now.Sub(r.ReceivedAt) > fresh {
		return nil
	}
	left := mostFiles
	wrong, settled, err := unread(ctx, t, r, &left)
	if err != nil || !settled || len(wrong) == 0 {
		return err
	}
	head, err := header(ctx, t, r.ID)
	if err != nil {
		return unless(err, doc.NotFound)
	}
	to := a.sender(r, head)
	before := known.answers
	known.answers = before.with(r.ID, to, now)
	if to == nil || now.Sub(before.Senders[strings.ToLower(to.Address)]) < calmSender {
		t.Keep(ctx, *known)
		return nil
	}
	if !t.Keep(ctx, *known) { // first: nobody is told twice, whatever happens now
		known.answers = before
		return doc.Errorf(doc.Unavailable, "the shared settings cannot be written at the moment")
	}
	err = a.reply(ctx, to, head, wrong)
	if errors.As(err, new(nobody)) { // the sender made the address up
		return nil
	}
	if err != nil {
		known.answers = before
		t.Keep(ctx, *known)
	}
	return err
}

// with adds an answer, and forgets what is too old to matter.
func (a answers) with(id doc.ID, to *mail.Address, now time.Time) answers {
	out := answers{Since: a.Since, Answered: maps.Clone(a.Answered), Senders: maps.Clone(a.Senders)}
	if out.Answered == nil {
		out.Answered = map[doc.ID]time.Time{}
	}
	if out.Senders == nil {
		out.Senders = map[string]time.Time{}
	}
	maps.DeleteFunc(out.Answered, func(_ doc.ID, at time.Time) bool { return now.Sub(at) > 2*fresh })
	maps.DeleteFunc(out.Senders, func(_ string, at time.Time) bool { return now.Sub(at) >= calmSender })
	out.Answered[id] = now
	if to != nil && out.Senders[strings.ToLower(to.Address)].IsZero() {
		out.Senders[strings.ToLower(to.Address)] = now
	}
	return out
}

func unless(err error, code doc.Code) error {
	if doc.CodeOf(err) == code {
		return nil
	}
	return err
}

// wanted says whether senders of what came this way are to be answered.
func (a Recipients) wanted(r doc.Record) bool {
	name, mailbox := strings.CutPrefix(r.Sender, "mailbox:")
	if !mailbox {
		name = bySMTP
	}
	return r.Channel == "email" && slices.Contains(a.Answer, name)
}

// fault is why a file could not be read.
type fault struct {
	file string
	why  []string // sentences in English
}

// leftOut are parts of the sentences that tell of files of a message which were not taken.
var leftOut = []string{"was left out", "is cut off or damaged", "there is no file in it that Recto reads"}

const encrypted = "it is protected by a password: send it without one"

// unread gives what could not be read of a document and of what is in it. What a person decided is no matter of the sender.
func unread(ctx context.Context, t *connect.Task, r doc.Record, left *int) (out []fault, settled bool, err error) {
	if *left--; !r.State.Settled() {
		return nil, false, nil
	}
	f := fault{file: r.Name}
	switch {
	case r.By != "worker":
	case r.Reason != nil && r.Reason.Detail == doc.DetailPassword:
		f.why = []string{encrypted}
	case r.State == doc.StateFailed && r.Reason != nil && r.Reason.Code != doc.Internal:
		f.why = []string{r.Reason.Message}
	case r.State == doc.StateReview && r.Result != nil:
		for _, n := range r.Result.Notices() {
			if n.Again || slices.ContainsFunc(leftOut, func(part string) bool { return strings.Contains(n.Text, part) }) {
				f.why = append(f.why, n.Text)
			}
		}
	}
	if len(f.why) > 0 {
		out = append(out, f)
	}
	for _, id := range r.Children {
		if *left <= 0 {
			break
		}
		child, err := t.Document(ctx, id)
		if doc.CodeOf(err) == doc.NotFound {
			return nil, false, nil // its first revision is still to come
		}
		if err != nil {
			return nil, false, err
		}
		more, settled, err := unread(ctx, t, child, left)
		if err != nil || !settled {
			return nil, false, err
		}
		out = append(out, more...)
	}
	return out, true, nil
}

func header(ctx context.Context, t *connect.Task, id doc.ID) (mail.Header, error) {
	body, err := t.Original(ctx, id)
	if err != nil {
		return nil, err
	}
	defer body.Close()
	m, err := mail.ReadMessage(bufio.NewReader(io.LimitReader(body, mostHeader)))
	if err != nil {
		return mail.Header{}, nil // sender gives nobody for it
	}
	return m.Header, nil
}

// sender gives whom an answer may go to, by RFC 3834: the return path and nobody else; and no program, list or bounce, nor
// ourselves. nil: nobody.
func (a Recipients) sender(r doc.Record, h mail.Header) *mail.Address {
	to, err := mail.ParseAddress(cmp.Or(r.ReturnPath, h.Get("Return-Path")))
	if err != nil {
		return nil // <> among them
	}
	name, domain, _ := strings.Cut(strings.ToLower(to.Address), "@")
	first := func(key string) string {
		word, _, _ := strings.Cut(h.Get(key), ";")
		return strings.ToLower(strings.TrimSpace(word))
	}
	is := func(others []string) bool {
		return slices.ContainsFunc(others, func(other string) bool {
			all, err := mail.ParseAddressList(other)
			return err == nil && slices.ContainsFunc(all, func(x *mail.Address) bool { return strings.EqualFold(x.Address, to.Address) })
		})
	}
	automatic := first("Auto-Submitted") != "" && first("Auto-Submitted") != "no" ||
		slices.Contains([]string{"bulk", "list", "junk"}, first("Precedence")) ||
		first("X-Auto-Response-Suppress") != "" && first("X-Auto-Response-Suppress") != "none" ||
		first("Content-Type") == "multipart/report"
	for key := range h {
		automatic = automatic || strings.HasPrefix(key, "List-")
	}
	program := slices.Contains([]string{"mailer-daemon", "postmaster", "listserv", "majordomo", "noreply", "no-reply", "donotreply", "do-not-reply"}, name) ||
		strings.HasPrefix(name, "owner-") || strings.HasSuffix(name, "-request")
	if automatic || program || !strings.Contains(domain, ".") || is([]string{a.From}) || is(h["To"]) || is(h["Delivered-To"]) {
		return nil
	}
	return to
}

// reply sends an answer. Nobody hears when it cannot be delivered, so that no mail goes round in circles.
func (a Recipients) reply(ctx context.Context, to *mail.Address, h mail.Header, wrong []fault) error {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	u, err := url.Parse(a.Address)
	if err != nil {
		return err
	}
	from, err := mail.ParseAddress(a.From)
	if err != nil {
		return err
	}
	m, err := inWords(a.Language, subject(h), wrong)
	if err != nil {
		return err
	}
	more := [][2]string{{"Auto-Submitted", "auto-replied"}}
	if id := h.Get("Message-Id"); messageID(id) {
		more = append(more, [2]string{"In-Reply-To", id}, [2]string{"References", id})
	}
	return a.mail(ctx, u, letter{to: []*mail.Address{to}, text: write(from, []*mail.Address{to}, m, time.Now(), more...)})
}

// messageID says whether a text of the sender may stand in a header as it is.
func messageID(id string) bool {
	return len(id) < 250 && strings.HasPrefix(id, "<") && strings.HasSuffix(id, ">") && !strings.ContainsFunc(id, func(c rune) bool { return c <= ' ' || c > '~' })
}

// subject gives that of a message, in one line of ordinary length.
func subject(h mail.Header) string {
	said := []rune(strings.Join(strings.Fields(connect.Subject(h.Get("Subject"))), " "))
	if len(said) > longest {
		said = append(said[:longest], '…')
	}
	return string(said)
}
