package membership

import (
	"context"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/membership/internal/readcheck"
	"github.com/recto-edge/recto/node/store/queue"
	"github.com/recto-edge/recto/node/sys/background"
)

const (
	readIndexPath = "/read-index"
	maxReadReport = 1 << 16
	// reportInterval is how long a check waits for the nodes that sufficed last time before it asks all, and the pause
	// before it asks a node again.
	reportInterval = 100 * time.Millisecond
)

var errNoReadIndex = doc.Errorf(doc.Unavailable, "no majority of the nodes confirms the latest changes: try again in a few seconds")

// readReport is a node's own view of the control plane and of the document log.
type readReport struct {
	Control readcheck.Report `json:"control"`
	Log     readcheck.Report `json:"log"`
}

// reportResponse is the result of asking a node for its readReport.
type reportResponse struct {
	node   string
	report readReport
	err    error
}

// localReadReport returns this node's report. It contacts no other node.
func (m *Members) localReadReport(ctx context.Context) (r readReport) {
	control := m.control.Progress()
	r.Control = readcheck.Report{Term: control.Term, Index: control.Applied, Voters: control.Voters}
	if control.Voters != nil {
		r.Control.Quorum = len(control.Voters)/2 + 1
	}
	b := m.currentBroker()
	if b == nil {
		return r
	}
	log, err := b.StreamProgress(ctx, queue.LogStream)
	if err == nil && (log.Group != "" || m.appliance.Log.Up()) { // an only replica may need a repair first
		r.Log = readcheck.Report{Group: log.Group, Term: log.Term, Index: log.Last, Voters: log.Voters, Quorum: log.Quorum}
	}
	return r
}

// readIndex returns a position that includes every change acknowledged before the call. One round of reports confirms
// both the control plane and the log, and writes nothing. It retries until ctx is done. Only checkReads calls it.
func (m *Members) readIndex(ctx context.Context) (doc.Position, error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	self, asked, responses := m.cfg.Node, map[string]bool{m.cfg.Node: true}, make(chan reportResponse)
	awaited := 0
	ask := func(id string) {
		if !asked[id] {
			asked[id] = true
			awaited++
			m.reads.work.Go(func(running context.Context) { m.pollReadReports(running, ctx, id, responses) })
		}
	}
	for _, id := range m.reads.witnesses {
		ask(id)
	}
	controls, logs := map[string]readcheck.Report{}, map[string]readcheck.Report{}
	tick := time.NewTicker(reportInterval)
	defer tick.Stop()
	own := m.localReadReport(ctx)
	for {
		controls[self], logs[self] = own.Control, own.Log
		if p, ok := m.confirmReports(controls, logs); ok {
			return p, nil
		}
		if awaited <= 0 {
			for _, o := range m.otherNodes() {
				ask(o.ID)
			}
		}
		select {
		case <-ctx.Done():
			return doc.Position{}, errNoReadIndex
		case <-tick.C:
			own, awaited = m.localReadReport(ctx), 0
		case r := <-responses:
			awaited--
			if r.err == nil {
				controls[r.node], logs[r.node] = r.report.Control, r.report.Log
			}
		}
	}
}

// confirmReports returns the position that the reports prove, and remembers the nodes that were needed for it.
func (m *Members) confirmReports(controls, logs map[string]readcheck.Report) (doc.Position, bool) {
	control, hasControl := readcheck.Confirm(controls, m.cfg.Node)
	log, hasLog := readcheck.Confirm(logs, m.cfg.Node)
	if !hasControl || !hasLog {
		return doc.Position{}, false
	}
	m.reads.witnesses, m.reads.logLeader = slices.Concat(control.Nodes, log.Nodes), log.Nodes[0]
	return doc.Position{Log: log.Index, Control: control.Index}, true
}

// pollReadReports sends the reports of node id to responses until check is done. A request outlives the check, because
// cancelling it would close its connection.
func (m *Members) pollReadReports(running, check context.Context, id string, responses chan<- reportResponse) {
	for {
		r := reportResponse{node: id}
		ctx, cancel := context.WithTimeout(running, readCheckTimeout)
		r.err = m.Get(ctx, id, readIndexPath, maxReadReport, &r.report)
		cancel()
		select {
		case responses <- r:
		case <-check.Done():
		}
		if !background.Sleep(check, reportInterval) {
			return
		}
	}
}
