package alerts

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/connect"
)

// tokenRenewal is the longest time between two token requests. Alerts are rare, and providers revoke a refresh token
// that is not used for some months. The request also reveals an expired client secret before an alert is due.
const tokenRenewal = 24 * time.Hour

// rotatedToken is the refresh token that the provider issued last.
type rotatedToken struct {
	Refresh string `json:"refresh,omitempty"`
	Grant   string `json:"grant,omitempty"` // digest of the OAuth settings that Refresh belongs to
}

// tokenKeeper keeps the refresh token of a running alert channel.
type tokenKeeper struct {
	stored    *rotatedToken
	save      func() // writes stored to the shared state
	requested time.Time
}

// accessToken returns a new OAuth 2 access token, or "" if the channel does not use OAuth 2.
func (a Recipients) accessToken(ctx context.Context) (string, error) {
	if a.TokenURL == "" {
		return "", nil
	}
	oauth := connect.OAuth{TokenURL: a.TokenURL, ClientID: a.Client, ClientSecret: a.ClientSecret, RefreshToken: a.RefreshToken, Scope: connect.ExchangeOnlineScope, Target: a.dialTarget()}
	if a.tokens == nil { // a connection test
		return oauth.AccessToken(ctx, new(string))
	}
	sum := sha256.Sum256([]byte(strings.Join([]string{a.TokenURL, a.Client, a.RefreshToken}, "\x00")))
	next := rotatedToken{Grant: hex.EncodeToString(sum[:16])}
	if a.tokens.stored.Grant == next.Grant {
		next = *a.tokens.stored
	}
	token, err := oauth.AccessToken(ctx, &next.Refresh)
	if err != nil {
		return "", err
	}
	a.tokens.requested = time.Now()
	if next != *a.tokens.stored {
		*a.tokens.stored = next
		a.tokens.save()
	}
	return token, nil
}

// renewToken requests an access token if a running channel has not done so within tokenRenewal.
func (a Recipients) renewToken(ctx context.Context) error {
	if time.Since(a.tokens.requested) < tokenRenewal {
		return nil
	}
	_, err := a.accessToken(ctx)
	return err
}
