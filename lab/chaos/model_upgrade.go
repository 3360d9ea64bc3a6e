//go:build linux

package chaos

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os/exec"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/lab/chaos/paper"
	"github.com/recto-edge/recto/lab/chaos/volume"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/llmtest"
)

// ModelUpgrade is a scenario in which nodes are upgraded while documents wait for a language model.
type ModelUpgrade struct {
	Name      string
	nodes     int
	isLAN     bool
	isBatched bool             // all requests are deferred, and go to the provider's batch API
	limit     int64            // the spending limit at first, in millionths; 0: ampleLimit
	fault     llmtest.Capacity // of the provider at first
	steps     []upgradeStep

	before []upgradeStep // on the previous release, while the provider still works
	after  []upgradeStep // once all documents have the model's values
	// isPaidOnce forbids a second request for a document. No response can be lost if the provider keeps it in a batch,
	// or is down during all restarts.
	isPaidOnce bool
}

type upgradeStep func(*upgradeRun) error

const (
	ampleLimit      = 100_000_000
	firstDocuments  = 12  // that the previous release processes before the first upgrade
	burstDocuments  = 4   // uploaded after each restart, so that the restarted node gets some
	proseRate       = 0.1 // further uploads a second
	modelPatience   = 4 * time.Minute
	requestDuration = 300 * time.Millisecond // of a provider that works
)

// ModelUpgrades returns the scenarios with a language model.
func ModelUpgrades() []ModelUpgrade {
	var (
		leader, follower = (*upgradeRun).upgradeLeader, (*upgradeRun).upgradeFollower
		rest, rollBack   = (*upgradeRun).upgradeRest, (*upgradeRun).rollBack
		report, restore  = (*upgradeRun).checkReports, (*upgradeRun).restoreProvider
		raise            = (*upgradeRun).raiseLimit
		down             = llmtest.Capacity{Status: http.StatusServiceUnavailable}
	)
	return []ModelUpgrade{
		{
			Name: "layouts-and-exports", nodes: 3, fault: down, isPaidOnce: true,
			before: []upgradeStep{
				(*upgradeRun).addWebhook, (*upgradeRun).teachLayouts, (*upgradeRun).addInvoices,
				(*upgradeRun).stopReceiver, (*upgradeRun).teachSuppliers,
			},
			steps: []upgradeStep{follower, leader, rest, (*upgradeRun).restoreReceiver, report, restore, (*upgradeRun).checkLayouts},
			after: []upgradeStep{
				(*upgradeRun).switchPaymentsOn, (*upgradeRun).checkSuppliers, (*upgradeRun).checkExports, (*upgradeRun).checkWebhook,
			},
		},
		{
			Name: "outage-ends-midway", nodes: 3, fault: down,
			steps: []upgradeStep{follower, report, restore, follower, report, rest, rollBack, rest},
		},
		{Name: "outage-ends-afterwards", nodes: 3, fault: down, steps: []upgradeStep{leader, report, rest, rollBack, report, rest, restore}},
		{
			Name: "rate-limit", nodes: 3, fault: llmtest.Capacity{Requests: 1, Window: 15 * time.Second},
			steps: []upgradeStep{follower, leader, report, restore, rest},
		},
		{Name: "spending-limit", nodes: 3, limit: 250_000, steps: []upgradeStep{follower, report, leader, rest, rollBack, rest, report, raise}},
		{
			Name: "slow-local-model", nodes: 3, isLAN: true, fault: llmtest.Capacity{Latency: 8 * time.Second},
			steps: []upgradeStep{follower, report, follower, rest, rollBack, rest, restore},
		},
		{Name: "one-node", nodes: 1, fault: down, steps: []upgradeStep{rest, report, rollBack, rest, restore}},
		{Name: "one-node-rollback", nodes: 1, fault: down, steps: []upgradeStep{rest, rollBack, restore}},
		{
			Name: "rejected-key", nodes: 1, fault: llmtest.Capacity{Status: http.StatusUnauthorized},
			steps: []upgradeStep{rest, report, restore},
		},
		{
			Name: "one-node-batch", nodes: 1, isBatched: true, isPaidOnce: true,
			steps: []upgradeStep{(*upgradeRun).awaitBatch, rest},
		},
	}
}

