package mailbox

import (
	"encoding/json"
	"encoding/pem"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/emersion/go-imap/v2"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/migrate"
	"github.com/recto-edge/recto/node/store/setting/settingtest"
)

// fixture is a mailbox connection whose stored state outlives its runs.
type fixture struct {
	t      *testing.T
	intake *door
	state  *settingtest.Memory
	saved  time.Time // when the setting was last edited; zero: never
}

func newFixture(t *testing.T) *fixture {
	return &fixture{t: t, intake: &door{names: map[[32]byte]string{}}, state: settingtest.New()}
}

// runUntil runs the connection until done reports true for its error text. Each run retries the
// failed messages at once.
func (f *fixture) runUntil(m Mailbox, what string, done func(problem string) bool) {
	f.t.Helper()
	c := runSaved(f.t, f.intake, f.state, m, f.saved)
	defer c.Stop()
	(&server{t: f.t}).until(what, func() bool {
		now := c.Statuses(f.t.Context())
		if len(now) == 1 && now[0].State == doc.ConnectionTrouble {
			return done(now[0].Cause.Error())
		}
		return done("")
	})
}

func (f *fixture) imported() int { return len(f.intake.all()) }

func (f *fixture) stored() importState {
	var progress struct{ Note importState }
	if raw, _, ok := f.state.Get("mailbox-progress", "in"); ok {
		if err := json.Unmarshal(raw, &progress); err != nil {
			f.t.Fatal(err)
		}
	}
	return progress.Note
}

func graphID(n int) string { return fmt.Sprintf("AAkALg/%d+x=", n) }

func (s *microsoft) with(change func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	change()
}

func TestGraph_UnfetchableMessageIsNamedAndRetried(t *testing.T) {
	t.Parallel()
	s, f := newMicrosoft(t), newFixture(t)
	for n := range 5 {
		s.put("inbox", n)
	}
	s.with(func() { s.messages[graphID(0)].opaque, s.messages[graphID(1)].opaque = true, true })
	f.runUntil(s.setting(), "the others are imported and both are named", func(problem string) bool {
		return f.imported() == 3 && strings.Contains(problem, "a@b.example, Rechnung 0/Ä (500 ErrorMimeContentConversionFailed") && strings.Contains(problem, "Rechnung 1/Ä")
	})
	f.runUntil(s.setting(), "both are flagged", func(string) bool {
		failed := f.stored().Failed
		return len(failed) == 2 && failed[0].Flagged && failed[1].Flagged
	})
	s.with(func() {
		if m := s.messages[graphID(0)]; m.flag != "flagged" || m.read || slices.Contains(m.categories, importedCategory) {
			t.Errorf("the failed message is flag=%q read=%v categories=%q; want only the flag", m.flag, m.read, m.categories)
		}
		s.messages[graphID(0)].opaque = false
		s.changed(graphID(1))
		s.messages[graphID(1)].folder = "AQMkAD="
	})
	f.runUntil(s.setting(), "one is imported and the moved one is dropped", func(problem string) bool {
		return f.imported() == 4 && problem == ""
	})
}

func TestGraph_OutageIsNotBlamedOnMessages(t *testing.T) {
	t.Parallel()
	s, f := newMicrosoft(t), newFixture(t)
	const count = maxRoundFailures + 2
	for n := range count {
		s.put("inbox", n)
	}
	s.with(func() { s.failsAfterListing = true })
	f.runUntil(s.setting(), "the outage is reported", func(problem string) bool { return strings.Contains(problem, "the mail server responded") })
	if failed := f.stored().Failed; len(failed) > 0 {
		t.Errorf("the outage was blamed on %+v", failed)
	}

	s.with(func() { // listing works again, downloading does not
		s.failsAfterListing, s.down = false, false
		for _, m := range s.messages {
			m.opaque = true
		}
	})
	for attempts := 1; attempts <= flagAfter; attempts++ {
		f.runUntil(s.setting(), "the server is suspected", func(problem string) bool {
			return strings.Contains(problem, "fails on every message") && f.stored().Failed[0].Attempts >= attempts
		})
	}
	s.with(func() {
		for id, m := range s.messages {
			if m.opaque = false; m.flag != "" {
				t.Errorf("%s was flagged during an outage", id)
			}
		}
	})
	f.runUntil(s.setting(), "everything is imported", func(problem string) bool { return f.imported() == count && problem == "" })
}

