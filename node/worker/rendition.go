package worker

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"io"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/export/rendition"
	"github.com/recto-edge/recto/node/store/blob"
)

// slotsPerRendition is the number of processing slots for which one rendition may be in each stage at a time. Further
// requests wait, so that downloads leave most of the CPU and of the PDF engine to processing.
const slotsPerRendition = 4

// renditionSlots limits each stage of renditions separately, so that a quick one never waits for OCR or for a PDF.
type renditionSlots struct {
	reading semaphore // of files whose words this node has not cached
	pdf     semaphore
	text    semaphore // also Markdown
}

// newRenditionSlots returns the limits for a node with the given number of processing slots. Each stage has at least
// two slots, so that one long document does not block the others.
func newRenditionSlots(processing int) renditionSlots {
	n := max(2, processing/slotsPerRendition)
	return renditionSlots{reading: make(semaphore, n), pdf: make(semaphore, n), text: make(semaphore, n)}
}

// semaphore holds one token for each running task.
type semaphore chan struct{}

// acquire waits for a free slot until ctx ends.
func (s semaphore) acquire(ctx context.Context) (release func(), err error) {
	select {
	case s <- struct{}{}:
		return func() { <-s }, nil
	case <-ctx.Done():
		return nil, context.Cause(ctx)
	}
}

// Rendition returns a temporary file with a processed document as a searchable PDF, as text or as Markdown. The file is
// complete, so a slow download holds no slot. The caller must close it.
func (w *Worker) Rendition(ctx context.Context, r doc.Record, format rendition.Format) (f blob.File, info rendition.Info, err error) {
	defer w.cfg.Log.DropIfErased(r)
	words, err := w.renditionWords(ctx, r)
	if err != nil {
		return nil, info, explainRenditionError(err)
	}
	slots := w.renditions.text
	if format == rendition.PDF {
		slots = w.renditions.pdf
	}
	release, err := slots.acquire(ctx)
	if err != nil {
		return nil, info, err
	}
	defer release()
	if _, encrypted := w.passwords.Load(r.ID); encrypted { // decrypted content never reaches the disk
		var content bytes.Buffer
		if info, err = w.writeRendition(ctx, &content, r, words, format); err != nil {
			return nil, info, err
		}
		return memoryFile{bytes.NewReader(content.Bytes())}, info, nil
	}
	spool, err := blob.NewSpoolFile(w.cfg.SpoolDir)
	if err != nil {
		return nil, info, err
	}
	out := bufio.NewWriter(spool)
	if info, err = w.writeRendition(ctx, out, r, words, format); err == nil {
		err = out.Flush()
	}
	if err == nil {
		spool.Length, err = spool.Seek(0, io.SeekCurrent)
	}
	if err != nil {
		return nil, info, errors.Join(err, spool.Close())
	}
	return spool, info, nil
}

// renditionWords returns the words of a document. The file is read again if no node has cached them.
func (w *Worker) renditionWords(ctx context.Context, r doc.Record) (doc.Reading, error) {
	if words, ok := w.viewedText(r); ok {
		return words, nil
	}
	if words, ok := w.cachedWords(ctx, r); ok {
		return words, nil
	}
	release, err := w.renditions.reading.acquire(ctx)
	if err != nil {
		return doc.Reading{}, err
	}
	defer release()
	ctx, cancel := context.WithTimeout(ctx, w.cfg.FileTimeout)
	defer cancel()
	return w.PageText(ctx, r)
}

// writeRendition writes a rendition from the original and its words.
func (w *Worker) writeRendition(
	ctx context.Context, out io.Writer, r doc.Record, words doc.Reading, format rendition.Format,
) (rendition.Info, error) {
	ctx, cancel := context.WithTimeout(ctx, w.cfg.FileTimeout)
	defer cancel()
	in, done, err := w.openInput(ctx, r)
	if err != nil {
		return rendition.Info{}, err
	}
	defer done()
	document := rendition.Document{Reading: words, Result: r.Result, Title: r.Name, Part: r.Channel == fromBatch}
	info, err := w.cfg.Reader().WriteRendition(ctx, out, format, in, document)
	return info, explainRenditionError(err)
}

// explainRenditionError returns err with advice for the causes that a user can remove.
func explainRenditionError(err error) error {
	switch {
	case doc.DetailOf(err) == doc.DetailPassword:
		const message = "the file is encrypted, and this node does not have its password: reprocess the document with the password"
		return &doc.Error{Code: doc.Conflict, Detail: doc.DetailPassword, Message: message}
	case errors.Is(err, context.DeadlineExceeded):
		return doc.Unreadable(doc.DetailTimeout, "processing exceeded this node's time limit (limits.file_timeout); retry, or raise the limit", nil)
	}
	return err
}

// memoryFile is a blob.File in memory.
type memoryFile struct{ *bytes.Reader }

// Close implements io.Closer.
func (memoryFile) Close() error { return nil }
