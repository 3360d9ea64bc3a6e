package webhook

import (
	"log/slog"
	"testing"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/migrate"
	"github.com/recto-edge/recto/node/store/setting/settingtest"
)

// What an earlier version stored is understood whole: who is told, how far that is, and the secrets.
func TestStoredByEarlierVersions(t *testing.T) {
	t.Parallel()
	const secret = "AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8="
	s := settingtest.New()
	s.Seed("webhook", "erp", []byte(`{"name":"erp","url":"http://10.0.0.5/recto?token=abc","states":["done"],"types":["invoice"],"private":["10.0.0.5"],"secrets":[{"key":"`+secret+`","until":"0001-01-01T00:00:00Z"}],`+
		`"made":"2026-12-19T10:00:00Z","by":"user:ada","from":{"Log":"first","Seq":7},"again":{"at":"0001-01-01T00:00:00Z"}}`))
	s.Seed("webhook-progress", "erp", []byte(`{"of":"2026-12-19T10:00:00Z","at":{"Log":"first","Seq":9},"since":"0001-01-01T00:00:00Z","seen":"2026-12-19T11:00:00Z","replay":"0001-01-01T00:00:00Z",`+
		`"waiting":[{"document":"`+string(idOf(1))+`","seq":9,"tries":2,"made":"2026-12-19T11:00:00Z","since":"2026-12-19T11:00:01Z","next":"2026-12-19T11:02:00Z"}],"refused":["`+string(idOf(1))+`"],`+
		`"trouble":"the receiver answers 500 Internal Server Error","taken_at":"2026-12-19T10:30:00Z","given_up":0,"off":""}`))
	if err := migrate.Settings(t.Context(), s, settingtest.NoCipher{}, 0); err != nil {
		t.Fatal(err)
	}
	h := New(connect.Site{State: s, Log: &log{id: "first"}, Logger: slog.New(slog.DiscardHandler)}, nil)
	list, err := h.List(t.Context())
	if err != nil || len(list) != 1 {
		t.Fatalf("%+v, %v", list, err)
	}
	w := list[0]
	if stored, _, err := h.settings().Load("erp"); err != nil || stored.URL != "http://10.0.0.5/recto?token=abc" {
		t.Errorf("the stored URL is %q, %v", stored.URL, err)
	}
	if w.URL != "http://10.0.0.5/recto?token=REDACTED" || len(w.States) != 1 || len(w.Types) != 1 || w.OnlySure || w.Waiting != 1 || w.TakenAt == nil || w.Trouble == "" {
		t.Errorf("%+v", w)
	}
	set, _, err := h.settings().Load("erp")
	if err != nil || set.Secrets[0].encoded() != "whsec_"+secret || set.From.Seq != 7 {
		t.Errorf("%+v, %v", set, err)
	}
	c := h.Statuses(t.Context())[0]
	if c.State != doc.ConnectionTrouble || c.At != "http://10.0.0.5" || c.Cause.Error() != w.Trouble || c.Waits.Count != 1 || c.Since.Format("15:04:05") != "11:00:01" {
		t.Errorf("%+v", c)
	}
}

// The status of a webhook whose settings cannot be decoded advises to remove it, so removal must work.
func TestRemove_UnreadableSettings(t *testing.T) {
	t.Parallel()
	s := settingtest.New()
	s.Seed(settingKind, "erp", []byte("encrypted with another key"))
	s.Seed(progressKind, "erp", []byte("{}"))
	h := New(connect.Site{State: s}, nil)
	if err := h.Pause(t.Context(), "erp", true); doc.CodeOf(err) != doc.Unavailable {
		t.Errorf("Pause returns %v, want Unavailable", err)
	}
	if err := h.Remove(t.Context(), "erp"); err != nil || len(s.List(settingKind))+len(s.List(progressKind)) > 0 {
		t.Errorf("Remove returns %v, and leaves %v and %v", err, s.List(settingKind), s.List(progressKind))
	}
}
