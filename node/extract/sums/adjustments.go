package sums

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/check"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/taxes"
	"github.com/recto-edge/recto/node/extract/value"
)

// adjustment is a row that takes something off the sum of the line items, or adds to it: a
// discount, freight.
type adjustment struct {
	page.Candidate
	added    bool
	carriage bool
	cents    int64 // without its sign, which is printed or not
}

const (
	maxAdjustments = 12 // rows that are tried
	// ProvenScore is the score from which on an amount may prove others.
	ProvenScore = 0.5
)

// adjusted is a check base-taken?+added?=net, by the indexes of its fields.
type adjusted struct{ base, taken, added, net int }

func adjustedCheck(t doc.Type) (adjusted, bool) {
	for _, c := range t.Checks {
		x, ok := check.ParseSum(t, c)
		if ok && len(x) == 4 && !x[0].Optional && x[1].Optional && x[1].Sign < 0 && x[2].Optional && x[2].Sign > 0 {
			return adjusted{x[0].Field, x[1].Field, x[2].Field, x[3].Field}, true
		}
	}
	return adjusted{}, false
}

// deriveAdjustments answers the sums of what was taken off and added between the line items
// and the net total (EN 16931, BT-106 to BT-109), where a page prints each discount and charge on
// a row of its own, or the sum of the line items nowhere. Nothing is derived that does not
// come to the net total: then it gives the field for the sum of the line items, of which is only
// known that it is another one; else -1. rows are those of the discounts and charges that a sum has proven.
func (r *Reader) deriveAdjustments(t doc.Type, ranked [][]page.Scored, proven map[int]bool) (open int, rows map[int]bool) {
	x, ok := adjustedCheck(t)
	if !ok {
		return -1, nil
	}
	r.dropParts(x, ranked)
	defer func() { unsigned(ranked, x) }()
	items := r.itemAmounts()
	if n, _ := value.Minor(firstValue(ranked[x.added])); n != 0 && n == taxes.Sum(items) { // "Total charges" are all items
		ranked[x.base], ranked[x.added] = append(ranked[x.added][:1:1], ranked[x.base]...), nil
	}
	all := slices.DeleteFunc(r.adjustments(), func(a adjustment) bool {
		return a.carriage && slices.ContainsFunc(items, func(c page.Candidate) bool { return c.Row == a.Row })
	})
	printed := len(ranked[x.net]) > 0 && ranked[x.net][0].Score >= ProvenScore
	for k, net := range netWorths(t, ranked, x.net, printed) {
		base, changes := adjustmentsByWord(net, bases(ranked[x.base], items, all), all)
		if base == nil {
			continue
		}
		rows = r.takeAdjustments(x, base, changes, ranked, proven)
		if (k > 0 || !printed) && !r.promote(x.net, net, ranked) {
			ranked[x.net] = nil // what was thought of is another amount
		}
		return -1, rows
	}
	_, _, gross, _ := check.TaxCheck(t)
	total, _ := value.Minor(firstValue(ranked[gross]))
	net, _ := value.Minor(firstValue(ranked[x.net]))
	if printed && (len(all) > 0 || total != net && total == taxes.Sum(items)) { // shops print their prices with the tax
		return x.base, nil
	}
	return -1, nil
}

// dropParts takes from the sum of the line items what is taxed at one of several rates, and from what is
// taken off or added numbers of something else: they have no decimals, as amounts have.
func (r *Reader) dropParts(x adjusted, ranked [][]page.Scored) {
	ts := r.taxes.Find()
	ranked[x.base] = slices.DeleteFunc(slices.Clone(ranked[x.base]), func(c page.Scored) bool {
		return len(ts) > 1 && slices.ContainsFunc(ts, func(t taxes.Row) bool { return t.Rate.Row == c.Row && t.Basis.Row == c.Row })
	})
	for _, f := range []int{x.taken, x.added} {
		ranked[f] = slices.DeleteFunc(slices.Clone(ranked[f]), func(c page.Scored) bool { return c.Decimals == 0 && c.Currency == "" && r.items.Decimals() })
	}
}

// netWorths gives what the net total may be: the one that is printed; the total without its tax, which
// America does not print, and others only before freight; and where no tax is found, the total itself.
func netWorths(t doc.Type, ranked [][]page.Scored, net int, printed bool) []int64 {
	var out []int64
	if printed {
		out = append(out, ranked[net][0].Minor())
	}
	_, tax, gross, ok := check.TaxCheck(t)
	if !ok || len(ranked[gross]) == 0 || ranked[gross][0].Score < ProvenScore {
		return out
	}
	all, _ := value.Minor(ranked[gross][0].Value)
	switch {
	case len(ranked[tax]) == 0 || ranked[tax][0].Score < page.MinScore:
		out = append(out, all)
	case ranked[tax][0].Score >= 2*page.MinScore:
		if part, _ := value.Minor(ranked[tax][0].Value); !slices.Contains(out, all-part) {
			out = append(out, all-part)
		}
	}
	return out
}

// adjustmentsByWord finds the longest run of adjustments that changes one of bases to the net total.
func adjustmentsByWord(net int64, bases [][]page.Candidate, all []adjustment) (base []page.Candidate, changes []adjustment) {
	for n := len(all); n > 0; n-- {
		for from := 0; from+n <= len(all); from++ {
			for _, base := range bases {
				sum := taxes.Sum(base)
				for _, a := range all[from : from+n] {
					sum += a.change()
				}
				if sum == net {
					return base, all[from : from+n]
				}
			}
		}
	}
	return nil, nil
}

