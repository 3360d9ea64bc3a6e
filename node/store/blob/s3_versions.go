package blob

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"time"

	"github.com/minio/minio-go/v7"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/blob/s3err"
)

// The permissions that a key needs, as docs/install.md lists them.
const (
	permGet           = "s3:GetObject"
	permPut           = "s3:PutObject"
	permDelete        = "s3:DeleteObject"
	permList          = "s3:ListBucket"
	permVersioning    = "s3:GetBucketVersioning"
	permListVersions  = "s3:ListBucketVersions"
	permDeleteVersion = "s3:DeleteObjectVersion"
	permRetention     = "s3:GetObjectRetention"
)

// errLocked is wrapped in the error for an object that the bucket's object lock still protects from deletion.
var errLocked = fmt.Errorf("%w because of object lock", ErrRetained)

// maxLockSkew is how long after the end of a lock, by this node's clock, the server may still enforce it. S3 rejects
// all requests from a clock that differs more.
const maxLockSkew = 15 * time.Minute

// hasVersions reports whether a plain deletion of key would leave a version behind. The response to a deletion does
// not show that on every server, if versioning is suspended.
//
// A key may lack the permissions that only versioned buckets need, so there are three sources: the bucket's setting,
// the list of versions, and the object's version ID. Objects are never overwritten, so an object without a version ID
// has no earlier version.
func (s *S3) hasVersions(ctx context.Context, key string) (bool, error) {
	setting, err := s.c.GetBucketVersioning(ctx, s.bucket)
	if !s3err.IsRefusal(err) {
		return setting.Status != "", s.codes.TranslateError("", err)
	}
	versions, err := s.listVersions(ctx, key)
	if !s3err.IsRefusal(err) {
		return len(versions) > 1 || len(versions) == 1 && isVersionID(versions[0].VersionID), s.codes.TranslateError("", err)
	}
	info, err := s.c.StatObject(ctx, s.bucket, s.cfg.Prefix+key, minio.StatObjectOptions{})
	if err = s.codes.Needing(permGet).TranslateError(key, err); doc.CodeOf(err) == doc.NotFound {
		err = nil
	}
	return isVersionID(info.VersionID) || info.IsDeleteMarker, err
}

// isVersionID reports whether id belongs to an object that was written while versioning was enabled.
func isVersionID(id string) bool { return id != "" && id != "null" }

// listVersions returns the versions and delete markers of an object. Its error is not translated.
func (s *S3) listVersions(ctx context.Context, key string) ([]minio.ObjectInfo, error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel() // ends the client's listing
	var versions []minio.ObjectInfo
	name := s.cfg.Prefix + key
	for o := range s.c.ListObjectsIter(ctx, s.bucket, minio.ListObjectsOptions{Prefix: name, Recursive: true, WithVersions: true}) {
		if o.Err != nil {
			return nil, o.Err
		}
		if o.Key == name {
			versions = append(versions, o)
		}
	}
	return versions, ctx.Err() // the listing ends silently when ctx does
}

// deleteVersions deletes all versions of an object. If some remain, the error wraps ErrRetained and describes the
// one that remains longest. Delete markers then remain too, so that a hidden version does not reappear.
func (s *S3) deleteVersions(ctx context.Context, key string) error {
	versions, err := s.listVersions(ctx, key)
	if err != nil {
		return s.versionsRemainError(key, permListVersions, err)
	}
	for _, markers := range []bool{false, true} {
		var retained error
		for _, v := range versions {
			if v.IsDeleteMarker != markers {
				continue
			}
			switch err := s.deleteVersion(ctx, key, v.VersionID); {
			case err == nil:
			case !errors.Is(err, ErrRetained), lockEnd(err).IsZero():
				return err
			case lockEnd(err).After(lockEnd(retained)):
				retained = err
			}
		}
		if retained != nil {
			return retained
		}
	}
	return nil
}

