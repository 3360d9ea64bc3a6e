package export

import (
	"context"
	"io"
	"runtime"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
)

// endless generates n documents without storing them, and measures the heap meanwhile.
type endless struct {
	few, n, given int
	// The largest heap during the first few documents, and during all.
	early, most uint64
}

func (e *endless) Select(context.Context, doc.Query, doc.ID, int) ([]doc.Record, doc.ID, error) {
	var out []doc.Record
	for range min(pageSize, e.n-e.given) {
		out = append(out, bill(e.given))
		e.given++
	}
	if e.given%(5*pageSize) == 0 || e.given == e.n {
		runtime.GC()
		runtime.GC() // the second collection empties the pools
		var m runtime.MemStats
		runtime.ReadMemStats(&m)
		if e.most = max(e.most, m.HeapAlloc); e.given <= e.few {
			e.early = e.most
		}
	}
	if e.given == e.n {
		return out, "", nil
	}
	return out, out[len(out)-1].ID, nil
}

// Not parallel: it measures the memory of the whole process.
func TestWrite_TakesNoMoreMemoryForMoreDocuments(t *testing.T) {
	testenv.Slow(t)
	const maxGrowth = 100 // bytes for each further document
	for _, format := range doc.ExportFormats {
		docs := &endless{few: 2_000, n: 8_000}
		if format == doc.ExportParquet { // the heap grows until a row group is full
			docs.few, docs.n = 20_000, 50_000
		}
		f, err := New(docs, doc.Export{Format: format}, invoice)
		if err != nil {
			t.Fatal(err)
		}
		if err := f.Write(t.Context(), io.Discard); err != nil {
			t.Fatal(err)
		}
		t.Logf("%s: %d kB, %d kB", format, docs.early>>10, docs.most>>10)
		if docs.most > docs.early+uint64(maxGrowth*(docs.n-docs.few)) {
			t.Errorf("%s: %d bytes for %d documents, %d for %d", format, docs.early, docs.few, docs.most, docs.n)
		}
	}
}
