package auth

import (
	"context"
	"crypto/hmac"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// KindPasskey is the store kind of passkeys, keyed by user name. Package passkey defines the format.
const KindPasskey = "passkey"

// HasPasskey reports whether the named user has a passkey.
func (a *Auth) HasPasskey(name string) bool {
	_, _, ok := a.store.Get(KindPasskey, cleanName(name))
	return ok
}

// AnyPasskey reports whether any user has a passkey.
func (a *Auth) AnyPasskey() bool { return len(a.store.List(KindPasskey)) > 0 }

// RequireLocalUser returns Conflict if the named user is an external user, whose sign-in only the identity provider controls.
func (a *Auth) RequireLocalUser(name string) error {
	acc, _, err := a.account(name)
	if err != nil {
		return err
	}
	return rejectIfExternal(acc, msgExternalPassword)
}

// ResetSecondFactors deletes the user's TOTP secret and passkeys, for example after the phone is lost.
func (a *Auth) ResetSecondFactors(ctx context.Context, name string) error {
	if _, _, err := a.account(name); err != nil {
		return err
	}
	if err := a.RemoveTOTP(ctx, name); err != nil {
		return err
	}
	return a.deleteIfExists(ctx, KindPasskey, cleanName(name))
}

// deleteIfExists deletes a store entry. A missing entry is not an error.
func (a *Auth) deleteIfExists(ctx context.Context, kind, key string) error {
	if _, _, ok := a.store.Get(kind, key); !ok {
		return nil
	}
	return a.store.Delete(ctx, kind, key)
}

// ticket is the content of a signed, short-lived token that carries state between two requests, such as the two
// steps of a passkey sign-in. The client must return the token unchanged.
type ticket struct {
	// ID is random. It is recorded when the ticket is used, to prevent a second use.
	ID   string `json:"i"`
	Ends int64  `json:"e"` // expiry time, in Unix seconds
	// Of is the state that the ticket carries, as JSON.
	Of json.RawMessage `json:"v"`
}

// ticketPrefix returns the bytes that are put in front of a ticket (a short-lived token) before it is signed. They
// contain purpose, so a ticket issued for one purpose is not valid for another.
func ticketPrefix(purpose string) []byte { return []byte("recto ticket " + purpose + "\n") }

// IssueTicket returns v as a signed token for the given purpose, valid for five minutes. The holder can read v but
// not modify it.
func (a *Auth) IssueTicket(ctx context.Context, purpose string, v any) (string, error) {
	id, err := a.random(12)
	if err != nil {
		return "", err
	}
	key, err := a.sessionKey(ctx)
	if err != nil {
		return "", err
	}
	raw, err := json.Marshal(v)
	if err != nil {
		return "", fmt.Errorf("encode a ticket: %w", err)
	}
	b64 := base64.RawURLEncoding
	body, err := json.Marshal(ticket{ID: b64.EncodeToString(id), Ends: a.cfg.Clock().Add(challengeTTL).Unix(), Of: raw})
	if err != nil {
		return "", fmt.Errorf("encode a ticket: %w", err)
	}
	return b64.EncodeToString(body) + "." + b64.EncodeToString(mac(key, append(ticketPrefix(purpose), body...))), nil
}

// RedeemTicket verifies a token from IssueTicket and decodes the value that it carries into v. The token must be
// unexpired and issued for the same purpose. The returned function marks the token as used, and succeeds only once
// across all nodes. Call it after authenticating the rest of the request: nothing is stored before that, so
// anonymous clients cannot fill the shared state. Both RedeemTicket and the function return Unauthorized for a bad
// token.
func (a *Auth) RedeemTicket(purpose, token string, v any) (use func(context.Context) error, err error) {
	head, tail, ok := strings.Cut(token, ".")
	b64 := base64.RawURLEncoding
	body, err := b64.DecodeString(head)
	signature, sigErr := b64.DecodeString(tail)
	key, _, found := a.loadSessionKey()
	if !ok || err != nil || sigErr != nil || !found || !hmac.Equal(signature, mac(key, append(ticketPrefix(purpose), body...))) {
		return nil, errSession
	}
	var t ticket
	expires := time.Time{}
	if json.Unmarshal(body, &t) == nil {
		expires = time.Unix(t.Ends, 0)
	}
	if !expires.After(a.cfg.Clock()) || json.Unmarshal(t.Of, v) != nil {
		return nil, errSession
	}
	return func(ctx context.Context) error {
		a.tidyRevoked(ctx)
		err := a.save(ctx, KindRevoked, t.ID, expires.UTC(), 0)
		if doc.CodeOf(err) == doc.Conflict {
			return errSession // already used
		}
		return err
	}, nil
}
