// Package suppliers implements the commands that manage suppliers and the organisation's own companies.
package suppliers

import "github.com/recto-edge/recto/cmd/recto/cli"

// Companies is the command "recto companies".
var Companies = cli.Command{
	Name:    "companies",
	Args:    "[SUBCOMMAND]",
	Summary: "list or change the companies of your own organisation",
	Subcommands: []cli.Subcommand{
		{Usage: "ls", Summary: "list the companies (default)"},
		{Usage: "set NAME", Summary: "add a company, or change the properties that the flags name"},
		{Usage: "rm NAME", Summary: "remove a company"},
	},
	Run: runCompanies,
}

// Suppliers is the command "recto suppliers".
var Suppliers = cli.Command{
	Name:    "suppliers",
	Args:    "[SUBCOMMAND]",
	Summary: "list, change or import suppliers",
	Subcommands: []cli.Subcommand{
		{Usage: "ls [TEXT]", Summary: "list all suppliers, or those that match TEXT (default)"},
		{Usage: "show SUPPLIER", Summary: "show a supplier, given by ID, number, VAT number, bank account or name"},
		{Usage: "add NAME", Summary: "add a supplier"},
		{Usage: "set SUPPLIER", Summary: "change the properties that the flags name"},
		{Usage: "rm SUPPLIER", Summary: "delete a supplier and keep its documents"},
		{Usage: "import FILE", Summary: "preview and import a supplier list (CSV, Excel or .ods)"},
		{Usage: "lists", Summary: "list the imported supplier lists"},
		{Usage: "use LIST", Summary: "switch to an imported list, given by the start of its digest"},
		{Usage: "conflicts", Summary: "list finished invoices that contradict the supplier list"},
		{Usage: "fraud-marks", Summary: "list the erased documents whose accounts are still refused as fraud"},
		{Usage: "unmark DOCUMENT", Summary: "remove the fraud mark of an erased document"},
		{Usage: "payments [on|off]", Summary: "show or set whether you pay invoices from Recto's results"},
	},
	Run: runSuppliers,
}
