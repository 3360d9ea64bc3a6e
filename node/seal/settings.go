package seal

import (
	"context"
	"errors"
	"strings"
	"time"
)

const (
	patience = 5 * time.Second
	again    = 10 * time.Second // between two looks for a key that no member had
)

// find brings keys here that were asked for, until ctx ends.
func (b *Box) find(ctx context.Context) {
	tick := time.NewTicker(again)
	defer tick.Stop()
	for {
		found := false
		for _, name := range b.lacking() {
			ask, cancel := context.WithTimeout(ctx, patience)
			err := b.fetch(ask, name)
			cancel()
			found = found || err == nil
			if err != nil {
				b.log.Debug("a sealed setting cannot be opened yet", "error", err)
			}
		}
		if found {
			b.tell()
		}
		select {
		case <-ctx.Done():
			return
		case <-b.look:
			if !wait(ctx, time.Second) { // who asks again and again is not to make others busy
				return
			}
		case <-tick.C:
		}
	}
}

func wait(ctx context.Context, d time.Duration) bool {
	t := time.NewTimer(d)
	defer t.Stop()
	select {
	case <-ctx.Done():
		return false
	case <-t.C:
		return true
	}
}

func (b *Box) tell() {
	b.mu.Lock()
	defer b.mu.Unlock()
	for c := range b.told {
		select {
		case c <- struct{}{}:
		default:
		}
	}
}

// Settings are the shared settings for those who keep secrets there: each value is
// sealed on its way in, and opened on its way out.
type Settings struct{ b *Box }

// Settings gives the shared settings with their values sealed.
func (b *Box) Settings() Settings { return Settings{b} }

func place(kind, key string) string { return kind + "\x00" + key }

// Get gives a value and its version. One that cannot be opened here is given as it is,
// which no decoder takes; Watch tells when it can.
func (s Settings) Get(kind, key string) (value []byte, version uint64, ok bool) {
	raw, version, ok := s.b.state.Get(kind, key)
	if !ok {
		return nil, version, false
	}
	return s.opened(kind, key, raw), version, true
}

func (s Settings) opened(kind, key string, raw []byte) []byte {
	plain, err := s.b.open(place(kind, key), raw)
	if err != nil {
		s.b.log.Warn("a setting cannot be opened on this member", "setting", kind+" "+key, "error", err)
		return raw
	}
	return plain
}

// CanDecrypt reports whether a stored value can be decrypted, if necessary with
// a key that it fetches from another member.
func (s Settings) CanDecrypt(ctx context.Context, kind, key string) bool {
	raw, _, _ := s.b.state.Get(kind, key)
	_, err := s.b.open(place(kind, key), raw)
	if !errors.Is(err, errSealed) {
		return err == nil
	}
	name, _, _ := strings.Cut(strings.TrimPrefix(string(raw), mark), ":")
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	if s.b.fetch(ctx, name) != nil {
		return false
	}
	s.b.tell()
	return true
}

// List gives all values of a kind by key.
func (s Settings) List(kind string) map[string][]byte {
	out := s.b.state.List(kind)
	for key, raw := range out {
		out[key] = s.opened(kind, key, raw)
	}
	return out
}

// Put writes a value whose version is still expect (0: not there yet).
func (s Settings) Put(ctx context.Context, kind, key string, value []byte, expect uint64) error {
	sealed, err := s.b.seal(ctx, place(kind, key), value)
	if err != nil {
		return err
	}
	return s.b.state.Put(ctx, kind, key, sealed, expect)
}

// Delete removes a value.
func (s Settings) Delete(ctx context.Context, kind, key string) error {
	return s.b.state.Delete(ctx, kind, key)
}

// Watch tells of changes of a kind, and of keys that have come, until stop is called.
func (s Settings) Watch(kind string) (changed <-chan struct{}, stop func()) {
	out, ended := make(chan struct{}, 1), make(chan struct{})
	from, end := s.b.state.Watch(kind)
	s.b.mu.Lock()
	s.b.told[out] = struct{}{}
	s.b.mu.Unlock()
	s.b.asking.Go(func(ctx context.Context) {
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
		delete(s.b.told, out)
		s.b.mu.Unlock()
	}
}
