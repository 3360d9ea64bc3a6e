package items

import (
	"regexp"
	"strings"

	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/taxes"
	"github.com/recto-edge/recto/node/extract/value"
)

var (
	zeroRate   = regexp.MustCompile(`^[Oo]\s?%`) // a nought read as a letter
	rateBegins = regexp.MustCompile(`^\d{1,2}(?:[.,]\d{1,2})?\s?%`)
)

// splitRate takes tax rates from among quantities, where the two columns stand so close
// that their words run together: "10 pcs 19 %".
func splitRate(ps []layout.Piece) (quantities, rates []layout.Piece) {
	for _, p := range ps {
		cut := p.At.To
		for k := p.At.From; p.Row != nil && k < p.At.To; k++ {
			if rateBegins.MatchString(p.Row.TextOf(layout.Span{From: k, To: p.At.To})) {
				cut = k
				break
			}
		}
		if cut == p.At.To {
			quantities = append(quantities, p)
			continue
		}
		if cut > p.At.From {
			at := layout.Span{From: p.At.From, To: cut}
			quantities = append(quantities, layout.Piece{Row: p.Row, At: at, Text: p.Row.TextOf(at)})
		}
		at := layout.Span{From: cut, To: p.At.To}
		rates = append(rates, layout.Piece{Row: p.Row, At: at, Text: p.Row.TextOf(at)})
	}
	if len(quantities) == 0 {
		return ps, nil // a discount, or a quantity in per cent
	}
	return quantities, rates
}

// rate puts the tax rate that one of the pieces holds.
func (m *rowMaker) rate(ps []layout.Piece) {
	for _, p := range ps {
		if zeroRate.MatchString(p.Text) {
			m.put("tax_rate", "0", p, cellSure, "table")
			return
		}
		if v, ok := value.CanonicalPercent(strings.Trim(p.Text, "()[]"), m.r.page.Hints); ok && value.Hundredths(v) >= 0 && value.Hundredths(v) <= taxes.MaxRate*100 {
			m.put("tax_rate", v, p, cellSure, "table")
			return
		}
		if f := value.PercentForm.FindStringSubmatch(p.Text); f != nil {
			if v, ok := value.CanonicalPercent(f[1], m.r.page.Hints); ok {
				m.put("tax_rate", v, p, cellSure, "table")
				return
			}
		}
	}
}
