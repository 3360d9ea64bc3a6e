// Package cache stores derived values, such as OCR output, extraction results and page images, in a bbolt file. On
// a node, the document index (node/store/index) shares that file.
//
// A torn or damaged file never blocks a start: it is detected and recreated. The file holds nothing that exists
// nowhere else, so writes are not synced, and the file is discarded after a power cut.
package cache

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"runtime/debug"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/klauspost/compress/zstd"
	"go.etcd.io/bbolt"
	bolterrors "go.etcd.io/bbolt/errors"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/search/pages"
	"github.com/recto-edge/recto/node/store/wipe"
)

// Options are what Open needs besides a path.
type Options struct {
	MaxBytes int64        // of cached values, compressed; 0: 1 GiB. The index has no bound.
	Log      *slog.Logger // nil: silent
	Pages    *pages.Store // the full-text index, which only index.Open uses; may be nil
}

// ErrDamaged is in the chain of every error after the file turned out to be
// damaged. Recreate or the next Open replaces the file.
var ErrDamaged = errors.New("cache: file is damaged")

// DB is the open file. Its methods and those of its parts may be called from many
// goroutines.
type DB struct {
	path   string
	state  state
	log    *slog.Logger
	values *Values
	enc    *zstd.Encoder
	dec    *zstd.Decoder
	wiper  *wipe.Wiper

	extension Extension // may be nil

	mu      sync.RWMutex // of bolt: Recreate replaces a damaged file
	bolt    *bbolt.DB    // nil after Close
	damaged atomic.Bool
	found   chan struct{} // holds one when damage was found
}

// Damage gives word when the file turned out to be damaged, whoever found it: from
// then on everything fails until Recreate.
func (d *DB) Damage() <-chan struct{} { return d.found }

const (
	lockTimeout  = 2 * time.Second // how long a process that is just ending may keep the file
	maxValueSize = 256 << 20       // bytes of one value, decompressed
)

// closeWipeTimeout bounds the wipe in Close. The next Open completes it.
const closeWipeTimeout = 2 * time.Second

// format identifies the layout of the file, including the index. A file with another format is recreated.
const format = 2

var (
	bucketMeta = []byte(MetaBucket)
	keyFormat  = []byte("format")
)

// Open opens or creates the cache file at path, whose folder must exist. A file that cannot be trusted is
// recreated. If another process uses the file, the error is Conflict.
func Open(path string, o Options) (*DB, error) { return OpenExtended(path, o, nil) }

// OpenExtended is like Open, but shares the file with the Extension that extend returns. extend may be nil.
func OpenExtended(path string, o Options, extend func(*DB) Extension) (*DB, error) {
	if o.MaxBytes <= 0 {
		o.MaxBytes = 1 << 30
	}
	if o.Log == nil {
		o.Log = slog.New(slog.DiscardHandler)
	}
	enc, err := zstd.NewWriter(nil, zstd.WithEncoderLevel(zstd.SpeedFastest), zstd.WithEncoderConcurrency(1),
		zstd.WithLowerEncoderMem(true), zstd.WithEncoderCRC(true))
	if err != nil {
		return nil, fmt.Errorf("open cache: %w", err)
	}
	dec, err := zstd.NewReader(nil, zstd.WithDecoderConcurrency(0), zstd.WithDecoderMaxMemory(maxValueSize), zstd.WithDecoderLowmem(true))
	if err != nil {
		return nil, fmt.Errorf("open cache: %w", err)
	}
	d := &DB{path: path, state: state{path}, log: o.Log, enc: enc, dec: dec, found: make(chan struct{}, 1)}
	d.values = newValues(d, o.MaxBytes)
	if extend != nil {
		d.extension = extend(d)
	}
	if err := d.open(); err != nil {
		dec.Close()
		return nil, err
	}
	d.wiper = wipe.Start(d.exclusive, o.Log)
	return d, nil
}

// Values gives the cached values.
func (d *DB) Values() *Values { return d.values }

// open opens the file, or a new one when it cannot be trusted.
func (d *DB) open() error {
	unclean, err := d.state.trust()
	if err == nil {
		if err = d.state.opened(unclean + 1); err != nil {
			return fmt.Errorf("open cache: %w", err)
		}
		err = d.load()
	}
	if err == nil {
		return nil
	}
	if errors.Is(err, bolterrors.ErrTimeout) { // its process is well: this open does not count
		return errors.Join(doc.Errorf(doc.Conflict, "the cache file %s is in use by another process", d.path), d.state.opened(unclean))
	}
	if !errors.Is(err, fs.ErrNotExist) {
		d.log.Warn("recreating cache file", "path", d.path, "error", err)
	}
	err = os.Remove(d.path)
	if err == nil || errors.Is(err, fs.ErrNotExist) {
		err = d.state.opened(1)
	}
	if err == nil {
		err = d.load()
	}
	if err != nil {
		return fmt.Errorf("open cache: %w", err)
	}
	return nil
}

// load opens the file and reads what is kept in memory. Damage is an error, not
// a panic or a fault.
func (d *DB) load() error { return guarded(d.loadFile) }

