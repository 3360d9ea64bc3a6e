// Package suppliers implements the commands that manage suppliers and the organisation's own companies.
package suppliers

import "github.com/recto-edge/recto/cmd/recto/cli"

// Companies is "recto site".
var Companies = cli.Command{Name: "site", Args: "[set NAME | rm NAME]", Summary: "show or set your own companies", Run: runSite}

// Suppliers is "recto suppliers".
var Suppliers = cli.Command{Name: "suppliers", Args: "[ls [TEXT] | show WHO | add NAME | set WHO | forget WHO | import FILE | lists | use LIST | conflicts]", Summary: "list, change or import suppliers", Run: runSuppliers}
