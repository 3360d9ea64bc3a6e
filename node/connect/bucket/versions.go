package bucket

import (
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/Azure/azure-sdk-for-go/sdk/storage/azblob/container"
	"github.com/minio/minio-go/v7"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/record"
)

// versionsTimeout limits the request for the versions of one object's results.
const versionsTimeout = 10 * time.Second

var _ connect.Retainer = connection{}

// Retained reports the results of an erased document of which a bucket keeps versions. Recto deletes no version in an
// import bucket. It implements connect.Retainer.
func (b *Buckets) Retained(ctx context.Context, tombstone doc.Record) *doc.Error {
	b.mu.Lock()
	watchers := slices.Collect(maps.Values(b.open))
	b.mu.Unlock()
	var urls []string
	for _, w := range watchers {
		// The result of a container holds the values of its documents.
		id := tombstone.ID
		for depth := 0; id != "" && depth < maxNestingDepth; depth++ {
			keys, err := b.index.linkedKeys(id, w.addr)
			if err != nil {
				b.cfg.Logger.Warn("cannot look for result versions", "bucket", w.name, "id", id, "error", err)
			}
			for _, key := range keys {
				for _, result := range w.versionedResults(ctx, key) {
					urls = append(urls, w.addr.bucketURL()+"/"+result)
				}
			}
			id = b.parentOf(tombstone, id)
		}
	}
	if len(urls) == 0 {
		return nil
	}
	slices.Sort(urls)
	reason := doc.Errorf(doc.Conflict,
		"the erasure is not complete: the import bucket keeps versions of %s: delete them, or add a lifecycle rule",
		strings.Join(slices.Compact(urls), ", "))
	reason.Detail = record.DetailErasurePending
	return reason
}

// versionedResults returns the keys of the results of the imported object key whose versions outlast a deletion. If
// the server does not list versions, a version ID of the imported object shows that the bucket keeps them.
func (w *watcher) versionedResults(ctx context.Context, key string) []string {
	e, _ := w.b.index.getRecord(w.addr.bucketURL(), key) // without the record, the setting gives the result's key
	result := e.Result
	if result == "" {
		if w.setting.Results == doc.ResultsNone {
			return nil
		}
		result = resultKey(w.addr, w.setting, key)
	}
	w.mu.Lock()
	reachable := w.status.Away == ""
	w.mu.Unlock()
	if reachable {
		ctx, cancel := context.WithTimeout(ctx, versionsTimeout)
		defer cancel()
		base := strings.TrimSuffix(result, resultSuffix)
		if keys, err := w.src.ListVersioned(ctx, base+"."); err == nil {
			return slices.DeleteFunc(keys, func(k string) bool { return k != result && !isResultPDF(k, base) })
		}
	}
	if isVersionID(e.Version) {
		return []string{result}
	}
	return nil
}

// isVersionID reports whether id names a version. S3 gives the ID "null" to an object that was stored without one.
func isVersionID(id string) bool { return id != "" && id != "null" }

// ListVersioned implements Source.
func (s *s3) ListVersioned(ctx context.Context, prefix string) (keys []string, err error) {
	options := minio.ListObjectsOptions{Prefix: prefix, WithVersions: true}
	for o := range s.c.ListObjectsIter(ctx, s.a.bucket, options) {
		if o.Err != nil {
			return nil, s.translateError("list", o.Err)
		}
		if o.IsDeleteMarker || strings.HasSuffix(o.Key, "/") {
			continue
		}
		// An object from before versioning was enabled becomes a version when it is deleted.
		if isVersionID(o.VersionID) || !o.IsLatest || s.probeVersioning(ctx).OK {
			keys = append(keys, o.Key)
		}
	}
	return keys, ctx.Err()
}

// ListVersioned implements Source.
func (z *azure) ListVersioned(ctx context.Context, prefix string) (keys []string, err error) {
	options := &container.ListBlobsFlatOptions{Prefix: &prefix, Include: container.ListBlobsInclude{Versions: true}}
	for pager := z.c.NewListBlobsFlatPager(options); pager.More(); {
		page, err := pager.NextPage(ctx)
		if err != nil {
			return nil, z.translateError("list", err)
		}
		for _, item := range page.Segment.BlobItems {
			if isVersionID(deref(item.VersionID)) {
				keys = append(keys, deref(item.Name))
			}
		}
	}
	return keys, nil
}
