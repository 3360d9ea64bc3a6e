// Package oidc implements single sign-on with OpenID Connect providers such as Entra, Keycloak and Google.
//
// An authorisation response is accepted only once, only in the browser that started the sign-in, and only if the
// provider signed it for this client. A user whose account is removed at the provider is signed out within
// minutes, or within an hour if the provider issues no refresh token.
package oidc

import (
	"cmp"
	"context"
	"embed"
	"errors"
	"net/url"
	"slices"
	"strings"

	"github.com/coreos/go-oidc/v3/oidc"
	"golang.org/x/oauth2"

	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/outbound"
)

//go:embed *.json *.html
var texts embed.FS

const kindName = "oidc"

// Kind is the connection kind for OpenID Connect providers.
var Kind = connect.Named[Provider]{
	Name: kindName, Summary: "configure single sign-on with OpenID Connect (Entra ID, Keycloak, Google)", Texts: texts, Apart: true,
	Listing: connect.Listing{Group: connect.SignIn, Icon: "lock", Manual: "users.md#openid-connect"},
	Fields: []connect.Field{
		{Name: "address", Example: "https://login.example/realms/site", Form: connect.Text, About: "issuer URL"},
		{Name: "client", Example: "recto", Form: connect.Text, About: "client ID"},
		{Name: "client_secret", Form: connect.Secret, About: "client secret"},
		{Name: "admins", Example: "recto-admins", Form: connect.Text, Control: connect.GroupLines, About: "semicolon-separated groups whose members are admins; * matches every user"},
		{Name: "operators", Form: connect.Text, Control: connect.GroupLines, Fold: "roles", About: "semicolon-separated groups whose members are operators"},
		{Name: "reviewers", Example: "accounting; mail-room", Form: connect.Text, Control: connect.GroupLines, About: "semicolon-separated groups whose members are reviewers"},
		{Name: "auditors", Form: connect.Text, Control: connect.GroupLines, Fold: "roles", About: "semicolon-separated groups whose members are auditors"},
		{Name: "readers", Form: connect.Text, Control: connect.GroupLines, Fold: "roles", About: "semicolon-separated groups whose members are readers"},
		{Name: "sees", Example: "personnel = contract, identity", Form: connect.Text, Control: connect.GroupScopes, Fold: "scopes", About: "access scopes of groups, as GROUP = document types or sources such as key:ID, with semicolons between groups"},
		{Name: "domains", Example: "site.example", Form: connect.Text, Fold: "more", About: "comma-separated domains whose accounts may sign in; required to use * with a public provider such as Google"},
		{Name: "claim", Example: "groups", Form: connect.Text, Fold: "more", About: "name of the claim that lists the user's groups (default: groups)"},
		{Name: "scopes", Example: "email profile", Form: connect.Text, Fold: "more", About: "OAuth scopes to request (default: profile, email and offline access)"},
		{Name: "private", Example: "10.0.0.5", Form: connect.List, Fold: "network", About: "comma-separated private IP addresses or ranges that Recto may connect to, such as 10.0.0.5,10.1.0.0/16"},
		{Name: "trust", Example: "-----BEGIN CERTIFICATE-----", Form: connect.File, Fold: "network", About: "certificate (PEM) of the server's certificate authority"},
	},
	Besides: routes,
}.Kind()

// Provider holds the settings of an OpenID Connect connection.
type Provider struct {
	Address string `json:"address"` // the issuer URL, as in the discovery document
	// Client is the OAuth client ID.
	Client       string `json:"client"`
	ClientSecret string `json:"client_secret,omitempty"`
	auth.Groups
	// Domains lists the domains whose accounts may sign in, separated by commas.
	Domains string `json:"domains,omitempty"`
	// Claim is the name of the claim that lists a user's groups; the default is "groups".
	Claim string `json:"claim,omitempty"`
	// Scopes lists the OAuth scopes to request.
	Scopes string `json:"scopes,omitempty"`
	// Private lists the private IP addresses and ranges that Recto may connect to.
	Private []string `json:"private,omitempty"`
	// Trust is the certificate (PEM) of the provider's certificate authority.
	Trust string `json:"trust,omitempty"`
}

// DisplayAddress returns the provider's issuer URL. It implements connect.System.
func (p Provider) DisplayAddress() string { return p.Address }

// Check returns Invalid if the provider's issuer URL, client ID, group mapping or network settings are invalid.
func (p Provider) Check() error {
	u, err := url.Parse(p.Address)
	if err != nil || u.Hostname() == "" || u.User != nil || u.RawQuery != "" || u.Scheme != "https" && (u.Scheme != "http" || len(p.Private) == 0) {
		return doc.Errorf(doc.Invalid, "invalid address: use the form https://login.example/realms/site")
	}
	if p.Client == "" {
		return doc.Errorf(doc.Invalid, "enter the client ID that the provider issued for Recto")
	}
	if err := cmp.Or(p.Groups.Check(), p.checkWildcard()); err != nil {
		return err
	}
	return outbound.Target{Private: p.Private, CA: p.Trust}.Check()
}

