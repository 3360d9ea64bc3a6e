package standalone

import (
	"context"
	"fmt"
	"io"
	"sync"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/internal/pace"
	"github.com/recto-edge/recto/node/llm/provider"
	"github.com/recto-edge/recto/node/sys/background"
)

// A command has no queue, so it waits for a model that is limited or down, as long as a node lets its documents wait.
const (
	maxOutage   = 5 * time.Minute
	maxFailures = 3
	retryPause  = 5 * time.Second

	reportPeriod = 10 * time.Second // the least time between two lines of progress
	partPeriod   = time.Second      // the same for the parts of long documents
)

// sendPatiently sends q, and repeats it after a failure that may end by itself. As on a node, the outage of a model that
// has a fallback delays nothing.
func (m *Model) sendPatiently(ctx context.Context, c *connection, q doc.LLMRequest) (doc.LLMResponse, error) {
	for failures := 0; ; {
		caller := pace.CallerOf(ctx)
		caller.IsLastAttempt = failures == maxFailures-1
		response, err := c.send(pace.WithCaller(ctx, caller), q)
		verdict := provider.VerdictOf(err)
		mayPass := verdict == provider.Paused && !c.hasFallback
		if verdict == provider.Throttled || verdict == provider.Failed {
			failures++
			mayPass = failures < maxFailures && doc.CodeOf(err) != doc.TooLarge
		}
		outage, isDown := c.client.BlockingOutage(c.currentProvider())
		if !mayPass || caller.HasWithdrawn() || isDown && time.Since(outage.Since) > maxOutage {
			return response, err
		}
		if m.progress.report("Waiting for the model: " + err.Error()); !background.Sleep(ctx, retryPause) {
			return response, err
		}
	}
}

// ReportProgress makes m write a line to w from time to time while requests wait. files is the number of files in the run.
func (m *Model) ReportProgress(w io.Writer, files int) {
	m.progress.mu.Lock()
	defer m.progress.mu.Unlock()
	m.progress.w, m.progress.files = w, files
}

// progress reports why a run waits, and how far it has got. It is safe for concurrent use.
type progress struct {
	mu              sync.Mutex
	w               io.Writer // nil: nothing is reported
	files, finished int
	reported        time.Time
	partReported    time.Time
}

func (p *progress) countFinished() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.finished++
}

// trackParts returns a function that reports the progress of one document whenever it has changed.
func (p *progress) trackParts() func(part, parts int) {
	shown := ""
	return func(part, parts int) {
		p.mu.Lock()
		defer p.mu.Unlock()
		text := fmt.Sprintf("The model is reading part %d of %d", part, parts)
		if p.w == nil || text == shown || time.Since(p.partReported) < partPeriod {
			return
		}
		if shown, p.partReported = text, time.Now(); p.files > 1 {
			text += fmt.Sprintf(" (%d of %d files done)", p.finished, max(p.files, p.finished+1))
		}
		_, _ = fmt.Fprintln(p.w, text+".")
	}
}

func (p *progress) report(reason string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.w == nil || time.Since(p.reported) < reportPeriod {
		return
	}
	p.reported = time.Now()
	// A file may hold several documents.
	_, _ = fmt.Fprintf(p.w, "%s (%d of %d done).\n", reason, p.finished, max(p.files, p.finished+1))
}
