package main

import (
	"context"
	"errors"
	"log/slog"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"

	"github.com/recto-edge/recto/lab/growth/site"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/index"
	"github.com/recto-edge/recto/node/store/search/pages"
)

// writeSearchIndex fills the full-text index with a text for each document, as if the invoices were printed ones.
func (f *dataGenerator) writeSearchIndex(ctx context.Context, docIndex *index.Index) error {
	store, err := pages.Open(filepath.Join(f.dir, "pages.db"), slog.New(slog.DiscardHandler))
	if err != nil {
		return err
	}
	source := &generatedTexts{site: f.site, index: docIndex}
	stop := store.StartIndexer(pages.Config{Documents: source, Reader: source})
	err = site.Until(ctx, "the search index is filled", source.isExhausted)
	stop()
	return errors.Join(err, store.Close())
}

// generatedTexts implements pages.Documents and pages.Reader without decoding any record.
type generatedTexts struct {
	site        site.Site
	index       *index.Index
	listed      sync.Map // doc.Arrival by ID, until its text is read
	outstanding atomic.Int64
	ended       atomic.Bool
}

// isExhausted reports whether the texts of all documents have been read.
func (g *generatedTexts) isExhausted() bool { return g.ended.Load() && g.outstanding.Load() == 0 }

func (g *generatedTexts) List(_ context.Context, q doc.Query) (doc.List, error) {
	list, err := g.index.List(q)
	for i, d := range list.Documents {
		if list.Documents[i].Pages = 0; d.State == doc.StateDone && d.ReceivedAt.Before(g.site.End()) {
			list.Documents[i].Pages = 1
			g.listed.Store(d.ID, doc.Arrival{ID: d.ID, ReceivedAt: d.ReceivedAt})
			g.outstanding.Add(1)
		}
	}
	g.ended.Store(list.Next == "")
	return list, err
}

func (g *generatedTexts) Get(_ context.Context, id doc.ID) (doc.Record, error) {
	arrival, ok := g.listed.LoadAndDelete(id)
	if !ok {
		return doc.Record{}, doc.Errorf(doc.NotFound, "the document %s was not listed", id)
	}
	return doc.Record{Arrival: arrival.(doc.Arrival), State: doc.StateDone}, nil
}

func (g *generatedTexts) CachedPageText(r doc.Record) (doc.Reading, bool) {
	defer g.outstanding.Add(-1)
	var page doc.Page
	for word := range strings.FieldsSeq(g.site.InvoiceAt(r.ReceivedAt).Text()) {
		page.Words = append(page.Words, doc.Word{Text: word})
	}
	return doc.Reading{Pages: []doc.Page{page}}, true
}

func (*generatedTexts) RereadPages(context.Context, doc.Record) (doc.Reading, error) {
	return doc.Reading{}, errors.ErrUnsupported // every text is cached
}

// UnreadText implements pages.Reader. The generated documents are no e-mails.
func (*generatedTexts) UnreadText(context.Context, doc.Record) (string, error) { return "", nil }
