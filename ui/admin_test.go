package ui_test

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/browser"
)

// models are two models and a target, which a site keeps.
type models struct{ *site }

func (s models) Models(_ context.Context, name string) (doc.ModelList, error) {
	live, previous := doc.ModelLive, doc.ModelPrevious
	if s.model == doc.AsShipped {
		live, previous = previous, live
	}
	return doc.ModelList{Type: name, Reviewed: 42, Models: []doc.ModelInfo{
		{Digest: "fields-receipt@sha256:5d1f0a77aa11", State: live, MadeAt: time.Now().Add(-time.Hour), Documents: 42, Vendors: 17, Gain: &doc.Gain{Fields: 200, Right: 191, Before: 180}, Why: "proven better on this site's documents"},
		{Digest: "fields-receipt@sha256:77ab91c2bb22", State: previous, MadeAt: time.Now().Add(-9000 * time.Hour), Documents: 3024, Vendors: 980, Why: "came with Recto"},
	}}, nil
}

func (s models) Train(ctx context.Context, name, _ string) (doc.ModelList, error) {
	return s.Models(ctx, name)
}

func (s models) Activate(ctx context.Context, name, model, _ string) (doc.ModelList, error) {
	s.mu.Lock()
	s.model = model
	s.mu.Unlock()
	return s.Models(ctx, name)
}

func (s models) Targets(_ context.Context, name string) (doc.TargetReport, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return doc.TargetReport{Type: name, Targets: doc.Targets{Default: doc.Target{Precision: s.target}}}, nil
}

func (s models) PutTargets(ctx context.Context, name string, t doc.Targets, _ string) (doc.TargetReport, error) {
	s.mu.Lock()
	s.target = t.Default.Precision
	s.mu.Unlock()
	return s.Targets(ctx, name)
}

func curve(_ context.Context, name string) (doc.TargetCurve, error) {
	out := doc.TargetCurve{Type: name, Precision: 0.98, Documents: 500, Values: 1500}
	for i, p := range []float64{0.95, 0.97, 0.98, 0.99, 0.995} {
		out.Steps = append(out.Steps, doc.TargetStep{Precision: p, Through: 410 - 70*i, Looks: 120 + 150*i, Accepted: 900, Wrong: 20 - 4*i, Holds: i < 3, Missing: 30 * i})
	}
	return out, nil
}

// erasing takes documents away.
type erasing struct{ *site }

func (erasing) Review(context.Context, doc.ID, doc.Correction, string) (doc.Record, error) {
	return doc.Record{}, nil
}

func (erasing) Compare(context.Context, doc.ID, []string) (doc.Comparison, error) {
	return doc.Comparison{}, nil
}

func (s erasing) Erase(_ context.Context, id doc.ID, _ string) (doc.Record, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	last := s.last(id)
	delete(s.records, id)
	return last, nil
}

var _ api.Reviews = erasing{}

// The slider says what a target means before it is set; a model is taken back by one click.
func TestTargetsAndModels(t *testing.T) {
	t.Parallel()
	browser.Find(t)
	s := openSite(t, true)
	b := openTab(t, s)
	b.signIn()
	b.open("/types/receipt/targets")
	b.do("slide to stricter", chromedp.Focus(chromedp.CSS(`[type=range]`)), chromedp.SendKeys(chromedp.CSS(`[type=range]`), kb.ArrowRight))
	if said := eval[string](b, `document.querySelector('[type=range]').getAttribute('aria-valuetext')`); !strings.Contains(said, "at most 10 per 1,000") || !strings.Contains(said, "200 of 500") {
		t.Errorf("the slider says %q", said)
	}
	b.do("set it", chromedp.Click(chromedp.CSS(`[data-target] .primary`)), chromedp.WaitReady(chromedp.CSS(`.notice.good`)))
	s.mu.Lock()
	if s.target != 0.99 {
		t.Errorf("the target is %v", s.target)
	}
	s.mu.Unlock()
	b.open("/types/receipt/models")
	b.do("one step back", chromedp.Click(chromedp.CSS(`.page-acts [name=model]`)))
	b.until("the shipped one reads", `document.readyState === 'complete' && document.querySelector('tr:last-child .badge')`)
}

