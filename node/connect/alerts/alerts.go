// Package alerts sends alerts by e-mail or chat message when a connection, disk or node fails and when it recovers.
//
// It guarantees that each problem is reported once, even if another node takes over, that brief problems are not
// reported, and that no document content is sent.
package alerts

import (
	"cmp"
	"context"
	"embed"
	"fmt"
	"maps"
	"net/mail"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/outbound"
)

//go:embed *.json
var texts embed.FS

// Kind registers alerts as a kind of connection.
var Kind = connect.Named[Recipients]{
	Name: "alarm", Summary: "send alerts about problems by email or chat", Texts: texts, Apart: true,
	APIPath: "/api/v1/alerts/:name",
	Listing: connect.Listing{Group: connect.Outputs, Icon: "bell", Manual: "operate.md#get-alerts"},
	Fields: []connect.Field{
		{Name: "address", Example: "smtp://mail.example:587", Form: connect.Text, About: "URL of a mail server or chat webhook", Mask: outbound.MaskChatURL},
		{Name: "to", Example: "it@site.example, anna@site.example", Form: connect.List, About: "comma-separated email addresses of the recipients"},
		{Name: "from", Example: "recto@site.example", Form: connect.Text, About: "email address of the sender"},
		{Name: "user", Example: "recto", Form: connect.Text, About: "user name for the mail server"},
		{Name: "password", Form: connect.Secret, About: "password for the mail server"},
		{Name: "token_url", Example: "https://login.microsoftonline.com/TENANT/oauth2/v2.0/token", Form: connect.Text, Fold: "oauth", About: "OAuth 2 token endpoint"},
		{Name: "client", Form: connect.Text, Fold: "oauth", About: "OAuth 2 client ID"},
		{Name: "client_secret", Form: connect.Secret, Fold: "oauth", About: "OAuth 2 client secret"},
		{Name: "refresh_token", Form: connect.Secret, Fold: "oauth", About: "OAuth 2 refresh token; without one, the client itself needs permission to send"},
		{Name: "daily", Example: "08:00", Form: connect.Text, Control: connect.TimeOfDay, Fold: "more", About: "time of day at which to send a daily summary, such as 08:00"},
		{Name: "answer", Example: "invoices, smtp", Form: connect.List, Control: connect.MailboxChoices, Fold: "more", About: "comma-separated mailboxes whose senders get an automatic reply if a file cannot be read; smtp means email delivered directly to Recto"},
		{Name: "language", Example: "en", Form: connect.Text, Control: connect.LanguageChoice, Fold: "more", About: "language of the messages: en, de or fr"},
		{Name: "format", Form: connect.Text, Control: connect.Choice, Choices: append([]string{""}, chatFormats...), Fold: "more", About: "format of chat messages: text or teams (default: detected from the address)"},
		{Name: "helo", Example: "recto.site.example", Form: connect.Text, Fold: "network", About: "host name that Recto sends to the mail server with EHLO (default: the node's fully qualified name, or else the sender's domain)"},
		{
			Name: "encryption", Form: connect.Text, Control: connect.Choice, Choices: []string{"", encryptionRequired, encryptionNone}, Fold: "network",
			About: "for smtp://, required (the default), or none to send plain text to a server that --private lists",
		},
		{Name: "private", Example: "10.0.0.5", Form: connect.List, Fold: "network", About: "comma-separated private IP addresses or ranges that Recto may connect to, such as 10.0.0.5,10.1.0.0/16"},
		{Name: "trust", Example: "-----BEGIN CERTIFICATE-----", Form: connect.File, Fold: "network", About: "certificate (PEM) of the server's certificate authority"},
	},
	Prepare: Recipients.withEncryption,
}.Kind()

const (
	pollInterval  = 2 * time.Second
	alertAfter    = 30 * time.Second // shorter problems are not reported
	recoveryAfter = time.Minute      // healthy time before a recovery is reported
)

