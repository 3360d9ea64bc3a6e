package oidc

import (
	"context"
	"crypto/ed25519"
	"encoding/base64"
	"encoding/json"
	"encoding/pem"
	"errors"
	"maps"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/migrate"
	"github.com/recto-edge/recto/node/store/setting/settingtest"
)

func TestAuthorize(t *testing.T) {
	t.Parallel()
	const google, entra = "https://accounts.google.com", "https://login.microsoftonline.com/11111111-2222-3333-4444-555555555555/v2.0"
	everybody := auth.Groups{Readers: "*"}
	scoped := auth.Groups{Readers: "*", Sees: "Personnel = contract"}
	overage := `{"_claim_names":{"groups":"src1"},"_claim_sources":{"src1":{"endpoint":"https://graph.example"}}}`
	for _, c := range []struct {
		name     string
		provider Provider
		claims   string
		want     string // the role and scope, or the detail of the refusal
	}{
		{"overage", Provider{Address: entra, Groups: scoped}, overage, "group_overage"},
		{"overage without wildcard", Provider{Address: entra, Groups: auth.Groups{Readers: "staff"}}, `{"hasgroups":true}`, "group_overage"},
		{"overage, no group is named", Provider{Address: entra, Groups: everybody}, overage, "reader *"},
		{"overage, app roles decide", Provider{Address: entra, Claim: "roles", Groups: scoped}, `{"_claim_names":{"groups":"src1"},"roles":["Personnel"]}`, "reader contract"},
		{"missing claim decides the scope", Provider{Address: entra, Groups: scoped}, `{}`, "groups_missing"},
		{"malformed claim", Provider{Address: entra, Groups: scoped}, `{"groups":[{"name":"Personnel"}]}`, "groups_missing"},
		{"missing claim decides the role", Provider{Address: entra, Groups: auth.Groups{Readers: "staff"}}, `{}`, "groups_missing"},
		{"missing claim can only lower the role", Provider{Address: entra, Groups: auth.Groups{Admins: "it", Readers: "*", Sees: "* = invoice"}}, `{}`, "reader invoice"},
		{"empty claim", Provider{Address: entra, Groups: scoped}, `{"groups":[]}`, "reader own uploads only"},
		{"no role", Provider{Address: entra, Groups: auth.Groups{Readers: "staff"}}, `{"groups":["other"]}`, "no_role"},
		{"Google without domains", Provider{Address: google, Groups: everybody}, `{"hd":"site.example"}`, "domain_required"},
		{"personal Microsoft accounts", Provider{Address: "https://login.microsoftonline.com/9188040d-6c67-4c5b-b112-36a304b66dad/v2.0", Groups: everybody}, `{}`, "domain_required"},
		{"named group at a public provider", Provider{Address: "https://gitlab.com", Groups: auth.Groups{Admins: "*", Readers: "site"}}, `{"groups":["site"]}`, "reader *"},
		{"Google Workspace", Provider{Address: google, Domains: "other.example, Site.example", Groups: everybody}, `{"hd":"site.example"}`, "reader *"},
		{"another Workspace", Provider{Address: google, Domains: "site.example", Groups: everybody}, `{"hd":"other.example"}`, "wrong_domain"},
		{"private Google account", Provider{Address: google, Domains: "site.example", Groups: everybody}, `{"email":"a@site.example","email_verified":true}`, "wrong_domain"},
		{"verified address", Provider{Address: entra, Domains: "site.example", Groups: everybody}, `{"email":"a@site.example","email_verified":"true"}`, "reader *"},
		{"unverified address", Provider{Address: entra, Domains: "site.example", Groups: everybody}, `{"email":"a@site.example","email_verified":"false"}`, "wrong_domain"},
	} {
		var all claims
		if err := json.Unmarshal([]byte(c.claims), &all); err != nil {
			t.Fatal(err)
		}
		var g auth.ExternalUser
		got := doc.DetailOf(c.provider.authorize(&g, all))
		if got == "" {
			got = string(g.Role) + " " + g.Sees.String()
		}
		if got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
	if err := (Provider{Address: google, Client: "recto", Groups: everybody}).Check(); doc.CodeOf(err) != doc.Invalid {
		t.Errorf("* at Google without domains can be saved: %v", err)
	}
}

// fakeProvider accepts client credentials in the Authorization header only.
type fakeProvider struct {
	*httptest.Server
	mu              sync.Mutex
	token, userInfo claims // userInfo nil: the endpoint fails
	revoked         bool
}

func (p *fakeProvider) set(token, userInfo claims, revoked bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.token, p.userInfo, p.revoked = token, userInfo, revoked
}

func newFakeProvider(t *testing.T) *fakeProvider {
	t.Helper()
	public, private, err := ed25519.GenerateKey(nil)
	if err != nil {
		t.Fatal(err)
	}
	encode := base64.RawURLEncoding.EncodeToString
	marshal := func(v any) []byte {
		raw, err := json.Marshal(v)
		if err != nil {
			t.Error(err)
		}
		return raw
	}
	p := &fakeProvider{}
	p.Server = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		p.mu.Lock()
		defer p.mu.Unlock()
		status, body := http.StatusOK, claims{}
		switch _, secret, _ := r.BasicAuth(); {
		case r.URL.Path == "/.well-known/openid-configuration":
			body = claims{"issuer": p.URL, "token_endpoint": p.URL + "/token", "jwks_uri": p.URL + "/keys", "userinfo_endpoint": p.URL + "/me", "id_token_signing_alg_values_supported": []string{"EdDSA"}}
		case r.URL.Path == "/keys":
			body = claims{"keys": []claims{{"kty": "OKP", "crv": "Ed25519", "x": encode(public)}}}
		case r.URL.Path == "/me" && p.userInfo == nil:
			status = http.StatusServiceUnavailable
		case r.URL.Path == "/me":
			body = p.userInfo
		case secret != "secret":
			status, body = http.StatusUnauthorized, claims{"error": "invalid_client"}
		case p.revoked:
			status, body = http.StatusBadRequest, claims{"error": "invalid_grant"}
		default:
			all := claims{"iss": p.URL, "aud": "recto", "sub": "1", "exp": time.Now().Add(time.Hour).Unix()}
			maps.Copy(all, p.token)
			signed := encode(marshal(claims{"alg": "EdDSA"})) + "." + encode(marshal(all))
			body = claims{"access_token": "a", "token_type": "Bearer", "id_token": signed + "." + encode(ed25519.Sign(private, []byte(signed)))}
		}
		w.Header().Set("Content-Type", "application/json")
		w.WriteHeader(status)
		if _, err := w.Write(marshal(body)); err != nil {
			t.Error(err)
		}
	}))
	t.Cleanup(p.Close)
	return p
}

