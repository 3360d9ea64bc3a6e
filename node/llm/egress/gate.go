// Package egress implements the gate through which all document data is sent to LLM providers. Nothing is sent
// unless an administrator has allowed it, every request is written to the egress log (the ledger) before its first
// byte is sent, requests go only to the configured addresses, and an emergency stop takes effect on all nodes
// within a second. The package neither builds prompts nor evaluates responses.
package egress

import (
	"context"
	"errors"
	"log/slog"
	"net/http"
	"sync"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/selector"
	"github.com/recto-edge/recto/node/llm/budget"
	"github.com/recto-edge/recto/node/store/blob"
	"github.com/recto-edge/recto/node/store/setting"
	"github.com/recto-edge/recto/node/sys/background"
)

// Metrics counts LLM requests by provider and outcome.
type Metrics interface {
	CountLLMRequest(provider, outcome string, tokensIn, tokensOut int, micros int64)
	CountLLMStep(step int, provider, outcome string, micros int64)
}

// Config holds the dependencies of a Gate.
type Config struct {
	Member string // ID of this node
	Dir    string // directory for this node's local state
	State  setting.Store
	Store  blob.Store
	Usage  Usage // nil: Status reports no spending
	// Selectors provides the types and sources that rules may name.
	Selectors selector.Catalogue
	// Purse enforces the spending limits.
	Purse   *budget.Budget
	Silence func() time.Duration         // time since the last contact with the leader
	Key     func(provider string) string // API key from this node's configuration
	Secrets setting.Store                // the cluster's encrypted settings; may be nil
	// Duty reports whether this node currently holds the leader task. If it is nil, the node never does.
	Duty func(context.Context) (duty context.Context, done func(), yes bool)
	// Ask builds the LLM requests for a document, for a preview.
	Ask func(context.Context, doc.ID) error
	// Gone reports whether a document has been erased. It may be nil.
	Gone func(doc.ID) bool
	// Trouble describes which enabled models are not responding, and why. It may be nil.
	Trouble func() string
	// Report is called with the status text and health whenever they change. The text is empty while no model is
	// in use. It may be nil.
	Report func(text string, well bool)
	// NeedsPlainProxy reports whether another node cannot read the proxy's password in encrypted form. It may be nil.
	NeedsPlainProxy func() bool
	// Metrics counts LLM requests. It may be nil.
	Metrics Metrics
	Logger  *slog.Logger
}

// Gate authorises, logs and sends this node's outbound LLM requests. It is safe for concurrent use.
type Gate struct {
	cfg      Config
	settings Settings
	ledger   *ledger
	work     *background.Group

	mu      sync.Mutex
	active  map[*activeRequest]context.CancelCauseFunc
	batched map[uint64]func(micros int64) // settles this node's batch reservations, by entry number

	// reported is the status text last passed to Config.Report.
	reported string
	swept    time.Time // when expired data was last deleted; accessed only by upkeep
}

// Open returns a gate and starts its background work. The gate refuses document data until the settings allow it.
func Open(cfg Config) *Gate {
	g := &Gate{
		cfg: cfg, settings: Settings{cfg.State, cfg.Selectors}, ledger: newLedger(cfg), work: background.New(),
		active: map[*activeRequest]context.CancelCauseFunc{}, batched: map[uint64]func(int64){},
	}
	changed, cancel := cfg.State.Watch(stateKind)
	g.work.Go(func(ctx context.Context) {
		defer cancel()
		for {
			if g.settings.Stopped() != nil {
				g.cancelAll()
			}
			g.reportSpending(ctx) // a limit may have been lowered
			g.reportStatus()
			select {
			case <-changed:
			case <-ctx.Done():
				return
			}
		}
	})
	g.work.Every(headPublishInterval, g.ledger.PublishEnd)
	g.work.Every(spendingReportPeriod, g.reportSpending)
	g.work.Every(upkeepPeriod, g.upkeep)
	if cfg.Usage != nil {
		g.followUsage()
	}
	return g
}

// Settings returns the store of the gate's settings.
func (g *Gate) Settings() Settings { return g.settings }

// cancelAll cancels all requests in flight.
func (g *Gate) cancelAll() {
	g.mu.Lock()
	defer g.mu.Unlock()
	for _, cancel := range g.active {
		cancel(stoppedError(nil))
	}
}

