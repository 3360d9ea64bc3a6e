package webhook

import (
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"io"
	"log/slog"
	"maps"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/recto-edge/recto/cluster"
	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/record"
	"github.com/recto-edge/recto/node/store/setting/settingtest"
)

// log is a document log in memory.
type log struct {
	mu   sync.Mutex
	id   string
	revs []record.Revision
	more chan struct{}
	// removed has the sequence numbers of the revisions that only the archive has.
	removed map[uint64]bool
}

func (l *log) End(context.Context) (record.Position, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return record.Position{Log: l.id, Seq: uint64(len(l.revs))}, nil
}

func (l *log) Behind(_ context.Context, at record.Position) ([]record.Revision, record.Position, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if at.Log != l.id {
		at = record.Position{Log: l.id}
	}
	if at.Seq > uint64(len(l.revs)) {
		at.Seq = 0
	}
	left := slices.DeleteFunc(slices.Clone(l.revs[at.Seq:]), func(r record.Revision) bool { return l.removed[r.Seq] })
	return left[:min(10, len(left))], at, nil
}

func (l *log) Wait(ctx context.Context, seq uint64) error {
	for {
		l.mu.Lock()
		more, there := l.more, uint64(len(l.revs)) >= seq
		l.mu.Unlock()
		if there {
			return nil
		}
		select {
		case <-more:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

func (l *log) Lag(_ context.Context, at record.Position) (record.Lag, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return record.Lag{Revisions: uint64(len(l.revs)) - at.Seq}, nil
}

func (l *log) last(_ context.Context, id doc.ID) (doc.Record, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, r := range slices.Backward(l.revs) {
		if r.Record.ID == id {
			return r.Record, nil
		}
	}
	return doc.Record{}, doc.Errorf(doc.NotFound, "there is none")
}

func idOf(n int) doc.ID { return doc.IDFromDigest(sha256.Sum256([]byte{byte(n)})) }

// done appends a revision of document n.
func (l *log) done(n int, revision uint64) string {
	l.mu.Lock()
	defer l.mu.Unlock()
	r := doc.First(doc.Arrival{ID: idOf(n), Name: fmt.Sprintf("%d.pdf", n), ReceivedAt: time.Now()})
	r.Revision, r.State, r.UpdatedAt = revision, doc.StateDone, time.Now().UTC()
	r.Result = &doc.Result{Type: "invoice", Fields: []doc.Field{{Name: "seller_name", Value: "Bei Spiel GmbH"}, {Name: "gross_total", Value: "119.00"}}}
	l.revs = append(l.revs, record.Revision{Seq: uint64(len(l.revs) + 1), Record: r})
	close(l.more)
	l.more = make(chan struct{})
	return fmt.Sprintf("%s-%d", r.ID, revision)
}

// box is a receiver: it checks signatures by the standard's text and keeps what it took.
type box struct {
	*httptest.Server
	mu      sync.Mutex
	secrets []string
	took    []string // ids, in their order
	answer  func(id string) int
	asked   int
	bodies  [][]byte // of took
}

func receive(t *testing.T, answer func(id string) int) *box {
	t.Helper()
	b := &box{answer: answer}
	b.Server = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, err := io.ReadAll(r.Body)
		id := r.Header.Get("webhook-id")
		id = id[:strings.LastIndex(id, "-")] // without the digest
		b.mu.Lock()
		b.asked++
		b.mu.Unlock()
		status := http.StatusNoContent
		if b.answer != nil {
			status = b.answer(id)
		}
		b.mu.Lock()
		defer b.mu.Unlock()
		if err != nil || !json.Valid(body) || !b.signed(r.Header, body) {
			t.Errorf("message %s: body %q, signature %q", id, body, r.Header.Get("webhook-signature"))
		}
		if status < 300 {
			b.took, b.bodies = append(b.took, id), append(b.bodies, body)
		}
		w.Header().Set("Location", "/elsewhere")
		w.WriteHeader(status)
	}))
	t.Cleanup(b.Close)
	return b
}