func (p *fakeProvider) connect(t *testing.T, secret string) (context.Context, client) {
	t.Helper()
	ctx, c, err := Provider{Address: p.URL, Client: "recto", ClientSecret: secret, Groups: auth.Groups{Reviewers: "accounting"}, Private: []string{"127.0.0.1"}}.discover(t.Context(), "")
	if err != nil {
		t.Fatal(err)
	}
	return ctx, c
}

func TestClaimsFromTokenAndUserInfo(t *testing.T) {
	t.Parallel()
	p := newFakeProvider(t)
	ctx, c := p.connect(t, "secret")
	groups := []string{"accounting"}
	for _, tc := range []struct {
		name            string
		token, userInfo claims
		want            string // the name, or the detail of the refusal
	}{
		{"claims in UserInfo only", nil, claims{"sub": "1", "preferred_username": "carla", "groups": groups}, "carla"},
		{"UserInfo of another subject", nil, claims{"sub": "2", "groups": groups}, "wrong_subject"},
		{"UserInfo is needed and fails", nil, nil, "userinfo_failed"},
		{"UserInfo is not needed and fails", claims{"groups": groups}, nil, "1"},
		{"email_verified as text", claims{"groups": groups, "email": "c@site.example", "email_verified": "true"}, nil, "c@site.example"},
		{"unverified address", claims{"groups": groups, "email": "c@site.example", "email_verified": "false"}, claims{"sub": "1"}, "1"},
	} {
		p.set(tc.token, tc.userInfo, false)
		token, err := c.refresh(ctx, "r")
		if err != nil {
			t.Fatal(err)
		}
		g, err := c.userFromToken(ctx, token, "", "oidc:sso")
		got := g.Name
		if err != nil {
			got = doc.DetailOf(err)
		}
		if got != tc.want || g.Subject != "1" || g.Issuer != p.URL {
			t.Errorf("%s: got %q for %+v, want %q: %v", tc.name, got, g, tc.want, err)
		}
	}
}