// Many documents at once: ticked, kept ticked, read again, erased after a question.
func TestManyDocumentsAtOnce(t *testing.T) {
	t.Parallel()
	browser.Find(t)
	s := openSite(t, true)
	b := openTab(t, s)
	b.signIn()
	b.size(1440, 900)
	b.open("/documents?order=amount")
	b.do("tick two", chromedp.Click(chromedp.CSS(`tbody tr:nth-child(1) [data-tick]`)), chromedp.Click(chromedp.CSS(`tbody tr:nth-child(2) [data-tick]`)))
	b.until("the bar counts", `document.querySelector('[data-many-count]').textContent === '2 selected'`)
	b.shot("documents-ticked")
	s.mu.Lock()
	before := len(s.records)
	s.mu.Unlock()
	b.bulkAction("/many/ask")
	b.do("the dialog asks", chromedp.WaitVisible(chromedp.CSS(`dialog [action="/many/erase"]`)))
	b.shot("documents-erase")
	b.confirmBulkAction()
	b.untilBulkOutcome("2 documents erased")
	b.until("the list counts neither them nor the archive", fmt.Sprintf(`document.querySelector('[data-live=matched]').textContent === '%d documents'`, before-3))
	b.open("/documents")
	b.do("tick all", chromedp.Click(chromedp.CSS(`[data-tick-all]`)))
	b.bulkAction("/many/read")
	b.until("the outcome is shown", `document.querySelector('[data-bulk-result]') !== null`)
	if s.mu.Lock(); len(s.retries) == 0 {
		t.Error("nothing is read again")
	}
	s.mu.Unlock()
}

// What the report shows can be taken along as CSV.
func TestReportsAsCSV(t *testing.T) {
	t.Parallel()
	s := openSite(t, true)
	_, secret, err := s.auth.CreateKey(t.Context(), "user:anna", "bookkeeping", "reader", time.Time{})
	if err != nil {
		t.Fatal(err)
	}
	for by, want := range map[string]string{"week": ",", "type": "invoice,", "channel": "folder,", "vendor": "vendor,read"} {
		req, err := http.NewRequestWithContext(t.Context(), http.MethodGet, s.url+"/reports.csv?by="+by, nil)
		if err != nil {
			t.Fatal(err)
		}
		req.Header.Set("Authorization", "Bearer "+secret)
		text, status := get(t, req)
		if status != http.StatusOK || !strings.Contains(text, want) {
			t.Errorf("by %s: %d, %q", by, status, text)
		}
	}
}

// The pages of who runs the site, at every look; in German too, whose words are longer.
func TestAdminPagesLook(t *testing.T) {
	t.Parallel()
	browser.Find(t)
	s := openSite(t, true)
	if _, err := s.auth.AddUser(t.Context(), "carla.von-und-zu-hohenstein@example.org", auth.Reviewer); err != nil {
		t.Fatal(err)
	}
	if _, _, err := s.auth.CreateKey(t.Context(), "user:anna", "Copier, 2nd floor", auth.Station, time.Now().Add(time.Hour)); err != nil {
		t.Fatal(err)
	}
	b := openTab(t, s)
	b.signIn()
	b.look("people", "/people")
	b.look("keys", "/keys")
	b.look("account", "/account")
	b.look("type-edit", "/types/receipt/edit")
	b.look("type-changes", "/types/receipt/changes")
	b.look("targets", "/types/receipt/targets")
	b.look("models", "/types/receipt/models")
	b.look("reports", "/reports")
	b.look("documents-more", "/documents?vendor=a&order=amount")
	if err := s.auth.SetLanguage(t.Context(), "anna", "de"); err != nil {
		t.Fatal(err)
	}
	for _, page := range []string{"people", "reports", "documents"} {
		b.look(page+"-de", "/"+page)
	}
}