func (b *box) signed(h http.Header, body []byte) bool {
	for _, s := range b.secrets {
		key, err := base64.StdEncoding.DecodeString(strings.TrimPrefix(s, "whsec_"))
		if err != nil {
			return false
		}
		mac := hmac.New(sha256.New, key)
		mac.Write([]byte(h.Get("webhook-id") + "." + h.Get("webhook-timestamp") + "." + string(body)))
		if !slices.Contains(strings.Fields(h.Get("webhook-signature")), "v1,"+base64.StdEncoding.EncodeToString(mac.Sum(nil))) {
			return false
		}
	}
	return true
}

func (b *box) taken() []string {
	b.mu.Lock()
	defer b.mu.Unlock()
	return slices.Clone(b.took)
}

// site is hooks with a log, on duty.
type site struct {
	*Hooks
	log *log
}

func start(t *testing.T) *site {
	t.Helper()
	l := &log{id: "first", more: make(chan struct{})}
	s := &site{log: l, Hooks: New(connect.Site{
		State: settingtest.New(), Log: l, Histories: l, Logger: slog.New(slog.DiscardHandler), Document: l.last,
		OnDuty: func(ctx context.Context) (context.Context, func(), bool) { return ctx, func() {}, true },
	}, func(int) time.Duration { return 20 * time.Millisecond })}
	l.removed = map[uint64]bool{}
	s.Start()
	t.Cleanup(func() { s.Stop() })
	return s
}

func (s *site) add(t *testing.T, name string, b *box) {
	t.Helper()
	w, err := s.Add(t.Context(), doc.WebhookSetting{Name: name, URL: b.URL, Private: []string{"127.0.0.1"}}, "ada")
	if err != nil {
		t.Fatal(err)
	}
	b.mu.Lock()
	b.secrets = append(b.secrets, w.Secret)
	b.mu.Unlock()
}

func until(t *testing.T, what string, ok func() bool) {
	t.Helper()
	end := time.After(60 * time.Second)
	tick := time.NewTicker(5 * time.Millisecond)
	defer tick.Stop()
	for !ok() {
		select {
		case <-end:
			t.Fatalf("waited in vain until %s", what)
		case <-tick.C:
		}
	}
}

