package users_test

import (
	"context"
	"encoding/json"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/core"
	"github.com/recto-edge/recto/node/api/openapi/openapitest"
	"github.com/recto-edge/recto/node/api/users"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/auth/passkey"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/setting/settingtest"
)

// types are those of a site that has contracts.
type types struct{}

var contract = doc.Type{Name: "contract", Title: "Contract"}

func (types) List(context.Context) ([]doc.Type, error) { return []doc.Type{contract}, nil }

func (types) Get(_ context.Context, name string) (doc.Type, error) {
	if name != contract.Name {
		return doc.Type{}, doc.Errorf(doc.NotFound, "there is no document type %q", name)
	}
	return contract, nil
}

func (types) Put(context.Context, doc.Type, string) error { return nil }

func (types) Delete(context.Context, string, string) error { return nil }

// site is the API over users and keys alone, asked by an admin's program.
type site struct {
	t         *testing.T
	url, key  string
	auth      *auth.Auth
	localhost bool // the name under which the site is seen; else its IP address
}

func open(t *testing.T) *site {
	t.Helper()
	state := settingtest.New()
	a := auth.New(auth.Config{Cost: auth.Cost{MemoryKiB: 64, Passes: 1, Threads: 1}}, state)
	a.SetSecretStore(settingtest.New())
	srv, err := core.NewServer(api.Config{Addr: "127.0.0.1:0"}, a, api.Ports{
		Types: types{}, More: users.Routes(users.Site{Auth: a, Types: types{}.List, Sources: func() []string { return []string{"folder:/srv/in"} }, Passkeys: passkey.Keys{Auth: a, Store: state}}),
	})
	if err != nil {
		t.Fatal(err)
	}
	openapitest.ValidateResponses(t, srv)
	if err := srv.Listen(); err != nil {
		t.Fatal(err)
	}
	served := make(chan error, 1)
	go func() { served <- srv.Serve() }()
	t.Cleanup(func() {
		ctx, cancel := context.WithTimeout(context.Background(), 10*time.Second)
		defer cancel()
		if err := srv.Shutdown(ctx); err != nil {
			t.Error(err)
		}
		if err := <-served; err != nil {
			t.Error(err)
		}
	})
	for name, role := range map[string]auth.Role{"anna": auth.Admin, "carla": auth.Reviewer} {
		if _, err := a.CreateUser(t.Context(), name, "correct horse battery", role); err != nil {
			t.Fatal(err)
		}
	}
	_, key, err := a.CreateKey(t.Context(), "user:anna", "test", auth.Admin, time.Time{})
	if err != nil {
		t.Fatal(err)
	}
	return &site{t: t, url: srv.URL(), key: key, auth: a}
}

func (s *site) ask(method, path, body string, want int) string {
	s.t.Helper()
	req, err := http.NewRequestWithContext(s.t.Context(), method, s.url+path, strings.NewReader(body))
	if err != nil {
		s.t.Fatal(err)
	}
	req.Header.Set("Authorization", "Bearer "+s.key)
	req.Header.Set("Content-Type", "application/json")
	if strings.HasPrefix(body, "type=") || strings.HasPrefix(body, "second=") {
		req.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	}
	if s.localhost {
		req.Host = "localhost:" + req.URL.Port()
	}
	client := http.Client{Timeout: 10 * time.Second, CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}
	res, err := client.Do(req)
	if err != nil {
		s.t.Fatal(err)
	}
	defer res.Body.Close()
	text, err := io.ReadAll(res.Body)
	if err != nil || res.StatusCode != want {
		s.t.Errorf("%s %s: %d, want %d: %s, %v", method, path, res.StatusCode, want, text, err)
	}
	return string(text)
}

func TestVisibleDocuments(t *testing.T) {
	t.Parallel()
	s := open(t)
	s.ask("PUT", "/api/v1/users/carla/scope", `{"types":["kontrakt"]}`, http.StatusBadRequest)
	s.ask("PUT", "/api/v1/users/carla/scope", `{"types":["contract"]}`, http.StatusNoContent)
	if text := s.ask("GET", "/api/v1/users", "", http.StatusOK); !strings.Contains(text, `"sees":{"types":["contract"]}`) {
		t.Error(text)
	}
	if page := s.ask("GET", "/people/carla/sees", "", http.StatusOK); !strings.Contains(page, `value="contract" checked`) || !strings.Contains(page, `value="folder:/srv/in"`) {
		t.Error(page)
	}
	s.ask("POST", "/people/carla/sees", "type=&source=folder%3A%2Fsrv%2Fin", http.StatusSeeOther)
	if sees := s.auth.AccessScope(auth.Principal{Kind: auth.ByPassword, ID: "carla", Role: auth.Reviewer}); sees.Allows("contract", "") || !sees.Allows("", "folder:/srv/in") {
		t.Errorf("carla sees %+v", sees)
	}
	made := s.ask("POST", "/api/v1/api-keys", `{"name":"payroll","role":"reader","sees":{"types":["contract"]}}`, http.StatusCreated)
	var key struct{ Key auth.Key }
	if err := json.Unmarshal([]byte(made), &key); err != nil || key.Key.Sees == nil {
		t.Fatalf("%s, %v", made, err)
	}
	s.ask("GET", "/keys/"+key.Key.ID+"/sees", "", http.StatusOK)
	s.ask("PUT", "/api/v1/api-keys/"+key.Key.ID+"/scope", `{}`, http.StatusNoContent)
	if s.auth.AccessScope(auth.Principal{Kind: auth.ByKey, ID: key.Key.ID, Role: auth.Reader}).IsRestricted() {
		t.Error("the key is still limited")
	}
	s.ask("POST", "/api/v1/api-keys", `{"name":"boss","role":"admin","sees":{"types":["contract"]}}`, http.StatusBadRequest)
	if keys, err := s.auth.ListKeys(); err != nil || len(keys) != 2 {
		t.Errorf("a key that was refused is there: %+v, %v", keys, err)
	}
}

func TestFactors(t *testing.T) {
	t.Parallel()
	s := open(t)
	s.ask("POST", "/people/second", "second=all", http.StatusSeeOther)
	if page := s.ask("GET", "/people?saved=second", "", http.StatusOK); !strings.Contains(page, "is now required for all users") {
		t.Errorf("the page does not confirm the policy: %s", page)
	}
	if text := s.ask("GET", "/api/v1/second-factor", "", http.StatusOK); !strings.Contains(text, `"all"`) {
		t.Error(text)
	}
	s.ask("PUT", "/api/v1/second-factor", `{"required":"everybody"}`, http.StatusBadRequest)
	if text := s.ask("GET", "/api/v1/login/passkey", "", http.StatusBadRequest); !strings.Contains(text, "IP address") {
		t.Error(text)
	}
	s.localhost = true
	var offer passkey.Offer
	if err := json.Unmarshal([]byte(s.ask("GET", "/api/v1/login/passkey", "", http.StatusOK)), &offer); err != nil || !strings.Contains(offer.Options, `"userVerification":"required"`) {
		t.Errorf("%+v, %v", offer, err)
	}
	answer, err := json.Marshal(users.PasskeyAnswer{Ticket: offer.Ticket, Answer: "{}"})
	if err != nil {
		t.Fatal(err)
	}
	s.ask("POST", "/api/v1/login/passkey", string(answer), http.StatusUnauthorized)
}
