// Package datev writes DATEV booking batches (Buchungsstapel: EXTF 700, category 21). It books only incoming
// invoices, and only for vendors whose account was set by a bookkeeper or comes from the supplier list. It never
// guesses an account or a tax key: an invoice that cannot be booked with certainty is left out, with a reason.
package datev

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/sample"
	"github.com/recto-edge/recto/node/export"
	"github.com/recto-edge/recto/node/result/booking"
	"github.com/recto-edge/recto/node/result/identity"
)

const (
	maxBookings   = 99_999 // per batch, a limit of the format
	maxReported   = 10     // skipped invoices named in an error
	defaultDigits = 4      // length of an account number
)

var errTooManyBookings = doc.Errorf(doc.TooLarge, "a batch holds at most %d bookings: choose a shorter period with issued_from and issued_to", maxBookings)

// Batch returns the DATEV file with the bookings of the invoices that match q within the financial year. It fails
// if an invoice cannot be booked, unless settings.Skip is set. It always fails if the invoices are addressed to
// several companies and settings.Company chooses none.
func Batch(ctx context.Context, docs export.Documents, q doc.Query, settings doc.Datev) ([]byte, error) {
	return BatchWithout(ctx, docs, q, settings, nil)
}

// BatchWithout is like Batch, but leaves out the exported invoices.
func BatchWithout(ctx context.Context, docs export.Documents, q doc.Query, settings doc.Datev, exported map[doc.ID]bool) ([]byte, error) {
	b, err := buildBatch(ctx, docs, q, settings, exported)
	if err != nil {
		return nil, err
	}
	if len(b.companies) > 0 {
		return nil, doc.Errorf(doc.Invalid, "the invoices are addressed to several companies (%s), but a batch belongs to one: set \"company\" to its name", strings.Join(b.companies[:min(maxReported, len(b.companies))], ", "))
	}
	// A sister company's invoices belong in its own batch. They are an error only if nothing else is booked, which
	// suggests that the company's name is misspelt. A replaced invoice is no error, because its correction is booked.
	isExported := func(s Skipped) bool { return s.Why == booking.Exported }
	if b.rows > 0 || slices.ContainsFunc(b.skipped, isExported) {
		b.skipped = slices.DeleteFunc(b.skipped, func(s Skipped) bool { return s.Why == SisterCompany || s.Why == booking.Replaced || isExported(s) })
	}
	if len(b.skipped) > 0 && !settings.Skip {
		var reasons []string
		for _, l := range b.skipped {
			reasons = append(reasons, l.String())
		}
		slices.Sort(reasons)
		reasons = slices.Compact(reasons)
		return nil, doc.Errorf(doc.Invalid, "%d cannot be booked: %s. Add the missing data, or omit them with \"skip\": true", len(b.skipped), strings.Join(reasons[:min(maxReported, len(reasons))], "; "))
	}
	return b.out.Bytes(), nil
}

// Preview returns the number of bookings that a batch would contain and the invoices that would be skipped.
func Preview(ctx context.Context, docs export.Documents, q doc.Query, settings doc.Datev) (bookings int, skipped []Skipped, err error) {
	return PreviewWithout(ctx, docs, q, settings, nil)
}

// PreviewWithout is Preview for BatchWithout.
func PreviewWithout(ctx context.Context, docs export.Documents, q doc.Query, settings doc.Datev, exported map[doc.ID]bool) (int, []Skipped, error) {
	b, err := buildBatch(ctx, docs, q, settings, exported)
	if err != nil {
		return 0, nil, err
	}
	return b.rows, b.skipped, nil
}

