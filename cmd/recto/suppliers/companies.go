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

// runCompanies implements "recto companies": it shows, sets and removes the organisation's own companies.
func runCompanies(ctx context.Context, s cli.Session, args []string) error {
	var vat, numbers, accounts, otherNames, country, currency string
	var asJSON bool
	c, rest, err := s.Connect(args, 0, 2, func(fs *flag.FlagSet) {
		fs.StringVar(&vat, "vat", "", "set: comma-separated VAT numbers")
		fs.StringVar(&numbers, "number", "", "set: comma-separated company and tax numbers")
		fs.StringVar(&accounts, "account", "", "set: comma-separated bank accounts of the company")
		fs.StringVar(&otherNames, "also", "", "set: comma-separated other names of the company")
		fs.StringVar(&country, "country", "", "set: country code, such as DE")
		fs.StringVar(&currency, "currency", "", "set: currency of invoices that state none, such as EUR")
		fs.BoolVar(&asJSON, "json", false, "print the result as JSON")
	})
	if err != nil {
		return err
	}
	defer c.Close()
	companies, err := c.Companies(ctx)
	if err != nil {
		return err
	}
	switch {
	case len(rest) == 0, rest[0] == "ls":
		return printCompanies(s, companies, asJSON)
	case len(rest) == 2 && rest[0] == "set":
		i := slices.IndexFunc(companies, func(company doc.Company) bool { return strings.EqualFold(company.Name, rest[1]) })
		if i < 0 {
			i, companies = len(companies), append(companies, doc.Company{Name: rest[1]})
		}
		for _, property := range []struct {
			value string
			to    *[]string
		}{{vat, &companies[i].VAT}, {numbers, &companies[i].Numbers}, {accounts, &companies[i].Accounts}, {otherNames, &companies[i].Also}} {
			if property.value != "" {
				*property.to = strings.Split(property.value, ",")
			}
		}
		if country != "" {
			companies[i].Country = country
		}
		if currency != "" {
			companies[i].Currency = currency
		}
		return saveCompanies(ctx, s, c, companies, asJSON)
	case len(rest) == 2 && rest[0] == "rm":
		remaining := slices.DeleteFunc(slices.Clone(companies), func(company doc.Company) bool { return strings.EqualFold(company.Name, rest[1]) })
		if len(remaining) == len(companies) {
			return doc.Errorf(doc.NotFound, "there is no company named %s: run recto companies to list them", rest[1])
		}
		return saveCompanies(ctx, s, c, remaining, asJSON)
	}
	return s.UnknownSubcommand()
}

// saveCompanies replaces the organisation's own companies and prints the result.
func saveCompanies(ctx context.Context, s cli.Session, c *client.Client, companies []doc.Company, asJSON bool) error {
	saved, err := c.SetCompanies(ctx, companies)
	if err != nil {
		return err
	}
	return printCompanies(s, saved, asJSON)
}

// printCompanies prints the organisation's own companies as text or JSON.
func printCompanies(s cli.Session, companies []doc.Company, asJSON bool) error {
	if asJSON {
		return cli.PrintJSON(s.Out, companies)
	}
	if len(companies) == 0 {
		_, err := fmt.Fprintln(s.Out, "No company is set. Add yours with: recto companies set \"NAME\" --vat DE999900016 --country DE --currency EUR")
		return err
	}
	for _, company := range companies {
		terminal.Fprintf(s.Out, "%s\n", company.Name)
		for _, property := range [][2]string{
			{"VAT", strings.Join(company.VAT, ", ")}, {"numbers", strings.Join(company.Numbers, ", ")},
			{"accounts", strings.Join(company.Accounts, ", ")}, {"also called", strings.Join(company.Also, ", ")},
			{"country", company.Country}, {"currency", company.Currency},
		} {
			if property[1] != "" {
				terminal.Fprintf(s.Out, "  %-12s %s\n", property[0], property[1])
			}
		}
	}
	return nil
}
