package batches

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/doc/lifecycle"
	"github.com/recto-edge/recto/node/result/identity"
	"github.com/recto-edge/recto/node/store/blob"
	"github.com/recto-edge/recto/node/store/setting"
)

// The following names are part of the data format.
const (
	// hashKeyKind holds the keys of the identities' hashes, by a random ID. The keys are in the replicated state, apart
	// from the hashes. They are not encrypted, because a restore into an empty node needs them. There is more than
	// one key only after a race between nodes or a restore from another cluster.
	hashKeyKind = "export_identity_key"
	// supplementKind lists, by their digest, the identity sets that were stored after their batches.
	supplementKind   = "export_identities"
	supplementPrefix = Prefix + "identities/set-"
)

// identitySet holds the identities of documents that batches have booked or replaced.
type identitySet struct {
	KeyID     string                    `json:"key"`
	Documents map[doc.ID]storedIdentity `json:"documents"`
}

// storedIdentity is what remains known of an invoice after its erasure.
type storedIdentity struct {
	Hashes identity.Identity `json:"hashes"`
	// Distinct lists the documents that a reviewer found to be different invoices.
	Distinct []doc.ID `json:"distinct,omitempty"`
}

// merge returns everything that s or other holds.
func (s storedIdentity) merge(other storedIdentity) storedIdentity {
	if len(s.Hashes) == 0 {
		return other
	}
	if len(other.Hashes) == 0 {
		return s
	}
	distinct := slices.Concat(s.Distinct, other.Distinct)
	slices.Sort(distinct)
	return storedIdentity{identity.Union(s.Hashes, other.Hashes), slices.Compact(distinct)}
}

// identifier computes the identities of documents for one request.
type identifier struct {
	s *Service
	// hashers holds a hasher for each key. The first key, whose ID is keyID, is used for new identities.
	hashers []*identity.Hasher
	keyID   string
}

// newIdentifier returns an identifier with the stored keys. If there is none, it stores a key if persistent is set,
// and otherwise uses a temporary one.
func (s *Service) newIdentifier(ctx context.Context, persistent bool) (*identifier, error) {
	x, keys := &identifier{s: s}, s.cfg.State.List(hashKeyKind)
	for _, id := range slices.Sorted(maps.Keys(keys)) {
		var key []byte
		if err := json.Unmarshal(keys[id], &key); err != nil {
			return nil, fmt.Errorf("decode the key of exported invoices' identities: %w", err)
		}
		if x.hashers = append(x.hashers, identity.NewHasher(key)); x.keyID == "" {
			x.keyID = id
		}
	}
	if len(x.hashers) > 0 {
		return x, nil
	}
	var key []byte
	if persistent {
		key, x.keyID = make([]byte, sha256.Size), strings.ToLower(rand.Text())
		_, _ = rand.Read(key) // never fails
		if err := setting.New[[]byte](s.cfg.State, hashKeyKind, x.keyID).Put(ctx, key, 0); err != nil {
			return nil, &doc.Error{Code: doc.Unavailable, Message: "the cluster did not store the key for export batches: try again", Err: err}
		}
	}
	x.hashers = []*identity.Hasher{identity.NewHasher(key)}
	return x, nil
}

// Hashers returns a hasher for each key of the stored identities. The first is for new identities. If there is no key,
// Hashers stores one if persistent is set, and otherwise uses a temporary one. Errors: Unavailable.
func (s *Service) Hashers(ctx context.Context, persistent bool) ([]*identity.Hasher, error) {
	if persistent { // concurrent erasures must not store a key each
		s.creatingKey.Lock()
		defer s.creatingKey.Unlock()
	}
	x, err := s.newIdentifier(ctx, persistent)
	if err != nil {
		return nil, err
	}
	return x.hashers, nil
}

// Contains reports whether a batch contains the document id.
func (s *Service) Contains(ctx context.Context, id doc.ID) (bool, error) {
	all, err := s.ledger.load(ctx)
	return slices.ContainsFunc(all, func(b storedBatch) bool {
		_, ok := b.member(id)
		return ok
	}), err
}

// get returns a document regardless of the access scope, or a record with only the ID if the document is missing.
func (x *identifier) get(ctx context.Context, id doc.ID) (doc.Record, error) {
	r, err := x.s.cfg.Documents.Get(accessscope.Unrestricted(ctx), id)
	if doc.CodeOf(err) == doc.NotFound {
		return doc.Record{Arrival: doc.Arrival{ID: id}}, nil
	}
	return r, err
}