func (d *DB) loadFile() (err error) {
	b, err := bbolt.Open(d.path, 0o600, &bbolt.Options{
		Timeout: lockTimeout, NoSync: true, NoGrowSync: true, FreelistType: bbolt.FreelistMapType,
	})
	if err != nil {
		return err
	}
	defer func() {
		if d.bolt == nil {
			err = errors.Join(err, b.Close())
		}
	}()
	if err := longEnough(b); err != nil {
		return err
	}
	if err := b.Update(prepare); err != nil {
		return err
	}
	if d.extension != nil {
		if err := d.extension.Load(b); err != nil {
			return err
		}
	}
	if err := b.View(d.values.load); err != nil {
		return err
	}
	d.bolt = b
	d.damaged.Store(false)
	return nil
}

// prepare checks the format of the file and creates the buckets that it lacks.
func prepare(tx *bbolt.Tx) error {
	meta, err := tx.CreateBucketIfNotExists(bucketMeta)
	if err != nil {
		return err
	}
	if f := GetUint(meta, keyFormat); f != 0 && f != format {
		return fmt.Errorf("%w: its format is %d, not %d", ErrDamaged, f, format)
	}
	for _, name := range [][]byte{bucketValues, bucketOrder, bucketRegions} {
		if _, err := tx.CreateBucketIfNotExists(name); err != nil {
			return err
		}
	}
	return PutUint(meta, keyFormat, format)
}

// longEnough finds a file that was cut off: bbolt would fault on its end later.
func longEnough(b *bbolt.DB) error {
	return b.View(func(tx *bbolt.Tx) error {
		info, err := os.Stat(b.Path())
		if err == nil && info.Size() < tx.Size() {
			err = fmt.Errorf("%w: %d of %d bytes are left", ErrDamaged, info.Size(), tx.Size())
		}
		return err
	})
}

// Close syncs and closes the file. Closing again does nothing.
func (d *DB) Close() error {
	ctx, cancel := context.WithTimeout(context.Background(), closeWipeTimeout)
	defer cancel()
	d.wiper.Stop(ctx)
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.bolt == nil {
		return nil
	}
	err := d.bolt.Sync()
	err = errors.Join(err, d.bolt.Close())
	d.bolt = nil
	d.dec.Close()
	if err == nil && !d.damaged.Load() {
		err = d.state.closed()
	}
	if err != nil {
		return fmt.Errorf("close cache: %w", err)
	}
	return nil
}

// Recreate replaces a damaged file by an empty one. It does nothing if the file is not damaged.
func (d *DB) Recreate() error {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.bolt == nil {
		return errClosed
	}
	if !d.damaged.Load() {
		return nil // somebody else did
	}
	select {
	case <-d.found: // it is being dealt with
	default:
	}
	err := d.bolt.Close()
	d.bolt = nil
	if err != nil {
		return fmt.Errorf("recreate cache: %w", err)
	}
	return d.open() // its state says damaged
}

var errClosed = doc.Errorf(doc.Unavailable, "the cache is closed")

// use runs fn on the file and notices damage.
func (d *DB) use(fn func(*bbolt.DB) error) error {
	d.mu.RLock()
	defer d.mu.RUnlock()
	if d.bolt == nil {
		return errClosed
	}
	if d.damaged.Load() {
		return ErrDamaged
	}
	err := guarded(func() error { return fn(d.bolt) })
	if errors.Is(err, ErrDamaged) && !d.damaged.Swap(true) {
		d.log.Error("cache file is damaged and will be recreated", "path", d.path, "error", err)
		if err := d.state.damaged(); err != nil {
			d.log.Error("marking cache file as damaged failed", "path", d.path, "error", err)
		}
		select {
		case d.found <- struct{}{}:
		default: // nobody has looked at the last one yet
		}
	}
	return err
}

// exclusive calls fn with sole access to the database, and fails if the cache is closed or damaged. It implements
// wipe.Exclusive.
func (d *DB) exclusive(ctx context.Context, fn func(*bbolt.DB) error) error {
	if err := wipe.Lock(ctx, &d.mu); err != nil {
		return err
	}
	defer d.mu.Unlock()
	if d.bolt == nil {
		return errClosed
	}
	if d.damaged.Load() {
		return ErrDamaged
	}
	return guarded(func() error { return fn(d.bolt) })
}

// guarded runs fn and turns a panic of bbolt, or a fault on its memory-mapped
// file, into ErrDamaged.
func guarded(fn func() error) (err error) {
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	defer func() {
		if v := recover(); v != nil {
			err = fmt.Errorf("%w: %v", ErrDamaged, v)
		}
	}()
	return fn()
}

// GiveBack lets go of the pages of the file that were looked at. The system counts them as
// memory of this process, and has them at hand all the same.
func (d *DB) GiveBack() error {
	err := d.use(func(b *bbolt.DB) error {
		return b.View(func(tx *bbolt.Tx) error { // meanwhile the file is not mapped anew
			if _, _, errno := syscall.Syscall(syscall.SYS_MADVISE, b.Info().Data, uintptr(tx.Size()), syscall.MADV_DONTNEED); errno != 0 {
				return errno
			}
			return nil
		})
	})
	if err != nil {
		return fmt.Errorf("release cache memory: %w", err)
	}
	return nil
}

// Size gives the bytes that the file takes.
func (d *DB) Size() (int64, error) {
	info, err := os.Stat(d.path)
	if err != nil {
		return 0, fmt.Errorf("size of cache: %w", err)
	}
	return info.Size(), nil
}
