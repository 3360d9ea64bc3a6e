package e2e_test

import (
	"crypto"
	"crypto/rand"
	"crypto/rsa"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"io"
	"math/big"
	"net/http"
	"net/http/cookiejar"
	"net/http/httptest"
	"net/url"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/e2e/nodetest/deadline"
)

// liar is an OpenID provider that signs whatever a test wants.
type liar struct {
	*httptest.Server
	t *testing.T

	mu     sync.Mutex
	key    *rsa.PrivateKey
	id     int // of key
	nonce  string
	change func(claims map[string]any)
	none   bool // signs nothing
}

func newLiar(t *testing.T) *liar {
	t.Helper()
	p := &liar{t: t}
	p.turn()
	mux := http.NewServeMux()
	answer := func(w http.ResponseWriter, v any) {
		w.Header().Set("Content-Type", "application/json")
		_ = json.NewEncoder(w).Encode(v)
	}
	mux.HandleFunc("GET /.well-known/openid-configuration", func(w http.ResponseWriter, _ *http.Request) {
		answer(w, map[string]any{
			"issuer": p.URL, "authorization_endpoint": p.URL + "/auth", "token_endpoint": p.URL + "/token", "jwks_uri": p.URL + "/keys",
			"response_types_supported": []string{"code"}, "subject_types_supported": []string{"public"}, "id_token_signing_alg_values_supported": []string{"RS256"},
		})
	})
	mux.HandleFunc("GET /keys", func(w http.ResponseWriter, _ *http.Request) {
		p.mu.Lock()
		defer p.mu.Unlock()
		e := big.NewInt(int64(p.key.E)).Bytes()
		answer(w, map[string]any{"keys": []any{map[string]string{"kty": "RSA", "use": "sig", "alg": "RS256", "kid": fmt.Sprint(p.id), "n": part(p.key.N.Bytes()), "e": part(e)}}})
	})
	mux.HandleFunc("POST /token", func(w http.ResponseWriter, _ *http.Request) {
		answer(w, map[string]any{"access_token": "a", "token_type": "Bearer", "expires_in": 300, "id_token": p.token()})
	})
	p.Server = httptest.NewServer(mux)
	t.Cleanup(p.Close)
	return p
}

func part(b []byte) string { return base64.RawURLEncoding.EncodeToString(b) }

