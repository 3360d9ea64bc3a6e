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
	IsSaved  bool
	File     *io.SectionReader
	Encoding string       // that was chosen for File
	Reading  *doc.Reading // the words of File, if they are known
	Record   doc.Record   // the document to read if File is nil
}

// ReadWithSchema runs the extraction u; see reader.Reader.ReadWithSchema. While this node is busy, another node or a
// remote worker may read the pages. Waiting for complete occupies no slot, and does not count in UnstoredCount.
func (w *Worker) ReadWithSchema(
	ctx context.Context, u Unstored, complete func(context.Context, reader.Document) doc.Result,
) (reader.FileResult, error) {
	ctx = w.pinReader(ctx)
	w.unstored.length.Add(1)
	dequeue := sync.OnceFunc(func() { w.unstored.length.Add(-1) })
	defer dequeue()
	share, free, err := w.awaitSlot(ctx, &u)
	if err != nil {
		if ctx.Err() != nil {
			err = doc.Errorf(doc.Unavailable, "this node is too busy to read the file: retry later")
		}
		return reader.FileResult{}, err
	}
	w.load.add(1)
	release := sync.OnceFunc(func() { w.load.add(-1); free(); dequeue() })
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
	in.Share = share
	if u.IsSaved {
		in.Type, in.Site = u.Type.Name, w.cfg.Books.MasterData()
	}
	out := w.jobReader(ctx).ReadWithSchema(ctx, in, u.Type, func(ctx context.Context, d reader.Document) doc.Result {
		release()
		return complete(ctx, d)
	})
	if out.Error != nil {
		return out, out.Error
	}
	return out, nil
}

// awaitSlot waits until this node may process u, which it may until free is called. It sets u.Reading if a helper has
// read the file meanwhile. share is the file's extract.Input.Share.
func (w *Worker) awaitSlot(ctx context.Context, u *Unstored) (share func(int) []extract.Helper, free func(), err error) {
	if u.File == nil || u.Reading != nil {
		free, err = w.unstored.slotsFor(u.Reading).acquire(ctx)
		return nil, free, err
	}
	file, withdraw, err := w.shareFile(ctx, u.File)
	if err != nil {
		return nil, nil, err
	}
	var release func()
	if u.Reading, release, err = w.admitUnstored(ctx, file); err != nil {
		withdraw()
		return nil, nil, err
	}
	if !file.wasOpened() {
		share = func(pages int) []extract.Helper {
			return w.peerReaders(w.cfg.Members.UnstoredReaders(), PagesRequest{Unstored: &file.ref}, pages)
		}
	}
	return share, func() { withdraw(); release() }, nil
}

// unstoredInput opens the file of u. A stored document comes with its words.
func (w *Worker) unstoredInput(ctx context.Context, u Unstored) (in extract.Input, done func(), err error) {
	if u.File != nil {
		return extract.Input{R: u.File, Size: u.File.Size(), Encoding: u.Encoding, Reading: u.Reading}, func() {}, nil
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
