package e2e_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest"
	evaluation "github.com/recto-edge/recto/node/learn/eval"
	"github.com/recto-edge/recto/node/learn/replay"
)

func TestHistory_UnusualNumber(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	s := newSiteWithoutPayments(t)
	admin := s.key("admin", "")
	anna := s.person(admin, "anna", "reviewer", "")
	for _, step := range []struct {
		number string
		reason doc.ReasonCode // empty: straight-through
		notice string
	}{
		{"RE-1001", "", ""},
		{"RE-1002", "", ""},
		{"77-4711-08", doc.ReasonUnusualNumber, "Differs from this supplier"},
		{"77-4711-09", "", ""},
	} {
		r := s.upload(step.number+".pdf", testInvoice{number: step.number}.pdf())
		if step.reason == "" {
			if r.State != doc.StateDone {
				t.Fatalf("%s waits for %v", step.number, r.ReviewReasons)
			}
			continue
		}
		s.must(anna, "POST", "/many/approve", "id="+string(r.ID))
		if r = s.processed(r.ID); !r.HasReason(step.reason) || len(r.ReviewReasons) != 1 {
			t.Fatalf("after a bulk approval, %s is %s with the reasons %v", step.number, r.State, r.ReviewReasons)
		}
		if page := s.must(anna, "GET", "/review/"+string(r.ID), ""); !strings.Contains(page, step.notice) {
			t.Errorf("the review screen of %s lacks %q", step.number, step.notice)
		}
		s.must(anna, "POST", "/api/v1/documents/"+string(r.ID)+"/review", `{"approve":true,"seen":[],"acknowledge":[]}`)
		if r = s.processed(r.ID); r.State != doc.StateDone || len(r.Review.Labels) > 0 || r.Review.ConfirmedValues()["invoice_number"] != step.number {
			t.Fatalf("after its approval, %s is %s with the review %+v", step.number, r.State, r.Review)
		}
	}
}

func TestHistory_Replay(t *testing.T) {
	t.Parallel()
	node := nodetest.StartWithDefaults(t, 1).Members[0] // the first account needs a review
	dir, labels := t.TempDir(), ""
	write := func(name string, content []byte) {
		if err := os.WriteFile(filepath.Join(dir, name), content, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	// The labels are in reverse order of date. The last invoice is labelled with another total, and sent twice.
	for i, d := range []struct{ number, total string }{{"R3", "11.90"}, {"R3", "12.00"}, {"R2", "11.90"}, {"R1", "11.90"}} {
		write(d.number+".xml", transferInvoice{number: d.number, account: germanIBAN(1)}.xml())
		labels += fmt.Sprintf(`{"id":"d%d","file":"%[2]s.xml","date":"2026-11-0%[1]d","fields":{"seller_name":"Papier GmbH","invoice_number":%[2]q,`+
			`"invoice_date":"2026-11-23","currency":"EUR","iban":%[4]q,"net_total":"10.00","gross_total":%[3]q,"due_total":"11.90"},"also":{"tax_total":["1.90"]}}`+"\n", 4-i, d.number, d.total, germanIBAN(1))
	}
	write(evaluation.LabelFile, []byte(labels))
	cases, err := evaluation.Load(dir)
	if err != nil {
		t.Fatal(err)
	}
	report, err := replay.Run(t.Context(), node.Client, cases, replay.Options{})
	if err != nil {
		t.Fatal(err)
	}
	first, later := replay.Counts{Documents: 1, Right: 1}, replay.Counts{Documents: 2, Right: 1, StraightThrough: 2, StraightThroughWrong: 1}
	if report.First != first || report.Later != later {
		t.Errorf("the report is %+v", report)
	}
	var text strings.Builder
	if err := report.WriteText(&text); err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{"2 (100 %)", "d3 went straight through with a wrong gross_total", "d4 could not be replayed"} {
		if !strings.Contains(text.String(), want) {
			t.Errorf("the text lacks %q:\n%s", want, &text)
		}
	}
}
