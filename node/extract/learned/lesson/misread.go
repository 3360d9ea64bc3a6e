package lesson

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/party"
)

// misreadMargin is how far below the best score a candidate is still tested as a misreading of a confirmed value.
const misreadMargin = 0.4

// addCorrectedCandidates uses values that reviewers confirmed for this vendor to correct OCR errors. list holds
// the candidates for the field that spec defines. If a likely candidate looks like a misreading of a confirmed
// value, a copy with the confirmed value is appended. It returns the extended list.
func (v *VendorMemory) addCorrectedCandidates(r *Reader, spec doc.FieldSpec, list []page.Scored) []page.Scored {
	if len(v.Lasts[spec.Name]) == 0 {
		return list
	}
	forms, best := map[string]bool{}, bestScore(list)
	for k := range list {
		forms[value.CompareForm(spec.Type, list[k].Value)] = true
	}
	for k := range len(list) {
		corrected, near := v.correctMisreading(r, spec, &list[k], list[k].Score >= best-misreadMargin)
		if form := value.CompareForm(spec.Type, corrected); near != page.NotNear && !forms[form] {
			forms[form] = true
			c := list[k]
			c.Value, c.Near = corrected, near
			list = append(list, c)
		}
	}
	return v.addTornCandidates(r, spec, list, forms)
}

// correctMisreading corrects OCR errors in the candidate c by comparing it with values that reviewers confirmed
// for this vendor. It returns the corrected value, and whether all, part or none of c was corrected.
//
// Set likely if c scores nearly as well as the best candidate. Any other candidate is corrected only if it lies
// between the same lines as the confirmed value did.
func (v *VendorMemory) correctMisreading(r *Reader, spec doc.FieldSpec, c *page.Scored, likely bool) (string, page.CorrectionLevel) {
	confirmed := v.Lasts[spec.Name]
	if likely {
		if corrected, _, ok := value.Spell(c.Raw, r.wordConfidences(c)).Nearest(c.Value, spec.Type, confirmed); ok {
			return corrected, page.NearInAll
		}
	}
	if confirmed[c.Value] == 0 && (likely || r.fitOf(c, v.Notes[spec.Name]).ends > 0) {
		return r.correctAddressLines(c, v.Lines[spec.Name])
	}
	return "", page.NotNear
}

// correctAddressLines corrects OCR errors in the address c, line by line. lines counts the address lines known
// from the vendor's reviewed documents. It returns the corrected address, with NearInPart if any line was replaced
// and NotNear otherwise. Lines are corrected separately because a vendor's branches may share all lines but the
// last.
func (r *Reader) correctAddressLines(c *page.Scored, lines map[string]int) (string, page.CorrectionLevel) {
	parts, read := slices.Clone(c.Lines), strings.Split(c.Raw, "\n")
	if len(parts) < 2 || len(parts) != len(read) {
		return "", page.NotNear
	}
	near, conf := page.NotNear, r.wordConfidences(c)
	unmarked := map[string]int{}
	for line, n := range lines {
		unmarked[line[len(houseNumberPrefix.FindString(line)):]] += n
	}
	for k, part := range parts {
		mark := houseNumberPrefix.FindString(part)
		corrected, numbered, ok := value.Spell(read[k][len(houseNumberPrefix.FindString(read[k])):], conf).Nearest(part[len(mark):], c.Type, unmarked)
		if ok && (!numbered || numbersReadClearly(corrected, conf)) {
			parts[k], near = mark+corrected, page.NearInPart
		}
	}
	return party.JoinLines(parts), near
}

// houseNumberPrefix matches the "No." in "No. 16A", which a vendor may print on only some documents.
var houseNumberPrefix = locale.NewPattern(`(?i)^{numbers}[.:\s]*`)

// wordConfidences returns the highest OCR confidence of each normalised word in the rows of c.
func (r *Reader) wordConfidences(c *page.Scored) map[string]float64 {
	out := map[string]float64{}
	for _, rw := range r.Page.Layout.Rows {
		if rw.Page != c.Page || rw.Box[3] < c.Box[1] || rw.Box[1] > c.Box[3] {
			continue
		}
		for _, t := range rw.Tokens {
			out[t.Squash] = max(out[t.Squash], t.Conf)
		}
	}
	return out
}

// numbersReadClearly reports whether OCR read every number in an address line with high confidence. line comes
// from an address that a reviewer confirmed earlier. conf maps the normalised words on the current page to their
// OCR confidence. If a number is unclear, the page may show the address of another branch.
func numbersReadClearly(line string, conf map[string]float64) bool {
	for _, w := range strings.Fields(line) {
		if form := value.Squash(w); value.HasDigit(form) && conf[form] < value.CertainWord {
			return false
		}
	}
	return true
}
