package worker

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract"
	"github.com/recto-edge/recto/node/store/migrate"
	"github.com/recto-edge/recto/node/sys/background"
)

const (
	minPagesToShare    = 8        // minimum pages for a document to be shared among nodes
	maxPagesPerRequest = 16       // pages per request
	maxPeerResponse    = 64 << 20 // bytes per response
)

var (
	errPeerLacksLanguage = errors.New("the node cannot read the script of the document")
	errNoSlot            = doc.Errorf(doc.Unavailable, "no worker is free")
)

// Routes for requests between nodes. The paths must stay the same across versions.
const (
	PathPages    = "/pages"
	PathWords    = "/words/"
	PathPassword = "/secret"
	PathUnstored = "/unstored/"
)

// PagesRequest is a request to another node or a remote worker to read the text of some pages of a file.
type PagesRequest struct {
	SHA256 string `json:"sha256"`
	Name   string `json:"name"`
	// treat the file as one document and do not split it
	Whole bool `json:"whole"`
	// numbers of the pages to read
	Pages []int `json:"pages"`
	// OCR languages that the other node must use
	Languages string `json:"languages,omitempty"`
	// Unstored replaces SHA256, Name and Whole for a file that is in no store. Without Pages, the whole file is read.
	Unstored *UnstoredFile `json:"unstored,omitempty"`
}

// idlePeerReaders returns one function per idle cluster node; calling the function makes that node read some pages
// of the file. This lets several nodes read a long document in parallel. pages is the document's page count. The
// result is nil for a short or password-protected document.
func (w *Worker) idlePeerReaders(in extract.Input, pages int) []extract.Helper {
	if in.Password != "" {
		return nil
	}
	return w.peerReaders(w.cfg.Members.IdlePeers(), PagesRequest{SHA256: in.SHA256, Name: in.Name, Whole: in.Whole}, pages)
}

// peerReaders returns a function for each of the nodes that requests pages of the file, or nil for a short document.
func (w *Worker) peerReaders(nodes []string, file PagesRequest, pageCount int) (out []extract.Helper) {
	if pageCount < minPagesToShare {
		return nil
	}
	for _, id := range nodes {
		out = append(out, func(ctx context.Context, pages []int) ([]doc.Page, error) {
			req := file
			req.Pages = pages
			return w.requestPages(ctx, id, req)
		})
	}
	return out
}

// requestPages sends req to the node id. It gives up when that node becomes unreachable, because a machine that loses
// power closes no connection.
func (w *Worker) requestPages(ctx context.Context, id string, req PagesRequest) (got []doc.Page, err error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	watchdog := background.New()
	defer watchdog.Stop()
	watchdog.Every(time.Second, func(context.Context) {
		if !slices.Contains(w.cfg.Members.Up(), id) {
			cancel()
		}
	})
	r := w.jobReader(ctx)
	req.Languages = languageSet(r)
	err = w.cfg.Members.Post(ctx, id, PathPages, req, maxPeerResponse, &got)
	if err == nil && slices.ContainsFunc(got, r.ShouldReread) {
		return nil, errPeerLacksLanguage
	}
	return got, err
}

// ReadPagesForPeer reads pages on behalf of another node. It returns Unavailable if no slot is free, or if
// this node uses other OCR languages.
func (w *Worker) ReadPagesForPeer(ctx context.Context, req PagesRequest) ([]doc.Page, error) {
	if len(req.Pages) > maxPagesPerRequest {
		return nil, doc.Errorf(doc.Invalid, "%d pages were requested, but the limit is %d per request", len(req.Pages), maxPagesPerRequest)
	}
	r := w.cfg.Reader()
	if req.Languages != languageSet(r) {
		return nil, doc.Errorf(doc.Unavailable, "no worker is free for these OCR languages")
	}
	ctx, cancel := context.WithTimeout(ctx, w.cfg.FileTimeout)
	defer cancel()
	defer context.AfterFunc(w.stopped, cancel)() // the engines close next, and would report pages as unreadable
	if w.stopped.Err() != nil {
		return nil, errNoSlot
	}
	if req.Unstored != nil {
		return w.readUnstoredForPeer(ctx, r, *req.Unstored, req.Pages)
	}
	release, ok := w.load.tryAcquire()
	if !ok {
		return nil, errNoSlot
	}
	defer release()
	f, done, err := w.files.acquire(ctx, req.SHA256)
	if err != nil {
		return nil, err
	}
	defer done()
	return r.ReadPages(ctx, extract.Input{Name: req.Name, R: f, Size: f.Size(), SHA256: req.SHA256, Whole: req.Whole}, req.Pages)
}

// fetchWordsFromPeers fetches a document's page text from the caches of the other nodes. key is the cache key of
// the text. The bool is false if no node has it.
func (w *Worker) fetchWordsFromPeers(ctx context.Context, key string) (doc.Reading, bool) {
	for _, id := range w.cfg.Members.Up() {
		var got doc.Reading
		if err := w.cfg.Members.Get(ctx, id, PathWords+key, maxPeerResponse, &got); err == nil {
			return migrate.Reading(got), true
		}
	}
	return doc.Reading{}, false
}

// Password is the password of an encrypted document. It is kept in memory only, on every node, because any node
// may process the document.
type Password struct {
	ID       doc.ID `json:"id"`
	Password string `json:"password"`
}

// SetPassword stores a document's password in memory and sends it to all reachable nodes.
func (w *Worker) SetPassword(ctx context.Context, p Password) {
	w.passwords.Store(p.ID, p.Password)
	for _, id := range w.cfg.Members.Up() {
		if err := w.cfg.Members.Post(ctx, id, PathPassword, p, 1<<16, nil); err != nil {
			w.log.Warn("cannot send document password to node; it will prompt again if it processes the document", "member", id, "id", p.ID, "error", err)
		}
	}
}

// ReceivePassword stores a password sent by another node.
func (w *Worker) ReceivePassword(p Password) error {
	if !p.ID.Valid() {
		return doc.Errorf(doc.Invalid, "invalid document ID in password message")
	}
	w.passwords.Store(p.ID, p.Password)
	return nil
}
