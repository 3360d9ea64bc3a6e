package service

import (
	"context"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/burst"
	"github.com/recto-edge/recto/node/llm/llmtest"
	"github.com/recto-edge/recto/node/store/setting"
)

// slowState is a replicated state whose writes take effect, but are not acknowledged in time.
type slowState struct{ setting.Store }

func (s slowState) Put(ctx context.Context, kind, key string, value []byte, expect uint64) error {
	_ = s.Store.Put(ctx, kind, key, value, expect) // the caller never learns the outcome
	<-ctx.Done()
	return ctx.Err()
}

func TestNoRequestIsSentWhileItsClaimIsUndecided(t *testing.T) {
	t.Parallel()
	s := keyed(t, llmtest.Config{})
	s.change(func(c *doc.LLMSettings) { c.Providers[0].Confirms, c.Policy.Rules[0].Allow = true, doc.CloudPage })
	s.bursts = burst.New(slowState{s.state}, s.latestRevision)
	id := s.plan(s.add(1, "10.50").ID).ID
	if r := s.runJob(id); !r.AwaitsModel() || len(s.standin.Requests()) > 0 {
		t.Fatalf("without a claim, the document is %s after %d requests", r.State, len(s.standin.Requests()))
	}
	if r := s.runJob(id); !isAnswered(r) || len(s.standin.Requests()) != 1 {
		t.Errorf("with its claim, the document is %s after %d requests", r.State, len(s.standin.Requests()))
	}
}
