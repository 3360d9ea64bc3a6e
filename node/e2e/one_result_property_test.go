package e2e_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/connect/postgres/postgrestest"
)

// TestOneResult_UnderRandomActions corrects, approves, rejects, reopens, retypes and erases documents at random. After each
// step, every route must give the same data, currency, verdict and payment instruction, and the manual's receiver
// must hold exactly the finished documents. RECTO_SEED sets the first seed,
// RECTO_SEEDS their number, RECTO_STEPS the steps of a seed, and RECTO_BIN the binary, which may be a release.
func TestOneResult_UnderRandomActions(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	const defaultSteps = 80
	postgres, err := postgrestest.New(t, "fsync=off")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = postgres.Remove() })
	first, seeds, steps := envNumber("RECTO_SEED", envNumber("RECTO_FIRST_SEED", 1)), envNumber("RECTO_SEEDS", 1), envNumber("RECTO_STEPS", defaultSteps)
	seen := map[string]int{}
	for seed := first; seed < first+seeds; seed++ {
		t.Run(fmt.Sprint("seed=", seed), func(t *testing.T) {
			r := startResultRun(t, postgres, seed, seen)
			r.uploadAll()
			for range steps {
				r.checkStep(r.act())
			}
			for _, d := range r.documents { // a review may have changed other documents
				r.checkStep(d)
			}
		})
	}
	t.Logf("actions that succeeded, and verdicts: %v", seen)
	for _, name := range []string{
		"approve", "correct the total", "correct the currency", "correct the rows", "reject", "reopen", "retype", "erase",
		"accepted", "unverified", "doubtful", "incomplete", "rejected",
	} {
		if seen[name] == 0 && first == 1 && steps >= defaultSteps && !t.Failed() {
			t.Errorf("%q never happened, so the sequences do not test it", name)
		}
	}
}

// resultRun is one seed of TestOneResult_UnderRandomActions.
type resultRun struct {
	resultSite
	random    *rand.Rand
	callTool  func(tool string, arguments plainJSON) (string, plainJSON)
	delivered func(id, revision string) plainJSON
	receiver  *manualReceiver
	postgres  *postgrestest.Server
	database  string
	documents []*resultDocument
	seen      map[string]int
}

// resultDocument is an uploaded document, with what the test knows of it.
type resultDocument struct {
	id, name string
	latest   plainJSON // the full view
	// lastAction is the latest action that succeeded, and value is what that action entered.
	lastAction, value string
}

const depotSchema = `{"title":"Slip","type":"object","required":["slipNumber"],"properties":{"slipNumber":{"type":"string"},
	"total":{"type":"number"},"currency":{"type":"string"},
	"items":{"type":"array","items":{"type":"object","properties":{"description":{"type":"string"},"quantity":{"type":"number"}}}}}}`

func startResultRun(t *testing.T, postgres *postgrestest.Server, seed uint64, seen map[string]int) *resultRun {
	r := &resultRun{resultSite: startResultSite(t), random: rand.New(rand.NewPCG(seed, 0)), postgres: postgres, seen: seen}
	r.database, r.callTool, r.delivered = postgres.CreateDatabase(t), r.startAgent(), r.addWebhookForAllStates()
	r.receiver = newManualReceiver(t)
	r.receiver.connect(r.url, r.key)
	r.command("", "types", "add", "--name", "slip", r.write("types/slip.json", depotSchema))
	setting, err := json.Marshal(plainJSON{"dsn": postgres.DSN(r.database)})
	r.must(err)
	if status, raw := r.request(http.MethodPut, "/postgres", "application/json", string(setting)); status >= http.StatusBadRequest {
		t.Fatalf("connect Postgres: %s", raw)
	}
	return r
}

// textInvoice returns an invoice with two items and 20 % tax. sign precedes each total, and misprint is added to the last.
func textInvoice(seller, heading, sign, note string, n, misprint int) string {
	return fmt.Sprintf(`From: %s
7 Kiln Yard, Leeds LS9 4ZZ

%s

%[2]s number: TG-%[3]d
%[2]s date: 14 April 2026
Due date: 14 May 2026
Payment method: bank transfer

Description          Quantity   Unit price   Amount
Sealed unit          2          %[4]d.00       %[5]d.00
Fitting kit          1          50.00        50.00

Subtotal      %[6]s%[7]d.00
VAT 20%%       %[6]s%[8]d.00
Total         %[6]s%[9]d.00

%[10]s
`, seller, heading, 3000+n, 5*n, 10*n, sign, 10*n+50, 2*n+10, 12*n+60+misprint, note)
}

