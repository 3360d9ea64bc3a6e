package mailbox

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"

	"github.com/emersion/go-imap/v2"
	"github.com/emersion/go-imap/v2/imapclient"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/sys/mailheader"
)

// imapFolder is a mail folder from which messages are imported over IMAP.
type imapFolder struct {
	m     Mailbox
	task  *connect.Task
	state *importState

	client     *imapclient.Client
	disconnect func()
}

// errNoContent reports that the server answered a FETCH without the data of the message.
var errNoContent = errors.New("the server sent no content")

// followIMAP imports the mailbox's messages until ctx ends or the mailbox fails.
func (m Mailbox) followIMAP(ctx context.Context, t *connect.Task, state *importState) error {
	f := &imapFolder{m: m, task: t, state: state, disconnect: func() {}}
	defer func() { f.disconnect() }()
	if err := f.connect(ctx); err != nil {
		return err
	}
	if m.Move != "" {
		_ = f.client.Create(m.Move, nil).Wait() // it may be there
	}
	return (&importer{task: t, state: state, source: f}).run(ctx)
}

// connect replaces the connection with a new one.
func (f *imapFolder) connect(ctx context.Context) error {
	f.disconnect()
	refresh := f.state.Refresh
	c, err := f.m.dialIMAP(ctx, f.state)
	if f.state.Refresh != refresh {
		f.task.SaveState(ctx, *f.state)
	}
	if err != nil {
		return err
	}
	stop := context.AfterFunc(ctx, func() { _ = c.Close() })
	f.client, f.disconnect = c, func() { stop(); _ = c.Close() }
	return nil
}

// check verifies that the IMAP folder is still usable, reconnecting if necessary. It returns an error if the
// folder cannot be selected, or if the server has renumbered the folder's messages (a new UIDVALIDITY).
func (f *imapFolder) check(ctx context.Context) error {
	box, err := f.client.Select(f.m.folderName(), nil).Wait()
	if err != nil { // some servers drop the connection when a message is unreadable
		if err := f.connect(ctx); err != nil {
			return err
		}
		box, err = f.client.Select(f.m.folderName(), nil).Wait()
	}
	if err == nil && box.UIDValidity != f.state.Validity {
		return errors.New("the server renumbered the messages of the folder")
	}
	return err
}

// explain converts an IMAP error to a doc.Cause with advice for the administrator.
func (f *imapFolder) explain(err error) error { return explainIMAPError(err) }

// listNew calls handle for each message that has arrived in the IMAP folder since the last processed UID, and
// saves the new position.
func (f *imapFolder) listNew(ctx context.Context, handle func(message) error) error {
	progress := f.state
	selected, err := f.client.Select(f.m.folderName(), nil).Wait()
	if err != nil {
		return err
	}
	// A position at or after UIDNEXT belongs to another folder with the same UIDVALIDITY.
	if selected.UIDValidity != progress.Validity || selected.UIDNext != 0 && max(progress.Last, progress.Recheck) >= selected.UIDNext {
		progress.Validity = selected.UIDValidity
		progress.rewind()
	}
	var uids, handled []imap.UID
	if selected.NumMessages > 0 {
		if uids, handled, err = f.searchNew(); err != nil {
			return err
		}
	}
	for n, uid := range uids {
		if _, done := slices.BinarySearch(handled, uid); !done {
			if err := handle(message{ID: strconv.FormatUint(uint64(uid), 10)}); err != nil {
				if n > 0 { // so that the next run does not download the handled messages again
					f.task.SaveState(ctx, *progress)
				}
				return err
			}
		}
		if progress.Last = uid; n%checkpointEvery == checkpointEvery-1 {
			f.task.SaveState(ctx, *progress)
		}
	}
	if len(uids) > 0 || progress.Recheck != 0 {
		progress.Recheck = 0
		f.task.SaveState(ctx, *progress)
	}
	return nil
}

// searchNew searches the IMAP folder for messages that arrived after the last processed one, and returns their
// UIDs in ascending order. handled lists those of the UIDs that must not be imported, because they are
// covered by importState.Recheck and marked as read or flagged.
func (f *imapFolder) searchNew() (uids, handled []imap.UID, err error) {
	progress := f.state
	found, err := f.client.UIDSearch(&imap.SearchCriteria{UID: []imap.UIDSet{{imap.UIDRange{Start: progress.Last + 1}}}}, nil).Wait()
	if err != nil {
		return nil, nil, err
	}
	uids = slices.DeleteFunc(found.AllUIDs(), func(id imap.UID) bool { return id <= progress.Last }) // n:* gives the last one in any case
	slices.Sort(uids)
	if progress.Recheck <= progress.Last {
		return uids, nil, nil
	}
	found, err = f.client.UIDSearch(&imap.SearchCriteria{
		UID: []imap.UIDSet{{imap.UIDRange{Start: progress.Last + 1, Stop: progress.Recheck}}},
		Or:  [][2]imap.SearchCriteria{{{Flag: []imap.Flag{imap.FlagSeen}}, {Flag: []imap.Flag{imap.FlagFlagged}}}},
	}, nil).Wait()
	if err != nil {
		return nil, nil, err
	}
	return uids, slices.Sorted(slices.Values(found.AllUIDs())), nil
}

// uidSet parses a decimal IMAP UID and returns a set that contains only that UID.
func uidSet(id string) (imap.UIDSet, error) {
	uid, err := strconv.ParseUint(id, 10, 32)
	if err != nil {
		return nil, fmt.Errorf("invalid UID: %w", err)
	}
	return imap.UIDSetNum(imap.UID(uid)), nil
}

