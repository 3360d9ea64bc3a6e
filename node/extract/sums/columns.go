package sums

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/check"
	"github.com/recto-edge/recto/node/extract/page"
)

// maxColumnRows bounds the rows of a table that is added up.
const maxColumnRows = 40

// totalsInColumns answers net, tax and gross where they are the last row of a table that has a column
// for each: the rows above come to them. The first of these rows adds up just as well, and is no total.
func (r *Reader) totalsInColumns(t doc.Type, ranked [][]page.Scored, proven map[int]bool) {
	net, tax, gross, ok := check.TaxCheck(t)
	if !ok || len(ranked[gross]) == 0 {
		return
	}
	chosen := ranked[gross][0]
	for _, rw := range slices.Backward(r.page.Layout.Rows) {
		last, ok := r.threeOn(rw.Index)
		if !ok || rw.Index < chosen.Row {
			continue
		}
		if first := r.addedUp(last, rw.Index); first < 0 || chosen.Row < first { // that total is of something else
			continue
		}
		for i, f := range []int{net, tax, gross} {
			r.putParts(f, last[i:i+1], ranked)
			proven[f] = true
		}
		return
	}
}

// threeOn gives the amounts of a row that has three, of which two make the largest: that is the last, and
// the smallest of them, the tax, is before it.
func (r *Reader) threeOn(row int) ([]page.Candidate, bool) {
	all := slices.DeleteFunc(slices.Clone(r.page.OnRow(row, doc.Money)), func(c page.Candidate) bool { return c.Decimals != 2 })
	if len(all) != 3 {
		return nil, false
	}
	slices.SortStableFunc(all, func(a, b page.Candidate) int { return int(a.Minor() - b.Minor()) })
	all[0], all[1] = all[1], all[0]
	return all, all[1].Minor() > 0 && all[0].Minor()+all[1].Minor() == all[2].Minor()
}

// addedUp gives the first of the rows above one that come to it in every column; -1 when none do. Over the tax, which is the second,
// rates may stand alone.
func (r *Reader) addedUp(last []page.Candidate, row int) int {
	sums := make([]int64, len(last))
	for i := row - 1; i >= max(0, row-maxColumnRows) && r.page.Layout.Rows[i].Page == r.page.Layout.Rows[row].Page; i-- {
		above := r.page.OnRow(i, doc.Money)
		for k, c := range last {
			reach := c.Box.H()
			at := slices.IndexFunc(above, func(a page.Candidate) bool { return a.Box[2] >= c.Box[2]-reach && a.Box[2] <= c.Box[2]+reach })
			if at >= 0 {
				sums[k] += above[at].Minor()
			}
		}
		if !slices.ContainsFunc([]int{0, 1, 2}, func(k int) bool { return sums[k] != last[k].Minor() && (k != 1 || sums[k] != 0) }) {
			return i
		}
	}
	return -1
}
