package memnode

import (
	"os"
	"sync"
	"testing"

	"github.com/recto-edge/recto/node/reader"
)

// shared holds the engines for all nodes of the process.
var shared struct {
	sync.Mutex
	reader *reader.Reader
	words  string // folder with the recognised words; it exists while users > 0
	users  int
}

// shareReader returns the reader of the process, for use until the test ends. The reader saves words, so that no page
// is recognised twice, but caches no results, which depend on the node.
func shareReader(t testing.TB) *reader.Reader {
	t.Helper()
	shared.Lock()
	defer shared.Unlock()
	var err error
	if shared.reader == nil {
		if shared.words, err = os.MkdirTemp("", "recto-words-"); err == nil {
			shared.reader, err = reader.Open(reader.Config{Parallel: reader.Workers(0), SavedWords: shared.words})
		}
	} else if shared.users == 0 {
		err = os.Mkdir(shared.words, 0o700)
	}
	if err != nil {
		t.Fatal(err)
	}
	shared.users++
	t.Cleanup(func() {
		shared.Lock()
		defer shared.Unlock()
		if shared.users--; shared.users == 0 {
			if err := os.RemoveAll(shared.words); err != nil {
				t.Error(err)
			}
		}
	})
	return shared.reader
}
