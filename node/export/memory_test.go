package export

import (
	"context"
	"io"
	"runtime"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
)

// endless gives n documents without having them, and looks at the memory meanwhile.
type endless struct {
	n, given int
	most     uint64
}

func (e *endless) Select(context.Context, doc.Query, doc.ID, int) ([]doc.Record, doc.ID, error) {
	var out []doc.Record
	for range min(pageSize, e.n-e.given) {
		out = append(out, bill(e.given))
		e.given++
	}
	if e.given%(20*pageSize) == 0 || e.given == e.n {
		runtime.GC()
		runtime.GC() // what lies in pools for use again goes with the second
		var m runtime.MemStats
		runtime.ReadMemStats(&m)
		e.most = max(e.most, m.HeapAlloc)
	}
	if e.given == e.n {
		return out, "", nil
	}
	return out, out[len(out)-1].ID, nil
}

// Not parallel: it measures the memory of the whole process.
func TestWrite_TakesNoMoreMemoryForMoreDocuments(t *testing.T) {
	testenv.Slow(t)
	const few, many = 20_000, 60_000
	for _, format := range doc.ExportFormats {
		var most [2]uint64
		for i, n := range []int{few, many} {
			docs := &endless{n: n}
			f, err := New(docs, doc.Export{Format: format}, invoice)
			if err != nil {
				t.Fatal(err)
			}
			if err := f.Write(t.Context(), io.Discard); err != nil {
				t.Fatal(err)
			}
			most[i] = docs.most
		}
		t.Logf("%s: %d MB, %d MB", format, most[0]>>20, most[1]>>20)
		if most[1] > most[0]+most[0]/2+4<<20 {
			t.Errorf("%s: %d bytes for %d documents, %d for %d", format, most[0], few, most[1], many)
		}
	}
}
