package e2e_test

import (
	"crypto/rand"
	"encoding/json"
	"fmt"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/go-ldap/ldap/v3"
	"github.com/pquerna/otp/totp"

	"github.com/recto-edge/recto/embedded/porttest"
	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/browser"
	"github.com/recto-edge/recto/node/e2e/nodetest/child"
)

// run starts a program that the site talks to, until the test ends.
func run(t *testing.T, dir, stdin string, name string, args ...string) {
	t.Helper()
	cmd := exec.Command(name, args...)
	cmd.Dir, cmd.Stdin = dir, strings.NewReader(stdin)
	cmd.Stdout, cmd.Stderr = os.Stderr, os.Stderr
	if err := child.Start(cmd); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = cmd.Process.Kill(); _ = cmd.Wait() })
}

// askAgain has a directory or a provider asked at once about those who are signed in, by a change of its setting that lasts.
// A pause that ends at once may not be noticed, and the next question is minutes away then.
func askAgain(p *process, path, setting string) {
	p.t.Helper()
	p.ask(http.MethodPut, path, fmt.Sprintf(`{"readers":%q,%s`, rand.Text(), setting[1:]), http.StatusNoContent, nil)
}

const slapd = `include /etc/ldap/schema/core.schema
include /etc/ldap/schema/cosine.schema
include /etc/ldap/schema/inetorgperson.schema
modulepath /usr/lib/ldap
moduleload back_mdb
TLSCertificateFile %[1]s/cert.pem
TLSCertificateKeyFile %[1]s/key.pem
database mdb
suffix "dc=site,dc=example"
rootdn "cn=recto,dc=site,dc=example"
rootpw "a secret of the tests"
directory %[1]s/db
`

// house is an OpenLDAP with carla, who works in accounting, and dora, who works nowhere.
func house(p *process) (address, cert string, change func(dn string, attributes map[string][]string)) {
	t := p.t
	t.Helper()
	bin := testenv.Program(t, "/usr/sbin/slapd")
	dir := t.TempDir()
	out, err := exec.Command(testenv.Tool(t, "openssl"), "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes", "-days", "2", "-subj", "/CN=localhost",
		"-addext", "subjectAltName=DNS:localhost,IP:127.0.0.1", "-keyout", dir+"/key.pem", "-out", dir+"/cert.pem").CombinedOutput()
	if err != nil {
		t.Fatalf("make a certificate: %v %s", err, out)
	}
	if err := os.WriteFile(dir+"/slapd.conf", fmt.Appendf(nil, slapd, dir), 0o600); err != nil {
		t.Fatal(err)
	}
	if err := os.Mkdir(dir+"/db", 0o700); err != nil {
		t.Fatal(err)
	}
	at := porttest.Addr(t)
	run(t, dir, "", bin, "-f", dir+"/slapd.conf", "-h", "ldap://"+at, "-d", "0")
	pem, err := os.ReadFile(dir + "/cert.pem")
	if err != nil {
		t.Fatal(err)
	}
	change = func(dn string, attributes map[string][]string) {
		t.Helper()
		c, err := ldap.DialURL("ldap://" + at)
		if err != nil {
			t.Fatal(err)
		}
		defer c.Close()
		if err := c.Bind("cn=recto,dc=site,dc=example", "a secret of the tests"); err != nil {
			t.Fatal(err)
		}
		if attributes == nil {
			err = c.Del(ldap.NewDelRequest(dn, nil))
		} else {
			add := ldap.NewAddRequest(dn, nil)
			for name, values := range attributes {
				add.Attribute(name, values)
			}
			err = c.Add(add)
		}
		if err != nil {
			t.Fatalf("%s: %v", dn, err)
		}
	}
	p.until("the directory listens", func() bool {
		c, err := net.Dial("tcp", at)
		if err == nil {
			c.Close()
		}
		return err == nil
	})
	change("dc=site,dc=example", map[string][]string{"objectClass": {"dcObject", "organization"}, "dc": {"site"}, "o": {"Site"}})
	for _, name := range []string{"carla", "dora"} {
		change("uid="+name+",dc=site,dc=example", map[string][]string{
			"objectClass": {"inetOrgPerson"}, "uid": {name}, "cn": {name}, "sn": {name}, "mail": {name + "@site.example"}, "userPassword": {"a word of " + name},
		})
	}
	change("cn=Accounting,dc=site,dc=example", map[string][]string{"objectClass": {"groupOfNames"}, "cn": {"Accounting"}, "member": {"uid=carla,dc=site,dc=example"}})
	return "ldap://" + at, string(pem), change
}

