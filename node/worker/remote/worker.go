package remote

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cenkalti/backoff/v7"

	"github.com/recto-edge/recto/cluster"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract"
	"github.com/recto-edge/recto/node/reader"
	"github.com/recto-edge/recto/node/sys/background"
	"github.com/recto-edge/recto/node/worker"
)

const (
	heartbeatPeriod = heartbeatTimeout / 4
	maxBackoff      = 10 * time.Second // longest wait before retrying unreachable nodes
)

// Worker is the configuration of a remote worker. Run starts the worker.
type Worker struct {
	Join    string // comma-separated host:port of one or more nodes' peer ports
	Token   string
	Name    string                // display name; defaults to the host name
	Slots   int                   // number of documents read concurrently
	Drain   time.Duration         // time allowed to finish documents on shutdown
	Dir     string                // for compiled engines and temporary files
	Version string                // of the program
	Before  func(context.Context) // optional hook before each document is read, for fault injection
	Logger  *slog.Logger
	// DisableAVX2Kernel turns off Recto's own native OCR kernel; see reader.Config.
	DisableAVX2Kernel bool
}

// Run reads documents for the cluster until ctx ends, reconnecting as needed. It then finishes the documents in
// progress within w.Drain, or gives them back.
func (w Worker) Run(ctx context.Context) error {
	pin, key, err := splitToken(w.Token)
	if err != nil {
		return err
	}
	if w.Name == "" {
		w.Name, _ = os.Hostname() // only a display name, so errors are ignored
	}
	w.Name = cmp.Or(w.Name, "worker")
	if err := os.MkdirAll(w.Dir, 0o700); err != nil {
		return fmt.Errorf("create engine folder: %w", err)
	}
	c := newNodeClient(w.Join, pin, key, w.Slots)
	defer c.http.CloseIdleConnections()
	delays := backoff.ExponentialBackOff{InitialInterval: time.Second, MaxInterval: maxBackoff, Multiplier: 2}
	for ctx.Err() == nil {
		setup, addr, err := c.fetchSetup(ctx)
		if err == nil {
			err = checkVersion(w.Version, "the node at "+addr, setup.Version)
		}
		if err == nil {
			w.Logger.Info("connected to cluster", "member", addr, "members", len(setup.Members), "slots", w.Slots)
			delays.Reset()
			err = w.runSession(ctx, c, setup)
		}
		switch code := doc.CodeOf(err); {
		case ctx.Err() != nil:
			return nil
		case code == doc.Unauthorized || code == doc.Forbidden || code == doc.Invalid || errors.Is(err, cluster.ErrOtherCluster):
			return err
		case err != nil:
			w.Logger.Warn("cannot get documents; retrying", "error", err)
		}
		background.Sleep(ctx, delays.NextBackOff())
	}
	return nil
}

// session is the state of a worker while one Setup is in effect.
type session struct {
	Worker
	c      *nodeClient
	reader *reader.Reader
	setup  Setup
	busy   atomic.Int32 // slots in use
}

// runSession opens a reader for setup and processes documents in w.Slots goroutines until ctx ends, the cluster's
// Setup changes or a node rejects the key.
func (w Worker) runSession(ctx context.Context, c *nodeClient, setup Setup) error {
	r, err := reader.Open(reader.Config{
		EngineDir: filepath.Join(w.Dir, "engines"), Limits: setup.Limits, Languages: setup.Languages,
		Parallel: w.Slots + 1, Logger: w.Logger, DisableAVX2Kernel: w.DisableAVX2Kernel,
	})
	if err != nil {
		return err
	}
	if !slices.Equal(r.Models(), setup.Models) {
		return errors.Join(doc.Errorf(doc.Conflict, "this worker (version %s) has different models from the cluster (version %s): install the same version", w.Version, setup.Version), r.Close())
	}
	s := &session{Worker: w, c: c, reader: r, setup: setup}
	pollCtx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	workCtx, end := context.WithCancel(context.WithoutCancel(ctx))
	defer end()
	defer context.AfterFunc(ctx, func() { time.AfterFunc(w.Drain, end) })()
	var slots sync.WaitGroup
	for i := range w.Slots {
		slots.Go(func() {
			for nodeIndex := i; pollCtx.Err() == nil; {
				if err := s.pollAndProcess(pollCtx, workCtx, &nodeIndex); err != nil && pollCtx.Err() == nil {
					stop(err)
				}
			}
		})
	}
	slots.Wait()
	if err := context.Cause(pollCtx); ctx.Err() == nil && doc.CodeOf(err) != doc.Conflict {
		return errors.Join(err, r.Close())
	}
	return r.Close()
}

