// Package mailbox imports messages from mailbox folders over IMAP or Microsoft Graph. A message is moved or marked
// only after it is stored durably, no message is imported twice, and a message that cannot be imported does not
// block others.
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
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/outbound"
)

//go:embed *.json
var texts embed.FS

// Kind is the connection kind for mailboxes.
var Kind = connect.Named[Mailbox]{
	Name: "mailbox", Summary: "import documents from mailboxes (IMAP, Microsoft 365)", Texts: texts, Apart: true,
	Listing: connect.Listing{Group: connect.Inputs, Icon: "mail", Manual: "inputs.md#fetch-a-mailbox"},
	CheckOnNode: func(site connect.Site, name string, all map[string]Mailbox) error {
		return site.CheckType(all[name].Type)
	},
	Fields: []connect.Field{
		{Name: "address", Example: "imaps://mail.example:993", Form: connect.Text, About: "URL of the mail server"},
		{Name: "user", Example: "invoices@site.example", Form: connect.Text, About: "user name of the mailbox"},
		{Name: "password", Form: connect.Secret, About: "password of the mailbox"},
		{Name: "folder", Example: "INBOX", Form: connect.Text, Fold: "messages", About: "mail folder to import from (default: INBOX)"},
		{Name: "from", Example: "supplier.example, anna@other.example", Form: connect.List, Fold: "messages", About: "import only messages from these comma-separated senders or domains"},
		{Name: "subject", Example: "Invoice", Form: connect.Text, Fold: "messages", About: "import only messages with this text in their subject"},
		{Name: "move", Example: "Recto", Form: connect.Text, Fold: "messages", About: "mail folder to move imported messages to (default: they stay and are marked as read)"},
		{Name: "type", Example: "invoice", Form: connect.Text, Control: connect.TypeChoice, Fold: "messages", About: "document type of the imported files (default: detected)"},
		{Name: "token_url", Example: "https://login.microsoftonline.com/TENANT/oauth2/v2.0/token", Form: connect.Text, Fold: "oauth", About: "OAuth 2 token endpoint"},
		{Name: "client", Form: connect.Text, Fold: "oauth", About: "OAuth 2 client ID"},
		{Name: "client_secret", Form: connect.Secret, Fold: "oauth", About: "OAuth 2 client secret"},
		{Name: "refresh_token", Form: connect.Secret, Fold: "oauth", About: "OAuth 2 refresh token; without one, the client itself needs access to the mailbox"},
		{Name: "private", Example: "10.0.0.5", Form: connect.List, Fold: "network", About: "comma-separated private IP addresses or ranges that Recto may connect to, such as 10.0.0.5,10.1.0.0/16"},
		{Name: "trust", Example: "-----BEGIN CERTIFICATE-----", Form: connect.File, Fold: "network", About: "certificate (PEM) of the server's certificate authority"},
	},
}.Kind()

const (
	pollInterval    = 20 * time.Second // between polls of the folder
	checkpointEvery = 50               // messages between saves of the progress
)

// Mailbox holds the settings of a connection that imports from one mailbox folder.
type Mailbox struct {
	Address  string   `json:"address"` // imaps://HOST:PORT, imap:// for STARTTLS, or https://graph.microsoft.com
	User     string   `json:"user"`
	Password string   `json:"password,omitempty"`
	Folder   string   `json:"folder,omitempty"`
	From     []string `json:"from,omitempty"`    // addresses and domains; empty: all
	Subject  string   `json:"subject,omitempty"` // text that the subject must contain
	// Move is the folder to which imported messages are moved. If it is empty, they stay and are marked as read.
	Move string `json:"move,omitempty"`
	// Type is the document type of the imported files. If it is empty, the type is detected.
	Type string `json:"type,omitempty"`
	// TokenURL, Client, ClientSecret and RefreshToken are the OAuth 2 settings; Client is the client ID.
	TokenURL     string `json:"token_url,omitempty"`
	Client       string `json:"client,omitempty"`
	ClientSecret string `json:"client_secret,omitempty"`
	RefreshToken string `json:"refresh_token,omitempty"`
	// Private lists the private IP addresses and ranges that Recto may connect to.
	Private []string `json:"private,omitempty"`
	// Trust is the certificate (PEM) of the server's certificate authority.
	Trust string `json:"trust,omitempty"`
}

// DisplayAddress returns the mailbox's user and folder for display. It implements connect.System.
func (m Mailbox) DisplayAddress() string { return m.User + ", " + m.folderName() }

// folderName returns the name of the mail folder to import from, by default INBOX.
func (m Mailbox) folderName() string { return cmp.Or(m.Folder, "INBOX") }

// dialTarget returns the allowed private addresses and the trusted CA for connecting to the server.
func (m Mailbox) dialTarget() outbound.Target {
	return outbound.Target{Private: m.Private, CA: m.Trust}
}

// Check returns Invalid if the mailbox's address, credentials, folders, filter or network settings are invalid.
func (m Mailbox) Check() error {
	u, err := url.Parse(m.Address)
	if err != nil || u.Hostname() == "" || u.Port() == "" && !m.usesGraph() || u.User != nil || !slices.Contains([]string{"imap", "imaps", "https"}, u.Scheme) {
		return doc.Errorf(doc.Invalid, "invalid address: use the form imaps://mail.example:993, or https://graph.microsoft.com")
	}
	if m.usesGraph() && m.TokenURL == "" {
		return doc.Errorf(doc.Invalid, "Microsoft Graph does not support passwords: enter the OAuth 2 settings")
	}
	if err := connect.CheckTokenURL(m.TokenURL); err != nil {
		return err
	}
	if m.User == "" || m.Password == "" && m.TokenURL == "" {
		return doc.Errorf(doc.Invalid, "enter a user name, and a password or the settings of OAuth 2")
	}
	if m.Move != "" && m.Move == m.folderName() {
		return doc.Errorf(doc.Invalid, "messages cannot be moved to the folder that they are imported from")
	}
	return cmp.Or(m.checkFilter(), m.dialTarget().Check())
}

// Test signs in to the mail server and checks that the folder exists, without importing anything.
func (m Mailbox) Test(ctx context.Context) error {
	if m.usesGraph() {
		g, err := m.newGraphClient(&importState{})
		if err != nil {
			return err
		}
		defer g.client.CloseIdleConnections()
		from, err := g.resolveFolder(ctx, m.folderName(), false)
		if err == nil {
			err = g.doJSON(ctx, http.MethodGet, g.userURL()+"/mailFolders/"+url.PathEscape(from), nil, nil)
		}
		return g.explainGraphError(err)
	}
	c, err := m.dialIMAP(ctx, &importState{})
	if err != nil {
		return err
	}
	defer c.Close()
	_, err = c.Select(m.folderName(), &imap.SelectOptions{ReadOnly: true}).Wait()
	return explainIMAPError(err)
}

// Run imports mail over IMAP or Microsoft Graph, resuming from the saved state, until ctx ends or the mailbox
// fails.
func (m Mailbox) Run(ctx context.Context, t *connect.Task) error {
	var state importState
	t.LoadState(&state)
	if state.adapt(m) {
		t.SaveState(ctx, state)
	}
	if m.usesGraph() {
		return m.followGraph(ctx, t, &state)
	}
	return m.followIMAP(ctx, t, &state)
}
