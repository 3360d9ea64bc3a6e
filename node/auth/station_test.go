package auth

import (
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

func TestStation_SignsInWithWhatAPanelCanType(t *testing.T) {
	t.Parallel()
	a, _, _ := setup(t)
	open := func(name string, role Role, from ...string) (login, password, key string) {
		t.Helper()
		k, _, err := a.CreateKey(t.Context(), "user:anna", name, role, time.Time{})
		if err != nil {
			t.Fatal(err)
		}
		login, password, err = a.IssueStationLogin(t.Context(), k.ID, from)
		if (err == nil) != (role == Station) {
			t.Fatalf("%s: %v", role, err)
		}
		return login, password, k.ID
	}
	open("a person", Admin)
	login, password, key := open("Empfang für Gäste, 2. Stock", Station)
	again, other, _ := open("Empfang für Gäste, 2. Stock", Station)
	if login != "empfangfurgaste2stoc" || again != login+"2" || len(password) != 10 || password == other {
		t.Errorf("%q and %q with %q", login, again, password)
	}
	for _, typed := range []string{password, strings.ToUpper(password), strings.ReplaceAll(strings.ReplaceAll(password, "0", "o"), "1", "l"), password[:5] + "-" + password[5:]} {
		if p, err := a.CheckStation(t.Context(), strings.ToUpper(login)+"@recto", typed, "10.0.0.7"); err != nil || p.ID != key || p.Role != Station {
			t.Errorf("typed as %q: %+v %v", typed, p, err)
		}
	}
	for _, wrong := range [][2]string{{login, other}, {"nobody", password}, {login, ""}, {"", ""}} {
		_, err := a.CheckStation(t.Context(), wrong[0], wrong[1], "10.0.0.8")
		wantCode(t, "wrong sign-in", err, doc.Unauthorized)
	}
	_, renewed, err := a.IssueStationLogin(t.Context(), key, nil)
	if err != nil {
		t.Fatal(err)
	}
	_, err = a.CheckStation(t.Context(), login, password, "10.0.0.7")
	wantCode(t, "the old password", err, doc.Unauthorized)
	if err := a.DeleteKey(t.Context(), key); err != nil {
		t.Fatal(err)
	}
	_, err = a.CheckStation(t.Context(), login, renewed, "10.0.0.7")
	wantCode(t, "a station that was removed", err, doc.Unauthorized)
}

func TestStation_AddressesAreOfTheSite(t *testing.T) {
	t.Parallel()
	a, _, _ := setup(t)
	k, _, err := a.CreateKey(t.Context(), "user:anna", "old copier", Station, time.Time{})
	if err != nil {
		t.Fatal(err)
	}
	for _, from := range []string{"0.0.0.0/0", "8.8.8.8", "copier", "10.0.0.0/4"} {
		_, _, err := a.IssueStationLogin(t.Context(), k.ID, []string{from})
		wantCode(t, from, err, doc.Invalid)
	}
	if _, _, err := a.IssueStationLogin(t.Context(), k.ID, []string{"10.0.0.7", "192.168.4.0/24"}); err != nil {
		t.Fatal(err)
	}
	for addr, want := range map[string]bool{"10.0.0.7": true, "::ffff:10.0.0.7": true, "192.168.4.200": true, "10.0.0.8": false, "": false} {
		if _, got := a.StationByIP(addr); got != want {
			t.Errorf("%q delivers without a password: %v", addr, got)
		}
	}
}

// Many stations of one address sign in at the same moment, and somebody guesses.
func TestStation_ManyAreNoGuesses(t *testing.T) {
	t.Parallel()
	a, _, _ := setup(t)
	var all sync.WaitGroup
	for range 50 {
		all.Go(func() {
			k, _, err := a.CreateKey(t.Context(), "user:anna", "copier", Station, time.Time{})
			if err != nil {
				t.Error(err)
				return
			}
			login, password, err := a.IssueStationLogin(t.Context(), k.ID, nil)
			if err != nil {
				t.Error(err)
				return
			}
			if _, err := a.CheckStation(t.Context(), login, password, "10.0.0.1"); err != nil {
				t.Errorf("%s: %v", login, err)
			}
		})
	}
	all.Wait()
	var err error
	for range 30 {
		_, err = a.CheckStation(t.Context(), "copier", "0000000000", "10.0.0.1")
	}
	if doc.DetailOf(err) != DetailThrottled {
		t.Errorf("guesses go on: %v", err)
	}
}
