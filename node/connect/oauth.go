package connect

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"golang.org/x/oauth2"
	"golang.org/x/oauth2/clientcredentials"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/outbound"
)

// ExchangeOnlineScope is the scope with which an application signs in to Microsoft 365 over IMAP or SMTP.
const ExchangeOnlineScope = "https://outlook.office365.com/.default"

// OAuth requests OAuth 2 access tokens for a mail account.
type OAuth struct {
	TokenURL, ClientID, ClientSecret string
	// RefreshToken is the token from the settings. If it is empty, the client signs in as itself and requests Scope.
	RefreshToken string
	Scope        string
	Target       outbound.Target // the policy for connecting to TokenURL
}

// CheckTokenURL returns Invalid unless tokenURL is empty or an HTTPS URL.
func CheckTokenURL(tokenURL string) error {
	if u, err := url.Parse(tokenURL); tokenURL != "" && (err != nil || u.Scheme != "https" || u.Host == "") {
		return doc.Errorf(doc.Invalid, "invalid token URL: it must begin with https://")
	}
	return nil
}

// AccessToken requests an access token. *rotated is the refresh token that the provider issued last, or empty. It
// is tried before the configured token, and is updated; the caller must store it. A refusal is a CredentialsError.
func (o OAuth) AccessToken(ctx context.Context, rotated *string) (string, error) {
	token, err := o.request(ctx, cmp.Or(*rotated, o.RefreshToken))
	if errors.As(err, new(CredentialsError)) && *rotated != "" && *rotated != o.RefreshToken {
		token, err = o.request(ctx, o.RefreshToken) // the rotated token may be older than the settings
	}
	if err != nil {
		return "", err
	}
	if *rotated = token.RefreshToken; *rotated == o.RefreshToken {
		*rotated = ""
	}
	return token.AccessToken, nil
}

// request requests a token with refreshToken or, if that is empty, with the client's credentials.
func (o OAuth) request(ctx context.Context, refreshToken string) (token *oauth2.Token, err error) {
	client, err := o.Target.Client(1)
	if err != nil {
		return nil, err
	}
	defer client.CloseIdleConnections()
	ctx = context.WithValue(ctx, oauth2.HTTPClient, client)
	const style = oauth2.AuthStyleInParams // detecting the style would send a wrong secret twice
	if refreshToken == "" {
		cfg := clientcredentials.Config{ClientID: o.ClientID, ClientSecret: o.ClientSecret, TokenURL: o.TokenURL, Scopes: []string{o.Scope}, AuthStyle: style}
		token, err = cfg.Token(ctx)
	} else {
		cfg := oauth2.Config{ClientID: o.ClientID, ClientSecret: o.ClientSecret, Endpoint: oauth2.Endpoint{TokenURL: o.TokenURL, AuthStyle: style}}
		token, err = cfg.TokenSource(ctx, &oauth2.Token{RefreshToken: refreshToken}).Token()
	}
	if err != nil {
		return nil, explainTokenError(err)
	}
	return token, nil
}

// explainTokenError converts the error of a token request to a doc.Cause or a CredentialsError.
func explainTokenError(err error) error {
	if errors.As(err, new(*url.Error)) {
		return outbound.Explain(err)
	}
	reason, refused := err.Error(), false
	var response *oauth2.RetrieveError
	if errors.As(err, &response) {
		reason = cmp.Or(response.ErrorDescription, response.ErrorCode, response.Response.Status)
		refused = slices.Contains([]int{http.StatusBadRequest, http.StatusUnauthorized, http.StatusForbidden}, response.Response.StatusCode) &&
			response.ErrorCode != "temporarily_unavailable"
	}
	reason, _, _ = strings.Cut(reason, "\n")
	cause := doc.NewCause("no_token", "no token was issued: %[1]s", "check the settings of OAuth 2", strings.TrimSpace(reason))
	if refused {
		return CredentialsError{cause}
	}
	return cause
}