// upgradeRun is a ModelUpgrade in progress.
type upgradeRun struct {
	*story
	provider     *provider
	receiver     *receiver
	older, newer string // binaries
	limit        int64
	isBatched    bool
	isPaidOnce   bool
}

// Run runs the scenario from the released binary older to newer. Every document must end with the model's values, at
// about one request each and within the spending limit, and the egress log must be intact.
func (u ModelUpgrade) Run(ctx context.Context, cfg Config, older, newer string) (Story, error) {
	cfg.Volume, cfg.Size, cfg.Loopback = volume.Memory, 1<<30, true // the provider listens on the loopback interface
	r := NewRecto(older)
	r.MixedReleases, r.HasModel = true, true
	p := startProvider()
	defer p.server.Close()
	hook := startReceiver()
	defer hook.server.Close()
	s, err := newStory(ctx, u.Name, cfg, r, u.nodes, proseRate)
	if err != nil {
		return Story{Name: u.Name, Error: err.Error()}, err
	}
	s.load.next = func(i int) paper.Paper {
		d := paper.MakeProse(i).Paper
		if u.isBatched || u.limit > 0 && i%4 >= 2 { // only a request that may be deferred waits for budget
			d.Priority = doc.Batch
		}
		return d
	}
	run := &upgradeRun{story: s, provider: p, receiver: hook, older: older, newer: newer, isBatched: u.isBatched, isPaidOnce: u.isPaidOnce}
	err = run.prepare(u)
	for _, step := range slices.Concat(u.steps, []upgradeStep{(*upgradeRun).checkOutcome}, u.after) {
		if err == nil {
			err = step(run)
		}
	}
	s.out.Requests = new(p.requests())
	return s.finish(err)
}

// prepare sets up the model and the type of the leases, has the previous release process some documents, and starts the uploads.
func (u *upgradeRun) prepare(scenario ModelUpgrade) error {
	u.limit = ampleLimit
	if scenario.limit > 0 {
		u.limit = scenario.limit
	}
	first, now := u.c.Members()[0], time.Now()
	settings := doc.LLMSettings{
		Providers: []doc.Provider{{
			Name: "fake", Kind: doc.ProviderCompatible, URL: u.provider.server.URL + "/v1", Model: "gpt-4o", On: true, LAN: scenario.isLAN,
			Confirms: true, Abilities: doc.ModelCapabilities{Schema: true, Batch: scenario.isBatched},
			Prices: &doc.Prices{In: microsPerToken * 1_000_000, Out: 1},
		}},
		Policy: doc.EgressPolicy{Rules: []doc.EgressRule{{Allow: doc.CloudPage}}},
		Caps:   doc.SpendingLimits{{Per: doc.CapMonth, Micros: u.limit}}, Currency: "EUR", TeachPerVendor: 2, KeepBodiesDays: 1,
		Wait: []doc.DeferralRule{{Priority: doc.Batch, From: now.Add(-time.Hour).Format("15:04"), Due: now.Add(6 * time.Hour).Format("15:04")}},
	}
	err := u.step("the model and the type are set up", func(ctx context.Context) error {
		_, err := u.r.client(first).SetLLMSettings(ctx, settings)
		if err == nil {
			_, err = u.command(ctx, first, paper.LeaseSchema, "types", "add", "-", "--name", paper.LeaseType)
		}
		return err
	})
	for _, step := range scenario.before {
		if err == nil {
			err = step(u)
		}
	}
	if err != nil {
		return err
	}
	u.provider.SetCapacity(scenario.fault)
	defer u.startUploads()
	return u.step("documents lack the model's answer", func(ctx context.Context) error {
		u.uploadBurst(firstDocuments)
		u.load.Drain()
		return retry(ctx, modelPatience, func() error {
			t, err := u.tally(ctx, first)
			if err == nil && (t.withWorkers > 0 || len(t.unfinished) == 0) {
				err = fmt.Errorf("%d documents are in progress, and %d lack an answer", t.withWorkers, len(t.unfinished))
			}
			return err
		})
	})
}

