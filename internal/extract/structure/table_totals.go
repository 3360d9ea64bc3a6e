package structure

import (
	"math"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/recto-edge/recto/internal/extract/core/locale"
	"github.com/recto-edge/recto/internal/extract/core/value"
)

var (
	totalWord   = locale.NewPattern(`(?i){subtotals}|{sums}`)
	summaryWord = locale.NewPattern(`(?i){subtotals}|{sums}|{carried over}`)
)

// wording is how clearly the label of a row names a total.
type wording int

const (
	wordingNone     wording = iota
	wordingPossible         // "Total materials", but also "Total Care" and "Transport"
	wordingClear
)

func classifyWording(label string) wording {
	const maxBytes = 80
	if len(label) > maxBytes {
		return wordingNone
	}
	if !summaryWord.MatchString(label) {
		if first, _, _ := strings.Cut(strings.ToLower(label), " "); slices.ContainsFunc(compoundParts(), func(w string) bool {
			return strings.HasPrefix(first, w) || strings.HasSuffix(strings.TrimSuffix(first, ":"), w)
		}) {
			return wordingPossible
		}
		return wordingNone
	}
	rest, _ := value.CutCurrency(strings.Trim(totalWord.ReplaceAllString(label, ""), " ()"), value.Hints{})
	isCarried := locale.Has("carried over", label) && strings.Contains(summaryWord.FindString(label), " ")
	if !value.HasAlnum(rest) || strings.HasSuffix(label, ":") || locale.Has("subtotals", label) || isCarried {
		return wordingClear
	}
	return wordingPossible
}

// compoundParts returns the words for a total that are long enough to be recognised in a compound word.
var compoundParts = sync.OnceValue(func() (words []string) {
	for _, w := range locale.Words("sums") {
		if len(w) >= len("total") {
			words = append(words, strings.ToLower(w))
		}
	}
	return words
})

// amount is the number in a cell.
type amount struct {
	value float64
	unit  float64 // the value of its last digit, or 0 if the cell has no number
}

func parseAmount(c TableCell, hints value.Hints) amount {
	number := c.Number
	if number == "" && c.isNumeric() {
		text := value.Plain(c.Value())
		number, _ = value.CanonicalNumber(strings.TrimFunc(text, func(r rune) bool { return !value.IsDigit(r) }), hints)
		if strings.ContainsAny(text, "-−(") {
			number = "-" + number
		}
	}
	v, err := strconv.ParseFloat(number, 64)
	if err != nil {
		return amount{}
	}
	_, decimals, _ := strings.Cut(number, ".")
	return amount{v, math.Pow10(-len(decimals))}
}

// findDecimalSeparator returns the separator that the first figure of rows to show one has, or else a point.
func findDecimalSeparator(rows []Row) byte {
	for _, r := range rows {
		for _, c := range r.Cells {
			if c.content != contentFigure {
				continue
			}
			if separator := value.DecimalShownBy(c.Text); separator != 0 {
				return separator
			}
		}
	}
	return '.'
}

// columnSum is the sum of a column's numbers up to some row.
type columnSum struct {
	value float64
	terms int
}

// ledger adds up the data rows of a table.
type ledger struct {
	sums   []columnSum
	starts [][]columnSum // the sums at the places from which a total may count: groups, pages and other totals
	units  []float64     // the finest unit of each column
}

func (l *ledger) markStart() {
	const maxStarts = 24
	if n := len(l.starts); n > 0 && slices.Equal(l.starts[n-1], l.sums) {
		return
	}
	if l.starts = append(l.starts, slices.Clone(l.sums)); len(l.starts) > maxStarts {
		l.starts = slices.Delete(l.starts, 1, 2)
	}
}

func (l *ledger) add(amounts []amount) {
	for k, a := range amounts {
		if a.value != 0 {
			l.sums[k], l.units[k] = columnSum{l.sums[k].value + a.value, l.sums[k].terms + 1}, min(l.units[k], a.unit)
		}
	}
}

// agreement describes how well the numbers of a row equal the sums of the rows above it.
type agreement struct {
	digits  int  // of the numbers that are sums. The more there are, the less likely is a coincidence.
	terms   int  // the most rows that one of these numbers adds up
	isWhole bool // most numbers of the row are sums
}

