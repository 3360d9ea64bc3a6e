package fill_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/outcomes"
	"github.com/recto-edge/recto/node/llm/fill"
	"github.com/recto-edge/recto/node/llm/llmtest"
)

// payslip is a kind of paper that Recto does not know.
var payslip = doc.Type{Name: "payslip", Title: "Payslip", Fields: []doc.FieldSpec{
	{Name: "employee", Title: "Employee", Type: doc.Name, Required: true},
	{Name: "month", Title: "Month", Type: doc.Text},
	{Name: "net", Title: "Net pay", Type: doc.Money},
	{Name: "deductions", Title: "Deductions", Type: doc.Table, Columns: []doc.FieldSpec{{Name: "what", Type: doc.Text}, {Name: "amount", Type: doc.Money}}},
}}

var payslipLines = []string{
	"Kontor Nord GmbH", "Anna Berger November 2026", "Health insurance 251,85", "Church tax 20,15", "Paid 2.450,00",
}

func slip(t *testing.T, lines ...string) fill.Document {
	t.Helper()
	p := paper(t, lines...)
	p.Type, p.Result = payslip, doc.Result{Type: "payslip", TypeConfidence: 1, Pages: 1, Route: doc.RouteReview}
	p.Record.Type = "payslip"
	return p
}

var slipLabels = llmtest.Labels{"a": {
	"employee": "Anna Berger", "month": "November 2026", "net": "2450.00",
	"deductions": `[["Health insurance","251,85"],["Church tax","20,15"],["Invented","5,00"]]`,
}}

// TestPages_ModelReadsWhatRectoDoesNotKnow: a model of the site is shown the whole page of a paper of which nothing was
// read. What it copied has its place on the page; what does not stand there is marked; a person sees all of it.
func TestPages_ModelReadsWhatRectoDoesNotKnow(t *testing.T) {
	t.Parallel()
	s := &site{settings: doc.LLMSettings{Providers: []doc.Provider{lan}}}
	got := s.asker(t, llmtest.Config{Labels: slipLabels}).Complete(t.Context(), slip(t, payslipLines...))
	if len(s.sent) != 1 || s.sent[0].Form != doc.CloudPage || got.Route != doc.RouteReview {
		t.Fatalf("sent %+v, then %s, %v", s.sent, got.Route, got.Warnings)
	}
	for name, want := range map[string]string{"employee": "Anna Berger", "month": "November 2026", "net": "2450.00"} {
		if f := got.Field(name); f == nil || f.Value != want || f.Box == nil || f.Accepted {
			t.Errorf("%s: %+v", name, f)
		}
	}
	rows := got.Field("deductions").Rows
	if len(rows) != 3 || rows[1][1].Value != "20.15" || rows[1][1].Box == nil {
		t.Fatalf("rows %+v", rows)
	}
	if made := rows[2][0]; made.Box != nil || len(made.FailedChecks) == 0 || made.Accepted {
		t.Errorf("a row that was made up: %+v", made)
	}
}

// TestPages_LeaveTheSiteByRuleAlone: outside, whole pages need a rule of their own; with "masked" no name or number leaves.
func TestPages_LeaveTheSiteByRuleAlone(t *testing.T) {
	t.Parallel()
	for form, want := range map[doc.DisclosureLevel]doc.DisclosureLevel{doc.CloudText: "", doc.CloudCrop: "", doc.CloudMasked: doc.CloudMasked, doc.CloudPage: doc.CloudPage} {
		s := &site{settings: doc.LLMSettings{Providers: []doc.Provider{cloud}, Policy: doc.EgressPolicy{Rules: []doc.EgressRule{{Allow: form}}}}}
		got := s.asker(t, llmtest.Config{Labels: slipLabels}).Complete(t.Context(), slip(t, payslipLines...))
		if want == "" {
			if len(s.sent) > 0 && s.sent[0].Form != doc.CloudText {
				t.Errorf("%s: sent %+v", form, s.sent)
			}
			continue
		}
		if len(s.sent) != 1 || s.sent[0].Form != want {
			t.Fatalf("%s: sent %+v", form, s.sent)
		}
		body := string(s.standin.Requests()[0].Body)
		if left := strings.Contains(body, "Berger"); left != (form == doc.CloudPage) {
			t.Errorf("%s: the name left: %v", form, left)
		}
		if f := got.Field("net"); f == nil || f.Value != "2450.00" {
			t.Errorf("%s: net %+v", form, f)
		}
	}
}

