package worker

import (
	"context"
	"io"
	"sync"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract"
	"github.com/recto-edge/recto/node/reader"
)

// Unstored describes an extraction whose result is not stored.
type Unstored struct {
	Type doc.Type
	// IsSaved applies the master data, and what the saved type of the same name has learned.
	IsSaved bool
	File    *io.SectionReader
	Reading *doc.Reading // the words of File, if they are known
	Record  doc.Record   // the document to read if File is nil
}

// ReadWithSchema runs the extraction u; see reader.Reader.ReadWithSchema. As many files are
// read at once as the node has slots, and the others wait. Waiting for complete occupies no slot.
func (w *Worker) ReadWithSchema(
	ctx context.Context, u Unstored, complete func(context.Context, reader.Document) doc.Result,
) (reader.FileResult, error) {
	select {
	case w.adHocSlots <- struct{}{}:
	case <-ctx.Done():
		return reader.FileResult{}, doc.Errorf(doc.Unavailable, "this node is too busy to read the file: retry later")
	}
	w.load.add(1)
	release := sync.OnceFunc(func() { w.load.add(-1); <-w.adHocSlots })
	defer release()
	types, err := w.cfg.Types.List(ctx)
	if err != nil {
		return reader.FileResult{}, err
	}
	known, err := w.cfg.Learner.For(ctx, doc.Record{})
	if err != nil {
		return reader.FileResult{}, err
	}
	in, done, err := w.unstoredInput(ctx, u)
	if err != nil {
		return reader.FileResult{}, err
	}
	defer done()
	in.Question, in.Spare = extract.Question{Types: types, Knowledge: extract.Known(known)}, w.load.tryAcquire
	if u.IsSaved {
		in.Type, in.Site = u.Type.Name, w.cfg.Books.MasterData()
	}
	out := w.cfg.Reader().ReadWithSchema(ctx, in, u.Type, func(ctx context.Context, d reader.Document) doc.Result {
		release()
		return complete(ctx, d)
	})
	if out.Error != nil {
		return out, out.Error
	}
	return out, nil
}

// unstoredInput opens the file of u. A stored document comes with its words.
func (w *Worker) unstoredInput(ctx context.Context, u Unstored) (in extract.Input, done func(), err error) {
	if u.File != nil {
		return extract.Input{R: u.File, Size: u.File.Size(), Reading: u.Reading}, func() {}, nil
	}
	words, err := w.PageText(ctx, u.Record)
	if err != nil {
		return in, nil, err
	}
	if in, done, err = w.openInput(ctx, u.Record); len(words.Pages) > 0 {
		in.Reading = &words
	}
	return in, done, err
}

// IsEncrypted reports whether a document was opened with a password. No model may receive such a document.
func (w *Worker) IsEncrypted(id doc.ID) bool {
	_, ok := w.passwords.Load(id)
	return ok
}
