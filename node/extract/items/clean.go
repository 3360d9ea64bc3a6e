package items

import (
	"math/big"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/check"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/value"
)

var (
	dayBefore  = regexp.MustCompile(`^(?:\d{1,2}[./]\d{1,2}[./]?(?:\d{2,4})?|\d{4}-\d{2}-\d{2})\s+`)
	countedOff = regexp.MustCompile(`^(\d{1,3})[.)]?\s+(\p{L}.*)$`)
	ownCode    = regexp.MustCompile(`^[A-Z0-9][A-Z0-9./\-]*\d[A-Z0-9./\-]*$`)
	keyedCode  = locale.NewPattern(`(?i)^\(?(?:{goods-}\.?[- ]?(?:{-numbers}|#)|{item codes})\.?\s?[:.#]?\s*([\p{L}\d][\p{L}\d./\-]*\d[\p{L}\d./\-]*)\)?$`)
)

// clean takes off the descriptions what stood in a narrow column before them: the day of each
// entry, or its number.
func (r *Reader) clean(spec doc.FieldSpec, rows [][]doc.Field) {
	texts := make([]*doc.Field, len(rows))
	for i := range rows {
		if texts[i] = check.Cell(rows[i], "description"); texts[i] == nil {
			return
		}
	}
	if len(rows) < 2 {
		return
	}
	if !slices.ContainsFunc(texts, func(f *doc.Field) bool { return !dayBefore.MatchString(f.Value) }) {
		for _, f := range texts {
			f.Value = dayBefore.ReplaceAllString(f.Value, "")
		}
	}
	for i, f := range texts {
		m := countedOff.FindStringSubmatch(f.Value)
		if m == nil || m[1] != strconv.Itoa(i+1) || check.Cell(rows[i], "pos") != nil {
			return
		}
	}
	col, ok := columnOf(spec, "pos")
	for i, f := range texts {
		m := countedOff.FindStringSubmatch(f.Value)
		f.Value = m[2]
		if ok {
			pos := *f
			pos.Name, pos.Type, pos.Value, pos.Raw = col.Name, col.Type, m[1], m[1]
			rows[i] = append([]doc.Field{pos}, rows[i]...)
		}
	}
}

// third works out the quantity or price of a row that has the other and the amount, where the rows
// beside it have all three: a single digit in a column of its own is easily not seen.
func (r *Reader) third(spec doc.FieldSpec, rows [][]doc.Field) {
	has := func(row []doc.Field, names ...string) bool {
		return !slices.ContainsFunc(names, func(n string) bool { return check.Cell(row, n) == nil })
	}
	if !slices.ContainsFunc(rows, func(row []doc.Field) bool { return has(row, "quantity", "unit_price", "line_total") }) {
		return
	}
	for i, row := range rows {
		lost, other := "quantity", "unit_price"
		if has(row, "quantity") {
			lost, other = other, lost
		}
		if has(row, lost) || !has(row, other, "line_total") {
			continue
		}
		total, by := exact(check.Cell(row, "line_total")), exact(check.Cell(row, other))
		if total == nil || by == nil || by.Sign() == 0 {
			continue
		}
		v := total.Quo(total, by)
		if lost == "quantity" && !v.IsInt() || v.Sign() <= 0 {
			continue
		}
		col, _ := columnOf(spec, lost)
		f := *check.Cell(row, "line_total")
		f.Name, f.Type, f.Value, f.Confidence, f.Method, f.Checks, f.Currency = col.Name, col.Type, decimalOf(v), cellDerived, page.Derived, nil, ""
		rows[i] = inOrder(spec, append(slices.Clone(row), f))
	}
}

// packSize is how much a can or a sack holds; the l of litres is easily read as a digit.
var packSize = regexp.MustCompile(`^(?:x\s?)?(\d+(?:[.,]\d+)?)\s?([\p{L}²³]{1,4}\d?|1)$`)

// withoutPack parts a quantity from the size of the pack behind it ("8 12,5 l"), where the number before
// that makes the amount.
func (m *rowMaker) withoutPack(qs []layout.Piece, price, total *number) []layout.Piece {
	if len(qs) == 0 || price == nil || total == nil || qs[0].At.To-qs[0].At.From < 2 {
		return qs
	}
	count, size := cutAt(qs[0], 1)
	q, ok := new(big.Rat).SetString(count.Text)
	s := packSize.FindStringSubmatch(size.Text)
	if !ok || s == nil || !isProduct(q, price.v, total.v) && !m.heldWithPercent(q, price.v, total.v) {
		return qs
	}
	if s[2] == "1" {
		s[2] = "l"
	}
	m.pack = layout.Piece{Row: size.Row, At: size.At, Text: s[1] + " " + s[2]}
	return append([]layout.Piece{count}, qs[1:]...)
}

// codeLine takes the article's number from a line of its own in the description: above the text, or
// anywhere behind a word for it.
func (m *rowMaker) codeLine(kept []layout.Piece) []layout.Piece {
	if check.HasField(m.out, "article_no") || len(kept) < 2 {
		return kept
	}
	for i, p := range kept {
		code := ""
		if k := keyedCode.FindStringSubmatch(strings.TrimSpace(p.Text)); k != nil {
			code = k[1]
		} else if i == 0 && ownCode.MatchString(p.Text) && len(p.Text) > 2 && kept[1].Row != p.Row {
			code = p.Text
		}
		if v, ok := value.CanonicalIdentifier(code); ok && code != "" {
			m.put("article_no", v, p, cellSure, "table")
			return slices.Delete(slices.Clone(kept), i, i+1)
		}
	}
	return kept
}