// identify returns the identity of r under the key of h. It includes the documents that reviewers found to be the
// same invoice as r, or an earlier version of it.
func (x *identifier) identify(ctx context.Context, h *identity.Hasher, r doc.Record) (identity.Identity, error) {
	hashes, seen := h.Of(r), []doc.ID{r.ID}
	for todo := versionsOf(r); len(todo) > 0; todo = todo[1:] {
		if slices.Contains(seen, todo[0]) {
			continue
		}
		version, err := x.get(ctx, todo[0])
		if err != nil {
			return nil, err
		}
		hashes = identity.Union(hashes, h.Of(version).Strong())
		seen, todo = append(seen, version.ID), append(todo, versionsOf(version)...)
	}
	return hashes, nil
}

func versionsOf(r doc.Record) []doc.ID { return identity.Answered(r, doc.TwinSame, doc.TwinCorrection) }

// update returns stored, the known identity of the exported document m, with what its current record r adds.
func (x *identifier) update(ctx context.Context, m member, r doc.Record, stored storedIdentity) (storedIdentity, error) {
	unchanged := m.hasValuesOf(r) && !lifecycle.IsReplaced(r)
	// An identity with only the hash of the ID is incomplete.
	if unchanged && len(stored.Hashes) > 1 && len(r.Twins) == 0 {
		return stored, nil
	}
	hashes, err := x.identify(ctx, x.hashers[0], r)
	if err != nil {
		return stored, err
	}
	// A split, a join or a new type discards corrections, so the other revisions may be all that the new document matches.
	sameIdentity := len(stored.Hashes) > 0 && hashes.Includes(stored.Hashes) && !lifecycle.IsReplaced(r)
	if !unchanged && !sameIdentity && r.Revision > 0 && r.State != doc.StateErased {
		earlier, err := x.identifyRevisions(ctx, m, r)
		if err != nil {
			return stored, err
		}
		hashes = identity.Union(hashes, earlier)
	}
	hashes = hashes.WithoutShortened(stored.Hashes)
	return stored.merge(storedIdentity{hashes, identity.Answered(r, doc.TwinAnother)}), nil
}

// revisionsIdentity is a cached result of identifyRevisions.
type revisionsIdentity struct {
	keyID            string
	exported, latest uint64
	hashes           identity.Identity
}

// identifyRevisions returns the union of the identities of all revisions of the exported document m, whose current
// record is r. Values that were corrected before the export match only together with their date and total.
func (x *identifier) identifyRevisions(ctx context.Context, m member, r doc.Record) (identity.Identity, error) {
	if cached, ok := x.s.revisions.Load(r.ID); ok {
		if c := cached.(revisionsIdentity); c.keyID == x.keyID && c.exported == m.Revision && c.latest == r.Revision {
			return c.hashes, nil
		}
	}
	revisions, err := x.s.cfg.Documents.Revisions(accessscope.Unrestricted(ctx), r.ID)
	if err != nil {
		return nil, fmt.Errorf("read the revisions of exported document %s: %w", r.ID, err)
	}
	var all identity.Identity
	for _, revision := range revisions {
		hashes := x.hashers[0].Of(revision)
		if revision.Revision < m.Revision {
			hashes = hashes.Strong()
		}
		all = identity.Union(all, hashes)
	}
	x.s.revisions.Store(r.ID, revisionsIdentity{x.keyID, m.Revision, r.Revision, all})
	return all, nil
}

// identitySets returns the stored identities of the batches all, and the supplements. lost is the error to report if
// some identities cannot be read or lack their key.
func (l *ledger) identitySets(ctx context.Context, all []storedBatch) (sets []*identitySet, lost, err error) {
	for _, b := range all {
		if b.Identities != nil {
			sets = append(sets, b.Identities)
		}
	}
	for digest := range l.state.List(supplementKind) {
		key := supplementPrefix + digest + ".json"
		m, err := l.readManifest(ctx, key)
		switch {
		case isLost(err):
			lost = doc.Errorf(doc.Conflict, "the list of exported invoices %s is missing or damaged: restore it from a backup", key)
		case err != nil:
			return nil, nil, err
		case m.Identities != nil:
			sets = append(sets, m.Identities)
		}
	}
	keys := l.state.List(hashKeyKind)
	sets = slices.DeleteFunc(sets, func(set *identitySet) bool {
		if keys[set.KeyID] == nil {
			lost = doc.Errorf(doc.Conflict, "the key that identifies exported invoices is missing: restore it from a backup")
		}
		return keys[set.KeyID] == nil
	})
	return sets, lost, nil
}

