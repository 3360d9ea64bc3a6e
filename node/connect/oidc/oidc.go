// Package oidc lets people sign in on the page that their house has for it: OpenID Connect, as Entra, Keycloak, Google
// and others speak it.
//
// It guarantees that an answer counts only for the browser that asked, once, and when the provider signed it for this
// site. Who loses their account there is out here within minutes, or within the hour where the provider gives nothing
// to ask with.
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
	"github.com/recto-edge/recto/node/connect/reach"
	"github.com/recto-edge/recto/node/doc"
)

//go:embed *.json *.html
var texts embed.FS

const name = "oidc"

// Kind is providers of sign-ons in the list of connections.
var Kind = connect.Named[Provider]{
	Name: name, Summary: "let people sign in with the account of their house (OpenID Connect: Entra, Keycloak, Google)", Texts: texts, Apart: true,
	Fields: []connect.Field{
		{Name: "address", Example: "https://login.example/realms/site", Form: connect.Text},
		{Name: "client", Example: "recto", Form: connect.Text, About: "client ID"},
		{Name: "client_secret", Form: connect.Secret, About: "client secret"},
		{Name: "admins", Example: "recto-admins", Form: connect.Text, About: "groups whose members are admins, with semicolons between; * is everybody"},
		{Name: "operators", Form: connect.Text, About: "groups of operators"},
		{Name: "reviewers", Example: "accounting; mail-room", Form: connect.Text, About: "groups of reviewers"},
		{Name: "auditors", Form: connect.Text, About: "groups of auditors"},
		{Name: "readers", Form: connect.Text, About: "groups of readers"},
		{Name: "sees", Example: "personnel = contract, identity", Form: connect.Text, About: "groups that see only some documents: types, and sources such as key:ID"},
		{Name: "claim", Example: "groups", Form: connect.Text, About: "claim that has the groups (default groups)"},
		{Name: "scopes", Example: "email profile", Form: connect.Text, About: "what is asked for (default: name, email, and to be asked later)"},
		{Name: "private", Example: "10.0.0.5", Form: connect.List, About: "addresses inside your network that it may use, with commas between"},
		{Name: "trust", Example: "-----BEGIN CERTIFICATE-----", Form: connect.File, About: "certificate (PEM) of the authority that signed the server's"},
	},
	Besides: routes,
}.Kind()

// Provider is one.
type Provider struct {
	Address      string `json:"address"` // the issuer, as the provider's own description has it
	Client       string `json:"client"`
	ClientSecret string `json:"client_secret,omitempty"`
	auth.Groups
	Claim   string   `json:"claim,omitempty"`
	Scopes  string   `json:"scopes,omitempty"`
	Private []string `json:"private,omitempty"`
	Trust   string   `json:"trust,omitempty"`
}

// At implements connect.System.
func (p Provider) At() string { return p.Address }

func (p Provider) plain() bool { return strings.HasPrefix(p.Address, "http:") }

// Check implements connect.System.
func (p Provider) Check() error {
	u, err := url.Parse(p.Address)
	if err != nil || u.Hostname() == "" || u.User != nil || u.RawQuery != "" || u.Scheme != "https" && (u.Scheme != "http" || len(p.Private) == 0) {
		return doc.Errorf(doc.Invalid, "invalid address: use the form https://login.example/realms/site")
	}
	if p.Client == "" {
		return doc.Errorf(doc.Invalid, "enter the client ID that the provider gave this site")
	}
	if err := p.Groups.Check(); err != nil {
		return err
	}
	return reach.To{Private: p.Private, CA: p.Trust, Plain: p.plain()}.Check()
}

// Test implements connect.System.
func (p Provider) Test(ctx context.Context) error {
	_, _, err := p.learn(ctx, "")
	return err
}

// learn reads the provider's own description. The context that it gives leads to the provider alone.
func (p Provider) learn(ctx context.Context, back string) (context.Context, client, error) {
	way, err := reach.To{Private: p.Private, CA: p.Trust, Plain: p.plain()}.Client(1)
	if err != nil {
		return ctx, client{}, err
	}
	ctx = oidc.ClientContext(ctx, way)
	found, err := oidc.NewProvider(ctx, p.Address)
	if err != nil {
		return ctx, client{}, explain(err)
	}
	scopes := append([]string{oidc.ScopeOpenID}, strings.Fields(cmp.Or(p.Scopes, "email profile"))...)
	var can struct {
		Scopes []string `json:"scopes_supported"`
	}
	if err := found.Claims(&can); err == nil && p.Scopes == "" && slices.Contains(can.Scopes, oidc.ScopeOfflineAccess) {
		scopes = append(scopes, oidc.ScopeOfflineAccess) // it can then be asked later whether it still knows somebody
	}
	return ctx, client{p, found, oauth2.Config{ClientID: p.Client, ClientSecret: p.ClientSecret, Endpoint: found.Endpoint(), RedirectURL: back, Scopes: scopes}}, nil
}

// client speaks with a provider that was learned.
type client struct {
	Provider
	found *oidc.Provider
	oauth2.Config
}

// who gives the person that a token names. nonce is empty for a token that came without a browser.
func (c client) who(ctx context.Context, t *oauth2.Token, nonce, from string) (auth.Guest, error) {
	raw, ok := t.Extra("id_token").(string)
	if !ok {
		return auth.Guest{}, refused("no_token", "the provider did not say who signed in", nil)
	}
	id, err := c.found.Verifier(&oidc.Config{ClientID: c.Provider.Client}).Verify(ctx, raw)
	if err != nil {
		return auth.Guest{}, c.refusal(ctx, raw, err)
	}
	if nonce != "" && id.Nonce != nonce {
		return auth.Guest{}, refused("wrong_nonce", "the provider's answer belongs to another sign-in: try again", nil)
	}
	var said struct {
		Name     string `json:"preferred_username"`
		Email    string `json:"email"`
		Verified *bool  `json:"email_verified"`
	}
	all := map[string]any{}
	if err := errors.Join(id.Claims(&said), id.Claims(&all)); err != nil {
		return auth.Guest{}, err
	}
	if said.Verified != nil && !*said.Verified {
		said.Email = ""
	}
	g := auth.Guest{Name: cmp.Or(said.Name, said.Email, id.Subject), From: from}
	groups := words(all[cmp.Or(c.Claim, "groups")])
	g.Sees = c.Sight(groups)
	if g.Role, ok = c.Role(groups); !ok {
		return g, refused(noRole, g.Name+" has no role here: an admin has to add one of your groups", nil)
	}
	return g, nil
}

// words gives the groups of a claim, which is a list or a single one.
func words(claim any) []string {
	switch v := claim.(type) {
	case string:
		return []string{v}
	case []any:
		var out []string
		for _, x := range v {
			if s, ok := x.(string); ok {
				out = append(out, s)
			}
		}
		return out
	}
	return nil
}

// explain says what went wrong, and what to do.
func explain(err error) error {
	var known *doc.Cause
	if said := reach.Explain(err); errors.As(said, &known) {
		return said
	}
	return doc.NewCause("no_provider", "there is no provider of sign-ons at this address", "enter the issuer as the provider's description has it")
}
