package sums

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/check"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/taxes"
	"github.com/recto-edge/recto/node/extract/value"
)

// sumsUp is a net sum, its taxes and the total that they come to, one under the other.
type sumsUp struct {
	net, total page.Candidate
	taxes      []page.Candidate
}

// settleColumn takes for the total of an invoice what a net sum and the taxes right under it come to, whatever their captions: the sum
// of the items before a discount is called a total, too. It changes nothing where the page sums up several times, or has a larger total.
func (r *Reader) settleColumn(t doc.Type, ranked [][]page.Scored, proven map[int]bool) {
	net, tax, gross, ok := check.TaxCheck(t)
	if !ok || r.page.FieldHinted("payable") < 0 {
		return
	}
	var found []sumsUp
	for _, rw := range r.page.Layout.Rows {
		if s, ok := r.sumsUpFrom(rw); ok {
			found = append(found, s)
		}
	}
	if len(found) != 1 || len(ranked[gross]) > 0 && ranked[gross][0].Minor() > found[0].total.Minor() {
		return
	}
	s := found[0]
	r.put(gross, s.total.Minor(), []page.Candidate{s.total}, ranked)
	r.put(net, s.net.Minor(), []page.Candidate{s.net}, ranked)
	r.put(tax, taxes.Sum(s.taxes), s.taxes, ranked)
	proven[net], proven[tax], proven[gross] = true, true, true
}

// sumsUpFrom reads such a column from the row of its net sum on.
func (r *Reader) sumsUpFrom(first *layout.Row) (sumsUp, bool) {
	net, ok := r.lastOn(first)
	s, sum := sumsUp{net: net}, net.Minor()
	if !ok {
		return s, false
	}
	below := r.page.Layout.Below(first, mostTaxes+1)
	for k := 0; k+1 < len(below); k++ {
		tax, ok := r.lastOn(below[k])
		if !ok || !r.inColumn(net, tax) || 100*tax.Minor() > taxes.MaxRate*net.Minor() || !taxes.TaxWord.MatchString(below[k].Text) || taxes.Exempt.MatchString(below[k].Text) {
			break
		}
		s.taxes, sum = append(s.taxes, tax), sum+tax.Minor()
		if s.total, ok = r.lastOn(below[k+1]); ok && s.total.Minor() == sum && r.inColumn(net, s.total) {
			return s, true
		}
	}
	return s, false
}

const (
	mostTaxes  = 4 // by rate, under a net sum
	columnEdge = 3 // heights of letters by which the ends of its amounts differ at most
)

// lastOn gives the last amount on a row, where it is more than nothing.
func (r *Reader) lastOn(rw *layout.Row) (page.Candidate, bool) {
	var last page.Candidate
	for _, c := range r.page.OnRow(rw.Index, doc.Money) {
		if c.At.To > last.At.To {
			last = c
		}
	}
	return last, last.Value != "" && last.Minor() > 0
}

func (r *Reader) inColumn(a, b page.Candidate) bool {
	return value.Abs(int64(a.Box[2]-b.Box[2])) <= int64(columnEdge*r.page.Layout.Heights[a.Page])
}