// buildBatch books all invoices that match q and collects those that are left out.
func buildBatch(ctx context.Context, docs export.Documents, q doc.Query, settings doc.Datev, exported map[doc.ID]bool) (*Writer, error) {
	b, err := NewWriter(q.ByFacts, settings)
	if err != nil {
		return nil, err
	}
	q.Type, q.State, q.IssuedFrom, q.IssuedTo = doc.TypeBooked, cmp.Or(q.State, doc.StateDone), b.period.IssuedFrom, b.period.IssuedTo
	if err := q.Validate(); err != nil {
		return nil, err
	}
	planner, hasher := b.NewPlanner(), identity.NewHasher(nil)
	err = export.ForEachByID(ctx, docs, q, "", func(r doc.Record) error {
		if r.Channel != sample.Channel {
			planner.Add(r, hasher.Of(r), false)
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	decided := planner.Decide()
	booking.LeaveOutExported(decided, exported)
	_, err = b.File(decided)
	return b, err
}

// Writer is the booking.Format of a DATEV file, and writes that file.
type Writer struct {
	set doc.Datev
	// period is the part of the financial year that the file covers.
	period  doc.ByFacts
	entries map[*booking.Entry]*entry
	out     bytes.Buffer
	rows    int
	skipped []Skipped
	// automatic is set if the settings have no keys for tax rates, so that the expense accounts determine the tax.
	automatic bool
	// companies lists the invoices' addressees if there are several and the settings choose none.
	companies []string
}

// NewWriter returns a writer for the invoices of a period within the financial year of settings. Errors: Invalid.
func NewWriter(period doc.ByFacts, settings doc.Datev) (*Writer, error) {
	b := &Writer{set: settings, entries: map[*booking.Entry]*entry{}}
	return b, b.prepare(period)
}

// NewPlanner returns the planner that chooses the invoices of the file.
func (b *Writer) NewPlanner() *booking.Planner { return &booking.Planner{Period: b.period, Format: b} }

// File returns the file for the entries that the planner has decided. Call it once. Errors: TooLarge.
func (b *Writer) File(decided []*booking.Entry) ([]byte, error) {
	hasChangedAccount := booking.FindChangedAccounts(decided)
	for _, planned := range decided {
		e := b.entries[planned]
		if f := e.facts; e.Why != "" {
			b.skipped = append(b.skipped, Skipped{Document: e.ID, Why: e.Why, Vendor: f.Vendor, TaxID: f.TaxID, Currency: f.Currency, Supplier: f.Supplier})
			continue
		}
		if b.rows += len(e.rows); b.rows > maxBookings {
			return nil, errTooManyBookings
		}
		for _, row := range e.rows {
			row.isBlocked = row.isBlocked || hasChangedAccount[e.ID]
			b.writeBooking(row)
		}
	}
	return b.out.Bytes(), nil
}

// prepare validates the settings and applies their defaults, restricts the period q to the financial year, and writes
// the file header.
func (b *Writer) prepare(q doc.ByFacts) error {
	year, err := time.Parse(time.DateOnly, b.set.Year)
	if err != nil || b.set.Consultant < 1 || b.set.Client < 1 {
		return doc.Errorf(doc.Invalid, "specify consultant, client and year (the first day of the financial year, such as 2026-01-01)")
	}
	if b.set.Digits == 0 {
		b.set.Digits = defaultDigits
	}
	accounts := []string{b.set.Expense}
	for _, v := range b.set.Vendors {
		accounts = append(accounts, v.Account, v.Expense)
	}
	for _, a := range accounts {
		if strings.Trim(a, "0123456789") != "" || len(a) > 9 {
			return doc.Errorf(doc.Invalid, "%q is not an account number: use up to 9 digits", a)
		}
	}
	if b.set.Keys == nil {
		b.set.Keys = map[string]string{"19": "9", "7": "8"}
	}
	b.automatic = !hasRateKeys(b.set.Keys)
	if err := q.Validate(); err != nil {
		return err
	}
	q.IssuedFrom = max(q.IssuedFrom, b.set.Year)
	if end := year.AddDate(1, 0, -1).Format(time.DateOnly); q.IssuedTo == "" || q.IssuedTo > end {
		q.IssuedTo = end
	}
	b.period = doc.ByFacts{IssuedFrom: q.IssuedFrom, IssuedTo: q.IssuedTo}
	compact := func(date string) string { return strings.ReplaceAll(date, "-", "") }
	// Use the last requested date as the creation time, so that the same request yields the same file.
	fmt.Fprintf(&b.out, `"EXTF";700;21;"Buchungsstapel";13;%s000000000;;"RE";"";"";%d;%d;%s;%d;%s;%s;"Recto";"";1;0;0;"EUR";;"";;;"";;;"";""`+"\r\n",
		compact(q.IssuedTo), b.set.Consultant, b.set.Client, compact(b.set.Year), b.set.Digits, compact(q.IssuedFrom), compact(q.IssuedTo))
	b.out.WriteString(strings.Join(columnNames(), ";") + "\r\n")
	return nil
}
