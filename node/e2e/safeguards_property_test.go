package e2e_test

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"net/http"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
)

// subject is an invoice that a control holds, with what the test has seen people do to it.
type subject struct {
	record    doc.Record
	control   doc.ReasonCode
	confirmed bool                // somebody answered or acknowledged the control's finding
	approvers map[string][]string // the people who approved, by the values that they approved
	legalHold bool
}

func (d *subject) path() string { return "/api/v1/documents/" + string(d.record.ID) }

// valuesOf returns the type and the values of a document as one text.
func valuesOf(r doc.Record) string {
	var values []string
	for _, f := range r.Result.Fields {
		values = append(values, f.Name+"="+f.Value)
	}
	slices.Sort(values)
	return r.Result.Type + " " + strings.Join(values, " ")
}

// action is one request, with what it means if it succeeds.
type action struct {
	name, method, path, body string
	approves                 bool // the actor approves the document's values
	confirms                 bool // the actor answers or acknowledges the control's finding
}

func pick[T any](random *rand.Rand, from ...T) T { return from[random.IntN(len(from))] }

// randomAction returns a request by a about d. Approvals and changes of type are the most frequent.
func randomAction(random *rand.Rand, a *actor, d *subject) action {
	id, person := string(d.record.ID), a.key == ""
	otherType := pick(random, "invoice", "invoice", "receipt", "notice")
	account := d.control == doc.ReasonNewAccount
	return pick(random, []action{
		{"approve", "POST", d.path() + "/review", `{"approve":true}`, true, person},
		{"approve", "POST", d.path() + "/review", `{"approve":true}`, true, person},
		{"approve without acknowledging", "POST", d.path() + "/review", `{"approve":true,"acknowledge":[]}`, true, false},
		{"approve by form", "POST", "/review/" + id, "do=approve", true, false},
		{"acknowledge", "POST", d.path() + "/review", fmt.Sprintf(`{"approve":true,"acknowledge":[%q]}`, d.control), true, true},
		{"lower the total", "POST", d.path() + "/review", `{"approve":true,"acknowledge":[],"fields":{"gross_total":"49.99","net_total":"42.00"}}`, true, false},
		{"correct the date", "POST", d.path() + "/review", `{"fields":{"due_date":"2026-12-01"}}`, false, false},
		{"change the type", "POST", d.path() + "/review", fmt.Sprintf(`{"type":%q}`, otherType), false, false},
		{"reprocess", "POST", d.path() + "/retry", fmt.Sprintf(`{"type":%q}`, otherType), false, false},
		{"bulk approve", "POST", "/many/approve", "id=" + id, true, false},
		{"bulk approve", "POST", "/many/approve", "id=" + id, true, false},
		{"bulk reprocess", "POST", "/many/read", "id=" + id + "&type=" + otherType, false, false},
		{"bulk tag", "POST", "/many/tag", "id=" + id + "&tag=t" + strconv.Itoa(random.IntN(3)), false, false},
		{"bulk assign", "POST", "/many/assign", "id=" + id + "&to=anna", false, false},
		{"answer the account", "POST", d.path() + "/bank-account", `{"answer":"once"}`, false, account},
		{"answer the duplicate", "POST", d.path() + "/duplicates", `{"answer":"another"}`, false, d.control == doc.ReasonDuplicate},
		{"reject", "POST", d.path() + "/reject", `{"reason":"other"}`, false, false},
		{"undo", "POST", d.path() + "/undo", `{}`, false, false},
		{"undo", "POST", d.path() + "/undo", `{}`, false, false},
		{"reopen", "POST", d.path() + "/reopen", `{}`, false, false},
		pick(random,
			action{name: "hold", method: "PUT", path: d.path() + "/hold", body: `{"reason":"audit"}`},
			action{name: "release", method: "DELETE", path: d.path() + "/hold"},
			action{name: "erase", method: "DELETE", path: d.path() + "?related=keep"},
			action{name: "bulk erase", method: "POST", path: "/many/erase", body: "related=keep&id=" + id}),
	}...)
}

