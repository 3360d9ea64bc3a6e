package migrate

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"reflect"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/setting/settingtest"
)

// prefixCipher treats a value with the prefix "secret:" as encrypted, and fails with err to decrypt it.
type prefixCipher struct{ err error }

func (c prefixCipher) Decrypt(_ context.Context, _, _ string, stored []byte) ([]byte, bool, error) {
	if plain, ok := bytes.CutPrefix(stored, []byte("secret:")); ok {
		return plain, true, c.err
	}
	return stored, false, nil
}

func (prefixCipher) Encrypt(_ context.Context, _, _ string, plain []byte) ([]byte, error) {
	return append([]byte("secret:"), plain...), nil
}

// oldSettings holds, by kind/key, each value before and after the migrations. An empty second value means no change.
var oldSettings = map[string][2]string{
	"user/anna":            {`{"name":"anna"}`},
	"user/carla":           {`{"name":"carla","from":"oidc:sso"}`},
	"external_owner/carla": {``, `{"from":"oidc:sso"}`},
	"user/dora":            {`{"name":"dora","from":"oidc:sso"}`},
	"external_owner/dora":  {`{"identity":"a1","from":"oidc:sso"}`},
	"user/damaged":         {`{"from":`},

	"mailbox/in": {`secret:{"setting":{"address":"imaps://Mail.example:993","user":"anna","folder":"Inbox"}}`},
	"mailbox-progress/in": {
		`secret:{"of":"2026-01-01T00:00:00Z","note":{"validity":14,"last":3}}`,
		`secret:{"of":"2026-01-01T00:00:00Z","note":{"validity":14,"last":3,"source":"16f7f4d69d5327a20101b1def27b4de3"}}`,
	},
	"mailbox/edited": {`{"setting":{"address":"imaps://mail.example:993","user":"anna"},"saved":{"at":"2026-02-01T00:00:00Z"}}`},
	"mailbox-progress/edited": {
		`{"of":"2026-01-01T00:00:00Z","note":{"last":3}}`,
		`{"of":"2026-01-01T00:00:00Z","note":{"last":0,"recheck":3,"source":"16f7f4d69d5327a20101b1def27b4de3"}}`,
	},
	"mailbox-progress/removed": {`{"note":{"last":3}}`},

	"webhook-progress/erp": {
		`{"at":{"seq":9007199254740993},"trouble":"status 500","waiting":[{"tries":2}]}`,
		`{"at":{"seq":9007199254740993},"trouble":"status 500","waiting":[{"tries":2}],"cause":{"code":"not_sent","why":"status 500"}}`,
	},
	"webhook-progress/current":  {`{"trouble":"status 500","waiting":[{"tries":2}],"cause":{"code":"refused"}}`},
	"webhook-progress/replayed": {`{"trouble":"status 500","waiting":[{"tries":0}]}`},

	"model-trial/a":     {`{"model":"m","by":"anna","approved":true,"answers":[{"t":"invoice"}]}`, `{"model":"m","by":"anna","approved":true}`},
	"model-validated/a": {``, `{"model":"m","approved":true,"answers":[{"t":"invoice"}]}`},
	"model-trial/b":     {`{"model":"m","answers":[{"t":"invoice"}]}`},

	"site/wording":  {`{"allow_unread":true}`},
	"site/payments": {``, `{"pays":false,"keeps_waiting":true}`},

	"cloud/settings": {
		`{"providers":[{"name":"a","standby":true},{"name":"off"}],"restricted":["a"],"future":1}`,
		`{"providers":[{"name":"a","standby":true,"on":true},{"name":"off"}],"future":1}`,
	},
}

func seedOldSettings() *settingtest.Memory {
	store := settingtest.New()
	for id, values := range oldSettings {
		if kind, key, _ := strings.Cut(id, "/"); values[0] != "" {
			store.Seed(kind, key, []byte(values[0]))
		}
	}
	return store
}

