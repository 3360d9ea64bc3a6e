package einvoice

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/value"
)

const checkFound = accept.FoundOnPage

// Reconcile looks every value of an e-invoice up on the pages that came with
// it. The fields it gives are those it got, in the same order; a value that
// stands on a page has its Page and Box and the check found-on-page. A value
// that does not is no fault: pages round, abbreviate and leave out.
func Reconcile(fields []doc.Field, pages []doc.Page) []doc.Field {
	index := indexPages(pages)
	if len(index) == 0 {
		return fields
	}
	out := slices.Clone(fields)
	for i := range out {
		if out[i].Type == doc.Table {
			out[i].Rows = placeRows(out[i].Rows, index)
			continue
		}
		locate(&out[i], index)
	}
	return out
}

// locate sets Page and Box of f where its value stands. Amounts are looked for
// from the end, where totals are, all else from the start.
func locate(f *doc.Field, index []*pageIndex) {
	pages := slices.All(index)
	if f.Type == doc.Money {
		pages = slices.Backward(index)
	}
	for _, p := range pages {
		if p.place(f, f.Type == doc.Money, wholePage) {
			return
		}
	}
}

// place sets Page and Box of f where its value stands within a band of the page, as an amount or as a text.
func (x *pageIndex) place(f *doc.Field, amount bool, band doc.Box) bool {
	find, ways := x.findAmount, []string{f.Value}
	if !amount {
		find, ways = x.findText, forms(*f)
	}
	for _, way := range ways {
		if at, ok := find(way, band); ok {
			f.Page, f.Box = x.number, &at
			accept.Check(f, checkFound, true)
			return true
		}
	}
	return false
}

// placeRows finds each row by its description or its number and then the other
// cells beside that place: a quantity of 1 stands everywhere on a page.
func placeRows(rows [][]doc.Field, index []*pageIndex) [][]doc.Field {
	out := make([][]doc.Field, len(rows))
	from, page := 0, 0 // rows come in the order of the page
	for i, row := range rows {
		out[i] = slices.Clone(row)
		anchor := rowAnchor(row)
		if anchor == "" {
			continue
		}
		for n := page; n < len(index); n++ {
			band := wholePage
			if n == page {
				band[1] = from
			}
			at, ok := index[n].findText(anchor, band)
			if !ok {
				continue
			}
			page, from = n, at[3]-at.H()/4
			placeCells(out[i], index[n], at)
			break
		}
	}
	return out
}

// rowAnchor is what a row is found by: "" when it has nothing that stands out.
func rowAnchor(row []doc.Field) string {
	for _, name := range []string{"description", "article_no"} {
		if c := cellOf(row, name); c != nil && len(value.Compact(c.Value)) >= 4 {
			return value.Compact(c.Value)
		}
	}
	return ""
}

func placeCells(row []doc.Field, p *pageIndex, anchor doc.Box) {
	height := max(anchor.H(), 1)
	if height > 3*p.lineHeight { // a description of several lines: numbers stand beside its first
		height = p.lineHeight
	}
	band := doc.Box{0, anchor[1] - height, wholePage[2], anchor[1] + 2*height}
	for i, c := range row {
		p.place(&row[i], c.Type == doc.Money || c.Type == doc.Number || c.Type == doc.Percent, band)
	}
}
