package batches

import (
	"context"
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/sight"
	"github.com/recto-edge/recto/node/export"
	"github.com/recto-edge/recto/node/store/blob"
)

// Purge deletes the files of the batches that contain the erased document id, or whose manifest is lost, so that
// they may contain it. The batches and their marks remain. Purge is idempotent.
func (s *Service) Purge(ctx context.Context, id doc.ID) error {
	all, err := s.ledger.load(ctx)
	if err != nil {
		return err
	}
	for _, b := range all {
		if _, contains := b.member(id); !contains && b.lost == nil {
			continue
		}
		if err := s.cfg.Store.Delete(ctx, b.FileKey); err != nil {
			return fmt.Errorf("delete the file of export batch %d: %w", b.Number, err)
		}
	}
	return nil
}

// Sweep deletes every stored file that contains an erased document. It finds the files that Purge misses: those
// of batches that were committed during the erasure or never committed, and those that a restore brought back. It
// also stores the identities that the batches of earlier releases lack.
func (s *Service) Sweep(ctx context.Context) error {
	return errors.Join(s.deleteErasedFiles(ctx), s.addMissingIdentities(ctx))
}

func (s *Service) deleteErasedFiles(ctx context.Context) error {
	var files []string
	manifests := map[string]string{} // key by folder
	err := s.cfg.Store.List(ctx, Prefix, "", func(i blob.Info) error {
		if strings.HasPrefix(path.Base(i.Key), manifestName) {
			manifests[path.Dir(i.Key)] = i.Key
		} else if !strings.HasPrefix(i.Key, supplementPrefix) {
			files = append(files, i.Key)
		}
		return nil
	})
	if err != nil || len(files) == 0 {
		return err
	}
	erased := map[doc.ID]bool{}
	err = export.ForEachByID(sight.Unrestricted(ctx), s.cfg.Documents, doc.Query{State: doc.StateErased}, "", func(r doc.Record) error {
		erased[r.ID] = r.State == doc.StateErased // the query also finds the former parts of a split file
		return nil
	})
	if err != nil || len(erased) == 0 {
		return err
	}
	for _, file := range files {
		key, ok := manifests[path.Dir(file)]
		if !ok {
			continue // being restored, or left to Purge
		}
		m, err := s.ledger.readManifest(ctx, key)
		if err != nil && !isLost(err) {
			return err
		}
		if slices.ContainsFunc(m.Members, func(m member) bool { return erased[m.ID] }) {
			if err := s.cfg.Store.Delete(ctx, file); err != nil {
				return fmt.Errorf("delete export file %s: %w", file, err)
			}
		}
	}
	return nil
}
