package items

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/grid"
	"github.com/recto-edge/recto/node/extract/rules/taxes"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

// A document may print several tables and lists with amounts, and a table may have rows that are no items: subtotals,
// breakdowns, taxes, payments. This file chooses the rows that add up to the document's total.

// entryKind says how likely an entry is a line item, from the most likely to the least.
type entryKind int

const (
	goods      entryKind = iota // goods or a service
	note                        // an amount without a quantity or price, in a table whose items have them
	adjustment                  // a discount or a surcharge
)

// entry is a candidate for a line item.
type entry struct {
	cells     []doc.Field
	row       *layout.Row // has the amount
	amount    int64       // in units of the last decimal; 0 if the entry has none
	kind      entryKind
	isFreight bool // the entry is freight in a plain list, where that is an item
	isGuess   bool // only its amount, which equals a total, shows that the entry is an item

	isAmbiguous bool // see item
}

func newEntry(cells []doc.Field, row *layout.Row, kind entryKind) entry {
	return entry{cells: cells, row: row, amount: sumLineTotals([][]doc.Field{cells}), kind: kind}
}

// isDescribed reports whether e has a description or an article number.
func (e entry) isDescribed() bool {
	text := validate.Cell(e.cells, "description")
	return text != nil && value.HasLetters(text.Value, 1) || validate.HasField(e.cells, "article_no")
}

// isPriced reports whether e has a quantity and a unit price that lead to its amount.
func (e entry) isPriced() bool {
	price := validate.Cell(e.cells, "unit_price")
	return price != nil && price.Confidence == validate.CellProven
}

// isMispriced reports whether e has a quantity other than 1 and a unit price that do not lead to its amount.
func (e entry) isMispriced() bool {
	quantity := validate.Cell(e.cells, "quantity")
	return quantity != nil && quantity.Value != "1" && validate.HasField(e.cells, "unit_price") && !e.isPriced()
}

func sumEntries(entries []entry) (sum int64) {
	for _, e := range entries {
		sum += e.amount
	}
	return sum
}

// without returns a copy of entries without those for which drop returns true.
func without(entries []entry, drop func(entry) bool) []entry {
	return slices.DeleteFunc(slices.Clone(entries), drop)
}

// selector chooses the line items of one table definition.
type selector struct {
	*Reader
	spec           doc.FieldSpec
	adjustmentRows map[int]bool

	totals      []int64 // the amounts that the items may add up to, in units of the last decimal
	isExtracted bool    // totals are the values of fields, and not just labelled amounts
}

func (r *Reader) newSelector(spec doc.FieldSpec, totals Totals) *selector {
	s := &selector{Reader: r, spec: spec, adjustmentRows: totals.AdjustmentRows}
	sum, _ := validate.TableSumOf(r.page.Type, spec, doc.Result{Fields: totals.Fields})
	for _, thousandths := range sum.Amounts() {
		n, _ := value.Scaled(value.FormatScaled(thousandths, value.MaxDecimals), r.page.CurrencyDecimals())
		s.totals = append(s.totals, n)
	}
	if s.isExtracted = len(s.totals) > 0; !s.isExtracted {
		for n := range r.labelledTotals() {
			s.totals = append(s.totals, n)
		}
		if net, _ := taxes.Totals(r.taxes.Find()); net != 0 {
			s.totals = append(s.totals, net)
		}
	}
	return s
}

// matches reports whether sum, which consists of the given number of amounts, is one of the totals.
func (s *selector) matches(sum int64, amounts int) bool {
	return slices.ContainsFunc(s.totals, func(total int64) bool { return value.Abs(sum-total) <= validate.RoundingTolerance(amounts) })
}

func (s *selector) addsUp(entries []entry) bool {
	sum := sumEntries(entries)
	return sum != 0 && s.matches(sum, len(entries))
}