// turn gives the provider a new key, and forgets the one before.
func (p *liar) turn() {
	key, err := rsa.GenerateKey(rand.Reader, 2048)
	if err != nil {
		p.t.Fatal(err)
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.key, p.id = key, p.id+1
}

func (p *liar) token() string {
	p.mu.Lock()
	defer p.mu.Unlock()
	now := time.Now()
	claims := map[string]any{"iss": p.URL, "aud": "recto", "sub": "1", "preferred_username": "carla", "groups": []string{"accounting"}, "nonce": p.nonce, "iat": now.Unix(), "exp": now.Add(time.Minute).Unix()}
	if p.change != nil {
		p.change(claims)
	}
	head := map[string]string{"alg": "RS256", "kid": fmt.Sprint(p.id)}
	if p.none {
		head["alg"] = "none"
	}
	var text []string
	for _, v := range []any{head, claims} {
		raw, err := json.Marshal(v)
		if err != nil {
			p.t.Error(err)
		}
		text = append(text, part(raw))
	}
	said := strings.Join(text, ".")
	if p.none {
		return said + "."
	}
	sum := sha256.Sum256([]byte(said))
	signature, err := rsa.SignPKCS1v15(rand.Reader, p.key, crypto.SHA256, sum[:])
	if err != nil {
		p.t.Error(err)
	}
	return said + "." + part(signature)
}

// TestAProviderThatLies lets nobody in whose token has a fault, and tells the person what to do and the admin why.
func TestAProviderThatLies(t *testing.T) {
	t.Parallel()
	liar := newLiar(t)
	p := newProcess(t)
	p.start()
	p.ready()
	p.ask(http.MethodPut, "/api/v1/oidc/house", `{"address":"`+liar.URL+`","client":"recto","client_secret":"s","reviewers":"accounting","private":["127.0.0.1"]}`, http.StatusNoContent, nil)

	// enter signs in up to the answer of the site, and gives the way back, to be used again.
	enter := func(jar http.CookieJar, back string) (int, string, string) {
		t.Helper()
		browser := &http.Client{Jar: jar, Timeout: deadline.Request, CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}
		get := func(address string) (*http.Response, string) {
			t.Helper()
			res, err := browser.Get(address)
			if err != nil {
				t.Fatal(err)
			}
			defer res.Body.Close()
			text, err := io.ReadAll(res.Body)
			if err != nil {
				t.Fatal(err)
			}
			return res, string(text)
		}
		if back == "" {
			res, text := get("http://" + p.addr + "/login/with/house")
			to, err := url.Parse(res.Header.Get("Location"))
			if err != nil || to.Query().Get("state") == "" {
				t.Fatalf("%d %s %v", res.StatusCode, text, err)
			}
			liar.mu.Lock()
			liar.nonce = to.Query().Get("nonce")
			liar.mu.Unlock()
			back = "http://" + p.addr + "/login/back?" + url.Values{"code": {"c"}, "state": {to.Query().Get("state")}}.Encode()
		}
		res, text := get(back)
		return res.StatusCode, text, back
	}
	fresh := func() http.CookieJar {
		jar, err := cookiejar.New(nil)
		if err != nil {
			t.Fatal(err)
		}
		return jar
	}
	lie := func(change func(map[string]any), none bool) {
		liar.mu.Lock()
		defer liar.mu.Unlock()
		liar.change, liar.none = change, none
	}
	if code, text, _ := enter(fresh(), ""); code != http.StatusOK {
		t.Fatalf("an honest provider: %d %s", code, text)
	}
	liar.turn()
	if code, text, _ := enter(fresh(), ""); code != http.StatusOK {
		t.Errorf("after its keys were turned over: %d %s", code, text)
	}
	for _, c := range []struct {
		name, person string
		change       func(map[string]any)
		none         bool
	}{
		{"wrong_audience", "client ID", func(c map[string]any) { c["aud"] = "another" }, false},
		{"wrong_issuer", "another provider", func(c map[string]any) { c["iss"] = "http://127.0.0.1:1" }, false},
		{"wrong_nonce", "another sign-in", func(c map[string]any) { c["nonce"] = "x" }, false},
		{"expired", "expired", func(c map[string]any) { c["exp"] = time.Now().Add(-time.Hour).Unix() }, false},
		{"wrong_signature", "not signed", nil, true},
	} {
		lie(c.change, c.none)
		code, text, _ := enter(fresh(), "")
		if code != http.StatusForbidden || !strings.Contains(text, c.person) {
			t.Errorf("%s: %d %s", c.name, code, text)
		}
		_, log, err := p.call(http.MethodGet, "/api/v1/audit?action=session.open&limit=20", nil)
		if err != nil || !strings.Contains(string(log), "house: "+c.name) {
			t.Errorf("%s: the audit log says %s, %v", c.name, log, err)
		}
	}
	lie(nil, false)
	jar := fresh()
	site, err := url.Parse("http://" + p.addr + "/login/back")
	if err != nil {
		t.Fatal(err)
	}
	if code, text, back := enter(jar, ""); code != http.StatusOK {
		t.Errorf("%d %s", code, text)
	} else if code, text, _ := enter(jar, back); code != http.StatusForbidden {
		t.Errorf("the same answer once more: %d %s", code, text)
	}
	// The browser forgot its part. Somebody who kept it gets no further.
	begun := fresh()
	res, err := (&http.Client{Jar: begun, CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}).Get("http://" + p.addr + "/login/with/house")
	if err != nil {
		t.Fatal(err)
	}
	res.Body.Close()
	to, err := url.Parse(res.Header.Get("Location"))
	if err != nil {
		t.Fatal(err)
	}
	liar.mu.Lock()
	liar.nonce = to.Query().Get("nonce")
	liar.mu.Unlock()
	kept := begun.Cookies(site)
	back := site.String() + "?" + url.Values{"code": {"c"}, "state": {to.Query().Get("state")}}.Encode()
	for _, want := range []int{http.StatusOK, http.StatusForbidden} {
		again := fresh()
		again.SetCookies(site, kept)
		if code, text, _ := enter(again, back); code != want {
			t.Errorf("a kept answer: %d, want %d: %s", code, want, text)
		}
	}
}
