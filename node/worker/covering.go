package worker

import (
	"context"
	"slices"
	"sync"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/extract/read/decode"
)

// maxCoveringCache limits the size of a coveringCache, in bytes.
const maxCoveringCache = 32 << 20

// CoveringText returns the subjects and the texts of the emails that delivered any page of r, and the documents that
// contain those emails. It reads their original files, which hold the only stored copy, regardless of the access scope.
// [decode.CoveringTextOmitted] stands for a container that is erased or cannot be read. Callers must not store the text.
func (w *Worker) CoveringText(ctx context.Context, r doc.Record) (text string, emails []doc.ID) {
	ctx = accessscope.Unrestricted(ctx)
	s := coveringSearch{worker: w, seen: map[doc.ID]bool{r.ID: true}}
	isMerged := func(warning doc.Warning) bool { return warning.Code == doc.WarnPartsMerged }
	if r.Result != nil && slices.ContainsFunc(r.Result.WarningDetails, isMerged) { // this spares opening other files
		s.addText(ctx, r, r.ID)
	}
	s.addOrigins(ctx, r)
	if s.err != nil {
		w.log.Warn("cannot read the covering email of a document", "id", r.ID, "error", s.err)
	}
	return s.text, s.emails
}

// coveringSearch follows the pages of a document back to the files in which they arrived.
type coveringSearch struct {
	worker *Worker
	seen   map[doc.ID]bool
	text   string
	emails []doc.ID
	err    error // the last one
}

// addOrigins adds the texts that cover the documents whose pages r has, and the text that covers r in its container.
func (s *coveringSearch) addOrigins(ctx context.Context, r doc.Record) {
	if r.Assembly == nil && r.Channel == fromArchive {
		if container, ok := s.load(ctx, r.Parent); ok {
			if s.addText(ctx, container, r.ID); s.visit(container.ID) {
				s.addOrigins(ctx, container)
			}
		}
		return
	}
	sources := []doc.ID{r.Parent} // all that tombstones and parts without an assembly name
	if r.Assembly != nil {
		for _, page := range r.Assembly.Sources {
			sources = append(sources, page.Document)
		}
	}
	for _, id := range sources {
		if id == "" || !s.visit(id) {
			continue
		}
		if source, ok := s.load(ctx, id); ok {
			if source.State != doc.StateErased { // the parts of a batch outlive the batch
				s.addText(ctx, source, id)
			}
			s.addOrigins(ctx, source)
		}
	}
}

// visit reports whether the search reaches the document id for the first time.
func (s *coveringSearch) visit(id doc.ID) bool {
	isNew := !s.seen[id]
	s.seen[id] = true
	return isNew
}

func (s *coveringSearch) load(ctx context.Context, id doc.ID) (doc.Record, bool) {
	r, _, err := s.worker.cfg.Log.Latest(ctx, id)
	if err != nil {
		s.text, s.err = decode.JoinCoveringTexts(decode.CoveringTextOmitted, s.text), err
	}
	return r, err == nil
}

// addText adds the text in file that covers the document id, which is a part of file or file itself.
func (s *coveringSearch) addText(ctx context.Context, file doc.Record, id doc.ID) {
	text := decode.CoveringTextOmitted
	if file.State != doc.StateErased {
		texts, err := s.worker.loadCoveringTexts(ctx, file)
		if err != nil {
			s.err = err
		} else if found, ok := texts[id]; ok || len(texts) == 0 || id == file.ID {
			text = found
		}
	}
	if s.text = decode.JoinCoveringTexts(text, s.text); text != "" && text != decode.CoveringTextOmitted {
		s.emails = append(s.emails, file.ID)
	}
}

// loadCoveringTexts returns the covering text of each document in file. It is empty if file contains no email.
func (w *Worker) loadCoveringTexts(ctx context.Context, file doc.Record) (map[doc.ID]string, error) {
	ctx, cancel := context.WithTimeout(ctx, w.cfg.FileTimeout)
	defer cancel()
	unlock, err := w.viewLocks.lock(ctx, "covering/"+file.SHA256) // its parts are decided at the same time
	if err != nil {
		return nil, err
	}
	defer unlock()
	texts, ok := w.covering.get(file.ID)
	if !ok {
		if texts, err = w.readCoveringTexts(ctx, file); err == nil {
			w.covering.put(file.ID, texts)
		}
	}
	return texts, err
}

func (w *Worker) readCoveringTexts(ctx context.Context, file doc.Record) (map[doc.ID]string, error) {
	in, done, err := w.openInput(ctx, file)
	if err != nil {
		return nil, err
	}
	defer done()
	messages, err := decode.ReadMessages(ctx, decode.Input{Name: in.Name, R: in.R, Size: in.Size})
	if err != nil || messages.Text == "" {
		return nil, err
	}
	in.SHA256, in.Cut = "", nil // cached words have no parts
	words, err := w.cfg.Reader().Words(ctx, in)
	if err != nil {
		return nil, err
	}
	texts := map[doc.ID]string{}
	if len(words.Reading.Pages) > 0 && messages.HasPDF { // the pages are not the body, but an invoice's PDF
		texts[file.ID] = messages.Text
	}
	for _, part := range words.Parts {
		ids, err := partIDs(file, part, nil)
		if err != nil {
			return nil, err
		}
		for _, id := range ids {
			texts[id] = decode.JoinCoveringTexts(texts[id], part.CoveringText)
		}
	}
	return texts, nil
}

// coveringCache holds covering texts in memory, so that an email is not unpacked again for each of its attachments.
// The zero value is ready for use.
type coveringCache struct {
	mu    sync.Mutex
	texts map[doc.ID]map[doc.ID]string // by file, then by document
	size  int                          // of all that was added since the cache was last emptied
}

func (c *coveringCache) get(id doc.ID) (map[doc.ID]string, bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	texts, ok := c.texts[id]
	return texts, ok
}

// put caches the covering texts of a file. A full cache is emptied first.
func (c *coveringCache) put(id doc.ID, texts map[doc.ID]string) {
	const overhead = 128 // bytes for each entry of a map
	size := overhead
	for _, text := range texts {
		size += overhead + len(text)
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.size += size; c.texts == nil || c.size > maxCoveringCache {
		c.texts, c.size = map[doc.ID]map[doc.ID]string{}, size
	}
	c.texts[id] = texts
}

func (c *coveringCache) remove(id doc.ID) {
	c.mu.Lock()
	defer c.mu.Unlock()
	delete(c.texts, id)
}
