package ui_test

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/browser"
	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/node/doc"
)

// admin is a tab in which somebody runs the site. It counts what they do: a click, a choice, a text typed.
type admin struct {
	*tab
	actions int
	began   time.Time
}

func openAdmin(t *testing.T) (*site, *admin) {
	t.Helper()
	s := openSite(t, true)
	a := &admin{tab: openTab(t, s)}
	a.takes(wayOf(t))
	a.enter()
	return s, a
}

// begin opens the page that a task starts on, and counts anew.
func (a *admin) begin(path string) {
	a.t.Helper()
	a.open(path)
	a.actions, a.began = 0, time.Now()
}

func (a *admin) act(what string, steps ...step) {
	a.t.Helper()
	a.actions++
	a.do(what, steps...)
}

// click clicks, and waits for the page that this leads to.
func (a *admin) click(what, selector, then string) {
	a.t.Helper()
	a.act(what, chromedp.Click(chromedp.CSS(selector)))
	a.until(then+" is there", fmt.Sprintf(`document.documentElement.dataset.started !== undefined && !!document.querySelector(%q)`, then))
}

// took checks what a task took.
func (a *admin) took(most int) {
	a.t.Helper()
	a.t.Logf("%d actions, %s", a.actions, time.Since(a.began).Round(time.Second))
	if a.actions > most {
		a.t.Errorf("it took %d actions, want %d", a.actions, most)
	}
}

// A type with five fields comes from three examples, is tried and saved, in 8 actions.
func TestAdmin_NewTypeFromThreeExamples(t *testing.T) {
	t.Parallel()
	s, a := openAdmin(t)
	first, third := weighing("WB-20871", "13,440 kg", "yes", "Net weight", "Ada Quinn"), weighing("4471-C", "20,300 kg", "yes", "Weight of goods", "Cora Lund")
	second := weighing("WB-20903", "9,120 kg", "no", "Net weight", "Ben Holt")
	ids := []doc.ID{s.putUntyped("1.pdf", first), s.putUntyped("2.pdf", second), s.putUntyped("3.pdf", third)}
	e := typeEditor{a.tab}
	a.begin("/types")
	a.click("a new type", `main [href="/new-type"]`, "#source")
	for _, action := range []func(){
		func() { e.setValue("#source", string(ids[0])) },
		func() { clickWord(a.tab, first, "yes") },
		func() { e.setValue("#source", string(ids[1])) },
		func() { e.setValue("#source", string(ids[2])) }, // where the weight has another label
		func() { e.activate(`[data-field=net_weight] [data-do=point]`) },
		func() { clickWord(a.tab, third, "20,300") },
	} {
		a.actions++
		action()
	}
	if read := eval[string](a.tab, `document.querySelector('#fields').textContent`); !containsAll(read, "20300 kg", "2026-05-14", "Cora Lund") {
		t.Errorf("would be read: %s", read)
	}
	a.click("save it", "#save", "[data-part=saved] .notice")
	a.took(8)
	made, err := s.types.Get(t.Context(), "weighing_ticket")
	if err != nil || len(made.Fields) != 5 {
		t.Errorf("made %+v, %v", made, err)
	}
}

// A type that was changed is put back in three clicks.
func TestAdmin_PutATypeBack(t *testing.T) {
	t.Parallel()
	s, a := openAdmin(t)
	before, err := s.types.Get(t.Context(), "receipt")
	if err != nil {
		t.Fatal(err)
	}
	changed := before
	changed.Title = "Till slip"
	if err := s.types.Put(t.Context(), changed, "user:anna"); err != nil {
		t.Fatal(err)
	}
	a.begin("/types")
	a.click("the type", `.type-card [href="/types/receipt"]`, ".type-page")
	a.click("what changed", `.tabs [href="/types/receipt?tab=fields"]`, `[action="/types/receipt/changes"]`)
	a.click("put it back", `tr:last-child [action="/types/receipt/changes"] button`, "tr:last-child .badge")
	a.took(3)
	if now, err := s.types.Get(t.Context(), "receipt"); err != nil || now.Revision() != before.Revision() {
		t.Errorf("the type is %q, %v", now.Title, err)
	}
}

