// Package mailbox fetches messages from the folders of mailboxes, by IMAP or Microsoft Graph. It guarantees that a message is moved or
// marked only when it is durable here, that none is a document twice, and that one which cannot be taken stops no other.
package mailbox

import (
	"bytes"
	"cmp"
	"context"
	"embed"
	"errors"
	"io"
	"net/http"
	"net/mail"
	"net/url"
	"slices"
	"time"

	"github.com/emersion/go-imap/v2"
	"github.com/emersion/go-imap/v2/imapclient"

	"github.com/recto-edge/recto/node/background"
	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/connect/reach"
	"github.com/recto-edge/recto/node/doc"
)

//go:embed *.json
var texts embed.FS

// Kind is mailboxes in the list of connections.
var Kind = connect.Named[Mailbox]{
	Name: "mailbox", Summary: "fetch documents from mailboxes (IMAP, Microsoft 365)", Texts: texts, Apart: true,
	Fields: []connect.Field{
		{Name: "address", Example: "imaps://mail.example:993", Form: connect.Text},
		{Name: "user", Example: "invoices@site.example", Form: connect.Text, About: "user name"},
		{Name: "password", Form: connect.Secret, About: "password"},
		{Name: "folder", Example: "INBOX", Form: connect.Text, About: "folder of which messages are taken (default INBOX)"},
		{Name: "from", Example: "supplier.example, anna@other.example", Form: connect.List, About: "take only messages of these senders or domains, with commas between"},
		{Name: "subject", Example: "Invoice", Form: connect.Text, About: "take only messages with this text in their subject"},
		{Name: "move", Example: "Recto", Form: connect.Text, About: "folder that they are moved to afterwards (default: they stay, marked as read)"},
		{Name: "type", Example: "invoice", Form: connect.Text, About: "document type of what arrives (default: detected)"},
		{Name: "token_url", Example: "https://login.microsoftonline.com/TENANT/oauth2/v2.0/token", Form: connect.Text, About: "OAuth 2: where tokens are issued"},
		{Name: "client", Form: connect.Text, About: "OAuth 2: client ID"},
		{Name: "client_secret", Form: connect.Secret, About: "client secret of OAuth 2"},
		{Name: "refresh_token", Form: connect.Secret, About: "refresh token of OAuth 2; without one, the client itself must have access"},
		{Name: "private", Example: "10.0.0.5", Form: connect.List, About: "addresses inside your network that it may use, with commas between"},
		{Name: "trust", Example: "-----BEGIN CERTIFICATE-----", Form: connect.File, About: "certificate (PEM) of the authority that signed the server's"},
	},
}.Kind()

const (
	period    = 20 * time.Second // after which the folder is looked at again
	keepEvery = 50               // messages after which the others learn how far it is
)

// Mailbox is a folder of a mailbox.
type Mailbox struct {
	Address      string   `json:"address"` // imaps://HOST:PORT, imap:// for STARTTLS, or https://graph.microsoft.com
	User         string   `json:"user"`
	Password     string   `json:"password,omitempty"`
	Folder       string   `json:"folder,omitempty"`
	From         []string `json:"from,omitempty"`    // addresses and domains; empty: all
	Subject      string   `json:"subject,omitempty"` // that a message has in its own
	Move         string   `json:"move,omitempty"`
	Type         string   `json:"type,omitempty"`
	TokenURL     string   `json:"token_url,omitempty"`
	Client       string   `json:"client,omitempty"`
	ClientSecret string   `json:"client_secret,omitempty"`
	RefreshToken string   `json:"refresh_token,omitempty"`
	Private      []string `json:"private,omitempty"`
	Trust        string   `json:"trust,omitempty"`
}

// At implements connect.System.
func (m Mailbox) At() string { return m.User + ", " + m.folder() }

func (m Mailbox) folder() string { return cmp.Or(m.Folder, "INBOX") }

func (m Mailbox) to() reach.To { return reach.To{Private: m.Private, CA: m.Trust} }