// compare returns the best agreement of amounts with the sums from any start.
func (l *ledger) compare(amounts []amount) (best agreement) {
	numbers := count(amounts, func(a amount) bool { return a.value != 0 })
	for _, start := range l.starts {
		found, matches := agreement{}, 0
		for k, a := range amounts {
			terms, unit := l.sums[k].terms-start[k].terms, min(l.units[k], a.unit)
			if a.value == 0 || terms < 2 {
				continue
			}
			tolerance := unit / 2
			if isRounded := math.Abs(a.value) > 1e5*unit; isRounded {
				tolerance = 2.5 * unit
			}
			if math.Abs(l.sums[k].value-start[k].value-a.value) < tolerance {
				significant := strings.Trim(strconv.FormatFloat(math.Abs(a.value/a.unit), 'f', 0, 64), "0")
				found.digits, found.terms, matches = found.digits+len(significant), max(found.terms, terms), matches+1
			}
		}
		if found.isWhole = 2*matches > numbers; found.digits > best.digits {
			best = found
		}
	}
	return best
}

// markTotals finds the totals among the data rows.
func (d *draft) markTotals(p profile) {
	hints := value.Hints{Decimal: findDecimalSeparator(d.Rows)}
	l := ledger{sums: make([]columnSum, len(d.Columns)), units: slices.Repeat([]float64{1}, len(d.Columns))}
	amounts := make([]amount, len(d.Columns))
	l.markStart()
	for i := range d.Rows {
		r := &d.Rows[i]
		if !r.isData() || i > 0 && r.Page != d.Rows[i-1].Page {
			l.markStart()
		}
		if !r.isData() {
			continue
		}
		for k, c := range r.Cells {
			amounts[k] = parseAmount(c, hints)
		}
		if d.isTotal(i, p, l.compare(amounts)) {
			r.Kind = RowTotal
			l.markStart()
		} else {
			l.add(amounts)
		}
	}
	d.markSummary(p)
}

// isTotal reports whether the row with the index i is a total. A word alone or a sum alone may be a coincidence.
func (d *draft) isTotal(i int, p profile, sum agreement) bool {
	r := d.Rows[i]
	texts := filter(r.Cells, func(c TableCell) bool { return c.isText() && !c.isRepeated })
	if !slices.ContainsFunc(r.Cells, TableCell.isNumeric) {
		return len(texts) == 1 && r.isDivided() && r.firstCell().isText() && classifyWording(texts[0].Value()) == wordingClear
	}
	words := wordingNone
	for _, c := range texts[:min(2, len(texts))] {
		words = max(words, classifyWording(c.Value()))
	}
	if words == wordingNone && sum.digits == 0 {
		return false
	}
	isLast := i+1 == len(d.Rows) || !d.Rows[i+1].isData()
	isUnlike := p.isEmphasised(r) || p.lacksKey(r)
	hasKey := p.columns[0].hasKeys() && r.Cells[0].codeShape() != ""
	switch words {
	case wordingClear:
		isOnlyText := len(texts) == 1 && !hasKey
		return isOnlyText || isUnlike || sum.digits > 2 || !hasKey && isLast && r.countFilled() < len(r.Cells)
	case wordingPossible:
		addsUp := sum.digits > 3 || sum.digits > 0 && (isUnlike || isLast && sum.isWhole) || sum.digits > 1 && sum.isWhole
		return addsUp && (!hasKey || sum.digits > 4) || p.isEmphasised(r) || isUnlike && len(texts) == 1 || findNamedGroup(r) >= 0
	}
	if hasKey || !sum.isWhole {
		return !hasKey && isUnlike && sum.digits > 3
	}
	return isUnlike && (sum.digits > 2 || isLast) || sum.digits > 6 || isLast && sum.terms > 2 && sum.digits > 2
}

// lacksKey reports whether r lacks the name, number or code with which the other rows begin.
func (p profile) lacksKey(r Row) bool {
	first, column := r.Cells[0], p.columns[0]
	if first.isText() {
		return first.Columns > 1 || column.hasKeys() && first.codeShape() == ""
	}
	return !first.isFilled() && p.rows-column.filled <= max(1, p.rows/20)
}

// markSummary marks the rows that follow a total at the end of the table and are not filled like the data, such as
// taxes and the amount due.
func (d *draft) markSummary(p profile) {
	var sizes []int
	for _, r := range d.Rows {
		if r.Kind == RowTotal {
			break
		}
		if r.isData() {
			sizes = append(sizes, r.countFilled())
		}
	}
	usual, from := median(sizes), len(d.Rows)
	for i, r := range slices.Backward(d.Rows) {
		hasKey := p.columns[0].hasKeys() && r.Cells[0].codeShape() != ""
		if r.Kind == RowTotal {
			from = i
		} else if r.isData() && (hasKey || r.countFilled() >= usual || r.countFilled() > 2 && r.Cells[0].isFilled()) {
			break
		}
	}
	for i := from; i < len(d.Rows); i++ {
		r := &d.Rows[i]
		if r.Kind == RowGroup || r.isData() && !slices.ContainsFunc(r.Cells, TableCell.isNumeric) {
			r.Kind = RowNote
		} else if r.isData() {
			r.Kind = RowTotal
		}
	}
}
