package sums

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/check"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/taxes"
	"github.com/recto-edge/recto/node/extract/value"
)

// settleTaxes moves to the front the net, tax and gross amounts that the tax
// table proves, for every check of the form net+tax=gross. The table is believed
// when basis and tax together stand on the document as an amount of their own.
func (r *Reader) settleTaxes(t doc.Type, ranked [][]page.Scored, proven map[int]bool) {
	rows := r.taxes.Find()
	netField, taxField, grossField, ok := check.TaxCheck(t)
	if !ok || len(rows) == 0 {
		return
	}
	net, tax := r.taxedBy(rows)
	gross := r.page.LastAmount(net + tax)
	if gross == nil && tax > 0 && slices.ContainsFunc(rows, func(x taxes.Row) bool { return x.Basis.Value == firstValue(ranked[taxField]) }) {
		r.put(taxField, tax, taxes.Amounts(rows), ranked) // a part has no tax; "10 % VAT of 90.00  9.00"
	}
	if gross == nil || tax == 0 {
		return
	}
	for i, n := range []int64{net, tax, net + tax} {
		f, total := []int{netField, taxField, grossField}[i], i == 2
		if total && len(ranked[f]) > 0 && smaller(ranked[f][0], net+1) {
			ranked[f][0].Score = min(ranked[f][0].Score, refutedScore) // the total is more than what is taxed
		}
		without := !total && untaxedSum(ranked[taxField]) // net and nothing are a total as well
		if len(ranked[f]) > 0 && !without && (ranked[f][0].Score >= ProvenScore && (total || ranked[f][0].Method == page.ByScorer) || r.roundedFrom(ranked[f][0], n)) {
			continue // a total with a label may be rounded: it stays
		}
		if r.promote(f, n, ranked) {
			proven[f] = true
		}
	}
}

// taxedBy adds up what the rows of a tax table tax, and the taxes.
func (r *Reader) taxedBy(rows []taxes.Row) (net, tax int64) {
	for _, x := range rows {
		net, tax = net+x.Net(), tax+x.Amount.Minor()
	}
	return net, tax
}

// untaxedSum says whether what was chosen for the tax is nothing, or no more than a till rounds by.
func untaxedSum(tax []page.Scored) bool {
	n, ok := value.Minor(firstValue(tax))
	return ok && value.Abs(n) <= page.MaxTwin
}

func smaller(c page.Scored, than int64) bool {
	n, ok := value.Minor(c.Value)
	return ok && n >= 0 && n < than
}

// promote puts the amount n first among the candidates of field f, if it stands
// on the document.
func (r *Reader) promote(f int, n int64, ranked [][]page.Scored) bool {
	for k, c := range ranked[f] {
		if v, ok := value.Minor(c.Value); ok && v == n {
			c.Score = max(c.Score, summedScore)
			ranked[f] = append([]page.Scored{c}, append(ranked[f][:k:k], ranked[f][k+1:]...)...)
			return true
		}
	}
	c := r.page.LastAmount(n)
	if c == nil {
		return false
	}
	s := page.Scored{Candidate: *c, Features: r.page.FeaturesOf(*c), Score: summedScore, Method: "sum"}
	ranked[f] = append([]page.Scored{s}, ranked[f]...)
	return true
}

// includedTax answers the tax that a line says to be part of the likeliest total, at a rate it
// prints: "incl. 19 % VAT 1.90" under 11.90. It says which fields that proves. A receipt of two
// items would else pass for a net amount and its tax, since these too make the total.
func (r *Reader) includedTax(t doc.Type, ranked [][]page.Scored) map[int]bool {
	proven := map[int]bool{}
	_, tax, gross, ok := check.TaxCheck(t)
	if !ok || len(ranked[gross]) == 0 {
		return proven
	}
	total, _ := value.Minor(ranked[gross][0].Value)
	tips, alone := r.tips(), r.oneRate()
	for _, rw := range r.page.Layout.Rows {
		if total <= 0 || !taxes.TaxWord.MatchString(rw.Text) {
			continue
		}
		for _, p := range r.page.OnRow(rw.Index, doc.Percent) {
			rate := value.Hundredths(p.Value)
			for _, a := range r.page.OnRow(rw.Index, doc.Money) {
				n, ok := value.Minor(a.Value)
				of := func(total int64) bool { return taxes.Within(total, n, rate) }
				if ok && n > 0 && a.Decimals == 2 && rate > 0 && rate <= taxes.MaxRate*100 && (of(total) || of(total-tips) || alone && slices.ContainsFunc(r.page.OnRow(rw.Index, doc.Money), func(b page.Candidate) bool { return b.Minor() > n && b.Minor() < total && of(b.Minor()) })) && r.promote(tax, n, ranked) {
					proven[tax] = true
					return proven
				}
			}
		}
	}
	return proven
}

// oneRate says whether one row alone has the rate of a tax.
func (r *Reader) oneRate() bool {
	n := 0
	for _, rw := range r.page.Layout.Rows {
		if taxes.TaxWord.MatchString(rw.Text) && slices.ContainsFunc(r.page.OnRow(rw.Index, doc.Percent), func(p page.Candidate) bool { return value.Hundredths(p.Value) > 0 }) {
			n++
		}
	}
	return n == 1
}

// tips gives what was paid for service, of which there is no tax.
func (r *Reader) tips() (sum int64) {
	for _, c := range r.page.Candidates {
		if n, ok := value.Minor(c.Value); ok && c.Type == doc.Money && c.Decimals == 2 && taxes.Served(r.page.Layout.Rows[c.Row].Text) {
			sum += n
		}
	}
	return sum
}
