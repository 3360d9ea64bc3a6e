package exports

import (
	"bytes"
	"context"
	"io"
	"slices"
	"strconv"
	"time"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/forms"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/listing"
	"github.com/recto-edge/recto/node/export"
	"github.com/recto-edge/recto/node/export/datev"
	"github.com/recto-edge/recto/ui"
)

// DatevPages serves the pages on which bookkeepers configure and download DATEV booking batches.
type DatevPages struct {
	Settings  datev.Settings
	Payments  doc.PaymentPolicy
	Exports   Exports
	Documents interface {
		export.Documents
		Get(ctx context.Context, id doc.ID) (doc.Record, error)
	}
}

// Routes returns the routes of the DATEV pages.
func (h DatevPages) Routes() []api.Route {
	month := []api.Query{{Name: "month", About: "Month of the invoices (YYYY-MM). Default: the previous month."}}
	return []api.Route{
		{Method: "GET", Path: "/datev", Perm: auth.Read, Of: doc.TypeBooked, Page: true, Long: true, Summary: "Preview a month's DATEV bookings", Query: month, Handle: h.monthPage},
		{Method: "POST", Path: "/datev", Perm: auth.Review, Of: doc.TypeBooked, Page: true, Action: "datev.set", Summary: "Save the DATEV settings", Handle: h.saveSettings},
		{Method: "POST", Path: "/datev/vendors", Perm: auth.Review, Of: doc.TypeBooked, Page: true, Action: "datev.vendors", Summary: "Set the suppliers' DATEV accounts", Handle: h.saveSupplierAccounts},
		{Method: "GET", Path: "/datev/file", Perm: auth.Read, Of: doc.TypeBooked, Sees: "document.export", Page: true, Long: true, Summary: "Download the DATEV file", Query: append(month, allParameter()), Handle: h.downloadBatch},
	}
}

const monthLayout = "2006-01"

// monthSelection returns the requested month (by default the previous one), the query for its invoices, and the
// DATEV settings for its fiscal year. It returns Conflict if the organisation pays nothing.
func (h DatevPages) monthSelection(r *api.Request) (month time.Time, q doc.Query, settings doc.Datev, err error) {
	if err := h.Payments.CheckPays(); err != nil {
		return month, q, settings, err
	}
	now := time.Now()
	month = time.Date(now.Year(), now.Month()-1, 1, 0, 0, 0, 0, time.UTC)
	if monthText := r.Query("month"); monthText != "" {
		if month, err = time.Parse(monthLayout, monthText); err != nil {
			return month, q, settings, doc.Errorf(doc.Invalid, "%q is not a valid month: use the format 2026-11", monthText)
		}
	}
	q.IssuedFrom, q.IssuedTo = month.Format(time.DateOnly), month.AddDate(0, 1, -1).Format(time.DateOnly)
	settings, err = h.Settings.Load()
	return month, q, datev.ForFinancialYear(settings, month), err
}

// monthPage renders a month's bookings, the suppliers that lack an account, and the invoices that cannot be
// booked.
func (h DatevPages) monthPage(r *api.Request) error {
	month, q, set, err := h.monthSelection(r)
	if err != nil {
		return err
	}
	view := ui.Datev{Frame: r.Frame("documents"), Month: month.Format(monthLayout), Set: set.Consultant > 0, Year: set.Year, Company: set.Company, Expense: set.Expense, Keys: set.Keys == nil}
	view.From, view.To = q.IssuedFrom, q.IssuedTo
	if !view.Set {
		view.Year = month.Format("2006") + "-01-01"
		return r.Render(ui.PageDatev, view)
	}
	view.Consultant, view.Client = strconv.Itoa(set.Consultant), strconv.Itoa(set.Client)
	bookings, unbookable, err := datev.Preview(r.Context(), h.Documents, q, set)
	if err != nil {
		return err
	}
	view.Bookings = bookings
	if view.Vendors, err = h.suppliersWithoutAccount(r.Context(), set); err != nil {
		return err
	}
	for _, l := range unbookable {
		if l.Why == datev.NoAccount && l.Vendor != "" {
			continue
		}
		name, duplicate := string(l.Document), false
		if rec, err := h.Documents.Get(r.Context(), l.Document); err == nil && rec.Name != "" {
			name, duplicate = rec.Name, listing.StatusOf(rec) == listing.Duplicate
		}
		view.Left = append(view.Left, ui.DatevSkipped{ID: string(l.Document), Name: name, Why: omissionKey(string(l.Why), duplicate)})
	}
	return r.Render(ui.PageDatev, view)
}