// choose returns the line items. Tables with a header come first, then a table without one, a list and a single item.
// If none adds up, choose returns the rows of the most likely kind of table, and a later check reports their sum.
func (s *selector) choose() []entry {
	headed, ok := s.chooseHeaded()
	if ok || validate.Column(s.spec, "description") < 0 || validate.Column(s.spec, "line_total") < 0 {
		return headed
	}
	// A table with descriptions more likely has a misread amount than is no table of items, unless it is an annex.
	replaces := func(other []entry) bool {
		return !slices.ContainsFunc(headed, entry.isDescribed) ||
			s.isExtracted && (len(other) > len(headed) || headed[0].row.Page > other[0].row.Page)
	}
	headerless, ok := s.chooseRows([][]entry{s.readHeaderlessTable(s.spec)})
	if ok && replaces(headerless) {
		return headerless
	}
	listed, ok := s.chooseRows([][]entry{s.readSummedList()})
	if ok && s.isExtracted && replaces(listed) {
		return s.withParent(listed)
	}
	if s.isExtracted && len(headerless) == 0 {
		if single := s.readSingleItem(); len(single) > 0 && replaces(single) {
			return single
		}
	}
	switch {
	case len(headed) > 0:
		return headed
	case len(listed) > len(headerless) && (len(listed) > 1 || !s.isExtracted): // the products may hold in only some rows
		return listed
	}
	return headerless
}

// withParent returns the single item that the entries of list break down, if it stands directly above them, or else list.
func (s *selector) withParent(list []entry) []entry {
	single := s.readSingleItem()
	if len(single) == 0 || single[0].row.Index != list[0].row.Index-1 || single[0].amount != sumEntries(list) {
		return list
	}
	single[0].isGuess = false
	return single
}

// maxAmountColumns is the number of columns, from the right, that are tried as the column of the amounts.
const maxAmountColumns = 5

// chooseHeaded returns the items of the tables with a header, and whether they add up. If they do not, or if their
// prices do not lead to their amounts, it tries the other columns of amounts. Of equally good columns it takes the one
// further left, which usually holds the net amounts.
func (s *selector) chooseHeaded() (best []entry, ok bool) {
	best, ok = s.chooseRows(s.readTables(s.spec, 0))
	mispriced := count(best, entry.isMispriced)
	if len(best) == 0 || len(best) > grid.MaxSampleRows || ok && mispriced == 0 ||
		!s.isExtracted && slices.ContainsFunc(best, entry.isPriced) { // the total of these amounts may have no label
		return best, ok
	}
	for fromRight := maxAmountColumns; fromRight > 0; fromRight-- {
		other, addsUp := s.chooseRows(s.readTables(s.spec, fromRight))
		if n := count(other, entry.isMispriced); addsUp && (!ok || n < mispriced && isNetOf(other, best)) {
			best, ok, mispriced = other, true, n
		}
	}
	return best, ok
}

// isNetOf reports whether net can be the same entries as gross with their amounts before tax, and has as many prices
// that lead to their amounts.
func isNetOf(net, gross []entry) bool {
	return len(net) == len(gross) && value.Abs(sumEntries(net)) <= value.Abs(sumEntries(gross)) && count(net, entry.isPriced) >= count(gross, entry.isPriced)
}

// chooseRows returns the entries of tables that add up, after leaving out as few kinds of rows as possible. If none do,
// it returns the goods of all tables and false.
func (s *selector) chooseRows(tables [][]entry) ([]entry, bool) {
	if slices.ContainsFunc(tables, func(t []entry) bool { return slices.ContainsFunc(t, entry.isDescribed) }) {
		tables = slices.DeleteFunc(tables, func(t []entry) bool { return !slices.ContainsFunc(t, entry.isDescribed) })
	}
	kinds := []entryKind{goods, note}
	if s.isExtracted {
		kinds = append(kinds, adjustment)
	}
	asPrinted := func(entries []entry) []entry { return entries }
	for step, trim := range []func([]entry) []entry{asPrinted, s.beforeSummary, withoutSubtotals, withoutBreakdowns, withoutPayments} {
		for _, kind := range kinds {
			trimmed := make([][]entry, len(tables))
			for i, t := range tables {
				trimmed[i] = trim(s.upTo(kind, t))
			}
			if run := s.findRun(trimmed); run != nil {
				rest := s.withoutTaxes(run)
				rest[0].isGuess = len(rest) == 1 && (step > 0 || len(run) > 1) && !rest[0].isPriced()
				if !rest[0].isGuess || s.isExtracted {
					return rest, true
				}
			}
		}
	}
	all := s.upTo(goods, slices.Concat(tables...))
	return without(all, func(e entry) bool { return !e.isDescribed() && s.taxes.IsRateRow(e.row.Index) && !e.isPriced() }), false
}

