package einvoice

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// File is a parsed e-invoice.
type File struct {
	Name     string
	Fields   []doc.Field
	Warnings []doc.Warning

	Profile     string // the identifier of the profile that the file claims, or ""
	Attachments []Attachment
}

// standardFileNames are the file names that the standards give to the invoice data. Other files are attachments.
var standardFileNames = []string{"factur-x.xml", "zugferd-invoice.xml", "xrechnung.xml"}

// Choose returns the e-invoice in files that corresponds to the printed pages. It prefers a standard file name,
// then an invoice number found on the pages, then a total found on the pages; otherwise it returns the first.
func Choose(files []File, pages []doc.Page) File {
	if len(files) == 1 {
		return files[0]
	}
	best, bestScore := 0, -1
	index := indexPages(pages)
	for i, f := range files {
		n := 0
		if slices.Contains(standardFileNames, strings.ToLower(f.Name)) {
			n = 4
		}
		for _, x := range f.Fields {
			switch {
			case x.Name == "invoice_number" && len(x.Value) > 2 && slices.ContainsFunc(index, func(p *pageIndex) bool { return p.contains(value.Compact(x.Value)) }):
				n += 2
			case x.Name == "gross_total" && slices.ContainsFunc(index, func(p *pageIndex) bool { _, ok := p.findAmount(x.Value, wholePage); return ok }):
				n++
			}
		}
		if n > bestScore {
			best, bestScore = i, n
		}
	}
	return files[best]
}
