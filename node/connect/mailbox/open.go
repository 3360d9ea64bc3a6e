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

	"github.com/recto-edge/recto/node/connect/dial"
	"github.com/recto-edge/recto/node/doc"
)

// dialIMAP connects to the IMAP server and signs in. Credentials are sent only after TLS is established.
func (m Mailbox) dialIMAP(ctx context.Context, state *importState) (*imapclient.Client, error) {
	u, err := url.Parse(m.Address)
	if err != nil {
		return nil, err
	}
	var c *imapclient.Client
	if u.Scheme == "imaps" {
		conn, err := m.dialTarget().Dial(ctx, "tcp", u.Host)
		if err != nil {
			return nil, err
		}
		c = imapclient.New(conn, nil)
	} else {
		conn, tlsCfg, _, err := m.dialTarget().DialStartTLS(ctx, u.Host)
		if err != nil {
			return nil, err
		}
		if c, err = imapclient.NewStartTLS(conn, &imapclient.Options{TLSConfig: tlsCfg}); err != nil {
			return nil, explainIMAPError(err)
		}
	}
	defer context.AfterFunc(ctx, func() { _ = c.Close() })()
	if err := m.signIn(ctx, c, state); err != nil {
		_ = c.Close() // the sign-in error takes precedence
		return nil, explainIMAPError(err)
	}
	return c, nil
}

// signIn authenticates an IMAP connection with the password, or with OAuth 2 if a token URL is configured.
func (m Mailbox) signIn(ctx context.Context, c *imapclient.Client, state *importState) error {
	if m.TokenURL == "" {
		return c.Login(m.User, m.Password).Wait()
	}
	token, err := m.accessToken(ctx, state)
	if err != nil {
		return err
	}
	return c.Authenticate(&xoauth2Client{m.User, token})
}

// xoauth2Client implements the XOAUTH2 SASL mechanism, which both Microsoft and Google support.
type xoauth2Client struct{ user, token string }

// Start implements sasl.Client.
func (b *xoauth2Client) Start() (mech string, first []byte, err error) {
	return "XOAUTH2", fmt.Appendf(nil, "user=%s\x01auth=Bearer %s\x01\x01", b.user, b.token), nil
}

// Next implements sasl.Client. The server sends a challenge only to reject the token.
func (b *xoauth2Client) Next([]byte) ([]byte, error) { return nil, errSignIn }

var errSignIn = doc.NewCause("sign_in_refused", "the mail server rejected the sign-in", "check the user name and password; some providers require an app password or OAuth 2")

const maxTokenResponseBytes = 64 << 10 // of a token or error response

// accessToken requests an OAuth 2 access token, which is valid for about an hour. If the stored refresh token is
// refused, it tries the configured one.
func (m Mailbox) accessToken(ctx context.Context, state *importState) (string, error) {
	token, err := m.requestToken(ctx, state, cmp.Or(state.Refresh, m.RefreshToken))
	var cause *doc.Cause
	if errors.As(err, &cause) && cause.Code == codeNoToken && state.Refresh != "" && state.Refresh != m.RefreshToken {
		return m.requestToken(ctx, state, m.RefreshToken) // the stored token may be older than the settings
	}
	return token, err
}

const codeNoToken = "no_token"

// requestToken requests an OAuth 2 access token with refreshToken or, if that is empty, with the client's
// credentials. It stores the refresh token to use next in state.
func (m Mailbox) requestToken(ctx context.Context, state *importState, refreshToken string) (string, error) {
	form := url.Values{"client_id": {m.Client}}
	if m.ClientSecret != "" {
		form.Set("client_secret", m.ClientSecret)
	}
	if refreshToken != "" {
		form.Set("grant_type", "refresh_token")
		form.Set("refresh_token", refreshToken)
	} else {
		form.Set("grant_type", "client_credentials")
		form.Set("scope", "https://outlook.office365.com/.default") // only Microsoft has this for mailboxes
		if u, err := url.Parse(m.Address); err == nil && m.usesGraph() {
			form.Set("scope", "https://"+u.Host+"/.default")
		}
	}
	client, err := m.dialTarget().Client(1)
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
		return "", dial.Explain(err)
	}
	defer resp.Body.Close()
	var tokenResp struct {
		AccessToken  string `json:"access_token"`
		RefreshToken string `json:"refresh_token"`
		Error        string `json:"error"`
		Description  string `json:"error_description"`
	}
	if err := json.NewDecoder(io.LimitReader(resp.Body, maxTokenResponseBytes)).Decode(&tokenResp); err != nil || tokenResp.AccessToken == "" {
		reason, _, _ := strings.Cut(cmp.Or(tokenResp.Description, tokenResp.Error, resp.Status), "\n")
		return "", doc.NewCause(codeNoToken, "no token was issued: %[1]s", "check the settings of OAuth 2", reason)
	}
	if tokenResp.RefreshToken != "" || refreshToken != state.Refresh {
		state.Refresh = tokenResp.RefreshToken
	}
	return tokenResp.AccessToken, nil
}

// explainIMAPError converts an IMAP or network error to a doc.Cause with advice for the administrator.
func explainIMAPError(err error) error {
	var imapErr *imap.Error
	var cause *doc.Cause
	switch {
	case err == nil || errors.As(err, &cause):
		return err
	case !errors.As(err, &imapErr):
		return dial.Explain(err)
	case imapErr.Code == imap.ResponseCodeAuthenticationFailed || imapErr.Code == imap.ResponseCodeAuthorizationFailed:
		return errSignIn
	}
	return doc.NewCause("refused", "the mail server responded: %[1]s", "check the settings of this mailbox", imapErr.Text)
}
