package batches

import (
	"context"
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/export"
	"github.com/recto-edge/recto/node/store/wipe"
)

// maxEagerMembers is the largest file that is rewritten for each expired document. Retention erases most members of a
// batch in a row, so a larger file is rewritten for the first one and then left to Sweep.
const maxEagerMembers = 100

// Purge removes the erased document id from the files of its batches. It deletes the files of the batches whose manifest
// is lost, because they may contain the document. The batches and their marks remain. Purge is idempotent.
func (s *Service) Purge(ctx context.Context, id doc.ID) error {
	all, err := s.ledger.load(ctx)
	errs := []error{err}
	for _, b := range all {
		if _, contains := b.member(id); !contains && b.lost == nil {
			continue
		}
		tombstone, _ := s.cfg.Documents.Get(accessscope.Unrestricted(ctx), id) // if it is unknown, nothing is deferred
		keys, err := s.listKeys(ctx, b.folder())
		isLarge := func(key string) bool { size, _ := editionSize(key); return size > maxEagerMembers && isFile(key) }
		switch {
		case err != nil:
		case b.lost != nil:
			err = s.deleteLarger(ctx, b.header, keys, 0)
		case wipe.IsExpired(tombstone) && slices.ContainsFunc(keys, isLarge):
			err = s.deleteLarger(ctx, b.header, nil, 0)
		default:
			_, err = s.removeErased(ctx, b, map[doc.ID]bool{id: true})
		}
		errs = append(errs, err)
	}
	return errors.Join(errs...)
}

// isFile reports whether key is that of a batch's file.
func isFile(key string) bool { return strings.HasPrefix(path.Base(key), fileName) }

// removeErased replaces the files of b by an edition without the erased documents, of which b has at least one, and
// returns that edition. It has no members if there is no file any more.
func (s *Service) removeErased(ctx context.Context, b storedBatch, erased map[doc.ID]bool) (edition, error) {
	s.rewriting.Lock()
	defer s.rewriting.Unlock()
	for range maxAttempts {
		keys, err := s.listKeys(ctx, b.folder())
		if err != nil {
			return edition{}, err
		}
		editions, err := s.readEditions(ctx, keys)
		if err != nil {
			return edition{}, err
		}
		current := append(editions, b.original())[0]
		isGone := func(id doc.ID) bool { // another node may have received a tombstone first
			return erased[id] || slices.ContainsFunc(editions, func(e edition) bool {
				_, contains := manifest{Members: e.Members}.member(id)
				return !contains
			})
		}
		if slices.ContainsFunc(current.Members, func(m member) bool { return isGone(m.ID) }) {
			current, err = s.rewrite(ctx, b, current, isGone)
		}
		if isLost(err) {
			again, err := s.listKeys(ctx, b.folder())
			if err != nil {
				return edition{}, err
			}
			if !slices.Equal(again, keys) {
				continue // another node has replaced the file
			}
		} else if err != nil && !errors.Is(err, errRowsUnknown) {
			return edition{}, err
		}
		return current, s.deleteLarger(ctx, b.header, keys, len(current.Members)) // the erasure outranks a file that cannot be rewritten
	}
	return edition{}, doc.Errorf(doc.Unavailable, "the file of batch %d keeps changing, because its documents are being erased: try again", b.Number)
}

// Sweep removes the erased documents from all stored files. It finds the files that Purge misses or defers: those
// of batches that were committed during the erasure or never committed, and those that a restore brought back. It
// also stores the identities that manifests lack.
func (s *Service) Sweep(ctx context.Context) error {
	return errors.Join(s.sweepFiles(ctx), s.addMissingIdentities(ctx))
}

func (s *Service) sweepFiles(ctx context.Context) error {
	keys, err := s.listKeys(ctx, Prefix)
	if err != nil || !slices.ContainsFunc(keys, isFile) {
		return err
	}
	erased := map[doc.ID]bool{}
	err = export.ForEachByID(accessscope.Unrestricted(ctx), s.cfg.Documents, doc.Query{State: doc.StateErased}, "", func(r doc.Record) error {
		erased[r.ID] = true
		return nil
	})
	if err != nil || len(erased) == 0 {
		return err
	}
	var errs []error
	for _, key := range keys {
		if path.Dir(path.Dir(key))+"/" == Prefix && strings.HasPrefix(path.Base(key), manifestName) {
			errs = append(errs, s.sweepBatch(ctx, key, withPrefix(keys, path.Dir(key)+"/"), erased))
		}
	}
	return errors.Join(errs...)
}

// sweepBatch removes the erased documents from the batch with the given manifest and objects.
func (s *Service) sweepBatch(ctx context.Context, manifestKey string, keys []string, erased map[doc.ID]bool) error {
	files := slices.DeleteFunc(slices.Clone(keys), func(key string) bool { return !isFile(key) })
	if len(files) == 0 {
		return nil
	}
	m, err := s.ledger.readManifest(ctx, manifestKey)
	if err != nil && !isLost(err) {
		return err
	}
	isErased := func(m member) bool { return erased[m.ID] }
	if !slices.ContainsFunc(m.Members, isErased) {
		return nil
	}
	editions, err := s.readEditions(ctx, keys)
	if err != nil || len(files) == 1 && len(editions) == 1 && !slices.ContainsFunc(editions[0].Members, isErased) {
		return err
	}
	h, isCommitted, err := s.findHeader(ctx, manifestKey)
	if err != nil {
		return err
	}
	if isCommitted {
		_, err := s.removeErased(ctx, storedBatch{header: h, manifest: m}, erased)
		return err
	}
	for _, file := range files {
		if err := s.cfg.Store.Delete(ctx, file); err != nil {
			return fmt.Errorf("delete export file %s: %w", file, err)
		}
	}
	return nil
}

// findHeader returns the header of the batch with the given manifest, if the cluster has committed that batch.
func (s *Service) findHeader(ctx context.Context, manifestKey string) (h header, found bool, err error) {
	for isCurrent := false; ; isCurrent = true {
		headers, err := s.ledger.headers()
		if i := slices.IndexFunc(headers, func(h header) bool { return h.ManifestKey == manifestKey }); i >= 0 {
			return headers[i], true, nil
		}
		if err != nil || isCurrent {
			return h, false, err
		}
		if err := s.catchUp(ctx); err != nil {
			return h, false, err
		}
	}
}
