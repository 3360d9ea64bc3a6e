// Package recheck finds the stored documents whose amounts are wrong in a way that exports have to work around, and the
// invoices that fail the final check, so that an administrator can check what was paid and correct them.
package recheck

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/doc/accounting"
	"github.com/recto-edge/recto/node/export"
	"github.com/recto-edge/recto/node/export/templates"
	"github.com/recto-edge/recto/node/extract/core/lookup"
	"github.com/recto-edge/recto/node/extract/core/payment"
	"github.com/recto-edge/recto/node/extract/core/totals"
	"github.com/recto-edge/recto/node/extract/rules/validate"
	"github.com/recto-edge/recto/node/result/booking"
	"github.com/recto-edge/recto/node/result/derive"
	"github.com/recto-edge/recto/node/review/suppliers"
	"github.com/recto-edge/recto/node/store/migrate"
)

// pageSize is the number of documents that one call of Find checks.
const pageSize = 500

// maxRereads is the number of files that one call of Find reads again, because their words are not cached.
const maxRereads = 10

// Finder checks the stored documents.
type Finder struct {
	// Documents must return the documents as they are stored, unlike export.Source.
	Documents export.Documents
	Types     export.Types
	// Marks returns the export batches that contain a document.
	Marks func(ctx context.Context, id doc.ID) ([]accounting.ExportMark, error)
	// CachedWords returns the words of a document if this node has them, and Words reads them again.
	CachedWords func(r doc.Record) (doc.Reading, bool)
	Words       func(ctx context.Context, r doc.Record) (doc.Reading, error)
	// EInvoice reads the e-invoice data of a document again.
	EInvoice func(ctx context.Context, r doc.Record) ([]doc.Field, error)
	// Joins returns the wrongly joined suppliers, regardless of the access scope. It may be nil.
	Joins func(ctx context.Context) ([]suppliers.UnverifiedJoin, error)
	// Withdrawals returns the reasons that withdraw the payment of a finished invoice. It may be nil.
	Withdrawals func(ctx context.Context, r doc.Record) ([]doc.ReviewReason, error)
	// UnconfirmedAccount returns the account to which an invoice orders a transfer, if nobody has confirmed it. It may be nil.
	UnconfirmedAccount func(r doc.Record) string
}

// Find checks the next documents in the caller's access scope, in ID order, starting after the given ID. It skips a
// rejected document unless a batch contains it.
func (f Finder) Find(ctx context.Context, after doc.ID) (accounting.FaultPage, error) {
	all, err := f.Types.List(ctx)
	if err != nil {
		return accounting.FaultPage{}, fmt.Errorf("list the document types: %w", err)
	}
	records, last, err := f.Documents.Select(ctx, doc.Query{}, after, pageSize)
	if err != nil {
		return accounting.FaultPage{}, err
	}
	page := accounting.FaultPage{Documents: []accounting.FaultyDocument{}, Next: string(last)}
	if after == "" {
		if page.Suppliers, err = f.findJoins(ctx); err != nil {
			return accounting.FaultPage{}, fmt.Errorf("check the suppliers: %w", err)
		}
	}
	invoiceType, _ := lookup.Type(all, doc.TypeBooked)
	rereads := 0
	for i, r := range records {
		if rereads == maxRereads {
			page.Next = string(records[i-1].ID)
			break
		}
		failures, wasReread := f.checkAgainstPages(ctx, invoiceType, r)
		if wasReread {
			rereads++
		}
		payee, err := f.checkPayee(ctx, r)
		if err != nil {
			return accounting.FaultPage{}, err
		}
		faults := slices.Concat(payee, faultsOf(all, r), failures)
		if len(faults) == 0 {
			continue
		}
		marks, err := f.Marks(ctx, r.ID)
		if err != nil {
			return accounting.FaultPage{}, fmt.Errorf("find the export batches of document %s: %w", r.ID, err)
		}
		if r.State != doc.StateFailed || len(marks) > 0 {
			invoice := templates.Describe(derive.ForExport(all, r))
			page.Documents = append(page.Documents, accounting.FaultyDocument{Invoice: invoice, State: string(r.State), Faults: faults, Exports: marks})
		}
	}
	return page, nil
}

