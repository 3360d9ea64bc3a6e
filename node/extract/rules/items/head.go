package items

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/grid"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/taxes"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

// tableHeader is the header of a line item table.
type tableHeader struct {
	*grid.Header
	spec  doc.FieldSpec
	roles []string // by printed column: the name of the document type's column that it holds, if any
	// tiers holds the headers of an item's text line and of its line of figures, if each has its own. Header then has
	// the columns of both, in that order.
	tiers []*grid.Header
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
	if tiers := findTiers(finder, r.page.Layout, rw); tiers != nil {
		h.Header, h.tiers = finder.NewHeader(rw.Page, max(h.Last, tiers[0].Last, tiers[1].Last)), tiers
		h.Columns = slices.Concat(tiers[0].Columns, tiers[1].Columns)
	}
	return h, h.matchesSpec()
}

// findTiers returns the headers of the texts and of the figures, if rw names the description, a row below names the
// figures, and their columns overlap. Each item then has a line for either.
func findTiers(finder *grid.Finder, text *layout.Text, rw *layout.Row) []*grid.Header {
	const maxRowsApart = 3
	texts := finder.HeaderOf(rw)
	namesFigures := func(c grid.Column) bool {
		return c.Names["description"] == 0 && slices.ContainsFunc(figureColumns, func(name string) bool { return c.Names[name] > 0 })
	}
	k := slices.IndexFunc(texts.Columns, func(c grid.Column) bool { return c.Names["description"] > 0 })
	if k < 0 || slices.ContainsFunc(texts.Columns, namesFigures) {
		return nil
	}
	for _, next := range text.Below(rw, maxRowsApart) {
		if value.HasDigit(next.Text) {
			break
		}
		figures := finder.HeaderOf(next)
		if count(figures.Columns, namesFigures) >= 2 && slices.ContainsFunc(figures.Columns, func(c grid.Column) bool {
			return namesFigures(c) && c.Box[0] < texts.Columns[k].Box[2]
		}) && !figures.HasHeading("description") && slices.IndexFunc(figures.Columns, namesFigures) == 0 {
			return []*grid.Header{texts, figures}
		}
	}
	return nil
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

// addUnheadedColumns adds columns to the table header h for content that has no heading above it and appears in at
// least half of the line item rows: amounts on the right, quantities and prices that multiply and, if no heading names
// the description, the columns on the left and texts between headings. Text to the left of a table that has descriptions of its own is a sidebar.
func (r *Reader) addUnheadedColumns(h *tableHeader, rows []*layout.Row) {
	if rows = rows[:min(len(rows), grid.MaxSampleRows)]; h.tiers != nil || h.IsSpaced(rows, hasFigures) {
		return
	}
	first, last, height := h.Columns[0], h.Columns[len(h.Columns)-1], r.page.Layout.Heights[h.Page]
	items := slices.DeleteFunc(slices.Clone(rows), func(rw *layout.Row) bool { return !hasFigures(rw) || r.page.AmountsOn(rw) == 0 })
	isUsual := func(n int) bool { return n > 0 && 2*n >= len(items) }
	var right doc.Box
	amounts, aligned := 0, 0
	for _, rw := range items {
		if t := rw.Tokens[len(rw.Tokens)-1]; grid.IsFigure(t.Text) && t.Box[0] > last.Box[2]+height {
			right, amounts = right.Union(t.Box), amounts+1
		}
		if slices.ContainsFunc(rw.Cells, func(c layout.Span) bool {
			return value.Abs(rw.BoxOf(c)[0]-first.Box[0]) < height && value.HasLetters(rw.TextOf(c), minTextLetters) && !isArticleCode(rw.TextOf(c))
		}) {
			aligned++
		}
	}
	unheaded, headings := r.findUnheadedCells(h, items), len(h.Columns)
	if isUsual(amounts) && !h.IsLeftAligned(rows, hasFigures) {
		h.Columns = append(h.Columns, grid.Column{Box: right})
	}
	needsText := validate.Column(h.spec, "description") >= 0 && !h.HasHeading("description")
	for _, u := range unheaded {
		isLeft, isText := u.box[2] < first.Box[0], 2*u.texts >= u.cells
		switch {
		case isLeft && isText && isUsual(aligned):
			h.Columns = append(h.Columns, grid.Column{Box: u.box, Excluded: true})
		case needsText && isUsual(u.cells) && (isLeft || isText && u.box[0] < last.Box[0]):
			column := grid.Column{Box: u.box}
			if isText {
				column.Names = map[string]float64{"description": 1}
			}
			h.Columns = append(h.Columns, column)
		case isUsual(u.factors) && len(items[0].Cells) > headings:
			h.Columns = append(h.Columns, grid.Column{Box: u.box})
		}
	}
	if !h.HasHeading("unit_price") && hasFigureColumns(h.spec) {
		h.splitSharedHeadings(items)
	}
	h.Sort()
}

// splitSharedHeadings divides each heading that stands above several columns of figures in all rows. Unknown headings that
// are printed close together are read as one.
func (h *tableHeader) splitSharedHeadings(rows []*layout.Row) {
	var columns []grid.Column
	for _, col := range h.Columns {
		var parts []grid.Column
		for i, rw := range rows {
			below := slices.DeleteFunc(slices.Clone(rw.Cells), func(c layout.Span) bool {
				return !layout.InColumn(rw.BoxOf(c), col.Box) || !grid.IsFigure(rw.TextOf(c))
			})
			if i == 0 {
				parts = slices.Repeat([]grid.Column{{Lines: col.Lines, Names: col.Names}}, len(below))
			}
			if len(below) != len(parts) {
				parts = nil
				break
			}
			for k, c := range below {
				parts[k].Box = parts[k].Box.Union(rw.BoxOf(c))
			}
		}
		if len(parts) < 2 || len(parts) > len(strings.Fields(col.Heading())) {
			parts = []grid.Column{col}
		}
		columns = append(columns, parts...)
	}
	h.Columns = columns
}

// minTextLetters is the number of letters from which a cell is a text, and no unit or currency.
const minTextLetters = 4

// cellStack is a group of cells below each other.
type cellStack struct {
	box          doc.Box
	cells, texts int
	factors      int // cells with a quantity or a price whose product is on their row
}

// findUnheadedCells groups the cells of rows that stand below no heading by their horizontal position.
func (r *Reader) findUnheadedCells(h *tableHeader, rows []*layout.Row) (out []cellStack) {
	for _, rw := range rows {
		var product [4]doc.Box
		if boxes, ok := r.productRow(rw); ok && !h.HasHeading("unit_price") {
			product = boxes
		}
		for _, c := range rw.Cells {
			box := rw.BoxOf(c)
			if slices.ContainsFunc(h.Columns, func(col grid.Column) bool { return layout.InColumn(box, col.Box) }) {
				continue
			}
			k := slices.IndexFunc(out, func(s cellStack) bool { return layout.InColumn(box, s.box) })
			if k < 0 {
				k, out = len(out), append(out, cellStack{})
			}
			out[k].box, out[k].cells = out[k].box.Union(box), out[k].cells+1
			if text := rw.TextOf(c); value.HasLetters(text, minTextLetters) && (!isArticleCode(text) || !value.HasDigit(text)) {
				out[k].texts++
			} else if box.Overlaps(product[0]) || box.Overlaps(product[1]) {
				out[k].factors++
			}
		}
	}
	return out
}

// splitBodyRows fits the columns of h to the rows for which isItem returns true, and splits all rows into cells.
func (r *Reader) splitBodyRows(h *tableHeader, rows []*layout.Row, isItem func(*layout.Row) bool) []tableLine {
	split := func(rw *layout.Row) [][]layout.Piece { return h.Split(rw).Cells }
	if h.tiers == nil {
		h.Fit(rows, isItem)
	} else {
		split = r.fitTiers(h.tiers[0], h.tiers[1], rows)
	}
	out := make([]tableLine, len(rows))
	for i, rw := range rows {
		out[i] = tableLine{row: rw, cells: attachSigns(split(rw)), wholeAmounts: -1, isOutside: h.IsOutside(rw)}
		out[i].isSeparated = i > 0 && h.Separates(rows[i-1], rw)
	}
	for c, col := range slices.Backward(h.Columns) {
		if col.Names["line_total"] > 0 && !slices.ContainsFunc(out, func(l tableLine) bool { return r.hasAmount(l, c) }) {
			for i := range out {
				out[i].wholeAmounts = c
			}
		}
		if col.Names["line_total"] > 0 {
			break
		}
	}
	return out
}

// fitTiers fits the headers of an item's two lines to rows, and returns a function that splits a row into the columns
// of both.
func (r *Reader) fitTiers(texts, figures *grid.Header, rows []*layout.Row) func(*layout.Row) [][]layout.Piece {
	hasAmount := func(rw *layout.Row) bool { return r.page.AmountsOn(rw) > 0 }
	isText := func(rw *layout.Row) bool {
		return !hasAmount(rw) && slices.ContainsFunc(rw.Cells, func(c layout.Span) bool { return value.HasLetters(rw.TextOf(c), minTextLetters) })
	}
	texts.Fit(rows, isText)
	figures.Fit(rows, hasAmount)
	return func(rw *layout.Row) [][]layout.Piece {
		if isText(rw) {
			return append(texts.Split(rw).Cells, make([][]layout.Piece, len(figures.Columns))...)
		}
		return append(make([][]layout.Piece, len(texts.Columns)), figures.Split(rw).Cells...)
	}
}

// detachedSign matches the minus sign and currency that the accounting format prints at the left edge of a cell.
var detachedSign = locale.NewPattern(`^(?:[-−](?:{money signs}|\p{Sc})|(?:{money signs}|\p{Sc})[-−])$`)

// attachSigns moves each detached sign in the cells of a row to the number that follows it.
func attachSigns(cells [][]layout.Piece) [][]layout.Piece {
	for _, pieces := range cells {
		for i, p := range pieces {
			if last := p.At.To - 1; last > p.At.From && detachedSign.MatchString(p.Row.Tokens[last].Text) {
				pieces[i] = grid.Piece(p.Row, p.At.From, last)
			}
			if from := p.At.From; from > 0 && grid.IsFigure(pieces[i].Text) && detachedSign.MatchString(p.Row.Tokens[from-1].Text) {
				pieces[i] = grid.Piece(p.Row, from-1, pieces[i].At.To)
			}
		}
	}
	return cells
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
	if validate.Column(h.spec, "line_total") < 0 { // a table of another kind: any three columns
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
func isTaxColumn(c grid.Column) bool { return taxes.IsHeading(c.Heading()) }
