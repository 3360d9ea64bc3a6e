package template

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// grade rates the evidence that a document comes from the issuer of a sample.
type grade int

const (
	noEvidence      grade = iota
	slightEvidence        // a misread or misplaced name, or half of the identifiers
	weakEvidence          // the name in its place, or most of the identifiers
	certainEvidence       // one of these, where the sample has nothing else
	fullEvidence          // the name and an identifier
)

// identifyIssuer returns the newest of the candidates with the best evidence, or nil. The result is not certain if
// another supplier in the same layout has equally good evidence. displaced is Match.Displaced.
func (s *Set) identifyIssuer(
	p *Page, cells map[hash][]rect, candidates []*Sample, similar map[*Sample]float64,
) (best *Sample, certain, displaced bool) {
	grades, left := map[*Sample]grade{}, map[*Sample]bool{}
	for _, c := range candidates {
		grades[c] = s.gradeIssuer(c, p, cells)
		if left[c] = grades[c] > noEvidence && similar[c] >= minSupplierSimilarity && !p.isScan() && p.isDisplaced(c, cells); left[c] {
			grades[c] = min(grades[c], slightEvidence)
		}
		if grades[c] > grades[best] {
			best = c
		}
	}
	certain = grades[best] >= certainEvidence && !slices.ContainsFunc(candidates, func(c *Sample) bool {
		return grades[c] == grades[best] && similar[c] >= minSupplierSimilarity && !isSameSupplier(best, c)
	})
	return best, certain, left[best] && p.printsName(best.Supplier)
}

// gradeIssuer rates the evidence that the document p comes from the issuer of a sample. Identifiers that several
// suppliers print, such as the buyer's or a factor's account, do not count.
func (s *Set) gradeIssuer(sample *Sample, p *Page, cells map[hash][]rect) grade {
	own, shared := 0, 0
	for _, mark := range sample.Marks {
		if p.IdentifiesIssuer != nil && !p.IdentifiesIssuer(mark, sample.Supplier) {
			continue
		}
		if slices.ContainsFunc(s.lookup(markIndexKey(mark)), func(o *Sample) bool { return !hasSimilarName(o, sample) }) {
			continue
		}
		if own++; p.identifiers()[mark] {
			shared++
		}
	}
	inPlace := slices.ContainsFunc(sample.Names, func(n namePlace) bool { return n.isOn(cells) })
	switch {
	case shared > 0 && (inPlace || shared >= 2 && 2*shared > own && p.printsName(sample.Supplier)):
		return fullEvidence
	case inPlace && own == 0, sample.Supplier != "" && len(sample.Names) == 0 && shared >= 2 && 3*shared >= 2*own:
		return certainEvidence
	case inPlace || 2*shared > own:
		return weakEvidence
	case shared > 0 && (p.isScan() && 2*shared >= own || p.printsName(sample.Supplier)), p.isScan() && p.isHeadedBy(sample.Supplier):
		return slightEvidence
	}
	return noEvidence
}

// MayBeNamesake reports whether only its name identifies the supplier, while fs, the fields of a document of type t, have
// a seller's VAT ID or a bank account that no sample has. Values from OCR may be misread, and do not count. m may be nil.
func (m *Match) MayBeNamesake(t doc.Type, fs []doc.Field) bool {
	if m == nil || !m.Certain || len(m.Samples) == 0 {
		return false
	}
	isNew := func(f doc.Field) bool {
		spec, _ := t.Field(f.Name)
		if f.Source != doc.FromText || spec.Role() != doc.RoleSellerVAT && spec.Type != doc.IBAN {
			return false
		}
		mark := MarkOf(f.Value)
		return m.page.identifiers()[mark] && !slices.ContainsFunc(m.Samples, func(s *Sample) bool {
			return slices.Contains(s.Marks, mark) || slices.Contains(s.VATIDs, mark) || s.Value(f.Name) == f.Value
		})
	}
	if !slices.ContainsFunc(fs, isNew) {
		return false
	}
	cells := m.page.cells(false)
	return !slices.ContainsFunc(m.Samples, func(s *Sample) bool {
		return len(s.Names) == 0 || m.set.gradeIssuer(s, m.page, cells) == fullEvidence
	})
}

// printsName reports whether a name is printed anywhere in the document.
func (p *Page) printsName(name string) bool {
	printed, known := p.names[name]
	if !known {
		printed = value.Squash(name) != "" && len(p.findValue(doc.Name, name)) > 0
		p.names[name] = printed
	}
	return printed
}

// isHeadedBy reports whether one of the first rows of a scan is the name, allowing for a few misread letters.
func (p *Page) isHeadedBy(name string) bool {
	const letterheadRows, lettersPerError = 6, 8
	want := lettersOf(value.Squash(name))
	for _, row := range p.rows[:min(len(p.rows), letterheadRows)] {
		limit := len(want) / lettersPerError
		if want != "" && value.Distance(lettersOf(value.Squash(row.TextOf(row.Cells[0]))), want, limit) <= limit {
			return true
		}
	}
	return false
}

// isSameSupplier reports whether two samples name the same supplier, or one corrected the name that the other has.
func isSameSupplier(a, b *Sample) bool {
	replaced := func(s *Sample, name string) bool {
		for _, f := range s.Fields {
			if f.Wrong != "" && f.Value == s.Supplier && SupplierKey(f.Wrong) == SupplierKey(name) {
				return true
			}
		}
		return false
	}
	return a.Supplier == b.Supplier || SupplierKey(a.Supplier) == SupplierKey(b.Supplier) || replaced(a, b.Supplier) || replaced(b, a.Supplier)
}

// hasSimilarName reports whether two samples may name the same supplier in different spellings, or one names none.
func hasSimilarName(a, b *Sample) bool {
	return isSameSupplier(a, b) || a.Supplier == "" || b.Supplier == "" || masterdata.RelatedNames(a.Supplier, b.Supplier)
}
