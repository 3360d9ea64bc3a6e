package secrets

import (
	"bytes"
	"context"
	"errors"
	"sync"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/background"
)

const (
	fetchTimeout       = 5 * time.Second
	fetchRetryInterval = 10 * time.Second // between attempts to fetch a key that no node had
)

// fetchMissingKeys fetches missing keys from other nodes until ctx is done.
func (b *Keyring) fetchMissingKeys(ctx context.Context) {
	tick := time.NewTicker(fetchRetryInterval)
	defer tick.Stop()
	announced, stop := b.state.Watch(keyEntryKind)
	defer stop()
	for {
		for _, name := range b.missingKeys() {
			if err := b.fetchKey(ctx, name); err != nil {
				b.log.Debug("cannot decrypt setting yet", "error", err)
			}
		}
		select {
		case <-announced:
		case <-ctx.Done():
			return
		case <-b.wake:
			if !background.Sleep(ctx, time.Second) { // rate limit, so that repeated lookups do not load other nodes
				return
			}
		case <-tick.C:
		}
	}
}

// awaitKey waits for one attempt to fetch an announced key, so that a node which missed a rotation keeps reading its
// secrets. Later calls for the same key return at once.
func (b *Keyring) awaitKey(name string) {
	if _, _, announced := b.state.Get(keyEntryKind, announcedPrefix+name); !announced {
		return
	}
	once, _ := b.firstFetches.LoadOrStore(name, new(sync.Once))
	once.(*sync.Once).Do(func() {
		_ = b.fetchKey(context.Background(), name) // each request has a timeout; fetchMissingKeys retries
	})
}

// notifyWatchers signals every watcher that a key has arrived. It never blocks. The caller holds b.mu.
func (b *Keyring) notifyWatchers() {
	for c := range b.watchers {
		select {
		case c <- struct{}{}:
		default:
		}
	}
}

// Settings is a view of the shared settings for storing secrets. It encrypts values on write and decrypts them on
// read.
type Settings struct{ b *Keyring }

// Settings returns the encrypting view of the shared settings.
func (b *Keyring) Settings() Settings { return Settings{b} }

// associatedData returns the additional authenticated data for encrypting the setting with the given kind and key.
// It prevents an encrypted value from being decrypted as another setting.
func associatedData(kind, key string) string { return kind + "\x00" + key }

// Get returns the decrypted value of the setting with the given kind and key, and its version. ok is false if
// there is no such setting. If this node cannot decrypt the value, Get returns it still encrypted, so that the
// caller fails to decode it. Watch signals when a missing encryption key arrives.
func (s Settings) Get(kind, key string) (value []byte, version uint64, ok bool) {
	raw, version, ok := s.b.state.Get(kind, key)
	if !ok {
		return nil, version, false
	}
	return s.decryptOrRaw(kind, key, raw), version, true
}

// decryptOrRaw decrypts raw, the stored value of the setting with the given kind and key. If that fails, it logs
// the error and returns raw unchanged.
func (s Settings) decryptOrRaw(kind, key string, raw []byte) []byte {
	plain, err := s.b.decrypt(associatedData(kind, key), raw)
	if errors.Is(err, errKeyMissing) {
		s.b.awaitKey(keyNameOf(raw))
		plain, err = s.b.decrypt(associatedData(kind, key), raw)
	}
	if err != nil {
		s.b.log.Warn("cannot decrypt setting on this node", "setting", kind+" "+key, "error", err)
		return raw
	}
	return plain
}

// CanDecrypt reports whether a stored value can be decrypted, if necessary with a key that it fetches from another
// node.
func (s Settings) CanDecrypt(ctx context.Context, kind, key string) bool {
	raw, _, _ := s.b.state.Get(kind, key)
	_, _, err := s.Decrypt(ctx, kind, key, raw)
	return err == nil
}

// Decrypt decrypts a stored value of a setting, if necessary with a key that it fetches from another node. It returns an
// unencrypted value unchanged. Errors: NotFound if no node has the key, Unavailable if an unreachable node may have it.
func (s Settings) Decrypt(ctx context.Context, kind, key string, stored []byte) (plain []byte, wasEncrypted bool, err error) {
	name := keyNameOf(stored)
	if plain, err = s.b.decrypt(associatedData(kind, key), stored); errors.Is(err, errKeyMissing) {
		if err = s.b.fetchKey(ctx, name); err == nil {
			plain, err = s.b.decrypt(associatedData(kind, key), stored)
		}
	}
	return plain, name != "", err
}

// Encrypt returns the stored form of a setting's value.
func (s Settings) Encrypt(ctx context.Context, kind, key string, plain []byte) ([]byte, error) {
	return s.b.encrypt(ctx, associatedData(kind, key), plain)
}

// IsReencryption reports whether x and y are the same value of a setting, encrypted with different keys.
func (s Settings) IsReencryption(kind, key string, x, y []byte) bool {
	if keyNameOf(x) == keyNameOf(y) {
		return false
	}
	plainX, errX := s.b.decrypt(associatedData(kind, key), x)
	plainY, errY := s.b.decrypt(associatedData(kind, key), y)
	return errX == nil && errY == nil && bytes.Equal(plainX, plainY)
}

// List returns all values of a kind, by key, decrypted as by Get.
func (s Settings) List(kind string) map[string][]byte {
	out := s.b.state.List(kind)
	for key, raw := range out {
		out[key] = s.decryptOrRaw(kind, key, raw)
	}
	return out
}

// Put encrypts and writes a value if its current version equals expect (0: the key must not exist). A rotation that
// re-encrypts the value during the call is no conflict.
func (s Settings) Put(ctx context.Context, kind, key string, value []byte, expect uint64) error {
	before, version, _ := s.b.state.Get(kind, key)
	encrypted, err := s.Encrypt(ctx, kind, key, value)
	if err != nil {
		return err
	}
	err = s.b.state.Put(ctx, kind, key, encrypted, expect)
	if doc.CodeOf(err) == doc.Conflict && version == expect {
		if after, version, ok := s.b.state.Get(kind, key); ok && s.IsReencryption(kind, key, before, after) {
			return s.Put(ctx, kind, key, value, version)
		}
	}
	return err
}

// Delete removes a value.
func (s Settings) Delete(ctx context.Context, kind, key string) error {
	return s.b.state.Delete(ctx, kind, key)
}

// Watch signals changes to values of a kind, and the arrival of encryption keys, until stop is called.
func (s Settings) Watch(kind string) (changed <-chan struct{}, stop func()) {
	out, ended := make(chan struct{}, 1), make(chan struct{})
	from, end := s.b.state.Watch(kind)
	s.b.mu.Lock()
	s.b.watchers[out] = struct{}{}
	s.b.mu.Unlock()
	s.b.tasks.Go(func(ctx context.Context) {
		for {
			select {
			case <-from:
				select {
				case out <- struct{}{}:
				default:
				}
			case <-ended:
				return
			case <-ctx.Done():
				return
			}
		}
	})
	return out, func() {
		end()
		close(ended)
		s.b.mu.Lock()
		delete(s.b.watchers, out)
		s.b.mu.Unlock()
	}
}
