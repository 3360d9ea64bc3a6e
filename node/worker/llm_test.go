package worker

import (
	"context"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/store/queue"
)

// completer answers all that it is asked about, and counts.
type completer struct {
	Completer // the methods that no test calls
	asked     int
	wait      *doc.Error
}

func (c *completer) Plan(ctx context.Context, _ doc.Record, read doc.Result, words func(context.Context) (doc.Reading, error)) (doc.Result, *doc.Error) {
	if c.wait != nil {
		return read, c.wait
	}
	if w, err := words(ctx); err == nil && len(w.Pages) > 0 {
		c.asked++
	}
	read.Route = doc.RouteLLMCloud
	return read, nil
}

// TestJob_AsksForWhatIsOpen: a document that others complete is done; what a password closes is
// not shown to them.
func TestJob_AsksForWhatIsOpen(t *testing.T) {
	t.Parallel()
	content, err := os.ReadFile("../../packaging/samples/consulting-agreement.pdf")
	if err != nil {
		t.Fatal(err)
	}
	for password, want := range map[string]doc.State{"": doc.StateDone, "sesame": doc.StateReview} {
		s, c := &surroundings{}, &completer{}
		w, rec := s.open(t), s.keep(content)
		w.cfg.Asker = c
		if password != "" {
			w.SetPassword(t.Context(), Password{rec.ID, password})
		}
		if err := w.handleLocalJob(t.Context(), queue.Job{Record: rec, Attempt: 1}); err != nil {
			t.Fatal(err)
		}
		if last := s.appended[len(s.appended)-1]; last.State != want || c.asked != map[bool]int{true: 1}[password == ""] {
			t.Errorf("password %q: %s, asked %d times, %v", password, last.State, c.asked, last.Reason)
		}
	}
}

// TestJob_WaitsForAnAnswerWithoutASlot: the job ends, and the document awaits the model. One whose request is due shows
// no result yet; one that waits for later is held, with what was read and the reason.
func TestJob_WaitsForAnAnswerWithoutASlot(t *testing.T) {
	t.Parallel()
	content, err := os.ReadFile("../../packaging/samples/consulting-agreement.pdf")
	if err != nil {
		t.Fatal(err)
	}
	for detail, want := range map[string]doc.State{doc.DetailLLMQueued: doc.StateReading, doc.DetailCloudWait: doc.StateHeld} {
		s := &surroundings{}
		w, rec := s.open(t), s.keep(content)
		w.cfg.Asker = &completer{wait: &doc.Error{Code: doc.Unavailable, Detail: detail, Message: "later"}}
		if err := w.handleLocalJob(t.Context(), queue.Job{Record: rec, Attempt: 1}); err != nil {
			t.Fatal(err)
		}
		last := s.appended[len(s.appended)-1]
		if w.Busy() != 0 || last.State != want || (last.Result != nil) != (want == doc.StateHeld) || !last.AwaitsModel() {
			t.Errorf("%s: busy %d, then %s, %v", detail, w.Busy(), last.State, last.Reason)
		}
	}
}

// answerer completes a document with an account that a model gave, and a name that is not the supplier's.
type answerer struct {
	Completer // the methods that no test calls
	account   string
}

func (a answerer) Plan(_ context.Context, _ doc.Record, read doc.Result, _ func(context.Context) (doc.Reading, error)) (doc.Result, *doc.Error) {
	read.Supplier = &doc.Supplier{Number: "70001", Name: "Nordlicht"} // as reading proved
	read.Route, read.Fields = doc.RouteLLMCloud, []doc.Field{
		{Name: "party", Type: doc.Name, Value: "Nordlicht", Source: doc.FromLLMCloud, Accepted: true},
		{Name: "effective_date", Type: doc.Date, Value: "2026-03-01", Source: doc.FromLLMCloud, Accepted: true},
		{Name: "seller_name", Type: doc.Name, Value: "Some Factor Ltd", Source: doc.FromLLMCloud, Accepted: true},
		{Name: "iban", Type: doc.IBAN, Value: a.account, Source: doc.FromLLMCloud, Accepted: true},
	}
	return read, nil
}

