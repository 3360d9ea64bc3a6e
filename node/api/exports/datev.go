package exports

import (
	"bytes"
	"context"
	"io"
	"slices"
	"strconv"
	"time"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/export/datev"
	"github.com/recto-edge/recto/ui"
)

// DatevPages serves the pages on which bookkeepers configure and download DATEV booking batches.
type DatevPages struct {
	Settings  datev.Settings
	Documents interface {
		datev.Documents
		Get(ctx context.Context, id doc.ID) (doc.Record, error)
	}
}

// Routes returns the routes of the DATEV pages.
func (b DatevPages) Routes() []api.Route {
	month := []api.Query{{Name: "month", About: "Month of the invoices (YYYY-MM). Default: the previous month."}}
	return []api.Route{
		{Method: "GET", Path: "/datev", Perm: auth.Read, Of: doc.TypeBooked, Page: true, Long: true, Summary: "bookings of a month for DATEV, and what is missing", Query: month, Handle: b.monthPage},
		{Method: "POST", Path: "/datev", Perm: auth.Review, Of: doc.TypeBooked, Page: true, Action: "datev.set", Summary: "set whose bookings these are", Handle: b.saveSettings},
		{Method: "POST", Path: "/datev/vendors", Perm: auth.Review, Of: doc.TypeBooked, Page: true, Action: "datev.vendors", Summary: "give suppliers their accounts", Handle: b.saveSupplierAccounts},
		{Method: "GET", Path: "/datev/file", Perm: auth.Read, Of: doc.TypeBooked, Sees: "document.export", Page: true, Long: true, Summary: "the file for DATEV", Query: month, Handle: b.downloadBatch},
	}
}

const monthLayout = "2006-01"

// monthSelection returns the requested month (by default the previous one), the query for its invoices, and the
// DATEV settings for its fiscal year.
func (b DatevPages) monthSelection(r *api.Request) (month time.Time, q doc.Query, set doc.Datev, err error) {
	now := time.Now()
	month = time.Date(now.Year(), now.Month()-1, 1, 0, 0, 0, 0, time.UTC)
	if said := r.Query("month"); said != "" {
		if month, err = time.Parse(monthLayout, said); err != nil {
			return month, q, set, doc.Errorf(doc.Invalid, "%q is not a valid month: use the format 2026-11", said)
		}
	}
	q.IssuedFrom, q.IssuedTo = month.Format(time.DateOnly), month.AddDate(0, 1, -1).Format(time.DateOnly)
	set, err = b.Settings.Load()
	return month, q, datev.ForFinancialYear(set, month), err
}

// monthPage renders a month's bookings, the suppliers that lack an account, and the invoices that cannot be
// booked.
func (b DatevPages) monthPage(r *api.Request) error {
	month, q, set, err := b.monthSelection(r)
	if err != nil {
		return err
	}
	v := ui.Datev{Frame: r.Frame("documents"), Month: month.Format(monthLayout), Set: set.Consultant > 0, Year: set.Year, Expense: set.Expense, Keys: set.Keys == nil}
	if !v.Set {
		v.Year = month.Format("2006") + "-01-01"
		return r.Render(ui.PageDatev, v)
	}
	v.Consultant, v.Client = strconv.Itoa(set.Consultant), strconv.Itoa(set.Client)
	bookings, left, err := datev.Preview(r.Context(), b.Documents, q, set)
	if err != nil {
		return err
	}
	v.Bookings = bookings
	for _, l := range left {
		if l.Why == datev.NoAccount && l.Vendor != "" {
			if i := slices.IndexFunc(v.Vendors, func(x ui.DatevVendor) bool { return x.Name == l.Vendor && x.TaxID == l.TaxID }); i >= 0 {
				v.Vendors[i].Invoices++
			} else {
				v.Vendors = append(v.Vendors, ui.DatevVendor{Name: l.Vendor, TaxID: l.TaxID, Invoices: 1})
			}
			continue
		}
		name := string(l.Document)
		if rec, err := b.Documents.Get(r.Context(), l.Document); err == nil && rec.Name != "" {
			name = rec.Name
		}
		v.Left = append(v.Left, ui.DatevLeft{ID: string(l.Document), Name: name, Why: string(l.Why)})
	}
	return r.Render(ui.PageDatev, v)
}

// saveSettings stores the form's consultant and client numbers, fiscal year, default expense account and tax key
// option.
func (b DatevPages) saveSettings(r *api.Request) error {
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
	err = b.Settings.Change(r.Context(), func(set *doc.Datev) {
		set.Consultant, set.Client, set.Year, set.Expense = number("consultant"), number("client"), form.Get("year"), form.Get("expense")
		if set.Keys = nil; form.Get("keys") == "" {
			set.Keys = map[string]string{}
		}
	})
	if err != nil {
		return err
	}
	return r.Redirect("/datev")
}

// saveSupplierAccounts stores the creditor and expense accounts that the form assigns to suppliers.
func (b DatevPages) saveSupplierAccounts(r *api.Request) error {
	form, err := r.Form()
	if err != nil {
		return err
	}
	names, ids, accounts, expenses := form["name"], form["tax_id"], form["account"], form["expense"]
	if len(ids) != len(names) || len(accounts) != len(names) || len(expenses) != len(names) {
		return doc.Errorf(doc.Invalid, "each supplier needs its name, tax number and accounts, which may be empty")
	}
	err = b.Settings.Change(r.Context(), func(set *doc.Datev) {
		for i, account := range accounts {
			if account != "" {
				datev.SetVendor(set, doc.DatevVendor{Name: names[i], TaxID: ids[i], Account: account, Expense: expenses[i]})
			}
		}
	})
	if err != nil {
		return err
	}
	month := ""
	if m, err := time.Parse(monthLayout, form.Get("month")); err == nil {
		month = "?month=" + m.Format(monthLayout)
	}
	return r.Redirect("/datev" + month)
}

// downloadBatch sends the month's DATEV batch file. It skips invoices that cannot be booked, which the page has
// already listed.
func (b DatevPages) downloadBatch(r *api.Request) error {
	month, q, set, err := b.monthSelection(r)
	if err != nil {
		return err
	}
	set.Skip = true
	raw, err := datev.Batch(r.Context(), b.Documents, q, set)
	if err != nil {
		return err
	}
	return r.Stream("text/csv; charset=windows-1252", "EXTF_Buchungsstapel_"+month.Format(monthLayout)+".csv", func(_ context.Context, w io.Writer) error {
		_, err := io.Copy(w, bytes.NewReader(raw))
		return err
	})
}
