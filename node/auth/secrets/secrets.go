// Package secrets encrypts the secrets in the cluster's shared settings and manages the encryption key.
//
// It guarantees that an encrypted value can be decrypted on every node and nowhere else: the key is stored in the
// data directories, never in the settings, and so is in no backup. Each value is bound to its kind and key. Values
// written before there was an encryption key stay readable.
package secrets

import (
	"bytes"
	"context"
	"crypto/aes"
	"crypto/cipher"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"github.com/recto-edge/recto/embedded/durable"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/setting"
	"github.com/recto-edge/recto/node/sys/background"
)

// Peers provides access to the other nodes.
type Peers interface {
	// Others returns the IDs of the other nodes, with the unreachable ones last.
	Others() []string
	// Get fetches JSON from the node id.
	Get(ctx context.Context, id, path string, limit int64, into any) error
}

// Path is the route on which nodes fetch keys from each other: GET Path + key name.
const Path = "/seal/"

const (
	keyFile         = "seal.json"
	encryptedPrefix = "sealed:" // prefix of an encrypted value; other values are JSON
	keyEntryKind    = "seal"    // settings entry that names the current key
	currentKeyEntry = "current"
	announcedPrefix = "key-" // of the entries that name the keys that every node must hold
	maxKeyResponse  = 1 << 12
)

// Keyring holds the encryption keys, and encrypts and decrypts settings with them. It is safe for concurrent use.
type Keyring struct {
	path   string
	state  setting.Store
	others Peers
	log    *slog.Logger
	tasks  *background.Group

	mu           sync.Mutex
	keys         map[string][]byte // by name, including old keys
	missing      map[string]bool   // names of keys that this node does not have yet
	wake         chan struct{}
	watchers     map[chan struct{}]struct{} // notified when a key arrives
	firstFetches sync.Map                   // *sync.Once by key name: see awaitKey
}

// Open loads this node's keys from the data directory dir, and fetches missing keys from other nodes in the
// background until Close is called.
func Open(dir string, state setting.Store, peers Peers, log *slog.Logger) (*Keyring, error) {
	b := &Keyring{
		path: filepath.Join(dir, keyFile), state: state, others: peers, log: log, tasks: background.New(),
		keys: map[string][]byte{}, missing: map[string]bool{}, wake: make(chan struct{}, 1), watchers: map[chan struct{}]struct{}{},
	}
	raw, err := os.ReadFile(b.path)
	if err == nil {
		err = json.Unmarshal(raw, &b.keys)
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("read encryption key for secrets: %w", err)
	}
	b.tasks.Go(b.fetchMissingKeys)
	return b, nil
}

// Close stops fetching keys from other nodes.
func (b *Keyring) Close() { b.tasks.Stop() }

// keyFingerprint returns a name that identifies a key without revealing it.
func keyFingerprint(key []byte) string {
	sum := sha256.Sum256(append([]byte("recto seal "), key...))
	return hex.EncodeToString(sum[:8])
}

// Answer is the response to another node's request for an encryption key.
type Answer struct {
	Key []byte `json:"key"`
}

// Key returns the encryption key with the given fingerprint so that it can be sent to another node, or NotFound.
func (b *Keyring) Key(name string) (Answer, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	key, ok := b.keys[name]
	if !ok {
		return Answer{}, doc.Errorf(doc.NotFound, "this node has no such key")
	}
	return Answer{key}, nil
}

// saveKey adds key to the keyring and writes the key file durably.
func (b *Keyring) saveKey(key []byte) error {
	b.mu.Lock()
	defer b.mu.Unlock()
	keys := maps.Clone(b.keys)
	keys[keyFingerprint(key)] = key
	raw, err := json.Marshal(keys)
	if err == nil {
		err = durable.WriteFile(b.path, bytes.NewReader(raw))
	}
	if err != nil {
		return fmt.Errorf("store encryption key for secrets: %w", err)
	}
	b.keys = keys
	if b.missing[keyFingerprint(key)] {
		delete(b.missing, keyFingerprint(key))
		b.notifyWatchers()
	}
	return nil
}

// fetchKey downloads an encryption key from another node and saves it, unless this node already has the key. name
// is the key's fingerprint. It returns NotFound if no node has the key, and Unavailable if a node that might have
// it is unreachable.
func (b *Keyring) fetchKey(ctx context.Context, name string) error {
	if _, err := b.Key(name); err == nil {
		return nil
	}
	var errs []error
	for _, id := range b.others.Others() {
		a, err := b.requestKey(ctx, id, name)
		if err == nil && keyFingerprint(a.Key) == name {
			return b.saveKey(a.Key)
		}
		if doc.CodeOf(err) != doc.NotFound {
			errs = append(errs, err)
		}
	}
	if len(errs) > 0 {
		return doc.Errorf(doc.Unavailable, "the encryption key for secrets is on an unreachable node: %w", errors.Join(errs...))
	}
	return doc.Errorf(doc.NotFound, "no node has the key that this value was encrypted with")
}

