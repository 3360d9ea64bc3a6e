package items

import (
	"math/big"
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/check"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/value"
)

// Confidences of cells until they are calibrated.
const (
	cellSure    = 0.6
	cellProven  = 0.8 // arithmetic agrees
	cellDerived = 0.4 // not printed: it follows from what is
)

var (
	position     = regexp.MustCompile(`^#?\d{1,4}([.)]|([.\-]\d{1,3}){1,3})?$`)
	quantityUnit = regexp.MustCompile(`^([-–−]?\s?[\d.,' ]*\d)\s*(?:x\b)?\s*([\p{L}²³.]{1,14}(?:\(\p{L}{1,3}\))?|[cdk]?m[23])?$`)
	codeThenText = regexp.MustCompile(`^(?:([A-Z0-9][A-Z0-9_./\-]*\d[A-Z0-9_./\-]*)\s+[-–]\s+|\[([\p{L}\d][\p{L}\d_./\-]{1,24})\]\s*)(.+)$`)
	keyThenValue = regexp.MustCompile(`^([\p{L}#][\p{L}\d ._/\-]{0,30}?)\s?[:：;]\s*(.*)$`)
)

func isPosition(s string) bool { return position.MatchString(strings.TrimSpace(s)) }

// columnValue reads the text of a cell as a value of the column's type.
func (r *Reader) columnValue(col doc.FieldSpec, s string) (string, bool) {
	if i := strings.LastIndex(s, "="); i >= 0 {
		s = s[i+1:]
	}
	if col.Type != doc.Number {
		return value.Canonical(col.Type, s, r.page.Hints)
	}
	h := r.page.Hints
	s = percentOff.ReplaceAllString(apiece.ReplaceAllString(s, ""), "$1")
	if m := quantityUnit.FindStringSubmatch(strings.TrimSpace(s)); m != nil {
		s = m[1]
	} else if a, ok := value.ParseMoney(s, h); ok {
		rest, _ := value.CutCurrency(value.Tidy(s), h)
		if v, ok := value.CanonicalNumber(rest, h); ok {
			return v, true
		}
		return value.TrimZeros(a.Value), true
	}
	return value.CanonicalNumber(s, h)
}

var (
	// apiece stands before the price of one: "3 Std. à 46,00 €".
	apiece = locale.NewPattern(`^\s*(?:@|{apiece})\s+`)
	// percentOff follows a price, where the column of discounts is close: "18,90 5%".
	percentOff = regexp.MustCompile(`^(\S*\d[.,]\d{2,4}(?:\s?\p{Sc})?)\s+[-–−]?` + rateForm + `$`)
)

// rowMaker collects the cells of one row.
type rowMaker struct {
	r    *Reader
	spec doc.FieldSpec
	it   item
	out  []doc.Field

	units string       // printed behind the quantity
	pack  layout.Piece // what each of them holds, where that is printed for a unit
}

func (m *rowMaker) put(name, value string, p layout.Piece, confidence float64, method string) {
	col, ok := columnOf(m.spec, name)
	if !ok || value == "" || check.HasField(m.out, name) {
		return
	}
	c := page.Candidate{Raw: p.Text, Value: value, Page: m.it.page(), Box: m.it.box()}
	if p.Row != nil {
		c.Page, c.Box = p.Row.Page, p.Row.BoxOf(p.At)
	}
	m.out = append(m.out, m.r.page.NewCell(col, c, confidence, method))
}

// itemRow turns an item into the cells of a row, in the order of the type's columns.
func (r *Reader) itemRow(spec doc.FieldSpec, h head, it item) []doc.Field {
	m := &rowMaker{r: r, spec: spec, it: it}
	of := map[string][]layout.Piece{}
	heads := map[string]string{}
	for c, col := range h.columns {
		if col.spec < 0 {
			continue
		}
		name := spec.Columns[col.spec].Name
		of[name], heads[name] = it.pieces(c, isFigures(spec.Columns[col.spec].Type)), col.words
	}
	if len(of["tax_rate"]) == 0 {
		of["quantity"], of["tax_rate"] = splitRate(of["quantity"])
	}
	m.figures(of)
	for _, p := range of["quantity"] {
		if q := quantityUnit.FindStringSubmatch(strings.TrimSpace(p.Text)); q != nil && m.units == "" {
			m.units = q[2]
		}
	}
	if len(m.out) == 0 {
		return nil
	}
	for _, p := range of["tax_rate"] {
		if v, ok := r.rateOf(p.Text); ok {
			m.put("tax_rate", v, p, cellSure, "table")
		}
	}
	for _, p := range of["pos"] {
		m.position(p, cellSure)
	}
	m.leading(h)
	m.textUnderArticle(of, h)
	m.splitArticle(of)
	m.article(of["article_no"])
	m.description(of["description"])
	if !check.HasField(m.out, "description") {
		m.description(m.otherText(h))
	}
	m.unit(of["quantity"], of["unit"], of["description"], heads["quantity"])
	for _, col := range spec.Columns { // columns that another type may have
		if ps := of[col.Name]; len(ps) > 0 && !check.HasField(m.out, col.Name) && !knownColumns[col.Name] {
			if v, ok := r.columnValue(col, ps[0].Text); ok {
				m.put(col.Name, v, ps[0], cellSure, "table")
			}
		}
	}
	return inOrder(spec, m.out)
}

