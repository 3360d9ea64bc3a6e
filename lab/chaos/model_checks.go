//go:build linux

package chaos

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/lab/chaos/paper"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/deadline"
)

const (
	reportPatience = time.Minute      // for which a node's reports may differ from its documents
	batchPatience  = 15 * time.Minute // for two batches in a row, whose status a node checks every five minutes
)

// documentTally is what the records on one node show.
type documentTally struct {
	documents   int
	inProgress  int      // queued or being read
	succeeded   int      // done or in review
	waiting     int      // for a model
	withWorkers int      // those in progress that do not wait for a model
	unfinished  []string // describes each document that lacks the model's values
}

func (u *upgradeRun) tally(ctx context.Context, m *Member) (t documentTally, err error) {
	for id, sent := range u.load.History().Documents() {
		r, err := u.r.client(m).Get(ctx, id)
		if err != nil {
			return t, fmt.Errorf("get %s from %s: %w", sent.Name, m.Name, err)
		}
		t.documents++
		if !r.State.Settled() {
			t.inProgress++
		}
		isLeftUnanswered := r.State == doc.StateReview && r.Result.Unanswered != "" // by the previous release
		if r.AwaitsModel() || isLeftUnanswered {
			t.waiting++
		}
		switch {
		case r.AwaitsModel():
		case r.State.Settled():
			t.succeeded++
		default:
			t.withWorkers++
		}
		if lack := lackOf(r); lack != "" {
			t.unfinished = append(t.unfinished, fmt.Sprintf("%s (%s, %s, revision %d) %s", r.Name, r.ID, r.State, r.Revision, lack))
		}
	}
	slices.Sort(t.unfinished)
	return t, nil
}

// lackOf returns why r is not a complete result with the model's values, or "" if it is one.
func lackOf(r doc.Record) string {
	switch {
	case r.AwaitsModel():
		return "waits for the model"
	case r.State != doc.StateDone && r.State != doc.StateReview:
		return "has no result"
	case r.Result.Unanswered != "" || r.Result.HasWarning(doc.WarnLLMFailed) || r.Result.HasHold(doc.HoldReadingPending):
		return "is unanswered: " + strings.Join(r.Result.Warnings, "; ")
	}
	want, _ := paper.FindProse(r.Name)
	for name, value := range want.Values {
		if want.IsMisprinted && r.State == doc.StateReview {
			break // a reviewer has yet to correct it
		}
		if got := r.Result.Values(name); strings.Join(got, "\n") != value {
			return fmt.Sprintf("has %s %q instead of %q", name, got, value)
		}
	}
	return ""
}

// checkReports pauses the uploads, and compares what each upgraded node reports with its documents and the provider's bill.
func (u *upgradeRun) checkReports() error {
	u.stopUploads()
	defer u.startUploads()
	return u.step("the reports are checked", func(ctx context.Context) (err error) {
		for _, m := range u.nodesWith(u.newer) {
			err = errors.Join(err, retry(ctx, reportPatience, func() error { return u.compareReports(ctx, m) }))
		}
		return err
	})
}

// dashboard holds the figures of GET /api/v1/dashboard that the scenarios check.
type dashboard struct {
	Total   struct{ Succeeded, Failed int }
	Backlog int
	Cost    struct{ Month, Possible int64 }
	Cluster struct {
		Nodes      []struct{ Up bool }
		LLMBacklog doc.LLMBacklog `json:"llm_backlog"`
	}
}

func (u *upgradeRun) fetchDashboard(ctx context.Context, m *Member) (d dashboard, err error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://"+m.API+"/api/v1/dashboard", nil)
	if err != nil {
		return d, err
	}
	u.r.mu.Lock()
	request.Header.Set("Authorization", "Bearer "+u.r.keys[u.c])
	u.r.mu.Unlock()
	response, err := (&http.Client{Timeout: deadline.Request}).Do(request)
	if err != nil {
		return d, err
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		return d, fmt.Errorf("the dashboard of %s has the status %s", m.Name, response.Status)
	}
	return d, json.NewDecoder(response.Body).Decode(&d)
}

func (u *upgradeRun) compareReports(ctx context.Context, m *Member) error {
	t, tallyErr := u.tally(ctx, m)
	d, dashboardErr := u.fetchDashboard(ctx, m)
	status, err := u.r.client(m).LLMStatus(ctx)
	if err = errors.Join(err, tallyErr, dashboardErr); err != nil {
		return err
	}
	up := 0
	for _, node := range d.Cluster.Nodes {
		if node.Up {
			up++
		}
	}
	for _, c := range []struct {
		what      string
		got, want int
	}{
		{"documents that succeeded", d.Total.Succeeded, t.succeeded},
		{"failed documents", d.Total.Failed, 0},
		{"documents in progress", d.Backlog, t.inProgress},
		{"documents that wait for a model", d.Cluster.LLMBacklog.Waiting + d.Cluster.LLMBacklog.Deferred, t.waiting},
		{"documents that were given up", status.Unanswered, 0},
		{"nodes", up, len(u.c.Members())},
	} {
		if c.got != c.want {
			err = errors.Join(err, fmt.Errorf("%s reports %d %s instead of %d", m.Name, c.got, c.what, c.want))
		}
	}
	// A failed request may count at its highest possible price, so the reported cost may exceed the bill.
	if billed := u.provider.requests().Micros; !status.Settings.Providers[0].LAN && d.Cost.Month+d.Cost.Possible < billed {
		err = errors.Join(err, fmt.Errorf("%s reports a cost of %d millionths, and the provider has billed %d", m.Name, d.Cost.Month, billed))
	}
	return err
}

// checkOutcome ends the uploads and waits until every document has the model's values. It then checks the number of
// requests and the egress log.
func (u *upgradeRun) checkOutcome() error {
	u.stopUploads()
	m := u.c.Members()[0]
	patience := modelPatience
	if u.isBatched {
		patience = batchPatience
	}
	err := u.step("all documents have the model's values", func(context.Context) error {
		return retry(u.ctx, patience, func() error {
			t, err := u.tally(u.ctx, m)
			if err == nil && len(t.unfinished) > 0 {
				err = fmt.Errorf("%d of %d documents: %s", len(t.unfinished), t.documents, strings.Join(t.unfinished, "; "))
			}
			return err
		})
	})
	if err != nil {
		return err
	}
	return u.step("the requests and the egress log are checked", func(ctx context.Context) error {
		// A node that stops may lose a response, and a previous release's leader may repeat a request to a local model.
		requests := u.provider.requests()
		hasTooMany := requests.Answered > requests.Documents+requests.Documents/5
		if u.isPaidOnce {
			hasTooMany = requests.Most > 1
		}
		if requests.Most > 2 || hasTooMany {
			return fmt.Errorf("too many requests: %+v", requests)
		}
		return retry(ctx, reportPatience, func() error {
			log, err := u.r.client(m).CheckEgressLog(ctx)
			if err == nil && (len(log.Problems) > 0 || log.Sent < requests.Answered) {
				err = fmt.Errorf("the provider has answered %d requests, and the egress log has %+v", requests.Answered, log)
			}
			return err
		})
	})
}
