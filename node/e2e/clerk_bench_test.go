//go:build bench

package e2e_test

import (
	"fmt"
	"net/http"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/performance"
	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/lab/floors"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/deadline"
)

// TestReviewBenchmark measures how long a clerk waits for the next document: from the key that approves one to the next
// on the screen, as the page itself marks it, and beside it the processor time that the page took meanwhile,
// which other programs do not lengthen. Each is an invoice of its own, approved after a short look.
// There are 200 documents, 20 with -short, or as many as RECTO_REVIEW_DOCUMENTS specifies.
func TestReviewBenchmark(t *testing.T) {
	const look = 500 * time.Millisecond
	documents := 200
	if testing.Short() {
		documents = 20
	}
	if value := os.Getenv("RECTO_REVIEW_DOCUMENTS"); value != "" {
		var err error
		if documents, err = strconv.Atoi(value); err != nil || documents < 10 {
			t.Fatalf("RECTO_REVIEW_DOCUMENTS is %q, want a number of at least 10", value)
		}
	}
	b := openTab(t, deadline.Bulk)
	p := newProcess(t)
	p.start()
	p.ready()
	for i := range documents {
		number := fmt.Sprintf("RE-%04d", i)
		if _, ok := p.upload(number+".pdf", batchPDF(shopInvoice(number, fmt.Sprintf("%d.00", 100+i)))); !ok {
			t.Fatal("an invoice was not accepted")
		}
	}
	p.within(deadline.Bulk, "all invoices are read", func() bool {
		done := 0
		for _, s := range p.all() {
			if s.State.Settled() {
				done++
			}
		}
		return done == documents
	})
	for _, s := range p.all() {
		if s.State == doc.StateDone {
			if code, _, err := p.call(http.MethodPost, "/api/v1/documents/"+string(s.ID)+"/reopen", strings.NewReader("{}")); err != nil || code != http.StatusOK {
				t.Fatalf("open %s again: %d %v", s.ID, code, err)
			}
		}
	}
	c := &clerk{b, p, "http://" + p.addr}
	c.signUp(p, c.site)
	c.start()
	if _, err := chromedp.Call(b.ctx, performance.Enable, performance.EnableParams{TimeDomain: performance.EnableTimeDomainThreadTicks}); err != nil {
		t.Fatal(err)
	}
	var worked []float64
	for range documents - 1 {
		id := c.current()
		<-time.After(look)
		before := c.worked()
		c.approve(id)
		c.until("the next document is there", fmt.Sprintf(`document.querySelector('[data-desk]:not(.waits)')?.dataset.doc !== %q`, id))
		worked = append(worked, c.worked()-before)
	}
	took := eval[[]float64](b, `performance.getEntriesByName('recto:next').map((m) => m.duration)`)
	if len(took) < documents-5 {
		t.Fatalf("the page marked %d documents only", len(took))
	}
	slices.Sort(took)
	slices.Sort(worked)
	at := func(of []float64, percent int) float64 { return of[(len(of)-1)*percent/100] }
	t.Logf("next document on the screen, %d in a row: median %.0f ms, 95 in 100 within %.0f ms, the slowest %.0f ms; processor time of the page: median %.0f ms, 95 in 100 within %.0f ms",
		len(took), at(took, 50), at(took, 95), at(took, 100), at(worked, 50), at(worked, 95))
	floors.Print(at(took, 95), "review/next-document-p95-ms")
}

// worked gives the milliseconds of processor time that the page has taken so far.
func (c *clerk) worked() float64 {
	c.t.Helper()
	got, err := chromedp.Call(c.ctx, performance.GetMetrics, cdp.Empty{})
	if err != nil {
		c.t.Fatal(err)
	}
	for _, m := range got.Metrics {
		if m.Name == "TaskDuration" {
			return 1000 * m.Value
		}
	}
	c.t.Fatal("the browser does not say what the page worked")
	return 0
}