// upTo returns the entries that are at least as likely to be items as the given kind.
func (s *selector) upTo(kind entryKind, entries []entry) []entry {
	return without(entries, func(e entry) bool {
		return e.kind > kind || kind < adjustment && s.adjustmentRows[e.row.Index] && !e.isFreight
	})
}

// findRun returns the entries of consecutive tables that add up, or nil. It prefers the run with the most entries, so a
// detailed table wins over its summary, and then the first, so a table wins over its copy in an annex.
func (s *selector) findRun(tables [][]entry) []entry {
	sums := make([]int64, len(tables))
	for i, t := range tables {
		sums[i] = sumEntries(t)
	}
	var best [][]entry
	most := 0
	for from := range tables {
		sum, n := int64(0), 0
		for to := from; to < len(tables); to++ {
			sum, n = sum+sums[to], n+len(tables[to])
			// Any table adds up to a total of zero together with its negative, so only all tables may.
			if isWhole := from == 0 && to == len(tables)-1; n > most && (sum != 0 || isWhole && s.isExtracted && hasAmounts(tables)) && s.matches(sum, n) {
				best, most = tables[from:to+1], n
			}
		}
	}
	return slices.Concat(best...)
}

func hasAmounts(tables [][]entry) bool {
	return slices.ContainsFunc(tables, func(t []entry) bool {
		return slices.ContainsFunc(t, func(e entry) bool { return e.amount != 0 })
	})
}

// beforeSummary returns the entries above the totals or the tax summary, where the table's end was not recognised: the
// entries add up, and no priced item follows.
func (s *selector) beforeSummary(entries []entry) []entry {
	sum := sumEntries(entries)
	for k, e := range slices.Backward(entries) {
		if e.isPriced() && e.isDescribed() {
			break
		}
		sum -= e.amount
		isSummary := !e.isDescribed() || taxes.HasKeyword(e.row.Text) || locale.Has("sums", e.row.Text) || s.matches(e.amount, 1)
		if k > 0 && isSummary && sum != 0 && s.matches(sum, k) {
			return entries[:k]
		}
	}
	return entries
}

// withoutSubtotals returns entries without those whose amount is the sum of the entries above, since the start or since
// the last subtotal.
func withoutSubtotals(entries []entry) (out []entry) {
	var all, section int64
	for _, e := range entries {
		if e.amount != 0 && !e.isPriced() && (e.amount == all || e.amount == section) {
			section = 0
			continue
		}
		out, all, section = append(out, e), all+e.amount, section+e.amount
	}
	return out
}

// withoutBreakdowns returns entries with either an entry or the entries below it that add up to its amount. It keeps
// those parts if only they are priced.
func withoutBreakdowns(entries []entry) (out []entry) {
	for i := 0; i < len(entries); i++ {
		whole, rest, n := entries[i], entries[i].amount, 0
		for rest != 0 && n < maxSummedLines && i+n+1 < len(entries) {
			n++
			rest -= entries[i+n].amount
		}
		switch parts := entries[i+1 : i+1+n]; {
		case rest != 0 || n == 1 && whole.isPriced() && parts[0].isPriced():
			out = append(out, whole)
		case !whole.isPriced() && slices.ContainsFunc(parts, entry.isPriced):
		default:
			out, i = append(out, whole), i+n
		}
	}
	return out
}

// withoutPayments returns entries without payments, deducted advances and balances from earlier invoices.
func withoutPayments(entries []entry) []entry {
	return without(entries, func(e entry) bool {
		return locale.Has("previous balances", e.row.Text) ||
			e.amount < 0 && slices.ContainsFunc([]locale.Kind{"advances deducted", "advances", "payments"}, func(k locale.Kind) bool { return locale.Has(k, e.row.Text) })
	})
}

// withoutTaxes returns entries without those that state the tax, if the others add up too. The entries then added up
// to the gross total only because they included the tax.
func (s *selector) withoutTaxes(entries []entry) []entry {
	for _, isTax := range []func(entry) bool{
		func(e entry) bool { return !e.isDescribed() || !e.isPriced() && taxes.HasKeyword(e.row.Text) },
		func(e entry) bool { return !e.isDescribed() },
	} {
		if rest := without(entries, isTax); s.addsUp(rest) {
			return rest
		}
	}
	return entries
}