// requestKey requests the key with the given fingerprint from one node.
func (b *Keyring) requestKey(ctx context.Context, node, name string) (a Answer, err error) {
	ctx, cancel := context.WithTimeout(ctx, fetchTimeout)
	defer cancel()
	err = b.others.Get(ctx, node, Path+name, maxKeyResponse, &a)
	return a, err
}

// generateKey adds a new random key to this node's keyring.
func (b *Keyring) generateKey() ([]byte, error) {
	key := make([]byte, 32)
	rand.Read(key) //nolint:errcheck // never fails
	return key, b.saveKey(key)
}

// keyNameOf returns the fingerprint of the key that encrypted a stored value, or "" if the value is not encrypted.
func keyNameOf(value []byte) string {
	rest, encrypted := bytes.CutPrefix(value, []byte(encryptedPrefix))
	if !encrypted {
		return ""
	}
	name, _, _ := bytes.Cut(rest, []byte(":"))
	return string(name)
}

// currentKey returns the key with which new secrets are encrypted, and the key's fingerprint as name. It fetches
// the key from another node if necessary. If no node has the key, it generates a new one.
func (b *Keyring) currentKey(ctx context.Context) (name string, key []byte, err error) {
	for range 5 {
		raw, version, ok := b.state.Get(keyEntryKind, currentKeyEntry)
		if ok {
			err = b.fetchKey(ctx, string(raw))
			if a, keyErr := b.Key(string(raw)); keyErr == nil {
				return string(raw), a.Key, nil
			}
			if doc.CodeOf(err) != doc.NotFound {
				return "", nil, err
			}
		}
		if key, err = b.generateKey(); err != nil {
			return "", nil, err
		}
		err = b.state.Put(ctx, keyEntryKind, currentKeyEntry, []byte(keyFingerprint(key)), version)
		if err == nil {
			return keyFingerprint(key), key, nil
		}
		if doc.CodeOf(err) != doc.Conflict { // on Conflict, another node was first
			return "", nil, err
		}
	}
	return "", nil, err
}

// newAEAD returns an AES-GCM cipher with random nonces for key.
func newAEAD(key []byte) (cipher.AEAD, error) {
	block, err := aes.NewCipher(key)
	if err != nil {
		return nil, err
	}
	return cipher.NewGCMWithRandomNonce(block)
}

// encrypt encrypts plain with the current key. aad is the additional authenticated data, which binds the value to
// its settings entry.
func (b *Keyring) encrypt(ctx context.Context, aad string, plain []byte) ([]byte, error) {
	name, key, err := b.currentKey(ctx)
	if err != nil {
		return nil, err
	}
	a, err := newAEAD(key)
	if err != nil {
		return nil, fmt.Errorf("encrypt: %w", err)
	}
	return []byte(encryptedPrefix + name + ":" + base64.StdEncoding.EncodeToString(a.Seal(nil, nil, plain, []byte(aad)))), nil
}

// errKeyMissing means that a value cannot be decrypted on this node, or not yet.
var errKeyMissing = errors.New("it is encrypted with a key that this node does not have")

// decrypt decrypts a stored setting. aad is the additional authenticated data with which the value was encrypted;
// it identifies the setting. An unencrypted value is returned unchanged. If this node lacks the key, decrypt
// returns errKeyMissing at once. The key is then fetched in the background, and watchers are notified when it
// arrives.
func (b *Keyring) decrypt(aad string, value []byte) ([]byte, error) {
	rest, encrypted := strings.CutPrefix(string(value), encryptedPrefix)
	if !encrypted {
		return value, nil
	}
	name, text, _ := strings.Cut(rest, ":")
	body, err := base64.StdEncoding.DecodeString(text)
	if err != nil {
		return nil, fmt.Errorf("decrypt value: %w", err)
	}
	b.mu.Lock()
	key, ok := b.keys[name]
	if !ok {
		b.missing[name] = true
	}
	b.mu.Unlock()
	if !ok {
		select {
		case b.wake <- struct{}{}:
		default:
		}
		return nil, errKeyMissing
	}
	a, err := newAEAD(key)
	if err != nil {
		return nil, fmt.Errorf("decrypt value: %w", err)
	}
	plain, err := a.Open(nil, nil, body, []byte(aad))
	if err != nil {
		return nil, fmt.Errorf("decrypt value: %w", err)
	}
	return plain, nil
}

// missingKeys returns the names of the keys that are needed, announced or current, but are not on this node.
func (b *Keyring) missingKeys() []string {
	entries := b.state.List(keyEntryKind)
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, name := range entries {
		if b.keys[string(name)] == nil {
			b.missing[string(name)] = true
		}
	}
	return slices.Sorted(maps.Keys(b.missing))
}
