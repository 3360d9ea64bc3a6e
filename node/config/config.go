// Package config is the node's configuration file: what needs a restart to change, and
// what each key means when it is left out. It guarantees that a configuration that passes
// Validate can be started with, and that a misspelt key is an error.
package config

import (
	"cmp"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"time"

	"github.com/BurntSushi/toml"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/ocr/alphabet"
	"github.com/recto-edge/recto/node/reader/limits"
	"github.com/recto-edge/recto/node/sys/charset"
)

// Config is the node's file: what needs a restart to change. Everything that
// members must agree on lives in the control plane instead.
type Config struct {
	// File is the path of the file that the configuration was read from, or empty.
	File string `toml:"-"`
	// Data is the folder that holds everything the node keeps. One node a folder.
	Data string `toml:"data"`
	// Listen is the address of API and UI. On a loopback address plain HTTP is
	// spoken; on any other TLS, unless PlainHTTP says otherwise.
	Listen string `toml:"listen"`
	// PlainHTTP allows HTTP without TLS on an address that others can reach.
	PlainHTTP bool `toml:"plain_http"`
	// TrustedProxies lists the IP addresses and CIDR ranges of the reverse proxies whose X-Forwarded headers count.
	TrustedProxies []string `toml:"trusted_proxies"`
	// TLSCert and TLSKey are the site's certificate and key (PEM files). Empty on
	// an address that needs TLS: the node makes its own certificate.
	TLSCert string `toml:"tls_cert"`
	TLSKey  string `toml:"tls_key"`
	// Workers is how many documents are read at the same time. 0: one a core, and
	// fewer where memory is short.
	Workers int `toml:"workers"`
	// DrainTimeout is how long a stop waits for documents being read.
	DrainTimeout time.Duration `toml:"drain_timeout"`

	Log     Log          `toml:"log"`
	Audit   Audit        `toml:"audit"`
	Limits  Limits       `toml:"limits"`
	Blob    Blob         `toml:"blob"`
	Cache   Cache        `toml:"cache"`
	Learn   Learn        `toml:"learn"`
	Reading Reading      `toml:"reading"`
	Cluster Cluster      `toml:"cluster"`
	Cloud   LLM          `toml:"cloud"`
	Site    Organisation `toml:"site"`
	Folder  []Folder     `toml:"folder"`
	Station doc.Listen   `toml:"station"`

	Outbound Outbound `toml:"outbound"`
}

// Log says how the node logs, to standard error.
type Log struct {
	Format string `toml:"format"` // text or json
	Level  string `toml:"level"`  // debug, info, warn or error
}

// Audit says what goes on while the audit log cannot be written.
type Audit struct {
	Strict bool `toml:"strict"` // no document is shown, downloaded or exported before that is written down
}

// Limits bounds what one file may cost.
type Limits struct {
	MaxBytes    int64         `toml:"max_bytes"`    // of one file
	MaxPages    int           `toml:"max_pages"`    // of one document
	MaxPixels   int           `toml:"max_pixels"`   // of one page
	PageTimeout time.Duration `toml:"page_timeout"` // to decode one page
	FileTimeout time.Duration `toml:"file_timeout"` // to read one document
	MinFree     int64         `toml:"min_free"`     // bytes of disk intake leaves untouched
}

// Blob chooses where originals and records are kept.
type Blob struct {
	Kind  string `toml:"kind"` // files, s3 or azure
	S3    S3     `toml:"s3"`
	Azure Azure  `toml:"azure"`
	// Replaces is the ID of the cluster's present store, which confirms that this store takes its place.
	Replaces string `toml:"replaces"`
	// TakeOver is the ID of the bucket's present owner, which confirms that this cluster takes the bucket over from it.
	TakeOver string `toml:"take_over"`
}

// Azure reaches a container of Azure Blob Storage.
type Azure struct {
	URL string `toml:"url"` // https://ACCOUNT.blob.core.windows.net/CONTAINER/PREFIX
	// Key is that of the account, or a shared access signature. It may be left empty and
	// given in the environment as RECTO_AZURE_KEY.
	Key    string `toml:"key"`
	CAFile string `toml:"ca_file"`
	Create bool   `toml:"create"` // make the container when it is missing
}

