package node

import (
	"context"
	"log/slog"
	"net/http"
	"path/filepath"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/pageedit"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
	"github.com/recto-edge/recto/node/llm/service"
	"github.com/recto-edge/recto/node/membership"
	"github.com/recto-edge/recto/node/reader"
	"github.com/recto-edge/recto/node/store/search/pages"
	"github.com/recto-edge/recto/node/sys/testmode"
	"github.com/recto-edge/recto/node/worker"
	"github.com/recto-edge/recto/node/worker/remote"
)

// workParts holds the components that process documents.
type workParts struct {
	languages *worker.Languages // supplies the reader
	worker    *worker.Worker
	farm      *remote.Pool // remote workers

	savedWords string // see SaveWordsIn
}

// SaveWordsIn makes a temporary node share the recognised words with later nodes through the folder dir. Erasure does
// not cover that folder. Call SaveWordsIn before Start.
func (n *Node) SaveWordsIn(dir string) { n.savedWords = dir }

// startReading creates the OCR and PDF reader, the pool of remote workers and the local worker. startWorkers
// starts them.
func (n *Node) startReading(context.Context) error {
	reading := reader.Config{
		EngineDir: filepath.Join(n.cfg.Data, "engines"), Limits: n.cfg.Limits.Reading(), Languages: n.cfg.Reading.Languages,
		DisableAVX2Kernel: n.cfg.Reading.DisableAVX2Kernel, Encoding: n.cfg.Reading.Encoding,
		SavedWords: n.savedWords,
		Parallel:   n.cfg.WorkersOrCores() + 1, Cache: n.db.Values(), Logger: n.log.With("component", "reader"),
	}
	if testmode.IsEnabled() {
		reading.EngineDir = "" // all nodes share the user's cache folder
	}
	r, err := reader.Open(reading)
	if err != nil {
		return err
	}
	n.onStop(partModels, func(context.Context) error { return r.Close() })
	n.languages = worker.NewLanguages(n.members.State(), r)
	n.farm = remote.New(remote.Config{
		Control: n.members.Control(), Auth: n.auth, Open: n.store.Open, Takes: n.takesDocuments, Version: n.build.String(),
		Reader: n.languages.Reader, Limits: reading.Limits,
	})
	n.worker = worker.New(worker.Config{
		Reader: n.languages.Reader, Log: n.record, Store: n.store, Types: n.types,
		Learner: workerLearner{n}, Reviews: workerReviews{n}, PageEdits: workerPageEdits{n}, Books: n.books, Decider: n.decider, Asker: llmCompleter{n},
		Members: n.members, Away: n.farm, Metrics: n.metrics, Pictures: n.db.Values(), Full: n.members.DiskLow, Paused: n.isRelearning, Before: delayReading,
		Slots: n.cfg.WorkersOrCores(), FileTimeout: n.cfg.Limits.FileTimeout, Drain: n.cfg.DrainTimeout, Logger: n.log.With("component", "worker"),
		SpoolDir: n.cfg.Data, ModelSlots: service.JobSlots, Self: n.id.Node, Limits: reading.Limits,
	})
	n.onStop("open originals", func(context.Context) error { return n.worker.Close() })
	n.parts.set(partModels, partOK, "loaded by the first document that needs them")
	return nil
}

// startWorkers starts the local worker, the remote worker pool, the LLM service and search indexing. Documents are
// processed only while this node is active or joining.
func (n *Node) startWorkers(context.Context) error {
	n.worker.Start()
	n.farm.Serve()
	n.gate.Start()
	n.syncWorkerState()
	n.reportWorkerStatus()
	stopIndexer := n.pages.StartIndexer(pages.Config{Documents: n.record, Reader: n.worker, Members: n.members, Self: n.id.Node})
	n.onStop("search", func(context.Context) error { stopIndexer(); return nil })
	// Stop drains work in progress; the worker's dependencies are closed afterwards.
	n.onStop(partWorkers, func(context.Context) error { n.worker.Stop(); return nil })
	return nil
}

// Worker is a remote worker: a process that only processes documents for a cluster.
type Worker = remote.Worker

// RunWorker runs a remote worker until ctx ends.
func RunWorker(ctx context.Context, w Worker, log *slog.Logger) error {
	w.Before, w.Logger = delayReading, log
	return w.Run(ctx)
}

// syncWorkerState starts or stops taking documents from the log, according to this node's membership state.
func (n *Node) syncWorkerState() {
	if n.worker.SetConsuming(n.takesDocuments()) {
		n.reportWorkerStatus()
	}
}

