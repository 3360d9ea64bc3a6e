package lesson

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/party"
	"github.com/recto-edge/recto/node/extract/value"
)

// misreadMargin is how far below the best score a candidate is still tested as a misreading of a confirmed value.
const misreadMargin = 0.4

// addCorrectedCandidates appends to list, for each likely candidate that may be an OCR misreading of a value
// previously confirmed for this vendor, a copy with the confirmed value.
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

// correctMisreading returns the previously confirmed value of which the candidate c may be an OCR misreading, and
// whether all, part or none of c was corrected. likely reports whether c scores near the best candidate. An
// unlikely candidate is tested only if it lies between the same lines as the confirmed value did.
func (v *VendorMemory) correctMisreading(r *Reader, spec doc.FieldSpec, c *page.Scored, likely bool) (string, page.Nearness) {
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

// correctAddressLines returns the address c with each line that OCR misread replaced by the matching one of the
// confirmed lines, and whether any was replaced. It works per line because a vendor's branches may share all lines
// but the last.
func (r *Reader) correctAddressLines(c *page.Scored, lines map[string]int) (string, page.Nearness) {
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

// numbersReadClearly reports whether every number in a confirmed line was read on the page with high confidence.
// Otherwise the address may be that of another branch.
func numbersReadClearly(line string, conf map[string]float64) bool {
	for _, w := range strings.Fields(line) {
		if form := value.Squash(w); value.HasDigit(form) && conf[form] < value.CertainWord {
			return false
		}
	}
	return true
}
