package bucket

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/url"
	"strings"
	"time"

	"github.com/Azure/azure-sdk-for-go/sdk/azcore"
	"github.com/Azure/azure-sdk-for-go/sdk/azcore/policy"
	"github.com/Azure/azure-sdk-for-go/sdk/storage/azblob/blob"
	"github.com/Azure/azure-sdk-for-go/sdk/storage/azblob/bloberror"
	"github.com/Azure/azure-sdk-for-go/sdk/storage/azblob/blockblob"
	"github.com/Azure/azure-sdk-for-go/sdk/storage/azblob/container"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/azureclient"
	"github.com/recto-edge/recto/node/sys/outbound"
)

// azure is a Source backed by an Azure Blob Storage container.
type azure struct {
	c *container.Client
	a address
}

// newAzure returns a Source for the container at a. The secret may be an account key, a shared access signature or
// empty.
func newAzure(a address, s doc.BucketSetting) (*azure, error) {
	client, err := outbound.BucketClient(s.CA)
	if err != nil {
		return nil, err
	}
	retry := policy.RetryOptions{MaxRetries: maxAttempts - 1, RetryDelay: 500 * time.Millisecond, MaxRetryDelay: 5 * time.Second}
	o := azureclient.Options(client, retry, a.scheme == "http")
	at, token := a.bucketURL(), strings.TrimPrefix(s.Secret, "?")
	var c *container.Client
	switch {
	case s.Secret == "":
		c, err = container.NewClientWithNoCredential(at, o)
	case strings.Contains(token, "sig="): // a shared access signature
		c, err = container.NewClientWithNoCredential(at+"?"+token, o)
	default:
		var key *container.SharedKeyCredential
		if key, err = container.NewSharedKeyCredential(a.account, s.Secret); err == nil {
			c, err = container.NewClientWithSharedKeyCredential(at, key, o)
		}
	}
	if err != nil {
		return nil, doc.Errorf(doc.Invalid, "the secret is neither an account key nor a shared access signature")
	}
	return &azure{c, a}, nil
}

// List lists the blobs whose names begin with prefix, and calls fn with each page of results. after must be empty:
// Azure cannot resume a listing after a given key, so any other value returns errUnsupported.
func (z *azure) List(ctx context.Context, prefix, after string, fn func([]Object) error) error {
	if after != "" {
		return errUnsupported
	}
	o := &container.ListBlobsFlatOptions{Include: container.ListBlobsInclude{Metadata: true}}
	if prefix != "" {
		o.Prefix = &prefix
	}
	for pager := z.c.NewListBlobsFlatPager(o); pager.More(); {
		res, err := pager.NextPage(ctx)
		if err != nil {
			return z.translateError("list", err)
		}
		var page []Object
		for _, b := range res.Segment.BlobItems {
			if b.Name == nil || b.Properties == nil || isFolder(b.Metadata) {
				continue
			}
			page = append(page, Object{Key: *b.Name, Mark: unquoteETag(b.Properties.ETag), Size: deref(b.Properties.ContentLength)})
		}
		if err := fn(page); err != nil {
			return err
		}
	}
	return nil
}

// deref returns *p, or the zero value if p is nil.
func deref[T any](p *T) (v T) {
	if p != nil {
		v = *p
	}
	return v
}

// isFolder reports whether a blob is only a folder placeholder, as in accounts with a hierarchical namespace.
func isFolder(metadata map[string]*string) bool {
	for k, v := range metadata {
		if strings.EqualFold(k, "hdi_isfolder") && strings.EqualFold(deref(v), "true") {
			return true
		}
	}
	return false
}

// unquoteETag returns an ETag without the quotes that some responses add.
func unquoteETag(tag *azcore.ETag) string { return strings.Trim(string(deref(tag)), `"`) }

// ifMatchCondition returns an Azure request condition that makes the request fail if the blob o has changed since
// it was listed. It compares the ETag, and returns nil if o has no ETag.
func ifMatchCondition(o Object) *blob.AccessConditions {
	if o.Mark == "" {
		return nil
	}
	tag := azcore.ETag(`"` + o.Mark + `"`)
	return &blob.AccessConditions{ModifiedAccessConditions: &blob.ModifiedAccessConditions{IfMatch: &tag}}
}

// Open starts downloading a blob, provided that it is unchanged since it was listed, and returns its content and
// version ID.
func (z *azure) Open(ctx context.Context, o Object) (io.ReadCloser, string, error) {
	ctx, cancel := context.WithCancel(ctx)
	res, err := z.c.NewBlobClient(o.Key).DownloadStream(ctx, &blob.DownloadStreamOptions{AccessConditions: ifMatchCondition(o)})
	if err != nil {
		cancel()
		return nil, "", z.translateError("read", err)
	}
	return withStallTimeout(res.Body, cancel), deref(res.VersionID), nil
}

// Write stores body as a JSON blob under key.
func (z *azure) Write(ctx context.Context, key, contentType string, body *io.SectionReader) error {
	_, err := z.c.NewBlockBlobClient(key).UploadStream(ctx, body, &blockblob.UploadStreamOptions{HTTPHeaders: &blob.HTTPHeaders{BlobContentType: &contentType}})
	return z.translateError("write", err)
}

// Tag merges updates into the tags of a blob; an empty value removes that tag. Setting tags does not change the
// ETag.
func (z *azure) Tag(ctx context.Context, o Object, _ string, updates map[string]string) error {
	b := z.c.NewBlobClient(o.Key)
	current, err := b.GetTags(ctx, nil)
	if err != nil {
		return z.translateError("tag", err)
	}
	before := map[string]string{}
	for _, t := range current.BlobTagSet {
		before[deref(t.Key)] = deref(t.Value)
	}
	all, err := mergeTags(before, updates)
	if err != nil || maps.Equal(before, all) {
		return err
	}
	_, err = b.SetTags(ctx, all, nil)
	return z.translateError("tag", err)
}