// TestADirectoryLetsPeopleIn signs people in by the passwords that a real OpenLDAP has.
func TestADirectoryLetsPeopleIn(t *testing.T) {
	t.Parallel()
	p := newProcess(t)
	address, cert, change := house(p)
	p.start()
	p.ready()
	setting := map[string]any{
		"address": address, "user": "cn=recto,dc=site,dc=example", "password": "a secret of the tests", "base": "dc=site,dc=example", "reviewers": "it; accounting",
		"private": []string{"127.0.0.1"}, "trust": cert,
	}
	raw, err := json.Marshal(setting)
	if err != nil {
		t.Fatal(err)
	}
	p.ask(http.MethodPut, "/api/v1/ldap/house", string(raw), http.StatusNoContent, nil)
	var tried struct{ Trouble string }
	p.ask(http.MethodPost, "/api/v1/ldap/house/test", "", http.StatusOK, &tried)
	if tried.Trouble != "" {
		t.Fatal(tried.Trouble)
	}
	signIn := func(name, password string) int {
		t.Helper()
		body, err := json.Marshal(map[string]string{"name": name, "password": password})
		if err != nil {
			t.Fatal(err)
		}
		resp, err := p.http.Post("http://"+p.addr+"/api/v1/login", "application/json", strings.NewReader(string(body)))
		if err != nil {
			t.Fatal(err)
		}
		defer resp.Body.Close()
		return resp.StatusCode
	}
	for who, want := range map[[2]string]int{
		{"carla", "a word of carla"}:              http.StatusOK,
		{"Carla@site.example", "a word of carla"}: http.StatusOK, // the same person
		{"carla", "a word of dora"}:               http.StatusUnauthorized,
		{"carla", ""}:                             http.StatusUnauthorized, // a directory takes it for nobody at all
		{"dora", "a word of dora"}:                http.StatusUnauthorized, // in no group with a role
		{"*", "a word of carla"}:                  http.StatusUnauthorized,
		{"carla)(uid=*", "a word of carla"}:       http.StatusUnauthorized,
	} {
		if got := signIn(who[0], who[1]); got != want {
			t.Errorf("%v: %d, want %d", who, got, want)
		}
	}
	var users []struct{ Name, Role, From string }
	p.ask(http.MethodGet, "/api/v1/users", "", http.StatusOK, &users)
	if len(users) != 1 || users[0].Name != "carla" || users[0].Role != "reviewer" || users[0].From != "ldap:house" {
		t.Errorf("%+v", users)
	}
	p.ask(http.MethodPut, "/api/v1/users/carla", `{"role":"admin"}`, http.StatusConflict, nil)

	change("uid=carla,dc=site,dc=example", nil)
	askAgain(p, "/api/v1/ldap/house", string(raw))
	p.until("who left is out", func() bool {
		p.ask(http.MethodGet, "/api/v1/users", "", http.StatusOK, &users)
		return len(users) == 0
	})
}

