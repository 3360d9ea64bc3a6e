package extract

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

// Limits of a regionCache, in bytes.
const (
	maxRegionCacheBytes = 2 << 20
	regionEntryOverhead = 128
)

// regionCache holds what was read from small images, because a supplier's logo or footer has the same pixels on every
// invoice. An entry is found and encrypted with keys derived from the pixels, and the pixels are not stored. The cache
// therefore holds nothing that can be read without the document, and erasing a document need not purge it.
//
// The zero value is an empty cache. It is safe for concurrent use.
type regionCache struct {
	mu          sync.Mutex
	recent, old map[regionID][]byte // old is dropped when recent has reached half of the limit
	recentBytes int
}

// regionID identifies a cache entry. The encryption key cannot be derived from it.
type regionID [sha256.Size]byte

// cached returns the result of read for img, from c if the same operation was applied to the same pixels before. read
// must depend on nothing else, not even the position of img, and its result must survive encoding as JSON.
func cached[T any](c *regionCache, operation string, img image.Image, read func() (T, error)) (result T, err error) {
	key, ok := digestPixels(operation, img)
	if !ok {
		return read()
	}
	block, err := aes.NewCipher(key)
	if err != nil {
		return result, err
	}
	box, err := cipher.NewGCMWithRandomNonce(block)
	if err != nil {
		return result, err
	}
	id := regionID(sha256.Sum256(key))
	if plain, err := box.Open(nil, nil, c.get(id), nil); err == nil {
		err = json.Unmarshal(plain, &result)
		return result, err
	}
	if result, err = read(); err != nil {
		return result, err
	}
	if plain, err := json.Marshal(result); err == nil {
		c.put(id, box.Seal(nil, nil, plain, nil))
	}
	return result, nil
}

// digestPixels returns the SHA-256 of an operation's name and an image. ok is false for an unsupported image type.
func digestPixels(operation string, img image.Image) (digest []byte, ok bool) {
	var pixels []byte
	var stride, depth int
	switch img := img.(type) {
	case *image.Gray:
		pixels, stride, depth = img.Pix, img.Stride, 1
	case *image.RGBA:
		pixels, stride, depth = img.Pix, img.Stride, 4
	default:
		return nil, false
	}
	size, h := img.Bounds().Size(), sha256.New()
	h.Write(fmt.Appendln(nil, operation, size, depth))
	var above []byte
	for y := range size.Y {
		row := pixels[y*stride:][:size.X*depth]
		if bytes.Equal(row, above) { // comparing is much faster than hashing, and many rows are blank
			h.Write([]byte{0})
			continue
		}
		h.Write([]byte{1})
		h.Write(row)
		above = row
	}
	return h.Sum(nil), true
}

// get returns the encrypted entry with the given ID, or nil.
func (c *regionCache) get(id regionID) []byte {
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

func (c *regionCache) put(id regionID, entry []byte) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.putLocked(id, entry)
}

func (c *regionCache) putLocked(id regionID, entry []byte) {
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
