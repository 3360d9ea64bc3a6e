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

// Bookings makes files for DATEV from what bookkeepers said in the browser.
type Bookings struct {
	Settings  datev.Settings
	Documents interface {
		datev.Documents
		Get(ctx context.Context, id doc.ID) (doc.Record, error)
	}
}

// Routes gives the pages.
func (b Bookings) Routes() []api.Route {
	month := []api.Query{{Name: "month", About: "of the invoices: 2026-11; left out: the last one"}}
	return []api.Route{
		{Method: "GET", Path: "/datev", Perm: auth.Read, Of: doc.TypeBooked, Page: true, Long: true, Summary: "bookings of a month for DATEV, and what is missing", Query: month, Handle: b.page},
		{Method: "POST", Path: "/datev", Perm: auth.Review, Of: doc.TypeBooked, Page: true, Action: "datev.set", Summary: "set whose bookings these are", Handle: b.set},
		{Method: "POST", Path: "/datev/vendors", Perm: auth.Review, Of: doc.TypeBooked, Page: true, Action: "datev.vendors", Summary: "give suppliers their accounts", Handle: b.vendors},
		{Method: "GET", Path: "/datev/file", Perm: auth.Read, Of: doc.TypeBooked, Sees: "document.export", Page: true, Long: true, Summary: "the file for DATEV", Query: month, Handle: b.file},
	}
}

const monthForm = "2006-01"

// asked gives the invoices of the month that is asked for, and the settings of its year.
func (b Bookings) asked(r *api.Request) (month time.Time, q doc.Query, set doc.Datev, err error) {
	now := time.Now()
	month = time.Date(now.Year(), now.Month()-1, 1, 0, 0, 0, 0, time.UTC)
	if said := r.Query("month"); said != "" {
		if month, err = time.Parse(monthForm, said); err != nil {
			return month, q, set, doc.Errorf(doc.Invalid, "%q is no month: write it as 2026-11", said)
		}
	}
	q.IssuedFrom, q.IssuedTo = month.Format(time.DateOnly), month.AddDate(0, 1, -1).Format(time.DateOnly)
	set, err = b.Settings.Load()
	return month, q, datev.In(set, month), err
}

func (b Bookings) page(r *api.Request) error {
	month, q, set, err := b.asked(r)
	if err != nil {
		return err
	}
	v := ui.Datev{Frame: r.Frame("documents"), Month: month.Format(monthForm), Set: set.Consultant > 0, Year: set.Year, Expense: set.Expense, Keys: set.Keys == nil}
	if !v.Set {
		v.Year = month.Format("2006") + "-01-01"
		return r.Render(ui.PageDatev, v)
	}
	v.Consultant, v.Client = strconv.Itoa(set.Consultant), strconv.Itoa(set.Client)
	bookings, left, err := datev.Look(r.Context(), b.Documents, q, set)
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

func (b Bookings) set(r *api.Request) error {
	form, err := r.Form()
	if err != nil {
		return err
	}
	number := func(name string) int {
		n, err := strconv.Atoi(form.Get(name))
		if err != nil {
			return 0 // which is refused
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

func (b Bookings) vendors(r *api.Request) error {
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
				datev.Give(set, doc.DatevVendor{Name: names[i], TaxID: ids[i], Account: account, Expense: expenses[i]})
			}
		}
	})
	if err != nil {
		return err
	}
	month := ""
	if m, err := time.Parse(monthForm, form.Get("month")); err == nil {
		month = "?month=" + m.Format(monthForm)
	}
	return r.Redirect("/datev" + month)
}

// file gives what can be booked: the page has named the rest.
func (b Bookings) file(r *api.Request) error {
	month, q, set, err := b.asked(r)
	if err != nil {
		return err
	}
	set.Skip = true
	raw, err := datev.Batch(r.Context(), b.Documents, q, set)
	if err != nil {
		return err
	}
	return r.Stream("text/csv; charset=windows-1252", "EXTF_Buchungsstapel_"+month.Format(monthForm)+".csv", func(_ context.Context, w io.Writer) error {
		_, err := io.Copy(w, bytes.NewReader(raw))
		return err
	})
}
