// Package items extracts line item tables: quantities, prices, descriptions and amounts.
//
// Table finds a table's header (head.go) and the rows below it (body.go), which package grid divides into
// columns. It then splits the rows into items (cut.go) and assigns each column a role, by its heading or
// else by which products match (roles.go). A table without a header is found by its arithmetic (headerless.go),
// and a list without columns by the total that its amounts add up to (summed.go).
package items

import (
	"slices"
	"strings"
	"sync"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/rules/check"
	"github.com/recto-edge/recto/node/extract/rules/grid"
	"github.com/recto-edge/recto/node/extract/rules/memo"
	"github.com/recto-edge/recto/node/extract/taxes"
	"github.com/recto-edge/recto/node/extract/value"
)

// Reader extracts line items from a page. It caches intermediate results and is not safe for concurrent use.
type Reader struct {
	page *page.Page

	taxes          *taxes.Reader
	entries        *[][]doc.Field             // cached result of Entries
	ends           map[*layout.Row]bool       // cached results of tableEnds, by row
	finders        map[finderKey]*grid.Finder // see finderFor
	labelledTotals func() map[int64]bool      // cached set of the amounts labelled as totals

	tables  memo.Table[tableKey, parsedTable]
	figures memo.Table[string, string] // see parseFigure
}

// New returns a Reader for page p.
func New(p *page.Page, t *taxes.Reader) *Reader {
	return &Reader{page: p, taxes: t, ends: map[*layout.Row]bool{}, finders: map[finderKey]*grid.Finder{}, labelledTotals: sync.OnceValue(p.LabelledAmounts)}
}

// Entries returns the line item rows, including discounts and charges that look like items.
func (r *Reader) Entries() [][]doc.Field {
	if r.entries == nil {
		r.entries = &[][]doc.Field{}
		for _, spec := range r.page.Fields {
			if spec.Type == doc.Table && spec.Role() == doc.RoleLineItems {
				f, _ := r.Table(spec, nil)
				r.entries = &f.Rows
			}
		}
	}
	return *r.entries
}

// Table extracts the table that spec defines, such as the line items or the tax breakdown. A tax table is
// recognised by its arithmetic, and any other table by its header. adjustmentRows holds the indexes of the rows
// with document-level discounts and charges, which are skipped. The bool is false if no rows are found.
func (r *Reader) Table(spec doc.FieldSpec, adjustmentRows map[int]bool) (doc.Field, bool) {
	if spec.Role() == doc.RoleTaxBreakdown {
		return r.taxes.Table(spec)
	}
	finder := r.finderFor(spec)
	var tables [][][]doc.Field
	var previous []item
	for i := 0; i < len(r.page.Layout.Rows); i++ {
		if h, ok := r.headerAt(spec, finder, r.page.Layout.Rows[i]); ok {
			body, next := r.bodyRows(h)
			if n := len(tables); n > 0 && len(tables[n-1]) > 0 {
				body = r.continueDescription(tables[n-1], previous, body)
			}
			parsed := r.tables.Get(tableKey{finder, i, len(body)}, func(tableKey) parsedTable { return parsedTable{h, r.parseItems(h, body)} })
			h, previous = parsed.header, parsed.items
			tables, i = append(tables, r.tableRows(h, previous, adjustmentRows)), next-1
		}
	}
	rows := dropSummaryTables(dropAmountBoxes(tables))
	if len(rows) == 0 {
		rows = r.readHeaderlessTable(spec, adjustmentRows)
		if len(rows) == 0 || !r.labelledTotals()[sumLineTotals(rows)] { // the products may hold in only some rows
			if list := r.readSummedList(spec, adjustmentRows); len(list) > len(rows) {
				rows = list
			}
		}
	}
	f, ok := check.Table(spec, rows, "table", check.CellSure)
	if ok {
		r.deriveCells(spec, f.Rows)
	}
	return f, ok
}

// tableKey identifies a printed table by the index of its header's row and the number of rows in its body.
type tableKey struct {
	finder       *grid.Finder
	header, rows int
}

// parsedTable is a header and its items after parseItems. It is cached, because a table is read both before and after
// the document's discounts and charges are known.
type parsedTable struct {
	header *tableHeader
	items  []item
}

// tableRows converts the items below the table header h to rows, skipping those on the text rows whose indexes are
// in adjustmentRows (document-level discounts and charges).
func (r *Reader) tableRows(h *tableHeader, items []item, adjustmentRows map[int]bool) (rows [][]doc.Field) {
	for _, it := range items {
		if cells := r.itemRow(h, it); len(cells) > 1 && !adjustmentRows[it.anchorLine().row.Index] {
			rows = append(rows, cells)
		}
	}
	return rows
}

