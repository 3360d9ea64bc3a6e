package items

import (
	"math/big"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/check"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/pattern"
	"github.com/recto-edge/recto/node/extract/taxes"
	"github.com/recto-edge/recto/node/extract/value"
)

var (
	quantityUnit = pattern.New(`^([-–−]?\s?[\d.,' ]*\d)\s*(?:x\b)?\s*([\p{L}²³.]{1,14}(?:\(\p{L}{1,3}\))?|[cdk]?m[23])?$`)
	// apiece stands before the price of one: "3 Std. à 46,00 €".
	apiece = locale.NewPattern(`^\s*(?:@|{apiece})\s+`)
	// rateBehind follows a quantity or a price where the column of rates or discounts is close: "10 pcs 19 %", "18,90 5%".
	rateBehind = pattern.New(`(?:^|\s)[-–−]?` + taxes.RateForm)
	// packSize is how much a can or a sack holds; the l of litres is easily read as a digit.
	packSize = pattern.New(`^(?:x\s?)?(\d+(?:[.,]\d+)?)\s?([\p{L}²³]{1,4}\d?|1)$`)
	offKey   = locale.NewPattern(`(?i){-discounts-}|{short discounts}`)
)

// unitBehind gives the unit behind a number; "" where a text has none, or is no number.
func unitBehind(s string) string {
	if m := quantityUnit.FindStringSubmatch(strings.TrimSpace(s)); m != nil {
		return m[2]
	}
	return ""
}

