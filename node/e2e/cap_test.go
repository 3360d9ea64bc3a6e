package e2e_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/recto-edge/recto/embedded/porttest"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/deadline"
)

// threeProcesses is a cluster of real processes.
func threeProcesses(t *testing.T) []*process {
	t.Helper()
	var all []*process
	first := porttest.Addr(t)
	for i := range 3 {
		p := newProcess(t)
		listen, join := first, ""
		if i > 0 {
			var token doc.JoinToken
			all[0].ask(http.MethodPost, "/api/v1/cluster/tokens", "{}", http.StatusCreated, &token)
			listen, join = porttest.Addr(t), fmt.Sprintf("join = %q\ntoken = %q\n", first, token.Token)
		}
		p.configure(fmt.Sprintf("workers = 1\n[cluster]\nlisten = %q\nname = \"m%d\"\n%s", listen, i+1, join))
		p.start()
		p.ready()
		all = append(all, p)
	}
	all[0].until("three members take documents", func() bool {
		code, body, err := all[0].call(http.MethodGet, "/api/v1/cluster", nil)
		return err == nil && code == http.StatusOK && strings.Count(string(body), `"state":"active"`) == 3
	})
	return all
}

// ticket gives document number i and how it is sent: each second one may wait.
func ticket(i int) (name string, content []byte) {
	return fmt.Sprintf("r%d.pdf?type=ticket&priority=%s", i, []doc.Priority{doc.Normal, doc.Batch}[i%2]), page(
		[3]any{60, 780, fmt.Sprintf("Studio %c%c", 'A'+i%26, 'a'+i/26)}, [3]any{60, 764, fmt.Sprintf("%d Mill Lane, Springfield", i+1)},
		[3]any{60, 700, "Date 05.03.2026"}, [3]any{60, 640, "Coffee 4.00"}, [3]any{60, 620, fmt.Sprintf("To pay %d.50 EUR", 10+i)},
	)
}

// Many documents want the cloud, on three members of which one dies and comes back: all of them
// together never owe more than the cap, and what finds no money says that it waits, and until when.
// RECTO_MANY sets the number of documents: 500 with make soak NAME=many.
func TestCloud_ManyDocumentsKeepOneCap(t *testing.T) {
	n, err := strconv.Atoi(os.Getenv("RECTO_MANY"))
	if err != nil || n < 10 {
		t.Skip("soak test: make soak NAME=many")
	}
	began := time.Now()
	took := func(what string) {
		t.Logf("%s: %.1f s", what, time.Since(began).Seconds())
		began = time.Now()
	}
	const limit = 1_000_000
	const each = 250 // tokens of a question, about
	b := newBill(t, doc.Prices{In: int64(3 * limit / n * 1_000_000 / each), Out: int64(3 * limit / n * 1_000_000 / each)})
	all := threeProcesses(t)
	took("three members began")
	now := time.Now()
	settings, err := json.Marshal(doc.LLMSettings{
		Providers: []doc.Provider{{Name: "far", Kind: doc.ProviderOpenAI, URL: b.URL + "/v1", Model: "gpt-4o", On: true, Abilities: doc.ModelCapabilities{Schema: true}, Prices: &b.prices}},
		Policy:    doc.EgressPolicy{Rules: []doc.EgressRule{{Allow: doc.CloudText}}},
		Caps:      doc.SpendingLimits{{Per: doc.CapMonth, Micros: limit}}, Currency: "EUR", TeachPerVendor: 2, KeepBodiesDays: 1,
		Wait: []doc.DeferralRule{{Priority: doc.Batch, From: now.Add(-time.Hour).Format("15:04"), Due: now.Add(6 * time.Hour).Format("15:04")}},
	})
	if err != nil {
		t.Fatal(err)
	}
	all[0].ask(http.MethodPut, "/api/v1/llm", string(settings), http.StatusOK, nil)
	// Rules alone are never sure enough, so that each of these wants the cloud.
	all[0].ask(http.MethodPut, "/api/v1/types/ticket", `{"name":"ticket","title":"Ticket","keywords":["parking ticket"],"fields":[{"name":"amount","type":"money","required":true,"labels":["To pay"]}]}`, http.StatusOK, nil)
	send := func(from, to int) {
		var senders sync.WaitGroup
		for k := range 8 {
			senders.Go(func() {
				for i := from + k; i < to; i += 8 {
					if _, ok := all[i%2].upload(ticket(i)); !ok {
						t.Errorf("document %d is not acknowledged", i)
					}
				}
			})
		}
		senders.Wait()
	}
	send(0, n/2)
	all[2].kill()
	all[2].start()
	send(n/2, n)
	took(fmt.Sprintf("%d documents taken", n))
	looked := time.Now()
	all[0].within(deadline.Bulk, "all documents are read", func() bool {
		if time.Since(looked) < time.Second {
			return false // the list of all of them costs the members more than reading one
		}
		looked = time.Now()
		done := 0
		for _, s := range all[0].all() {
			if s.State.Settled() {
				done++
			}
		}
		return done == n
	})
	took("the rest of them read")
	answered, waits, people := 0, 0, 0
	for _, s := range all[0].all() {
		r := all[0].record(s.ID)
		switch {
		case len(r.Result.Asked) > 0:
			answered++
		case r.State == doc.StateHeld && r.Reason.Detail == doc.DetailCloudCap && r.Reason.Until != nil:
			waits++
		case r.State == doc.StateReview && strings.Contains(strings.Join(r.Result.Warnings, " "), "the spending limit of"):
			people++
		default:
			t.Errorf("%s is %s without a reason: %+v, %v", r.Name, r.State, r.Reason, r.Result.Warnings)
		}
	}
	owed, questions := b.total()
	t.Logf("%d documents, %d questions for %.4f of 1.00; %d answered, %d wait for money, %d for a person", n, questions, owed/1e6, answered, waits, people)
	if owed > limit || owed < limit/4 || waits == 0 || people == 0 {
		t.Errorf("%.4f of 1.00 was spent, %d documents wait for money and %d for a person", owed/1e6, waits, people)
	}
}
