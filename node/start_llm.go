package node

import (
	"context"
	"path/filepath"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/egress"
	"github.com/recto-edge/recto/node/llm/service"
	"github.com/recto-edge/recto/node/store/blob"
)

const partLLM = "models asked"

// startLLM creates the LLM service and its egress gate. No request leaves the node until an administrator enables
// that.
func (n *Node) startLLM(context.Context) error {
	n.gate = service.New(service.Config{
		Gate: egress.Config{
			Member: n.id.Node, Dir: filepath.Join(n.cfg.Data, "egress"), State: n.members.State(), Store: n.store, Metrics: n.metrics,
			Silence: n.members.Control().TimeSinceLeaderContact, Key: n.cfg.Cloud.Key, Secrets: n.secrets, Duty: n.members.OnDuty, Logger: n.log.With("component", "egress"),
			Gone: func(id doc.ID) bool { r, ok := n.db.Index().Get(id); return ok && r.State == doc.StateErased },
			Report: func(text string, healthy bool) {
				switch {
				case text == "":
					n.parts.remove(partLLM)
				case healthy:
					n.parts.set(partLLM, partOK, text)
				default:
					n.parts.set(partLLM, partBehind, text)
				}
			},
		},
		Answers: blob.ByteStore{Store: n.store}, Documents: n.record, Reader: n.worker, Types: n.types, Learner: n.learner, Logger: n.log.With("component", "asking"),
	})
	n.onStop(partLLM, func(context.Context) error { n.gate.Close(); return nil })
	return nil
}

// llmCompleter lets the worker complete documents with the LLM service. It looks the service up on each call,
// because the worker is created first.
type llmCompleter struct{ n *Node }

// Complete asks the LLM service to complete result, the local extraction result of document r. words loads the
// document's text, and beforeWait is called before any waiting. It implements worker.Asker.
func (a llmCompleter) Complete(ctx context.Context, r doc.Record, result doc.Result, words func(context.Context) (doc.Reading, error), beforeWait func()) (doc.Result, *doc.Error) {
	return a.n.gate.Complete(ctx, r, result, words, beforeWait)
}
