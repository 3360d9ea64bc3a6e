package e2e_test

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/embedded/porttest"
	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/e2e/nodetest/browser"
	"github.com/recto-edge/recto/node/e2e/nodetest/deadline"
)

// realm is a site as its admins would describe it to Keycloak: carla works in accounting, and groups are sent as Keycloak does it
// unless told otherwise, with a slash. She may have no token with which Keycloak could be asked about her for ever.
const realm = `{"realm":"site","enabled":true,"groups":[{"name":"accounting"}],
	"users":[{"username":"carla","enabled":true,"email":"carla@site.example","emailVerified":true,"firstName":"Carla","lastName":"Meier","groups":["/accounting"],"credentials":[{"type":"password","value":"a word of carla"}]}],
	"clients":[{"clientId":"recto","secret":"a secret of the tests","redirectUris":["%s/login/back"],"protocolMappers":[
		{"name":"groups","protocol":"openid-connect","protocolMapper":"oidc-group-membership-mapper","config":{"claim.name":"groups","full.path":"true","id.token.claim":"true"}}]}]}`

// keycloak is a real one.
type keycloak struct {
	*process
	at string
}

// startKeycloak starts the one that RECTO_KEYCLOAK names.
func startKeycloak(p *process) keycloak {
	p.t.Helper()
	dir := os.Getenv("RECTO_KEYCLOAK")
	if dir == "" {
		p.t.Skip("soak test: make soak NAME=keycloak")
	}
	k := keycloak{p, fmt.Sprintf("http://127.0.0.1:%d", porttest.Port(p.t))}
	at, err := url.Parse(k.at)
	if err != nil {
		p.t.Fatal(err)
	}
	p.t.Setenv("KC_BOOTSTRAP_ADMIN_USERNAME", "admin")
	p.t.Setenv("KC_BOOTSTRAP_ADMIN_PASSWORD", "admin")
	run(p.t, dir, "", testenv.Program(p.t, "java"), "-Xmx400m", "-Dkc.home.dir="+dir, "-Djava.util.logging.manager=org.jboss.logmanager.LogManager", "-Dpicocli.disable.closures=true",
		"-cp", dir+"/lib/quarkus-run.jar", "io.quarkus.bootstrap.runner.QuarkusEntryPoint", "start", "--optimized", "--cache=local", "--log-level=error",
		"--http-enabled=true", "--http-host=127.0.0.1", "--http-port="+at.Port(), "--hostname-strict=false")
	for late := time.Now().Add(deadline.Journey); ; <-time.After(time.Second) {
		res, err := http.Get(k.at + "/realms/master")
		if err == nil {
			res.Body.Close()
			return k
		}
		if time.Now().After(late) {
			p.t.Fatal(err)
		}
	}
}

// admin does what an admin of Keycloak does in its console.
func (k keycloak) admin(method, path string, body, answer any) {
	k.t.Helper()
	res, err := http.PostForm(k.at+"/realms/master/protocol/openid-connect/token", url.Values{"client_id": {"admin-cli"}, "grant_type": {"password"}, "username": {"admin"}, "password": {"admin"}})
	if err != nil {
		k.t.Fatal(err)
	}
	defer res.Body.Close()
	var token struct {
		Access string `json:"access_token"`
	}
	if err := json.NewDecoder(res.Body).Decode(&token); err != nil {
		k.t.Fatal(err)
	}
	raw, ok := body.(string)
	if !ok {
		text, err := json.Marshal(body)
		if err != nil {
			k.t.Fatal(err)
		}
		raw = string(text)
	}
	req, err := http.NewRequestWithContext(k.t.Context(), method, k.at+"/admin/realms"+path, strings.NewReader(raw))
	if err != nil {
		k.t.Fatal(err)
	}
	req.Header.Set("Authorization", "Bearer "+token.Access)
	req.Header.Set("Content-Type", "application/json")
	done, err := http.DefaultClient.Do(req)
	if err != nil {
		k.t.Fatal(err)
	}
	defer done.Body.Close()
	text, err := io.ReadAll(done.Body)
	if err != nil || done.StatusCode > 299 {
		k.t.Fatalf("%s %s: %d %s %v", method, path, done.StatusCode, text, err)
	}
	if answer != nil {
		if err := json.Unmarshal(text, answer); err != nil {
			k.t.Fatal(err)
		}
	}
}

