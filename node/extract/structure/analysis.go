package structure

import (
	"cmp"
	"sync/atomic"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
)

// maxAnalysedPages bounds the memory of a Pending analysis. Longer files are mostly batches.
const maxAnalysedPages = 50

// Pending holds what splitting has derived from the pages of a file, until extraction takes it over. A nil Pending
// holds nothing.
type Pending struct {
	analysis atomic.Pointer[layout.Analysis]
}

// Start returns pages with a new analysis, which the first call of Analyse continues. Only the first maxAnalysedPages have it.
func Start(pages []doc.Page) ([]doc.Page, *Pending) {
	analysis, pending := &layout.Analysis{}, &Pending{}
	pending.analysis.Store(analysis)
	n := min(len(pages), maxAnalysedPages)
	return append(analysis.Attach(pages[:n]), pages[n:]...), pending
}

// Analyse returns pages with an analysis that no other call shares. The analysis computes rows, cells and blocks when a
// later stage first asks for them, and keeps them for the others.
func Analyse(pages []doc.Page, pending *Pending) []doc.Page {
	var started *layout.Analysis
	if pending != nil {
		started = pending.analysis.Swap(nil)
	}
	return cmp.Or(started, &layout.Analysis{}).Attach(pages)
}
