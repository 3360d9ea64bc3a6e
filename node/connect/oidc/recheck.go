package oidc

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"slices"
	"time"

	"golang.org/x/oauth2"

	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/background"
)

const (
	refreshRecordsKind = "oidc-guest" // shared state kind, keyed by provider and user

	recheckInterval     = 2 * time.Minute // between rechecks of signed-in users
	maxUncheckedSession = time.Hour       // session limit without a refresh token
	sessionLifetime     = 12 * time.Hour  // after which every session has ended
)

// refreshRecord holds the refresh token with which a signed-in user is rechecked at the provider.
type refreshRecord struct {
	Refresh string    `json:"refresh,omitempty"`
	Since   time.Time `json:"since"` // time of the sign-in
}

// saveRefreshRecord stores a user's refresh record in the shared state, replacing any earlier one.
func saveRefreshRecord(ctx context.Context, s connect.State, provider, user string, rec refreshRecord) error {
	raw, err := json.Marshal(rec)
	if err != nil {
		return err
	}
	key := provider + "/" + user
	_, version, _ := s.Get(refreshRecordsKind, key)
	return s.Put(ctx, refreshRecordsKind, key, raw, version)
}

// Run implements connect.System. It periodically rechecks signed-in users at the provider and signs out those who
// are no longer valid.
func (p Provider) Run(ctx context.Context, t *connect.Task) error {
	from := kindName + ":" + t.Name()
	for {
		users, err := t.People().ExternalUsers(from)
		if err != nil {
			return err
		}
		clientCtx, c, err := p.discover(ctx, "")
		if err != nil {
			return err
		}
		firstErr := p.checkWildcard()
		for _, u := range users { // an error about one user must not keep the others signed in
			firstErr = cmp.Or(firstErr, c.recheck(clientCtx, t.State(), t.People(), t.Name(), u))
		}
		if err := pruneNonces(ctx, t.State(), time.Now()); err != nil {
			return err
		}
		if firstErr != nil {
			return firstErr
		}
		t.MarkHealthy(ctx)
		if !background.Pause(ctx, recheckInterval) {
			return nil
		}
	}
}

// recheck uses a user's refresh token to check the account at the OIDC provider, and signs the user out unless the
// role and access scope are unchanged. It also binds an account from an earlier release to the token's subject.
func (c *client) recheck(ctx context.Context, state connect.State, accounts *auth.Auth, provider string, u auth.User) error {
	key := provider + "/" + u.Name
	raw, _, ok := state.Get(refreshRecordsKind, key)
	var rec refreshRecord
	if !ok || json.Unmarshal(raw, &rec) != nil {
		return nil
	}
	sessionExpired := time.Since(rec.Since) > sessionLifetime
	if _, identified := accounts.ExternalLogin(u.Name); sessionExpired && (identified || rec.Refresh == "") {
		return nil // not signed in
	}
	signOut := func() error {
		if err := accounts.Deprovision(ctx, auth.ExternalUser{Name: u.Name, From: u.From}); err != nil {
			return err
		}
		return state.Delete(ctx, refreshRecordsKind, key)
	}
	if rec.Refresh == "" {
		if time.Since(rec.Since) > maxUncheckedSession {
			return signOut()
		}
		return nil
	}
	if c.rejected != nil {
		return c.rejected
	}
	token, err := c.refresh(ctx, rec.Refresh)
	var refusal *oauth2.RetrieveError
	switch {
	case clientRejected(err):
		c.rejected = doc.NewCause("wrong_secret", "the provider does not accept the client ID and secret", "an admin has to check them")
		return c.rejected
	case errors.As(err, &refusal) && refusal.Response != nil && slices.Contains([]int{http.StatusBadRequest, http.StatusUnauthorized, http.StatusForbidden}, refusal.Response.StatusCode):
		return signOut()
	case err != nil:
		return explainError(err)
	}
	if token.RefreshToken != "" && token.RefreshToken != rec.Refresh {
		rec.Refresh = token.RefreshToken
		if err := saveRefreshRecord(ctx, state, provider, u.Name, rec); err != nil {
			return err
		}
	}
	if _, hasIDToken := token.Extra("id_token").(string); !hasIDToken {
		if sessionExpired {
			return state.Delete(ctx, refreshRecordsKind, key) // the token will never reveal the subject
		}
		return nil
	}
	ext, denied := c.userFromToken(ctx, token, "", u.From)
	if denied != nil && (ext.Subject == "" || doc.CodeOf(denied) != doc.Forbidden) {
		return denied // a fault of the provider, not of the user
	}
	same, err := accounts.Reconfirm(ctx, u, ext)
	if err == nil && (denied != nil || !same) { // a user with other rights can sign in again at once
		return signOut()
	}
	return err
}

// refresh redeems a refresh token. It tries both ways of client authentication
// itself, because oauth2 would report a revoked token as the error of its second
// attempt: invalid_client, at a provider that accepts only the first way.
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