// uploadAll uploads the documents of the run, and compares each with the routes that store nothing. Each has its own
// issuer, and nothing has been learned yet, so a node knows no more than the command.
func (r *resultRun) uploadAll() {
	n := func() int { return 20 + r.random.IntN(25) }
	receipt := func(shop string) string {
		return fmt.Sprintf("%s\n12 Quay Street, Hull\n\nRECEIPT\nReceipt no: %d\nDate: 14 April 2026\n\nSubtotal   GBP 10.00\nVAT 20%%    GBP 2.00\n"+
			"Total      GBP 12.00\nCash       GBP 20.00\nChange     GBP 8.00\n\nThank you, please come again\n", shop, 7000+n())
	}
	slip := func(number string) string {
		return fmt.Sprintf("Depot slip\n\n%s\nTotal: %d.50\nCurrency: EUR\n\nDescription     Quantity\nGravel          %d\nSand            4\n", number, n(), n())
	}
	for i, file := range []struct{ typeName, content string }{
		{"", textInvoice("Tarnwick Glazing Ltd", "Invoice", "GBP ", "", n(), 0)},
		{"", textInvoice("Brindle Supplies Inc.", "Invoice", "$", "", n(), 0)},
		{"", textInvoice("Corvell Cleaning Ltd", "Invoice", "GBP ", "This invoice will be collected by direct debit.", n(), 0)},
		{"", textInvoice("Marrable Kitchens Ltd", "Credit note", "GBP ", "", n(), 0)},
		{"invoice", textInvoice("Pellam Outdoor Ltd", "Invoice", "EUR ", "", n(), 7)},
		{"", receipt("Harbour Bakery Ltd")},
		{"receipt", receipt("Lantern Books Ltd")},
		{"slip", slip("Slip number: S-4471")},
		{"slip", slip("")},
		{"", "Vehicle Inspection Report\n\nFleet code: F520\nDriver: Ines Marlowe\nDepot: Eastfield\n"},
	} {
		d := &resultDocument{name: fmt.Sprint(i, ".txt"), lastAction: "upload"}
		path, query, arguments := r.write(d.name, file.content), "", plainJSON{}
		command := []string{"extract", path, "--types", filepath.Join(r.folder, "types")}
		if arguments["path"] = path; file.typeName != "" {
			query, command, arguments["type"] = "&type="+file.typeName, append(command, "--type", file.typeName), file.typeName
		}
		_, byAgent := r.callTool("extract_file", arguments)
		routes := map[string]plainJSON{
			"POST /extract": r.extract(file.content, file.typeName, ""), "POST /extract?view=short": r.extract(file.content, file.typeName, "?view=short"),
			"recto extract --json": r.runJSON(append(command, "--json")...), "extract_file": byAgent,
		}
		d.latest = r.put(d.name, file.content, query)
		d.id, r.documents = d.latest.text("id"), append(r.documents, d)
		if byCommand := routes["recto extract --json"]; byCommand.text("verdict") == "accepted" && strings.Contains(d.latest.text("review_reasons"), "unread_wording") {
			byCommand["verdict"] = "unverified" // the command accepts the values, and only withholds the amount
		}
		routes["the upload with view=short"] = r.put(d.name, file.content, query+"&view=short")
		r.compare(d, routes)
		r.checkStep(d)
	}
}

