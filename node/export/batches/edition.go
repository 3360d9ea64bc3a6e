package batches

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc/accounting"
	"github.com/recto-edge/recto/node/store/blob"
)

// An erasure replaces the file of a batch by an edition with fewer members. An edition has a folder of its own below
// the batch's, with a manifest and a file, and no entry in the replicated state. Editions only shrink, and one is
// deleted only after a smaller one has been stored. Nodes may therefore erase at the same time, or die at any point.

// editionName begins the name of an edition's folder, which continues with its number of members and a digest. It is part
// of the data format.
const editionName = "edition-"

// edition is a file of a batch with its members: the original one, or one that an erasure has left.
type edition struct {
	Members []member `json:"members"`        // sorted by ID, as in the file
	Rows    []int    `json:"rows,omitempty"` // as in a manifest

	Totals []accounting.Total `json:"totals"`
	Size   int64              `json:"size"`
	SHA256 string             `json:"sha256"`

	fileKey string
}

// original returns the edition with which b was created.
func (b storedBatch) original() edition {
	return edition{Members: b.Members, Rows: b.Rows, Totals: b.Totals, Size: b.Size, SHA256: b.SHA256, fileKey: b.FileKey}
}

// describe returns b with the figures of e.
func (e edition) describe(b accounting.Batch) accounting.Batch {
	b.Documents, b.Totals, b.Size, b.SHA256 = len(e.Members), e.Totals, e.Size, e.SHA256
	return b
}

// folder returns the key prefix of all objects of the batch.
func (h header) folder() string { return path.Dir(h.FileKey) + "/" }

// editionSize returns the number of members of the edition to which the object key belongs. isEdition is false for
// any other object.
func editionSize(key string) (members int, isEdition bool) {
	rest, isEdition := strings.CutPrefix(path.Base(path.Dir(key)), editionName)
	digits, _, _ := strings.Cut(rest, "-")
	members, err := strconv.Atoi(digits)
	return members, isEdition && err == nil
}

// listKeys returns the sorted keys of the objects below prefix.
func (s *Service) listKeys(ctx context.Context, prefix string) (keys []string, err error) {
	err = s.cfg.Store.List(ctx, prefix, "", func(i blob.Info) error {
		keys = append(keys, i.Key)
		return nil
	})
	if err != nil {
		return nil, fmt.Errorf("list the files of export batches: %w", err)
	}
	return keys, nil
}

// withPrefix returns those of the sorted keys that begin with prefix.
func withPrefix(keys []string, prefix string) []string {
	start, _ := slices.BinarySearch(keys, prefix)
	end := start
	for end < len(keys) && strings.HasPrefix(keys[end], prefix) {
		end++
	}
	return keys[start:end]
}

// readEditions returns the complete editions among the sorted keys of one batch, the smallest first. They do not
// include the original one.
func (s *Service) readEditions(ctx context.Context, keys []string) (all []edition, err error) {
	for _, key := range keys {
		if _, isEdition := editionSize(key); !isEdition || !strings.HasPrefix(path.Base(key), manifestName) {
			continue
		}
		var e edition
		raw, err := blob.ByteStore{Store: s.cfg.Store}.Get(ctx, key)
		if isLost(err) {
			continue
		}
		if err == nil {
			err = json.Unmarshal(raw, &e)
		}
		if err != nil {
			return nil, fmt.Errorf("read the document list of an export file: %w", err)
		}
		e.fileKey = path.Dir(key) + "/" + fileName + e.SHA256 + ".bin"
		if _, found := slices.BinarySearch(keys, e.fileKey); found {
			all = append(all, e)
		}
	}
	slices.SortStableFunc(all, func(a, b edition) int { return cmp.Compare(len(a.Members), len(b.Members)) })
	return all, nil
}

// storeEdition stores the manifest of e, and then its file.
func (s *Service) storeEdition(ctx context.Context, h header, e *edition, file []byte) error {
	e.Size, e.SHA256 = int64(len(file)), hexDigest(file)
	encoded, err := json.Marshal(e)
	if err != nil {
		return err
	}
	digest, objects := hexDigest(encoded), blob.ByteStore{Store: s.cfg.Store}
	folder := fmt.Sprintf("%s%s%d-%s/", h.folder(), editionName, len(e.Members), digest[:16])
	e.fileKey = folder + fileName + e.SHA256 + ".bin"
	if err = objects.Put(ctx, folder+manifestName+digest+".json", encoded); err == nil {
		err = objects.Put(ctx, e.fileKey, file)
	}
	if err != nil {
		return fmt.Errorf("store the file of export batch %d without its erased documents: %w", h.Number, err)
	}
	return nil
}

// deleteLarger deletes the original file of a batch, and those editions among its sorted keys that have more than the
// given number of members. A file precedes its manifest in that order, so no file is left without one.
func (s *Service) deleteLarger(ctx context.Context, h header, keys []string, members int) error {
	larger := []string{h.FileKey} // also if it is not listed, because a bucket may retain it
	for _, key := range keys {
		if size, isEdition := editionSize(key); isEdition && size > members {
			larger = append(larger, key)
		}
	}
	for _, key := range larger {
		if err := s.cfg.Store.Delete(ctx, key); err != nil {
			return fmt.Errorf("delete the former file of export batch %d: %w", h.Number, err)
		}
	}
	return nil
}