// Check implements connect.System.
func (m Mailbox) Check() error {
	u, err := url.Parse(m.Address)
	if err != nil || u.Hostname() == "" || u.Port() == "" && !m.overGraph() || u.User != nil || !slices.Contains([]string{"imap", "imaps", "https"}, u.Scheme) {
		return doc.Errorf(doc.Invalid, "invalid address: use the form imaps://mail.example:993, or https://graph.microsoft.com")
	}
	if m.overGraph() && m.TokenURL == "" {
		return doc.Errorf(doc.Invalid, "Microsoft Graph knows no passwords: enter the settings of OAuth 2")
	}
	if t, err := url.Parse(m.TokenURL); m.TokenURL != "" && (err != nil || t.Scheme != "https" || t.Host == "") {
		return doc.Errorf(doc.Invalid, "invalid address for tokens: it begins with https://")
	}
	if m.User == "" || m.Password == "" && m.TokenURL == "" {
		return doc.Errorf(doc.Invalid, "enter a user name, and a password or the settings of OAuth 2")
	}
	if m.Move != "" && m.Move == m.folder() {
		return doc.Errorf(doc.Invalid, "messages cannot be moved to the folder that they are taken from")
	}
	return cmp.Or(m.checkFilter(), m.to().Check())
}

// place is how far a folder was taken. It is kept for the member that takes over.
type place struct {
	Validity uint32   `json:"validity"` // of the numbers: with another one they begin anew
	Last     imap.UID `json:"last"`
	Filter   string   `json:"filter,omitempty"`  // by which messages were passed over
	Refresh  string   `json:"refresh,omitempty"` // the refresh token that came last
	// Of Microsoft Graph: the folder, a link to what changes in it from now on, and messages that are durable here and have no
	// mark there yet.
	Folder string   `json:"folder,omitempty"`
	Delta  string   `json:"delta,omitempty"`
	Taken  []string `json:"taken,omitempty"`
}

// Test implements connect.System.
func (m Mailbox) Test(ctx context.Context) error {
	if m.overGraph() {
		g, err := m.graph(&place{})
		if err != nil {
			return err
		}
		defer g.client.CloseIdleConnections()
		from, err := g.folder(ctx, m.folder(), false)
		if err == nil {
			err = g.call(ctx, http.MethodGet, g.user()+"/mailFolders/"+url.PathEscape(from), nil, nil)
		}
		return g.explained(err)
	}
	c, err := m.open(ctx, &place{})
	if err != nil {
		return err
	}
	defer c.Close()
	_, err = c.Select(m.folder(), &imap.SelectOptions{ReadOnly: true}).Wait()
	return explain(err)
}

// Run implements connect.System.
func (m Mailbox) Run(ctx context.Context, t *connect.Task) error {
	var at place
	t.Kept(&at)
	if at.Filter != m.filter() { // what the old one left out may be wanted now
		at.Filter, at.Last, at.Delta = m.filter(), 0, ""
	}
	if m.overGraph() {
		return m.followGraph(ctx, t, &at)
	}
	known := at.Refresh
	c, err := m.open(ctx, &at)
	if err != nil {
		return err
	}
	defer c.Close()
	defer context.AfterFunc(ctx, func() { _ = c.Close() })()
	if at.Refresh != known {
		t.Keep(ctx, at)
	}
	if m.Move != "" {
		_ = c.Create(m.Move, nil).Wait() // it may be there
	}
	for ; ctx.Err() == nil; background.Pause(ctx, period) {
		if err := m.fetch(ctx, t, c, &at); err != nil {
			return cmp.Or(ctx.Err(), explain(err))
		}
		t.Works(ctx)
	}
	return ctx.Err()
}

