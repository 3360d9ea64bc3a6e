package mailbox

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net/mail"
	"slices"
	"strconv"

	"github.com/emersion/go-imap/v2"
	"github.com/emersion/go-imap/v2/imapclient"

	"github.com/recto-edge/recto/node/connect"
)

// imapFolder is a source that is reached by IMAP.
type imapFolder struct {
	m     Mailbox
	task  *connect.Task
	state *place

	client     *imapclient.Client
	disconnect func()
}

// errNoContent reports that the server answered a FETCH without the data of the message.
var errNoContent = errors.New("the server sent no content")

// followIMAP imports the mailbox's messages until ctx ends or the mailbox fails.
func (m Mailbox) followIMAP(ctx context.Context, t *connect.Task, state *place) error {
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

func (f *imapFolder) explain(err error) error { return explainIMAPError(err) }

func (f *imapFolder) listNew(ctx context.Context, handle func(message) error) error {
	at := f.state
	box, err := f.client.Select(f.m.folderName(), nil).Wait()
	if err != nil {
		return err
	}
	// A position at or after UIDNEXT belongs to another folder with the same UIDVALIDITY.
	if box.UIDValidity != at.Validity || box.UIDNext != 0 && max(at.Last, at.Recheck) >= box.UIDNext {
		at.Validity = box.UIDValidity
		at.rewind()
	}
	var uids, handled []imap.UID
	if box.NumMessages > 0 {
		if uids, handled, err = f.searchNew(); err != nil {
			return err
		}
	}
	for n, uid := range uids {
		if _, done := slices.BinarySearch(handled, uid); !done {
			if err := handle(message{ID: strconv.FormatUint(uint64(uid), 10)}); err != nil {
				return err
			}
		}
		if at.Last = uid; n%checkpointEvery == checkpointEvery-1 {
			f.task.SaveState(ctx, *at)
		}
	}
	if len(uids) > 0 || at.Recheck != 0 {
		at.Recheck = 0
		f.task.SaveState(ctx, *at)
	}
	return nil
}

// searchNew returns the UIDs after the position, and those of them that an earlier release has
// handled already. Both are sorted.
func (f *imapFolder) searchNew() (uids, handled []imap.UID, err error) {
	at := f.state
	found, err := f.client.UIDSearch(&imap.SearchCriteria{UID: []imap.UIDSet{{imap.UIDRange{Start: at.Last + 1}}}}, nil).Wait()
	if err != nil {
		return nil, nil, err
	}
	uids = slices.DeleteFunc(found.AllUIDs(), func(id imap.UID) bool { return id <= at.Last }) // n:* gives the last one in any case
	slices.Sort(uids)
	if at.Recheck <= at.Last {
		return uids, nil, nil
	}
	found, err = f.client.UIDSearch(&imap.SearchCriteria{
		UID: []imap.UIDSet{{imap.UIDRange{Start: at.Last + 1, Stop: at.Recheck}}},
		Or:  [][2]imap.SearchCriteria{{{Flag: []imap.Flag{imap.FlagSeen}}, {Flag: []imap.Flag{imap.FlagFlagged}}}},
	}, nil).Wait()
	if err != nil {
		return nil, nil, err
	}
	return uids, slices.Sorted(slices.Values(found.AllUIDs())), nil
}

func uidSet(id string) (imap.UIDSet, error) {
	uid, err := strconv.ParseUint(id, 10, 32)
	if err != nil {
		return nil, fmt.Errorf("invalid UID: %w", err)
	}
	return imap.UIDSetNum(imap.UID(uid)), nil
}

func (f *imapFolder) take(ctx context.Context, msg *message) error {
	one, err := uidSet(msg.ID)
	if err != nil {
		return err
	}
	if err = f.importAndMark(ctx, one, msg); err == nil {
		return nil
	}
	if errors.As(err, new(intakeError)) {
		return err
	}
	if found, failed := f.client.UIDSearch(&imap.SearchCriteria{UID: []imap.UIDSet{one}}, nil).Wait(); failed == nil && len(found.AllUIDs()) == 0 {
		return nil // the message was deleted or moved
	}
	return err
}

// importAndMark imports a message, and then moves or marks it. A message that can never be
// imported is flagged and stays.
func (f *imapFolder) importAndMark(ctx context.Context, one imap.UIDSet, msg *message) error {
	if !msg.Imported {
		if f.m.filterKey() != "" { // servers search too differently to leave the filter to them
			if sender, subject, err := f.header(one); err != nil || !f.m.matchesFilter(sender, subject) {
				return err
			}
		}
		rejected, err := f.download(ctx, one)
		if err != nil {
			return err
		}
		if rejected {
			return f.addFlag(one, imap.FlagFlagged)
		}
		msg.Imported = true
	}
	c := f.client
	switch {
	case f.m.Move == "":
		return f.addFlag(one, imap.FlagSeen)
	case c.Caps().Has(imap.CapMove):
		_, err := c.Move(one, f.m.Move).Wait()
		return err
	}
	if _, err := c.Copy(one, f.m.Move).Wait(); err != nil { // only then may it go
		return err
	}
	if err := f.addFlag(one, imap.FlagDeleted); err != nil || !c.Caps().Has(imap.CapUIDPlus) {
		return err
	}
	return c.UIDExpunge(one).Close()
}

func (f *imapFolder) addFlag(one imap.UIDSet, flag imap.Flag) error {
	return f.client.Store(one, &imap.StoreFlags{Op: imap.StoreFlagsAdd, Silent: true, Flags: []imap.Flag{flag}}, nil).Close()
}

func (f *imapFolder) flag(_ context.Context, id string) error {
	one, err := uidSet(id)
	if err != nil {
		return err
	}
	return f.addFlag(one, imap.FlagFlagged)
}

func (f *imapFolder) describe(_ context.Context, id string) string {
	name := "UID " + id
	if one, err := uidSet(id); err == nil {
		if sender, subject, err := f.header(one); err == nil {
			name = messageName(messageName(subject, sender), name)
		}
	}
	return name
}

// header returns the sender's address and the subject of a message. Both are empty if the header
// cannot be parsed.
func (f *imapFolder) header(one imap.UIDSet) (sender, subject string, err error) {
	part := &imap.FetchItemBodySection{Specifier: imap.PartSpecifierHeader, HeaderFields: []string{"From", "Subject"}, Peek: true}
	all, err := f.client.Fetch(one, &imap.FetchOptions{BodySection: []*imap.FetchItemBodySection{part}}).Collect()
	if err != nil {
		return "", "", err
	}
	for _, fetched := range all {
		for _, section := range fetched.BodySection {
			if section.Bytes == nil {
				continue
			}
			if head, err := mail.ReadMessage(bytes.NewReader(section.Bytes)); err == nil {
				sender, subject = senderAddress(head.Header.Get("From")), connect.DecodeSubject(head.Header.Get("Subject"))
			}
			return sender, subject, nil
		}
	}
	return "", "", errNoContent
}

// download imports a message as the server sends it, without holding it in memory.
func (f *imapFolder) download(ctx context.Context, one imap.UIDSet) (rejected bool, err error) {
	fetch := f.client.Fetch(one, &imap.FetchOptions{BodySection: []*imap.FetchItemBodySection{{Peek: true}}})
	err = errNoContent
	for fetched := fetch.Next(); fetched != nil; fetched = fetch.Next() {
		for item := fetched.Next(); item != nil; item = fetched.Next() {
			if body, ok := item.(imapclient.FetchItemDataBodySection); ok && body.Literal != nil && errors.Is(err, errNoContent) {
				rejected, err = f.m.submit(ctx, f.task, &exact{body.Literal, body.Literal.Size()})
			}
		}
	}
	if ended := fetch.Close(); ended != nil {
		return false, ended // whatever else went wrong, the line is the reason
	}
	return rejected, err
}

// exact ends with an error when fewer bytes come than were announced: the end of the connection is no end of a message.
type exact struct {
	io.Reader
	left int64
}

// Read implements io.Reader.
func (e *exact) Read(p []byte) (int, error) {
	n, err := e.Reader.Read(p)
	if e.left -= int64(n); errors.Is(err, io.EOF) && e.left > 0 {
		err = io.ErrUnexpectedEOF
	}
	return n, err
}