// act sends a random request about a random document that is not erased, and returns that document.
func (r *resultRun) act() *resultDocument {
	remaining := slices.DeleteFunc(slices.Clone(r.documents), func(d *resultDocument) bool { return d.latest.text("state") == "erased" })
	d := pick(r.random, remaining...)
	typeName, approves := d.latest.text("result", "type"), r.random.IntN(2) == 0
	total, currency := fmt.Sprintf("%d.%02d", 100+r.random.IntN(900), 1+r.random.IntN(99)), pick(r.random, "CAD", "EUR", "CHF")
	correct := func(member, change string) string {
		return fmt.Sprintf(`{%q:{%s},"approve":%t}`, member, change, approves)
	}
	type request struct{ name, path, body, value string }
	approve, reopen := request{"approve", "/review", `{"approve":true}`, ""}, request{"reopen", "/reopen", `{}`, ""}
	requests := []request{
		approve, approve, reopen,
		{"correct the total", "/review", correct("fields", fmt.Sprintf("%q:%q", totalField(typeName), total)), total},
		{"correct the currency", "/review", correct("fields", fmt.Sprintf(`"currency":%q`, currency)), currency},
		{"correct the rows", "/review", correct("rows", fmt.Sprintf(`%q:[{"description":"Pane & <frame>","quantity":"3"}]`, tableField(typeName))), "Pane & <frame>"},
		{"reject", "/reject", `{"reason":"other"}`, ""},
		{"retype", "/review", fmt.Sprintf(`{"type":%q}`, pick(r.random, "invoice", "invoice", "receipt", "slip")), ""},
	}
	if d.latest.text("state") == "failed" {
		requests = append(requests, slices.Repeat([]request{reopen}, len(requests))...)
	}
	chosen, method := pick(r.random, requests...), http.MethodPost
	if r.random.IntN(25) == 0 && len(remaining) > len(r.documents)/2 {
		chosen, method = request{name: "erase", path: "?related=keep"}, http.MethodDelete
	}
	status, raw := r.request(method, "/documents/"+d.id+chosen.path, "application/json", chosen.body)
	r.t.Logf("%s: %s %s -> %d", d.name, chosen.name, chosen.body, status)
	if status >= http.StatusInternalServerError {
		r.t.Fatalf("internal error: %s", raw)
	}
	if status < http.StatusBadRequest {
		r.seen[chosen.name]++
		d.lastAction, d.value, d.latest = chosen.name, chosen.value, r.get("/documents/"+d.id+"?wait=120s")
		if response := decodePlain[plainJSON](r.t, raw); response.text("revision") == d.latest.text("revision") {
			r.compare(d, map[string]plainJSON{"the response": response})
		}
	}
	return d
}

func totalField(typeName string) string {
	if typeName == "invoice" {
		return "gross_total"
	}
	return "total"
}

func tableField(typeName string) string {
	if typeName == "invoice" {
		return "line_items"
	}
	return "items"
}

// checkStep checks all that must hold after a step about d.
func (r *resultRun) checkStep(d *resultDocument) {
	var routes map[string]plainJSON
	for routes == nil || r.get("/documents/"+d.id).text("revision") != d.latest.text("revision") { // learning may read d again
		d.latest = r.get("/documents/" + d.id + "?wait=120s")
		routes = r.readStored(d)
	}
	r.compare(d, routes)
	r.checkMeaning(d)
	r.checkReviewReachesAmounts(d)
	r.receiver.expectFinished()
	d.lastAction = ""
}

// readStored returns the latest result of d on each route for stored documents.
func (r *resultRun) readStored(d *resultDocument) map[string]plainJSON {
	revision, typeName := d.latest.text("revision"), d.latest.text("result", "type")
	summary, byAgent := r.callTool("get_document", plainJSON{"id": d.id})
	if verdict := byAgent.text("verdict"); verdict != "" && !strings.HasPrefix(summary, "Verdict: "+verdict+".") {
		r.t.Errorf("%s has the verdict %s, but MCP's summary is %q", d.name, verdict, summary)
	}
	routes := map[string]plainJSON{
		"GET with view=short": r.get("/documents/" + d.id + "?view=short"), "get_document": byAgent,
		"the webhook": r.delivered(d.id, revision), "Postgres": r.readResultsView(d.id, revision),
		"the export of all types": r.exported(d.id, ""),
	}
	flag := pick(r.random, "--json", "--short")
	routes["recto show "+flag] = r.runJSON("show", flag, d.id)
	if typeName != "" {
		routes["the export of its type"] = r.exported(d.id, "&type="+typeName)
	}
	return routes
}