// columnValue reads the text of a cell as a value of a type.
func (r *Reader) columnValue(t doc.FieldType, s string) (string, bool) {
	s, h := s[strings.LastIndex(s, "=")+1:], r.page.Hints
	if t != doc.Number {
		return value.Canonical(t, s, h)
	}
	s = strings.TrimSpace(apiece.ReplaceAllString(s, ""))
	if at := rateBehind.FindStringIndex(s); at != nil && at[0] > 0 && at[1] == len(s) {
		s = s[:at[0]]
	}
	if m := quantityUnit.FindStringSubmatch(s); m != nil {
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

// figure reads the number in the text of a cell, whatever stands beside it; nil where there is none.
func (r *Reader) figure(s string) *big.Rat {
	if v, ok := r.columnValue(doc.Number, s); ok {
		return exact(v)
	}
	return nil
}

// exact reads a canonical number; nil where it is none.
func exact(s string) *big.Rat {
	v, _ := new(big.Rat).SetString(s)
	return v
}

// decimalOf writes a number without zeros that add nothing.
func decimalOf(v *big.Rat) string { return value.TrimZeros(v.FloatString(6)) }

// isProduct says whether q times p is t, rounded to two digits.
func isProduct(q, p, t *big.Rat) bool { return times(q, p).FloatString(2) == t.FloatString(2) }

func times(a, b *big.Rat) *big.Rat { return new(big.Rat).Mul(a, b) }
func over(a, b *big.Rat) *big.Rat  { return new(big.Rat).Quo(a, b) }

// number is one way to read a cell: its value and where it stands.
type number struct {
	v *big.Rat
	p layout.Piece
}

// mostNumbers bounds the ways to read one cell.
const mostNumbers = 4

// numbers gives the ways to read the figures of a cell. What follows an equals
// sign is what remains after a discount, and comes first.
func (r *Reader) numbers(ps []layout.Piece) (out []number) {
	for _, p := range ps {
		switch v := r.figure(p.Text); {
		case v == nil || len(out) == mostNumbers:
		case strings.Contains(p.Text, "="):
			out = slices.Insert(out, 0, number{v, p})
		default:
			out = append(out, number{v, p})
		}
	}
	return out
}

// figures chooses quantity, price and amount among all ways to read them: those
// whose product holds, else what stands first.
func (m *rowMaker) figures(of map[string][]layout.Piece) {
	ps, ts := m.r.numbers(netFirst(of["unit_price"])), m.r.numbers(of["line_total"])
	m.cutPack(of["quantity"], ps, ts)
	qs := m.r.numbers(of["quantity"])
	if len(qs) > 0 && len(ts) > 0 { // a deduction below the price is no price
		ps = slices.DeleteFunc(ps, func(p number) bool { return p.v.Sign()*qs[0].v.Sign()*ts[0].v.Sign() < 0 })
	}
	if len(ps) == 0 {
		ps = m.priceNamed()
	}
	chosen, sure := m.product(qs, ps, ts), check.CellProven
	if chosen == nil {
		chosen, sure = []number{first(qs), first(ps), first(ts)}, check.CellSure
		if misreadOne(chosen[0], chosen[1], chosen[2]) {
			chosen[0].v = big.NewRat(1, 1)
		}
	}
	for i, name := range []string{"quantity", "unit_price"} {
		if n := chosen[i]; n.v != nil {
			m.put(name, decimalOf(n.v), n.p, sure)
		}
	}
	if t := chosen[2]; t.v != nil {
		if c := m.put("line_total", t.v.FloatString(2), t.p, sure); sure == check.CellProven && !isProduct(chosen[0].v, chosen[1].v, t.v) {
			c.Checks = append(c.Checks, check.Product)
		}
	}
}

// misreadOne says whether a quantity is a 7 that OCR was unsure of, where the price is the amount: it takes a 1 for one.
func misreadOne(q, p, t number) bool {
	return q.v != nil && p.v != nil && t.v != nil && q.p.Text == "7" && q.p.Row.ConfOf(q.p.At) < value.CertainWord && p.v.Cmp(t.v) == 0
}

func first(ns []number) number {
	if len(ns) == 0 {
		return number{}
	}
	return ns[0]
}

// product gives a quantity and a price that make an amount; nil where none do.
func (m *rowMaker) product(qs, ps, ts []number) []number {
	if len(qs) == 0 || len(ps) == 0 || len(ts) == 0 {
		return nil
	}
	for _, q := range qs {
		for _, p := range ps {
			if k := slices.IndexFunc(ts, func(t number) bool { return isProduct(q.v, p.v, t.v) }); k >= 0 {
				return []number{q, p, ts[k]}
			}
		}
	}
	for _, t := range ts { // the discount may stand in the column of the amount
		if m.makes(qs[0].v, ps[0].v, t.v) {
			return []number{qs[0], ps[0], t}
		}
	}
	for _, i := range []int{1, 0, 2} { // a mark that was not read: 1250 for 12,50
		x := []number{qs[0], ps[0], ts[0]}
		digits, _ := value.Counts(x[i].p.Text)
		for n := 0; n < priceDigits && digits > 2 && !strings.ContainsAny(x[i].p.Text, ".,"); n++ {
			if x[i].v = over(x[i].v, big.NewRat(10, 1)); isProduct(x[0].v, x[1].v, x[2].v) {
				return x
			}
		}
	}
	return nil
}

// makes says whether a quantity and a price make an amount with another figure on its line: a percentage, taken off as a discount
// or put on as a tax, or the 10, 100 or 1000 pieces that the price is for.
func (m *rowMaker) makes(q, p, t *big.Rat) bool {
	hundred := big.NewRat(100, 1)
	for _, tok := range m.it.line().row.Tokens {
		if slices.Contains([]string{"10", "100", "1000"}, tok.Text) && isProduct(q, over(p, exact(tok.Text)), t) {
			return true
		}
		v, ok := value.CanonicalPercent(strings.Trim(tok.Text, "()[]-–−"), m.r.page.Hints)
		percent := exact(v)
		if !ok || !isFigure(tok.Text) || percent == nil || percent.Sign() <= 0 || percent.Cmp(hundred) >= 0 || percent.Cmp(q) == 0 && !strings.Contains(tok.Text, "%") {
			continue
		}
		part := times(p, over(percent, hundred))
		if isProduct(q, new(big.Rat).Sub(p, part), t) || isProduct(q, new(big.Rat).Add(p, part), t) {
			return true
		}
	}
	return false
}

// cutPack parts a quantity from the size of the pack behind it ("8 12,5 l"), where the number before
// that makes the amount.
func (m *rowMaker) cutPack(qs []layout.Piece, ps, ts []number) {
	if len(qs) == 0 || len(ps) == 0 || len(ts) == 0 {
		return
	}
	count, size := cutAt(qs[0], 1)
	if q, s := m.r.figure(count.Text), packSize.FindStringSubmatch(size.Text); q != nil && s != nil && (isProduct(q, ps[0].v, ts[0].v) || m.makes(q, ps[0].v, ts[0].v)) {
		if s[2] == "1" {
			s[2] = "l"
		}
		size.Text = s[1] + " " + s[2]
		qs[0], m.pack = count, size
	}
}

// priceNamed finds a price that the item's own lines name ("Einzelpreis: 10,00").
func (m *rowMaker) priceNamed() []number {
	for _, l := range m.it.lines {
		for _, c := range l.row.Cells {
			if key, text, ok := keyed(l.row.TextOf(c)); ok && locale.Has("prices", key) && m.r.figure(text) != nil {
				return []number{{m.r.figure(text), piece(l.row, c.From, c.To)}}
			}
		}
	}
	return nil
}

// netFirst takes the keys off prices that are printed as several ("Gross: 65.00, Discount:
// 5.00, Net: 60.00"): the net one comes first, what is taken off is none, and the quantity
// that the price is for ("3 pcs") comes last.
func netFirst(ps []layout.Piece) []layout.Piece {
	var net, rest, last []layout.Piece
	for _, p := range ps {
		key, text, ok := keyed(strings.NewReplacer("(", "", ")", "").Replace(p.Text))
		if ok {
			p.Text = text
		}
		switch {
		case !ok && value.IsUnit(unitBehind(p.Text)):
			last = append(last, p)
		case locale.Begins("net prices", key) && !offKey.MatchString(key):
			net = append(net, p)
		case !offKey.MatchString(key):
			rest = append(rest, p)
		}
	}
	return slices.Concat(net, rest, last)
}

// splitRate takes tax rates from among quantities, where the two columns stand so close
// that their words run together.
func splitRate(ps []layout.Piece) (quantities, rates []layout.Piece) {
	for _, p := range ps {
		if at := rateBehind.FindStringIndex(p.Text); at != nil {
			before, rate := cutAt(p, len(strings.Fields(p.Text[:at[0]])))
			if p = before; strings.IndexFunc(rate.Text, value.IsDigit) == 0 { // with a minus it is a discount
				rates = append(rates, rate)
			}
		}
		if p.Text != "" {
			quantities = append(quantities, p)
		}
	}
	if len(quantities) == 0 {
		return ps, nil // a discount, or a quantity in per cent
	}
	return quantities, rates
}

// rateOf reads the text of a cell as a tax rate; "" where it is none.
func (r *Reader) rateOf(s string) string {
	if strings.HasPrefix(strings.ToUpper(strings.Replace(s, " ", "", 1)), "O%") { // a nought read as a letter
		return "0"
	}
	if v, ok := taxes.RateIn(s, r.page.Hints); ok {
		return v
	}
	if found := value.Find(doc.Percent, s, r.page.Hints); len(found) > 0 {
		return found[0].Value
	}
	return ""
}