// dropAmountBoxes removes the tables that are a single row without a description or article number, such as an
// account summary, if another table has descriptions.
func dropAmountBoxes(tables [][][]doc.Field) [][][]doc.Field {
	described := func(rows [][]doc.Field) bool {
		return hasColumn(rows, "article_no") || slices.ContainsFunc(rows, func(row []doc.Field) bool {
			c := check.Cell(row, "description")
			return c != nil && value.HasLetters(c.Value, 1)
		})
	}
	if !slices.ContainsFunc(tables, described) {
		return tables
	}
	return slices.DeleteFunc(tables, func(rows [][]doc.Field) bool { return len(rows) == 1 && !described(rows) })
}

// dropSummaryTables concatenates the rows of tables, omitting leading tables that only summarise the rest, like
// the first page of a telephone bill. A summary has the same total as the later tables and fewer rows.
func dropSummaryTables(tables [][][]doc.Field) [][]doc.Field {
	rows, at := slices.Concat(tables...), 0
	all, before := sumLineTotals(rows), int64(0)
	for _, t := range tables {
		if at, before = at+len(t), before+sumLineTotals(t); len(rows) > 2*at && all != 0 && 2*before == all {
			return rows[at:]
		}
	}
	return rows
}

// sumLineTotals returns the sum of the line totals in hundredths, or 0 if a row has none.
func sumLineTotals(rows [][]doc.Field) (sum int64) {
	for _, row := range rows {
		c := check.Cell(row, "line_total")
		if c == nil {
			return 0
		}
		n, _ := value.Minor(c.Value)
		sum += n
	}
	return sum
}

// item is one line item: its lines and the index of the line with its amount.
type item struct {
	lines  []tableLine
	anchor int
}

// anchorLine returns the line with the item's amount.
func (it item) anchorLine() tableLine { return it.lines[it.anchor] }

// columnPieces returns the line item's text in the column at index col, line by line. If amountLineFirst is true,
// the text from the line with the item's amount is returned first. Text from the other lines is then included only
// if it forms a whole cell.
func (it item) columnPieces(col int, amountLineFirst bool) (out []layout.Piece) {
	if amountLineFirst {
		out = slices.Clone(it.anchorLine().piecesIn(col))
	}
	for i, l := range it.lines {
		for _, p := range l.piecesIn(col) {
			if !amountLineFirst || i != it.anchor && p.IsWholeCell() {
				out = append(out, p)
			}
		}
	}
	return out
}

// parseItems splits rows, the body of a table, into line items. It also records in the header h what each column
// holds. It refines the result in three passes. The first uses the header's columns and all rows with figures. The
// second adjusts the column edges to the rows with amounts. The third uses arithmetic to identify the quantity,
// price and total columns.
func (r *Reader) parseItems(h *tableHeader, rows []*layout.Row) []item {
	r.addUnheadedColumns(h, rows)
	lines := r.splitBodyRows(h, rows, hasFigures)
	anchored := map[*layout.Row]bool{}
	for _, i := range r.findAnchorLines(lines, r.rolesFromHeader(h, lines)) {
		anchored[rows[i]] = true
	}
	if len(anchored) == 0 {
		return nil
	}
	lines = r.splitBodyRows(h, r.dropSectionTitles(rows, anchored), func(rw *layout.Row) bool { return anchored[rw] })
	roles := r.rolesFromHeader(h, lines)
	items := r.splitIntoItems(lines, roles)
	if better := r.rolesFromArithmetic(h, items, roles); better != roles {
		if resplit := r.splitIntoItems(lines, better); len(resplit) > 0 {
			roles, items = better, resplit
		}
	}
	if better := r.rolesFromTotal(h, lines, items, roles); better != roles {
		roles, items = better, r.splitIntoItems(lines, better)
	}
	roles.total = r.findDiscountedColumn(h, items, roles)
	items = r.dropNonItems(r.dropTaxLines(r.cutAtTaxes(items, roles), roles), roles)
	r.assignRoles(h, items, roles)
	return items
}

// dropNonItems removes table entries that have an amount but are not goods or services, such as discounts. roles
// identifies the table's columns. If most entries have a quantity or price, it also removes those with no
// quantity, price or item number, as surcharges or notes. Such entries are kept if the items add up to a printed
// total only with them.
func (r *Reader) dropNonItems(items []item, roles columnRoles) []item {
	rest := slices.DeleteFunc(slices.Clone(items), func(it item) bool { return r.isAllowanceOrCharge(it.anchorLine(), roles) })
	if roles.total < 0 || len(rest) == 0 {
		return items
	}
	full := slices.DeleteFunc(slices.Clone(rest), func(it item) bool {
		ls := it.lines[:it.anchor+1]
		return !r.hasFigureIn(roles.quantity, ls...) && !r.hasFigureIn(roles.price, ls...) && !hasPositionNumber(roles.pos, it.lines...)
	})
	if 2*len(full) < len(rest) || len(full) < len(rest) && r.addUpToTotal(rest, roles) && !r.addUpToTotal(full, roles) {
		return rest
	}
	return full
}