// propertyRun applies random actions to a controlled site and checks the safeguards after each.
type propertyRun struct {
	*controlledSite
	actors, limited []*actor
	random          *rand.Rand
	seed            uint64
	archive         doc.ID
	trace           []string
	effective       map[string]int // how often each action changed something, and how many documents were finished
	failure         string
}

// newPropertyRun returns a run without a site, which counts its actions in effective. If t fails, the run prints its seed
// and its actions after the node's log, for readers who see only the end of the output.
func newPropertyRun(t *testing.T, effective map[string]int) *propertyRun {
	p := &propertyRun{controlledSite: &controlledSite{t: t}, effective: effective}
	t.Cleanup(func() {
		if t.Failed() {
			t.Logf("the actions of seed %d:\n%s\n%s", p.seed, strings.Join(p.trace, "\n"), p.failure)
		}
	})
	return p
}

func (p *propertyRun) fatalf(format string, args ...any) {
	p.t.Helper()
	fault := fmt.Sprintf("seed %d: %s", p.seed, fmt.Sprintf(format, args...))
	p.failure += fault
	p.t.Fatal(fault)
}

// subjects uploads one invoice for each control, and fails unless that control holds the invoice.
func (p *propertyRun) subjects() []*subject {
	n := int(p.seed)
	number := func(i int) string { return fmt.Sprintf("KW-%d-%d0%d", 2000+n, i, 9-i) }
	original := testInvoice{number: number(0), net: 100 * (1 + n%40)}
	p.finish(original)
	original.heading = "Rechnung " // other bytes
	var all []*subject
	for i, c := range []struct {
		control doc.ReasonCode
		invoice testInvoice
	}{
		{doc.ReasonSecondApproval, testInvoice{net: 10000 + 100*n}},
		{doc.ReasonSecondApproval, testInvoice{net: 4300 + 100*(n%50)}},
		{doc.ReasonNewAccount, testInvoice{iban: germanIBAN(1000 + n)}},
		{doc.ReasonNewAccount, testInvoice{seller: secretWord + " Gartenbau Inh. Eva Lind", vatID: "DE999900016", iban: germanIBAN(500000 + n)}},
		{doc.ReasonBlockedSupplier, testInvoice{seller: secretWord + " Handel AG", vatID: "DE811907980", iban: germanIBAN(2)}},
		{doc.ReasonOtherCompany, testInvoice{buyer: fmt.Sprintf("Tischlerei Beispiel %d GmbH", n)}},
		{doc.ReasonCancelled, testInvoice{stamp: "STORNIERT"}},
		{doc.ReasonAdvancePayment, testInvoice{heading: "Anzahlungsanforderung"}},
		{doc.ReasonDuplicate, original},
	} {
		if c.invoice.number == "" {
			c.invoice.number = number(i + 1)
		}
		r := p.upload(c.invoice.number+".pdf", c.invoice.pdf())
		if r.State != doc.StateReview || !r.HasReason(c.control) {
			p.fatalf("invoice %+v is %s with reasons %v; want review because of %s", c.invoice, r.State, r.ReviewReasons, c.control)
		}
		d := &subject{record: r, control: c.control, approvers: map[string][]string{}, legalHold: p.random.IntN(3) > 0}
		if d.legalHold {
			p.check(p.admin.Hold(p.t.Context(), r.ID, "audit"))
		}
		all = append(all, d)
	}
	return all
}

