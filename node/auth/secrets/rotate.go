package secrets

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/background"
)

const (
	distributeTimeout = 15 * time.Second // for a reachable node to fetch a new key
	distributePoll    = 50 * time.Millisecond
	maxPasses         = 10 // over all settings, while other writers keep using the former key
)

// KeyRotation is the outcome of a rotation of the encryption key.
type KeyRotation struct {
	Fingerprint  string   `json:"fingerprint"` // of the new key
	Reencrypted  int      `json:"reencrypted"`
	Unreadable   []string `json:"unreadable"`    // settings, as kind/key, that could not be decrypted and are unchanged
	PendingNodes []string `json:"pending_nodes"` // IDs of the nodes that still have to fetch the new key
}

// RotateKey replaces the encryption key, and re-encrypts the encrypted settings of the given kinds.
//
// It announces the new key, waits until a majority of the nodes has stored it, and only then makes it current. No key
// is ever deleted, and each value names its key. An interrupted rotation therefore leaves every value readable, and
// so are the values in older backups.
func (s Settings) RotateKey(ctx context.Context, kinds []string) (KeyRotation, error) {
	b := s.b
	former, version, _ := b.state.Get(keyEntryKind, currentKeyEntry)
	key, err := b.generateKey()
	if err != nil {
		return KeyRotation{}, err
	}
	out := KeyRotation{Fingerprint: keyFingerprint(key)}
	for _, name := range []string{out.Fingerprint, string(former)} {
		if err := b.announceKey(ctx, name); err != nil {
			return out, err
		}
	}
	others := b.others.Others()
	out.PendingNodes = b.awaitDistribution(ctx, others, out.Fingerprint)
	if nodes := len(others) + 1; 2*len(out.PendingNodes) >= nodes {
		return out, doc.Errorf(doc.Unavailable, "the key was not rotated, because %d of %d nodes did not receive the new key: check recto nodes, and try again", len(out.PendingNodes), nodes)
	}
	if err := b.state.Put(ctx, keyEntryKind, currentKeyEntry, []byte(out.Fingerprint), version); err != nil {
		return out, err
	}
	if err := s.reencryptAll(ctx, kinds, &out); err != nil {
		return out, doc.Errorf(doc.Unavailable, "some secrets still use the former key (%w): rotate the key again", err)
	}
	return out, nil
}

// announceKey makes all present and future nodes fetch a key. It ignores an empty name.
func (b *Keyring) announceKey(ctx context.Context, name string) error {
	if _, _, announced := b.state.Get(keyEntryKind, announcedPrefix+name); announced || name == "" {
		return nil
	}
	return b.state.Put(ctx, keyEntryKind, announcedPrefix+name, []byte(name), 0)
}

// awaitDistribution waits until the reachable nodes have stored an announced key, and returns the nodes that have not.
func (b *Keyring) awaitDistribution(ctx context.Context, nodes []string, name string) []string {
	ctx, cancel := context.WithTimeout(ctx, distributeTimeout)
	defer cancel()
	pending := append([]string{}, nodes...)
	var polls sync.WaitGroup
	for i, node := range nodes {
		polls.Go(func() {
			_, err := b.requestKey(ctx, node, name)
			for doc.CodeOf(err) == doc.NotFound && background.Sleep(ctx, distributePoll) {
				_, err = b.requestKey(ctx, node, name)
			}
			if err == nil {
				pending[i] = ""
			}
		})
	}
	polls.Wait()
	return slices.DeleteFunc(pending, func(node string) bool { return node == "" })
}

// reencryptAll re-encrypts settings until a pass finds no readable value with a former key.
func (s Settings) reencryptAll(ctx context.Context, kinds []string, out *KeyRotation) error {
	for range maxPasses {
		done := true
		out.Unreadable = []string{}
		for _, kind := range kinds {
			for key := range s.b.state.List(kind) {
				outdated, err := s.reencrypt(ctx, kind, key, out)
				if err != nil && doc.CodeOf(err) != doc.Conflict {
					return err
				}
				done = done && !outdated
			}
		}
		if done {
			slices.Sort(out.Unreadable)
			return nil
		}
	}
	return doc.Errorf(doc.Conflict, "they keep changing")
}

// reencrypt writes a setting with the current key, and counts it in out. outdated reports whether a write was needed.
func (s Settings) reencrypt(ctx context.Context, kind, key string, out *KeyRotation) (outdated bool, err error) {
	raw, version, _ := s.b.state.Get(kind, key)
	current, _, _ := s.b.state.Get(keyEntryKind, currentKeyEntry)
	if name := keyNameOf(raw); name == "" || name == string(current) {
		return false, nil
	}
	s.b.awaitKey(keyNameOf(raw))
	plain, err := s.b.decrypt(associatedData(kind, key), raw)
	if err != nil {
		out.Unreadable = append(out.Unreadable, kind+"/"+key)
		return false, nil
	}
	if err = s.Put(ctx, kind, key, plain, version); err == nil {
		out.Reencrypted++
	}
	return true, err
}
