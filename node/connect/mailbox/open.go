package mailbox

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"slices"

	"github.com/emersion/go-imap/v2"
	"github.com/emersion/go-imap/v2/imapclient"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/outbound"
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
		return nil, explainSignInError(err)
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

var errSignIn = connect.CredentialsError{Cause: doc.NewCause("sign_in_refused", "the mail server rejected the sign-in", "check the user name and password; some providers require an app password or OAuth 2")}

// accessToken requests an OAuth 2 access token, which is valid for about an hour, and updates the refresh token in
// state.
func (m Mailbox) accessToken(ctx context.Context, state *importState) (string, error) {
	oauth := connect.OAuth{TokenURL: m.TokenURL, ClientID: m.Client, ClientSecret: m.ClientSecret, RefreshToken: m.RefreshToken, Scope: connect.ExchangeOnlineScope, Target: m.dialTarget()}
	if u, err := url.Parse(m.Address); err == nil && m.usesGraph() {
		oauth.Scope = "https://" + u.Host + "/.default"
	}
	return oauth.AccessToken(ctx, &state.Refresh)
}

// temporaryCodes are the IMAP response codes with which a server refuses a sign-in for a reason of its own.
var temporaryCodes = []imap.ResponseCode{imap.ResponseCodeUnavailable, imap.ResponseCodeServerBug, imap.ResponseCodeLimit, imap.ResponseCodeInUse}

// explainSignInError is explainIMAPError for the response to a sign-in. Any lasting refusal is a CredentialsError,
// because Exchange sends no response code for a wrong password.
func explainSignInError(err error) error {
	var response *imap.Error
	var cause *doc.Cause
	explained := explainIMAPError(err)
	if errors.As(err, &response) && response.Type == imap.StatusResponseTypeNo && !slices.Contains(temporaryCodes, response.Code) && errors.As(explained, &cause) {
		return connect.CredentialsError{Cause: cause}
	}
	return explained
}

// explainIMAPError converts an IMAP or network error to a doc.Cause with advice for the administrator.
func explainIMAPError(err error) error {
	var imapErr *imap.Error
	var cause *doc.Cause
	switch {
	case err == nil || errors.As(err, &cause):
		return err
	case !errors.As(err, &imapErr):
		return outbound.Explain(err)
	case imapErr.Code == imap.ResponseCodeAuthenticationFailed || imapErr.Code == imap.ResponseCodeAuthorizationFailed:
		return errSignIn
	}
	return doc.NewCause("refused", "the mail server responded: %[1]s", "check the settings of this mailbox", imapErr.Text)
}
