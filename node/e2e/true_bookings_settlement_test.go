package e2e_test

import (
	"errors"
	"fmt"
	"maps"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/invoicetest"
)

// This file plays sequences of paid and unpaid invoices from one supplier.

// playSettlements gives each answer to the first invoice of a supplier. The answer may contradict the page, because a
// reviewer may know of a payment or its reversal. It must not mislead Recto about the supplier's later invoices.
func (p trueBookingRun) playSettlements() {
	type answer = map[string]*string
	method := func(m doc.PaymentMethod) answer { return answer{"payment_method": new(string(m))} }
	nothing, debit, transfer := method(doc.PayNothing), method(doc.PayByDirectDebit), method(doc.PayByTransfer)
	zeroDue, onlyApproval := answer{"due_total": new("0.00")}, answer{}
	supplier, unanswered := 0, map[doc.ID]bool{}
	for _, opening := range []struct {
		feature invoicetest.Feature
		answers []answer
	}{
		{invoicetest.PaidInFull, []answer{nothing, zeroDue, debit, transfer, onlyApproval}},
		{invoicetest.PaidByCard, []answer{nothing, debit}},
		{invoicetest.CashOnDelivery, []answer{nothing, onlyApproval}},
		{invoicetest.OffersPayPal, []answer{nothing, zeroDue, transfer}},
		{invoicetest.EarlierPaid, []answer{nothing, transfer}},
		{invoicetest.NotYetPaid, []answer{nothing}},
		{invoicetest.Plain, []answer{nothing}},
	} {
		for _, first := range opening.answers {
			history := ""
			for i, invoice := range invoicetest.Sequence(p.random, supplier, opening.feature) {
				v := p.submit(invoice)
				var err error
				if v.record.State == doc.StateDone {
					p.effective[fmt.Sprint("finished, paid=", v.IsPaid())]++
					err = p.compareSettlement(v)
				}
				if i == 0 {
					err = errors.Join(err, p.answerSettlement(v, first))
					if len(first) == 0 && v.record.State == doc.StateDone && v.record.Result.Payment.Method != doc.PayNothing {
						unanswered[v.record.ID] = true
					}
				} else if v.record.State != doc.StateDone {
					err = errors.Join(p.answerSettlement(v, map[bool]answer{true: nothing, false: transfer}[v.IsPaid()]), p.compareSettlement(v))
				}
				if history += "\n" + v.history; err != nil {
					p.t.Errorf("seed %d: %v, at the end of:%s", p.seed, err, history)
				}
			}
			supplier++
		}
	}
	p.compareFaults(unanswered)
	p.t.Logf("outcomes: %v", p.effective)
	if p.effective["finished, paid=true"] == 0 || p.effective["finished, paid=false"] == 0 {
		p.t.Error("both paid and unpaid invoices must finish without review")
	}
}

// compareFaults requires the list of faults to have exactly the paid invoices that were approved without an answer.
func (p trueBookingRun) compareFaults(unanswered map[doc.ID]bool) {
	page, err := p.admin.Faults(p.t.Context(), "")
	p.check(err)
	for _, d := range page.Documents {
		if !unanswered[doc.ID(d.ID)] {
			p.t.Errorf("seed %d: %s is listed with the faults %v", p.seed, d.Number, d.Faults)
		}
	}
	if len(page.Documents) < len(unanswered) {
		p.t.Errorf("seed %d: %d invoices are listed with faults, want %d", p.seed, len(page.Documents), len(unanswered))
	}
}

// answerSettlement corrects v except for its settlement, and approves v with the fields of answer.
func (p trueBookingRun) answerSettlement(v *generatedInvoice, answer map[string]*string) error {
	c := v.correction()
	delete(c.Fields, "payment_method")
	if method := answer["payment_method"]; v.IsPaid() && (method == nil || *method == string(doc.PayNothing)) {
		delete(c.Fields, "due_total")
		delete(c.Fields, "prepaid_total")
	}
	maps.Copy(c.Fields, answer)
	return p.approve(v, c)
}

// compareSettlement returns an error if v is paid and exported as a transfer, or is unpaid and not transferred in full.
func (p trueBookingRun) compareSettlement(v *generatedInvoice) error {
	if v.record.State != doc.StateDone {
		return fmt.Errorf("the answered invoice waits for %v", v.record.ReviewReasons)
	}
	request := doc.Export{Format: doc.ExportCSV, Query: doc.Query{Reference: v.Number}}
	rows, err := rowParser(parseCSV).read(p.admin.Export(p.t.Context(), request))
	p.check(err)
	switch {
	case !v.IsPaid():
		return compareCells("an unpaid invoice", rows, outputRow{"payment_method": "transfer", "transfer_amount": money(v.Due())})
	case v.record.Result.Payment.Method == doc.PayByDirectDebit:
		return compareCells("a collected invoice", rows, outputRow{"transfer_amount": ""})
	}
	return compareCells("a paid invoice", rows, outputRow{"payment_method": "none", "transfer_amount": "0.00"})
}
