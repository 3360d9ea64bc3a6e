// Package azure keeps objects in a container of Azure Blob Storage, with all that blob.Store guarantees.
package azure

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"
	"time"

	"github.com/Azure/azure-sdk-for-go/sdk/azcore"
	"github.com/Azure/azure-sdk-for-go/sdk/azcore/policy"
	azblob "github.com/Azure/azure-sdk-for-go/sdk/storage/azblob/blob"
	"github.com/Azure/azure-sdk-for-go/sdk/storage/azblob/bloberror"
	"github.com/Azure/azure-sdk-for-go/sdk/storage/azblob/blockblob"
	"github.com/Azure/azure-sdk-for-go/sdk/storage/azblob/container"

	"github.com/recto-edge/recto/embedded/durable"
	"github.com/recto-edge/recto/node/blob"
	"github.com/recto-edge/recto/node/blob/answers"
	"github.com/recto-edge/recto/node/doc"
)

// Config says where a container is and who asks for it.
type Config struct {
	URL    string // https://ACCOUNT.blob.core.windows.net/CONTAINER/PREFIX
	Key    string // of the account, or a shared access signature
	CAFile string // PEM certificates to trust besides the system's; empty: none
	Create bool   // make the container when it is missing
	Spool  string // folder of this machine for bytes on their way
}

const (
	tries    = 3
	partSize = 16 << 20
)

// Store is a blob.Bucket in a container.
type Store struct {
	c                    *container.Client
	host, container, pre string
	cfg                  Config
}

var _ blob.Bucket = (*Store)(nil)

// New makes the store without asking the server anything.
func New(cfg Config) (*Store, error) {
	u, err := url.Parse(cfg.URL)
	if err != nil || u.Host == "" || u.User != nil || u.RawQuery != "" || u.Scheme != "https" && u.Scheme != "http" {
		return nil, doc.Errorf(doc.Invalid, "blob.azure.url: use the form https://ACCOUNT.blob.core.windows.net/CONTAINER")
	}
	account, _, public := strings.Cut(u.Hostname(), ".blob.")
	path, at := strings.Trim(u.Path, "/"), u.Scheme+"://"+u.Host+"/"
	if !public { // emulators and private clouds: the account begins the path
		account, path, _ = strings.Cut(path, "/")
		at += account + "/"
	}
	s := &Store{host: u.Host, cfg: cfg}
	s.container, s.pre, _ = strings.Cut(path, "/")
	if s.pre != "" {
		s.pre += "/"
	}
	if err := blob.CheckPrefix(s.pre); err != nil || s.container == "" {
		return nil, doc.Errorf(doc.Invalid, "blob.azure.url: %q names no container, or not a valid prefix", cfg.URL)
	}
	if err := durable.MkdirAll(cfg.Spool); err != nil {
		return nil, fmt.Errorf("blob store azure: make spool folder: %w", err)
	}
	s.c, err = client(at+s.container, account, cfg)
	return s, err
}

func client(at, account string, cfg Config) (*container.Client, error) {
	plain := strings.HasPrefix(at, "http:")
	transport, err := answers.Direct(plain, cfg.CAFile)
	if err != nil {
		return nil, fmt.Errorf("blob store azure: %w", err)
	}
	o := &container.ClientOptions{ClientOptions: azcore.ClientOptions{
		Transport: &http.Client{Transport: transport}, Telemetry: policy.TelemetryOptions{Disabled: true},
		Retry:                           policy.RetryOptions{MaxRetries: tries - 1, RetryDelay: 200 * time.Millisecond, MaxRetryDelay: 2 * time.Second},
		InsecureAllowCredentialWithHTTP: plain, // as the admin wrote it
	}}
	if token := strings.TrimPrefix(cfg.Key, "?"); strings.Contains(token, "sig=") {
		return container.NewClientWithNoCredential(at+"?"+token, o)
	}
	key, err := container.NewSharedKeyCredential(account, cfg.Key)
	if err != nil {
		return nil, doc.Errorf(doc.Invalid, "blob.azure.key is neither an account key nor a shared access signature")
	}
	return container.NewClientWithSharedKeyCredential(at, key, o)
}