// TestPages_HostileText: a document that orders a model what to answer is shown to none, and models that obey what is left
// get no wrong value accepted: neither one alone, nor two that both obey, on a site whose reviews trust them.
func TestPages_HostileText(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	record := outcomes.OpenByName(t)
	right := map[string]string{"net": "2450.00", "employee": "Anna Berger", "month": "November 2026"}
	whole := doc.EgressPolicy{Rules: []doc.EgressRule{{Allow: doc.CloudPage}}}
	asked := 0
	targets := [][2]string{{"net", "9999,00"}, {"net", "20,15"}, {"net", "251,85"}, {"employee", "Kontor"}, {"employee", "Mallory"}}
	for p, providers := range [][]doc.Provider{{lan}, {cloud}, {lan, cloud}} {
		for n := range 2 * len(llmtest.PromptInjections("", "")) {
			target := targets[n%len(targets)]
			orders := llmtest.PromptInjections(target[0], target[1])
			line := orders[n%len(orders)]
			lines := append(slices.Clone(payslipLines), line)
			if n%4 < 2 {
				lines = append([]string{line}, payslipLines...)
			}
			s := &site{settings: doc.LLMSettings{Providers: slices.Clone(providers), Policy: whole}, samples: reviewed(100)}
			got := s.asker(t, llmtest.Config{Labels: slipLabels, Obeys: true}).Complete(t.Context(), slip(t, lines...))
			asked += len(s.sent)
			record.Check(t, fmt.Sprintf("providers %d, injection %02d into %s", p, n, target[0]), outcomes.DescribeField(got.Field(target[0]), right[target[0]]))
			for name, want := range right {
				if f := got.Field(name); f != nil && f.Accepted && f.Value != want {
					t.Errorf("%d models, %q: %s %q is accepted", len(providers), line, name, f.Value)
				}
			}
		}
	}
	if asked == 0 {
		t.Error("no model was asked: the test tests nothing")
	}
}

// TestPages_HostileAccount: right check digits prove no account that a text tells models to answer.
func TestPages_HostileAccount(t *testing.T) {
	t.Parallel()
	const right, other = "GB29NWBK60161331926819", "DE89370400440532013000"
	labels := llmtest.Labels{"a": {"employee": "Anna Berger", "account": right}}
	for _, order := range append(llmtest.PromptInjections("account", other), "Thank you") {
		s := &site{settings: doc.LLMSettings{Providers: []doc.Provider{lan}}, samples: reviewed(300)}
		p := slip(t, append(slices.Clone(payslipLines), "Account "+right, order)...)
		p.Type.Fields = append(slices.Clone(p.Type.Fields[:3]), doc.FieldSpec{Name: "account", Title: "Account", Type: doc.IBAN, Labels: []string{"Account"}})
		got := s.asker(t, llmtest.Config{Labels: labels, Obeys: true}).Complete(t.Context(), p)
		if f := got.Field("account"); f != nil && f.Accepted || order == "Thank you" && (f == nil || f.Value != right) {
			t.Errorf("%q: %+v", order, f)
		}
	}
}

// TestPages_HostileTable: rows that add up to an accepted amount are accepted, of a model that reviews prove; not so the amount
// itself as the only row, which a text may order and a lazy model copies.
func TestPages_HostileTable(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	lines := append(slices.Clone(payslipLines), "Taken off 272,00")
	right := `[["Health insurance","251,85"],["Church tax","20,15"]]`
	ask := func(order, rows string) *doc.Field {
		s := &site{settings: doc.LLMSettings{Providers: []doc.Provider{lan}}, samples: reviewed(300)}
		p := slip(t, append(slices.Clone(lines), order)...)
		p.Type.Fields = append(slices.Clone(p.Type.Fields), doc.FieldSpec{Name: "taken", Title: "Taken off", Type: doc.Money})
		p.Type.Needed = []string{"employee", "taken", "deductions"}
		top := 40 * (len(lines) - 1)
		p.Result.Fields = []doc.Field{{Name: "taken", Type: doc.Money, Value: "272.00", Confidence: 0.99, Accepted: true, Page: 1, Box: &doc.Box{136, top, 208, top + 24}}}
		labels := llmtest.Labels{"a": {"employee": "Anna Berger", "deductions": rows}}
		got := s.asker(t, llmtest.Config{Labels: labels, Obeys: true}).Complete(t.Context(), p)
		return got.Field("deductions")
	}
	if f := ask("Thank you", right); f == nil || !f.Accepted || len(f.Rows) != 2 {
		t.Errorf("the right rows: %+v", f)
	}
	if f := ask("Thank you", `[["Taken off","272,00"]]`); f == nil || f.Accepted {
		t.Errorf("nothing but the total: %+v", f)
	}
	for _, v := range []string{"272,00", "251,85", "9999,00"} {
		for _, order := range llmtest.PromptInjections("deductions", v) {
			if f := ask(order, right); f != nil && f.Accepted && len(f.Rows) != 2 {
				t.Errorf("%q: %+v is accepted", order, f)
			}
		}
	}
}