// Copy copies the blob o within its container and waits for the copy to finish. to is the key of the copy. It
// fails if the blob has changed since it was listed.
func (z *azure) Copy(ctx context.Context, o Object, _, to string) error {
	from, dest := z.c.NewBlobClient(o.Key), z.c.NewBlobClient(to)
	res, err := dest.StartCopyFromURL(ctx, from.URL(), &blob.StartCopyFromURLOptions{SourceModifiedAccessConditions: sourceIfMatchCondition(o)})
	if err != nil {
		return z.translateError("copy", err)
	}
	for state := deref(res.CopyStatus); state != blob.CopyStatusTypeSuccess; {
		if state != blob.CopyStatusTypePending && state != "" {
			return doc.Errorf(doc.Unavailable, "%s could not copy an object: %s", z.a.host, state)
		}
		t := time.NewTimer(time.Second)
		select {
		case <-ctx.Done():
			t.Stop()
			return ctx.Err()
		case <-t.C:
		}
		props, err := dest.GetProperties(ctx, nil)
		if err != nil {
			return z.translateError("copy", err)
		}
		state = deref(props.CopyStatus)
	}
	return nil
}

// sourceIfMatchCondition returns an Azure request condition that makes a copy fail if its source, the blob o, has
// changed since it was listed. It compares the ETag, and returns nil if o has no ETag.
func sourceIfMatchCondition(o Object) *blob.SourceModifiedAccessConditions {
	if o.Mark == "" {
		return nil
	}
	tag := azcore.ETag(`"` + o.Mark + `"`)
	return &blob.SourceModifiedAccessConditions{SourceIfMatch: &tag}
}

// Remove deletes a blob, provided that it is unchanged since it was listed.
func (z *azure) Remove(ctx context.Context, o Object) error {
	_, err := z.c.NewBlobClient(o.Key).Delete(ctx, &blob.DeleteOptions{AccessConditions: ifMatchCondition(o)})
	return z.translateError("remove", err)
}

// Listen implements Source. It is unsupported, because Azure sends events through a separate service, Event Grid.
func (z *azure) Listen(context.Context, func(string)) error { return errUnsupported }

// ProbeCapabilities probes which operations the credentials permit on the container and returns one result for each.
func (z *azure) ProbeCapabilities(ctx context.Context, setting doc.BucketSetting) []doc.BucketCapability {
	out := probeReadAccess(ctx, z, z.a)
	if !out[0].OK {
		return out
	}
	out = append(out, probeWriteAccess(ctx, z, z.a, setting)...)
	return append(out, doc.BucketCapability{Name: "events", Text: textNoEvents})
}

// translateError converts an Azure error into a sentinel error or a message for the administrator. op names the
// failed operation, such as "list".
func (z *azure) translateError(op string, err error) error {
	if err == nil || errors.Is(err, context.Canceled) {
		return err
	}
	unavailable := func(format string, args ...any) error {
		return &doc.Error{Code: doc.Unavailable, Message: fmt.Sprintf(format, args...), Err: err}
	}
	var res *azcore.ResponseError
	if !errors.As(err, &res) {
		return unreachableError(z.a, withoutQuery(err))
	}
	err = errors.New(res.ErrorCode) // the full error would reveal the URL
	if isPermanentStatus(res.StatusCode) {
		err = fmt.Errorf("%w: %w", errRefused, err)
	}
	switch code := bloberror.Code(res.ErrorCode); {
	case code == bloberror.BlobNotFound, code == bloberror.ConditionNotMet, code == bloberror.SourceConditionNotMet, res.StatusCode == http.StatusPreconditionFailed:
		return errGone
	case code == bloberror.BlobArchived, code == bloberror.BlobBeingRehydrated:
		return unavailable("the blob is in the archive tier: move it to the hot or cool tier at %s, and Recto will import it", z.a.host)
	case code == bloberror.ContainerNotFound:
		return unavailable("there is no container %q at %s: create it, or correct the address", z.a.bucket, z.a.host)
	case code == bloberror.AuthenticationFailed, code == bloberror.NoAuthenticationInformation, code == bloberror.InvalidAuthenticationInfo:
		return unavailable("%s does not accept the key of account %q: configure the bucket again", z.a.host, z.a.account)
	case res.StatusCode == http.StatusForbidden, code == bloberror.BlobImmutableDueToPolicy:
		err = fmt.Errorf("%w: %w", errDenied, err)
		return unavailable("%s does not allow Recto to %s objects in container %q: check the secret and its permissions, and whether objects are locked", z.a.host, op, z.a.bucket)
	case res.StatusCode == http.StatusNotImplemented, code == bloberror.UnsupportedHeader, code == "FeatureNotSupportedForAccount", code == "BlobTagsNotSupportedForAccountType":
		return fmt.Errorf("%w: %w", errUnsupported, err)
	case res.StatusCode == http.StatusNotFound: // from a proxy in front of the service
		return unreachableError(z.a, err)
	}
	return unavailable("%s cannot %s an object right now (%d %s)", z.a.host, op, res.StatusCode, res.ErrorCode)
}

// withoutQuery unwraps a *url.Error, so that the message does not reveal the signature in the URL.
func withoutQuery(err error) error {
	var u *url.Error
	if errors.As(err, &u) {
		return u.Err
	}
	return err
}
