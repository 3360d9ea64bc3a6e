// Package s3client creates the S3 client that storage, imports, backups and filing share, so that all of them work with
// the same buckets.
package s3client

import (
	"context"
	"crypto/md5"
	"encoding/base64"
	"io"
	"net/http"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"

	"github.com/recto-edge/recto/node/store/blob/s3err"
)

// MaxAttempts is how often a request is sent before its failure is returned.
const MaxAttempts = 3

// Options holds the address of an S3 server and the credentials for it.
type Options struct {
	Endpoint          string // host or host:port
	Region            string // empty: queried from the server
	AccessKey, Secret string
	PlainHTTP         bool
	PathStyle         bool // bucket in the path, not in the host name; by default guessed from the endpoint
	Transport         http.RoundTripper
}

// Client is an S3 client whose uploads have an MD5 checksum. The server verifies the checksum, and AWS requires it in a
// bucket with object lock.
type Client struct{ *minio.Client }

// New returns a client. It sends no request.
func New(o Options) (Client, error) {
	options := &minio.Options{
		Creds: credentials.NewStaticV4(o.AccessKey, o.Secret, ""), Secure: !o.PlainHTTP, Region: o.Region,
		Transport: s3err.WrapTransport(o.Transport), MaxRetries: MaxAttempts,
	}
	if o.PathStyle {
		options.BucketLookup = minio.BucketLookupPath
	}
	c, err := minio.New(o.Endpoint, options)
	return Client{c}, err
}

// Core returns the client's low-level requests. Upload with PutObject or PutPart instead.
func (c Client) Core() minio.Core { return minio.Core{Client: c.Client} }

// PutObject uploads an object with its checksum.
func (c Client) PutObject(ctx context.Context, bucket, key string, body io.Reader, size int64, o minio.PutObjectOptions) (minio.UploadInfo, error) {
	o.SendContentMd5 = true
	return c.Client.PutObject(ctx, bucket, key, body, size, o)
}

// PutPart uploads a part of a multipart upload with its checksum.
func (c Client) PutPart(ctx context.Context, bucket, key, uploadID string, number int, body *io.SectionReader) (minio.CompletePart, error) {
	hash := md5.New()
	if _, err := io.Copy(hash, io.NewSectionReader(body, 0, body.Size())); err != nil {
		return minio.CompletePart{}, err
	}
	o := minio.PutObjectPartOptions{Md5Base64: base64.StdEncoding.EncodeToString(hash.Sum(nil))}
	part, err := c.Core().PutObjectPart(ctx, bucket, key, uploadID, number, body, body.Size(), o)
	return minio.CompletePart{PartNumber: number, ETag: part.ETag}, err
}