// Test checks that the settings do not admit everybody at a public provider and that OIDC discovery succeeds.
func (p Provider) Test(ctx context.Context) error {
	if err := p.checkWildcard(); err != nil {
		return err
	}
	_, _, err := p.discover(ctx, "")
	return err
}

// discover performs OIDC discovery and returns a client that uses redirectURL. The returned context carries the
// restricted HTTP client for requests to the provider.
func (p Provider) discover(ctx context.Context, redirectURL string) (context.Context, client, error) {
	httpClient, err := outbound.Target{Private: p.Private, CA: p.Trust}.Client(1)
	if err != nil {
		return ctx, client{}, err
	}
	ctx = oidc.ClientContext(ctx, httpClient)
	found, err := oidc.NewProvider(ctx, p.Address)
	if err != nil {
		return ctx, client{}, explainError(err)
	}
	scopes := append([]string{oidc.ScopeOpenID}, strings.Fields(cmp.Or(p.Scopes, "email profile"))...)
	if err := p.checkEndpoints(found); err != nil {
		return ctx, client{}, err
	}
	var metadata struct {
		Scopes []string `json:"scopes_supported"`
	}
	if err := found.Claims(&metadata); err == nil && p.Scopes == "" && slices.Contains(metadata.Scopes, oidc.ScopeOfflineAccess) {
		scopes = append(scopes, oidc.ScopeOfflineAccess) // a refresh token allows rechecking the user later
	}
	return ctx, client{Provider: p, discovered: found, Config: oauth2.Config{ClientID: p.Client, ClientSecret: p.ClientSecret, Endpoint: found.Endpoint(), RedirectURL: redirectURL, Scopes: scopes}}, nil
}

// checkEndpoints returns an error if an issuer that uses TLS names an endpoint that does not.
func (p Provider) checkEndpoints(found *oidc.Provider) error {
	usesTLS := func(address string) bool { return strings.HasPrefix(strings.ToLower(address), "https://") }
	var keys struct {
		URL string `json:"jwks_uri"`
	}
	if err := found.Claims(&keys); err != nil {
		return explainError(err)
	}
	for _, endpoint := range []string{found.Endpoint().AuthURL, found.Endpoint().TokenURL, keys.URL, found.UserInfoEndpoint()} {
		if usesTLS(p.Address) && endpoint != "" && !usesTLS(endpoint) {
			return doc.NewCause("plain_endpoint", "the provider names the unencrypted endpoint %[1]s", "configure the provider to publish only https addresses", endpoint)
		}
	}
	return nil
}

// client talks to a provider after OIDC discovery.
type client struct {
	Provider
	discovered *oidc.Provider
	oauth2.Config
	rejected error // set once the provider has refused the client ID or secret
}

// userFromToken verifies the OIDC ID token in t and returns the user that it identifies, with role and access
// scope. nonce is the value that the token must contain; it is empty for a token obtained by a refresh, and is
// then not checked. from names the identity provider, such as "oidc:entra", and is recorded in the user.
func (c client) userFromToken(ctx context.Context, t *oauth2.Token, nonce, from string) (auth.ExternalUser, error) {
	raw, ok := t.Extra("id_token").(string)
	if !ok {
		return auth.ExternalUser{}, signInRefused("no_token", "the provider did not identify the user", nil)
	}
	id, err := c.discovered.Verifier(&oidc.Config{ClientID: c.Provider.Client}).Verify(ctx, raw)
	if err != nil {
		return auth.ExternalUser{}, c.diagnoseTokenError(ctx, raw, err)
	}
	if nonce != "" && id.Nonce != nonce {
		return auth.ExternalUser{}, signInRefused("wrong_nonce", "the provider's response belongs to another sign-in: try again", nil)
	}
	var token claims
	if err := id.Claims(&token); err != nil || id.Subject == "" {
		return auth.ExternalUser{}, signInRefused("no_token", "the provider did not identify the user", err)
	}
	all, infoErr := c.addUserInfo(ctx, t, token)
	// The configured issuer, because Google spells the claim in two ways.
	user := auth.ExternalUser{Name: cmp.Or(all.userName(), id.Subject), OtherName: cmp.Or(token.userName(), id.Subject), From: from, Issuer: c.Address, Subject: id.Subject}
	if err := c.authorize(&user, all); err != nil {
		return user, cmp.Or(infoErr, err)
	}
	if doc.CodeOf(infoErr) == doc.Forbidden {
		return user, infoErr
	}
	return user, nil // if UserInfo is unreachable, the ID token alone was sufficient
}

// explainError converts a failed request to the provider to a doc.Cause with advice for the administrator.
func explainError(err error) error {
	var cause *doc.Cause
	if explained := outbound.Explain(err); errors.As(explained, &cause) {
		return explained
	}
	return doc.NewCause("no_provider", "there is no OpenID Connect provider at this address", "enter the issuer URL exactly as in the provider's discovery document")
}