// findJoins returns the suppliers that were joined on an unverified number, if the caller may see all invoices.
func (f Finder) findJoins(ctx context.Context) (found []accounting.JoinedSupplier, err error) {
	if f.Joins == nil || !accessscope.FromContext(ctx).CoversType(doc.TypeBooked) {
		return nil, nil
	}
	joins, err := f.Joins(ctx)
	for _, j := range joins {
		found = append(found, accounting.JoinedSupplier{
			ID: j.SupplierID, Name: j.Supplier, OtherName: j.OtherName, Steps: j.Steps(),
		})
	}
	return found, err
}

// checkAgainstPages returns the safeguards that r has missed, if r has the invoice type t. It leaves out failures
// that the result already reports to its reviewer. wasReread reports that the file of r had to be read.
func (f Finder) checkAgainstPages(ctx context.Context, t doc.Type, r doc.Record) (faults []accounting.Fault, wasReread bool) {
	if r.Result == nil || r.Result.Type != t.Name {
		return nil, false
	}
	var err error
	words, isCached := f.CachedWords(r)
	if wasReread = !isCached; wasReread {
		words, err = f.Words(ctx, r)
	}
	if err == nil && lacksPaymentParts(r.Result) {
		var data []doc.Field
		data, err = f.EInvoice(ctx, r)
		r, faults = withPaymentParts(r, data)
		wasReread = true
	}
	if err != nil {
		reason := "The pages could not be read, so check the amounts yourself: " + err.Error()
		return []accounting.Fault{{Kind: accounting.Unchecked, Reason: reason}}, true
	}
	return append(faults, findMissedSafeguards(t, r, words.Pages)...), wasReread
}

// faultsOf returns the faults of the stored revision r. all lists the document types.
func faultsOf(all []doc.Type, r doc.Record) (faults []accounting.Fault) {
	if r.Result == nil {
		return nil
	}
	right := booking.NewInvoice(derive.ForExport(all, r).Result)
	add := func(kind accounting.FaultKind, field, expected string) {
		if stored := r.Result.Field(field); stored != nil && stored.Value != expected {
			faults = append(faults, accounting.Fault{Kind: kind, Field: field, Stored: stored.Value, Expected: expected})
		}
	}
	for _, f := range r.Result.Fields {
		if derive.IsDerived(f) {
			add(accounting.StaleValue, f.Name, right.Value(f.Name))
		}
	}
	if totals.HasSupersededDue(right.Result) {
		booked := booking.Of(right)
		due := strings.TrimPrefix(booked.Format(booked.Due()), "-")
		if strings.HasPrefix(right.Value("due_total"), "-") {
			due = "-" + due
		}
		add(accounting.SupersededDue, "due_total", due)
	}
	if migrate.HasUnraisedDue(right.Result) {
		faults = append(faults, accounting.Fault{
			Kind: accounting.FinalCheck, Field: totals.FieldDue, Stored: right.Value(totals.FieldDue),
			Reason: fmt.Sprintf("The total was corrected to %s, but exports pay the former total. Unless the difference was prepaid, correct the amount due.",
				right.Value(totals.FieldGross)),
		})
	}
	if cents, ok := migrate.BalancedAmount(r.Result); ok {
		exported := booking.FormatCents(cents)
		if now := payment.Proposed(right.Result).Amount; strings.TrimPrefix(now, "-") != strings.TrimPrefix(exported, "-") {
			faults = append(faults, accounting.Fault{
				Kind: accounting.FinalCheck, Field: totals.FieldDue, Stored: right.Value(totals.FieldDue),
				Reason: fmt.Sprintf("Earlier exports had %s to pay, and exports now have %s. Check what was paid.", exported, now),
			})
		}
	}
	if derive.HasNegativeTax(right.Result) {
		add(accounting.NegativeTax, right.FactField("tax"), booking.FormatCents(0))
		add(accounting.NegativeTax, right.FactField("net"), right.Facts.Gross)
	} else if impliesNegativeTax(right) {
		add(accounting.NegativeTax, right.FactField("net"), right.Facts.Gross)
	}
	return faults
}

// impliesNegativeTax reports whether v has no tax, and an accepted net total that exceeds its total without an
// explanation. The net total is then the subtotal before a discount.
func impliesNegativeTax(v booking.Invoice) bool {
	net := v.FieldOrZero(v.FactField("net"))
	if v.Facts.Tax != "" || !net.Accepted || net.Source == doc.FromPerson || net.Source == doc.FromXML {
		return false
	}
	b := booking.Of(v)
	return b.Problem == booking.TotalsDiffer && validate.ReducesAmount(b.Other, b.Total)
}
