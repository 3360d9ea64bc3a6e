package learn

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/payment"
	"github.com/recto-edge/recto/node/extract/core/totals"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
	"github.com/recto-edge/recto/node/review"
)

// supplierSeries reads and reviews the invoices of one supplier. Invoice n has the total n00.00.
type supplierSeries struct {
	t      *testing.T
	source doc.Source
	memory lesson.Memory
	words  doc.Reading // of the last invoice
}

func (s *supplierSeries) read(n int, note string) (res doc.Result) {
	note = strings.ReplaceAll(note, "TOTAL", fmt.Sprintf("£%d00.00", n))
	res, s.words = readInvoiceFrom(s.t, s.source, &s.memory, "Corngarth Fittings Ltd", n, note)
	return res
}

// approve approves res, the last invoice, with one entered field, and learns from it.
func (s *supplierSeries) approve(res doc.Result, field, value string) *doc.Result {
	invoice, r := fixturetest.Type(s.t, types.Invoice), doc.Record{State: doc.StateReview, Result: &res}
	r.ID = doc.ID(res.Facts().Number)
	r, err := review.Correct(r, invoice, s.words, doc.Correction{Approve: true, Fields: map[string]*string{field: &value}}, "ann", time.Now())
	if err != nil {
		s.t.Fatal(err)
	}
	r.State = doc.StateDone
	s.memory.Add(invoice, learnDocument(&s.memory, r, invoice, s.words, coveringEmail{}).Contribution)
	return r.Result
}

// describeBalance returns the proposed instruction of res, and its amounts paid and due.
func describeBalance(res *doc.Result) string {
	p := payment.Proposed(res)
	text := fmt.Sprint(p.Method, " ", p.Amount, " paid", res.Values(totals.FieldPaid), " due", res.Values(totals.FieldDue))
	if due := res.Field(totals.FieldDue); due == nil || !due.Accepted {
		text += " unverified"
	}
	return text
}

func TestLayoutLearnsNoPayment(t *testing.T) {
	const paid, dueLater = "This invoice has been paid.", "Due date: 30.11.2026\n\n"
	for _, source := range []doc.Source{doc.FromText, doc.FromOCR} {
		for _, plain := range []string{
			"", "Balance due   TOTAL\n\n", "VAT 0%   £0.00\n\n", dueLater, "VAT 0%   £0.00\nBalance due   TOTAL\n\n" + dueLater,
		} {
			s := supplierSeries{t: t, source: source}
			expect := func(res *doc.Result, want string) {
				if got := describeBalance(res); got != want || payment.IsSettlementOpen(res) {
					t.Errorf("%s, %q: got %s with the warnings %q, want %s", source, plain, got, res.Warnings, want)
				}
			}
			expect(s.approve(s.read(3, plain+paid), payment.FieldMethod, "none"), "none 0.00 paid[300.00] due[0.00]")
			expect(new(s.read(4, plain)), "transfer 400.00 paid[] due[400.00]")
			later := s.read(5, plain+paid)
			expect(&later, "none 0.00 paid[500.00] due[0.00]")
			expect(s.approve(later, payment.FieldMethod, "transfer"), "transfer 500.00 paid[] due[500.00]")
		}
	}
}

func TestEnteredPaymentRaisesTheQuestionWithoutAZero(t *testing.T) {
	const note = "Settled from the company purse at checkout"
	for _, source := range []doc.Source{doc.FromText, doc.FromOCR} {
		s := supplierSeries{t: t, source: source}
		s.approve(s.read(3, note), totals.FieldPaid, "300.00")
		for _, later := range []string{note, ""} {
			if res := s.read(4, later); !slices.ContainsFunc(res.Holds, payment.IsSettlementQuestion) || payment.Proposed(&res).Amount != "400.00" {
				t.Errorf("%s, %q: got %s with the warnings %q", source, later, describeBalance(&res), res.Warnings)
			}
		}
	}
}