// mergeSets returns the identity of each document in sets.
func mergeSets(sets []*identitySet) map[doc.ID]storedIdentity {
	size := 0
	for _, set := range sets {
		size += len(set.Documents)
	}
	merged := make(map[doc.ID]storedIdentity, size)
	for _, set := range sets {
		for id, stored := range set.Documents {
			merged[id] = merged[id].merge(stored)
		}
	}
	return merged
}

// BeforeErase stores the identity of a document that is about to be erased, unless no batch contains the document or
// the batch already has that identity. It also stores what Purge needs to find the document's rows.
// The caller must not erase the document after an error.
func (s *Service) BeforeErase(ctx context.Context, id doc.ID) error {
	all, err := s.ledger.load(ctx)
	if err != nil {
		return err
	}
	var m member
	for _, b := range all {
		if found, ok := b.member(id); ok {
			if err := s.saveMissingRows(ctx, b); err != nil {
				return err
			}
			m = found
		} else if m.ID == "" && b.replaces(id) {
			m.ID = id
		}
	}
	if m.ID == "" {
		return nil
	}
	sets, _, err := s.ledger.identitySets(ctx, all) // lost identities must not prevent an erasure
	if err != nil {
		return err
	}
	var stored storedIdentity
	for _, set := range sets {
		stored = stored.merge(set.Documents[id])
	}
	if len(stored.Hashes) == 0 {
		return s.addMissingIdentities(ctx) // at once, so that the next erasures store nothing
	}
	return s.supplement(ctx, map[doc.ID]member{id: m}, map[doc.ID]storedIdentity{id: stored})
}

// addMissingIdentities stores the identities of the documents in batches that were created without them.
func (s *Service) addMissingIdentities(ctx context.Context) error {
	s.supplementing.Lock()
	defer s.supplementing.Unlock()
	all, err := s.ledger.load(ctx)
	if err != nil {
		return err
	}
	sets, _, err := s.ledger.identitySets(ctx, all)
	if err != nil {
		return err
	}
	missing := map[doc.ID]member{}
	for _, b := range all {
		if slices.Contains(sets, b.Identities) {
			continue
		}
		for _, id := range b.replacedIDs() {
			missing[id] = member{ID: id}
		}
		for _, m := range b.Members {
			missing[m.ID] = m
		}
	}
	if len(missing) == 0 {
		return nil
	}
	for _, set := range sets {
		for id := range set.Documents {
			delete(missing, id)
		}
	}
	return s.supplement(ctx, missing, nil)
}

// supplement stores the identities of the given exported documents where they add to those in stored.
func (s *Service) supplement(ctx context.Context, members map[doc.ID]member, stored map[doc.ID]storedIdentity) error {
	if len(members) == 0 {
		return nil
	}
	x, err := s.newIdentifier(ctx, true)
	if err != nil {
		return err
	}
	set := &identitySet{KeyID: x.keyID, Documents: map[doc.ID]storedIdentity{}}
	for id, m := range members {
		r, err := x.get(ctx, id)
		if err != nil {
			return err
		}
		if r.Revision == 0 || r.State == doc.StateErased {
			continue // a missing document may yet be restored
		}
		current, err := x.update(ctx, m, r, stored[id])
		if err != nil {
			return err
		}
		if len(current.Hashes) > len(stored[id].Hashes) || len(current.Distinct) > len(stored[id].Distinct) {
			set.Documents[id] = current
		}
	}
	if len(set.Documents) == 0 {
		return nil
	}
	encoded, err := json.Marshal(manifest{Identities: set})
	if err != nil {
		return err
	}
	digest := hexDigest(encoded)
	err = blob.ByteStore{Store: s.cfg.Store}.Put(ctx, supplementPrefix+digest+".json", encoded)
	if err == nil {
		err = setting.New[struct{}](s.cfg.State, supplementKind, digest).Put(ctx, struct{}{}, 0)
	}
	if err != nil && doc.CodeOf(err) != doc.Conflict { // after a conflict, another node has stored the same set
		return fmt.Errorf("store the identities of exported invoices: %w", err)
	}
	return nil
}