// TestJob_ComparesTheAccountOfAModel: one that is not the supplier's waits for a person, whoever gave it.
func TestJob_ComparesTheAccountOfAModel(t *testing.T) {
	t.Parallel()
	const listed, foreign, own = "DE04999900000000004711", "DE76999900000000081500", "DE07999900000000000001"
	content, err := os.ReadFile("../../packaging/samples/consulting-agreement.pdf")
	if err != nil {
		t.Fatal(err)
	}
	known := masterdata.New([]masterdata.Company{{Identity: masterdata.Identity{Name: "Brise Kontor GmbH"}, Accounts: []string{own}}}, []masterdata.Supplier{{
		Number: "70001", Identity: masterdata.Identity{Name: "Nordlicht Bürobedarf GmbH", Phones: []string{"+494066969120"}}, Accounts: []masterdata.Account{{Number: listed, Trusted: true}},
	}})
	for account, want := range map[string]doc.State{listed: doc.StateDone, foreign: doc.StateReview, own: doc.StateReview} {
		s := &surroundings{known: known}
		w, rec := s.open(t), s.keep(content)
		w.cfg.Asker = answerer{account: account}
		if err := w.handleLocalJob(t.Context(), queue.Job{Record: rec, Attempt: 1}); err != nil {
			t.Fatal(err)
		}
		last := s.appended[len(s.appended)-1]
		f := last.Result.Field("iban")
		if last.Result.Facts().Supplier != "70001" {
			t.Errorf("%s: the sender is %+v", account, last.Result.Supplier)
		}
		if changed := want == doc.StateReview; last.State != want || f.Accepted == changed || slices.Contains(f.FailedChecks, masterdata.AccountChanged) != changed ||
			slices.ContainsFunc(last.Result.Warnings, func(w string) bool { return strings.Contains(w, "+494066969120") }) != changed {
			t.Errorf("%s: %s, %+v, %q", account, last.State, f, last.Result.Warnings)
		}
	}
}

func TestFlagsSurviveTheLLMStep(t *testing.T) {
	t.Parallel()
	s := &surroundings{}
	w, rec := s.open(t), s.keep([]byte("%PDF-1.4"))
	w.cfg.Asker = &completer{}
	flags := []doc.ReviewReason{{Code: doc.ReasonCancelled, Value: "VOID"}}
	var read doc.Result
	read.AddHolds(doc.ReviewHold{Code: doc.HoldCancelled, Quote: "VOID"})
	got, _ := w.planLLMRequests(t.Context(), rec, read)
	if got.Route != doc.RouteReview || !slices.Equal(got.Flags, flags) {
		t.Errorf("route %s, flags %v", got.Route, got.Flags)
	}
}

// stageTimes adds up the observed milliseconds of each stage.
type stageTimes map[string]int

func (s stageTimes) ObserveStage(stage string, d time.Duration) { s[stage] += int(d.Milliseconds()) }
func (stageTimes) CountProcessed(string, string, int)           {}

func TestMetricsHaveTheStoredTimingsOfAnLLMJob(t *testing.T) {
	t.Parallel()
	content, err := os.ReadFile("../../packaging/samples/consulting-agreement.pdf")
	if err != nil {
		t.Fatal(err)
	}
	s, observed := &surroundings{}, stageTimes{}
	w, rec := s.open(t), s.keep(content)
	w.cfg.Metrics, w.cfg.Asker = observed, &completer{wait: &doc.Error{Code: doc.Unavailable, Detail: doc.DetailLLMQueued}}
	if err := w.handleLocalJob(t.Context(), queue.Job{Record: rec, Attempt: 1}); err != nil {
		t.Fatal(err)
	}
	queued := s.appended[len(s.appended)-1]
	again := doc.Result{Type: "contract", Route: doc.RouteReview, TimingsMS: map[string]int{"total": 7000, stageAsking: 300}}
	for _, logErr := range []error{doc.Errorf(doc.Unavailable, "the log is unreachable"), nil} {
		s.full = logErr
		if err := w.StoreLLMResult(t.Context(), queued, again, again, nil); doc.CodeOf(err) != doc.CodeOf(logErr) {
			t.Fatalf("the error is %v, want %v", err, logErr)
		}
	}
	stored := s.appended[len(s.appended)-1].Result.TimingsMS
	if _, ok := observed["fields"]; !ok || observed[stageTotal] != stored[stageTotal] || observed[stageAsking] != stored[stageAsking] {
		t.Errorf("the metrics have %v, and the result has %v", observed, stored)
	}
}