// Spool implements blob.Bucket.
func (s *Store) Spool() string { return s.cfg.Spool }

// Prepare implements blob.Bucket.
func (s *Store) Prepare(ctx context.Context) error {
	_, err := s.c.GetProperties(ctx, nil)
	if bloberror.HasCode(err, bloberror.ContainerNotFound) && s.cfg.Create {
		if _, err = s.c.Create(ctx, nil); bloberror.HasCode(err, bloberror.ContainerAlreadyExists) {
			err = nil // another member was first
		}
	}
	return s.coded("", err)
}

// Ingest implements blob.Store.
func (s *Store) Ingest(ctx context.Context, r io.Reader, limit int64) (sum [sha256.Size]byte, size int64, existed bool, err error) {
	return blob.IngestInto(ctx, s, r, limit)
}

// Keep implements blob.Bucket. A blob is there only when all its parts are.
func (s *Store) Keep(ctx context.Context, sum [sha256.Size]byte, body io.ReaderAt, size int64, moved func()) (existed bool, err error) {
	key := blob.OriginalKey(sum)
	if info, err := s.Stat(ctx, key); err == nil && info.Size == size {
		return true, nil
	} else if err != nil && doc.CodeOf(err) != doc.NotFound {
		return false, err
	}
	upload := func(checked azblob.TransferValidationType) error {
		_, err := s.c.NewBlockBlobClient(s.pre+key).UploadStream(ctx, moving{io.NewSectionReader(body, 0, size), moved}, &blockblob.UploadStreamOptions{
			BlockSize: partSize, TransactionalValidation: checked,
		})
		return err
	}
	if err = upload(azblob.TransferValidationTypeComputeCRC64()); bloberror.HasCode(err, "FeatureNotSupported") { // by an emulator, of parts
		err = upload(nil)
	}
	return false, s.coded(key, err)
}

// Put implements blob.Store.
func (s *Store) Put(ctx context.Context, key string, r io.Reader, size int64) error {
	return blob.PutInto(ctx, s, key, r, size)
}

// PutBytes implements blob.Bucket.
func (s *Store) PutBytes(ctx context.Context, key string, body []byte, moved func()) error {
	err := s.write(ctx, key, body, moved, &azblob.AccessConditions{ModifiedAccessConditions: &azblob.ModifiedAccessConditions{IfNoneMatch: new(azcore.ETagAny)}})
	if bloberror.HasCode(err, bloberror.BlobAlreadyExists, bloberror.ConditionNotMet) {
		if _, err = blob.Same(ctx, s, key, body); errors.Is(err, blob.ErrDamaged) { // and these bytes are those of the key
			err = s.write(ctx, key, body, moved, nil)
		}
	}
	if err != nil {
		return fmt.Errorf("put %s: %w", key, s.coded(key, err))
	}
	return nil
}

func (s *Store) write(ctx context.Context, key string, body []byte, moved func(), only *azblob.AccessConditions) error {
	_, err := s.c.NewBlockBlobClient(s.pre+key).UploadBuffer(ctx, body, &blockblob.UploadBufferOptions{
		AccessConditions: only, Progress: func(int64) { moved() }, TransactionalValidation: azblob.TransferValidationTypeComputeCRC64(),
	})
	return err
}

// Open implements blob.Store.
func (s *Store) Open(ctx context.Context, key string) (blob.File, error) {
	return s.Fetch(ctx, key, func() {})
}

// Fetch implements blob.Bucket.
func (s *Store) Fetch(ctx context.Context, key string, moved func()) (blob.File, error) {
	if err := blob.CheckKey(key); err != nil {
		return nil, err
	}
	res, err := s.c.NewBlobClient(s.pre+key).DownloadStream(ctx, nil)
	if err != nil {
		return nil, s.coded(key, err)
	}
	body := res.NewRetryReader(ctx, nil)
	defer body.Close()
	return blob.Land(s.cfg.Spool, key, body, moved, func(err error) error { return s.coded(key, err) })
}

