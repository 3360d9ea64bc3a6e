// Package azure implements blob.Store, with all its guarantees, on a container of Azure Blob Storage.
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
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/health"
	"github.com/recto-edge/recto/node/store/blob"
	"github.com/recto-edge/recto/node/sys/azureclient"
)

// Config holds the address of a container and the credentials for it.
type Config struct {
	URL    string // https://ACCOUNT.blob.core.windows.net/CONTAINER/PREFIX
	Key    string // account key or shared access signature
	CAFile string // PEM certificates to trust besides the system's; empty: none
	Create bool   // create the container if it is missing
	Spool  string // local directory for temporary files
}

const (
	maxAttempts = 3
	partSize    = 16 << 20
)

// Store implements blob.Bucket on an Azure Blob Storage container.
type Store struct {
	c *container.Client
	// pre is the prefix of every key
	host, container, pre string
	cfg                  Config
	uploads              *blob.EncryptionObserver
}

var _ blob.Bucket = (*Store)(nil)

// New returns a Store for cfg without contacting the server.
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
		return nil, doc.Errorf(doc.Invalid, "blob.azure.url: %q has no container name or an invalid prefix", cfg.URL)
	}
	if err := durable.MkdirAll(cfg.Spool); err != nil {
		return nil, fmt.Errorf("blob store azure: create spool folder: %w", err)
	}
	var client *http.Client
	if client, s.uploads, err = blob.NewHTTPClient(cfg.CAFile); err != nil {
		return nil, fmt.Errorf("blob store azure: %w", err)
	}
	s.c, err = newContainerClient(client, at+s.container, account, cfg)
	return s, err
}

// newContainerClient returns an Azure client for the container at containerURL. It authenticates with cfg.Key,
// which is a shared access signature or an account key.
func newContainerClient(client *http.Client, containerURL, account string, cfg Config) (*container.Client, error) {
	plainHTTP := strings.HasPrefix(containerURL, "http:")
	retry := policy.RetryOptions{MaxRetries: maxAttempts - 1, RetryDelay: 200 * time.Millisecond, MaxRetryDelay: 2 * time.Second}
	o := azureclient.Options(client, retry, plainHTTP)
	if token := strings.TrimPrefix(cfg.Key, "?"); strings.Contains(token, "sig=") {
		return container.NewClientWithNoCredential(containerURL+"?"+token, o)
	}
	key, err := container.NewSharedKeyCredential(account, cfg.Key)
	if err != nil {
		return nil, doc.Errorf(doc.Invalid, "blob.azure.key is neither an account key nor a shared access signature")
	}
	return container.NewClientWithSharedKeyCredential(containerURL, key, o)
}

// Encryption implements blob.Bucket.
func (s *Store) Encryption() health.EncryptionStatus { return s.uploads.Status() }

// SpoolDir returns the local directory for the temporary files of transfers. It implements blob.Bucket.
func (s *Store) SpoolDir() string { return s.cfg.Spool }

// Prepare checks that the container exists, and creates it if it is missing and Config.Create is set. It
// implements blob.Bucket.
func (s *Store) Prepare(ctx context.Context) error {
	_, err := s.c.GetProperties(ctx, nil)
	if bloberror.HasCode(err, bloberror.ContainerNotFound) && s.cfg.Create {
		if _, err = s.c.Create(ctx, nil); bloberror.HasCode(err, bloberror.ContainerAlreadyExists) {
			err = nil // another node created it first
		}
	}
	return s.translateError("", err)
}

// Ingest stores up to limit bytes from r as an original file, keyed by their SHA-256. It returns the hash, the
// size and whether the object already existed. It implements blob.Store.
func (s *Store) Ingest(ctx context.Context, r io.Reader, limit int64) (sum [sha256.Size]byte, size int64, existed bool, err error) {
	return blob.IngestInto(ctx, s, r, limit)
}

// PutOriginal uploads an original file whose SHA-256 is already known, and reports whether it already existed. It calls
// progress whenever bytes are sent. The blob becomes visible only when all its blocks are uploaded. Keep
// implements blob.Bucket.
func (s *Store) PutOriginal(ctx context.Context, sum [sha256.Size]byte, body io.ReaderAt, size int64, progress func()) (existed bool, err error) {
	key := blob.OriginalKey(sum)
	if info, err := s.Stat(ctx, key); err == nil && info.Size == size {
		return true, nil
	} else if err != nil && doc.CodeOf(err) != doc.NotFound {
		return false, err
	}
	upload := func(validation azblob.TransferValidationType) error {
		_, err := s.c.NewBlockBlobClient(s.pre+key).UploadStream(ctx, progressReader{io.NewSectionReader(body, 0, size), progress}, &blockblob.UploadStreamOptions{
			BlockSize: partSize, TransactionalValidation: validation,
		})
		return err
	}
	if err = upload(azblob.TransferValidationTypeComputeCRC64()); bloberror.HasCode(err, "FeatureNotSupported") { // emulators do not support CRC64 for blocks
		err = upload(nil)
	}
	return false, s.translateError(key, err)
}

// Put stores size bytes from r under key, after checking them against any digest in the key. It implements
// blob.Store.
func (s *Store) Put(ctx context.Context, key string, r io.Reader, size int64) error {
	return blob.PutInto(ctx, s, key, r, size)
}

