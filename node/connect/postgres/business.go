package postgres

import "github.com/recto-edge/recto/node/doc"

// businessColumns holds the header column values that are common to all document types.
type businessColumns struct {
	vendor, taxID, number, issued, due, currency, net, tax, gross *string
	credit                                                        bool
}

// businessColumnsOf converts the facts of r, such as supplier, dates and totals, to column values.
func businessColumnsOf(r *doc.Result) businessColumns {
	f := r.Facts()
	return businessColumns{
		vendor: sqlTextOrNull(f.Vendor), taxID: sqlTextOrNull(f.TaxID), number: sqlTextOrNull(f.Number), issued: sqlDate(f.Issued), due: sqlDate(f.Due), currency: sqlTextOrNull(f.Currency),
		net: sqlNumeric(f.Net), tax: sqlNumeric(f.Tax), gross: sqlNumeric(f.Gross), credit: f.Credit,
	}
}

// firstCellValue returns the first non-empty value in a table row among the columns names, or "".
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
