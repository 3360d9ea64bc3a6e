package auth

import (
	"bytes"
	"context"
	"log/slog"
	"testing"

	"github.com/recto-edge/recto/node/auth/secrets"
)

// noPeers is a cluster of one node.
type noPeers struct{}

func (noPeers) Others() []string                                      { return nil }
func (noPeers) Get(context.Context, string, string, int64, any) error { return nil }

func TestSessionKeyIsEncrypted(t *testing.T) {
	t.Parallel()
	a, store, _ := setup(t)
	ctx, isUpgrading := t.Context(), true
	a.cfg.NeedsPlainKey = func() bool { return isUpgrading }
	useNewKeyFile := func() secrets.Settings {
		keyring, err := secrets.Open(t.TempDir(), store, noPeers{}, slog.New(slog.DiscardHandler))
		requireOK(t, err)
		t.Cleanup(keyring.Close)
		a.SetSecretStore(keyring.Settings())
		return keyring.Settings()
	}
	sealed := useNewKeyFile()
	mustUser(t, a, "anna", Admin)
	session := mustLogin(t, a, "anna")
	want := func(when string, isPlain bool) {
		t.Helper()
		key, _, _ := a.loadSessionKey()
		stored, _, _ := store.Get(KindSetting, settingSessionKey)
		if _, err := a.Resume(ctx, session.Token); err != nil || bytes.Contains(stored, key) != isPlain {
			t.Errorf("%s: the key is stored as %q, and the session gets %v", when, stored, err)
		}
	}
	requireOK(t, a.EncryptSessionKey(ctx))
	want("while an earlier release needs the key", true)
	isUpgrading = false
	requireOK(t, a.EncryptSessionKey(ctx))
	want("after the upgrade", false)
	rotation, err := sealed.RotateKey(ctx, []string{KindSetting})
	if requireOK(t, err); rotation.Reencrypted != 1 {
		t.Errorf("the rotation is %+v", rotation)
	}
	want("after a rotation", false)

	useNewKeyFile()
	if _, _, ok := a.loadSessionKey(); ok {
		t.Error("a key that cannot be decrypted is used")
	}
	session = mustLogin(t, a, "anna")
	want("after the loss of the key file", false)
}
