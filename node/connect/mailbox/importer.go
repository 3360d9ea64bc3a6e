package mailbox

import (
	"cmp"
	"context"
	"errors"
	"io"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/background"
	"github.com/recto-edge/recto/node/sys/testmode"
)

const (
	maxFailed        = 300              // messages on the retry list, which must fit into the shared state
	maxRoundFailures = 10               // in a row, after which a round ends
	outageFailures   = 3                // messages that fail with no success since: the server is suspected
	flagAfter        = 3                // failed attempts
	maxRetryDelay    = 10 * time.Minute // between two attempts
	maxNamed         = 5                // failed messages in the connection's state
	maxText          = 120              // bytes of a stored name or cause
)

// source is a mail folder, reached by IMAP or Microsoft Graph.
type source interface {
	// listNew calls handle for each message after the stored position, and advances the position.
	listNew(ctx context.Context, handle func(message) error) error
	// take imports a message unless it is Imported, and then marks or moves it. A message that
	// no longer exists is no error.
	take(ctx context.Context, msg *message) error
	// check returns an error if the server or the folder is unavailable. It reconnects if necessary.
	check(ctx context.Context) error
	// describe returns the subject and sender of a message, or "".
	describe(ctx context.Context, id string) string
	// flag flags a message for the people who read the mailbox.
	flag(ctx context.Context, id string) error
	// explain turns an error of the server into a message for an admin.
	explain(err error) error
}

// message is a message that is being imported, or that is on the retry list.
type message struct {
	ID       string `json:"id"`                 // IMAP UID or Graph ID
	Imported bool   `json:"imported,omitempty"` // the message is stored in Recto; it only remains to mark or move it in the mailbox
	// Name is the sender and subject, for display.
	Name string `json:"name,omitempty"`
	// Cause is the reason for the last failure.
	Cause    string `json:"cause,omitempty"`
	Attempts int    `json:"attempts,omitempty"`
	Isolated bool   `json:"isolated,omitempty"` // another message was imported after this one first failed, so the cause is not an outage
	// Flagged is true once the message has been flagged in the mailbox.
	Flagged bool `json:"flagged,omitempty"`

	retryAt time.Time
}

// intakeError wraps a failure to store a message that lies with this node, such as a full disk, and not with the
// mail server. It stops the current poll of the mailbox, because every other message would fail too.
type intakeError struct{ error }

// Unwrap returns the underlying error.
func (e intakeError) Unwrap() error { return e.error }

// errRoundOver ends a round early; the next round continues at the same position.
var errRoundOver = errors.New("too many messages failed")

// importer imports the messages of a source. A message that fails goes on a retry list, and stays
// there until it is imported or leaves the folder.
type importer struct {
	task   *connect.Task
	state  *importState
	source source

	failures int // number of consecutive messages that have failed in the current poll
}

// run imports messages until ctx ends or the whole mailbox fails.
func (im *importer) run(ctx context.Context) error {
	for ; ctx.Err() == nil; background.Sleep(ctx, testmode.Interval(pollInterval)) {
		if err := im.pollOnce(ctx); err != nil {
			return cmp.Or(ctx.Err(), im.source.explain(err))
		}
		if cause := im.status(); cause != nil {
			im.task.MarkDegraded(ctx, cause)
		} else {
			im.task.MarkHealthy(ctx)
		}
	}
	return ctx.Err()
}

// pollOnce imports the new messages, and then retries the failed messages that are due.
func (im *importer) pollOnce(ctx context.Context) error {
	im.failures = 0
	err := im.source.listNew(ctx, func(msg message) error {
		if im.state.failedIndex(msg.ID) >= 0 {
			return nil
		}
		if len(im.state.Failed) >= maxFailed {
			return errRoundOver
		}
		return im.process(ctx, msg)
	})
	if err != nil && !errors.Is(err, errRoundOver) {
		return err
	}
	im.failures = 0
	for _, listed := range slices.Clone(im.state.Failed) {
		msg := im.state.Failed[im.state.failedIndex(listed.ID)] // a success may have made it due
		if time.Now().Before(msg.retryAt) {
			continue
		}
		if err := im.process(ctx, msg); errors.Is(err, errRoundOver) {
			break
		} else if err != nil {
			return err
		}
	}
	return nil
}

// process imports one e-mail and handles a failure. A message that has never failed before is tried twice. If the
// mail server is unavailable, process returns the server's error. If only this message fails, it is put on the
// list of messages to retry later.
func (im *importer) process(ctx context.Context, msg message) error {
	for repeat := msg.Attempts == 0; ; repeat = false {
		err := im.source.take(ctx, &msg)
		if err == nil {
			im.recordSuccess(ctx, msg)
			return nil
		}
		if ctx.Err() != nil || errors.As(err, new(intakeError)) {
			return err
		}
		if outage := im.source.check(ctx); outage != nil {
			return outage
		}
		if !repeat { // a single dropped connection is not worth a report
			return im.recordFailure(ctx, msg, err)
		}
	}
}

// recordSuccess removes a processed e-mail from the list of messages to retry. A successful import also shows that
// the mail server works. Messages that failed since the previous success may have failed because of an outage, so
// they become due for a retry at once.
func (im *importer) recordSuccess(ctx context.Context, msg message) {
	changed := im.state.forget(msg.ID)
	if msg.Imported {
		im.failures = 0
		for i := range im.state.Failed {
			if other := &im.state.Failed[i]; !other.Isolated { // an outage may have ended
				other.Isolated, other.retryAt, changed = true, time.Time{}, true
			}
		}
	}
	if changed {
		im.task.SaveState(ctx, *im.state)
	}
}