// Recipients configures one alert channel: a mail server with its recipients, or a chat webhook.
type Recipients struct {
	Address  string   `json:"address"` // smtp://HOST:PORT, smtps://HOST:PORT, or the https:// address of a chat
	To       []string `json:"to,omitempty"`
	From     string   `json:"from,omitempty"`
	User     string   `json:"user,omitempty"`
	Password string   `json:"password,omitempty"`
	Daily    string   `json:"daily,omitempty"`    // time of the daily backlog summary, in this node's local time: 08:00
	Answer   []string `json:"answer,omitempty"`   // Answer lists the mailboxes whose senders get an automatic reply if a file cannot be read. The name "smtp" stands for mail delivered directly to Recto.
	Language string   `json:"language,omitempty"` // of all messages
	// TokenURL, Client, ClientSecret and RefreshToken are the OAuth 2 settings; Client is the client ID. If TokenURL
	// is set, Password is not used.
	TokenURL     string `json:"token_url,omitempty"`
	Client       string `json:"client,omitempty"`
	ClientSecret string `json:"client_secret,omitempty"`
	RefreshToken string `json:"refresh_token,omitempty"`
	// Helo is the host name for the EHLO command. If it is empty, a name is derived.
	Helo string `json:"helo,omitempty"`
	// Format is the format of chat messages: text or teams. If it is empty, it is detected from Address.
	Format string `json:"format,omitempty"`
	// Encryption is required or none for an smtp:// address. If it is empty, the connection
	// falls back to plain text if the server is listed in Private.
	Encryption string `json:"encryption,omitempty"`
	// Private lists the private IP addresses and ranges that Recto may connect to.
	Private []string `json:"private,omitempty"`
	// Trust is the certificate (PEM) of the server's certificate authority.
	Trust string `json:"trust,omitempty"`

	tokens *tokenKeeper // set by Run
}

// DisplayAddress returns the display address of the alert channel: its mail recipients, or else the server's scheme and host.
// It omits the path of a chat webhook URL, which is a secret.
func (a Recipients) DisplayAddress() string {
	u, err := url.Parse(a.Address)
	if err != nil {
		return ""
	}
	if len(a.To) > 0 {
		return strings.Join(a.To, ", ")
	}
	return u.Scheme + "://" + u.Host
}

// Check returns Invalid if the alert channel's address, recipients, summary time, language or network settings are
// invalid.
func (a Recipients) Check() error {
	u, err := url.Parse(a.Address)
	if err != nil || u.Hostname() == "" || u.User != nil || !slices.Contains([]string{"smtp", "smtps", "https"}, u.Scheme) || u.Scheme != "https" && u.Port() == "" {
		return doc.Errorf(doc.Invalid, "invalid address: use the form smtp://mail.example:587, or the https address of a chat")
	}
	if _, err := time.Parse("15:04", a.Daily); a.Daily != "" && err != nil {
		return doc.Errorf(doc.Invalid, "%q is not a time of day: use the form 08:00", a.Daily)
	}
	if len(a.Answer) > 0 && u.Scheme == "https" {
		return doc.Errorf(doc.Invalid, "senders are answered by email: enter a mail server")
	}
	if !slices.Contains([]string{"", "en", "de", "fr"}, a.Language) {
		return doc.Errorf(doc.Invalid, "there are no texts in the language %q: use en, de or fr", a.Language)
	}
	if a.Format != "" && !slices.Contains(chatFormats, a.Format) {
		return doc.Errorf(doc.Invalid, "there is no chat format %q: use text or teams", a.Format)
	}
	if u.Scheme == "https" && a.TokenURL != "" {
		return doc.Errorf(doc.Invalid, "a chat webhook does not use OAuth 2: remove the token URL")
	}
	if u.Scheme == "https" {
		return a.dialTarget().Check()
	}
	if err := a.checkEncryption(u); err != nil {
		return err
	}
	if a.Helo != "" && !hostNamePattern.MatchString(a.Helo) {
		return doc.Errorf(doc.Invalid, "%q is not a host name for EHLO: use the form recto.site.example", a.Helo)
	}
	if (a.TokenURL != "" || a.Client != "") && (a.TokenURL == "" || a.Client == "" || a.User == "") {
		return doc.Errorf(doc.Invalid, "the OAuth 2 settings are incomplete: enter the user name, token URL and client ID")
	}
	if len(a.To)+len(a.Answer) == 0 {
		return doc.Errorf(doc.Invalid, "enter at least one recipient")
	}
	for _, addr := range append([]string{a.From}, a.To...) {
		if _, err := mail.ParseAddress(addr); err != nil {
			return doc.Errorf(doc.Invalid, "%q is not a mail address", addr)
		}
	}
	return cmp.Or(connect.CheckTokenURL(a.TokenURL), a.dialTarget().Check())
}

// Test sends a test alert. For a channel that only sends auto-replies, it checks the mail server without sending
// mail.
func (a Recipients) Test(ctx context.Context) error {
	if strings.HasPrefix(a.Address, "smtp") && len(a.To) == 0 { // configured for auto-replies only
		return a.probeMailServer(ctx)
	}
	all, err := loadTranslations()
	if err != nil {
		return err
	}
	in := translator{all.In(a.Language)}
	return a.sendNotification(ctx, message{in.format("test"), []string{in.format("test_text")}})
}