// deleteVersion deletes one version of an object, and explains a refusal.
func (s *S3) deleteVersion(ctx context.Context, key, version string) error {
	err := s.c.RemoveObject(ctx, s.bucket, s.cfg.Prefix+key, minio.RemoveObjectOptions{VersionID: version})
	if err == nil || doc.CodeOf(s.codes.TranslateError(key, err)) == doc.NotFound {
		return nil
	}
	if !s3err.IsRefusal(err) {
		return s.codes.TranslateError(key, err)
	}
	_, until, queryErr := s.c.GetObjectRetention(ctx, s.bucket, s.cfg.Prefix+key, version)
	if queryErr != nil && !s3err.IsRefusal(queryErr) {
		return s.codes.TranslateError(key, queryErr)
	}
	locked := &doc.Error{Code: doc.Conflict, Err: errLocked}
	switch isLock := s3err.IsObjectLock(err); {
	case until != nil && (time.Until(*until) > 0 || isLock && time.Since(*until) < maxLockSkew):
		end := until.UTC()
		locked.Until = &end
		locked.Message = fmt.Sprintf("bucket %s locks %s until %s UTC", s.bucket, key, end.Format(time.DateTime))
	case isLock && s3err.IsDenied(queryErr):
		locked.Message = fmt.Sprintf("bucket %s locks %s, and key id %s may not read until when: allow it %s", s.bucket, key, s.cfg.AccessKey, permRetention)
	case isLock:
		locked.Message = fmt.Sprintf("bucket %s locks %s without an end date: release the object's legal hold in the bucket", s.bucket, key)
	case s3err.IsDenied(queryErr): // some servers report a lock as a plain denial
		return s.versionsRemainError(key, permDeleteVersion+" and, if the bucket has object lock, "+permRetention, err)
	default:
		return s.versionsRemainError(key, permDeleteVersion, err)
	}
	return locked
}

// versionsRemainError translates the failure of a request about versions that needs the given permission. Unless the
// failure is transient, it returns a Forbidden error that wraps ErrRetained and explains how to remove the versions.
func (s *S3) versionsRemainError(key, permission string, err error) error {
	if !s3err.IsRefusal(err) {
		return s.codes.TranslateError(key, err)
	}
	remedy := fmt.Sprintf("and key id %s may not remove them: allow it %s", s.cfg.AccessKey, permission)
	switch response := minio.ToErrorResponse(err); {
	case s3err.IsGoogle(s.cfg.Endpoint) && response.StatusCode == http.StatusBadRequest: // Google has a different API for listing versions
		remedy = fmt.Sprintf("which Recto cannot remove from Google Cloud Storage: run gcloud storage rm --all-versions gs://%s/%s, and disable versioning", s.bucket, s.cfg.Prefix+key)
	case !s3err.IsDenied(err):
		remedy = fmt.Sprintf("and refuses to remove them (%s): check the log of the object store", strings.TrimSpace(response.Code+" "+response.Message))
	}
	return &doc.Error{Code: doc.Forbidden, Err: ErrRetained, Message: fmt.Sprintf("bucket %s keeps earlier versions of %s, %s", s.bucket, key, remedy)}
}

// MissingPermissions returns the permissions that erasure needs in this bucket, and that the key lacks although Check
// has passed.
func (s *S3) MissingPermissions(ctx context.Context) []string {
	var missing []string
	setting, err := s.c.GetBucketVersioning(ctx, s.bucket)
	if s3err.IsDenied(err) {
		missing = append(missing, permVersioning)
	}
	if setting.Status != "" {
		if _, err := s.listVersions(ctx, newProbe()); s3err.IsDenied(err) {
			missing = append(missing, permListVersions)
		}
	}
	if key, locked := s.locked.Load().(string); locked {
		versions, _ := s.listVersions(ctx, key) // Check has just listed them
		for _, v := range versions {
			if v.IsDeleteMarker {
				continue
			}
			if _, _, err := s.c.GetObjectRetention(ctx, s.bucket, v.Key, v.VersionID); s3err.IsDenied(err) {
				return append(missing, permRetention)
			}
		}
	}
	return missing
}