// otherText gives the text of an item that stands in a column of something else, as of the days on
// which others were done.
func (m *rowMaker) otherText(h head) []layout.Piece {
	for c, col := range h.columns {
		for _, p := range m.it.lines[m.it.anchor].cells[c] {
			if col.spec < 0 && value.HasLetters(p.Text, 4) {
				return []layout.Piece{p}
			}
		}
	}
	return nil
}

var knownColumns = map[string]bool{"pos": true, "article_no": true, "description": true, "quantity": true, "unit": true, "unit_price": true, "tax_rate": true, "line_total": true}

func isFigures(t doc.FieldType) bool {
	return t == doc.Money || t == doc.Number || t == doc.Percent
}

// number is one way to read a cell: its value and where it stands.
type number struct {
	v *big.Rat
	p layout.Piece
}

// figures chooses quantity, price and amount among all ways to read them: those
// whose product holds, else what stands first.
func (m *rowMaker) figures(of map[string][]layout.Piece) {
	ps, ts := m.numbers(netFirst(of["unit_price"])), m.numbers(of["line_total"])
	of["quantity"] = m.withoutPack(of["quantity"], first(ps), first(ts))
	qs := m.numbers(of["quantity"])
	if len(qs) > 0 && len(ts) > 0 { // a deduction below the price is no price
		sign := qs[0].v.Sign() * ts[0].v.Sign()
		ps = slices.DeleteFunc(ps, func(p number) bool { return p.v.Sign()*sign < 0 })
	}
	if len(ps) == 0 {
		ps = m.priceNamed()
	}
	q, p, t, held := m.chooseProduct(qs, ps, ts)
	for i := 0; i < len(ts) && !held && q != nil && p != nil; i++ { // the discount may stand in the column of the amount
		if held = m.heldWithPercent(q.v, p.v, ts[i].v); held {
			t = &ts[i]
		}
	}
	sure := cellSure
	if held {
		sure = cellProven
	}
	if q != nil {
		m.put("quantity", decimalOf(q.v), q.p, sure, "table")
	}
	if p != nil {
		m.put("unit_price", decimalOf(p.v), p.p, sure, "table")
	}
	if t != nil {
		m.put("line_total", t.v.FloatString(2), t.p, sure, "table")
		if c := check.Cell(m.out, "line_total"); held && c != nil && !isProduct(q.v, p.v, t.v) {
			c.Checks = append(c.Checks, "product")
		}
	}
}

// heldWithPercent says whether a percentage printed on the amount's line, taken off
// as a discount or put on as a tax, makes the product the amount.
func (m *rowMaker) heldWithPercent(q, p, t *big.Rat) bool {
	product := new(big.Rat).Mul(q, p)
	for _, tok := range m.it.lines[m.it.anchor].row.Tokens {
		v, ok := value.CanonicalPercent(strings.Trim(tok.Text, "()[]-–−"), m.r.page.Hints)
		if !ok || !isFigure(tok.Text) {
			continue
		}
		percent, ok := new(big.Rat).SetString(v)
		if !ok || percent.Sign() <= 0 || percent.Cmp(big.NewRat(100, 1)) >= 0 || percent.Cmp(q) == 0 && !strings.Contains(tok.Text, "%") {
			continue
		}
		part := percent.Quo(percent, big.NewRat(100, 1))
		one := big.NewRat(1, 1)
		less, more := new(big.Rat).Sub(one, part), new(big.Rat).Add(one, part)
		if less.Mul(less, product).FloatString(2) == t.FloatString(2) || more.Mul(more, product).FloatString(2) == t.FloatString(2) {
			return true
		}
	}
	return false
}

// numbers gives the ways to read the figures of a cell. What follows an equals
// sign is what remains after a discount, and comes first.
func (m *rowMaker) numbers(ps []layout.Piece) []number {
	var out []number
	for _, p := range ps {
		v, ok := m.r.figure(p.Text)
		if !ok || len(out) >= 4 {
			continue
		}
		if strings.Contains(p.Text, "=") {
			out = append([]number{{v: v, p: p}}, out...)
			continue
		}
		out = append(out, number{v: v, p: p})
	}
	return out
}

