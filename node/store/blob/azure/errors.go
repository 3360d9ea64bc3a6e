package azure

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"

	"github.com/Azure/azure-sdk-for-go/sdk/azcore"
	"github.com/Azure/azure-sdk-for-go/sdk/storage/azblob/bloberror"

	"github.com/recto-edge/recto/node/doc"
)

// Gone implements blob.Bucket.
func (s *Store) Gone(err error) error {
	var u *url.Error
	if errors.As(err, &u) {
		err = u.Err // the URL may contain a signature
	}
	return &doc.Error{Code: doc.Unavailable, Err: err, Message: fmt.Sprintf("the object store at %s does not answer: check the network, and blob.azure.url", s.host)}
}

// translateError converts err, from an operation on key, into a *doc.Error with advice for the operator. It
// returns nil, cancellation and already coded errors unchanged.
func (s *Store) translateError(key string, err error) error {
	if err == nil || errors.As(err, new(*doc.Error)) || errors.Is(err, context.Canceled) {
		return err
	}
	var res *azcore.ResponseError
	if !errors.As(err, &res) {
		return s.Gone(err)
	}
	say := func(code doc.Code, format string, args ...any) error {
		return &doc.Error{Code: code, Err: errors.New(res.ErrorCode), Message: fmt.Sprintf(format, args...)} // the full error would reveal the URL
	}
	switch code := bloberror.Code(res.ErrorCode); {
	case code == bloberror.BlobNotFound && key != "":
		return say(doc.NotFound, "no object %s", key)
	case code == bloberror.ContainerNotFound, code == bloberror.ContainerBeingDeleted:
		return say(doc.Unavailable, "container %q is missing on the object store at %s: make it, or set blob.azure.create", s.container, s.host)
	case code == bloberror.BlobImmutableDueToPolicy:
		return say(doc.Conflict, "container %s locks %s: it can be removed when that ends", s.container, key)
	case res.StatusCode == http.StatusForbidden, res.StatusCode == http.StatusUnauthorized:
		return say(doc.Unavailable, "the object store at %s refuses the key (%s): check blob.azure.key and its rights", s.host, res.ErrorCode)
	case res.ErrorCode == "": // a proxy whose upstream server is down
		return s.Gone(err)
	}
	return say(doc.Unavailable, "the object store at %s cannot serve right now (%s): repeat later, and look into its log if that stays", s.host, res.ErrorCode)
}
