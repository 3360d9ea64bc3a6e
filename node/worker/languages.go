package worker

import (
	"context"
	"fmt"
	"slices"
	"sync"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/ocr/alphabet"
	"github.com/recto-edge/recto/node/reader"
	"github.com/recto-edge/recto/node/store/setting"
)

// Languages owns the OCR languages of a node: the setting that all nodes share or, while there is none, the node's
// configuration. It is safe for concurrent use.
type Languages struct {
	shared     setting.Setting[[]string]
	configured *reader.Reader

	mu      sync.Mutex
	current *reader.Reader
}

// NewLanguages returns the Languages that are stored in state. configured is a Reader for the node's configuration.
func NewLanguages(state setting.Store, configured *reader.Reader) *Languages {
	return &Languages{shared: setting.New[[]string](state, "ocr", "languages"), configured: configured, current: configured}
}

// Get returns the codes of the languages in use, and reports whether they come from the shared setting. It omits codes
// that this program does not support.
func (l *Languages) Get() (codes []string, shared bool) {
	if codes, shared = l.shared.Lookup(); !shared {
		return l.configured.Languages(), false
	}
	return slices.DeleteFunc(codes, func(code string) bool { _, known := alphabet.Lookup(code); return !known }), true
}

// Set stores the languages for all nodes. Without codes, OCR detects the language of each page. Errors: Invalid,
// Conflict, Unavailable.
func (l *Languages) Set(ctx context.Context, codes []string) error {
	if err := alphabet.CheckLanguages(codes); err != nil {
		return doc.Errorf(doc.Invalid, "%w", err)
	}
	return l.shared.Set(ctx, slices.Compact(slices.Sorted(slices.Values(codes))))
}

// Reset deletes the shared setting, so that each node uses its own configuration again.
func (l *Languages) Reset(ctx context.Context) error { return l.shared.Delete(ctx) }

// Reader returns a Reader for the languages in use. It returns the same pointer until the languages change.
func (l *Languages) Reader() *reader.Reader {
	l.mu.Lock()
	defer l.mu.Unlock()
	if codes, _ := l.Get(); !slices.Equal(codes, l.current.Languages()) {
		l.current, _ = l.configured.WithLanguages(codes) // Get returns only supported codes
	}
	return l.current
}

// jobReaderKey is the context key of a job's Reader.
type jobReaderKey struct{}

// pinReader returns a context in which jobReader always returns the Reader that is current now. A job thus caches its
// words under the languages in which they were read, even if the setting changes meanwhile.
func (w *Worker) pinReader(ctx context.Context) context.Context {
	return context.WithValue(ctx, jobReaderKey{}, w.cfg.Reader())
}

// jobReader returns the Reader that pinReader has put into ctx, or else the current one.
func (w *Worker) jobReader(ctx context.Context) *reader.Reader {
	if r, ok := ctx.Value(jobReaderKey{}).(*reader.Reader); ok {
		return r
	}
	return w.cfg.Reader()
}

// languageSet returns a text that is never empty, and is equal for Readers with the same languages.
func languageSet(r *reader.Reader) string {
	return fmt.Sprint(slices.Compact(slices.Sorted(slices.Values(r.Languages()))))
}
