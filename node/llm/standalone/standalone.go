// Package standalone lets a command use a language model without a node. Requests pass the same egress gate, policy
// and spending limit as on a node, but the settings last for one run and no request body is stored.
package standalone

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"sync/atomic"
	"time"

	"github.com/recto-edge/recto/internal/extract/core/types"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/egress"
	"github.com/recto-edge/recto/node/llm/fill"
	"github.com/recto-edge/recto/node/llm/provider"
	"github.com/recto-edge/recto/node/llm/request"
	"github.com/recto-edge/recto/node/llm/service"
	"github.com/recto-edge/recto/node/reader"
	"github.com/recto-edge/recto/node/store/blob"
)

// Model is a language model for one run of a command. It is safe for concurrent use.
type Model struct {
	service *service.Service
	client  *provider.Client
	filler  *fill.Filler
	types   typeList
	dir     string // temporary folder of the egress log
	failed  atomic.Int64

	connection *connection
	unanswered atomic.Int64 // documents with a failed request, which may be one that was too large to divide
	progress   progress
}

var quiet = slog.New(slog.DiscardHandler) // failures are reported as errors or as warnings in the results

// Open connects to the model that setup describes, and sends no document data. Its MonthlyLimit applies to this Model alone.
// proxy is the URL of a proxy for an external model, or empty. documentTypes are the types that files may have.
func Open(ctx context.Context, setup doc.LLMSetup, proxy string, documentTypes []doc.Type) (*Model, error) {
	dir, err := os.MkdirTemp("", "recto-llm-")
	if err != nil {
		return nil, err
	}
	store, err := blob.OpenFiles(filepath.Join(dir, "log"))
	if err != nil {
		return nil, errors.Join(err, os.RemoveAll(dir))
	}
	state := newMemoryState()
	m := &Model{dir: dir, types: documentTypes}
	m.service = service.New(service.Config{Types: m.types, Logger: quiet, Gate: egress.Config{
		Member: "command", Dir: dir, State: state, Secrets: state, Store: store, Logger: quiet,
		Silence: func() time.Duration { return 0 }, Key: func(string) string { return "" },
	}})
	_, err = m.service.Settings().Change(ctx, 0, func(s *doc.LLMSettings) error {
		s.Proxy, s.KeepBodiesDays = proxy, 0
		return nil
	})
	if err == nil {
		m.connection, err = connect(ctx, m.service, setup)
	}
	if err != nil {
		return nil, errors.Join(err, m.Close())
	}
	m.client = provider.New(m.service.Gate, nil, quiet)
	m.client.OnThrottle = func() { m.progress.report("Waiting for the model's rate limit") }
	m.filler = fill.New(fill.Config{
		Settings: m.service.Settings().Get, Model: m, Audit: -1, Types: m.types.List, Concurrency: fill.ConcurrentParts,
	})
	return m, nil
}

// Close cancels all requests and deletes the temporary files.
func (m *Model) Close() error {
	m.service.Close()
	return os.RemoveAll(m.dir)
}

// Send implements fill.Model.
func (m *Model) Send(ctx context.Context, p doc.Provider, q doc.LLMRequest) (doc.LLMResponse, error) {
	response, err := m.sendPatiently(ctx, p, q)
	isRetried := q.Recoverable && doc.DetailOf(err) == doc.DetailCloudTruncated || doc.CodeOf(err) == doc.TooLarge // in smaller parts
	if err != nil && !isRetried {
		m.failed.Add(1)
	}
	if doc.DetailOf(err) == doc.DetailCloudCap { // the gate's advice applies to a node
		err = doc.Errorf(doc.Forbidden, "the spending limit of this run has been reached")
	}
	return response, err
}

// FailedRequests returns the number of requests that got no usable response. Each left a warning in its result.
func (m *Model) FailedRequests() int { return int(max(m.failed.Load(), m.unanswered.Load())) }

// Complete returns the result of d after the model has read the document, if that is needed.
func (m *Model) Complete(ctx context.Context, d reader.Document) doc.Result {
	defer m.progress.countFinished()
	result := m.complete(ctx, d)
	if result.Unanswered != "" {
		m.unanswered.Add(1)
	}
	if !result.HasWarning(doc.WarnLLMPagesUnread) {
		return result
	}
	warnings := result.AllWarnings()
	for i, w := range warnings {
		if w.Code == doc.WarnLLMPagesUnread { // the usual advice needs a node
			warnings[i].Text = fmt.Sprintf("%s read only %s of the %s pages, because a request failed: run the command again, or check the other pages yourself",
				w.Params["model"], w.Params["read"], w.Params["count"])
			result.DescribeHolds(func(h *doc.ReviewHold) {
				if h.Text == w.Text {
					h.Text = warnings[i].Text
				}
			})
		}
	}
	result.SetWarnings(warnings)
	return result
}

func (m *Model) complete(ctx context.Context, d reader.Document) doc.Result {
	document := Unstored(d, doc.Arrival{Channel: "cli"})
	document.Progress = m.progress.trackParts()
	if d.Detected != nil {
		return m.filler.Complete(ctx, document)
	}
	var err error
	if document.Type, err = m.types.Get(ctx, d.Result.Type); err != nil {
		return d.Result
	}
	return service.Classifier{Types: m.types, Extractor: extractor(d.ExtractAs), Logger: quiet}.Complete(ctx, m.filler, document)
}

// Unstored prepares a file that is not a stored document for a model. from has its channel and sender. The file has the
// ID that it would have as a document.
func Unstored(d reader.Document, from doc.Arrival) fill.Document {
	var digest [sha256.Size]byte
	_, _ = hex.Decode(digest[:], []byte(d.SHA256)) // the reader has computed it
	from.ID, from.SHA256, from.ReceivedAt = doc.IDFromDigest(digest), d.SHA256, time.Now().UTC()
	picture := d.PageImage
	if d.ScaledPageImage != nil {
		picture = func(ctx context.Context, page int) ([]byte, error) {
			return d.ScaledPageImage(ctx, page, request.ImageWidth)
		}
	}
	return fill.Document{
		Record: doc.First(from), Type: d.Type, Result: d.Result, Picture: picture, Detected: d.Detected,
		Words: func(context.Context) (doc.Reading, error) { return d.Reading, nil },
	}
}

// HasPrices reports whether the prices of the model that setup describes are given or known.
func HasPrices(setup doc.LLMSetup) bool {
	p, err := egress.NewProvider(doc.LLMSettings{}, setup)
	return err == nil || p.Model == "" || p.Prices != nil // Open reports other errors
}

// extractor implements service.Extractor for one document.
type extractor func(context.Context, doc.Type) (doc.Result, error)

func (e extractor) ExtractWithType(ctx context.Context, _ doc.Record, t doc.Type) (doc.Result, error) {
	return e(ctx, t)
}

// typeList implements service.Types.
type typeList []doc.Type

func (l typeList) Get(_ context.Context, name string) (doc.Type, error) { return types.Find(l, name) }
func (l typeList) List(context.Context) ([]doc.Type, error)             { return l, nil }