// putUnreadableMessage adds a message whose file is unreadable, and two good messages. It returns that file.
func (s *server) putUnreadableMessage() string {
	c := s.client()
	s.put(c, letter(0, 10))
	s.count(c, "INBOX", imap.FlagSeen) // moves the file to cur
	files, err := filepath.Glob(s.dir + "/mail/anna/cur/*")
	if err != nil || len(files) != 1 {
		s.t.Fatalf("message files: %v, %v", files, err)
	}
	if err := os.Chmod(files[0], 0); err != nil {
		s.t.Fatal(err)
	}
	s.put(c, letter(1, 10))
	s.put(c, letter(2, 10))
	return files[0]
}

// Dovecot drops the connection when it cannot read a message's file.
func TestIMAP_UnfetchableMessageIsNamedAndRetried(t *testing.T) {
	t.Parallel()
	s, f := newServer(t), newFixture(t)
	file := s.putUnreadableMessage()
	f.runUntil(s.setting(), "the others are imported and the first is named", func(problem string) bool {
		return f.imported() == 2 && strings.Contains(problem, "UID 1 (")
	})
	files, err := filepath.Glob(strings.Split(file, ":2,")[0] + "*")
	if err == nil {
		err = os.Chmod(files[0], 0o600)
	}
	if err != nil {
		t.Fatal(err)
	}
	f.runUntil(s.setting(), "the first is imported", func(problem string) bool { return f.imported() == 3 && problem == "" })
}

// twinMailboxes creates an inbox with three messages for anna and one with four for ben. Both have the same UIDVALIDITY.
func twinMailboxes(t *testing.T) (anna, ben Mailbox) {
	t.Helper()
	s := newServer(t)
	anna, ben = s.setting(), s.setting()
	ben.User = "ben"
	for i, m := range []Mailbox{anna, ben} {
		dir := filepath.Join(s.dir, "mail", m.User)
		for _, sub := range []string{"", "cur", "new", "tmp"} {
			if err := errors.Join(os.Mkdir(filepath.Join(dir, sub), 0o777), os.Chmod(filepath.Join(dir, sub), 0o777)); err != nil {
				t.Fatal(err)
			}
		}
		list := filepath.Join(dir, "dovecot-uidlist")
		if err := errors.Join(os.WriteFile(list, []byte("3 V14 N1\n"), 0o666), os.Chmod(list, 0o666)); err != nil {
			t.Fatal(err)
		}
		c, err := m.dialIMAP(t.Context(), &importState{})
		if err != nil {
			t.Fatal(err)
		}
		for n := range 3 + i {
			s.put(c, letter(10*i+n, 10))
		}
		if box, err := c.Select("INBOX", nil).Wait(); err != nil || box.UIDValidity != 14 {
			t.Fatalf("inbox of %s: %+v, %v", m.User, box, err)
		}
		_ = c.Close()
	}
	return anna, ben
}

func TestIMAP_ChangedUserSkipsNothing(t *testing.T) {
	t.Parallel()
	anna, ben := twinMailboxes(t)
	f := newFixture(t)
	f.runUntil(anna, "anna's messages are imported", func(string) bool { return f.stored().Last == 3 })
	f.runUntil(ben, "ben's messages are imported", func(string) bool { return f.stored().Last == 4 })
	if f.imported() != 7 {
		t.Errorf("imported %q, want 7 messages", f.intake.all())
	}
}