// TestAProviderLetsPeopleIn signs somebody in on the page of a real OpenID provider, in a real browser, and expels them when
// the provider knows them no more.
func TestAProviderLetsPeopleIn(t *testing.T) {
	t.Parallel()
	lib, err := filepath.Abs("../../.cache/oidc")
	if err != nil {
		t.Fatal(err)
	}
	_, err = os.Stat(lib)
	testenv.Require(t, "an OpenID provider", err)
	script, err := os.ReadFile("testdata/provider.mjs")
	if err != nil {
		t.Fatal(err)
	}
	b := openTab(t, patience)
	p := newProcess(t)
	p.start()
	p.ready()
	people := filepath.Join(t.TempDir(), "people.json")
	known := func(text string) {
		t.Helper()
		if err := os.WriteFile(people, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	known(`{"carla": ["accounting", "staff"]}`)
	at := porttest.Port(t)
	run(t, lib, string(script), testenv.Program(t, "node"), "--input-type=module", "-", fmt.Sprint(at), people, "http://"+p.addr+"/login/back")
	issuer := fmt.Sprintf("http://127.0.0.1:%d", at)
	setting := `{"address":"` + issuer + `","client":"recto","client_secret":"a secret of the tests","operators":"accounting","private":["127.0.0.1"]}`
	p.ask(http.MethodPut, "/api/v1/oidc/house", setting, http.StatusNoContent, nil)
	p.until("the provider answers", func() bool {
		var tried struct{ Trouble string }
		p.ask(http.MethodPost, "/api/v1/oidc/house/test", "", http.StatusOK, &tried)
		return tried.Trouble == ""
	})

	b.signUp(p, "http://"+p.addr)
	b.do("leave for the provider", browser.Navigate("http://"+p.addr+"/account"), chromedp.Click(chromedp.CSS(`form[action="/logout"] button`)), chromedp.WaitReady(chromedp.CSS(`[href^="/login/with/house"]`)))
	b.shot("sign-on")
	b.do("sign in there", chromedp.Click(chromedp.CSS(`[href^="/login/with/house"]`)), chromedp.WaitReady(chromedp.CSS(`[name=login]`)),
		chromedp.SendKeys(chromedp.CSS(`[name=login]`), "carla"), chromedp.SendKeys(chromedp.CSS(`[name=password]`), "any\r"), chromedp.WaitReady(chromedp.CSS(`[name=prompt][value=consent]`)))
	b.do("agree, and be back", chromedp.Click(chromedp.CSS(`button[type=submit], [type=submit]`)), chromedp.WaitReady(chromedp.CSS(`body[data-events]`)))
	// The provider's page and Recto's ran in two processes of Chromium; its first tab may answer nothing after that.
	ctx, closeTab := chromedp.NewContext(b.ctx)
	defer closeTab()
	b = &tab{t, ctx}
	b.do("another tab is signed in, too", chromedp.EmulateViewport(1440, 900), browser.Navigate("http://"+p.addr), chromedp.WaitReady(chromedp.CSS(`body[data-events]`)))
	b.shot("signed-on")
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
	known(`{}`)
	askAgain(p, "/api/v1/oidc/house", setting)
	p.until("who left is out", func() bool { return !in() })
	b.do("a page asks for a new sign-in", browser.Navigate("http://"+p.addr+"/documents"), chromedp.WaitReady(chromedp.CSS(`form[action="/login"]`)))
}

// TestTwoSteps switches the second factor on as a person does, and signs in with it.
func TestTwoSteps(t *testing.T) {
	t.Parallel()
	b := openTab(t, patience)
	p := newProcess(t)
	p.start()
	p.ready()
	at := "http://" + p.addr
	b.signUp(p, at)
	code := func(key string) string {
		t.Helper()
		c, err := totp.GenerateCode(key, time.Now())
		if err != nil {
			t.Fatal(err)
		}
		return c
	}
	b.do("set it up", browser.Navigate(at+"/account"), chromedp.Click(chromedp.CSS(`form[action="/account/second"] button`)), chromedp.WaitReady(chromedp.CSS(`#second [name=key]`)))
	p.until("the page is there with its picture", func() bool { return eval[bool](b, `document.readyState == 'complete'`) })
	if !eval[bool](b, `document.querySelector('#second img').naturalWidth > 200`) {
		t.Error("there is no picture to scan")
	}
	b.shot("second")
	key := eval[string](b, `document.querySelector('#second [name=key]').value`)
	b.do("prove it", chromedp.SendKeys(chromedp.CSS(`#second [name=code]`), code(key)+"\r"), chromedp.WaitReady(chromedp.CSS(`form[action="/account/second/off"]`)))
	b.do("sign in again", chromedp.Click(chromedp.CSS(`form[action="/logout"] button`)), chromedp.SendKeys(chromedp.CSS(`[name=name]`), "anna"), chromedp.SendKeys(chromedp.CSS(`[name=password]`), "correct horse battery\r"),
		chromedp.WaitReady(chromedp.CSS(`[name=half]`)))
	b.shot("code")
	p.until("the next code is near", func() bool { return time.Now().Unix()%30 < 25 }) // so that it still is when it arrives
	later, err := totp.GenerateCode(key, time.Now().Add(30*time.Second))               // the one before was used, and clocks may differ
	if err != nil {
		t.Fatal(err)
	}
	b.do("with the code", chromedp.SendKeys(chromedp.CSS(`[name=code]`), later+"\r"), chromedp.WaitReady(chromedp.CSS(`body[data-events]`)))
	var log struct{ Deeds []doc.AuditEvent }
	p.ask(http.MethodGet, "/api/v1/audit?action=session&limit=2", "", http.StatusOK, &log)
	if len(log.Deeds) != 2 || log.Deeds[0].Action != "session.open" || log.Deeds[1].Action != "session.begin" || log.Deeds[1].About != "anna" {
		t.Errorf("the password alone is no sign-in: %+v", log.Deeds)
	}
	p.ask(http.MethodDelete, "/api/v1/users/anna/second-factor", "", http.StatusNoContent, nil)
}
