package auth

import (
	"context"
	"fmt"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/setting"
)

const (
	settingSessionKey = "session_key"
	sessionKeySize    = 32 // bytes; an encrypted key is longer
)

// IsSessionKey reports whether an entry of the control state is the key that signs sessions. Backups omit it, because
// it is never restored.
func IsSessionKey(kind, key string) bool { return kind == KindSetting && key == settingSessionKey }

// loadSessionKey returns the cluster's signing key. ok is false if there is none, or if this node cannot decrypt it.
func (a *Auth) loadSessionKey() (key []byte, version uint64, ok bool) {
	store := a.store
	if a.sealed != nil { // it also returns unencrypted values
		store = a.sealed
	}
	key, version, ok = store.Get(KindSetting, settingSessionKey)
	if ok && len(key) != sessionKeySize && a.fetchSecretsKey() {
		key, version, ok = store.Get(KindSetting, settingSessionKey)
	}
	return key, version, ok && len(key) == sessionKeySize
}

// fetchSecretsKey reports whether another node has supplied the key that decrypts the signing key. A node that has just
// joined would otherwise refuse valid sessions.
func (a *Auth) fetchSecretsKey() bool {
	keyring, ok := a.sealed.(interface {
		CanDecrypt(ctx context.Context, kind, key string) bool
	})
	return ok && keyring.CanDecrypt(context.Background(), KindSetting, settingSessionKey) // each request has a timeout
}

// sessionKeyStore returns the store to which the signing key is written.
func (a *Auth) sessionKeyStore() (store setting.Store, encrypts bool) {
	if a.sealed == nil || a.cfg.NeedsPlainKey != nil && a.cfg.NeedsPlainKey() {
		return a.store, false
	}
	return a.sealed, true
}

// sessionKey returns the cluster's signing key, and creates it at the first call. It replaces a key that cannot be
// decrypted, which ends all sessions, so that the loss of the key for secrets locks nobody out.
func (a *Auth) sessionKey(ctx context.Context) ([]byte, error) {
	key, version, ok := a.loadSessionKey()
	if ok {
		return key, nil
	}
	key, err := a.random(sessionKeySize)
	if err != nil {
		return nil, err
	}
	store, _ := a.sessionKeyStore()
	err = store.Put(ctx, KindSetting, settingSessionKey, key, version)
	if doc.CodeOf(err) == doc.Conflict { // another node was first
		if key, _, ok := a.loadSessionKey(); ok {
			return key, nil
		}
	}
	if err != nil {
		return nil, fmt.Errorf("store session key: %w", err)
	}
	return key, nil
}

// EncryptSessionKey encrypts an unencrypted signing key, once all nodes can read it that way.
// Sessions stay valid.
func (a *Auth) EncryptSessionKey(ctx context.Context) error {
	key, version, _ := a.store.Get(KindSetting, settingSessionKey)
	store, encrypts := a.sessionKeyStore()
	if len(key) != sessionKeySize || !encrypts {
		return nil
	}
	if err := store.Put(ctx, KindSetting, settingSessionKey, key, version); err != nil && doc.CodeOf(err) != doc.Conflict {
		return fmt.Errorf("encrypt session key: %w", err)
	}
	return nil
}
