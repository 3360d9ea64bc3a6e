package batches

import (
	"context"
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

func TestPreload_SparesTheFirstPreviewTheArchive(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		const archived = 20
		f := newFixture(t)
		export := func(prefix string) {
			for i := range archived {
				f.docs.put(taxed(doc.ID(fmt.Sprintf("%s%04d", prefix, i)), int64(100+i), 19))
			}
			f.create(newCSV)
		}
		export("a")
		restarted := f.otherNode()
		expectNoReads := func(when string) {
			synctest.Wait()
			f.docs.gets = 0
			if p := restarted.preview(); f.docs.gets > 0 || p.AlreadyExported != len(f.docs.records) {
				t.Errorf("%s, a preview reads %d records, and counts %d as exported", when, f.docs.gets, p.AlreadyExported)
			}
		}
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		go restarted.Preload(ctx)
		time.Sleep(preloadDelay)
		expectNoReads("after the start")
		export("b")
		expectNoReads("after another node's batch")
	})
}
