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

// slotsPerRendition is the number of processing slots for which one rendition may be written at a time. Further
// requests wait, so that downloads leave most of the CPU and of the PDF engine to processing.
const slotsPerRendition = 4

// Rendition returns a temporary file with a processed document as a searchable PDF, as text or as Markdown. The file is
// complete, so a slow download holds no slot. The caller must close it.
func (w *Worker) Rendition(ctx context.Context, r doc.Record, format rendition.Format) (f blob.File, info rendition.Info, err error) {
	select {
	case w.renditionSlots <- struct{}{}:
		defer func() { <-w.renditionSlots }()
	case <-ctx.Done():
		return nil, info, context.Cause(ctx)
	}
	if _, encrypted := w.passwords.Load(r.ID); encrypted { // decrypted content never reaches the disk
		var content bytes.Buffer
		if info, err = w.writeRendition(ctx, &content, r, format); err != nil {
			return nil, info, err
		}
		return memoryFile{bytes.NewReader(content.Bytes())}, info, nil
	}
	spool, err := blob.NewSpoolFile(w.cfg.SpoolDir)
	if err != nil {
		return nil, info, err
	}
	out := bufio.NewWriter(spool)
	if info, err = w.writeRendition(ctx, out, r, format); err == nil {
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

// writeRendition writes a rendition from the original and its words, which are read again if no node has cached them.
func (w *Worker) writeRendition(ctx context.Context, out io.Writer, r doc.Record, format rendition.Format) (info rendition.Info, err error) {
	ctx, cancel := context.WithTimeout(ctx, w.cfg.FileTimeout)
	defer cancel()
	defer w.cfg.Log.DropIfErased(r)
	in, done, err := w.openInput(ctx, r)
	if err != nil {
		return info, err
	}
	defer done()
	words, err := w.PageText(ctx, r)
	if err == nil {
		document := rendition.Document{Reading: words, Result: r.Result, Title: r.Name, Part: r.Channel == fromBatch}
		info, err = w.cfg.Reader.WriteRendition(ctx, out, format, in, document)
	}
	switch {
	case doc.DetailOf(err) == doc.DetailPassword:
		const message = "the file is encrypted, and this node does not have its password: reprocess the document with the password"
		return info, &doc.Error{Code: doc.Conflict, Detail: doc.DetailPassword, Message: message}
	case errors.Is(err, context.DeadlineExceeded):
		return info, doc.Unreadable(doc.DetailTimeout, "processing exceeded this node's time limit (limits.file_timeout); retry, or raise the limit", nil)
	}
	return info, err
}

// memoryFile is a blob.File in memory.
type memoryFile struct{ *bytes.Reader }

// Close implements io.Closer.
func (memoryFile) Close() error { return nil }
