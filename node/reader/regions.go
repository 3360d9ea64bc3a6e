package reader

import (
	"crypto/sha256"
	"encoding/hex"

	"github.com/recto-edge/recto/node/extract"
	"github.com/recto-edge/recto/node/store/cache"
)

// regionCache is the node's cache as the extract.RegionCache of one file.
type regionCache struct {
	r      *Reader
	digest string // of the file
}

// withRegionCache returns in with the node's cache for what is read from its images. Nothing of a password-protected file
// may be stored, and nothing that erasure could not find by the file's digest.
func (r *Reader) withRegionCache(in extract.Input) extract.Input {
	if r.cache != nil && in.SHA256 != "" && in.Password == "" && in.Regions == nil {
		in.Regions = regionCache{r, in.SHA256}
	}
	return in
}

// key adds the models and settings to the digest of a region.
func (c regionCache) key(region [sha256.Size]byte) string {
	return cache.Key(hex.EncodeToString(region[:]), c.r.settingsKey(), c.r.engine.Models()...)
}

// Get implements extract.RegionCache.
func (c regionCache) Get(region [sha256.Size]byte) ([]byte, bool) {
	return c.r.cache.Region(c.key(region))
}

// Put implements extract.RegionCache.
func (c regionCache) Put(region [sha256.Size]byte, value []byte) {
	if err := c.r.cache.PutRegion(c.digest, c.key(region), value); err != nil {
		c.r.log.Warn("cannot cache the text of an image; it will be read again", "error", err)
	}
}
