package read

import (
	"bytes"
	"fmt"
	"io"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/extract/read/decode"
)

type countedContent struct {
	io.ReaderAt
	reads int
}

func (c *countedContent) ReadAt(p []byte, offset int64) (int, error) {
	c.reads++
	return c.ReaderAt.ReadAt(p, offset)
}

func TestLayoutCache_ReadsATextFileOnce(t *testing.T) {
	t.Parallel()
	var text strings.Builder
	for i := range 200 {
		fmt.Fprintf(&text, "Vessel %d has arrived.\n", i)
	}
	render := func(content io.ReaderAt, page int) []byte {
		in := Input{Input: decode.Input{Name: "log.txt", R: content, Size: int64(text.Len())}}
		image, err := New(Config{}).DisplayImage(t.Context(), in, page, 0, 400)
		if err != nil {
			t.Fatal(err)
		}
		return image
	}
	var cache LayoutCache
	for i, page := range []int{1, 2, 1} {
		content := &countedContent{ReaderAt: strings.NewReader(text.String())}
		if !bytes.Equal(render(cache.Attach(content), page), render(content.ReaderAt, page)) {
			t.Errorf("the cache changes the image of page %d", page)
		}
		if isFirst := i == 0; isFirst != (content.reads > 0) {
			t.Errorf("request %d read the file %d times", i+1, content.reads)
		}
	}
}