func (a adjustment) change() int64 {
	if a.added {
		return a.cents
	}
	return -a.cents
}

// adjustments gives the rows of which a cell begins with a word for what is taken off or
// added, and that end in an amount, top to bottom.
func (r *Reader) adjustments() []adjustment {
	var out []adjustment
	for _, rw := range r.page.Layout.Rows {
		for _, cell := range rw.Cells {
			text := rw.TextOf(cell)
			last := rw.Tokens[cell.To-1].Text // a note may stand close before it
			carriage := taxes.CarriageStart.MatchString(text) || taxes.CarriageStart.MatchString(last)
			added := carriage || taxes.AddedStart.MatchString(text)
			if !added && !taxes.TakenStart.MatchString(text) || strings.HasPrefix(text, "(") {
				continue // in brackets it tells what was taken off a price
			}
			var amount page.Candidate
			for _, c := range r.page.OnRow(rw.Index, doc.Money) {
				if c.At.From > max(cell.From, amount.At.From) {
					amount = c
				}
			}
			if n, ok := value.Minor(amount.Value); ok && n != 0 && amount.Decimals == 2 && len(out) < maxAdjustments {
				out = append(out, adjustment{amount, added, carriage, value.Abs(n)})
			}
			break
		}
	}
	return out
}

// itemAmounts gives the amounts of the line items; nil when not each has one.
func (r *Reader) itemAmounts() []page.Candidate {
	var out []page.Candidate
	for _, row := range r.items.Entries() {
		at := r.printed(check.Cell(row, "line_total"))
		if at == nil {
			return nil
		}
		out = append(out, *at)
	}
	return out
}

// dropItems takes amounts of line items from those of the sums that nothing has proven: the head of
// their column, or a word in their text, only looks like the label of a sum.
func (r *Reader) dropItems(ranked [][]page.Scored, proven map[int]bool) {
	on := map[int]bool{}
	for _, row := range r.items.Entries() {
		if at := r.printed(check.Cell(row, "line_total")); at != nil {
			on[at.Row] = true
		}
	}
	if len(on) < 2 {
		return // the amount of one item may stand for the sum
	}
	for f, spec := range r.page.Fields {
		if spec.Type == doc.Money && spec.Hint != "largest" && !proven[f] {
			ranked[f] = slices.DeleteFunc(slices.Clone(ranked[f]), func(c page.Scored) bool { return on[c.Row] && (c.Relation == page.Below || c.Label < 1) })
		}
	}
}

// bases gives what may be the sum of the line items: amounts that are printed as such, and
// the amounts of the items themselves, which the adjustments are none of.
func bases(printed []page.Scored, items []page.Candidate, but []adjustment) [][]page.Candidate {
	var out [][]page.Candidate
	for _, c := range printed[:min(len(printed), sumDepth)] {
		if c.Decimals == 2 {
			out = append(out, []page.Candidate{c.Candidate})
		}
	}
	items = slices.DeleteFunc(items, func(c page.Candidate) bool {
		return slices.ContainsFunc(but, func(a adjustment) bool { return a.Row == c.Row })
	})
	if len(items) > 0 {
		out = append(out, items)
	}
	return out
}

// printed gives the amount that a cell of a table was read from; nil when there is none.
func (r *Reader) printed(cell *doc.Field) *page.Candidate {
	for i := range r.page.Candidates {
		c := &r.page.Candidates[i]
		if cell != nil && cell.Box != nil && c.Type == doc.Money && c.Value == cell.Value && c.Box == *cell.Box && r.page.PageNumber(c.Page) == cell.Page {
			return c
		}
	}
	return nil
}

// takeAdjustments answers the fields of a check whose sum holds, and gives the rows of its parts.
func (r *Reader) takeAdjustments(x adjusted, base []page.Candidate, of []adjustment, ranked [][]page.Scored, proven map[int]bool) (rows map[int]bool) {
	r.put(x.base, taxes.Sum(base), base, ranked)
	rows = map[int]bool{}
	for _, a := range of {
		rows[a.Row] = true
	}
	for f, added := range map[int]bool{x.taken: false, x.added: true} {
		var parts []page.Candidate
		for _, a := range of {
			if a.added == added {
				a.Value = strings.TrimPrefix(a.Value, "-")
				parts = append(parts, a.Candidate)
			}
		}
		if n, _ := value.Minor(firstValue(ranked[f])); len(parts) > 0 && (!proven[f] || n != taxes.Sum(parts)) { // printed as a sum too
			r.putParts(f, parts, ranked)
			proven[f] = true
		}
	}
	proven[x.base], proven[x.net] = true, true
	return rows
}

func firstValue(list []page.Scored) string {
	if len(list) == 0 {
		return ""
	}
	return list[0].Value
}

// unsigned drops the minus of what is taken off, where the net total has none.
func unsigned(ranked [][]page.Scored, x adjusted) {
	if len(ranked[x.net]) == 0 || strings.HasPrefix(ranked[x.net][0].Value, "-") || len(ranked[x.taken]) == 0 {
		return
	}
	c := &ranked[x.taken][0]
	c.Value = strings.TrimPrefix(c.Value, "-")
}