// isAllowanceOrCharge reports whether the table line l is a discount or surcharge instead of an item. The line
// must contain a word such as "discount" outside the price column. It must also lack a price or a quantity. roles
// identifies the table's columns.
func (r *Reader) isAllowanceOrCharge(l tableLine, roles columnRoles) bool {
	for c := range l.cells {
		if c != roles.pos && c != roles.price && len(l.cells[c]) > 0 && taxes.IsAdjustment(l.cells[c][0].Text) {
			return !r.hasFigureIn(roles.price, l) || !r.hasFigureIn(roles.quantity, l)
		}
	}
	return false
}

// addUpToTotal reports whether the amounts of the line items add up to an amount that is labelled as a total on
// the page.
func (r *Reader) addUpToTotal(items []item, roles columnRoles) bool {
	return r.labelledTotals()[r.sumItems(items, roles)]
}

// cutAtTaxes returns the items above the first entry that is a tax on them: it names a tax and a rate, and its amount
// is that share of their sum. Some forms print the subtotal and the taxes inside the table.
func (r *Reader) cutAtTaxes(items []item, roles columnRoles) []item {
	sum := int64(0)
	for k, it := range items {
		rw, amount := it.anchorLine().row, r.sumItems(items[k:k+1], roles)
		if sum > 0 && amount == sum && !value.HasLetters(rw.Text, 3) && grid.CountFigures(rw) == 1 {
			continue // a subtotal without a label
		}
		if amount > 0 && taxes.HasKeyword(rw.Text) && !r.hasFigureIn(roles.quantity, it.anchorLine()) &&
			slices.ContainsFunc(r.page.CandidatesOnRow(rw.Index, doc.Percent), func(p page.Candidate) bool { return taxes.IsTaxOn(p, sum, amount) }) {
			return items[:k]
		}
		sum += amount
	}
	return items
}

// dropTaxLines removes the entries that are printed like items, with a quantity, but whose description is only the name
// of a tax. A rate on the line must lead from the items above to its amount, or the other items must add up to a total.
func (r *Reader) dropTaxLines(items []item, roles columnRoles) []item {
	others := slices.DeleteFunc(slices.Clone(items), func(it item) bool { return it.isNamedAsTax(roles) })
	if roles.total < 0 || len(others) == 0 || len(others) == len(items) {
		return items
	}
	if r.addUpToTotal(others, roles) {
		return others
	}
	var out []item
	for _, it := range items {
		amount := r.sumItems([]item{it}, roles)
		if len(out) == 0 || !it.isNamedAsTax(roles) || !slices.ContainsFunc(it.anchorLine().row.Tokens, func(t layout.Token) bool {
			rate, ok := value.CanonicalPercent(strings.Trim(t.Text, "()@"), r.page.Hints)
			isTaxOn := func(basis []item) bool {
				return taxes.IsTaxOn(page.Candidate{Value: rate}, r.sumItems(basis, roles), amount)
			}
			return ok && (isTaxOn(out) || isTaxOn(out[len(out)-1:]))
		}) {
			out = append(out, it)
		}
	}
	return out
}

// isNamedAsTax reports whether the description of it is the name of a tax, apart from a rate.
func (it item) isNamedAsTax(roles columnRoles) bool {
	return it.anchorLine().anyPiece(roles.text, func(p layout.Piece) bool {
		name := strings.Join(slices.DeleteFunc(strings.Fields(p.Text), func(w string) bool { return !value.HasLetters(w, 1) }), " ")
		return locale.Is("taxes", name) || namedTax.MatchString(name) || name != "" && taxStart.FindString(name) == name
	})
}

// sumItems returns the sum of the items' amounts in hundredths.
func (r *Reader) sumItems(items []item, roles columnRoles) (sum int64) {
	for _, it := range items {
		if ns := r.cellNumbers(it.columnPieces(roles.total, true)); len(ns) > 0 {
			n, _ := value.Minor(ns[0].v.FloatString(r.page.CurrencyDecimals()))
			sum += n
		}
	}
	return sum
}

// count returns the number of elements of list for which match returns true.
func count[T any](list []T, match func(T) bool) (n int) {
	for _, x := range list {
		if match(x) {
			n++
		}
	}
	return n
}
