package remote

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"io"
	"net/http"

	"github.com/recto-edge/recto/cluster"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/membership"
	"github.com/recto-edge/recto/node/reader"
	"github.com/recto-edge/recto/node/store/blob"
	"github.com/recto-edge/recto/node/store/migrate"
)

// Paths of the worker API on the peer port. They must stay compatible between versions.
const (
	pathWorker     = "/worker"
	pathJob        = "/worker/job"
	maxResultBytes = 256 << 20 // limit on the result that a worker uploads
)

// Config holds the dependencies and settings of a Pool.
type Config struct {
	Control *cluster.Cluster
	Auth    *auth.Auth
	Open    func(ctx context.Context, key string) (blob.File, error) // opens an original
	Takes   func() bool                                              // reports whether this node accepts documents
	Version string
	Reader  func() *reader.Reader // returns the Reader for the current OCR languages
	Limits  reader.Limits
}

// Setup is the reader configuration that workers must use so that their results match those of the nodes.
type Setup struct {
	Version   string        `json:"version"`
	Models    []string      `json:"models"`
	Languages []string      `json:"languages"`
	Limits    reader.Limits `json:"limits"`
	Members   []string      `json:"members"` // host:port of all active nodes
}

// fingerprint returns a hash of the settings in s that affect the result of reading.
func (s Setup) fingerprint() string {
	s.Version, s.Members = "", nil
	raw, _ := json.Marshal(s) // cannot fail for strings and numbers
	sum := sha256.Sum256(raw)
	return hex.EncodeToString(sum[:])
}

// currentSetup returns this node's reader configuration and the peer addresses of the active nodes.
func (p *Pool) currentSetup() Setup {
	r := p.cfg.Reader()
	s := Setup{Version: p.cfg.Version, Models: r.Models(), Languages: r.Languages(), Limits: p.cfg.Limits}
	for _, m := range p.cfg.Control.Members() {
		if m.State == cluster.Active && m.Peer != "" {
			s.Members = append(s.Members, m.Peer)
		}
	}
	return s
}

// pollRequest is the body of a worker's request for a document.
type pollRequest struct {
	doc.WorkerMachine
	// fingerprint of the Setup that the worker uses
	Setup string `json:"setup"`
	// always set; some nodes lease no unstored file to a worker that does not declare it
	ReadsUnstored bool `json:"reads_unstored,omitempty"`
}

// jobOffer is the response to a poll: a document leased to the worker.
type jobOffer struct {
	// ID of the lease
	Job    string `json:"job"`
	Name   string `json:"name"`
	SHA256 string `json:"sha256"`
	// treat the file as one document and do not split it
	Whole bool `json:"whole,omitempty"`
	// read the file for an extraction by schema, and neither cache nor log any of its content
	Unstored bool `json:"unstored,omitempty"`
}

// Serve registers the worker API on the peer port.
func (p *Pool) Serve() {
	for pattern, handle := range map[string]http.HandlerFunc{
		"GET " + pathWorker:            func(w http.ResponseWriter, _ *http.Request) { membership.Answer(w, p.currentSetup()) },
		"POST " + pathWorker:           p.handlePoll,
		"GET " + pathJob + "/{job}":    p.handleDownload,
		"PUT " + pathJob + "/{job}":    p.handleHeartbeat,
		"POST " + pathJob + "/{job}":   p.handleResult,
		"DELETE " + pathJob + "/{job}": p.handleRelease,
	} {
		p.cfg.Control.HandleGuests(pattern, p.requireWorkerKey(handle))
	}
}

// requireWorkerKey wraps h so that it rejects requests without a worker's API key.
func (p *Pool) requireWorkerKey(h http.HandlerFunc) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		secret, _ := auth.CutScheme(r.Header.Get("Authorization"), "Bearer")
		caller, err := p.cfg.Auth.CheckKey(secret)
		if err == nil && !caller.May(auth.Work) {
			err = doc.Errorf(doc.Forbidden, "this is not a worker API key")
		}
		if err != nil {
			membership.WriteError(w, err)
			return
		}
		h(w, r)
	}
}

// checkVersion is cluster.CheckVersion with the error code Forbidden, which stops a worker.
func checkVersion(own, name, other string) error {
	if err := cluster.CheckVersion(own, name, other); err != nil {
		return doc.Errorf(doc.Forbidden, "%w", err)
	}
	return nil
}

