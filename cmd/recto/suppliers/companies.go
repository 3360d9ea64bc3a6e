package suppliers

import (
	"context"
	"flag"
	"fmt"
	"slices"
	"strings"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// runSite implements "recto site": it shows, sets and removes the organisation's own companies.
func runSite(ctx context.Context, s cli.Session, args []string) error {
	var vat, accounts, also, country, currency string
	var asJSON bool
	c, rest, err := s.Connect(args, 0, 2, func(fs *flag.FlagSet) {
		fs.StringVar(&vat, "vat", "", "set: VAT numbers, separated by commas")
		fs.StringVar(&accounts, "account", "", "set: your bank accounts, separated by commas")
		fs.StringVar(&also, "also", "", "set: other names of the company, separated by commas")
		fs.StringVar(&country, "country", "", "set: country, such as DE")
		fs.StringVar(&currency, "currency", "", "set: currency of invoices that name none, such as EUR")
		fs.BoolVar(&asJSON, "json", false, "print JSON")
	})
	if err != nil {
		return err
	}
	defer c.Close()
	all, err := c.Site(ctx)
	if err != nil {
		return err
	}
	switch {
	case len(rest) == 0:
		return printCompanies(s, all, asJSON)
	case len(rest) == 2 && rest[0] == "set":
		i := slices.IndexFunc(all, func(x doc.Company) bool { return strings.EqualFold(x.Name, rest[1]) })
		if i < 0 {
			i, all = len(all), append(all, doc.Company{Name: rest[1]})
		}
		for _, f := range []struct {
			typed string
			to    *[]string
		}{{vat, &all[i].VAT}, {accounts, &all[i].Accounts}, {also, &all[i].Also}} {
			if f.typed != "" {
				*f.to = strings.Split(f.typed, ",")
			}
		}
		if country != "" {
			all[i].Country = country
		}
		if currency != "" {
			all[i].Currency = currency
		}
		return saveCompanies(ctx, s, c, all, asJSON)
	case len(rest) == 2 && rest[0] == "rm":
		left := slices.DeleteFunc(slices.Clone(all), func(x doc.Company) bool { return strings.EqualFold(x.Name, rest[1]) })
		if len(left) == len(all) {
			return doc.Errorf(doc.NotFound, "no company of yours is called %s", rest[1])
		}
		return saveCompanies(ctx, s, c, left, asJSON)
	}
	fmt.Fprintln(s.Err, "recto site: use set NAME or rm NAME, or nothing to show the companies")
	return cli.ErrUsage
}

// saveCompanies replaces the organisation's own companies and prints the result.
func saveCompanies(ctx context.Context, s cli.Session, c *client.Client, all []doc.Company, asJSON bool) error {
	now, err := c.SetSite(ctx, all)
	if err != nil {
		return err
	}
	return printCompanies(s, now, asJSON)
}

// printCompanies prints the organisation's own companies as text or JSON.
func printCompanies(s cli.Session, all []doc.Company, asJSON bool) error {
	if asJSON {
		return cli.PrintJSON(s.Out, all)
	}
	if len(all) == 0 {
		_, err := fmt.Fprintln(s.Out, "Recto does not know your company yet: recto site set \"NAME\" --vat DE999900016 --country DE --currency EUR")
		return err
	}
	for _, x := range all {
		terminal.Fprintf(s.Out, "%s\n", x.Name)
		for _, f := range [][2]string{{"VAT", strings.Join(x.VAT, ", ")}, {"accounts", strings.Join(x.Accounts, ", ")}, {"also called", strings.Join(x.Also, ", ")}, {"country", x.Country}, {"currency", x.Currency}} {
			if f[1] != "" {
				terminal.Fprintf(s.Out, "  %-12s %s\n", f[0], f[1])
			}
		}
	}
	return nil
}
