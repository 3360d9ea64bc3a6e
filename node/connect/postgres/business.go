package postgres

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// businessColumns holds a document's key business values, such as supplier, dates and totals, for its row in the
// PostgreSQL headers table. All document types have these columns. A nil pointer is written as NULL.
type businessColumns struct {
	vendor, taxID, number, issued, due, currency, net, tax, gross *string
	// credit is true for a credit note.
	credit bool
}

// businessColumnsOf converts the facts of r, such as supplier, dates and totals, to column values.
func businessColumnsOf(r *doc.Result) businessColumns {
	f := publicFacts(r)
	return businessColumns{
		vendor: sqlTextOrNull(f.Vendor), taxID: sqlTextOrNull(f.TaxID), number: sqlTextOrNull(f.Number), issued: sqlDate(f.Issued), due: sqlDate(f.Due), currency: sqlTextOrNull(f.Currency),
		net: sqlNumeric(f.Net), tax: sqlNumeric(f.Tax), gross: sqlNumeric(f.Gross), credit: f.Credit,
	}
}

// publicFacts returns the facts of r that every reader of the database may see. They describe a trade with a supplier.
// The party and the number of any other document, such as a contract or a statement, may identify a person.
func publicFacts(r *doc.Result) doc.Facts {
	f := r.Facts()
	if f.Vendor = r.SellerName(); f.Vendor != "" {
		return f
	}
	if !doc.IsDecimal(f.Gross) {
		return doc.Facts{}
	}
	if !slices.Contains(doc.FactFields("number"), r.FactField("number")) {
		f.Number = ""
	}
	return f
}

// firstCellValue returns the value of one cell in row, a row of an extracted table. names lists the column names
// to try. It returns the first non-empty value found, or "" if there is none.
func firstCellValue(row []doc.Field, names ...string) string {
	for _, n := range names {
		for _, f := range row {
			if f.Name == n && f.Value != "" {
				return f.Value
			}
		}
	}
	return ""
}
