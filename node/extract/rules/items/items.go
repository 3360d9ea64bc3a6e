// Package items extracts line item tables: quantities, prices, descriptions and amounts.
//
// A table is found by its header (head.go) and the rows below it (body.go), which package grid divides into
// columns. The rows are split into items (cut.go, alignment.go), and each column gets a role, by its heading or
// else by which products match (roles.go). A table without a header is found by its arithmetic (headerless.go),
// and a list without columns or a single item by the total (summed.go). Of all these candidates, Table chooses the
// rows that add up to the document's total (choose.go).
package items

import (
	"math/big"
	"slices"
	"strings"
	"sync"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/lookup"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/grid"
	"github.com/recto-edge/recto/node/extract/rules/memo"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/taxes"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

// Reader extracts line items from a page. It caches intermediate results and is not safe for concurrent use.
type Reader struct {
	page *page.Page

	taxes          *taxes.Reader
	entries        *[][]doc.Field             // cached result of Entries
	ends           map[*layout.Row]bool       // cached results of tableEnds, by row
	finders        map[finderKey]*grid.Finder // see finderFor
	labelledTotals func() map[int64]bool      // cached set of the amounts labelled as totals

	tables memo.Table[tableKey, [][]entry] // see readTables

	// Each cell is parsed for several roles that its column may have.
	figures    memo.Table[string, *big.Rat]      // see parseFigure
	cellValues memo.Table[typedText, cellValue]  // see parseCellValue
	amounts    memo.Table[string, *value.Amount] // see hasAmount
	taxRates   memo.Table[string, string]        // see parseTaxRate
}

// New returns a Reader for page p.
func New(p *page.Page, t *taxes.Reader) *Reader {
	return &Reader{page: p, taxes: t, ends: map[*layout.Row]bool{}, finders: map[finderKey]*grid.Finder{}, labelledTotals: sync.OnceValue(p.LabelledAmounts)}
}

// Totals is what extraction has found outside the table.
type Totals struct {
	// Fields holds the document's amounts. Without them, every amount with the label of a total counts as one.
	Fields []doc.Field
	// AdjustmentRows holds the indexes of the rows with document-level discounts and charges, which are no items.
	AdjustmentRows map[int]bool
}

// Entries returns the line item rows, including discounts and charges that look like items.
func (r *Reader) Entries() [][]doc.Field {
	if r.entries == nil {
		r.entries = &[][]doc.Field{}
		for _, spec := range r.page.Fields {
			if spec.Type == doc.Table && spec.Role() == doc.RoleLineItems {
				f, _ := r.Table(spec, nil)
				*r.entries = slices.DeleteFunc(f.Rows, func(row []doc.Field) bool { // items that are free of charge
					return !validate.HasField(row, "line_total") && !validate.HasField(row, "unit_price") && validate.HasField(row, "quantity")
				})
			}
		}
	}
	return *r.entries
}

// Table is ChooseTable for a document whose amounts have not been extracted. adjustmentRows is as in [Totals].
func (r *Reader) Table(spec doc.FieldSpec, adjustmentRows map[int]bool) (doc.Field, bool) {
	return r.ChooseTable(spec, Totals{AdjustmentRows: adjustmentRows})
}

// ChooseTable extracts the table that spec defines, such as the line items or the tax breakdown. A tax table is
// recognised by its arithmetic. Of the other candidates, it chooses the rows that add up to one of the totals. The
// bool is false if no rows are found.
func (r *Reader) ChooseTable(spec doc.FieldSpec, totals Totals) (doc.Field, bool) {
	if spec.Role() == doc.RoleTaxBreakdown {
		return r.taxes.Table(spec)
	}
	entries := r.newSelector(spec, totals).choose()
	rows := make([][]doc.Field, len(entries))
	for i, e := range entries {
		rows[i] = e.cells
	}
	f, ok := validate.Table(spec, rows, "table", validate.CellSure)
	if ok {
		r.deriveCells(spec, f.Rows)
	}
	if ok && entries[0].isGuess {
		accept.Record(&f, accept.OnlyItem)
	}
	if i := slices.IndexFunc(entries, func(e entry) bool { return e.isAmbiguous }); ok && i >= 0 {
		accept.RecordValue(&f, accept.Ambiguous, lookup.FieldOrZero(entries[i].cells, "description").Value, 0)
	}
	return f, ok
}

// readTables returns the entries of each table that has the header which spec defines. If fromRight is positive, the
// amounts are taken from the column with that number, counted from the right, where that column can hold them.
// The caller may modify the result.
func (r *Reader) readTables(spec doc.FieldSpec, fromRight int) (tables [][]entry) {
	parse := func(key tableKey) [][]entry { return r.parseTables(spec, key.finder, fromRight) }
	for _, entries := range r.tables.Get(tableKey{r.finderFor(spec), fromRight}, parse) {
		tables = append(tables, cloneEntries(entries))
	}
	return tables
}

// tableKey identifies a result of parseTables. It is cached, because tables are read both before and after the
// document's totals are known.
type tableKey struct {
	finder    *grid.Finder
	fromRight int
}

// cloneEntries returns a deep copy of entries.
func cloneEntries(entries []entry) []entry {
	entries = slices.Clone(entries)
	for i := range entries {
		cells := slices.Clone(entries[i].cells)
		for k, c := range cells {
			cells[k] = accept.Clone(c)
		}
		entries[i].cells = cells
	}
	return entries
}

// parseTables implements readTables without its cache.
func (r *Reader) parseTables(spec doc.FieldSpec, finder *grid.Finder, fromRight int) (tables [][]entry) {
	var previous []item
	for i := 0; i < len(r.page.Layout.Rows); i++ {
		if h, ok := r.headerAt(spec, finder, r.page.Layout.Rows[i]); ok {
			body, next := r.bodyRows(h)
			if n := len(tables); n > 0 && len(tables[n-1]) > 0 {
				body = r.continueDescription(tables[n-1], previous, body)
			}
			previous = r.parseItems(h, body, fromRight)
			entries := r.entriesOf(h, previous)
			if !slices.ContainsFunc(entries, entry.isDescribed) && !h.HasHeading("quantity") && slices.ContainsFunc(h.Columns, isTaxColumn) {
				entries = nil // a tax summary
			}
			tables, i = append(tables, entries), next-1
		}
	}
	return tables
}

// entriesOf converts the items below the table header h to entries.
func (r *Reader) entriesOf(h *tableHeader, items []item) (out []entry) {
	for _, it := range items {
		if cells := r.itemRow(h, it); len(cells) > 1 {
			e := newEntry(cells, it.anchorLine().row, it.kind)
			e.isAmbiguous = it.isAmbiguous
			out = append(out, e)
		}
	}
	return out
}

// sumLineTotals returns the sum of the line totals in hundredths, or 0 if a row has none.
func sumLineTotals(rows [][]doc.Field) (sum int64) {
	for _, row := range rows {
		c := validate.Cell(row, "line_total")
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
	kind   entryKind

	isAmbiguous bool // a line of the description may belong to a neighbouring item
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
// price and total columns. See readTables for fromRight.
func (r *Reader) parseItems(h *tableHeader, rows []*layout.Row, fromRight int) []item {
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
	roles.total = r.findDiscountedColumn(h, items, roles)
	if other, ok := h.withAmountsFrom(len(h.Columns)-fromRight, roles); ok && r.findDiscountedColumn(h, items, other) != roles.total {
		roles, items = other, r.splitIntoItems(lines, other)
	}
	items = r.dropTaxLines(r.cutAtTaxes(items, roles), roles)
	r.classifyItems(items, roles)
	r.assignRoles(h, slices.DeleteFunc(slices.Clone(items), func(it item) bool { return it.kind != goods }), roles)
	return items
}

// classifyItems marks the entries that have an amount but are not goods or services: discounts and surcharges, and
// those with no quantity, price or item number if most entries have one or if they are below the table's bounds.
func (r *Reader) classifyItems(items []item, roles columnRoles) {
	isAdjustment := func(it item) bool { return r.isAllowanceOrCharge(it.anchorLine(), roles) }
	isBare := func(it item) bool {
		ls := it.lines[:it.anchor+1]
		return !isAdjustment(it) && !r.hasFigureIn(roles.quantity, ls...) && !r.hasFigureIn(roles.price, ls...) && !hasPositionNumber(roles.pos, it.lines...)
	}
	rest := len(items) - count(items, isAdjustment)
	if roles.total < 0 || rest == 0 {
		return
	}
	areNotesFew := 2*count(items, isBare) <= rest
	for i, it := range items {
		if isAdjustment(it) {
			items[i].kind = adjustment
		} else if (areNotesFew || it.anchorLine().isOutside && !items[0].anchorLine().isOutside) && isBare(it) {
			items[i].kind = note
		}
	}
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
