package rendition_test

import (
	"testing"

	"github.com/recto-edge/recto/node/reader/ocrcache"
)

func TestMain(m *testing.M) {
	ocrcache.Enable()
	m.Run()
}
