package documents

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"path"
	"strings"
	"testing"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
)

// serveBills serves a document type and records in several states, as a node does, and returns the address.
func serveBills(t *testing.T) string {
	t.Helper()
	bill := doc.Type{Name: "bill", Needed: []string{"total", "net", "number"}, Fields: []doc.FieldSpec{
		{Name: "total", Aliases: []string{"gross"}}, {Name: "net"}, {Name: "number"}, {Name: "note"}, {Name: "party", Repeated: true},
		{Name: "items", Type: doc.Table, Columns: []doc.FieldSpec{{Name: "line_total", Aliases: []string{"amount"}}, {Name: "text"}, {Name: "unit"}}},
	}}
	row := func(amount string) []doc.Field {
		return []doc.Field{{Name: "text", Value: "Tea"}, {Name: "line_total", Type: doc.Money, Value: amount, Confidence: 0.7}}
	}
	fields := []doc.Field{
		{Name: "total", Type: doc.Money, Value: "12.00", Confidence: 0.8, Alternatives: []doc.Alternative{{Value: "13.00", Confidence: 0.1}}},
		{Name: "net", Type: doc.Money, Value: "10.00", Confidence: 0.97},
		{Name: "party", Value: "Ada"}, {Name: "party", Value: "Eve\x1b[2J\nRule forged"},
		{Name: "items", Type: doc.Table, Rows: [][]doc.Field{row("4.00"), row("6.00")}},
	}
	accept.Check(&fields[0], accept.Sum, false)
	accept.Check(&fields[1], accept.FoundOnPage, true)
	accept.RecordFigure(&fields[1], accept.Threshold, 0.95)
	old := []doc.Field{{Name: "total", Value: "5.00", Confidence: 0.9, Accepted: true, Checks: []string{accept.Proven}}}
	guessed := doc.Result{Type: "bill", TypeConfidence: 0.485, TypeDecidedBy: "ambiguous-title",
		TypeEvidence: []doc.TypeEvidence{{Reason: "own-title", Type: "bill", Quote: "Bill", Confidence: 0.485}}}
	guessed.AddWarnings(doc.NewWarning(doc.WarnTypeUncertain, "bill", 48.5))
	bodies := map[string]any{
		"guessed": doc.Record{Arrival: doc.Arrival{ID: "guessed"}, State: doc.StateReview, Result: &guessed},
		"bill":    bill,
		"new":     doc.Record{Arrival: doc.Arrival{ID: "new"}, State: doc.StateReview, Result: &doc.Result{Type: "bill", Fields: accept.Decide(bill, fields)}},
		"old":     doc.Record{Arrival: doc.Arrival{ID: "old"}, State: doc.StateDone, Result: &doc.Result{Type: "bill", Fields: old}},
		"queued":  doc.Record{Arrival: doc.Arrival{ID: "queued"}, State: doc.StateQueued},
		"failed":  doc.Record{Arrival: doc.Arrival{ID: "failed"}, State: doc.StateFailed, Reason: &doc.Error{Message: "the file is damaged"}},
		"erased":  doc.Record{Arrival: doc.Arrival{ID: "erased"}, State: doc.StateErased},
		"zip":     doc.Record{Arrival: doc.Arrival{ID: "zip"}, State: doc.StateDone, Children: []doc.ID{"queued", "old", "new"}},
	}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if err := json.NewEncoder(w).Encode(bodies[path.Base(r.URL.Path)]); err != nil {
			t.Error(err)
		}
	}))
	t.Cleanup(server.Close)
	return server.URL
}

// runCommand returns the exit code and the output of a command, with runs of spaces reduced to one.
func runCommand(args ...string) (code int, output string) {
	var out strings.Builder
	code = cli.Run([]cli.Group{{Commands: []cli.Command{Extract, Show}}}, cli.Session{Out: &out, Err: &out}, args)
	return code, strings.Join(strings.FieldsFunc(out.String(), func(r rune) bool { return r == ' ' }), " ")
}

func TestShow_Explain(t *testing.T) {
	url := serveBills(t)
	for _, tc := range []struct {
		args string
		code int
		want []string
	}{
		{"new gross", 0, []string{
			"total: 12.00\n unverified, confidence 50.0 %", "12.00 rules 80.0 % (chosen)\n 13.00 rules 10.0 %",
			"contradicts sum The value is part of a sum that does not add up. (now 50.0 %)", "Rule failed-check:", "total holds the document",
		}},
		{"new net", 0, []string{"(95.0 %)", "Rule above-threshold:", "net does not hold", "unverified_field total"}},
		{"new party", 0, []string{"party: Ada\n", `party: Eve\u001b[2J Rule forged`}},
		{"new items", 0, []string{"items: 2 rows", "Rule table-sum:", "Unverified cells: items[0].text, items[1].text"}},
		{"new items[1].amount", 0, []string{"items[1].line_total: 6.00\n accepted", "Rule table-sum:"}},
		{"new items[0]", 0, []string{"items[0].text: Tea\n unverified", "items[0].line_total: 4.00"}},
		{"new items[0].unit", 0, []string{"items[0].unit was not found"}},
		{"new items[2].text", 1, []string{"its rows are numbered 0 to 1"}},
		{"new items[0].x", 1, []string{"the columns are: line_total, text, unit"}},
		{"new total[0]", 1, []string{"total is not a table"}},
		{"new number", 0, []string{"number was not found", "number holds the document"}},
		{"new note", 0, []string{"note was not found", "note does not hold"}},
		{"new totl", 1, []string{`no field "totl"; the fields are: items, net, note, number, party, total`}},
		{"new total --json", 0, []string{`"holds_document":true`, `"rule":{"code":"failed-check"`}},
		{"old total", 0, []string{"accepted, confidence 90.0 %", "Rule stored:", "stored without evidence"}},
		{"old type", 0, []string{"type: bill", "No evidence was recorded"}},
		{"guessed type", 0, []string{"bill own-title", `("Bill")`, "Rule ambiguous-title:", "type holds the document"}},
		{"guessed type --json", 0, []string{`"detection":{"type":"bill"`, `"reason":"own-title"`}},
		{"queued total", 1, []string{"no values yet (queued)"}},
		{"queued total --json", 1, []string{`"explanations":[]`, `"error":{`}},
		{"failed total", 1, []string{"the file is damaged"}},
		{"erased total", 1, []string{"was erased"}},
		{"zip total", 0, []string{"no values yet", "total: 5.00", "total: 12.00"}},
	} {
		id, rest, _ := strings.Cut(tc.args, " ")
		code, out := runCommand(append([]string{"show", id, "--url", url, "--key", "rk_x", "--explain"}, strings.Fields(rest)...)...)
		for _, want := range tc.want {
			if code != tc.code || !strings.Contains(out, want) {
				t.Errorf("%s: exit code %d, want %d and %q in:\n%s", tc.args, code, tc.code, want, out)
			}
		}
	}
}

func TestExtract_Explain(t *testing.T) {
	const invoice = "../../../packaging/samples/e-invoice-zugferd.pdf"
	if code, out := runCommand("extract", "--explain", "gross_total", invoice); code != 0 || !strings.Contains(out, "Rule exact-source:") {
		t.Errorf("exit code %d:\n%s", code, out)
	}
	if code, out := runCommand("extract", "--explain", "type", invoice); code != 0 || !strings.Contains(out, "invoice e-invoice") {
		t.Errorf("exit code %d:\n%s", code, out)
	}
}