// pollAndProcess asks one cluster node for a document and processes it. *nodeIndex selects the node, and is
// advanced if that node fails or has no document. pollCtx cancels the poll and workCtx cancels the processing, so
// that a document can finish during shutdown. It returns only errors that affect the whole worker, such as a
// rejected key.
func (s *session) pollAndProcess(pollCtx, workCtx context.Context, nodeIndex *int) error {
	baseURL := s.c.nodeURL(*nodeIndex)
	var job jobOffer
	q := pollRequest{Setup: s.setup.fingerprint(), ReadsUnstored: true, WorkerMachine: doc.WorkerMachine{Name: s.Name, Version: s.Version, Slots: s.Slots}}
	q.MissingPackages = strings.Join(s.reader.LanguageStatus().Packages, " ")
	reqCtx, cancel := context.WithTimeout(pollCtx, pollTimeout+heartbeatTimeout)
	defer cancel()
	err := s.c.post(reqCtx, baseURL+pathWorker, q, &job)
	switch code := doc.CodeOf(err); {
	case pollCtx.Err() != nil && job.Job == "":
		return nil
	case code == doc.Unauthorized || code == doc.Forbidden || code == doc.Conflict:
		return err
	case err != nil:
		s.Logger.Debug("poll failed; trying another node", "member", baseURL, "error", err)
		*nodeIndex++
		background.Sleep(pollCtx, time.Second)
	case job.Job == "": // no document was available
		*nodeIndex++
	default:
		s.processJob(workCtx, baseURL+pathJob+"/"+job.Job, job)
	}
	return nil
}

// processJob reads a leased document, sending heartbeats meanwhile, and posts the result to jobURL. If ctx ends
// first, it returns the document to the node.
func (s *session) processJob(ctx context.Context, jobURL string, job jobOffer) {
	s.busy.Add(1)
	defer s.busy.Add(-1)
	began := time.Now()
	work, cancel := context.WithTimeout(ctx, s.setup.Limits.FileTimeout)
	defer cancel()
	heartbeat, lastAck := background.New(), time.Now()
	heartbeat.Every(heartbeatPeriod, func(ctx context.Context) {
		ctx, stop := context.WithTimeout(ctx, heartbeatPeriod)
		defer stop()
		err := s.c.send(ctx, http.MethodPut, jobURL)
		if err == nil {
			lastAck = time.Now()
		}
		if doc.CodeOf(err) == doc.NotFound || time.Since(lastAck) > heartbeatTimeout {
			cancel() // the lease has ended
		}
	})
	defer heartbeat.Stop()
	pages, err := s.downloadAndRead(work, jobURL, job)
	reply, stop := context.WithTimeout(context.WithoutCancel(ctx), heartbeatTimeout)
	defer stop()
	if ctx.Err() != nil { // shutting down
		err = errors.Join(err, s.c.send(reply, http.MethodDelete, jobURL))
		s.Logger.Info("document returned unprocessed", "error", err)
		return
	}
	if err != nil {
		s.Logger.Info("cannot read document; the node will read it locally", "error", err)
	}
	if err := s.c.post(reply, jobURL, pages, nil); err != nil {
		s.Logger.Warn("cannot upload result; the document will be read again", "error", err)
		return
	}
	s.Logger.Debug("read a document", "pages", len(pages.Pages), "took", time.Since(began))
}

// downloadAndRead downloads a job's file to a temporary file, verifies its digest and returns its pages.
func (s *session) downloadAndRead(ctx context.Context, jobURL string, job jobOffer) (doc.Reading, error) {
	open := func(ctx context.Context) (io.ReadCloser, error) { return s.c.download(ctx, jobURL) }
	f, err := worker.DownloadFile(ctx, open, s.Dir, job.SHA256, s.setup.Limits.MaxBytes)
	if err != nil {
		return doc.Reading{}, err
	}
	defer f.Close()
	if s.Before != nil {
		s.Before(ctx)
	}
	in := extract.Input{Name: job.Name, R: f, Size: f.Size(), Whole: job.Whole, Spare: s.acquireSpareSlot}
	if job.Unstored {
		pages, err := s.reader.ReadUnstoredPages(ctx, in, nil)
		if err != nil { // the error is logged, and its message may quote the file
			return doc.Reading{}, fmt.Errorf("read an unstored file: %s", doc.CodeOf(err))
		}
		return doc.Reading{Pages: pages}, nil
	}
	words, err := s.reader.Words(ctx, in)
	return words.Reading, err
}

// acquireSpareSlot takes a slot that no document is using, if there is one. done releases the slot.
func (s *session) acquireSpareSlot() (done func(), ok bool) {
	if int(s.busy.Add(1)) > s.Slots {
		s.busy.Add(-1)
		return nil, false
	}
	return func() { s.busy.Add(-1) }, true
}
