package items

import (
	"math"
	"math/big"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/grid"
	"github.com/recto-edge/recto/node/extract/rules/taxes"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

var (
	// timesSign matches the x after a quantity: "3 x", "3x Stk".
	timesSign = pattern.New(`(\d)\s*x(?:\s+(\pL)|$)`)
	// perUnitPrefix matches the word before a unit price: "3 Std. à 46,00 €".
	perUnitPrefix = locale.NewPattern(`^\s*(?:@|{apiece})\s+`)
	// trailingRate matches a tax or discount rate that runs into a quantity or price from the next column: "10 pcs
	// 19 %", "18,90 5%".
	trailingRate = pattern.New(`(?:^|\s)[-–−]?` + taxes.RateForm)
	// wholeAmount matches an amount with a dash for its decimals: "93,-".
	wholeAmount = pattern.New(`\d[.,][-–]{1,2}(?:\s?\D{1,3})?$`)
	// packSize matches the content of a pack, such as a can or sack. OCR easily reads the l for litres as 1.
	packSize    = pattern.New(`^(?:x\s?)?(\d+(?:[.,]\d+)?)\s?([\p{L}²³]{1,4}\d?|1)$`)
	discountKey = locale.NewPattern(`(?i){-discounts-}|{short discounts}`)
)

// trailingUnit returns the unit after the number in s, or "" if s is not a number with a unit.
func trailingUnit(s string) string {
	if n, ok := parseQuantity(s, value.Hints{}); ok && value.HasLetters(n.Unit, 1) && (n.Currency == "" || value.IsUnit(n.Unit)) {
		return n.Unit
	}
	return ""
}

// parseQuantity parses s, which must be a number with at most a unit or a currency.
func parseQuantity(s string, h value.Hints) (value.Parsed, bool) {
	n, ok := value.Parse(doc.Number, timesSign.ReplaceAllString(strings.TrimSpace(s), "$1 $2"), h)
	return n, ok && n.Doubts&value.Unexplained == 0 && !strings.Contains(n.Unit, "%")
}

// parseCellValue parses the text of a table cell as a canonical value of type t. It returns false if s is not such
// a value.
func (r *Reader) parseCellValue(t doc.FieldType, s string) (string, bool) {
	v := r.cellValues.Get(typedText{t, s}, r.canonicalOf)
	return v.value, v.ok
}

// typedText is the text of a cell and the type as which it is parsed.
type typedText struct {
	typ  doc.FieldType
	text string
}

// cellValue holds the results of parseCellValue.
type cellValue struct {
	value string
	ok    bool
}

// canonicalOf implements parseCellValue without its cache.
func (r *Reader) canonicalOf(cell typedText) cellValue {
	s, h := cell.text[strings.LastIndex(cell.text, "=")+1:], r.page.Hints
	if cell.typ != doc.Number {
		v, ok := value.Canonical(cell.typ, s, h)
		return cellValue{v, ok}
	}
	s = strings.TrimSpace(perUnitPrefix.ReplaceAllString(s, ""))
	if at := trailingRate.FindStringIndex(s); at != nil && at[0] > 0 && at[1] == len(s) {
		s = s[:at[0]]
	}
	n, ok := parseQuantity(s, h)
	return cellValue{n.Value, ok}
}

// parseFigure returns the number in the text of a cell, ignoring units and currency, or nil if there is none. The result
// is cached, and must not be modified.
func (r *Reader) parseFigure(s string) *big.Rat {
	return r.figures.Get(s, func(string) *big.Rat {
		if wholeAmount.MatchString(s) {
			if a, ok := value.ParseMoney(s, r.page.Hints); ok {
				return parseRat(a.Value)
			}
		}
		if v, ok := r.parseCellValue(doc.Number, s); ok {
			return parseRat(v)
		}
		return nil
	})
}

// parseRat parses a canonical number. It returns nil if s is invalid.
func parseRat(s string) *big.Rat {
	v, _ := new(big.Rat).SetString(s)
	return v
}

// formatRat formats v with up to six decimals and no trailing zeros.
func formatRat(v *big.Rat) string { return value.TrimZeros(v.FloatString(6)) }

// isProduct reports whether quantity times price equals total, rounded to the decimals of the currency.
func (r *Reader) isProduct(quantity, price, total *big.Rat) bool {
	decimals := r.page.CurrencyDecimals()
	return mulRat(quantity, price).FloatString(decimals) == total.FloatString(decimals)
}

func mulRat(a, b *big.Rat) *big.Rat { return new(big.Rat).Mul(a, b) }
func divRat(a, b *big.Rat) *big.Rat { return new(big.Rat).Quo(a, b) }

// cellNumber is a candidate number in a cell: its value and its position.
type cellNumber struct {
	v *big.Rat
	p layout.Piece
}

// maxCellNumbers limits the candidate numbers per cell.
const maxCellNumbers = 4

// cellNumbers returns the candidate numbers in a cell. A number after an equals sign is the value after a discount
// and comes first.
func (r *Reader) cellNumbers(ps []layout.Piece) (out []cellNumber) {
	for _, p := range ps {
		switch v := r.parseFigure(p.Text); {
		case v == nil || len(out) == maxCellNumbers:
		case strings.Contains(p.Text, "="):
			out = slices.Insert(out, 0, cellNumber{v, p})
		default:
			out = append(out, cellNumber{v, p})
		}
		if number, ok := strings.CutSuffix(p.Text, " -"); ok && r.parseFigure(number) != nil { // the dash may fill an empty column
			first, _ := splitPiece(p, p.At.To-p.At.From-1)
			out = append(out, cellNumber{r.parseFigure(number), first})
		}
		if hours := parseHours(p.Text); hours != nil { // second, because OCR also reads a decimal point as a colon
			out = append(out, cellNumber{hours, p})
		}
	}
	return out
}

// hoursAndMinutes matches a duration such as "2:30" or "2:30 h".
var hoursAndMinutes = pattern.New(`^(\d{1,4}):([0-5]\d)(?:\s?\pL{1,7}\.?)?$`)

// parseHours returns the hours of a duration such as "2:30", or nil if s is none.
func parseHours(s string) *big.Rat {
	m := hoursAndMinutes.FindStringSubmatch(s)
	if m == nil {
		return nil
	}
	return big.NewRat(int64(60*value.Int(m[1])+value.Int(m[2])), 60)
}

// addFigures adds the quantity, unit price and line total to the line item being built. byColumn holds the item's
// text, keyed by column name. If a column has several numbers, it prefers those for which quantity times price
// equals the total. Otherwise it takes the first number of each column.
func (m *rowBuilder) addFigures(byColumn map[string][]layout.Piece) {
	prices, totals := m.r.cellNumbers(netPriceFirst(byColumn["unit_price"])), m.r.cellNumbers(byColumn["line_total"])
	m.splitPackSize(byColumn["quantity"], prices, totals)
	quantities := m.r.cellNumbers(byColumn["quantity"])
	if len(quantities) > 1 && quantities[0].p == quantities[1].p { // a quantity with a colon is more likely a duration
		quantities[0], quantities[1] = quantities[1], quantities[0]
	}
	if len(quantities) > 0 && len(totals) > 0 { // a deduction below the price is not a price
		prices = slices.DeleteFunc(prices, func(p cellNumber) bool { return p.v.Sign()*quantities[0].v.Sign()*totals[0].v.Sign() < 0 })
	}
	if len(prices) == 0 {
		prices = m.labelledPrice()
	}
	chosen, confidence := m.findProduct(quantities, prices, totals), validate.CellProven
	if chosen == nil {
		chosen, confidence = []cellNumber{firstOrZero(quantities), firstOrZero(prices), firstOrZero(totals)}, validate.CellSure
		if isMisreadOne(chosen[0], chosen[1], chosen[2]) {
			chosen[0].v = big.NewRat(1, 1)
		}
	}
	for i, name := range []string{"quantity", "unit_price"} {
		if n := chosen[i]; n.v != nil {
			m.addCell(name, formatRat(n.v), n.p, confidence)
		}
	}
	if t := chosen[2]; t.v != nil {
		if c := m.addCell("line_total", t.v.FloatString(m.r.page.CurrencyDecimals()), t.p, confidence); confidence == validate.CellProven && !m.r.isProduct(chosen[0].v, chosen[1].v, t.v) {
			accept.Check(c, validate.Product, true)
		}
	}
}

// isMisreadOne reports whether OCR probably misread a line item's quantity of 1 as 7. This is assumed if the
// quantity is a 7 read with low confidence and the unit price equals the line total.
func isMisreadOne(quantity, price, total cellNumber) bool {
	return quantity.v != nil && price.v != nil && total.v != nil && quantity.p.Text == "7" && quantity.p.Row.ConfOf(quantity.p.At) < value.CertainWord && price.v.Cmp(total.v) == 0
}

func firstOrZero(ns []cellNumber) cellNumber {
	if len(ns) == 0 {
		return cellNumber{}
	}
	return ns[0]
}

// findProduct picks one quantity, one price and one total from the candidates so that quantity times price equals
// the total. It returns the three numbers in that order, or nil if none fit. It allows for discounts and for a
// decimal separator that OCR missed.
func (m *rowBuilder) findProduct(quantities, prices, totals []cellNumber) []cellNumber {
	if len(quantities) == 0 || len(prices) == 0 || len(totals) == 0 {
		return nil
	}
	for _, q := range quantities {
		for _, p := range prices {
			if k := slices.IndexFunc(totals, func(t cellNumber) bool { return m.r.isProduct(q.v, p.v, t.v) }); k >= 0 {
				return []cellNumber{q, p, totals[k]}
			}
		}
	}
	for _, t := range totals { // the discount may be in the total's column
		if m.isAdjustedProduct(quantities[0].v, prices[0].v, t.v) {
			return []cellNumber{quantities[0], prices[0], t}
		}
	}
	for _, i := range []int{1, 0, 2} { // a missed decimal separator: 1250 for 12,50
		x := []cellNumber{quantities[0], prices[0], totals[0]}
		digits, _ := value.Counts(x[i].p.Text)
		for n := 0; n < priceDigits && digits > 2 && !strings.ContainsAny(x[i].p.Text, ".,"); n++ {
			if x[i].v = divRat(x[i].v, big.NewRat(10, 1)); m.r.isProduct(x[0].v, x[1].v, x[2].v) {
				return x
			}
		}
	}
	return nil
}

// isAdjustedProduct reports whether quantity times price equals total after an adjustment that is printed on the
// item's line. The adjustment may be a discount, a tax percentage, or a price that is quoted per 10, 100 or 1000
// units.
func (m *rowBuilder) isAdjustedProduct(quantity, price, total *big.Rat) bool {
	hundred := big.NewRat(100, 1)
	for _, tok := range m.it.anchorLine().row.Tokens {
		if slices.Contains([]string{"10", "100", "1000"}, tok.Text) && m.r.isProduct(quantity, divRat(price, parseRat(tok.Text)), total) {
			return true
		}
		if figure := m.r.parseFigure(tok.Text); figure != nil && figure.Sign() != 0 {
			off := new(big.Rat).Abs(figure)
			if off.Cmp(total) != 0 && off.Cmp(price) != 0 && off.Cmp(quantity) != 0 && m.r.isProduct(quantity, price, new(big.Rat).Add(total, off)) {
				return true
			}
		}
		if !grid.IsFigure(tok.Text) {
			continue
		}
		v, ok := value.CanonicalPercent(strings.Trim(tok.Text, "()[]-–−"), m.r.page.Hints)
		percent := parseRat(v)
		if !ok || percent == nil || percent.Sign() <= 0 || percent.Cmp(hundred) >= 0 || percent.Cmp(quantity) == 0 && !strings.Contains(tok.Text, "%") {
			continue
		}
		part := mulRat(price, divRat(percent, hundred))
		if m.r.isProduct(quantity, new(big.Rat).Sub(price, part), total) || m.r.isProduct(quantity, new(big.Rat).Add(price, part), total) {
			return true
		}
	}
	return slices.ContainsFunc(m.r.percentagesOn(m.it.anchorLine().row), func(rate float64) bool { return isTaxedProduct(quantity, price, total, rate) })
}

// isTaxedProduct reports whether total is quantity times price with tax at the rate, within the rounding of the price.
func isTaxedProduct(quantity, price, total *big.Rat, rate float64) bool {
	q, _ := quantity.Float64()
	p, _ := price.Float64()
	t, _ := total.Float64()
	return rate > 0 && math.Abs(q*p*(1+rate/100)-t) < min(halfCent*(1+2*math.Abs(q)), math.Abs(t)/1000+halfCent)
}

// splitPackSize separates a line item's quantity from a pack size printed right after it. For example, "8 12,5 l"
// means 8 packs of 12.5 litres. It splits quantities[0] only if the leading number times the price equals the
// total. The number stays in quantities[0], and the pack size is stored in m.pack.
func (m *rowBuilder) splitPackSize(quantities []layout.Piece, prices, totals []cellNumber) {
	if len(quantities) == 0 || len(prices) == 0 || len(totals) == 0 {
		return
	}
	count, size := splitPiece(quantities[0], 1)
	if q, s := m.r.parseFigure(count.Text), packSize.FindStringSubmatch(size.Text); q != nil && s != nil && (m.r.isProduct(q, prices[0].v, totals[0].v) || m.isAdjustedProduct(q, prices[0].v, totals[0].v)) {
		if s[2] == "1" {
			s[2] = "l"
		}
		size.Text = s[1] + " " + s[2]
		quantities[0], m.pack = count, size
	}
}

// labelledPrice returns a unit price that is labelled within the item's lines ("Einzelpreis: 10,00"), or nil.
func (m *rowBuilder) labelledPrice() []cellNumber {
	for _, l := range m.it.lines {
		for _, c := range l.row.Cells {
			if key, text, ok := splitKey(l.row.TextOf(c)); ok && locale.Has("prices", key) && m.r.parseFigure(text) != nil {
				return []cellNumber{{m.r.parseFigure(text), grid.Piece(l.row, c.From, c.To)}}
			}
		}
	}
	return nil
}

var withoutBrackets = strings.NewReplacer("(", "", ")", "").Replace

// netPriceFirst orders the texts in a unit price cell so that the most likely price comes first. Given "Gross:
// 65.00", "Discount: 5.00" and "Net: 60.00", it returns "60.00" and "65.00". Labels are stripped and discounts are
// dropped. A quantity that the price refers to, such as "3 pcs", comes last.
func netPriceFirst(prices []layout.Piece) []layout.Piece {
	var net, rest, last []layout.Piece
	for _, p := range prices {
		key, text, ok := splitKey(withoutBrackets(p.Text))
		if ok {
			p.Text = text
		}
		switch {
		case !ok && value.IsUnit(trailingUnit(p.Text)):
			last = append(last, p)
		case locale.HasPrefix("net prices", key) && !discountKey.MatchString(key):
			net = append(net, p)
		case !discountKey.MatchString(key):
			rest = append(rest, p)
		}
	}
	return slices.Concat(net, rest, last)
}

// splitRate separates quantities from tax rates in ps, the text of a line item's quantity column. It is needed
// when the two columns are so close that their text runs together.
func splitRate(ps []layout.Piece) (quantities, rates []layout.Piece) {
	for _, p := range ps {
		if at := trailingRate.FindStringIndex(p.Text); at != nil {
			before, rate := splitPiece(p, len(strings.Fields(p.Text[:at[0]])))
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

// parseTaxRate parses the text of a cell as a tax rate. It returns "" if there is none.
func (r *Reader) parseTaxRate(s string) string { return r.taxRates.Get(s, r.findTaxRate) }

// findTaxRate implements parseTaxRate without its cache.
func (r *Reader) findTaxRate(s string) string {
	if strings.HasPrefix(strings.ToUpper(strings.Replace(s, " ", "", 1)), "O%") { // a zero read as the letter O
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