// takesDocuments reports whether this node's membership state allows it to process documents.
func (n *Node) takesDocuments() bool {
	state := n.members.Standing()
	return state == doc.MemberActive || state == doc.MemberJoining
}

// reportWorkerStatus records in the node's status whether the node is processing documents.
func (n *Node) reportWorkerStatus() {
	detail := ""
	if !n.takesDocuments() {
		detail = "not processing documents: " + string(n.members.Standing())
		n.log.Info("node is not processing documents", "standing", n.members.Standing())
	}
	n.parts.set(partWorkers, partOK, detail)
}

// workerLearner adapts the node's learner to worker.Learner.
type workerLearner struct{ n *Node }

// For returns what has been learned from earlier reviews, for use in extracting document r: the trained models and
// the data remembered about suppliers. The map is keyed by document type. It implements worker.Learner.
func (l workerLearner) For(ctx context.Context, r doc.Record) (map[string]lesson.Knowledge, error) {
	if r.State == doc.StateReading { // a job can arrive before the reviews that preceded its document are indexed here
		if err := l.n.record.WaitIndexed(ctx, r.ID, r.Revision-1); err != nil {
			return nil, err
		}
	}
	return l.n.learner.For(ctx, r)
}

// workerReviews adapts the node's review service to worker.Reviews.
type workerReviews struct{ n *Node }

// PreserveReview preserves a reviewer's work when a document is processed again. It copies the review from before, the
// previous revision, into next, the new revision. It implements worker.Reviews.
func (r workerReviews) PreserveReview(ctx context.Context, before doc.Record, next *doc.Record) error {
	return r.n.reviews.PreserveReview(ctx, before, next)
}

// workerPageEdits adapts the node's review service to worker.PageEdits. A job can arrive before this node has indexed its
// revision, and the service reads from the index.
type workerPageEdits struct{ n *Node }

func (e workerPageEdits) PreparePageEdit(ctx context.Context, anchor doc.Record) (pageedit.Plan, error) {
	if err := e.n.record.WaitIndexed(ctx, anchor.ID, anchor.Revision); err != nil {
		return pageedit.Plan{}, err
	}
	return e.n.reviews.PreparePageEdit(ctx, anchor)
}

func (e workerPageEdits) AdoptPart(ctx context.Context, anchor doc.Record, id doc.ID, a doc.Assembly) error {
	return e.n.reviews.AdoptPart(ctx, anchor, id, a)
}

func (e workerPageEdits) RollBackPageEdit(ctx context.Context, anchor doc.Record, reason string) (doc.Record, error) {
	return e.n.reviews.RollBackPageEdit(ctx, anchor, reason)
}

func (e workerPageEdits) SyncPageEdit(ctx context.Context, anchor doc.Record) error {
	if err := e.n.record.WaitIndexed(ctx, anchor.ID, anchor.Revision); err != nil {
		return err
	}
	return e.n.reviews.SyncPageEdit(ctx, anchor)
}

// registerWorkerHandlers registers the document processing endpoints that other nodes of the cluster call. Through
// them, a node can have pages read here, fetch cached OCR output and page text, and pass on the password of an
// encrypted document.
func (n *Node) registerWorkerHandlers() {
	n.members.Handle("POST "+worker.PathPages, membership.Answering(func(ctx context.Context, req worker.PagesRequest) ([]doc.Page, error) {
		if n.members.Standing() != doc.MemberActive {
			return nil, doc.Errorf(doc.Unavailable, "this node is not processing documents")
		}
		return n.worker.ReadPagesForPeer(ctx, req)
	}))
	n.members.Handle("GET "+worker.PathUnstored+"{id}", http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		content, err := n.worker.OpenUnstored(r.Context(), r.PathValue("id"))
		membership.Stream(w, content, err)
	}))
	n.members.Handle("GET "+worker.PathWords+"{key...}", http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		words, ok := n.db.Values().Reading(r.PathValue("key"))
		if !ok {
			membership.WriteError(w, doc.Errorf(doc.NotFound, "the recognised text is not in the cache"))
			return
		}
		membership.Answer(w, words)
	}))
	n.members.Handle("POST "+pages.PathText, membership.Answering(n.pages.Answers(n.record, n.worker)))
	n.members.Handle("POST "+worker.PathPassword, membership.Answering(func(_ context.Context, p worker.Password) (struct{}, error) {
		return struct{}{}, n.worker.ReceivePassword(p)
	}))
}