// alertState records what has already been sent. It is saved so that a node that takes over does not repeat
// messages.
type alertState struct {
	Told  map[string]string `json:"told,omitempty"`  // names of the reported problems, by ID
	Daily string            `json:"daily,omitempty"` // date of the last summary
	OAuth rotatedToken      `json:"oauth,omitzero"`
	replyHistory
}

// Run sends alerts about new and resolved problems, the daily summary and auto-replies until ctx ends or sending
// fails.
func (a Recipients) Run(ctx context.Context, t *connect.Task) error {
	var state alertState
	t.LoadState(&state)
	a.tokens = &tokenKeeper{stored: &state.OAuth, save: func() { t.SaveState(ctx, state) }}
	in := translator{t.Translations(a.Language)}
	tracker := problemTracker{in: in, since: map[string]time.Time{}, quiet: map[string]time.Time{}}
	for ctx.Err() == nil {
		if err := a.renewToken(ctx); err != nil {
			return err
		}
		if err := a.pollAutoReplies(ctx, t, &state); err != nil {
			return err
		}
		if t.Heartbeat(ctx); strings.HasPrefix(a.Address, "smtp") && len(a.To) == 0 {
			continue // configured for auto-replies only
		}
		now := time.Now()
		alert, next := tracker.diffProblems(in.localiseProblems(t.Problems()), state.Told, now)
		if len(alert.lines) > 0 {
			if err := a.sendNotification(ctx, alert); err != nil {
				return err
			}
			state.Told = next
			t.SaveState(ctx, state)
		}
		if today := now.Format(time.DateOnly); a.Daily != "" && state.Daily != today && now.Format("15:04") >= a.Daily {
			if err := a.sendDailySummary(ctx, t, in, now); err != nil {
				return err
			}
			state.Daily = today
			t.SaveState(ctx, state)
		}
	}
	return ctx.Err()
}

// problemTracker debounces alerts, so that a brief problem or a brief recovery sends no message.
type problemTracker struct {
	// in translates the alert texts.
	in translator
	// since holds when each current problem began, and quiet when each reported problem was first seen to be gone.
	// Both are keyed by problem ID.
	since, quiet map[string]time.Time
}

// diffProblems builds the alert message about problems that are new or resolved at the given time. current lists
// the problems that exist now. reported maps the ID of each problem that was already reported to its name. It
// returns the message, which has no lines if there is nothing to report, and an updated copy of reported.
func (w problemTracker) diffProblems(current []connect.Problem, reported map[string]string, at time.Time) (message, map[string]string) {
	next := maps.Clone(reported)
	if next == nil {
		next = map[string]string{}
	}
	var out message
	var started, resolved []string
	active := map[string]bool{}
	for _, x := range current {
		active[x.ID] = true
		delete(w.quiet, x.ID)
		if w.since[x.ID].IsZero() {
			w.since[x.ID] = at
		}
		if !x.Since.IsZero() && x.Since.Before(w.since[x.ID]) {
			w.since[x.ID] = x.Since
		}
		if _, known := reported[x.ID]; !known && at.Sub(w.since[x.ID]) >= alertAfter {
			next[x.ID] = x.Name
			started = append(started, x.Name)
			out.lines = append(out.lines, fmt.Sprintf("%s: %s", x.Name, x.Text))
		}
	}
	maps.DeleteFunc(w.since, func(id string, _ time.Time) bool { return !active[id] })
	for _, id := range slices.Sorted(maps.Keys(reported)) {
		if active[id] {
			continue
		}
		if w.quiet[id].IsZero() {
			w.quiet[id] = at
		}
		if at.Sub(w.quiet[id]) >= recoveryAfter {
			delete(w.quiet, id)
			delete(next, id)
			resolved = append(resolved, reported[id])
			out.lines = append(out.lines, w.in.format("works", reported[id]))
		}
	}
	switch {
	case len(started) == 1:
		out.subject = w.in.format("trouble", started[0])
	case len(started) > 1:
		out.subject = w.in.format("troubles", len(started))
	case len(resolved) == 1:
		out.subject = w.in.format("works", resolved[0])
	case len(resolved) > 1:
		out.subject = w.in.format("solved", len(resolved))
	}
	return out, next
}

// sendDailySummary sends a summary of the review backlog and current problems, unless there is nothing to report.
func (a Recipients) sendDailySummary(ctx context.Context, t *connect.Task, tr translator, now time.Time) error {
	backlog, err := t.ReviewBacklog(ctx)
	if err != nil {
		return err
	}
	m := tr.composeSummary(backlog, tr.localiseProblems(t.Problems()), now.Location())
	if len(m.lines) == 0 {
		return nil
	}
	return a.sendNotification(ctx, m)
}
