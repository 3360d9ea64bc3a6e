package forms

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// Omissions counts the rows or cells that were left out of a table for one reason.
type Omissions struct {
	count, page int
	first       string
}

// Add records that text, on the page with the given number, was left out.
func (o *Omissions) Add(page int, text string) {
	const maxQuoteLength = 80
	if o.count++; o.count == 1 {
		quote := []rune(value.Tidy(text))
		o.page, o.first = page, string(quote[:min(len(quote), maxQuoteLength)])
	}
}

// Warnings returns a warning with the given code about the named table, or nil if nothing was left out.
func (o *Omissions) Warnings(code doc.WarningCode, table string) []doc.Warning {
	if o.count == 0 {
		return nil
	}
	return []doc.Warning{doc.NewWarning(code, table, o.count, o.page, o.first)}
}

// leftOut holds the rows and cells that the reader rejected. Package coverage finds those that it overlooked.
type leftOut struct{ lost, unreadable, struck, skipped Omissions }

func (l *leftOut) warnings(table string) []doc.Warning {
	return slices.Concat(
		l.lost.Warnings(doc.WarnRowsOmitted, table),
		l.unreadable.Warnings(doc.WarnCellsUnreadable, table),
		l.struck.Warnings(doc.WarnTextOmitted, table),
		l.skipped.Warnings(doc.WarnRowsSkipped, table))
}
