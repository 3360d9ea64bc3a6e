// Package lists stores reference lists. A list's content is one immutable object, and a replicated setting refers to it,
// so that all nodes replace the list in one step. The entries are personal data: they appear in no error and no log.
package lists

import (
	"context"
	"fmt"
	"log/slog"
	"maps"
	"sync"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/reflist"
	"github.com/recto-edge/recto/node/store/blob"
	"github.com/recto-edge/recto/node/store/setting"
)

// Kind is the kind of the settings that describe the lists. It is part of the backup format.
const Kind = "reference_list"

// Config holds the dependencies of a Store.
type Config struct {
	State   setting.Store
	Objects blob.Store
	// CatchUp returns when State reflects every change that the cluster has acknowledged.
	CatchUp func(context.Context) error
	// Types returns all document types.
	Types    func(context.Context) ([]doc.Type, error)
	Encoding string // of text files whose encoding would otherwise be guessed
	Logger   *slog.Logger
}

// Store holds the reference lists of a cluster. It implements reflist.Source, and is safe for concurrent use.
type Store struct {
	cfg      Config
	settings setting.Group[stored]

	mu     sync.Mutex
	loaded map[string]*reflist.List // by object key; nil if the last attempt to load it has failed

	loading  sync.Mutex   // held while an object is loaded
	sweeping sync.RWMutex // see PauseSweeps
}

// stored is the setting of one list.
type stored struct {
	reflist.Info
	Object string `json:"object"` // the key of the rows
	// Encoding is the last character encoding that a user confirmed. It replaces a guess in later imports.
	Encoding string `json:"encoding,omitempty"`
	// Formats holds the formats that users have chosen. They apply to later imports too.
	Formats reflist.Formats `json:"formats,omitempty"`
}

// New returns a store. Lists are loaded on first use, or by Run.
func New(cfg Config) *Store {
	return &Store{cfg: cfg, settings: setting.NewGroup[stored](cfg.State, Kind), loaded: map[string]*reflist.List{}}
}

// List implements reflist.Source. It returns the same pointer until the list is replaced.
func (s *Store) List(ctx context.Context, name string) (*reflist.List, error) {
	current, err := s.get(name)
	if err != nil {
		return nil, err
	}
	l, err := s.load(ctx, current)
	if err == nil {
		return l, nil
	}
	if s.cfg.CatchUp(ctx) == nil { // another node may just have replaced or deleted the list
		if current, err = s.get(name); err != nil {
			return nil, err
		}
		if l, err = s.load(ctx, current); err == nil {
			return l, nil
		}
	}
	if ctx.Err() == nil {
		s.cache(current.Object, s.cached(current.Object))
	}
	return nil, unreadableError(name, err)
}

// get returns the setting of a list. Errors: NotFound, Unavailable.
func (s *Store) get(name string) (stored, error) {
	current, version, err := s.settings.At(name).Get()
	switch {
	case err != nil:
		return stored{}, unreadableError(name, err)
	case version == 0:
		return stored{}, notFoundError(name)
	}
	return current, nil
}

func unreadableError(name string, cause error) error {
	return &doc.Error{Code: doc.Unavailable, Err: cause, Message: fmt.Sprintf("the list %q cannot be read: import it again if this persists", name)}
}

func notFoundError(name string) error {
	return doc.Errorf(doc.NotFound, "there is no reference list %q", name)
}

// load returns the content of a list, from memory if possible.
func (s *Store) load(ctx context.Context, current stored) (*reflist.List, error) {
	if l := s.cached(current.Object); l != nil {
		return l, nil
	}
	s.loading.Lock()
	defer s.loading.Unlock()
	if l := s.cached(current.Object); l != nil {
		return l, nil
	}
	compressed, err := blob.ByteStore{Store: s.cfg.Objects}.Get(ctx, current.Object)
	if err != nil {
		return nil, err
	}
	l, err := decodeList(current.Info, compressed)
	if err == nil {
		s.cache(current.Object, l)
	}
	return l, err
}

func (s *Store) cached(object string) *reflist.List {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.loaded[object]
}

// hasFailed reports whether the last attempt to load an object has failed.
func (s *Store) hasFailed(object string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	l, wasTried := s.loaded[object]
	return wasTried && l == nil
}

// cache keeps l in memory for as long as a setting refers to the object.
func (s *Store) cache(object string, l *reflist.List) {
	s.mu.Lock()
	s.loaded[object] = l
	s.mu.Unlock()
	s.evictUnused()
}

// evictUnused drops replaced and deleted lists from memory.
func (s *Store) evictUnused() {
	s.mu.Lock()
	defer s.mu.Unlock()
	used := map[string]bool{}
	for _, object := range s.Objects() {
		used[object] = true
	}
	maps.DeleteFunc(s.loaded, func(object string, _ *reflist.List) bool { return !used[object] })
}

// Objects returns the keys of the objects that hold the current lists.
func (s *Store) Objects() (keys []string) {
	for _, e := range s.settings.List("") {
		if e.Err == nil {
			keys = append(keys, e.Value.Object)
		}
	}
	return keys
}

// reloadInterval is how often Run retries lists that could not be loaded.
const reloadInterval = 15 * time.Second

// Run keeps this node's memory in step with the stored lists until ctx is done, so that no document waits for a list to load.
func (s *Store) Run(ctx context.Context) {
	changed, stop := s.cfg.State.Watch(Kind)
	defer stop()
	for {
		s.evictUnused()
		for _, name := range s.settings.Keys("") {
			_, _ = s.List(ctx, name) // BrokenRules reports a failure
		}
		select {
		case <-ctx.Done():
			return
		case <-changed:
		case <-time.After(reloadInterval):
		}
	}
}