func (s *site) webhook(t *testing.T, name string) doc.Webhook {
	t.Helper()
	list, err := s.List(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	i := slices.IndexFunc(list, func(w doc.Webhook) bool { return w.Name == name })
	if i < 0 {
		t.Fatalf("no webhook %s in %+v", name, list)
	}
	return list[i]
}

// same says whether two lists hold the same, in any order.
func same(a, b []string) bool {
	return slices.Equal(slices.Sorted(slices.Values(a)), slices.Sorted(slices.Values(b)))
}

func TestASlowReceiverHoldsUpNoOther(t *testing.T) {
	t.Parallel()
	s := start(t)
	free := make(chan struct{})
	var now, most atomic.Int64
	slow := receive(t, func(string) int {
		defer now.Add(-1)
		for n := now.Add(1); n > most.Load(); {
			most.Store(n)
		}
		<-free
		return 200
	})
	fast := receive(t, nil)
	s.log.done(0, 1) // before anybody wanted to hear of it
	s.add(t, "slow", slow)
	s.add(t, "fast", fast)
	var want []string
	for n := 1; n <= 30; n++ {
		want = append(want, s.log.done(n, 3))
	}
	until(t, "the fast one has all", func() bool { return same(fast.taken(), want) })
	until(t, "the slow one has several documents at once", func() bool { return now.Load() == maxInFlight })
	close(free)
	until(t, "the slow one has all", func() bool { return same(slow.taken(), want) })
	if most.Load() > maxInFlight {
		t.Errorf("it got %d messages at once", most.Load())
	}
}

// However many messages are on their way, those of one document come one after the other.
func TestADocumentsMessagesStayInOrder(t *testing.T) {
	t.Parallel()
	s := start(t)
	var mu sync.Mutex
	busy, tries := map[string]bool{}, 0
	b := receive(t, func(id string) int {
		document, _, _ := strings.Cut(id, "-")
		mu.Lock()
		if busy[document] {
			t.Errorf("two messages of %s at once", document)
		}
		busy[document] = true
		tries++
		status := 200
		if tries%7 == 0 {
			status = 500
		}
		delay := time.Duration(tries%4) * time.Millisecond
		mu.Unlock()
		<-time.After(delay)
		mu.Lock()
		defer mu.Unlock()
		busy[document] = false
		return status
	})
	s.add(t, "erp", b)
	want := map[string][]string{}
	for revision := uint64(1); revision <= 10; revision++ {
		for n := range 12 {
			id := s.log.done(n, revision)
			want[string(idOf(n))] = append(want[string(idOf(n))], id)
		}
	}
	until(t, "all is there", func() bool { return len(b.taken()) == 120 })
	got := map[string][]string{}
	for _, id := range b.taken() {
		document, _, _ := strings.Cut(id, "-")
		got[document] = append(got[document], id)
	}
	for document, ids := range want {
		if !slices.Equal(got[document], ids) {
			t.Errorf("%s came as %v", document, got[document])
		}
	}
}

func TestPausedAndSentAgain(t *testing.T) {
	t.Parallel()
	s := start(t)
	b := receive(t, nil)
	s.add(t, "erp", b)
	first := s.log.done(1, 1)
	until(t, "the first message came", func() bool { return same(b.taken(), []string{first}) })
	until(t, "it is listed with its answer", func() bool {
		l := s.webhook(t, "erp").Latest
		return len(l) == 1 && l[0].Document == idOf(1) && l[0].Status == 204 && l[0].Trouble == ""
	})
	if err := s.Pause(t.Context(), "erp", true); err != nil {
		t.Fatal(err)
	}
	until(t, "it is paused", func() bool { s.mu.Lock(); defer s.mu.Unlock(); return s.statuses["erp"].Paused })
	second := s.log.done(2, 1)
	if d, err := s.Resend(t.Context(), "erp", idOf(1)); err != nil || d.Status != 204 || d.Revision != 1 {
		t.Errorf("sent again: %+v, %v", d, err)
	}
	again := b.taken()
	if len(again) != 2 || !strings.HasPrefix(again[1], first+"-") { // an id of its own: the receiver knows the first one
		t.Errorf("paused, it got %v", again)
	}
	if err := s.Pause(t.Context(), "erp", false); err != nil {
		t.Fatal(err)
	}
	until(t, "the rest came", func() bool { return same(b.taken(), append(again, second)) })
}

func TestWhatIsRefusedComesAgainInTheOrderOfItsDocument(t *testing.T) {
	t.Parallel()
	s := start(t)
	var mu sync.Mutex
	refused := map[string]int{}
	first := fmt.Sprintf("%s-%d", idOf(1), 1)
	var b *box
	b = receive(t, func(id string) int {
		mu.Lock()
		defer mu.Unlock()
		// The first message is refused at least three times, and until the other document has arrived.
		if refused[id]++; id == first && (refused[id] < 4 || len(b.taken()) == 0) {
			return 500
		}
		return 200
	})
	s.add(t, "erp", b)
	want := []string{s.log.done(1, 1), s.log.done(1, 2), s.log.done(2, 1), s.log.done(1, 3)}
	until(t, "all is there", func() bool { return len(b.taken()) == 4 })
	got := b.taken()
	if own := slices.DeleteFunc(slices.Clone(got), func(id string) bool { return !strings.HasPrefix(id, string(idOf(1))) }); !slices.Equal(own, []string{want[0], want[1], want[3]}) {
		t.Errorf("document 1 came as %v", own)
	}
	if got[0] != want[2] {
		t.Errorf("another document waited: %v", got)
	}
}

func TestDocumentsThatAreMindedKeepNoOtherBack(t *testing.T) {
	t.Parallel()
	s := start(t)
	b := receive(t, func(id string) int {
		for n := 1; n <= unreachableAfter+1; n++ {
			if strings.HasPrefix(id, string(idOf(n))) {
				return 500
			}
		}
		return 200
	})
	s.add(t, "erp", b)
	for n := 1; n <= unreachableAfter+1; n++ {
		s.log.done(n, 1)
	}
	until(t, "all of them are refused", func() bool { b.mu.Lock(); defer b.mu.Unlock(); return b.asked > 10*unreachableAfter })
	want := s.log.done(99, 1)
	until(t, "another one is taken", func() bool { return slices.Equal(b.taken(), []string{want}) })
}

func TestAReceiverThatIsAwayMissesNothing(t *testing.T) {
	t.Parallel()
	s := start(t)
	var away sync.Mutex
	down := true
	b := receive(t, func(string) int {
		away.Lock()
		defer away.Unlock()
		if down {
			return 503
		}
		return 200
	})
	s.add(t, "erp", b)
	want := map[string]bool{}
	for n := 1; n <= 50; n++ {
		want[s.log.done(n, 1)] = true
	}
	until(t, "it is known to be away", func() bool { return s.webhook(t, "erp").Trouble != "" })
	s.Stop() // another member goes on
	if w := s.webhook(t, "erp"); w.Waiting == 0 || w.Waiting+maxInFlight+int(w.Behind) < 50 {
		t.Errorf("%+v", w)
	}
	away.Lock()
	down = false
	away.Unlock()
	next := New(s.Hooks.site, s.backoff)
	next.Start()
	defer next.Stop()
	got := map[string]bool{} // a request that Stop cancelled may arrive twice
	until(t, "it has all", func() bool {
		for _, id := range b.taken() {
			got[id] = true
		}
		return len(got) >= len(want)
	})
	if !maps.Equal(got, want) {
		t.Errorf("%d of %d messages", len(got), len(want))
	}
}

func TestGoneSwitchesOffUntilAReplay(t *testing.T) {
	t.Parallel()
	s := start(t)
	var mu sync.Mutex
	status := http.StatusGone
	b := receive(t, func(string) int { mu.Lock(); defer mu.Unlock(); return status })
	s.add(t, "erp", b)
	want := []string{s.log.done(1, 1)}
	until(t, "it is off", func() bool { return s.webhook(t, "erp").Off != "" })
	want = append(want, s.log.done(2, 1))
	b.mu.Lock()
	asked := b.asked
	b.mu.Unlock()
	if asked != 1 {
		t.Errorf("asked %d times", asked)
	}
	mu.Lock()
	status = http.StatusOK
	mu.Unlock()
	if err := s.Replay(t.Context(), "erp", doc.WebhookReplay{}); err != nil {
		t.Fatal(err)
	}
	until(t, "it goes on where it stopped", func() bool { return same(b.taken(), want) })
	long := time.Now().Add(-time.Hour)
	if err := s.Replay(t.Context(), "erp", doc.WebhookReplay{Since: &long}); err != nil {
		t.Fatal(err)
	}
	until(t, "all comes again", func() bool { return len(b.taken()) == 2*len(want) })
	for i, id := range b.taken()[len(want):] { // the receiver may drop ids that it has seen
		if slices.Contains(want, id) || !slices.ContainsFunc(want, func(first string) bool { return strings.HasPrefix(id, first+"-") }) {
			t.Errorf("message %d comes again as %s; the first time there were %q", i, id, want)
		}
	}
}

func TestTwoSecretsHoldWhileOneRotates(t *testing.T) {
	t.Parallel()
	s := start(t)
	b := receive(t, nil)
	s.add(t, "erp", b)
	w, err := s.RotateSecret(t.Context(), "erp")
	if err != nil {
		t.Fatal(err)
	}
	b.mu.Lock()
	b.secrets = append(b.secrets, w.Secret) // from now on both have to have signed
	b.mu.Unlock()
	s.log.done(1, 1)
	until(t, "the message came", func() bool { return len(b.taken()) == 1 })
	old := signingSecret{Key: []byte("old"), Until: time.Now().Add(-time.Second)}
	if got := signMessage([]signingSecret{newSecret(), old}, "id", time.Now(), nil); len(strings.Fields(got)) != 1 {
		t.Errorf("a secret signs after its time: %s", got)
	}
}

func TestALogMadeAnewRepeatsOnlyWhatIsNew(t *testing.T) {
	t.Parallel()
	s := start(t)
	b := receive(t, nil)
	s.add(t, "erp", b)
	s.log.done(1, 1)
	until(t, "the first message came", func() bool { return len(b.taken()) == 1 })
	s.log.mu.Lock()
	old := s.log.revs[0]
	old.Record.ID, old.Record.UpdatedAt = idOf(9), time.Now().Add(-24*time.Hour) // told long ago
	s.log.id, s.log.revs = "second", []record.Revision{old}
	s.log.mu.Unlock()
	want := s.log.done(2, 1)
	until(t, "the new one came", func() bool { return slices.Contains(b.taken(), want) })
	if got := b.taken(); slices.ContainsFunc(got, func(id string) bool { return strings.HasPrefix(id, string(idOf(9))) }) {
		t.Errorf("old news came again: %v", got)
	}
}

func TestRedirectsAndAddressesThatAreNotNamed(t *testing.T) {
	t.Parallel()
	s := start(t)
	b := receive(t, func(string) int { return http.StatusFound })
	s.add(t, "moved", b)
	if got, err := s.Test(t.Context(), "moved"); err != nil || got.Status != http.StatusFound || !strings.Contains(got.Trouble, "not followed") || b.asked != 1 {
		t.Errorf("%+v, %v, asked %d times", got, err, b.asked)
	}
	// The name leads to this machine, whose address the setting does not have.
	url := strings.Replace(b.URL, "127.0.0.1", "localhost", 1)
	if _, err := s.Add(t.Context(), doc.WebhookSetting{Name: "inside", URL: url, Private: []string{"127.0.9.9"}}, "ada"); err != nil {
		t.Fatal(err)
	}
	if got, err := s.Test(t.Context(), "inside"); err != nil || got.Status != 0 || !strings.Contains(got.Trouble, "not a public address") || b.asked != 1 {
		t.Errorf("%+v, %v, asked %d times", got, err, b.asked)
	}
	for _, bad := range []doc.WebhookSetting{
		{Name: "x", URL: "http://receiver.example/"}, {Name: "x", URL: "ftp://receiver.example/"}, {Name: "x", URL: "https://a:b@receiver.example/"},
		{Name: "X Y", URL: "https://receiver.example/"}, {Name: "x", URL: "https://receiver.example/", Private: []string{"inside"}},
		{Name: "x", URL: "https://receiver.example/", States: []doc.State{"lost"}}, {Name: "x", URL: "https://receiver.example/", CA: "none"},
	} {
		if _, err := s.Add(t.Context(), bad, "ada"); doc.CodeOf(err) != doc.Invalid {
			t.Errorf("%+v: %v", bad, err)
		}
	}
}

func TestMessage_StaysSmall(t *testing.T) {
	t.Parallel()
	r := doc.First(doc.Arrival{ID: idOf(1), Name: "long.pdf"})
	r.State = doc.StateDone
	r.Result = &doc.Result{Type: "invoice", Fields: []doc.Field{{Name: "seller_name", Value: "Bei Spiel GmbH"}}}
	for i := range 1000 {
		r.Result.Fields = append(r.Result.Fields, doc.Field{Name: "line_items", Rows: [][]doc.Field{{{Name: "description", Value: fmt.Sprintf("item %d of a long list", i)}}}})
	}
	raw, err := buildMessage(r, false)
	if err != nil || len(raw) > maxMessageBytes {
		t.Fatalf("%d bytes, %v", len(raw), err)
	}
	var got struct{ Data documentEvent }
	if err := json.Unmarshal(raw, &got); err != nil || got.Data.Complete || got.Data.Fields["seller_name"] == "" || got.Data.Facts.Vendor != "Bei Spiel GmbH" {
		t.Errorf("%v: %s", err, raw)
	}
}

// The dispatcher that was started before a rotation may still send messages after it.
func TestRunningDispatcherSignsWithTheRotatedSecret(t *testing.T) {
	t.Parallel()
	s := start(t)
	s.add(t, "erp", receive(t, nil))
	before, _, err := s.settings().Load("erp")
	if err != nil {
		t.Fatal(err)
	}
	running := newDispatcher(s.Hooks, before)
	rotated, err := s.RotateSecret(t.Context(), "erp")
	if err != nil {
		t.Fatal(err)
	}
	if got := running.currentSetting().Secrets; len(got) != 2 || got[0].encoded() != rotated.Secret {
		t.Errorf("the dispatcher signs with %d secrets, want the new one and the old one", len(got))
	}
}

func TestPlainHTTPNamesTheFlag(t *testing.T) {
	t.Parallel()
	err := connect.NameFlag(validateSetting(doc.WebhookSetting{Name: "erp", URL: "http://127.0.0.1/recto"}), "receiver-ca")
	if err == nil || !strings.Contains(err.Error(), "--private ADDRESS") {
		t.Errorf("got %v, want the flag --private", err)
	}
}

func TestRefusedDocumentsDisableNoWorkingReceiver(t *testing.T) {
	t.Parallel()
	s := start(t)
	for sinceSuccess, wantOff := range map[time.Duration]bool{time.Hour: false, retryWindow: true} {
		r := newDispatcher(s.Hooks, storedSetting{})
		r.state = deliveryState{
			TakenAt: time.Now().Add(-sinceSuccess), Refused: []doc.ID{idOf(1), idOf(2), idOf(3)},
			Waiting: []pendingMessage{{ID: idOf(1), Seq: 1, Tries: 20, Since: time.Now().Add(-retryWindow)}},
		}
		r.handleResult(deliveryResult{WebhookDelivery: doc.WebhookDelivery{Status: 500, Trouble: "refused"}, seq: 1})
		if off := r.state.Off != ""; off != wantOff {
			t.Errorf("%v after the last success, disabled is %v", sinceSuccess, off)
		}
		r.state.Cause = nil // as after the next success
		if status := connectionStatus(r.set, r.state).String(); !wantOff && !strings.Contains(status, string(idOf(1))) {
			t.Errorf("the status does not name the abandoned document: %s", status)
		}
	}
}

func TestWithdrawalsAndErasuresAreNeverAbandoned(t *testing.T) {
	t.Parallel()
	r, long := newDispatcher(start(t).Hooks, storedSetting{}), time.Now().Add(-10*retryWindow)
	r.state.TakenAt = time.Now()
	for i := range uint64(maxPending) {
		m, result := pendingMessage{ID: idOf(int(i)), Seq: i + 1, Since: long}, doc.WebhookDelivery{Status: 400, Trouble: "refused", State: doc.StateErased}
		if i%2 == 0 {
			m.Seq, m.Withdrawal, result.State = 0, &withdrawal{Seq: i + 1}, doc.StateReview
		}
		r.state.Waiting = append(r.state.Waiting, m)
		r.handleResult(deliveryResult{WebhookDelivery: result, seq: i + 1})
	}
	if len(r.state.Waiting) != maxPending || r.state.GivenUp > 0 || r.state.Off != "" || !r.hasRoom() {
		t.Errorf("%d messages wait, %d were abandoned, and room for new ones is %v", len(r.state.Waiting), r.state.GivenUp, r.hasRoom())
	}
	full := pendingMessage{ID: idOf(1), Withdrawal: &withdrawal{Seq: 1 << 40, Revision: 1000, State: doc.StateReview, Reason: "no_longer_matches"}, Made: long, Since: long, Next: long}
	r.state.Waiting = slices.Repeat([]pendingMessage{full}, maxPending+maxOverdue)
	if raw, _ := json.Marshal(r.state); len(raw) > cluster.MaxValue*3/4 || r.hasRoom() {
		t.Errorf("a full queue needs %d bytes, and room for new messages is %v", len(raw), r.hasRoom())
	}
}