// PutBytes stores body, which has already been checked against any digest in key, calling progress whenever bytes
// are sent. It returns Conflict if the key exists with different content. It implements blob.Bucket.
func (s *Store) PutBytes(ctx context.Context, key string, body []byte, progress func()) error {
	err := s.uploadBytes(ctx, key, body, progress, &azblob.AccessConditions{ModifiedAccessConditions: &azblob.ModifiedAccessConditions{IfNoneMatch: new(azcore.ETagAny)}})
	if bloberror.HasCode(err, bloberror.BlobAlreadyExists, bloberror.ConditionNotMet) {
		if _, err = blob.MatchesExisting(ctx, s, key, body); errors.Is(err, blob.ErrDamaged) { // body matches the key, so it repairs the object
			err = s.uploadBytes(ctx, key, body, progress, nil)
		}
	}
	if err != nil {
		return fmt.Errorf("put %s: %w", key, s.translateError(key, err))
	}
	return nil
}

// uploadBytes uploads body under key with a CRC64 check, calling progress whenever bytes are sent. conditions may
// be nil.
func (s *Store) uploadBytes(ctx context.Context, key string, body []byte, progress func(), conditions *azblob.AccessConditions) error {
	_, err := s.c.NewBlockBlobClient(s.pre+key).UploadBuffer(ctx, body, &blockblob.UploadBufferOptions{
		AccessConditions: conditions, Progress: func(int64) { progress() }, TransactionalValidation: azblob.TransferValidationTypeComputeCRC64(),
	})
	return err
}

// Open downloads the whole object to a temporary file, because readers need random access. It implements
// blob.Store.
func (s *Store) Open(ctx context.Context, key string) (blob.File, error) {
	return s.Fetch(ctx, key, func() {})
}

// Fetch downloads the whole object to a temporary file, calling progress whenever bytes arrive. It implements
// blob.Bucket.
func (s *Store) Fetch(ctx context.Context, key string, progress func()) (blob.File, error) {
	if err := blob.CheckKey(key); err != nil {
		return nil, err
	}
	res, err := s.c.NewBlobClient(s.pre+key).DownloadStream(ctx, nil)
	if err != nil {
		return nil, s.translateError(key, err)
	}
	body := res.NewRetryReader(ctx, nil)
	defer body.Close()
	return blob.DownloadToSpool(s.cfg.Spool, key, body, progress, func(err error) error { return s.translateError(key, err) })
}

// Stat returns the size and modification time of the object at key, or NotFound. It implements blob.Store.
func (s *Store) Stat(ctx context.Context, key string) (blob.Info, error) {
	if err := blob.CheckKey(key); err != nil {
		return blob.Info{}, err
	}
	p, err := s.c.NewBlobClient(s.pre+key).GetProperties(ctx, nil)
	if err != nil {
		return blob.Info{}, s.translateError(key, err)
	}
	return newInfo(key, p.ContentLength, p.LastModified), nil
}

// newInfo builds a blob.Info from Azure's optional size and modification time.
func newInfo(key string, size *int64, at *time.Time) blob.Info {
	i := blob.Info{Key: key}
	if size != nil {
		i.Size = *size
	}
	if at != nil {
		i.Modified = *at
	}
	return i
}

// Delete deletes the object at key. Only the container's owner can remove earlier versions of a blob, so Delete
// returns Forbidden as long as any remain. It implements blob.Store.
func (s *Store) Delete(ctx context.Context, key string) error {
	if err := blob.CheckKey(key); err != nil {
		return err
	}
	name := s.pre + key
	_, err := s.c.NewBlobClient(name).Delete(ctx, nil)
	if err = s.translateError(key, err); err != nil && doc.CodeOf(err) != doc.NotFound {
		return err
	}
	if blob.IsBookkeeping(key) {
		return nil
	}
	versions, err := s.c.NewListBlobsFlatPager(&container.ListBlobsFlatOptions{Prefix: &name, Include: container.ListBlobsInclude{Versions: true}}).NextPage(ctx)
	if err != nil {
		return fmt.Errorf("look for earlier versions: %w", s.translateError("", err))
	}
	for _, b := range versions.Segment.BlobItems { // the exact name sorts before longer names
		if b.Name != nil && *b.Name == name && b.VersionID != nil {
			return &doc.Error{Code: doc.Forbidden, Err: blob.ErrRetained,
				Message: fmt.Sprintf("container %s keeps earlier versions of %s: remove them in Azure, and disable versioning", s.container, name)}
		}
	}
	return nil
}

// List calls fn, in key order, for each object whose key begins with prefix. Keys up to and including startAfter
// are skipped. It implements blob.Store.
func (s *Store) List(ctx context.Context, prefix, startAfter string, fn func(blob.Info) error) error {
	if err := blob.CheckPrefix(prefix); err != nil {
		return err
	}
	fullPrefix := s.pre + prefix
	options := &container.ListBlobsFlatOptions{Prefix: &fullPrefix, Include: container.ListBlobsInclude{Metadata: true}}
	for pager := s.c.NewListBlobsFlatPager(options); pager.More(); {
		page, err := pager.NextPage(ctx)
		if err != nil {
			return fmt.Errorf("list objects: %w", s.translateError("", err))
		}
		for _, b := range page.Segment.BlobItems {
			if b.Name == nil || b.Properties == nil || isFolder(b) {
				continue
			}
			key := strings.TrimPrefix(*b.Name, s.pre)
			if key <= startAfter || blob.CheckKey(key) != nil {
				continue
			}
			if err := fn(newInfo(key, b.Properties.ContentLength, b.Properties.LastModified)); errors.Is(err, blob.Stop) {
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

// progressReader is an io.Reader that calls moved after each read.
type progressReader struct {
	r     io.Reader
	moved func()
}

// Read implements io.Reader.
func (m progressReader) Read(b []byte) (int, error) {
	defer m.moved()
	return m.r.Read(b)
}
