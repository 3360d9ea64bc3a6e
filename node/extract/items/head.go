package items

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/rules/check"
	"github.com/recto-edge/recto/node/extract/rules/grid"
	"github.com/recto-edge/recto/node/extract/taxes"
	"github.com/recto-edge/recto/node/extract/types"
	"github.com/recto-edge/recto/node/extract/value"
)

// tableHeader is the header of a line item table.
type tableHeader struct {
	*grid.Header
	spec  doc.FieldSpec
	roles []string // by printed column: the name of the document type's column that it holds, if any
}

// headerAt returns the header of the table that spec defines, if rw is part of such a header.
func (r *Reader) headerAt(spec doc.FieldSpec, finder *grid.Finder, rw *layout.Row) (*tableHeader, bool) {
	if r.page.AmountsOn(rw) > 0 || !finder.NamesSeveralColumns(rw) {
		return nil, false
	}
	h := &tableHeader{Header: finder.HeaderAt(rw), spec: spec}
	if h.Header == nil || types.IsPlainBuiltIn(r.page.Type) && !h.HasHeading("unit_price") && !h.HasHeading("line_total") {
		return nil, false // the figures of an order without prices are weights or lengths
	}
	return h, h.matchesSpec()
}

// finderFor returns the finder of the table that spec defines. Finders are shared, because they cache their labels.
func (r *Reader) finderFor(spec doc.FieldSpec) *grid.Finder {
	key := finderKey{spec.Name, page.IndexFields(spec.Columns)}
	if r.finders[key] == nil {
		r.finders[key] = grid.NewFinder(r.page.Layout, r.page.Hints, spec.Columns)
	}
	return r.finders[key]
}

// finderKey identifies a table and the labels of its columns.
type finderKey struct {
	table  string
	labels *page.LabelIndex
}

// addUnheadedColumns adds columns to the table header h for content that has no heading above it. It adds an
// amount column on the right, and a text column on the left if the header has no description column. The content
// must appear in at least half of the line item rows.
func (r *Reader) addUnheadedColumns(h *tableHeader, rows []*layout.Row) {
	if rows = rows[:min(len(rows), grid.MaxSampleRows)]; h.IsSpaced(rows, hasFigures) {
		return
	}
	first, last, height := h.Columns[0], h.Columns[len(h.Columns)-1], r.page.Layout.Heights[h.Page]
	var left, right doc.Box
	items, texts, amounts := 0, 0, 0
	for _, rw := range rows {
		if !hasFigures(rw) || r.page.AmountsOn(rw) == 0 {
			continue
		}
		items++
		if t := rw.Tokens[len(rw.Tokens)-1]; grid.IsFigure(t.Text) && t.Box[0] > last.Box[2]+height {
			right, amounts = right.Union(t.Box), amounts+1
		}
		if b := rw.BoxOf(rw.Cells[0]); b[2] < first.Box[0] && value.HasLetters(rw.TextOf(rw.Cells[0]), 3) {
			left, texts = left.Union(b), texts+1
		}
	}
	if amounts > 0 && 2*amounts >= items && !h.IsLeftAligned(rows, hasFigures) {
		h.Columns = append(h.Columns, grid.Column{Box: right})
	}
	if texts > 0 && 2*texts >= items && check.Column(h.spec, "description") >= 0 && !h.HasHeading("description") {
		h.Columns = slices.Insert(h.Columns, 0, grid.Column{Box: left, Names: map[string]float64{"description": 1}})
	}
}

// splitBodyRows fits the columns of h to the rows for which isItem returns true, and splits all rows into cells.
func (r *Reader) splitBodyRows(h *tableHeader, rows []*layout.Row, isItem func(*layout.Row) bool) []tableLine {
	h.Fit(rows, isItem)
	out := make([]tableLine, len(rows))
	for i, rw := range rows {
		out[i] = tableLine{row: rw, cells: h.Split(rw).Cells}
	}
	return out
}

// matchesSpec reports whether the printed headings in h identify the table that h.spec defines. Typically three
// headings must match, including a price or a quantity. A description heading together with an amount heading can
// also be enough.
func (h *tableHeader) matchesSpec() bool {
	has := map[string]bool{}
	for _, c := range h.Columns {
		best := ""
		for _, col := range h.spec.Columns {
			if !has[col.Name] && c.Names[col.Name] > c.Names[best] {
				best = col.Name
			}
		}
		has[best] = true
	}
	delete(has, "")
	if check.Column(h.spec, "line_total") < 0 { // a table of another kind: any three columns
		return len(has) >= 3
	}
	text, amount, quantity, price := has["description"], has["line_total"], has["quantity"], has["unit_price"]
	if !quantity && !price && count(h.Columns, isTaxColumn) > 1 {
		return false // a table of taxes per rate
	}
	priced := price && quantity || (price || quantity) && (text || amount)
	return len(has) >= 3 && (priced || text && amount) || text && amount && (len(h.Columns) <= 3 || slices.ContainsFunc(h.Columns, isPaymentsColumn))
}

// isPaymentsColumn reports whether c lists payments rather than item data.
func isPaymentsColumn(c grid.Column) bool {
	return len(c.Names) == 0 && locale.HasPrefix("payments", c.Heading())
}

// isTaxColumn reports whether the heading names a tax itself, rather than amounts with or without tax.
func isTaxColumn(c grid.Column) bool {
	words := strings.Fields(c.Heading())
	for i, w := range words {
		if taxes.HasKeyword(w) && (i == 0 || !locale.Is("with or without", words[i-1])) {
			return true
		}
	}
	return false
}