// TestKeycloakLetsPeopleIn signs somebody in on the page of a real Keycloak, also after its keys were turned over, and expels
// them once they are disabled there.
func TestKeycloakLetsPeopleIn(t *testing.T) {
	p := newProcess(t)
	k := startKeycloak(p)
	b := openTab(t, patience)
	p.start()
	p.ready()
	site := "http://" + p.addr
	k.admin(http.MethodPost, "", fmt.Sprintf(realm, site), nil)
	b.signUp(p, site)
	var setting string
	set := func(secret string) {
		t.Helper()
		setting = `{"address":"` + k.at + `/realms/site","client":"recto","client_secret":"` + secret + `","operators":"accounting","private":["127.0.0.1"]}`
		p.ask(http.MethodPut, "/api/v1/oidc/house", setting, http.StatusNoContent, nil)
	}
	leave := func() {
		t.Helper()
		b.do("sign out", browser.Navigate(site+"/account"), chromedp.Click(chromedp.CSS(`form[action="/logout"] button`)), chromedp.WaitReady(chromedp.CSS(`[href^="/login/with/house"]`)))
	}

	set("a wrong one")
	leave()
	b.do("sign in there", chromedp.Click(chromedp.CSS(`[href^="/login/with/house"]`)), chromedp.WaitReady(chromedp.CSS(`[name=username]`)),
		chromedp.SendKeys(chromedp.CSS(`[name=username]`), "carla"), chromedp.SendKeys(chromedp.CSS(`[name=password]`), "a word of carla\r"))
	p.until("the page says what an admin has to do", func() bool {
		says, err := chromedp.Run(b.ctx, chromedp.Evaluate[bool](`!!document.body?.innerText.includes('client ID and secret')`))
		return err == nil && says // a page that is being left answers with an error
	})

	set("a secret of the tests")
	enter := func() {
		t.Helper()
		b.do("Keycloak knows the browser", browser.Navigate(site+"/login"), chromedp.Click(chromedp.CSS(`[href^="/login/with/house"]`)), chromedp.WaitReady(chromedp.CSS(`body[data-events]`)))
	}
	enter()
	var users []struct{ Name, Role, From string }
	in := func() bool {
		p.ask(http.MethodGet, "/api/v1/users", "", http.StatusOK, &users)
		for _, u := range users {
			if u.Name == "carla" && u.Role == "operator" && u.From == "oidc:house" {
				return true
			}
		}
		return false
	}
	if !in() {
		t.Errorf("%+v", users)
	}

	leave()
	var realmOf struct{ ID string }
	k.admin(http.MethodGet, "/site", nil, &realmOf)
	k.admin(http.MethodPost, "/site/components", map[string]any{
		"name": "new keys", "providerId": "rsa-generated", "providerType": "org.keycloak.keys.KeyProvider", "parentId": realmOf.ID, "config": map[string][]string{"priority": {"500"}},
	}, nil)
	enter() // signed with the new one

	askAgain(p, "/api/v1/oidc/house", setting)
	p.until("Keycloak was asked", func() bool {
		var list []struct{ Kind, State string }
		p.ask(http.MethodGet, "/api/v1/connections", "", http.StatusOK, &list)
		return len(list) == 1 && list[0].State == "ok"
	})
	if !in() {
		t.Error("somebody whom Keycloak knows is out")
	}
	var known []struct{ ID string }
	k.admin(http.MethodGet, "/site/users?username=carla", nil, &known)
	k.admin(http.MethodPut, "/site/users/"+known[0].ID, map[string]any{"enabled": false}, nil)
	askAgain(p, "/api/v1/oidc/house", setting)
	p.until("who was disabled is out", func() bool { return !in() })
	b.do("a page asks for a new sign-in", browser.Navigate(site+"/documents"), chromedp.WaitReady(chromedp.CSS(`form[action="/login"]`)))
}
