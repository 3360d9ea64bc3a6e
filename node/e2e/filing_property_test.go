package e2e_test

import (
	"context"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/lifecycle"
	"github.com/recto-edge/recto/node/e2e/nodetest"
)

// TestFiling_UnderChangesAndLeaderKills adds, corrects, reopens, rejects, joins and erases documents on three nodes, and
// kills the leader twice while it files. The folder must then hold exactly the finished documents, under their current
// names. RECTO_SEED sets the seed, and RECTO_STEPS the number of steps.
func TestFiling_UnderChangesAndLeaderKills(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	run := startFilingRun(t)
	for range 6 {
		run.add()
	}
	actions := []func(){run.add, run.add, run.add, run.correct, run.correct, run.correct, run.reopen, run.reject, run.join, run.erase}
	steps, order := int(envNumber("RECTO_STEPS", 60)), []int{}
	for step := 1; step <= steps; step++ {
		if len(order) == 0 {
			order = run.random.Perm(len(actions))
		}
		actions[order[0]]()
		if order = order[1:]; step == steps/3 || step == 2*steps/3 {
			run.add()
			run.killLeader()
		}
	}
	run.check()
	t.Logf("accepted requests: %v", run.accepted)
	for _, action := range []string{"/review", "/reopen", "/reject", "/join", ""} {
		if run.accepted[action] == 0 && steps >= 60 {
			t.Errorf("no request %q was accepted", action)
		}
	}
}

// filingRun is a cluster that files referrals.
type filingRun struct {
	t        *testing.T
	random   *rand.Rand
	nodes    []*process
	client   *process // a node that is running
	dir      string
	serial   int
	accepted map[string]int // requests by the suffix of their path
}

func startFilingRun(t *testing.T) *filingRun {
	r := &filingRun{t: t, random: testenv.Rand(t, 0, 0), dir: t.TempDir(), accepted: map[string]int{}}
	r.nodes = []*process{newProcess(t), newProcess(t), newProcess(t)}
	r.client = r.nodes[0]
	firstPeer := r.client.peer
	for i, p := range r.nodes {
		config := fmt.Sprintf("workers = 1\n[cluster]\nlisten = %q\nname = \"n%d\"\n", p.peer, i)
		if i > 0 {
			var token doc.JoinToken
			r.client.ask(http.MethodPost, "/api/v1/cluster/tokens", "{}", http.StatusCreated, &token)
			config += fmt.Sprintf("join = %q\ntoken = %q\n", firstPeer, token.Token)
		}
		p.configure(config)
		p.start()
		p.ready()
	}
	r.awaitLeader()
	r.client.ask(http.MethodPut, "/api/v1/types/referral/schema", filedReferralSchema, http.StatusOK, nil)
	r.client.command("", "connect", "filing", "add", "dms", r.dir, "--type", "referral", "--name", filedReferralPattern)
	return r
}

// awaitLeader waits until the cluster tolerates the loss of a node, and returns the index of the leader.
func (r *filingRun) awaitLeader() (leader int) {
	r.client.until("the cluster has settled", func() bool {
		var v doc.ClusterView
		if _, body, err := r.client.call(http.MethodGet, "/api/v1/cluster", nil); err != nil || json.Unmarshal(body, &v) != nil {
			return false
		}
		leader = slices.IndexFunc(v.Members, func(m doc.Node) bool { return m.ID == v.Leader })
		return leader >= 0 && v.Active() == len(r.nodes) && v.Unsettled() == ""
	})
	return leader
}

// killLeader kills the leader just after a correction, waits until another node has filed a document, and restarts it.
func (r *filingRun) killLeader() {
	leader := r.awaitLeader()
	r.client = r.nodes[(leader+1)%len(r.nodes)]
	r.correct()
	r.nodes[leader].kill()
	r.add()
	r.correct()
	r.check()
	r.nodes[leader].start()
	r.nodes[leader].ready()
}

// send changes a document. The node may refuse, because the document is in the wrong state.
func (r *filingRun) send(method string, id doc.ID, suffix, body string) {
	r.client.until("the cluster responds", func() bool {
		code, _, err := r.client.call(method, "/api/v1/documents/"+string(id)+suffix, strings.NewReader(body))
		if code == http.StatusOK {
			r.accepted[suffix]++
		}
		return err == nil && code < http.StatusInternalServerError
	})
}

