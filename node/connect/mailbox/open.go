package mailbox

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"

	"github.com/emersion/go-imap/v2"
	"github.com/emersion/go-imap/v2/imapclient"

	"github.com/recto-edge/recto/node/connect/reach"
	"github.com/recto-edge/recto/node/doc"
)

// open connects and signs in. Nothing is said before the line is encrypted.
func (m Mailbox) open(ctx context.Context, at *place) (*imapclient.Client, error) {
	u, err := url.Parse(m.Address)
	if err != nil {
		return nil, err
	}
	var c *imapclient.Client
	if u.Scheme == "imaps" {
		line, err := m.to().Dial(ctx, "tcp", u.Host)
		if err != nil {
			return nil, err
		}
		c = imapclient.New(line, nil)
	} else {
		line, encrypted, _, err := m.to().Greet(ctx, u.Host)
		if err != nil {
			return nil, err
		}
		if c, err = imapclient.NewStartTLS(line, &imapclient.Options{TLSConfig: encrypted}); err != nil {
			return nil, explain(err)
		}
	}
	defer context.AfterFunc(ctx, func() { _ = c.Close() })()
	if err := m.signIn(ctx, c, at); err != nil {
		_ = c.Close() // it has failed already
		return nil, explain(err)
	}
	return c, nil
}

func (m Mailbox) signIn(ctx context.Context, c *imapclient.Client, at *place) error {
	if m.TokenURL == "" {
		return c.Login(m.User, m.Password).Wait()
	}
	token, err := m.token(ctx, at)
	if err != nil {
		return err
	}
	return c.Authenticate(&bearer{m.User, token})
}

// bearer signs in with a token, in the way that Microsoft and Google both know (XOAUTH2).
type bearer struct{ user, token string }

// Start implements sasl.Client.
func (b *bearer) Start() (mech string, first []byte, err error) {
	return "XOAUTH2", fmt.Appendf(nil, "user=%s\x01auth=Bearer %s\x01\x01", b.user, b.token), nil
}

// Next implements sasl.Client. The server asks nothing but to say that it refuses the token.
func (b *bearer) Next([]byte) ([]byte, error) { return nil, errSignIn }

var errSignIn = doc.NewCause("sign_in_refused", "the mail server refuses the sign-in", "check user name and password; some providers want an app password, or OAuth 2")

const mostToken = 64 << 10 // bytes of an answer

// token gets one that is good for an hour or so: longer than signing in takes.
func (m Mailbox) token(ctx context.Context, at *place) (string, error) {
	token, err := m.requestToken(ctx, at, cmp.Or(at.Refresh, m.RefreshToken))
	var cause *doc.Cause
	if errors.As(err, &cause) && cause.Code == codeNoToken && at.Refresh != "" && at.Refresh != m.RefreshToken {
		return m.requestToken(ctx, at, m.RefreshToken) // the stored token may be older than the settings
	}
	return token, err
}

const codeNoToken = "no_token"

// requestToken requests an access token with a refresh token or, if that is empty, with the
// client's credentials. It stores the refresh token to use next in at.
func (m Mailbox) requestToken(ctx context.Context, at *place, refresh string) (string, error) {
	form := url.Values{"client_id": {m.Client}}
	if m.ClientSecret != "" {
		form.Set("client_secret", m.ClientSecret)
	}
	if refresh != "" {
		form.Set("grant_type", "refresh_token")
		form.Set("refresh_token", refresh)
	} else {
		form.Set("grant_type", "client_credentials")
		form.Set("scope", "https://outlook.office365.com/.default") // only Microsoft has this for mailboxes
		if u, err := url.Parse(m.Address); err == nil && m.overGraph() {
			form.Set("scope", "https://"+u.Host+"/.default")
		}
	}
	client, err := m.to().Client(1)
	if err != nil {
		return "", err
	}
	defer client.CloseIdleConnections()
	q, err := http.NewRequestWithContext(ctx, http.MethodPost, m.TokenURL, strings.NewReader(form.Encode()))
	if err != nil {
		return "", err
	}
	q.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	resp, err := client.Do(q)
	if err != nil {
		return "", reach.Explain(err)
	}
	defer resp.Body.Close()
	var answer struct {
		AccessToken  string `json:"access_token"`
		RefreshToken string `json:"refresh_token"`
		Error        string `json:"error"`
		Description  string `json:"error_description"`
	}
	if err := json.NewDecoder(io.LimitReader(resp.Body, mostToken)).Decode(&answer); err != nil || answer.AccessToken == "" {
		why, _, _ := strings.Cut(cmp.Or(answer.Description, answer.Error, resp.Status), "\n")
		return "", doc.NewCause(codeNoToken, "no token was issued: %[1]s", "check the settings of OAuth 2", why)
	}
	if answer.RefreshToken != "" || refresh != at.Refresh {
		at.Refresh = answer.RefreshToken
	}
	return answer.AccessToken, nil
}

// explain says in a sentence what the server does not like.
func explain(err error) error {
	var said *imap.Error
	var known *doc.Cause
	switch {
	case err == nil || errors.As(err, &known):
		return err
	case !errors.As(err, &said):
		return reach.Explain(err)
	case said.Code == imap.ResponseCodeAuthenticationFailed || said.Code == imap.ResponseCodeAuthorizationFailed:
		return errSignIn
	}
	return doc.NewCause("refused", "the mail server answers: %[1]s", "check the settings of this mailbox", said.Text)
}
