package suppliers

import (
	"context"
	"flag"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// supplierFlags holds the flags that set a supplier's properties. Omitted flags leave the property unchanged.
type supplierFlags struct {
	name, number, vat, accounts, phones, also, domains, country, currency string
	days                                                                  int
	blocked                                                               *bool
}

// register defines the flags on fs.
func (f *supplierFlags) register(fs *flag.FlagSet) {
	for _, x := range []struct {
		to          *string
		name, about string
	}{
		{&f.name, "name", "set: name"}, {&f.number, "number", "add, set: number in your accounting program"},
		{&f.vat, "vat", "add, set: VAT numbers, separated by commas"}, {&f.accounts, "account", "add, set: bank accounts that you have checked, separated by commas"},
		{&f.phones, "phone", "add, set: telephone numbers, separated by commas; the first is shown when an account changes"},
		{&f.also, "also", "add, set: other names, separated by commas"}, {&f.domains, "domain", "add, set: web and mail domains, separated by commas"},
		{&f.country, "country", "add, set: country, such as DE"}, {&f.currency, "currency", "add, set: currency of invoices that name none, such as EUR"},
	} {
		fs.StringVar(x.to, x.name, "", x.about)
	}
	fs.IntVar(&f.days, "days", 0, "add, set: days to pay")
	fs.BoolFunc("blocked", "add, set: hold the supplier's invoices for review; --blocked=false lifts the block", func(text string) error {
		blocked, err := strconv.ParseBool(text)
		f.blocked = &blocked
		return err
	})
}

// applyTo copies the flags that were set to supplier x.
func (f supplierFlags) applyTo(x *doc.SupplierDetail) {
	for _, v := range []struct {
		typed string
		to    *string
	}{{f.name, &x.Name}, {f.number, &x.Number}, {f.country, &x.Country}, {f.currency, &x.Currency}} {
		if v.typed != "" {
			*v.to = v.typed
		}
	}
	for _, v := range []struct {
		typed string
		to    *[]string
	}{{f.vat, &x.VAT}, {f.phones, &x.Phones}, {f.also, &x.Also}, {f.domains, &x.Domains}} {
		if v.typed != "" {
			*v.to = strings.Split(v.typed, ",")
		}
	}
	if f.days != 0 {
		x.DaysToPay = f.days
	}
	if f.blocked != nil {
		x.Blocked = f.blocked
	}
	if f.accounts == "" {
		return
	}
	x.Accounts = nil
	for a := range strings.SplitSeq(f.accounts, ",") {
		x.Accounts = append(x.Accounts, doc.SupplierAccount{Number: a, From: "person", Trusted: true})
	}
}

// changeSupplier applies the flags in typed to supplier x, saves it and prints the result.
func changeSupplier(ctx context.Context, s cli.Session, c *client.Client, x doc.SupplierDetail, typed supplierFlags, asJSON bool) error {
	typed.applyTo(&x)
	now, err := c.SetSupplier(ctx, x)
	if err != nil {
		return err
	}
	return printSupplier(s, now, asJSON)
}

// findSupplier returns the supplier that who identifies by ID, number, VAT number, account or name. It fails if no
// supplier or several match.
func findSupplier(ctx context.Context, c *client.Client, who string) (doc.SupplierDetail, error) {
	x, err := c.Supplier(ctx, who)
	if doc.CodeOf(err) != doc.NotFound {
		return x, err
	}
	page, err := c.Suppliers(ctx, who, "")
	if err != nil {
		return x, err
	}
	found := page.Suppliers
	if i := slices.IndexFunc(found, func(l doc.SupplierLine) bool { return l.Number == who || strings.EqualFold(l.Name, who) }); i >= 0 {
		found = found[i : i+1]
	}
	switch {
	case len(found) == 0:
		return x, doc.Errorf(doc.NotFound, "there is no supplier %s: see recto suppliers ls", who)
	case len(found) > 1:
		return x, doc.Errorf(doc.Invalid, "%d suppliers match %q: use the number or ID of the one that is meant", page.Matched, who)
	}
	return c.Supplier(ctx, found[0].ID)
}

func printSupplier(s cli.Session, x doc.SupplierDetail, asJSON bool) error {
	if asJSON {
		return cli.PrintJSON(s.Out, x)
	}
	days, blocked := "", ""
	if x.Blocked != nil && *x.Blocked {
		blocked = "yes"
	}
	if x.DaysToPay > 0 {
		days = strconv.Itoa(x.DaysToPay)
	}
	var accounts []string
	for _, a := range x.Accounts {
		switch {
		case a.Former && !a.Confirmed:
			a.Number += " (expired)"
		case a.ValidUntil != "" && !a.Confirmed:
			a.Number += " (valid until " + a.ValidUntil + ")"
		case !a.Trusted:
			a.Number += " (not confirmed)"
		}
		accounts = append(accounts, a.Number)
	}
	terminal.Fprintf(s.Out, "%s\n", x.Name)
	for _, f := range [][2]string{
		{"ID", x.ID}, {"number", x.Number}, {"VAT", strings.Join(x.VAT, ", ")}, {"accounts", strings.Join(accounts, ", ")}, {"phone", strings.Join(x.Phones, ", ")},
		{"also called", strings.Join(x.Also, ", ")}, {"address", strings.Join(slices.DeleteFunc([]string{x.Street, strings.TrimSpace(x.Postcode + " " + x.Town), x.Country}, func(p string) bool { return p == "" }), ", ")},
		{"domains", strings.Join(x.Domains, ", ")}, {"currency", x.Currency}, {"days to pay", days}, {"blocked", blocked},
	} {
		if f[1] != "" {
			terminal.Fprintf(s.Out, "  %-12s %s\n", f[0], f[1])
		}
	}
	return nil
}