// S3 reaches a bucket on S3 or MinIO.
type S3 struct {
	Endpoint  string `toml:"endpoint"` // host:port
	Bucket    string `toml:"bucket"`
	Prefix    string `toml:"prefix"`
	Region    string `toml:"region"`
	AccessKey string `toml:"access_key"`
	// SecretKey may be left empty and given in the environment as RECTO_S3_SECRET_KEY.
	SecretKey string `toml:"secret_key"`
	PlainHTTP bool   `toml:"plain_http"`
	CAFile    string `toml:"ca_file"`
	Create    bool   `toml:"create"` // make the bucket when it is missing
	// KMSKey is the key with which the server encrypts new objects (SSE-KMS). If it is empty, the bucket's default applies.
	KMSKey string `toml:"kms_key"`
}

// Cache bounds derived data on disk.
type Cache struct {
	MaxBytes int64 `toml:"max_bytes"`
}

// Reading says what pictures of pages are expected to hold.
type Reading struct {
	// Languages are codes (ISO 639-1: de, en, fr) of the languages that the site's
	// documents are written in: of marked letters (ä, ç, ž) theirs are expected, and
	// others only where they are clear beyond doubt. None: each page decides for itself.
	// Scans in a script that needs Tesseract are read only if one of its languages is listed.
	Languages []string `toml:"languages"`
	// Encoding is the character encoding of text files and supplier lists whose encoding would otherwise be guessed.
	Encoding string `toml:"encoding"`
	// DisableAVX2Kernel turns off Recto's own native OCR kernel, so that ONNX Runtime computes the whole network.
	DisableAVX2Kernel bool `toml:"disable_avx2_kernel"`
}

// Learn says when reviews are learned from in the background.
type Learn struct {
	After int           `toml:"after"` // reviews of a type
	Quiet time.Duration `toml:"quiet"` // after the first review of fewer
}

// Folder is one watched folder.
type Folder struct {
	Path    string        `toml:"path"`
	Type    string        `toml:"type"`    // document type of what arrives here; empty: recognise
	Quiet   time.Duration `toml:"quiet"`   // a file must not have changed for this long
	Delete  bool          `toml:"delete"`  // delete accepted files instead of moving them to done/
	Polling bool          `toml:"polling"` // for network file systems that send no events
	Batch   bool          `toml:"batch"`   // read after everything else
}

// Default is the configuration of a node that was told nothing.
func Default() Config {
	reading := limits.Default()
	return Config{
		Data:         "recto-data",
		Listen:       "127.0.0.1:8420",
		DrainTimeout: 20 * time.Second,
		Log:          Log{Format: "text", Level: "info"},
		Limits: Limits{
			MaxBytes: reading.MaxBytes, MaxPages: reading.MaxPages, MaxPixels: reading.MaxPixels,
			PageTimeout: reading.PageTimeout, FileTimeout: reading.FileTimeout, MinFree: 256 << 20,
		},
		Blob:  Blob{Kind: "files"},
		Cache: Cache{MaxBytes: 2 << 30},
		Learn: Learn{After: 5, Quiet: 10 * time.Minute},
	}
}

// Load reads a TOML file over the defaults. Unknown keys are errors, so that a
// misspelt limit is not silently the default.
func Load(path string) (Config, error) { return LoadWithDefaults(path, Default()) }

// LoadWithDefaults is like Load, but the keys that the file omits keep their values from c.
func LoadWithDefaults(path string, c Config) (Config, error) {
	if err := c.ApplyFile(path); err != nil {
		return Config{}, err
	}
	return c, c.Validate()
}

// ApplyFile sets the keys that a TOML file contains. It does not validate the result, which environment variables
// or flags may still complete.
func (c *Config) ApplyFile(path string) error {
	raw, err := os.ReadFile(path)
	if err != nil {
		return fmt.Errorf("read configuration: %w", err)
	}
	file := charset.Decode(raw, charset.Hints{})
	if file.Guessed {
		return fmt.Errorf("read configuration %s: the file is not in UTF-8: save it in that encoding", path)
	}
	md, err := toml.Decode(file.Text, c)
	if err != nil {
		return fmt.Errorf("read configuration %s: %w", path, err)
	}
	if bad := md.Undecoded(); len(bad) > 0 {
		return fmt.Errorf("configuration %s: unknown key %q", path, bad[0].String())
	}
	c.File = path
	return nil
}