var errSetupChanged = doc.Errorf(doc.Conflict, "the cluster's reader settings have changed")

// handlePoll serves a worker's long poll with a jobOffer, or with 204 if no document arrives in time. It responds
// with a conflict if the worker's Setup is outdated.
func (p *Pool) handlePoll(w http.ResponseWriter, r *http.Request) {
	var q pollRequest
	err := json.NewDecoder(io.LimitReader(r.Body, 1<<16)).Decode(&q)
	unsupported := checkVersion(p.cfg.Version, "the remote worker "+q.Name, q.Version)
	switch {
	case err != nil || q.Name == "" || len(q.Name) > 255 || len(q.MissingPackages) > 4096:
		err = doc.Errorf(doc.Invalid, "invalid worker request")
	case unsupported != nil:
		err = unsupported
	case !p.cfg.Takes():
		err = doc.Errorf(doc.Unavailable, "this node is not accepting documents")
	case q.Setup != p.currentSetup().fingerprint():
		err = errSetupChanged
	}
	if err != nil {
		membership.WriteError(w, err)
		return
	}
	l := p.awaitLease(r.Context(), q)
	if l == nil {
		w.WriteHeader(http.StatusNoContent)
		return
	}
	if q.Setup != p.currentSetup().fingerprint() { // the languages have changed during the poll
		l.deliverResult(leaseResult{err: errNoWorker})
		membership.WriteError(w, errSetupChanged)
		return
	}
	membership.Answer(w, jobOffer{Job: l.id, Name: l.request.Name, SHA256: l.request.SHA256, Whole: l.request.Whole, Unstored: l.unstored != nil})
}

// leaseForRequest renews and returns the lease named in the request path. If the lease has ended, it writes an
// error response and returns false.
func (p *Pool) leaseForRequest(w http.ResponseWriter, r *http.Request) (*lease, bool) {
	l, err := p.renewLease(r.PathValue("job"))
	if err != nil {
		membership.WriteError(w, err)
	}
	return l, err == nil
}

// handleDownload streams the original file of a leased document to the worker.
func (p *Pool) handleDownload(w http.ResponseWriter, r *http.Request) {
	l, ok := p.leaseForRequest(w, r)
	if !ok {
		return
	}
	f, err := p.openLeasedFile(r.Context(), l)
	membership.Stream(w, f, err)
}

// openLeasedFile returns the content of a lease's file.
func (p *Pool) openLeasedFile(ctx context.Context, l *lease) (io.ReadCloser, error) {
	if l.unstored != nil {
		return l.unstored(ctx)
	}
	key, err := blob.OriginalKeyHex(l.request.SHA256)
	if err != nil {
		return nil, err
	}
	f, err := p.cfg.Open(ctx, key)
	if err != nil {
		return nil, err
	}
	return struct {
		io.Reader
		io.Closer
	}{blob.Reader(f), f}, nil
}

// handleHeartbeat renews a lease.
func (p *Pool) handleHeartbeat(w http.ResponseWriter, r *http.Request) {
	if _, ok := p.leaseForRequest(w, r); ok {
		w.WriteHeader(http.StatusNoContent)
	}
}

// handleResult receives the pages that a worker read and completes the lease.
func (p *Pool) handleResult(w http.ResponseWriter, r *http.Request) {
	l, ok := p.leaseForRequest(w, r)
	if !ok {
		return
	}
	var read doc.Reading
	if err := json.NewDecoder(http.MaxBytesReader(w, r.Body, maxResultBytes)).Decode(&read); err != nil {
		membership.WriteError(w, doc.Errorf(doc.Invalid, "invalid page data: %w", err))
		return
	}
	l.deliverResult(leaseResult{read: migrate.Reading(read)})
	w.WriteHeader(http.StatusNoContent)
}

// handleRelease takes back a document from a worker that is shutting down before it has finished.
func (p *Pool) handleRelease(w http.ResponseWriter, r *http.Request) {
	if l, ok := p.leaseForRequest(w, r); ok {
		l.deliverResult(leaseResult{err: errNoWorker})
		w.WriteHeader(http.StatusNoContent)
	}
}