// step has an actor send one random request about d.
func (p *propertyRun) step(a *actor, d *subject) {
	act := randomAction(p.random, a, d)
	before := d.record
	status, response := p.send(a, act.method, act.path, act.body)
	d.record = p.processed(before.ID)
	p.trace = append(p.trace, fmt.Sprintf("%s: %s %s %s -> %d, %s %s %v", a.name, act.method, act.path, act.body, status, d.record.State, d.record.Kind(), d.record.ReviewReasons))
	// A bulk action answers 200 and lists each refused document with a link.
	refused := status >= http.StatusBadRequest || strings.HasPrefix(act.path, "/many/") && strings.Contains(response, `href="/documents/`+string(before.ID))
	changed := d.record.Revision != before.Revision
	switch {
	case status == http.StatusInternalServerError:
		p.fatalf("internal error: %.300s", response)
	case refused && changed:
		p.fatalf("a refused request changed the document")
	case a.scope != "" && (changed || !refused || strings.Contains(response, secretWord)):
		p.fatalf("%s reached a document outside the scope: %.300s", a.name, response)
	case refused:
		return
	}
	p.effective[act.name]++
	d.legalHold = act.name == "hold" || d.legalHold && act.name != "release"
	if d.record.State == doc.StateErased {
		if d.legalHold {
			p.fatalf("a document under legal hold was erased")
		}
		return
	}
	// The approval of an invoice does not answer a question about its account or its duplicate.
	question := (d.control == doc.ReasonNewAccount || d.control == doc.ReasonDuplicate) && before.Kind() == "invoice"
	d.confirmed = d.confirmed || act.confirms && !(question && act.approves)
	if values := valuesOf(d.record); act.approves && a.key == "" && !slices.Contains(d.approvers[values], a.name) {
		d.approvers[values] = append(d.approvers[values], a.name)
	}
	p.checkState(d, before)
}

func (p *propertyRun) checkState(d *subject, before doc.Record) {
	if waits := d.record.State == doc.StateReview; waits != (len(d.record.ReviewReasons) > 0) {
		p.fatalf("the document is %s with reasons %v", d.record.State, d.record.ReviewReasons)
	}
	if d.record.State != doc.StateDone {
		return
	}
	if approvers := d.approvers[valuesOf(d.record)]; d.control == doc.ReasonSecondApproval && len(approvers) < 2 {
		p.fatalf("a large invoice is done with the approvals of %v", approvers)
	}
	if d.control != doc.ReasonSecondApproval && !d.confirmed {
		p.fatalf("the document is done although nobody confirmed %s", d.control)
	}
	if before.State != doc.StateDone {
		p.effective["finished despite "+string(d.control)]++
	}
}

// probe has a user with a limited scope read a random page, and try to switch off two-person approval.
func (p *propertyRun) probe(d *subject, withoutThreshold string) {
	a, id := pick(p.random, p.limited...), string(d.record.ID)
	path := pick(p.random,
		d.path(), d.path()+"/original", d.path()+"/pages/1/words", d.path()+"/revisions", "/documents/"+id, "/review/"+id, "/review", "/documents", "/",
		"/api/v1/documents", "/api/v1/documents?q=Werkzeuge", "/api/v1/export?format=csv", "/api/v1/suppliers", "/suppliers", "/datev?month=2026-11",
		"/audit", "/audit.csv", "/api/v1/audit/entries", "/reports", "/metrics", "/retention",
		"/api/v1/documents/"+string(p.archive), "/api/v1/documents/"+string(p.archive)+"/original", "/documents/"+string(p.archive))
	if status, response := p.send(a, "GET", path, ""); strings.Contains(response, secretWord) {
		p.fatalf("GET %s (%d) shows %s a supplier outside the scope", path, status, a.name)
	} else if status == http.StatusOK {
		p.effective["read within a scope"]++
	}
	if status, _ := p.send(a, "PUT", "/api/v1/types/invoice", withoutThreshold); status < http.StatusBadRequest {
		p.fatalf("%s changed the invoice type from outside the scope", a.name)
	}
}

