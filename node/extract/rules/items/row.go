package items

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/grid"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

var keyThenValue = pattern.New(`^([\p{L}#][\p{L}\d ._/\-]{0,30}?)\s?[:：;]\s*(.*)$`)

// splitKey splits text of the form "key: rest".
func splitKey(s string) (key, rest string, ok bool) {
	if m := keyThenValue.FindStringSubmatch(strings.TrimSpace(s)); m != nil {
		return m[1], m[2], true
	}
	return "", s, false
}

// rowBuilder collects the cells of one line item.
type rowBuilder struct {
	r    *Reader
	spec doc.FieldSpec
	it   item
	out  []doc.Field

	units layout.Piece // the quantity, if followed by its unit
	pack  layout.Piece // the pack size, if printed in place of a unit
}

// addCell adds a cell to the line item being built and returns a pointer to the cell. name is the cell's column,
// and source is the text that the value was read from. If source has no position, the item's position is used.
//
// Nothing is added if the item already has that cell, the table has no such column or cellValue is empty. The
// pointer then refers to a throwaway Field.
func (m *rowBuilder) addCell(name, cellValue string, source layout.Piece, confidence float64) *doc.Field {
	k := validate.Column(m.spec, name)
	if k < 0 || cellValue == "" || validate.HasField(m.out, name) {
		return &doc.Field{}
	}
	c, method := page.Candidate{Raw: source.Text, Value: cellValue, Page: m.it.anchorLine().row.Page, Box: m.it.anchorLine().row.Box}, "table"
	if source.Row != nil {
		c.Page, c.Box = source.Row.Page, source.Row.BoxOf(source.At)
	}
	if confidence == validate.CellDerived {
		method = page.Derived
	}
	m.out = append(m.out, m.r.page.NewCell(m.spec.Columns[k], c, confidence, method))
	return &m.out[len(m.out)-1]
}

// itemRow converts an item to the cells of a row, in the column order of the document type.
func (r *Reader) itemRow(h *tableHeader, it item) []doc.Field {
	m := &rowBuilder{r: r, spec: h.spec, it: it}
	byColumn, heads := map[string][]layout.Piece{}, map[string]grid.Column{}
	for c, col := range h.Columns {
		if k := validate.Column(h.spec, h.roles[c]); k >= 0 {
			t := h.spec.Columns[k].Type
			byColumn[h.roles[c]], heads[h.roles[c]] = it.columnPieces(c, t == doc.Money || t == doc.Number || t == doc.Percent), col
		}
	}
	if len(byColumn["tax_rate"]) == 0 {
		byColumn["quantity"], byColumn["tax_rate"] = splitRate(byColumn["quantity"])
	}
	if len(r.cellNumbers(byColumn["quantity"])) == 0 {
		byColumn["quantity"] = append(h.findCount(it.anchorLine()), byColumn["quantity"]...)
	}
	if m.addFigures(byColumn); len(m.out) == 0 {
		return nil
	}
	if k := slices.IndexFunc(byColumn["quantity"], func(p layout.Piece) bool { return trailingUnit(p.Text) != "" }); k >= 0 {
		m.units = byColumn["quantity"][k]
	}
	for _, p := range byColumn["tax_rate"] {
		m.addCell("tax_rate", r.parseTaxRate(p.Text), p, validate.CellSure)
	}
	m.addPosition(byColumn["pos"], h)
	if ps := byColumn["article_no"]; heads["article_no"].Names["description"] > 0 && len(byColumn["description"]) == 0 && len(ps) > 1 && ps[0].Row != ps[1].Row {
		byColumn["article_no"], byColumn["description"] = ps[:1:1], ps[1:] // one heading names both
	}
	splitArticle(byColumn)
	m.addArticleNumber(byColumn["article_no"])
	m.addDescription(byColumn["description"])
	for c := range h.Columns { // the description may be in another column, such as that of service dates
		for _, p := range it.anchorLine().cells[c] {
			if h.roles[c] == "" && !h.Columns[c].Excluded && value.HasLetters(p.Text, minTextLetters) && !followsFigure(p) && !validate.HasField(m.out, "description") {
				m.addDescription([]layout.Piece{p})
			}
		}
	}
	if validate.HasField(m.out, "quantity") {
		m.addUnit(slices.Concat(byColumn["unit"], byColumn["quantity"], unitAfter(byColumn["quantity"])), byColumn["description"], heads["quantity"].Heading())
	}
	for _, col := range h.spec.Columns { // additional columns of custom types
		if ps := byColumn[col.Name]; len(ps) > 0 && !slices.Contains(knownColumns, col.Name) {
			if v, ok := r.parseCellValue(col.Type, ps[0].Text); ok {
				m.addCell(col.Name, v, ps[0], validate.CellSure)
			}
		}
	}
	return validate.SortCells(h.spec, m.out)
}