func (u *upgradeRun) uploadBurst(documents int) {
	for range documents {
		u.load.One(u.ctx)
	}
}

// command runs the binary of node m as its administrator, and returns the output.
func (u *upgradeRun) command(ctx context.Context, m *Member, input string, args ...string) (string, error) {
	cmd := exec.CommandContext(ctx, u.r.binOf(m), append(args, "--data", m.Dir)...)
	cmd.Stdin = strings.NewReader(input)
	out, err := cmd.CombinedOutput()
	if err != nil {
		err = fmt.Errorf("recto %s on %s: %w: %s", strings.Join(args, " "), m.Name, err, out)
	}
	return string(out), err
}

// nodesWith returns the nodes that run bin, the leader last.
func (u *upgradeRun) nodesWith(bin string) []*Member {
	leader := u.r.Leader(u.ctx, u.c)
	nodes := u.c.Others(leader)
	if leader != nil {
		nodes = append(nodes, leader)
	}
	return slices.DeleteFunc(nodes, func(m *Member) bool { return u.r.binOf(m) != bin })
}

// upgrade upgrades m as docs/upgrade.md describes.
func (u *upgradeRun) upgrade(m *Member) error {
	defer u.uploadBurst(burstDocuments)
	text := "is upgraded"
	if m == u.r.Leader(u.ctx, u.c) {
		text = "is upgraded as the leader"
	}
	if len(u.c.Members()) == 1 {
		return u.install(m, u.newer, text)
	}
	return u.step(m.Name+" "+text, func(ctx context.Context) error {
		if err := u.r.Drain(ctx, u.c, m, true); err != nil {
			return err
		}
		if err := u.restartWith(ctx, m, u.newer); err != nil {
			return err
		}
		if err := u.r.Drain(ctx, u.c, m, false); err != nil {
			return err
		}
		return u.awaitAll(ctx, m)
	})
}

// upgradeFollower upgrades a node that is not the leader, unless only the leader remains.
func (u *upgradeRun) upgradeFollower() error { return u.upgrade(u.nodesWith(u.older)[0]) }

// upgradeLeader upgrades the leader, or another node if the leader has been upgraded.
func (u *upgradeRun) upgradeLeader() error {
	nodes := u.nodesWith(u.older)
	return u.upgrade(nodes[len(nodes)-1])
}

func (u *upgradeRun) upgradeRest() error {
	for _, m := range u.nodesWith(u.older) {
		if err := u.upgrade(m); err != nil {
			return err
		}
	}
	return nil
}

func (u *upgradeRun) rollBack() error {
	defer u.uploadBurst(burstDocuments)
	return u.install(u.nodesWith(u.newer)[0], u.older, "is rolled back")
}

func (u *upgradeRun) awaitBatch() error {
	return u.step("a batch is submitted", func(ctx context.Context) error {
		return retry(ctx, modelPatience, func() error {
			if u.provider.model.Uploads() == 0 {
				return errors.New("the provider has received no batch")
			}
			return nil
		})
	})
}

func (u *upgradeRun) restoreProvider() error {
	return u.step("the provider works again", func(context.Context) error {
		u.provider.SetCapacity(llmtest.Capacity{Latency: requestDuration})
		return nil
	})
}

// raiseLimit checks that the spending limit has held, and then does what the model's health check advises.
func (u *upgradeRun) raiseLimit() error {
	return u.step("the spending limit is raised", func(ctx context.Context) error {
		if spent := u.provider.requests().Micros; spent > u.limit {
			return fmt.Errorf("the provider has billed %d millionths, and the limit is %d", spent, u.limit)
		}
		u.stopUploads()
		m := u.c.Members()[0]
		_, err := u.command(ctx, m, "", "llm", "limits", "month=100")
		return err
	})
}