// TestSafeguards_HoldUnderRandomActions applies seeded sequences of actions to a node, through its API and commands.
// RECTO_SEEDS sets the number of seeds, RECTO_FIRST_SEED the first one, and RECTO_BIN the binary, which may be a release.
//
// The subtest "controls" sends API, form and bulk requests, by people and keys of all roles, about invoices that a control
// holds. No sequence may finish an invoice without the required approvals, show data outside a scope or erase a document
// under legal hold, and a refused request changes nothing. A second sequence for each seed splits, joins, retypes, erases
// and copies invoices between export batches: each invoice is booked at most once in each format, and none is lost.
//
// The subtest "payments" mixes uploads, late answers of a model, corrections, approvals, bulk actions, undo, reprocessing
// and restores. Every export, the webhook and PostgreSQL must have the approved amounts, an approval must delete no value
// of the model, and no hold may end without its own answer.
func TestSafeguards_HoldUnderRandomActions(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	const controlSeeds, paymentSeeds, defaultSteps = 3, 1, 250
	first := envNumber("RECTO_FIRST_SEED", 1)
	steps := envNumber("RECTO_STEPS", defaultSteps)                            // the requests of a seed before its bookings
	wantAll := func(t *testing.T, effective map[string]int, names ...string) { // with the default seeds
		t.Logf("actions that succeeded: %v", effective)
		for _, name := range names {
			if effective[name] == 0 && first == 1 && os.Getenv("RECTO_SEEDS") == "" && steps >= defaultSteps && !t.Failed() {
				t.Errorf("%q never happened, so the sequences do not test it", name)
			}
		}
	}
	t.Run("controls", func(t *testing.T) {
		wantAll(t, testControls(t, first, envNumber("RECTO_SEEDS", controlSeeds), steps),
			"approve", "bulk approve", "reprocess", "change the type", "undo", "read within a scope", "finished despite second_approval",
			"booking: split", "booking: erase", "booking: left out as original_exported")
	})
	t.Run("payments", func(t *testing.T) {
		wantAll(t, testPayments(t, first, envNumber("RECTO_SEEDS", paymentSeeds)), paymentEvents...)
	})
}

// testControls runs the sequences of the given seeds on one node, and returns how often each action succeeded.
func testControls(t *testing.T, first, seeds, steps uint64) map[string]int {
	p := newPropertyRun(t, map[string]int{})
	p.controlledSite, _ = startProcessSite(t)
	p.enableControls()
	admin := p.key("admin", "")
	anna, ben, olga := p.person(admin, "anna", "reviewer", ""), p.person(admin, "ben", "reviewer", ""), p.person(admin, "olga", "operator", "")
	p.limited = []*actor{p.person(admin, "carla", "operator", "contract"), p.key("reviewer", "generic"), p.key("operator", "generic"), p.key("auditor", "contract")}
	p.actors = slices.Concat(p.limited[:3], []*actor{
		anna, anna, anna, ben, ben, olga, olga, p.person(admin, "adam", "admin", ""),
		admin, p.key("operator", ""), p.key("reviewer", ""), p.key("reader", ""), p.key("auditor", ""), p.key("station", ""),
	})
	// This supplier is in no list: Recto knows its account from one finished invoice.
	p.finish(testInvoice{number: "G-77", seller: secretWord + " Gartenbau Inh. Eva Lind", vatID: "DE999900016", iban: germanIBAN(3)})
	p.archive = p.upload("post.zip", zipOf(t, "a.pdf", testInvoice{number: "Z-4711", net: 4100}.pdf())).ID
	invoice, err := p.admin.Type(t.Context(), "invoice")
	p.check(err)
	invoice.TwoFrom = ""
	withoutThreshold, err := json.Marshal(invoice)
	p.check(err)

	for p.seed = first; p.seed < first+seeds; p.seed++ {
		p.random, p.trace = rand.New(rand.NewPCG(p.seed, 0)), nil
		subjects := p.subjects()
		for i := range steps {
			d := pick(p.random, subjects...)
			p.step(pick(p.random, p.actors...), d)
			if i%5 == 0 {
				p.probe(d, string(withoutThreshold))
			}
		}
		p.trace = nil
		p.bookRandomly(olga)
	}
	return p.effective
}

func envNumber(name string, fallback uint64) uint64 {
	if n, err := strconv.ParseUint(os.Getenv(name), 10, 64); err == nil {
		return n
	}
	return fallback
}