// findCount returns a cell of l that is a number with a known unit, such as "3 pcs", in a column that has no such role.
func (h *tableHeader) findCount(l tableLine) []layout.Piece {
	for _, cell := range l.row.Cells {
		c := grid.Line{Row: l.row, Cells: l.cells}.ColumnOf(cell.From)
		if c >= 0 && slices.Contains([]string{"", "unit", "tax_rate"}, h.roles[c]) && value.IsUnit(trailingUnit(l.row.TextOf(cell))) {
			return []layout.Piece{grid.Piece(l.row, cell.From, cell.To)}
		}
	}
	return nil
}

// unitAfter returns the word that follows the first of quantities, if it is a known unit.
func unitAfter(quantities []layout.Piece) []layout.Piece {
	if len(quantities) > 0 {
		if p := quantities[0]; p.At.To < len(p.Row.Tokens) && value.IsUnit(p.Row.TextOf(p.Row.CellOf(p.At.To))) {
			return []layout.Piece{grid.Piece(p.Row, p.At.To, p.At.To+1)}
		}
	}
	return nil
}

var knownColumns = []string{"pos", "article_no", "description", "quantity", "unit", "unit_price", "tax_rate", "line_total"}

// addPosition adds the item number, such as "3" or "2.1", to the line item being built. ps is the item's text in
// the item number column. That column may go undetected in a table with a single item. If the header h has a
// heading for it, the number at the start of the line is then used.
func (m *rowBuilder) addPosition(ps []layout.Piece, h *tableHeader) {
	put := func(p layout.Piece, confidence float64) {
		if grid.IsPosition(p.Text) {
			m.addCell("pos", strings.TrimRight(strings.TrimPrefix(p.Text, "#"), ".)"), p, confidence)
		}
	}
	for _, p := range ps {
		put(p, validate.CellSure)
	}
	rw := m.it.anchorLine().row
	if box := rw.BoxOf(rw.Cells[0]); h.HasHeading("pos") && len(rw.Cells) > 1 && !slices.ContainsFunc(m.out, func(f doc.Field) bool { return f.Box.Union(box) == *f.Box }) {
		put(grid.Piece(rw, 0, rw.Cells[0].To), validate.CellDerived)
	}
}

// addUnit adds the unit of measure to the line item being built. It uses the first unit found in these places:
// after the quantity, in units (the text of the unit column), in heading (the quantity column's heading) and in
// description. The default is pieces.
func (m *rowBuilder) addUnit(units, description []layout.Piece, heading string) {
	put := func(printed string, p layout.Piece) {
		if f := m.addCell("unit", value.UnitCode(printed), p, validate.CellSure); f.Value == value.PieceCode {
			f.Alternatives = []doc.Alternative{{Value: "H87", Confidence: validate.CellDerived}} // the other code for pieces; the page does not distinguish them
		}
	}
	m.addCell("unit", m.pack.Text, m.pack, validate.CellSure)
	if m.units.Row != nil {
		put(trailingUnit(m.units.Text), m.units)
	}
	for _, p := range units {
		if page.Unitish.MatchString(p.Text) && value.HasLetters(p.Text, 1) {
			put(p.Text, p)
		}
	}
	if validate.HasField(m.out, "unit") {
		return
	}
	if code, ok := value.UnitFromHeading(heading); ok {
		m.addCell("unit", code, layout.Piece{Text: heading}, validate.CellDerived)
	}
	for _, p := range description {
		if code, ok := value.UnitFromDescription(p.Text); ok {
			m.addCell("unit", code, p, validate.CellDerived)
		}
	}
	m.addCell("unit", value.PieceCode, layout.Piece{}, validate.CellDerived)
}
