package bucket

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"strings"
	"time"

	"github.com/minio/minio-go/v7"

	"github.com/recto-edge/recto/node/doc"
)

const (
	objectCreatedEvent = "s3:ObjectCreated:*"
	textNoEvents       = "the server does not stream notifications: new objects are found by polling at least once a minute, or see recto connect bucket events"
)

// Listen implements Source using the notification stream of MinIO and compatible servers.
func (s *s3) Listen(ctx context.Context, fn func(key string)) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	for e := range s.c.ListenBucketNotification(ctx, s.a.bucket, s.a.prefix, "", []string{objectCreatedEvent}) {
		if syntax := (*json.SyntaxError)(nil); errors.As(e.Err, &syntax) && syntax.Offset == 1 {
			return errUnsupported // servers without this API respond with a listing
		}
		if e.Err != nil {
			err := s.translateError("receive notifications of", e.Err)
			if doc.CodeOf(err) == doc.Unavailable && minio.ToErrorResponse(e.Err).StatusCode == 0 {
				return err
			}
			return errors.Join(errUnsupported, err)
		}
		for _, r := range e.Records {
			fn(r.S3.Object.Key)
		}
	}
	return ctx.Err()
}

// firstObject returns the first non-empty object under the prefix, or a zero Object if there is none.
func firstObject(ctx context.Context, s Source, a address) (o Object, err error) {
	found := errors.New("found")
	err = s.List(ctx, a.prefix, "", func(page []Object) error {
		for _, x := range page {
			if x.Size > 0 {
				o = x
				return found
			}
		}
		return nil
	})
	if errors.Is(err, found) {
		err = nil
	}
	return o, err
}

// probeReadAccess tests whether objects can be listed and read. Both are required.
func probeReadAccess(ctx context.Context, s Source, a address) []doc.BucketCapability {
	o, err := firstObject(ctx, s, a)
	list := probeResult("list", "Recto can list objects", err)
	list.Need = true
	out := []doc.BucketCapability{list}
	if err != nil || o.Key == "" {
		return out
	}
	body, _, err := s.Open(ctx, o)
	if err == nil {
		_, err = io.CopyN(io.Discard, body, 1)
		err = errors.Join(err, body.Close())
	}
	if errors.Is(err, errGone) {
		return out
	}
	read := probeResult("read", "Recto can read objects", err)
	read.Need = true
	return append(out, read)
}

// probeResult builds the result of one check in a bucket's connection test. name is the name of the check, and err
// is its outcome. The result's text is successText if err is nil, and the error's message otherwise.
func probeResult(name, successText string, err error) doc.BucketCapability {
	if err == nil {
		return doc.BucketCapability{Name: name, OK: true, Text: successText}
	}
	text := err.Error()
	if e := (*doc.Error)(nil); errors.As(err, &e) {
		text = e.Message
	} else if errors.Is(err, errUnsupported) {
		text = errUnsupported.Error()
	}
	return doc.BucketCapability{Name: name, Text: text}
}

// ProbeCapabilities probes which features the S3 server and the access key support, and returns one result for each.
func (s *s3) ProbeCapabilities(ctx context.Context, setting doc.BucketSetting) []doc.BucketCapability {
	out := probeReadAccess(ctx, s, s.a)
	if !out[0].OK {
		return out
	}
	out = append(out, probeWriteAccess(ctx, s, s.a, setting)...)
	return append(out, s.probeVersioning(ctx), s.probeObjectLock(ctx), s.probeEvents(ctx))
}

// probeWriteAccess is the part of a bucket's connection test that checks writing, tagging and deleting. It uses
// one small test object, in the folder to which extraction results are written, and returns one result for each
// check. It returns nothing if setting needs no write access.
func probeWriteAccess(ctx context.Context, s Source, a address, setting doc.BucketSetting) []doc.BucketCapability {
	if setting.Results == doc.ResultsNone && (setting.After == "" || setting.After == doc.ObjectStays) {
		return nil
	}
	probe := Object{Key: resultKey(a, setting, a.prefix+"recto-test")}
	err := writeJSON(ctx, s, probe.Key, []byte("{}"))
	write := probeResult("write", "results are written beside the objects", err)
	write.Need = setting.Results != doc.ResultsNone
	if write.OK && setting.Results != "" && setting.Results != doc.ResultsBeside {
		write.Text = "results are written to " + setting.Results
	}
	if err != nil {
		return []doc.BucketCapability{write}
	}
	out := []doc.BucketCapability{write}
	if !setting.NoTags {
		out = append(out, probeResult("tags", "objects are tagged with document, state and type", s.Tag(ctx, probe, "", map[string]string{tagState: "test"})))
	}
	remove := probeResult("delete", "objects can be removed", s.Remove(ctx, probe))
	remove.Need = setting.After == doc.ObjectMoves || setting.After == doc.ObjectDeleted
	if !remove.OK {
		remove.Text += "; " + probe.Key + " stays in the bucket"
	}
	return append(out, remove)
}

// probeVersioning tests whether the bucket has versioning enabled.
func (s *s3) probeVersioning(ctx context.Context) doc.BucketCapability {
	v, err := s.c.GetBucketVersioning(ctx, s.a.bucket)
	out := doc.BucketCapability{Name: "versions", OK: err == nil && v.Enabled(), Text: "versioning is enabled: objects that Recto replaces or removes can be restored"}
	if !out.OK {
		out.Text = absentOrUnknownText(err, "versioning is disabled: replaced or removed objects cannot be restored")
	}
	return out
}

// probeObjectLock tests whether the bucket has Object Lock enabled.
func (s *s3) probeObjectLock(ctx context.Context) doc.BucketCapability {
	state, mode, _, _, err := s.c.GetObjectLockConfig(ctx, s.a.bucket)
	if err != nil || state != "Enabled" {
		return doc.BucketCapability{Name: "locks", Text: absentOrUnknownText(err, "objects are not locked")}
	}
	text := "objects can be locked individually"
	if mode != nil {
		text = "new objects are locked (" + strings.ToLower(mode.String()) + "): results are locked for the same period"
	}
	return doc.BucketCapability{Name: "locks", OK: true, Text: text}
}

// absentOrUnknownText returns the connection test's message for an optional bucket feature, such as Object Lock,
// that was not found. err is the outcome of querying the feature. If err is nil or shows that the feature is
// absent, it returns text. For any other error, such as access denied, it returns a message that begins with
// "unknown".
func absentOrUnknownText(err error, text string) string {
	switch code := minio.ToErrorResponse(err).Code; {
	case err == nil, code == minio.NotImplemented, code == minio.MethodNotAllowed, code == "ObjectLockConfigurationNotFoundError":
		return text
	case code == minio.AccessDenied:
		return "unknown: the key is not permitted to check; Recto does not need this"
	}
	return "unknown: the server did not report it; Recto does not need this"
}

// probeEvents tests whether the server streams notifications of new objects.
func (s *s3) probeEvents(ctx context.Context) doc.BucketCapability {
	ctx, cancel := context.WithTimeout(ctx, time.Second)
	defer cancel()
	err := s.Listen(ctx, func(string) {})
	if ctx.Err() != nil { // the stream stayed open
		return doc.BucketCapability{Name: "events", OK: true, Text: "the server notifies Recto of new objects; no setup is needed"}
	}
	out := probeResult("events", "", err)
	out.OK, out.Text = false, textNoEvents
	return out
}