// readResultsView waits until Postgres has a revision of a document, and returns its row in the view results.
func (r *resultRun) readResultsView(id, revision string) plainJSON {
	r.until("Postgres has revision "+revision+" of "+id, func() bool {
		found, err := r.postgres.TryQuery(r.t.Context(), r.database, fmt.Sprintf("SELECT revision >= %s FROM recto.headers WHERE document = '%s'", revision, id))
		return err == nil && found == "t" // the node may not have created the tables yet
	})
	row, err := r.postgres.TryQuery(r.t.Context(), r.database, "SELECT coalesce(jsonb_agg(r)->0, '{}') FROM recto.results r WHERE document = '"+id+"'")
	if err != nil {
		return plainJSON{"error": err.Error()}
	}
	return decodePlain[plainJSON](r.t, []byte(row))
}

// compare ends the test unless each of routes agrees with the full view of d.
func (r *resultRun) compare(d *resultDocument, routes map[string]plainJSON) {
	var faults []string
	want := d.latest.sharedMembers()
	for _, name := range slices.Sorted(maps.Keys(routes)) {
		if got := routes[name]; got.text("error") != "" {
			faults = append(faults, name+" fails: "+got.text("error"))
		} else if got.sharedMembers() != want {
			faults = append(faults, name+" has "+got.sharedMembers())
		}
	}
	if len(faults) > 0 {
		r.t.Fatalf("%s is %s after %q, and has %s, but\n%s", d.name, d.latest.text("state"), d.lastAction, want, strings.Join(faults, "\n"))
	}
}

// checkMeaning checks the result of d against its state and the latest action, because all routes could be wrong alike.
func (r *resultRun) checkMeaning(d *resultDocument) {
	got := d.latest
	state, verdict, typeName := got.text("state"), got.text("verdict"), got.text("result", "type")
	r.seen[verdict]++
	hasFindings := got["data_problems"] != nil || got["data_doubts"] != nil
	for claim, holds := range map[string]bool{
		"only an erased document lacks data and a verdict": (state == "erased") == (verdict == "") && (verdict == "") == (got["data"] == nil),
		"only a rejected document has that verdict":        (state == "failed") == (verdict == "rejected"),
		"only a finished document is accepted":             verdict != "accepted" || state == "done",
		"a finding decides the verdict":                    verdict == "rejected" || hasFindings == (verdict == "incomplete" || verdict == "doubtful"),
		"only an invoice in force has a payment":           (got["payment"] != nil) == (typeName == "invoice" && state != "failed"),
		"a credit note is not payable": got.text("data", "type_code") != "381" ||
			slices.Contains([]string{"", "0.00"}, got.text("payment", "amount")) || strings.HasPrefix(got.text("payment", "amount"), "-"),
		"data has the corrected total": d.lastAction != "correct the total" ||
			parseCents(got.text("data", totalField(typeName))) == parseCents(d.value),
		"data has the corrected rows": d.lastAction != "correct the rows" || strings.Contains(got.text("data", tableField(typeName)), d.value),
	} {
		if !holds {
			r.t.Fatalf("%s is %s after %q, and breaks the rule that %s: %s", d.name, state, d.lastAction, claim, got.sharedMembers())
		}
	}
}

// checkReviewReachesAmounts checks that a corrected currency is that of the data and of the payment instruction, and that
// an export of accepted values keeps the instruction of an approved invoice.
func (r *resultRun) checkReviewReachesAmounts(d *resultDocument) {
	got := d.latest
	if d.lastAction == "correct the currency" && (got.text("data_currency") != d.value || got["payment"] != nil && got.text("payment", "currency") != d.value) {
		r.t.Errorf("%s has the corrected currency %s, but %s", d.name, d.value, got.sharedMembers())
	}
	isApproved := got.text("state") == "done" && got.text("review", "type") == "invoice" && got.text("review", "unapproved") == ""
	if isApproved && got["payment"] != nil {
		if kept := r.exported(d.id, "&type=invoice&sure=true"); kept.text("payment") != got.text("payment") {
			r.t.Errorf("%s was approved with the payment %s, but an export of accepted values has %s", d.name, got.text("payment"), kept.text("payment"))
		}
	}
}