// recordFailure records that an e-mail could not be imported because of cause, and schedules a retry with
// exponential backoff. After repeated failures it flags the message in the mailbox. It returns errRoundOver, which
// ends the current poll, if too many messages have failed in a row. If the mail server has become unavailable, it
// returns the server's error.
func (im *importer) recordFailure(ctx context.Context, msg message, cause error) error {
	msg.Attempts++
	msg.Cause = sanitiseText(cause.Error())
	msg.retryAt = time.Now().Add(background.RetryDelay(msg.Attempts, pollInterval, maxRetryDelay))
	if msg.Attempts == 1 {
		msg.Name = sanitiseText(cmp.Or(im.source.describe(ctx, msg.ID), "ID "+msg.ID))
		im.task.LogSkipped("message "+msg.ID, cause)
	}
	if msg.Attempts >= flagAfter && !msg.Flagged && !msg.Imported && !im.suspectsOutage() {
		msg.Flagged = im.source.flag(ctx, msg.ID) == nil // the state names the message in any case
	}
	if i := im.state.failedIndex(msg.ID); i >= 0 {
		im.state.Failed[i] = msg
	} else {
		im.state.Failed = append(im.state.Failed, msg)
	}
	im.task.SaveState(ctx, *im.state)
	if err := im.source.check(ctx); err != nil { // describing the message may have dropped the connection
		return err
	}
	if im.failures++; im.failures >= maxRoundFailures {
		return errRoundOver
	}
	return nil
}

// suspectsOutage reports whether the mail server may be down: several messages have failed to import, and no
// message has been imported since.
func (im *importer) suspectsOutage() bool {
	n := 0
	for _, msg := range im.state.Failed {
		if !msg.Isolated {
			n++
		}
	}
	return n >= outageFailures
}

// status returns a description of the e-mails that could not be imported, to show as the mailbox connection's
// current problem. It returns nil if there are none.
func (im *importer) status() *doc.Cause {
	failed := im.state.Failed
	if len(failed) == 0 {
		return nil
	}
	var named []string
	for _, msg := range failed[:min(len(failed), maxNamed)] {
		named = append(named, msg.Name+" ("+msg.Cause+")")
	}
	if len(failed) > maxNamed {
		named = append(named, "…")
	}
	count, list := strconv.Itoa(len(failed)), strings.Join(named, "; ")
	switch {
	case len(failed) >= maxFailed:
		return doc.NewCause("retry_list_full", "no new mail is imported, because %[1]s messages have failed: %[2]s", "check the mail server, or move these messages out of the folder", count, list)
	case im.suspectsOutage():
		return doc.NewCause("server_failing", "the mail server fails on every message, %[1]s so far: %[2]s", "check the mail server; Recto keeps retrying", count, list)
	}
	return doc.NewCause("messages_failed", "some messages cannot be fetched or moved, %[1]s in all: %[2]s", "Recto keeps retrying; or upload their attachments and move them out of the folder", count, list)
}

// failedIndex returns the index of a message in the retry list, or -1 if it is not listed.
func (p *importState) failedIndex(id string) int {
	return slices.IndexFunc(p.Failed, func(msg message) bool { return msg.ID == id })
}

// forget removes a message from the retry list, and reports whether it was there.
func (p *importState) forget(id string) bool {
	i := p.failedIndex(id)
	if i >= 0 {
		p.Failed = slices.Delete(p.Failed, i, i+1)
	}
	return i >= 0
}

// sanitiseText makes text from a server or a sender safe to store and to print, and truncates it to maxText bytes.
// It also replaces the characters that JSON would escape, so that the size of the retry list is bounded.
func sanitiseText(text string) string {
	text = strings.Map(func(r rune) rune {
		if !unicode.IsPrint(r) || strings.ContainsRune(`<>&"\`, r) {
			return ' '
		}
		return r
	}, text)
	if text = strings.Join(strings.Fields(text), " "); len(text) > maxText {
		text = strings.ToValidUTF8(text[:maxText], "") + "…"
	}
	return text
}

// messageName returns "sender, subject" for naming a message in the connection status, omitting an empty part.
func messageName(subject, sender string) string {
	if subject == "" || sender == "" {
		return subject + sender
	}
	return sender + ", " + subject
}

// submit stores the message that body streams as a document. rejected reports that the message
// can never be imported, for example because it is too large.
func (m Mailbox) submit(ctx context.Context, t *connect.Task, body io.Reader) (rejected bool, err error) {
	in := &errorRecorder{Reader: body}
	name, content, err := connect.PeekMessage(in)
	if err == nil {
		_, err = t.Submit(ctx, content, doc.Delivery{Name: name, Channel: "email", Type: m.Type})
	}
	switch code := doc.CodeOf(err); {
	case err == nil:
		return false, nil
	case in.err != nil:
		return false, in.err
	case doc.DetailOf(err) == doc.DetailUnknownType: // the settings are at fault, so the message must stay new
		return false, intakeError{err}
	case code == doc.Invalid || code == doc.TooLarge || code == doc.Conflict:
		t.LogSkipped(m.folderName(), err)
		return true, nil
	}
	return false, intakeError{err}
}

// errorRecorder records a read error, to distinguish the server's failures from the node's.
type errorRecorder struct {
	io.Reader
	err error
}

// Read implements io.Reader.
func (r *errorRecorder) Read(p []byte) (int, error) {
	n, err := r.Reader.Read(p)
	if err != nil && !errors.Is(err, io.EOF) {
		r.err = err
	}
	return n, err
}