func TestRecheck(t *testing.T) {
	t.Parallel()
	p, state := newFakeProvider(t), settingtest.New()
	people := auth.New(auth.Config{}, state)
	// An account as an earlier release stored it: without a subject, last signed in days ago.
	if err := state.Put(t.Context(), auth.KindUser, "carla", []byte(`{"name":"carla","role":"reviewer","from":"oidc:sso","epoch":1}`), 0); err != nil {
		t.Fatal(err)
	}
	if err := migrate.Settings(t.Context(), state, settingtest.NoCipher{}, 0); err != nil {
		t.Fatal(err)
	}
	if err := people.SaveView(t.Context(), "carla", auth.View{Name: "open"}); err != nil {
		t.Fatal(err)
	}
	recheck := func(secret string, signedIn time.Time) (stays bool, err error) {
		t.Helper()
		ctx, c := p.connect(t, secret)
		if err := refreshRecordOf(state, "sso", "carla").Set(ctx, refreshRecord{Refresh: "r", Since: signedIn}); err != nil {
			t.Fatal(err)
		}
		err = c.recheck(ctx, state, people, "sso", auth.User{Name: "carla", Role: auth.Reviewer, From: "oidc:sso"})
		return people.UserName("carla") != "", err
	}
	p.set(claims{"preferred_username": "carla.meier", "groups": []string{"accounting"}}, nil, false)
	if stays, err := recheck("secret", time.Now().AddDate(0, 0, -3)); !stays || err != nil {
		t.Errorf("a renamed user stays: %v, %v", stays, err)
	}
	stranger := auth.ExternalUser{Name: "carla", Role: auth.Reviewer, From: "oidc:sso", Issuer: p.URL, Subject: "2"}
	if _, err := people.LoginExternal(t.Context(), stranger); doc.CodeOf(err) != doc.Conflict {
		t.Errorf("the account was not tied to the subject of its refresh token: %v", err)
	}
	if stays, err := recheck("expired", time.Now()); !stays || err == nil || !strings.Contains(err.Error(), "client ID and secret") {
		t.Errorf("with an expired client secret the user stays: %v, %v", stays, err)
	}
	for name, revoked := range map[string]bool{"revoked token": true, "group overage": false} {
		p.set(claims{"preferred_username": "carla", "hasgroups": true}, nil, revoked)
		if stays, err := recheck("secret", time.Now()); stays || err != nil {
			t.Errorf("%s: the user stays: %v, %v", name, stays, err)
		}
		s, err := people.LoginExternal(t.Context(), auth.ExternalUser{Name: "carla.meier", Role: auth.Reviewer, From: "oidc:sso", Issuer: p.URL, Subject: "1"})
		if err != nil || s.Principal.Name != "carla" || len(people.Views("carla")) != 1 {
			t.Errorf("%s: back as %q with views %v: %v", name, s.Principal.Name, people.Views("carla"), err)
		}
	}
}

func TestRecheckOutlastsTheSessionOfAKeysOwner(t *testing.T) {
	t.Parallel()
	p, state := newFakeProvider(t), settingtest.New()
	people := auth.New(auth.Config{}, state)
	ctx, c := p.connect(t, "secret")
	_, loginErr := people.LoginExternal(ctx, auth.ExternalUser{Name: "carla", Role: auth.Reviewer, From: "oidc:sso", Issuer: p.URL, Subject: "1"})
	_, key, keyErr := people.CreateKey(ctx, "user:carla", "erp", auth.Reader, time.Time{})
	ended := refreshRecord{Refresh: "r", Since: time.Now().AddDate(0, 0, -3)}
	if err := errors.Join(loginErr, keyErr, refreshRecordOf(state, "sso", "carla").Set(ctx, ended)); err != nil {
		t.Fatal(err)
	}
	for _, isRemoved := range []bool{false, true} {
		p.set(claims{"preferred_username": "carla", "groups": []string{"accounting"}}, nil, isRemoved)
		err := c.recheck(ctx, state, people, "sso", auth.User{Name: "carla", Role: auth.Reviewer, From: "oidc:sso"})
		if _, refusal := people.CheckKey(key); err != nil || (refusal != nil) != isRemoved {
			t.Errorf("removed at the provider: %t; the key: %v; the recheck: %v", isRemoved, refusal, err)
		}
	}
}

func TestIssuerWithTLSNamesNoPlainEndpoint(t *testing.T) {
	t.Parallel()
	plain := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) { t.Errorf("%s was requested without TLS", r.URL) }))
	t.Cleanup(plain.Close)
	endpoints := []string{"authorization_endpoint", "token_endpoint", "jwks_uri", "userinfo_endpoint"}
	server := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		unencrypted := strings.Split(r.URL.Path, "/")[1]
		metadata := claims{"issuer": "https://" + r.Host + "/" + unencrypted}
		for _, name := range endpoints {
			metadata[name] = "https://" + r.Host + "/" + name
		}
		metadata[unencrypted] = plain.URL
		if err := json.NewEncoder(w).Encode(metadata); err != nil {
			t.Error(err)
		}
	}))
	t.Cleanup(server.Close)
	trust := string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw}))
	for _, name := range append(endpoints, "unused_endpoint") {
		err := Provider{Address: server.URL + "/" + name, Client: "recto", Private: []string{"127.0.0.1"}, Trust: trust}.Test(t.Context())
		if (err == nil) != (name == "unused_endpoint") || err != nil && !strings.Contains(err.Error(), "unencrypted endpoint "+plain.URL) {
			t.Errorf("with a plain %s: %v", name, err)
		}
	}
}
