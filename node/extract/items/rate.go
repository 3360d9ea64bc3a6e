package items

import (
	"regexp"
	"strings"

	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/taxes"
	"github.com/recto-edge/recto/node/extract/value"
)

// rateForm is a rate with its sign.
const rateForm = `\d{1,2}(?:[.,]\d+)?\s?%`

var rateBegins = regexp.MustCompile(`^` + rateForm)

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
			quantities = append(quantities, piece(p.Row, p.At.From, cut))
		}
		rates = append(rates, piece(p.Row, cut, p.At.To))
	}
	if len(quantities) == 0 {
		return ps, nil // a discount, or a quantity in per cent
	}
	return quantities, rates
}

// rateOf reads the text of a cell as a tax rate.
func (r *Reader) rateOf(s string) (string, bool) {
	if strings.HasPrefix(strings.ToUpper(strings.Replace(s, " ", "", 1)), "O%") { // a nought read as a letter
		return "0", true
	}
	if v, ok := value.CanonicalPercent(strings.Trim(s, "()[]"), r.page.Hints); ok && value.Hundredths(v) >= 0 && value.Hundredths(v) <= taxes.MaxRate*100 {
		return v, true
	}
	if f := value.PercentForm.FindStringSubmatch(s); f != nil {
		return value.CanonicalPercent(f[1], r.page.Hints)
	}
	return "", false
}

// isRate says whether the text of a cell may be a tax rate.
func (r *Reader) isRate(s string) bool {
	_, ok := r.rateOf(s)
	return ok || strings.Contains(s, "%")
}