// fetch takes all messages that came since the last one.
func (m Mailbox) fetch(ctx context.Context, t *connect.Task, c *imapclient.Client, at *place) error {
	box, err := c.Select(m.folder(), nil).Wait()
	if err != nil {
		return err
	}
	if box.UIDValidity != at.Validity {
		at.Validity, at.Last = box.UIDValidity, 0
	}
	if box.NumMessages == 0 {
		return nil
	}
	found, err := c.UIDSearch(&imap.SearchCriteria{UID: []imap.UIDSet{{imap.UIDRange{Start: at.Last + 1}}}}, nil).Wait()
	if err != nil {
		return err
	}
	all := slices.DeleteFunc(found.AllUIDs(), func(id imap.UID) bool { return id <= at.Last }) // n:* gives the last one in any case
	slices.Sort(all)
	for n, id := range all {
		if err := m.take(ctx, t, c, id); err != nil {
			return err
		}
		if at.Last = id; n%keepEvery == keepEvery-1 || n == len(all)-1 {
			t.Keep(ctx, *at)
		}
	}
	return nil
}

// take makes a document of a message, and then moves or marks it. One that can never be taken is flagged, and stays.
func (m Mailbox) take(ctx context.Context, t *connect.Task, c *imapclient.Client, id imap.UID) error {
	one := imap.UIDSetNum(id)
	if wanted, err := m.wanted(c, one); err != nil || !wanted {
		return err
	}
	there, err := m.deliver(ctx, t, c, one)
	code := doc.CodeOf(err)
	switch {
	case code == doc.Invalid || code == doc.TooLarge || code == doc.Conflict:
		t.Skipped(m.folder(), err)
		return c.Store(one, &imap.StoreFlags{Op: imap.StoreFlagsAdd, Silent: true, Flags: []imap.Flag{imap.FlagFlagged}}, nil).Close()
	case err != nil || !there:
		return err
	case m.Move == "":
		return c.Store(one, &imap.StoreFlags{Op: imap.StoreFlagsAdd, Silent: true, Flags: []imap.Flag{imap.FlagSeen}}, nil).Close()
	case c.Caps().Has(imap.CapMove):
		_, err = c.Move(one, m.Move).Wait()
		return err
	}
	if _, err := c.Copy(one, m.Move).Wait(); err != nil { // only then may it go
		return err
	}
	if err := c.Store(one, &imap.StoreFlags{Op: imap.StoreFlagsAdd, Silent: true, Flags: []imap.Flag{imap.FlagDeleted}}, nil).Close(); err != nil || !c.Caps().Has(imap.CapUIDPlus) {
		return err
	}
	return c.UIDExpunge(one).Close()
}

// wanted asks the filter, with no more of a message than that needs. Servers search too differently to leave it to them.
func (m Mailbox) wanted(c *imapclient.Client, one imap.UIDSet) (bool, error) {
	if m.filter() == "" {
		return true, nil
	}
	part := &imap.FetchItemBodySection{Specifier: imap.PartSpecifierHeader, HeaderFields: []string{"From", "Subject"}, Peek: true}
	all, err := c.Fetch(one, &imap.FetchOptions{BodySection: []*imap.FetchItemBodySection{part}}).Collect()
	for _, message := range all {
		for _, section := range message.BodySection {
			if head, err := mail.ReadMessage(bytes.NewReader(section.Bytes)); err == nil {
				return m.wants(address(head.Header.Get("From")), connect.Subject(head.Header.Get("Subject"))), nil
			}
		}
	}
	return false, err
}

// deliver reads a message as it is sent, without keeping it in memory. there is false when somebody removed it.
func (m Mailbox) deliver(ctx context.Context, t *connect.Task, c *imapclient.Client, one imap.UIDSet) (there bool, err error) {
	asked := c.Fetch(one, &imap.FetchOptions{BodySection: []*imap.FetchItemBodySection{{Peek: true}}})
	for message := asked.Next(); message != nil; message = asked.Next() {
		for item := message.Next(); item != nil; item = message.Next() {
			body, ok := item.(imapclient.FetchItemDataBodySection)
			if !ok || body.Literal == nil || there || err != nil {
				continue
			}
			var name string
			var whole io.Reader
			if name, whole, err = connect.Message(&exact{body.Literal, body.Literal.Size()}); err == nil {
				_, err = t.Take(ctx, whole, doc.Delivery{Name: name, Channel: "email", Type: m.Type})
			}
			there = true
		}
	}
	if ended := asked.Close(); ended != nil {
		return false, ended // whatever else went wrong, the line is the reason
	}
	return there, err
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
