package read

import (
	"bytes"
	"crypto/aes"
	"crypto/cipher"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"image"
	"sync"
)

// RegionCache stores what was read from parts of pages. extract.RegionCache states the contract.
type RegionCache interface {
	Get(key [sha256.Size]byte) (value []byte, found bool)
	Put(key [sha256.Size]byte, value []byte)
}

// cached returns the result of read for img, from c if the same operation was applied to the same pixels before. read
// must depend on nothing else, not even the position of img, and its result must survive encoding as JSON. c may be nil.
func cached[T any](c RegionCache, operation string, img image.Image, read func() (T, error)) (result T, err error) {
	if c == nil {
		return read()
	}
	key, ok := digestPixels(operation, img)
	if !ok {
		return read()
	}
	value, found := c.Get(key)
	if !found {
		fresh, err := read()
		if err != nil {
			return fresh, err
		}
		if value, err = json.Marshal(fresh); err != nil {
			return fresh, nil //nolint:nilerr // The result is valid, but cannot be cached.
		}
		c.Put(key, value)
	}
	err = json.Unmarshal(value, &result) // also after a miss, so that a result never depends on the cache
	return result, err
}

// digestPixels returns the SHA-256 of an operation's name and an image. ok is false for an unsupported image type.
func digestPixels(operation string, img image.Image) (digest [sha256.Size]byte, ok bool) {
	var pixels []byte
	var stride, depth int
	switch img := img.(type) {
	case *image.Gray:
		pixels, stride, depth = img.Pix, img.Stride, 1
	case *image.RGBA:
		pixels, stride, depth = img.Pix, img.Stride, 4
	default:
		return digest, false
	}
	size, h := img.Bounds().Size(), sha256.New()
	h.Write(fmt.Appendln(nil, operation, size, depth, digestBlock))
	var above, changes []byte
	for y := range size.Y {
		row := pixels[y*stride:][:size.X*depth]
		changes = appendChanges(changes[:0], row, above)
		h.Write(changes)
		above = row
	}
	return [sha256.Size]byte(h.Sum(nil)), true
}

// digestBlock is the number of bytes that appendChanges compares at a time.
const digestBlock = 32

// appendChanges appends to out an unambiguous encoding of row that omits the blocks which equal those of the row above,
// because comparing is much faster than hashing. above is nil for the first row.
func appendChanges(out, row, above []byte) []byte {
	const sameRow, sameBlock, newBlock = 0, 1, 2
	if bytes.Equal(row, above) {
		return append(out, sameRow)
	}
	for from := 0; from < len(row); from += digestBlock {
		to := min(from+digestBlock, len(row))
		if above != nil && bytes.Equal(row[from:to], above[from:to]) {
			out = append(out, sameBlock)
		} else {
			out = append(append(out, newBlock), row[from:to]...)
		}
	}
	return out
}

// Limits of a memoryCache, in bytes.
const (
	maxRegionCacheBytes = 2 << 20
	regionEntryOverhead = 128
)

// memoryCache is the RegionCache for inputs that bring none, as on remote workers. An entry is encrypted with its key,
// and neither the key nor the pixels are stored. The cache therefore holds nothing that can be read without the
// document, and erasing a document need not purge it. The zero value is an empty cache.
type memoryCache struct {
	mu          sync.Mutex
	recent, old map[regionID][]byte // old is dropped when recent has reached half of the limit
	recentBytes int
}

// regionID identifies an entry of a memoryCache. The key cannot be derived from it.
type regionID [sha256.Size]byte

func newCipher(key [sha256.Size]byte) (cipher.AEAD, error) {
	block, err := aes.NewCipher(key[:])
	if err != nil {
		return nil, err
	}
	return cipher.NewGCMWithRandomNonce(block)
}

// Get implements RegionCache.
func (c *memoryCache) Get(key [sha256.Size]byte) ([]byte, bool) {
	box, err := newCipher(key)
	if err != nil {
		return nil, false
	}
	value, err := box.Open(nil, nil, c.get(sha256.Sum256(key[:])), nil)
	return value, err == nil
}

// Put implements RegionCache.
func (c *memoryCache) Put(key [sha256.Size]byte, value []byte) {
	box, err := newCipher(key)
	if err != nil {
		return
	}
	entry := box.Seal(nil, nil, value, nil)
	c.mu.Lock()
	defer c.mu.Unlock()
	c.putLocked(sha256.Sum256(key[:]), entry)
}

// get returns the encrypted entry with the given ID, or nil.
func (c *memoryCache) get(id regionID) []byte {
	c.mu.Lock()
	defer c.mu.Unlock()
	if entry, ok := c.recent[id]; ok {
		return entry
	}
	entry, ok := c.old[id]
	if ok {
		c.putLocked(id, entry)
	}
	return entry
}

func (c *memoryCache) putLocked(id regionID, entry []byte) {
	size := len(entry) + regionEntryOverhead
	if size > maxRegionCacheBytes/2 {
		return
	}
	if c.recent == nil || c.recentBytes+size > maxRegionCacheBytes/2 {
		c.old, c.recent, c.recentBytes = c.recent, map[regionID][]byte{}, 0
	}
	c.recent[id] = entry
	c.recentBytes += size
}