// stoppedError returns the error for an LLM request refused by an emergency stop. If s is not nil, the message
// includes who activated the stop and when.
func stoppedError(s *doc.EmergencyStop) error {
	attribution := ""
	if s != nil {
		attribution = " by " + s.By + " on " + s.At.Format("2006-01-02 15:04 MST")
	}
	return refusalError(doc.DetailCloudStopped, "all outbound LLM requests were stopped%s: resume them with recto llm resume", attribution)
}

const (
	maxLeaderSilence = time.Second     // beyond this, a stop may have been missed
	leaderWait       = 3 * time.Second // for contact with the leader to resume
)

// checkNotStopped returns an error if an emergency stop is active or cannot be ruled out. Without recent contact
// with the leader it waits up to leaderWait.
func (g *Gate) checkNotStopped(ctx context.Context) error {
	for limit := time.Now().Add(leaderWait); ; {
		if s := g.settings.Stopped(); s != nil {
			return stoppedError(s)
		}
		if g.cfg.Silence() <= maxLeaderSilence {
			return nil
		}
		if time.Now().After(limit) || !background.Sleep(ctx, 50*time.Millisecond) {
			return refusalError(doc.DetailCloudStopped, "this node has lost contact with the leader and cannot check whether LLM requests are allowed: see recto nodes")
		}
	}
}

// Send sends the LLM request r if the policy allows it, after writing it to the egress log. s describes what the
// request discloses. If the request is refused, the error explains why. Redirects are not followed and are
// returned as errors.
//
// After reading the response, the caller passes the outcome to the returned function, which returns the request's
// cost; see doc.EgressRequest.
func (g *Gate) Send(ctx context.Context, s doc.EgressRequest, r *http.Request) (*http.Response, func(doc.EgressOutcome) (doc.Cost, error), error) {
	p, err := g.authorise(s, r)
	if preview := previewOf(ctx); preview != nil {
		preview.add(p, err)
		return nil, nil, ErrPreview
	}
	if err != nil {
		g.countRefused(s.Provider, err)
		return nil, nil, err
	}
	return g.sendAuthorised(ctx, p, r)
}

// sendAuthorised sends an LLM request that has passed the policy check, after reserving its maximum cost and
// writing it to the egress log. The returned function records the outcome and returns the cost.
func (g *Gate) sendAuthorised(ctx context.Context, p permit, r *http.Request) (_ *http.Response, _ func(doc.EgressOutcome) (doc.Cost, error), err error) {
	defer func() { g.countRefused(p.sent.Provider, err) }()
	if err := g.checkNotStopped(ctx); err != nil {
		return nil, nil, err
	}
	if err := g.ledger.LoadHead(ctx); err != nil {
		return nil, nil, err
	}
	f := &activeRequest{g: g, p: p, began: time.Now(), documents: []doc.ID{p.sent.Document}}
	if f.number, f.settleBudget, err = g.reserveAndLog(ctx, p); err != nil {
		return nil, nil, err
	}
	ctx = f.register(ctx)
	resp, err := f.roundTrip(ctx, r)
	if err != nil {
		if cause := context.Cause(ctx); cause != nil && doc.DetailOf(cause) != "" {
			err = cause
		}
		_, logErr := f.finish(doc.EgressOutcome{Error: sanitisedError(err)})
		return nil, nil, errors.Join(err, logErr)
	}
	return resp, f.finish, nil
}

// reserveAndLog reserves the maximum cost of a request and writes it to the egress log. It returns the number of the
// log entry, and the function that replaces the reservation with the actual cost. It refuses an erased document.
func (g *Gate) reserveAndLog(ctx context.Context, p permit) (number uint64, commit func(micros int64), err error) {
	if err := g.checkNotErased(p.sent.Document); err != nil {
		return 0, nil, err
	}
	scope := budget.Scope{Type: p.sent.Type, Sources: p.sent.AllSources(), Provider: p.sent.Provider}
	if commit, err = g.cfg.Purse.Reserve(ctx, p.settings.Caps, scope, p.sent.Most.Micros); err != nil {
		return 0, nil, err
	}
	if number, err = g.ledger.logIntent(ctx, p); err != nil {
		commit(0)
	}
	return number, commit, err
}
