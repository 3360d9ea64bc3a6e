package directory

import (
	"log/slog"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/setting/settingtest"
)

func TestSignInsDoNotRepeatARefusedServicePassword(t *testing.T) {
	t.Parallel()
	d, state := startOpenLDAP(t), settingtest.New()
	people := auth.New(auth.Config{Cost: auth.Cost{MemoryKiB: 64, Passes: 1, Threads: 1}}, state)
	site := connect.Site{State: state, Deliver: connect.Intake{Auth: people}, Logger: slog.New(slog.DiscardHandler)}
	registerPasswordSignIn(site, func() map[string]Directory { return map[string]Directory{"site": d} })
	signIn := func(password string) error {
		_, err := people.Login(t.Context(), "carla", password, "192.0.2.1")
		return err
	}
	if err := signIn("typo"); doc.CodeOf(err) != doc.Unauthorized {
		t.Errorf("with the user's wrong password: %v", err)
	}
	if err := signIn("secret"); err != nil {
		t.Fatalf("a user's wrong password blocks the directory: %v", err)
	}
	for _, d.Password = range []string{"wrong", "secret"} { // the second would succeed if it reached the server
		if err := signIn("secret"); doc.CodeOf(err) != doc.Unavailable || strings.Count(err.Error(), "rejects the service account") != 1 {
			t.Errorf("with the service password %q: %v", d.Password, err)
		}
	}
	if err := state.Put(t.Context(), kindName, "site", []byte(`{"saved":{"at":"2026-12-01T08:00:00Z"}}`), 0); err != nil {
		t.Fatal(err)
	}
	if err := signIn("secret"); err != nil {
		t.Errorf("after the settings were saved: %v", err)
	}
}
