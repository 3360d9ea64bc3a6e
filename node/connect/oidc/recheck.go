package oidc

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"slices"
	"time"

	"golang.org/x/oauth2"

	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/setting"
	"github.com/recto-edge/recto/node/sys/background"
)

const (
	refreshRecordsKind = "oidc-guest" // shared state kind, keyed by provider and user

	recheckInterval     = 2 * time.Minute // between rechecks of signed-in users
	maxUncheckedSession = time.Hour       // session limit without a refresh token
	nonceRetention      = 12 * time.Hour  // how long a used nonce is stored
)

// refreshRecord holds the refresh token with which a signed-in user is rechecked at the provider.
type refreshRecord struct {
	Refresh string    `json:"refresh,omitempty"`
	Since   time.Time `json:"since"` // time of the sign-in
}

// refreshRecordOf returns a handle for reading and writing the OIDC refresh token that is stored in state for one
// user of the named identity provider.
func refreshRecordOf(state setting.Store, provider, user string) setting.Setting[refreshRecord] {
	return setting.New[refreshRecord](state, refreshRecordsKind, provider+"/"+user)
}

// Run implements connect.System. It periodically rechecks the signed-in users and the owners of API keys at the provider,
// and signs out those who are no longer valid.
func (p Provider) Run(ctx context.Context, t *connect.Task) error {
	from := kindName + ":" + t.Name()
	for {
		users, err := t.Auth().ExternalUsers(from)
		if err != nil {
			return err
		}
		clientCtx, c, err := p.discover(ctx, "")
		if err != nil {
			return err
		}
		firstErr := p.checkWildcard()
		for _, u := range users { // an error about one user must not keep the others signed in
			firstErr = cmp.Or(firstErr, c.recheck(clientCtx, t.State(), t.Auth(), t.Name(), u))
		}
		if err := pruneNonces(ctx, t.State(), time.Now()); err != nil {
			return err
		}
		if firstErr != nil {
			return firstErr
		}
		t.MarkHealthy(ctx)
		if !background.Sleep(ctx, recheckInterval) {
			return nil
		}
	}
}

// recheck asks the identity provider whether the signed-in user u still has the same role and access scope, using
// the user's stored refresh token. If not, it signs the user out. provider is the name of the OIDC connection. If
// the user's name is reserved without the provider's permanent user ID, recheck also stores that ID.
func (c *client) recheck(ctx context.Context, state setting.Store, people *auth.Auth, provider string, u auth.User) error {
	stored := refreshRecordOf(state, provider, u.Name)
	held, ok := stored.Lookup()
	if !ok {
		return nil
	}
	ended := time.Since(held.Since) > people.SecurityPolicy().SessionLifetime()
	if _, identified := people.ExternalLogin(u.Name); ended && (identified || held.Refresh == "") {
		if keys, err := people.KeysOf(u.Name); err != nil || len(keys) == 0 {
			return err // neither signed in nor the owner of a key
		}
	}
	expel := func() error {
		if err := people.Deprovision(ctx, auth.ExternalUser{Name: u.Name, From: u.From}); err != nil {
			return err
		}
		return stored.Delete(ctx)
	}
	if held.Refresh == "" {
		if time.Since(held.Since) > maxUncheckedSession {
			return expel()
		}
		return nil
	}
	if c.rejected != nil {
		return c.rejected
	}
	token, err := c.refresh(ctx, held.Refresh)
	var refusal *oauth2.RetrieveError
	switch {
	case clientRejected(err):
		c.rejected = connect.CredentialsError{Cause: doc.NewCause("wrong_secret", "the provider does not accept the client ID and secret", "an admin has to check them")}
		return c.rejected
	case errors.As(err, &refusal) && refusal.Response != nil && slices.Contains([]int{http.StatusBadRequest, http.StatusUnauthorized, http.StatusForbidden}, refusal.Response.StatusCode):
		return expel()
	case err != nil:
		return explainError(err)
	}
	if token.RefreshToken != "" && token.RefreshToken != held.Refresh {
		held.Refresh = token.RefreshToken
		if err := stored.Set(ctx, held); err != nil {
			return err
		}
	}
	if _, tells := token.Extra("id_token").(string); !tells {
		if ended {
			return stored.Delete(ctx) // the token will never reveal the subject
		}
		return nil
	}
	g, denied := c.userFromToken(ctx, token, "", u.From)
	if denied != nil && (g.Subject == "" || doc.CodeOf(denied) != doc.Forbidden) {
		return denied // a fault of the provider, not of the user
	}
	same, err := people.Reconfirm(ctx, u, g)
	if err == nil && (denied != nil || !same) { // a user with other rights can sign in again at once
		return expel()
	}
	return err
}

// refresh exchanges an OAuth 2 refresh token for new tokens. It sends the client's credentials in the HTTP header
// first and, if they are refused, in the request body. The oauth2 package can do that too, but returns only the
// second error. A revoked token would then appear as invalid_client at a provider that accepts only the header.
func (c client) refresh(ctx context.Context, refreshToken string) (token *oauth2.Token, err error) {
	for _, style := range []oauth2.AuthStyle{oauth2.AuthStyleInHeader, oauth2.AuthStyleInParams} {
		cfg := oauth2.Config{ClientID: c.ClientID, ClientSecret: c.Config.ClientSecret, Endpoint: c.Endpoint}
		cfg.Endpoint.AuthStyle = style
		token, err = cfg.TokenSource(ctx, &oauth2.Token{RefreshToken: refreshToken}).Token()
		var refusal *oauth2.RetrieveError
		if !errors.As(err, &refusal) || refusal.ErrorCode == "invalid_grant" {
			break
		}
	}
	return token, err
}

// clientRejected reports whether err means that the provider rejected Recto's client ID or secret.
func clientRejected(err error) bool {
	var refusal *oauth2.RetrieveError
	return errors.As(err, &refusal) && slices.Contains([]string{"invalid_client", "unauthorized_client"}, refusal.ErrorCode)
}