// The first page says whether anything is wrong and what models outside cost, without a click or scrolling.
func TestAdmin_SeesTroubleAndCostsAtOnce(t *testing.T) {
	t.Parallel()
	s, a := openAdmin(t)
	a.begin("/")
	duties := `document.querySelector('[data-live=duties]').innerText`
	const costs = `document.querySelector('[data-costs]').innerText`
	if text := eval[string](a.tab, duties+"+"+costs); !containsAll(text, "1 document could not be processed", "1 document is on hold", "No cost") {
		t.Errorf("without models it says %q", text)
	}
	s.cloud.mu.Lock()
	s.cloud.settings.Providers = slices.Clone(s.cloud.settings.Providers) // the open page still reads the old list
	s.cloud.settings.Providers[0].On = true
	s.cloud.spent, s.cloud.caps = doc.LLMSpending{Today: 120_000, Month: 3_400_000}, []doc.SpendingLimitUsage{{SpendingLimit: doc.SpendingLimit{Per: doc.CapMonth, Micros: 10_000_000}}}
	s.cloud.mu.Unlock()
	a.begin("/")
	if text := eval[string](a.tab, costs); !containsAll(text, "0.12 EUR", "3.40 EUR of 10.00 EUR") {
		t.Errorf("of costs it says %q", text)
	}
	a.took(0)
	a.look("overview-costs", "/")
	if err := s.auth.SetLanguage(t.Context(), "anna", "de"); err != nil {
		t.Fatal(err)
	}
	a.look("overview-costs-de", "/")
	if text := eval[string](a.tab, costs); !containsAll(text, "3,40 EUR von 10,00 EUR") {
		t.Errorf("in German it says %q", text)
	}
	s.change(func(v *doc.ClusterView) { *v = troubled(3) })
	a.scheme("light")
	a.size(1366, 768)
	a.open("/")
	a.shot("overview-laptop-de")
	if over := eval[int](a.tab, `document.documentElement.scrollHeight - innerHeight`); over > 0 {
		t.Errorf("the overview is %d px too high for a laptop", over)
	}
}

// The trail says who was added and which documents were erased, one by one.
func TestAdmin_DeedsSayWhatTheyWereDoneTo(t *testing.T) {
	t.Parallel()
	s, a := signedIn(t)
	a.open("/people#add")
	a.do("add a colleague", chromedp.SendKeys(chromedp.CSS(`.plain-form [name=name]`), "jonas\r"), chromedp.WaitReady(chromedp.CSS(`.once input`)))
	a.open("/keys#add")
	a.do("make a key", chromedp.SetValue(chromedp.CSS(`.plain-form [name=role]`), "station"),
		chromedp.SendKeys(chromedp.CSS(`.plain-form [name=name]`), "Copier\r"), chromedp.WaitReady(chromedp.CSS(`.once input`)))
	a.open("/documents?state=failed")
	a.do("tick and erase", chromedp.Click(chromedp.CSS(`[data-tick-all]`)), chromedp.Click(chromedp.CSS(`[formaction="/many/ask"]`)), chromedp.WaitReady(chromedp.CSS(`[action="/many/erase"]`)))
	a.confirmBulkAction()
	a.untilBulkOutcome("1 document erased")
	s.mu.Lock()
	defer s.mu.Unlock()
	var got []string
	for _, d := range s.deeds {
		got = append(got, d.Action+" "+d.About+string(d.Document))
	}
	for _, want := range []string{"session.open ", "user.create jonas", "key.create Copier", "document.erase " + string(s.ids["broken-scan.pdf"])} {
		if !slices.Contains(got, want) {
			t.Errorf("%q is not among %q", want, got)
		}
	}
}

// Who changed the target of invoices in May is in a file after four actions.
func TestAdmin_WhoChangedATarget(t *testing.T) {
	t.Parallel()
	s, a := openAdmin(t)
	deed := func(name, action, about string, month time.Month, day int) {
		s.deeds = append(s.deeds, doc.AuditEvent{At: time.Date(2026, month, day, 9, 0, 0, 0, time.UTC), Name: name, Action: action, About: about, Status: 200})
	}
	s.mu.Lock()
	deed("carla", "targets.put", "invoice", time.April, 30)
	deed("ben", "targets.put", "invoice", time.May, 31)
	deed("dora", "targets.put", "receipt", time.May, 12)
	deed("emil", "type.put", "invoice", time.May, 12)
	s.mu.Unlock()
	dir := t.TempDir()
	if _, err := chromedp.Call(a.ctx, browser.SetDownloadBehavior, browser.SetDownloadBehaviorParams{
		Behavior: browser.SetDownloadBehaviorBehaviorAllow, DownloadPath: dir, BrowserContextID: chromedp.FromContext(a.ctx).BrowserContextID,
	}); err != nil {
		t.Fatal(err)
	}
	a.begin("/types/invoice/targets")
	a.click("who changed it", `main [href^="/audit"]`, `.filters [name=from]`)
	a.act("from 1 May", chromedp.SetValue(chromedp.CSS(`[name=from]`), "2026-05-01"))
	a.act("to 31 May", chromedp.SetValue(chromedp.CSS(`[name=to]`), "2026-05-31"))
	a.act("as CSV", chromedp.Click(chromedp.CSS(`[formaction="/audit.csv"]`)))
	a.took(4)
	var text string
	for end := time.Now().Add(patience); text == "" && time.Now().Before(end); time.Sleep(50 * time.Millisecond) {
		if raw, err := os.ReadFile(filepath.Join(dir, "recto-audit.csv")); err == nil {
			text = string(raw)
		}
	}
	if lines := strings.Split(strings.TrimSpace(text), "\n"); len(lines) != 2 || !strings.Contains(lines[1], ",ben,targets.put,,invoice,") {
		t.Errorf("the file says %q", text)
	}
}