// suppliersWithoutAccount returns the suppliers that lack an account, from all invoices of the financial year in set.
// An export batch covers that year, so the list must not depend on the month that the page shows.
func (h DatevPages) suppliersWithoutAccount(ctx context.Context, set doc.Datev) ([]ui.DatevVendor, error) {
	_, unbookable, err := datev.Preview(ctx, h.Documents, doc.Query{}, set)
	var out []ui.DatevVendor
	for _, l := range unbookable {
		if l.Why != datev.NoAccount || l.Vendor == "" {
			continue
		}
		if i := slices.IndexFunc(out, func(x ui.DatevVendor) bool { return x.Name == l.Vendor && x.TaxID == l.TaxID }); i >= 0 {
			out[i].Invoices++
		} else {
			out = append(out, ui.DatevVendor{Name: l.Vendor, TaxID: l.TaxID, Invoices: 1})
		}
	}
	return out, err
}

// saveSettings stores the form's consultant and client numbers, company, fiscal year, default expense account and
// tax key option.
func (h DatevPages) saveSettings(r *api.Request) error {
	form, err := r.Form()
	if err != nil {
		return err
	}
	number := func(name string) int {
		n, err := strconv.Atoi(form.Get(name))
		if err != nil {
			return 0 // validation rejects this
		}
		return n
	}
	err = h.Settings.Change(r.Context(), func(set *doc.Datev) {
		set.Consultant, set.Client, set.Year, set.Expense = number("consultant"), number("client"), form.Get("year"), form.Get("expense")
		set.Company = form.Get("company")
		if set.Keys = nil; form.Get("keys") == "" {
			set.Keys = map[string]string{}
		}
	})
	return forms.Redirect(r, "/datev", err)
}

// saveSupplierAccounts stores the creditor and expense accounts that the form assigns to suppliers.
func (h DatevPages) saveSupplierAccounts(r *api.Request) error {
	form, err := r.Form()
	if err != nil {
		return err
	}
	names, ids, accounts, expenses := form["name"], form["tax_id"], form["account"], form["expense"]
	if len(ids) != len(names) || len(accounts) != len(names) || len(expenses) != len(names) {
		return doc.Errorf(doc.Invalid, "each supplier needs its name, tax number and accounts, which may be empty")
	}
	err = h.Settings.Change(r.Context(), func(set *doc.Datev) {
		for i, account := range accounts {
			if account != "" {
				datev.SetVendor(set, h.Settings.CleanVendor(doc.DatevVendor{Name: names[i], TaxID: ids[i], Account: account, Expense: expenses[i]}))
			}
		}
	})
	month := ""
	if m, err := time.Parse(monthLayout, form.Get("month")); err == nil {
		month = "?month=" + m.Format(monthLayout)
	}
	return forms.Redirect(r, "/datev"+month, err)
}

// downloadBatch sends the month's DATEV batch file. It skips invoices that cannot be booked, which the page has
// already listed.
func (h DatevPages) downloadBatch(r *api.Request) error {
	month, q, set, err := h.monthSelection(r)
	if err != nil {
		return err
	}
	set.Skip = true
	raw, err := h.Exports.Datev(r.Context(), q, set, r.QueryBool("all"))
	if err != nil {
		return err
	}
	noteExported(r)
	return r.Stream("text/csv; charset=windows-1252", "EXTF_Buchungsstapel_"+month.Format(monthLayout)+".csv", func(_ context.Context, w io.Writer) error {
		_, err := io.Copy(w, bytes.NewReader(raw))
		return err
	})
}
