//go:build linux

package chaos

import (
	"context"
	"encoding/csv"
	"errors"
	"fmt"
	"slices"

	"github.com/recto-edge/recto/lab/chaos/paper"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accounting"
)

// invoicesPerGroup is the number of invoices that the previous release exports, that it only finishes, and that it
// only reads.
const invoicesPerGroup = 3

const (
	ledgerName     = "Ledger"
	ledgerTemplate = `{"name":"Ledger","type":"invoice","format":"csv","columns":[
{"heading":"Number","source":"field.invoice_number"},{"heading":"Net","source":"field.net_total"},
{"heading":"Tax","source":"field.tax_total"},{"heading":"Total","source":"field.gross_total"},
{"heading":"Payable","source":"document.amount_due"}]}`
)

// ledgerFields names, for each column of ledgerTemplate, the value that it must have.
var ledgerFields = []string{"invoice_number", "net_total", "tax_total", "gross_total", "gross_total"}

// addInvoices leaves the previous release with invoices that are exported, finished but not exported, and in review.
func (u *upgradeRun) addInvoices() error {
	return u.step("some invoices are exported, and others are not", func(ctx context.Context) error {
		m := u.c.Members()[0]
		if _, err := u.command(ctx, m, ledgerTemplate, "export", "templates", "add", "-"); err != nil {
			return err
		}
		for i := range 3 * invoicesPerGroup {
			r, err := u.process(ctx, paper.MakeInvoice(i))
			if err == nil && i < 2*invoicesPerGroup {
				err = u.approveInvoice(ctx, r)
			}
			if err == nil && i == invoicesPerGroup-1 {
				_, err = u.r.client(m).CreateBatch(ctx, doc.Query{}, accounting.BatchRequest{Template: ledgerName})
			}
			if err != nil {
				return err
			}
		}
		return nil
	})
}

// approveInvoice approves r. It corrects only a misprinted total and a missing date.
func (u *upgradeRun) approveInvoice(ctx context.Context, r doc.Record) error {
	fields := map[string]*string{}
	if p, _ := paper.FindProse(r.Name); p.IsMisprinted {
		fields["gross_total"] = new(p.Values["gross_total"])
	}
	if len(r.Result.Values("invoice_date")) == 0 {
		fields["invoice_date"] = new("2026-10-30")
	}
	return u.approve(ctx, r, fields)
}

// checkExports approves the waiting invoices, and requests a batch from every node. The files of all batches must then
// contain each invoice once, with its amounts.
func (u *upgradeRun) checkExports() error {
	return u.step("each invoice is exported once", func(ctx context.Context) error {
		var invoices []paper.Prose
		for id, sent := range u.load.History().Documents() {
			p, _ := paper.FindProse(sent.Name)
			if p.Type != "invoice" {
				continue
			}
			invoices = append(invoices, p)
			r, err := u.r.client(u.c.Members()[0]).Get(ctx, id)
			if err == nil {
				err = u.approveInvoice(ctx, r)
			}
			if err != nil {
				return err
			}
		}
		for _, m := range u.c.Members() {
			_, err := u.r.client(m).CreateBatch(ctx, doc.Query{}, accounting.BatchRequest{Template: ledgerName})
			refusal, isRefusal := errors.AsType[*doc.Error](err)
			if isEmpty := isRefusal && refusal.Detail == accounting.DetailEmptyBatch; err != nil && !isEmpty {
				return fmt.Errorf("create a batch on %s: %w", m.Name, err)
			}
		}
		rows, err := u.readBatches(ctx)
		if err != nil {
			return err
		}
		u.out.Exported = len(rows)
		return compareLedger(rows, invoices)
	})
}

// readBatches returns the rows of all batches without their headings. No exported invoice may be reported as changed.
func (u *upgradeRun) readBatches(ctx context.Context) (rows [][]string, err error) {
	node := u.r.client(u.c.Members()[0])
	batches, err := node.Batches(ctx)
	if err != nil {
		return nil, err
	}
	for _, batch := range batches {
		details, err := node.Batch(ctx, batch.Number)
		if err != nil {
			return nil, err
		}
		if len(details.Changes)+len(details.Omitted) > 0 {
			return nil, fmt.Errorf("batch %d reports changes %+v and omits %+v", batch.Number, details.Changes, details.Omitted)
		}
		file, err := node.BatchFile(ctx, batch.Number)
		if err != nil {
			return nil, err
		}
		records, err := csv.NewReader(file).ReadAll()
		if err = errors.Join(err, file.Close()); err != nil {
			return nil, fmt.Errorf("read batch %d: %w", batch.Number, err)
		}
		rows = append(rows, records[min(1, len(records)):]...)
	}
	return rows, nil
}

func compareLedger(rows [][]string, invoices []paper.Prose) (err error) {
	if len(rows) != len(invoices) {
		err = fmt.Errorf("the batches have %d rows for %d invoices", len(rows), len(invoices))
	}
	for _, p := range invoices {
		var want []string
		for _, name := range ledgerFields {
			want = append(want, p.Values[name])
		}
		got := slices.DeleteFunc(slices.Clone(rows), func(row []string) bool { return row[0] != p.Number })
		if len(got) != 1 || !slices.Equal(got[0], want) {
			err = errors.Join(err, fmt.Errorf("%s is exported as %q instead of once as %q", p.Name, got, want))
		}
	}
	return err
}