func isSameSetting(got []byte, want string) bool {
	decode := func(s string) (v any) {
		d := json.NewDecoder(strings.NewReader(strings.TrimPrefix(s, "secret:")))
		d.UseNumber()
		_ = d.Decode(&v)
		return []any{strings.HasPrefix(s, "secret:"), v}
	}
	return reflect.DeepEqual(decode(string(got)), decode(want))
}

func wantMigratedSettings(t *testing.T, store SettingsStore) {
	t.Helper()
	for id, values := range oldSettings {
		kind, key, _ := strings.Cut(id, "/")
		got, _, _ := store.Get(kind, key)
		if values[1] == "" && string(got) != values[0] || values[1] != "" && !isSameSetting(got, values[1]) {
			t.Errorf("%s is %s, want %s", id, got, values)
		}
	}
	if number, isPending := SettingsNumber(store); isPending || number != settingsMigrations[len(settingsMigrations)-1].number {
		t.Errorf("the number reached is %d", number)
	}
}

// interruptedStore fails after a number of writes.
type interruptedStore struct {
	SettingsStore
	writes int
}

func (s *interruptedStore) Put(ctx context.Context, kind, key string, value []byte, expect uint64) error {
	if s.writes--; s.writes < 0 {
		return errors.New("killed")
	}
	return s.SettingsStore.Put(ctx, kind, key, value, expect)
}

func TestSettings_SurviveAnInterruptionAfterEveryWrite(t *testing.T) {
	t.Parallel()
	for writes, isComplete := 0, false; !isComplete; writes++ {
		store := seedOldSettings()
		isComplete = Settings(t.Context(), &interruptedStore{store, writes}, prefixCipher{}, 0) == nil
		after, isPending := SettingsNumber(store)
		if isPending == isComplete {
			t.Errorf("after %d writes, the number is %d", writes, after)
		}
		if err := Settings(t.Context(), store, prefixCipher{}, after); err != nil {
			t.Fatal(err)
		}
		wantMigratedSettings(t, store)
		if err := Settings(t.Context(), &interruptedStore{store, 0}, prefixCipher{}, 0); err != nil {
			t.Errorf("a repetition has written: %v", err)
		}
	}
}

// racingStore lets another node migrate everything before its own first write.
type racingStore struct{ SettingsStore }

func (s racingStore) Put(ctx context.Context, kind, key string, value []byte, expect uint64) error {
	if err := Settings(ctx, s.SettingsStore, prefixCipher{}, 0); err != nil {
		return err
	}
	return s.SettingsStore.Put(ctx, kind, key, value, expect)
}

func TestSettings_OnTwoNodesAtOnce(t *testing.T) {
	t.Parallel()
	store := seedOldSettings()
	if err := Settings(t.Context(), racingStore{store}, prefixCipher{}, 0); err != nil {
		t.Fatal(err)
	}
	wantMigratedSettings(t, store)
}

func TestSettings_WithoutTheKey(t *testing.T) {
	t.Parallel()
	for code, wantPending := range map[doc.Code]bool{doc.Unavailable: true, doc.NotFound: false} {
		store := seedOldSettings()
		err := Settings(t.Context(), store, prefixCipher{doc.Errorf(code, "no key")}, 0)
		got, _, _ := store.Get("mailbox-progress", "in")
		if _, isPending := SettingsNumber(store); err != nil || isPending != wantPending || string(got) != oldSettings["mailbox-progress/in"][0] {
			t.Errorf("%s: error %v, pending %t, value %s", code, err, isPending, got)
		}
	}
}

func TestSettingsView_EnablesRestrictedModels(t *testing.T) {
	t.Parallel()
	raw, _, _ := SettingsView(seedOldSettings()).Get(llmKind, "settings")
	var s doc.LLMSettings
	if err := json.Unmarshal(raw, &s); err != nil || !s.Providers[0].On || s.Providers[1].On {
		t.Errorf("got %s: %v", raw, err)
	}
}
