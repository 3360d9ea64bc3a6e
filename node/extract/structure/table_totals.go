package structure

import (
	"slices"
	"strings"
	"sync"

	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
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

// markTotals finds the totals among the data rows.
func (d *draft) markTotals(p profile) {
	hints := value.Hints{Decimal: findDecimalSeparator(d.Rows)}
	sums := runningSums{sums: make([]columnSum, len(d.Columns))}
	amounts := make([]amount, len(d.Columns))
	named := namedSums{sums: map[string]*namedSum{}}
	sums.markStart()
	for i := range d.Rows {
		r := &d.Rows[i]
		if !r.isData() || i > 0 && r.Page != d.Rows[i-1].Page {
			sums.markStart()
		}
		if !r.isData() {
			continue
		}
		for k, c := range r.Cells {
			amounts[k] = parseAmount(c, hints)
		}
		sum := sums.compare(amounts)
		isTotal := named.settle(*r, amounts) || d.isTotal(i, p, sum) || d.isAverage(i, p, sums.countMeanDigits(amounts))
		if !isTotal {
			named.add(*r, amounts)
		}
		if !isTotal || sum.isOuter {
			sums.add(amounts)
		}
		if isTotal {
			r.Kind = RowTotal
			sums.markStart()
		}
	}
	for _, rows := range split(d.Rows, func(a, b Row) bool { return b.Kind == RowHeader || b.isOutside }) {
		markSummary(rows, p)
	}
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
		endsTotals := isLast && !hasKey && i > 0 && d.Rows[i-1].Kind == RowTotal && totalWord.MatchString(r.Text())
		standsOut := p.isEmphasised(r) || (isUnlike || endsTotals) && len(texts) == 1
		return addsUp && (!hasKey || sum.digits > 4) || standsOut || findNamedGroup(r) >= 0
	}
	switch isUnlike = isUnlike || len(texts) == 0 && !r.Cells[0].isFilled(); {
	case hasKey:
		return false
	case isUnlike:
		return sum.digits > 3 || sum.isWhole && (sum.digits > 2 || isLast)
	case sum.isWhole && !sum.isOuter && sum.digits > 2 && r.countFilled() == 2 && d.Rows[i-1].countFilled() > MinCells:
		return true
	case !sum.isWhole || sum.isMultiple || len(texts) > 1:
		return false
	}
	// A payment in the next column may settle the charges above it.
	return sum.digits > 7 || !sum.isOuter && sum.terms > 2 && (sum.digits > 4 || isLast && sum.digits > 2)
}

// isAverage reports whether the row with the index i states the averages at the end of the table. digits counts the
// digits of its numbers, if all are the means of their columns.
func (d *draft) isAverage(i int, p profile, digits int) bool {
	const maxSummaryRows = 5
	r := d.Rows[i]
	if digits == 0 || i < len(d.Rows)-maxSummaryRows || count(r.Cells, TableCell.isText) != 1 ||
		r.firstCell().codeShape() != "" {
		return false
	}
	isApart := r.isAfterBlank || p.isEmphasised(r) || p.lacksKey(r) || d.Rows[i-1].Kind == RowTotal
	return digits > 5 || isApart && digits > 1
}

// lacksKey reports whether r lacks the name, number or code with which the other rows begin.
func (p profile) lacksKey(r Row) bool {
	first, column := r.Cells[0], p.columns[0]
	if first.isText() {
		return first.Columns > 1 || column.hasKeys() && first.codeShape() == ""
	}
	isLabelAmongFigures := r.firstCell().isText() && p.columns[r.firstColumn()].isNumeric()
	return !first.isFilled() && (isLabelAmongFigures || p.rows-column.filled <= max(1, p.rows/20))
}

// markSummary marks the rows that follow a total at the end of rows and are not filled like the data, such as
// taxes and the amount due.
func markSummary(rows []Row, p profile) {
	var sizes []int
	for _, r := range rows {
		if r.Kind == RowTotal {
			break
		}
		if r.isData() {
			sizes = append(sizes, r.countFilled())
		}
	}
	usual, from := median(sizes), len(rows)
	for i, r := range slices.Backward(rows) {
		hasKey := p.columns[0].hasKeys() && r.Cells[0].codeShape() != ""
		if r.Kind == RowTotal {
			from = i
		} else if r.isData() && (hasKey || r.countFilled() >= usual || r.countFilled() > 2 && r.Cells[0].isFilled()) {
			break
		}
	}
	if from > 0 && from < len(rows) && p.labelsFigures(rows[from-1], rows[from]) {
		from--
	}
	for i := from; i < len(rows); i++ {
		r := &rows[i]
		if r.isData() && !slices.ContainsFunc(r.Cells, TableCell.isNumeric) {
			r.Kind = RowNote
		} else if r.isData() {
			r.Kind = RowTotal
		}
	}
}

// labelsFigures reports whether each cell of r is the label of a figure that total has below it.
func (p profile) labelsFigures(r, total Row) bool {
	for k, c := range r.Cells {
		if c.isFilled() && (!c.isText() || !total.Cells[k].isNumeric() || p.columns[k].isNumeric()) {
			return false
		}
	}
	return true
}