// Validate says what is wrong; the message starts with the key as the operator
// wrote it.
func (c Config) Validate() error {
	host, _, err := net.SplitHostPort(c.Listen)
	_, encodingErr := charset.Canonical(c.Reading.Encoding)
	switch {
	case c.Data == "":
		return fmt.Errorf("data: specify a folder")
	case err != nil:
		return fmt.Errorf("listen: %q is not host:port", c.Listen)
	case (c.TLSCert == "") != (c.TLSKey == ""):
		return fmt.Errorf("tls_cert and tls_key: give both or neither")
	case c.Workers < 0:
		return fmt.Errorf("workers: %d is negative", c.Workers)
	case !slices.Contains([]string{"text", "json"}, c.Log.Format):
		return fmt.Errorf("log.format: %q is neither text nor json", c.Log.Format)
	case !slices.Contains([]string{"debug", "info", "warn", "error"}, c.Log.Level):
		return fmt.Errorf("log.level: %q is not one of debug, info, warn, error", c.Log.Level)
	case c.Limits.MaxBytes <= 0 || c.Limits.MaxPages <= 0 || c.Limits.MaxPixels <= 0:
		return fmt.Errorf("limits: max_bytes, max_pages and max_pixels must be positive")
	case c.Limits.PageTimeout <= 0 || c.Limits.FileTimeout <= 0:
		return fmt.Errorf("limits: page_timeout and file_timeout must be positive")
	case c.Learn.After <= 0 || c.Learn.Quiet <= 0:
		return fmt.Errorf("learn: after and quiet must be positive")
	case alphabet.CheckLanguages(c.Reading.Languages) != nil:
		return fmt.Errorf("reading.languages: %w", alphabet.CheckLanguages(c.Reading.Languages))
	case encodingErr != nil:
		return fmt.Errorf("reading.encoding: %w", encodingErr)
	case !slices.Contains([]string{"files", "s3", "azure"}, c.Blob.Kind):
		return fmt.Errorf("blob.kind: %q is not files, s3 or azure", c.Blob.Kind)
	case c.Blob.Kind == "azure" && c.Blob.Azure.URL == "":
		return fmt.Errorf("blob.azure: url is required")
	case c.Blob.Kind == "s3" && (c.Blob.S3.Endpoint == "" || c.Blob.S3.Bucket == ""):
		return fmt.Errorf("blob.s3: endpoint and bucket are required")
	}
	if err := errors.Join(c.Cluster.validate(), c.Station.Validate()); err != nil {
		return err
	}
	if _, err := c.TrustedProxyRanges(); err != nil {
		return err
	}
	for _, f := range c.Folder {
		if !filepath.IsAbs(f.Path) {
			return fmt.Errorf("folder.path: %q is not absolute", f.Path)
		}
		if within, err := filepath.Rel(c.Data, f.Path); err == nil && within != ".." && !strings.HasPrefix(within, "../") && filepath.IsAbs(c.Data) {
			return fmt.Errorf("folder.path: %q is inside the data folder", f.Path)
		}
	}
	if c.PlainHTTP && !loopback(host) && c.TLSCert != "" {
		return fmt.Errorf("plain_http: contradicts tls_cert")
	}
	return nil
}

// TLS says whether the node speaks TLS on its address.
func (c Config) TLS() bool {
	if c.TLSCert != "" {
		return true
	}
	host, _, err := net.SplitHostPort(c.Listen)
	return err == nil && !loopback(host) && !c.PlainHTTP
}

// Reading gives the limits of reading a document.
func (l Limits) Reading() limits.Limits {
	return limits.Limits{MaxBytes: l.MaxBytes, MaxPages: l.MaxPages, MaxPixels: l.MaxPixels, PageTimeout: l.PageTimeout, FileTimeout: l.FileTimeout}
}

func loopback(host string) bool {
	ip := net.ParseIP(host)
	return host == "localhost" || (ip != nil && ip.IsLoopback())
}

// WorkersOrCores gives how many documents are read at the same time.
func (c Config) WorkersOrCores() int {
	if c.Workers > 0 {
		return c.Workers
	}
	return max(1, min(runtime.NumCPU(), int(totalMemory()/perWorker)))
}

// perWorker is the memory that reading one document at a time may need at its
// worst, in bytes: a large scan with the models loaded.
const perWorker = 512 << 20

// unknownMemory stands in for a memory size that cannot be read. It is so large that the number of cores decides.
const unknownMemory = 1 << 40

// Secret gives the S3 secret from the file or the environment.
func (c S3) Secret() string { return cmp.Or(c.SecretKey, os.Getenv("RECTO_S3_SECRET_KEY")) }

// Secret gives the key from the file or the environment.
func (c Azure) Secret() string { return cmp.Or(c.Key, os.Getenv("RECTO_AZURE_KEY")) }
