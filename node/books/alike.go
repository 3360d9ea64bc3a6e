package books

import (
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/value"
)

// The signs by which two documents seem to be one paper.
const (
	signNumber = "number"
	signSeller = "seller"
	signDay    = "day"
	signSum    = "sum"
)

// newYear is after how long a supplier may give a number again: many begin anew each year.
const newYear = 300 * 24 * time.Hour

// paper is what is compared of a document.
type paper struct {
	doc.Facts
	sure    bool // its number was accepted
	picture bool // its number was read from a picture, where letters are taken for others
}

func paperOf(r doc.Record) paper {
	p := paper{Facts: r.Result.Facts()}
	if f := r.Result.Field("invoice_number"); f != nil && f.Value != "" {
		p.sure, p.picture = f.Accepted, f.Source == doc.FromOCR
	}
	return p
}

// near says whether two documents are worth a closer look.
func (p paper) near(o paper) bool {
	return p.Credit == o.Credit && (doc.NumberKey(p.Number) != "" && doc.NumberKey(p.Number) == doc.NumberKey(o.Number) || p.sameSum(o))
}

// alike gives what speaks for two documents being one paper; nil where that is not enough to ask.
func (p paper) alike(o paper) []string {
	if !p.near(o) {
		return nil
	}
	sum, number := p.sameSum(o), p.sameNumber(o)
	sumAlone := sum && (!p.sure || !o.sure || p.misread(o))
	if !number && !sumAlone {
		return nil // before names are compared, which takes long: a day may bring hundreds of invoices of one amount
	}
	seller := p.seller(o)
	switch {
	case number && seller == oneSeller && (sum || p.soon(o)), number && sum && seller != twoSellers:
	case sumAlone && seller == oneSeller:
	default:
		return nil
	}
	var signs []string
	for _, s := range []struct {
		holds bool
		name  string
	}{{number, signNumber}, {seller == oneSeller, signSeller}, {p.Issued != "" && p.Issued == o.Issued, signDay}, {sum, signSum}} {
		if s.holds {
			signs = append(signs, s.name)
		}
	}
	return signs
}

// sameNumber says whether two numbers are the same as printed. In scans letters may stand for digits.
func (p paper) sameNumber(o paper) bool {
	a, b := doc.NumberKey(p.Number), doc.NumberKey(o.Number)
	if a == "" || a != b {
		return false
	}
	return p.picture || o.picture || bare(p.Number) == bare(o.Number)
}

// bare is a number without what stands between its letters and digits.
func bare(number string) string {
	return strings.TrimLeft(strings.Map(func(r rune) rune {
		if value.IsAlnum(r) {
			return r
		}
		return -1
	}, strings.ToUpper(number)), "0")
}

// confused are pairs of characters that a scan takes for each other, beside those that NumberKey makes
// one. Neighbours such as 5 and 6 are none: numbers that follow each other differ in them.
var confused = []string{"17", "38", "08", "5S", "8B", "2Z", "6G", "06", "4A", "39", "0D", "0Q", "UV", "1T", "7T"}

// misread says whether different numbers may be the same one, read wrongly or in part.
func (p paper) misread(o paper) bool {
	a, b := doc.NumberKey(p.Number), doc.NumberKey(o.Number)
	if a == b {
		return true
	}
	if len(a) > len(b) {
		a, b = b, a
	}
	if len(a) >= 4 && strings.HasSuffix(b, a) {
		return true // one has the words or the year that stand before it as well
	}
	if !p.picture && !o.picture || len(a) != len(b) || len(a) < 4 {
		return false
	}
	wrong := 0
	for i := range len(a) {
		if a[i] != b[i] {
			if wrong++; !slices.ContainsFunc(confused, func(c string) bool { return c == a[i:i+1]+b[i:i+1] || c == b[i:i+1]+a[i:i+1] }) {
				return false
			}
		}
	}
	return wrong <= 2
}

func (p paper) sameSum(o paper) bool {
	return p.SumKey() != "" && p.SumKey() == o.SumKey() && (p.Currency == o.Currency || p.Currency == "" || o.Currency == "")
}

// soon says whether two papers are of one time, or of an unknown one.
func (p paper) soon(o paper) bool {
	a, err := time.Parse(time.DateOnly, p.Issued)
	b, err2 := time.Parse(time.DateOnly, o.Issued)
	return err != nil || err2 != nil || a.Sub(b).Abs() < newYear
}

// sellers is how the sellers of two papers stand to each other.
type sellers int

const (
	unclear sellers = iota
	oneSeller
	twoSellers
)

// seller says whether two papers are of one supplier. Names alone never prove that they are of two: one
// may be misread, or a brand.
func (p paper) seller(o paper) sellers {
	if p.Supplier != "" && o.Supplier != "" { // the site's list says it
		if p.Supplier == o.Supplier {
			return oneSeller
		}
		return twoSellers
	}
	if p.TaxID != "" && o.TaxID != "" {
		if value.Compact(p.TaxID) == value.Compact(o.TaxID) {
			return oneSeller
		}
		if value.VATFormed(p.TaxID) && value.VATFormed(o.TaxID) && distance(p.TaxID, o.TaxID) > 1 {
			return twoSellers
		}
	}
	if sameName(p.Vendor, o.Vendor) {
		return oneSeller
	}
	return unclear
}

// sameName says whether two names are one, but for legal forms, marks and a few misread letters.
func sameName(a, b string) bool {
	a, b = nameKey(a), nameKey(b)
	if a == "" || b == "" {
		return false
	}
	if len(a) > len(b) {
		a, b = b, a
	}
	return a == b || len(a) >= 5 && strings.Contains(b, a) || distance(a, b) <= len(a)/6
}

func nameKey(name string) string {
	if short := value.Squash(value.LegalForm.ReplaceAllString(name, "")); short != "" {
		return short
	}
	return value.Squash(name)
}

// distance is how many characters are to be changed, added or taken away to make b of a.
func distance(a, b string) int {
	x, y := []rune(a), []rune(b)
	row := make([]int, len(y)+1)
	for j := range row {
		row[j] = j
	}
	for i := range x {
		last := row[0]
		row[0] = i + 1
		for j := range y {
			cost := last
			if x[i] != y[j] {
				cost++
			}
			last = row[j+1]
			row[j+1] = min(cost, last+1, row[j]+1)
		}
	}
	return row[len(y)]
}