// priceNamed finds a price that the item's own lines name ("Einzelpreis: 10,00").
func (m *rowMaker) priceNamed() []number {
	for _, l := range m.it.lines {
		for _, c := range l.row.Cells {
			k := keyThenValue.FindStringSubmatch(l.row.TextOf(c))
			if k == nil || !locale.Has("prices", k[1]) {
				continue
			}
			if v, ok := m.r.figure(k[2]); ok {
				return []number{{v: v, p: piece(l.row, c.From, c.To)}}
			}
		}
	}
	return nil
}

var (
	keyedPrice = regexp.MustCompile(`^\(?\s?(\p{L}[\p{L}. ]*?)\s?\)?\s?[:：]\s?(.*?)\)?$`)
	offKey     = locale.NewPattern(`(?i){-discounts-}|{short discounts}`)
)

// netFirst takes the keys off prices that are printed as several ("Gross: 65.00, Discount:
// 5.00, Net: 60.00"): the net one comes first, what is taken off is none, and the quantity
// that the price is for ("3 pcs") comes last.
func netFirst(ps []layout.Piece) []layout.Piece {
	var net, rest, last []layout.Piece
	for _, p := range ps {
		k := keyedPrice.FindStringSubmatch(strings.TrimSpace(p.Text))
		switch {
		case k == nil && counted(p.Text):
			last = append(last, p)
		case k == nil:
			rest = append(rest, p)
		case offKey.MatchString(k[1]):
		case locale.Begins("net prices", k[1]):
			p.Text = k[2]
			net = append(net, p)
		default:
			p.Text = k[2]
			rest = append(rest, p)
		}
	}
	return slices.Concat(net, rest, last)
}

// counted says whether a text is a number of a known unit.
func counted(s string) bool {
	q := quantityUnit.FindStringSubmatch(strings.TrimSpace(s))
	return q != nil && value.IsUnit(q[2])
}

func (m *rowMaker) chooseProduct(qs, ps, ts []number) (q, p, t *number, held bool) {
	for i := range qs {
		for j := range ps {
			for k := range ts {
				if isProduct(qs[i].v, ps[j].v, ts[k].v) {
					return &qs[i], &ps[j], &ts[k], true
				}
			}
		}
	}
	q, p, t = first(qs), first(ps), first(ts)
	if q != nil && p != nil && t != nil {
		if q.p.Text == "7" && q.p.Row.ConfOf(q.p.At) < value.CertainWord && p.v.Cmp(t.v) == 0 {
			q.v = big.NewRat(1, 1) // a one that was misread, most likely
			return q, p, t, false
		}
		if m.pricedPer(q.v, p.v, t.v) {
			return q, p, t, true
		}
		for _, x := range []*number{p, q, t} { // a mark that was not read: 1250 for 12,50
			was := x.v
			d, _ := value.Counts(x.p.Text)
			for n := int64(10); n <= 10000 && d > 2 && !strings.ContainsAny(x.p.Text, ".,"); n *= 10 {
				x.v = new(big.Rat).Quo(was, big.NewRat(n, 1))
				if x.v.Sign() != 0 && isProduct(q.v, p.v, t.v) {
					return q, p, t, true
				}
			}
			x.v = was
		}
	}
	return q, p, t, false
}

// pricedPer says whether the amount's line has the number of pieces that the price is for: 10, 100 or
// 1000, in a column of its own.
func (m *rowMaker) pricedPer(q, p, t *big.Rat) bool {
	for _, tok := range m.it.lines[m.it.anchor].row.Tokens {
		n, ok := new(big.Rat).SetString(tok.Text)
		if ok && slices.Contains([]string{"10", "100", "1000"}, tok.Text) && isProduct(q, n.Quo(p, n), t) {
			return true
		}
	}
	return false
}

func first(rs []number) *number {
	if len(rs) == 0 {
		return nil
	}
	return &rs[0]
}

// leading takes the number that begins the line for the position, where the head names
// positions and no column was found for them: one item is too few to see one.
func (m *rowMaker) leading(h head) {
	k := columnIndex(m.spec, "pos")
	named := slices.ContainsFunc(h.columns, func(c column) bool { return c.named[k] > 0 })
	rw := m.it.lines[m.it.anchor].row
	if !named || len(rw.Cells) < 2 {
		return
	}
	box := rw.BoxOf(rw.Cells[0])
	if slices.ContainsFunc(m.out, func(f doc.Field) bool { return f.Box != nil && f.Box.Union(box) == *f.Box }) {
		return // it is another column's
	}
	m.position(piece(rw, 0, rw.Cells[0].To), cellDerived)
}

func (m *rowMaker) position(p layout.Piece, confidence float64) {
	if isPosition(p.Text) {
		m.put("pos", strings.TrimRight(strings.TrimPrefix(p.Text, "#"), ".)"), p, confidence, "table")
	}
}

// decimalOf writes a number without zeros that add nothing.
func decimalOf(v *big.Rat) string { return value.TrimZeros(v.FloatString(6)) }
