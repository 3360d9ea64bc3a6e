// Package datev writes DATEV booking batches (Buchungsstapel: EXTF 700, category 21). It books only incoming
// invoices, and only for vendors whose account was set by a bookkeeper or comes from the supplier list. It never
// guesses an account.
package datev

import (
	"bytes"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// Documents is the interface through which the DATEV export reads stored documents.
type Documents interface {
	// Select returns the next documents that match q, in ID order, starting after the given ID. last is the last
	// ID examined, to be passed as after in the next call. It is "" at the end.
	Select(ctx context.Context, q doc.Query, after doc.ID, limit int) (found []doc.Record, last doc.ID, err error)
}

const (
	maxBookings   = 99_999 // per batch, a limit of the format
	pageSize      = 200
	maxReported   = 10 // skipped invoices named in an error
	defaultDigits = 4  // length of an account number
)

// Batch returns the DATEV file with the bookings of the invoices that match q within the financial year. It fails
// if an invoice cannot be booked, unless settings.Skip is set.
func Batch(ctx context.Context, docs Documents, q doc.Query, settings doc.Datev) ([]byte, error) {
	b, err := buildBatch(ctx, docs, q, settings)
	if err != nil {
		return nil, err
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
func Preview(ctx context.Context, docs Documents, q doc.Query, settings doc.Datev) (bookings int, skipped []Skipped, err error) {
	b, err := buildBatch(ctx, docs, q, settings)
	if err != nil {
		return 0, nil, err
	}
	return b.rows, b.skipped, nil
}

// buildBatch books all invoices that match q and collects those that cannot be booked.
func buildBatch(ctx context.Context, docs Documents, q doc.Query, settings doc.Datev) (*batch, error) {
	b := &batch{set: settings}
	if err := b.prepare(&q); err != nil {
		return nil, err
	}
	for after, more := doc.ID(""), true; more; more = after != "" {
		if ctx.Err() != nil {
			return nil, context.Cause(ctx)
		}
		found, last, err := docs.Select(ctx, q, after, pageSize)
		if err != nil {
			return nil, err
		}
		for _, r := range found {
			rows, skipped := b.bookingsFor(r)
			if skipped != nil {
				b.skipped = append(b.skipped, *skipped)
			}
			if b.rows += len(rows); b.rows > maxBookings {
				return nil, doc.Errorf(doc.TooLarge, "a batch holds at most %d bookings: choose a shorter period with issued_from and issued_to", maxBookings)
			}
			for _, row := range rows {
				b.writeBooking(row)
			}
		}
		after = last
	}
	return b, nil
}

// Reason is the reason why an invoice cannot be booked.
type Reason string

// The reasons.
const (
	SuspectedDuplicate Reason = "doubled"  // undecided duplicate
	NoAccount          Reason = "account"  // no vendor account
	NoExpense          Reason = "expense"  // no expense account
	NoAmount           Reason = "amount"   // no gross amount
	NoRate             Reason = "currency" // not in euros
)

// Skipped is an invoice that cannot be booked, with the reason.
type Skipped struct {
	Document      doc.ID
	Why           Reason
	Vendor, TaxID string
	Currency      string
}

func (l Skipped) String() string {
	switch l.Why {
	case SuspectedDuplicate:
		return "suspected duplicate invoice: review " + string(l.Document)
	case NoAccount:
		return "no account for " + l.Vendor
	case NoExpense:
		return "no expense account for " + l.Vendor
	case NoRate:
		return "no exchange rate for " + l.Currency + " on " + string(l.Document)
	}
	return "no gross amount on " + string(l.Document)
}

// batch is a DATEV file being built, with its settings, row count and skipped invoices.
type batch struct {
	set     doc.Datev
	out     bytes.Buffer
	rows    int
	skipped []Skipped
}

// prepare validates the settings and applies their defaults, restricts q to the invoices of the financial year,
// and writes the file header.
func (b *batch) prepare(q *doc.Query) error {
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
	if err := q.Validate(); err != nil {
		return err
	}
	q.Type = "invoice"
	if q.State == "" {
		q.State = doc.StateDone
	}
	q.IssuedFrom = max(q.IssuedFrom, b.set.Year)
	if end := year.AddDate(1, 0, -1).Format(time.DateOnly); q.IssuedTo == "" || q.IssuedTo > end {
		q.IssuedTo = end
	}
	compact := func(date string) string { return strings.ReplaceAll(date, "-", "") }
	// Use the last requested date as the creation time, so that the same request yields the same file.
	fmt.Fprintf(&b.out, `"EXTF";700;21;"Buchungsstapel";13;%s000000000;;"RE";"";"";%d;%d;%s;%d;%s;%s;"Recto";"";1;0;0;"EUR";;"";;;"";;;"";""`+"\r\n",
		compact(q.IssuedTo), b.set.Consultant, b.set.Client, compact(b.set.Year), b.set.Digits, compact(q.IssuedFrom), compact(q.IssuedTo))
	b.out.WriteString(strings.Join(columnNames(), ";") + "\r\n")
	return nil
}

// booking is one row of a DATEV accounting export. It credits an amount to a vendor account and debits an expense
// account.
type booking struct {
	// cents is the gross amount. It is negative for a credit note.
	cents int64
	// account and expense are the vendor and expense account numbers. key is the DATEV tax key, and day is the
	// invoice date.
	account, expense, key, day string
	// number is the invoice number, vendor the vendor's name, delivered the delivery date and vendID the vendor's
	// tax ID.
	number, vendor, delivered, vendID string
	// due is the due date.
	due      string
	document doc.ID
}

// bookingsFor returns an invoice's bookings, one per tax rate, or the reason why it cannot be booked.
func (b *batch) bookingsFor(r doc.Record) ([]booking, *Skipped) {
	f := r.Result.Facts()
	skip := func(reason Reason) ([]booking, *Skipped) {
		return nil, &Skipped{Document: r.ID, Why: reason, Vendor: f.Vendor, TaxID: f.TaxID, Currency: f.Currency}
	}
	i := slices.IndexFunc(b.set.Vendors, func(v doc.DatevVendor) bool {
		return v.TaxID != "" && strings.EqualFold(v.TaxID, f.TaxID) || v.Name != "" && strings.EqualFold(v.Name, f.Vendor)
	})
	v := doc.DatevVendor{Account: accountFromSupplierNumber(f.Supplier)}
	if i >= 0 {
		v = b.set.Vendors[i]
	}
	gross, ok := doc.Cents(f.Gross)
	switch {
	case r.HasUnresolvedDuplicate():
		return skip(SuspectedDuplicate)
	case v.Account == "":
		return skip(NoAccount)
	case !ok:
		return skip(NoAmount)
	case f.Currency != "" && f.Currency != "EUR":
		return skip(NoRate)
	}
	row := booking{account: v.Account, expense: v.Expense, day: f.Issued, number: f.Number, vendor: f.Vendor, vendID: f.TaxID, due: f.Due, document: r.ID}
	if row.expense == "" {
		row.expense = b.set.Expense
	}
	if row.expense == "" {
		return skip(NoExpense)
	}
	if d := r.Result.Field("delivery_date"); d != nil {
		row.delivered = d.Value
	}
	sign := int64(1)
	if f.Credit && gross > 0 {
		sign = -1
	}
	var out []booking
	var total int64
	for _, part := range totalsByRate(r.Result) {
		row.cents, row.key = sign*part.cents, b.set.Keys[part.rate]
		total += part.cents
		out = append(out, row)
	}
	if total != gross { // the tax table is incomplete
		row.cents, row.key = sign*gross, b.set.Keys[impliedTaxRate(f)]
		out = []booking{row}
	}
	return out, nil
}

// accountFromSupplierNumber returns a supplier's number for use as a DATEV vendor account. In supplier lists from
// DATEV the two are the same. It returns "" unless number consists of 5 to 9 digits.
func accountFromSupplierNumber(number string) string {
	if len(number) < 5 || len(number) > 9 || strings.Trim(number, "0123456789") != "" {
		return ""
	}
	return number
}

// rateTotal is the gross amount of an invoice at one tax rate.
type rateTotal struct {
	rate  string
	cents int64 // including tax
}

// totalsByRate returns the non-zero gross amount of each row in an invoice's tax table.
func totalsByRate(r *doc.Result) []rateTotal {
	var out []rateTotal
	table := r.Field("taxes")
	if table == nil {
		return nil
	}
	for _, row := range table.Rows {
		var p rateTotal
		for _, c := range row {
			switch c.Name {
			case "rate":
				p.rate = strings.TrimSuffix(strings.TrimRight(c.Value, "0"), ".")
				if !strings.Contains(c.Value, ".") {
					p.rate = c.Value
				}
			case "basis", "amount":
				n, _ := doc.Cents(c.Value)
				p.cents += n
			}
		}
		if p.cents != 0 {
			out = append(out, p)
		}
	}
	return out
}

// impliedTaxRate derives an invoice's tax rate from its net and tax amounts, as a whole percentage such as "19".
// It returns "" if no whole percentage reproduces the tax within two cents.
func impliedTaxRate(f doc.Facts) string {
	net, ok := doc.Cents(f.Net)
	tax, ok2 := doc.Cents(f.Tax)
	if !ok || !ok2 || net == 0 {
		return ""
	}
	rate := (tax*100 + net/2) / net
	if d := net*rate/100 - tax; d < -2 || d > 2 {
		return ""
	}
	return strconv.FormatInt(rate, 10)
}