// An earlier release stored a position without the folder that it belongs to.
func TestIMAP_StateOfEarlierRelease(t *testing.T) {
	t.Parallel()
	for name, x := range map[string]struct {
		edited bool
		want   int
	}{"never edited": {false, 1}, "edited": {true, 3}} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			_, ben := twinMailboxes(t)
			c, err := ben.dialIMAP(t.Context(), &importState{})
			if err != nil {
				t.Fatal(err)
			}
			defer func() { _ = c.Close() }()
			if _, err = c.Select("INBOX", nil).Wait(); err == nil {
				err = (&imapFolder{client: c}).addFlag(imap.UIDSetNum(2), imap.FlagSeen)
			}
			f := newFixture(t)
			old := `{"of":"1970-01-01T00:00:01Z","note":{"validity":14,"last":3}}`
			if err := errors.Join(err, f.state.Put(t.Context(), "mailbox-progress", "in", []byte(old), 0)); err != nil {
				t.Fatal(err)
			}
			if x.edited {
				f.saved = time.Unix(2, 0).UTC()
			}
			entry, _ := json.Marshal(map[string]any{"setting": ben, "saved": map[string]any{"at": f.saved}})
			err = f.state.Put(t.Context(), "mailbox", "in", entry, 0)
			if err = errors.Join(err, migrate.Settings(t.Context(), f.state, settingtest.NoCipher{}, 0), f.state.Delete(t.Context(), "mailbox", "in")); err != nil {
				t.Fatal(err)
			}
			f.runUntil(ben, "the folder is read", func(string) bool { return f.stored().Last == 4 })
			if f.imported() != x.want || f.stored().Recheck != 0 {
				t.Errorf("imported %q, want %d messages; state %+v", f.intake.all(), x.want, f.stored())
			}
		})
	}
}

func TestPlace_Adapt(t *testing.T) {
	t.Parallel()
	base := Mailbox{Address: "imaps://mail.example:993", User: "anna", TokenURL: "https://login.example/token", RefreshToken: "r1"}
	for name, x := range map[string]struct {
		change                  func(*Mailbox)
		keepPosition, keepToken bool
	}{
		"address":       {func(m *Mailbox) { m.Address = "imaps://other.example:993" }, false, true},
		"user":          {func(m *Mailbox) { m.User = "ben" }, false, true},
		"folder":        {func(m *Mailbox) { m.Folder = "Invoices" }, false, true},
		"filter":        {func(m *Mailbox) { m.Subject = "Invoice" }, false, true},
		"same folder":   {func(m *Mailbox) { m.Folder = "Inbox" }, true, true},
		"password":      {func(m *Mailbox) { m.Password, m.Move = "new", "Done" }, true, true},
		"refresh token": {func(m *Mailbox) { m.RefreshToken = "new" }, true, false},
		"token issuer":  {func(m *Mailbox) { m.TokenURL = "https://other.example/token" }, true, false},
	} {
		p, m := importState{Last: 7, Delta: "link", Refresh: "r2", Failed: []message{{ID: "3"}}}, base
		p.adapt(m)
		x.change(&m)
		p.adapt(m)
		if (p.Last == 7) != x.keepPosition || (p.Delta != "") != x.keepPosition || (len(p.Failed) > 0) != x.keepPosition || (p.Refresh != "") != x.keepToken {
			t.Errorf("%s: state %+v; want position kept %v, token kept %v", name, p, x.keepPosition, x.keepToken)
		}
	}
}

func TestToken_RevokedStoredTokenFallsBackToTheSetting(t *testing.T) {
	t.Parallel()
	issuer := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		answer := `{"access_token":"good"}`
		if r.FormValue("refresh_token") != "entered" {
			w.WriteHeader(http.StatusBadRequest)
			answer = `{"error":"invalid_grant"}`
		}
		_, _ = fmt.Fprint(w, answer)
	}))
	t.Cleanup(issuer.Close)
	m := Mailbox{TokenURL: issuer.URL, RefreshToken: "entered", Private: []string{"127.0.0.1"}}
	m.Trust = string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: issuer.Certificate().Raw}))
	p := importState{Refresh: "revoked"}
	if token, err := m.accessToken(t.Context(), &p); token != "good" || err != nil || p.Refresh != "" {
		t.Errorf("token %q, %v; stored refresh token %q", token, err, p.Refresh)
	}
}
