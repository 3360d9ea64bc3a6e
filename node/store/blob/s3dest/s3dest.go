// Package s3dest connects to an S3 bucket that an administrator has entered as the destination of an output.
package s3dest

import (
	"errors"
	"net/url"
	"strings"

	"github.com/minio/minio-go/v7"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/blob/s3client"
	"github.com/recto-edge/recto/node/store/blob/s3err"
	"github.com/recto-edge/recto/node/sys/outbound"
)

// Bucket is a bucket, or the part of a bucket below a prefix.
type Bucket struct {
	Client s3client.Client
	Name   string
	Prefix string // empty, or ends with a slash
}

// Open returns the bucket at address, which has the form https://SERVER/BUCKET/PREFIX. It sends no request.
func Open(address, accessKey, secret string, target outbound.Target) (Bucket, error) {
	u, err := url.Parse(address)
	if err != nil {
		return Bucket{}, err
	}
	c, err := target.Client(2)
	if err != nil {
		return Bucket{}, err
	}
	client, err := s3client.New(s3client.Options{Endpoint: u.Host, AccessKey: accessKey, Secret: secret, PlainHTTP: u.Scheme != "https", Transport: c.Transport})
	name, prefix, _ := strings.Cut(strings.Trim(u.Path, "/"), "/")
	if prefix != "" {
		prefix += "/"
	}
	return Bucket{client, name, prefix}, err
}

// Explain converts an S3 or network error to a doc.Cause with advice for the administrator.
func Explain(err error) error {
	if errors.As(err, new(*doc.Cause)) {
		return err
	}
	if cause := s3err.KMSCause(err); cause != nil {
		return cause
	}
	if resp := minio.ToErrorResponse(err); resp.StatusCode > 0 {
		return doc.NewCause("bucket_refuses", "the bucket responded with %[1]s", "check its address and the permissions of the access key", resp.Code)
	}
	return outbound.Explain(err)
}