// current waits until all documents are processed, and returns those in the given states that are neither containers nor replaced.
func (r *filingRun) current(states ...doc.State) (found []doc.Record) {
	var all []doc.Summary
	r.client.until("all documents are processed", func() bool {
		all = r.client.all()
		return all != nil && !slices.ContainsFunc(all, func(s doc.Summary) bool { return !s.State.Settled() })
	})
	for _, s := range all {
		if !slices.Contains(states, s.State) {
			continue
		}
		if record := r.client.record(s.ID); record.State == s.State && lifecycle.IsCurrent(record) {
			found = append(found, record)
		}
	}
	return found
}

// pick returns n documents at random. It adds documents until enough are in the given states.
func (r *filingRun) pick(n int, states ...doc.State) []doc.Record {
	found := r.current(states...)
	for ; len(found) < n; found = r.current(states...) {
		r.add()
	}
	r.random.Shuffle(len(found), func(i, j int) { found[i], found[j] = found[j], found[i] })
	return found[:n]
}

func (r *filingRun) approve(id doc.ID) {
	r.serial++
	r.send(http.MethodPost, id, "/review", referralApproval(fmt.Sprint("P-", r.random.IntN(4)), fmt.Sprint("N-", r.serial)))
}

func (r *filingRun) add() {
	r.serial++
	var receipt doc.Receipt
	r.client.until("the upload is processed", func() bool {
		if receipt.ID == "" {
			receipt, _ = r.client.upload("scan.pdf?type=referral", filedReferralPDF(r.serial))
			return false
		}
		return slices.ContainsFunc(r.client.all(), func(s doc.Summary) bool { return s.ID == receipt.ID && s.State.Settled() })
	})
	r.approve(receipt.ID)
}

func (r *filingRun) correct() { r.approve(r.pick(1, doc.StateDone, doc.StateReview)[0].ID) }

func (r *filingRun) reopen() {
	r.send(http.MethodPost, r.pick(1, doc.StateDone)[0].ID, "/reopen", "{}")
}

func (r *filingRun) reject() {
	r.send(http.MethodPost, r.pick(1, doc.StateDone, doc.StateReview)[0].ID, "/reject", `{"reason": "not_ours"}`)
}

func (r *filingRun) join() {
	pair := r.pick(2, doc.StateDone, doc.StateReview)
	r.send(http.MethodPost, pair[0].ID, "/join", fmt.Sprintf(`{"with": [%q]}`, pair[1].ID))
	for _, d := range r.current(doc.StateDone, doc.StateReview) {
		if d.Parent == pair[0].ID {
			r.approve(d.ID)
		}
	}
}

func (r *filingRun) erase() { r.send(http.MethodDelete, r.pick(1, doc.StateDone)[0].ID, "", "") }

// check waits until the folder has the files of the finished documents, and nothing else.
func (r *filingRun) check() {
	r.t.Helper()
	ctx, cancel := context.WithTimeout(r.t.Context(), patience)
	defer cancel()
	var stems []string
	isExact := nodetest.Poll(ctx, func() bool {
		stems = nil
		hasResults := true
		for _, d := range r.current(doc.StateDone) {
			stem := strings.Join(slices.Concat(d.Result.Values("patient"), d.Result.Values("number")), "/")
			var short doc.ShortResult
			content, _ := os.ReadFile(filepath.Join(r.dir, stem+".json"))
			hasResults = hasResults && json.Unmarshal(content, &short) == nil && short.ID == d.ID
			stems = append(stems, stem)
		}
		work, _ := os.ReadDir(filepath.Join(r.dir, ".recto/work"))
		return hasResults && len(work) == 0 && slices.Equal(filedNames(r.dir), filesOfStems(stems...))
	})
	if !isExact || len(stems) == 0 {
		r.t.Fatalf("the folder has\n%q, want\n%q", filedNames(r.dir), filesOfStems(stems...))
	}
	r.t.Logf("%d finished documents are filed", len(stems))
}
