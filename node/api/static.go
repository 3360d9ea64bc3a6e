package api

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io/fs"
	"mime"
	"net/url"
	"path"
	"strings"
	"sync"

	"github.com/gofiber/fiber/v3"

	"github.com/recto-edge/recto/node/doc"
)

// static serves embedded files under a path that ends in "/*". Their names hold a
// digest, so browsers may keep them for good.
func (s *Server) static(files fs.FS) handler {
	var tags sync.Map // name to digest; files are embedded and do not change
	return func(c *call) error {
		name, err := url.PathUnescape(c.Params("*"))
		if err != nil || !fs.ValidPath(name) {
			return doc.Errorf(doc.NotFound, "there is nothing at this address")
		}
		raw, err := fs.ReadFile(files, name)
		if err != nil {
			return &doc.Error{Code: doc.NotFound, Message: "there is nothing at this address", Err: err}
		}
		tag, ok := tags.Load(name)
		if !ok {
			tag, _ = tags.LoadOrStore(name, ETag(raw))
		}
		same := c.unchanged(tag.(string))
		c.Set(fiber.HeaderCacheControl, "public, max-age=31536000, immutable")
		if same {
			return nil
		}
		c.Set(fiber.HeaderContentType, cmp.Or(mime.TypeByExtension(path.Ext(name)), fiber.MIMEOctetStream))
		return c.Send(raw)
	}
}

// ETag is a short digest for ETags.
func ETag(b []byte) string {
	d := sha256.Sum256(b)
	return hex.EncodeToString(d[:16])
}

// unchanged sets the ETag and answers 304 when the client has it already. What
// it guards may be kept by the browser of the one who asked, and asked for again.
func (c *call) unchanged(digest string) bool {
	tag := fmt.Sprintf("%q", digest)
	c.Set(fiber.HeaderETag, tag)
	c.Set(fiber.HeaderCacheControl, "private, no-cache")
	for _, have := range strings.Split(c.Get(fiber.HeaderIfNoneMatch), ",") {
		if strings.TrimPrefix(strings.TrimSpace(have), "W/") == tag {
			c.Status(fiber.StatusNotModified)
			return true
		}
	}
	return false
}

func attachment(name string) string {
	v := mime.FormatMediaType("attachment", map[string]string{"filename": name})
	if v == "" {
		return "attachment"
	}
	return v
}
