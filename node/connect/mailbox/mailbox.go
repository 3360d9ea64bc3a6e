// Package mailbox fetches messages from the folders of mailboxes, by IMAP or Microsoft Graph. It guarantees that a message is moved or
// marked only when it is durable here, that none is a document twice, and that one which cannot be taken stops no other.
package mailbox

import (
	"cmp"
	"context"
	"embed"
	"net/http"
	"net/url"
	"slices"
	"time"

	"github.com/emersion/go-imap/v2"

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
	if at.adapt(m, t.Edited()) {
		t.Keep(ctx, at)
	}
	if m.overGraph() {
		return m.followGraph(ctx, t, &at)
	}
	return m.followIMAP(ctx, t, &at)
}