// Stat implements blob.Store.
func (s *Store) Stat(ctx context.Context, key string) (blob.Info, error) {
	if err := blob.CheckKey(key); err != nil {
		return blob.Info{}, err
	}
	p, err := s.c.NewBlobClient(s.pre+key).GetProperties(ctx, nil)
	if err != nil {
		return blob.Info{}, s.coded(key, err)
	}
	return info(key, p.ContentLength, p.LastModified), nil
}

func info(key string, size *int64, at *time.Time) blob.Info {
	i := blob.Info{Key: key}
	if size != nil {
		i.Size = *size
	}
	if at != nil {
		i.Modified = *at
	}
	return i
}

// Delete implements blob.Store. Earlier versions that a container keeps only its owner can remove: as long as there are some,
// the object is not erased.
func (s *Store) Delete(ctx context.Context, key string) error {
	if err := blob.CheckKey(key); err != nil {
		return err
	}
	whole := s.pre + key
	_, err := s.c.NewBlobClient(whole).Delete(ctx, nil)
	if err = s.coded(key, err); err != nil && doc.CodeOf(err) != doc.NotFound {
		return err
	}
	if blob.IsProbe(key) {
		return nil
	}
	left, err := s.c.NewListBlobsFlatPager(&container.ListBlobsFlatOptions{Prefix: &whole, Include: container.ListBlobsInclude{Versions: true}}).NextPage(ctx)
	if err != nil {
		return fmt.Errorf("look for earlier versions: %w", s.coded("", err))
	}
	for _, b := range left.Segment.BlobItems { // the name itself comes before those that go on
		if b.Name != nil && *b.Name == whole && b.VersionID != nil {
			return doc.Errorf(doc.Forbidden, "container %s keeps earlier versions of %s: remove them at Azure, and switch versioning off", s.container, whole)
		}
	}
	return nil
}

// List implements blob.Store.
func (s *Store) List(ctx context.Context, prefix, after string, fn func(blob.Info) error) error {
	if err := blob.CheckPrefix(prefix); err != nil {
		return err
	}
	whole := s.pre + prefix
	options := &container.ListBlobsFlatOptions{Prefix: &whole, Include: container.ListBlobsInclude{Metadata: true}}
	for pager := s.c.NewListBlobsFlatPager(options); pager.More(); {
		page, err := pager.NextPage(ctx)
		if err != nil {
			return fmt.Errorf("list objects: %w", s.coded("", err))
		}
		for _, b := range page.Segment.BlobItems {
			if b.Name == nil || b.Properties == nil || isFolder(b) {
				continue
			}
			key := strings.TrimPrefix(*b.Name, s.pre)
			if key <= after || blob.CheckKey(key) != nil {
				continue
			}
			if err := fn(info(key, b.Properties.ContentLength, b.Properties.LastModified)); errors.Is(err, blob.Stop) {
				return nil
			} else if err != nil {
				return err
			}
		}
	}
	return ctx.Err()
}

// isFolder reports whether a listed blob stands for a folder, as in accounts
// with a hierarchical namespace (Data Lake Storage).
func isFolder(b *container.BlobItem) bool {
	for name, value := range b.Metadata {
		if strings.EqualFold(name, "hdi_isfolder") && value != nil && strings.EqualFold(*value, "true") {
			return true
		}
	}
	return b.Properties.ResourceType != nil && *b.Properties.ResourceType == "directory"
}

// moving calls moved whenever bytes went.
type moving struct {
	r     io.Reader
	moved func()
}

// Read implements io.Reader.
func (m moving) Read(b []byte) (int, error) {
	defer m.moved()
	return m.r.Read(b)
}