// take imports the e-mail msg over IMAP, and then moves it or marks it as read in the mailbox. The import is
// skipped if msg.Imported is set. A message that no longer exists is not an error.
func (f *imapFolder) take(ctx context.Context, msg *message) error {
	uid, err := uidSet(msg.ID)
	if err != nil {
		return err
	}
	if err = f.importAndMark(ctx, uid, msg); err == nil {
		return nil
	}
	if errors.As(err, new(intakeError)) {
		return err
	}
	if found, searchErr := f.client.UIDSearch(&imap.SearchCriteria{UID: []imap.UIDSet{uid}}, nil).Wait(); searchErr == nil && len(found.AllUIDs()) == 0 {
		return nil // the message was deleted or moved
	}
	return err
}

// importAndMark imports the e-mail msg over IMAP, and then moves it or marks it as read in the mailbox. uid holds
// the message's UID. A message that can never be imported is flagged and left in place.
func (f *imapFolder) importAndMark(ctx context.Context, uid imap.UIDSet, msg *message) error {
	if !msg.Imported {
		if f.m.filterKey() != "" { // servers search too differently to leave the filter to them
			if sender, subject, err := f.header(uid); err != nil || !f.m.matchesFilter(sender, subject) {
				return err
			}
		}
		rejected, err := f.download(ctx, uid)
		if err != nil {
			return err
		}
		if rejected {
			return f.addFlag(uid, imap.FlagFlagged)
		}
		msg.Imported = true
	}
	c := f.client
	switch {
	case f.m.Move == "":
		return f.addFlag(uid, imap.FlagSeen)
	case c.Caps().Has(imap.CapMove):
		_, err := c.Move(uid, f.m.Move).Wait()
		return err
	}
	if _, err := c.Copy(uid, f.m.Move).Wait(); err != nil { // only then may it go
		return err
	}
	if err := f.addFlag(uid, imap.FlagDeleted); err != nil || !c.Caps().Has(imap.CapUIDPlus) {
		return err
	}
	return c.UIDExpunge(uid).Close()
}

// addFlag sets an IMAP flag, such as \Seen, on the message with the given UID.
func (f *imapFolder) addFlag(uid imap.UIDSet, flag imap.Flag) error {
	return f.client.Store(uid, &imap.StoreFlags{Op: imap.StoreFlagsAdd, Silent: true, Flags: []imap.Flag{flag}}, nil).Close()
}

// flag sets the IMAP flag \Flagged on a message, so that people who read the mailbox notice it.
func (f *imapFolder) flag(_ context.Context, id string) error {
	uid, err := uidSet(id)
	if err != nil {
		return err
	}
	return f.addFlag(uid, imap.FlagFlagged)
}

// describe returns a display name for a message: its sender and subject, if they can be fetched, and its UID.
func (f *imapFolder) describe(_ context.Context, id string) string {
	name := "UID " + id
	if uid, err := uidSet(id); err == nil {
		if sender, subject, err := f.header(uid); err == nil {
			name = messageName(messageName(subject, sender), name)
		}
	}
	return name
}

// header returns the sender's address and the subject of a message. Both are empty if the header
// cannot be parsed.
func (f *imapFolder) header(uid imap.UIDSet) (sender, subject string, err error) {
	part := &imap.FetchItemBodySection{Specifier: imap.PartSpecifierHeader, HeaderFields: []string{"From", "Subject"}, Peek: true}
	all, err := f.client.Fetch(uid, &imap.FetchOptions{BodySection: []*imap.FetchItemBodySection{part}}).Collect()
	if err != nil {
		return "", "", err
	}
	for _, fetched := range all {
		for _, section := range fetched.BodySection {
			if section.Bytes == nil {
				continue
			}
			if head, err := mailheader.Read(bytes.NewReader(section.Bytes)); err == nil {
				sender, subject = senderAddress(head.Header.Get("From")), connect.DecodeSubject(head.Header.Get("Subject"))
			}
			return sender, subject, nil
		}
	}
	return "", "", errNoContent
}

// download streams a message from the IMAP server and submits it as a document, without holding it in memory.
// rejected reports that the message can never be imported, for example because it is too large.
func (f *imapFolder) download(ctx context.Context, uid imap.UIDSet) (rejected bool, err error) {
	fetch := f.client.Fetch(uid, &imap.FetchOptions{BodySection: []*imap.FetchItemBodySection{{Peek: true}}})
	err = errNoContent
	for fetched := fetch.Next(); fetched != nil; fetched = fetch.Next() {
		for item := fetched.Next(); item != nil; item = fetched.Next() {
			if body, ok := item.(imapclient.FetchItemDataBodySection); ok && body.Literal != nil && errors.Is(err, errNoContent) {
				rejected, err = f.m.submit(ctx, f.task, &exactLengthReader{body.Literal, body.Literal.Size()})
			}
		}
	}
	if closeErr := fetch.Close(); closeErr != nil {
		return false, closeErr // a connection error takes precedence
	}
	return rejected, err
}

// exactLengthReader returns io.ErrUnexpectedEOF if the underlying reader ends before the announced number of
// bytes, so that a dropped connection is not mistaken for the end of a message.
type exactLengthReader struct {
	io.Reader
	left int64
}

// Read implements io.Reader.
func (e *exactLengthReader) Read(p []byte) (int, error) {
	n, err := e.Reader.Read(p)
	if e.left -= int64(n); errors.Is(err, io.EOF) && e.left > 0 {
		err = io.ErrUnexpectedEOF
	}
	return n, err
}
