package items

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/check"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/pattern"
	"github.com/recto-edge/recto/node/extract/value"
)

var (
	position     = pattern.New(`^#?\d{1,4}([.)]|([.\-]\d{1,3}){1,3})?$`)
	keyThenValue = pattern.New(`^([\p{L}#][\p{L}\d ._/\-]{0,30}?)\s?[:：;]\s*(.*)$`)
)

func isPosition(s string) bool { return position.MatchString(strings.TrimSpace(s)) }

// keyed parts a text that begins with a key and its colon.
func keyed(s string) (key, rest string, ok bool) {
	if m := keyThenValue.FindStringSubmatch(strings.TrimSpace(s)); m != nil {
		return m[1], m[2], true
	}
	return "", s, false
}

// rowMaker collects the cells of one row.
type rowMaker struct {
	r    *Reader
	spec doc.FieldSpec
	it   item
	out  []doc.Field

	units layout.Piece // the quantity that has its unit behind it
	pack  layout.Piece // what each of them holds, where that is printed for a unit
}

// put adds the cell of a column that the row still lacks, and gives it; else a cell that belongs to no row. A piece
// without a place has that of the item.
func (m *rowMaker) put(name, v string, p layout.Piece, confidence float64) *doc.Field {
	k := check.Column(m.spec, name)
	if k < 0 || v == "" || check.HasField(m.out, name) {
		return &doc.Field{}
	}
	c, method := page.Candidate{Raw: p.Text, Value: v, Page: m.it.line().row.Page, Box: m.it.line().row.Box}, "table"
	if p.Row != nil {
		c.Page, c.Box = p.Row.Page, p.Row.BoxOf(p.At)
	}
	if confidence == check.CellDerived {
		method = page.Derived
	}
	m.out = append(m.out, m.r.page.NewCell(m.spec.Columns[k], c, confidence, method))
	return &m.out[len(m.out)-1]
}

// itemRow turns an item into the cells of a row, in the order of the type's columns.
func (r *Reader) itemRow(h *head, it item) []doc.Field {
	m := &rowMaker{r: r, spec: h.spec, it: it}
	of, heads := map[string][]layout.Piece{}, map[string]column{}
	for c, col := range h.columns {
		if k := check.Column(h.spec, col.role); k >= 0 {
			t := h.spec.Columns[k].Type
			of[col.role], heads[col.role] = it.pieces(c, t == doc.Money || t == doc.Number || t == doc.Percent), col
		}
	}
	if len(of["tax_rate"]) == 0 {
		of["quantity"], of["tax_rate"] = splitRate(of["quantity"])
	}
	if m.figures(of); len(m.out) == 0 {
		return nil
	}
	if k := slices.IndexFunc(of["quantity"], func(p layout.Piece) bool { return unitBehind(p.Text) != "" }); k >= 0 {
		m.units = of["quantity"][k]
	}
	for _, p := range of["tax_rate"] {
		m.put("tax_rate", r.rateOf(p.Text), p, check.CellSure)
	}
	m.position(of["pos"], h)
	if ps := of["article_no"]; heads["article_no"].named["description"] > 0 && len(of["description"]) == 0 && len(ps) > 1 && ps[0].Row != ps[1].Row {
		of["article_no"], of["description"] = ps[:1:1], ps[1:] // the head names both over one column
	}
	splitArticle(of)
	m.article(of["article_no"])
	m.description(of["description"])
	for c, col := range h.columns { // the text may stand in a column of something else, as of the days on which others were done
		for _, p := range it.line().cells[c] {
			if col.role == "" && value.HasLetters(p.Text, 4) && !check.HasField(m.out, "description") {
				m.description([]layout.Piece{p})
			}
		}
	}
	if check.HasField(m.out, "quantity") {
		m.unit(slices.Concat(of["unit"], of["quantity"]), of["description"], heads["quantity"].words)
	}
	for _, col := range h.spec.Columns { // columns that another type may have
		if ps := of[col.Name]; len(ps) > 0 && !slices.Contains(knownColumns, col.Name) {
			if v, ok := r.columnValue(col.Type, ps[0].Text); ok {
				m.put(col.Name, v, ps[0], check.CellSure)
			}
		}
	}
	return check.InOrder(h.spec, m.out)
}

var knownColumns = []string{"pos", "article_no", "description", "quantity", "unit", "unit_price", "tax_rate", "line_total"}

// position finds the position in its column. Where the head names positions and no column was found for them, it is the
// number that begins the line: one item is too few to see one.
func (m *rowMaker) position(ps []layout.Piece, h *head) {
	put := func(p layout.Piece, confidence float64) {
		if isPosition(p.Text) {
			m.put("pos", strings.TrimRight(strings.TrimPrefix(p.Text, "#"), ".)"), p, confidence)
		}
	}
	for _, p := range ps {
		put(p, check.CellSure)
	}
	rw := m.it.line().row
	if box := rw.BoxOf(rw.Cells[0]); h.names("pos") && len(rw.Cells) > 1 && !slices.ContainsFunc(m.out, func(f doc.Field) bool { return f.Box.Union(box) == *f.Box }) {
		put(piece(rw, 0, rw.Cells[0].To), check.CellDerived)
	}
}

// unit finds the unit of the quantity: printed behind it, in a column of its own,
// in the head over it or in the description. A quantity without one counts pieces.
func (m *rowMaker) unit(units, description []layout.Piece, over string) {
	put := func(printed string, p layout.Piece) {
		if f := m.put("unit", value.UnitCode(printed), p, check.CellSure); f.Value == value.PieceCode {
			f.Alternatives = []doc.Alternative{{Value: "H87", Confidence: check.CellDerived}} // the other code for pieces: the page does not say which
		}
	}
	m.put("unit", m.pack.Text, m.pack, check.CellSure)
	if m.units.Row != nil {
		put(unitBehind(m.units.Text), m.units)
	}
	for _, p := range units {
		if page.Unitish.MatchString(p.Text) && value.HasLetters(p.Text, 1) {
			put(p.Text, p)
		}
	}
	if check.HasField(m.out, "unit") {
		return
	}
	if code, ok := value.UnitIn(over); ok {
		m.put("unit", code, layout.Piece{Text: over}, check.CellDerived)
	}
	for _, p := range description {
		if code, ok := value.UnitNamed(p.Text); ok {
			m.put("unit", code, p, check.CellDerived)
		}
	}
	m.put("unit", value.PieceCode, layout.Piece{}, check.CellDerived)
}
