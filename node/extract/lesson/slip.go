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

// likelyLead is how far behind the best score a candidate is still tried as a confirmed
// value misread.
const likelyLead = 0.4

// withNear adds, for each likely candidate that may be a confirmed value misread, that
// value as another reading of it.
func (v *VendorMemory) withNear(r *Reader, spec doc.FieldSpec, list []page.Scored) []page.Scored {
	if len(v.Lasts[spec.Name]) == 0 {
		return list
	}
	forms, best := map[string]bool{}, bestScore(list)
	for k := range list {
		forms[value.CompareForm(spec.Type, list[k].Value)] = true
	}
	for k := range len(list) {
		last, near := v.misread(r, spec, &list[k], list[k].Score >= best-likelyLead)
		if form := value.CompareForm(spec.Type, last); near != page.NotNear && !forms[form] {
			forms[form] = true
			c := list[k]
			c.Value, c.Near = last, near
			list = append(list, c)
		}
	}
	return v.withTorn(r, spec, list, forms)
}

// misread gives the value that c may be misread from: a confirmed one, or one with lines of
// it. An unlikely candidate is tried only where it stands between the lines that the
// confirmed one stood between.
func (v *VendorMemory) misread(r *Reader, spec doc.FieldSpec, c *page.Scored, likely bool) (string, page.Nearness) {
	lasts := v.Lasts[spec.Name]
	if likely {
		if last, _, ok := value.Spell(c.Raw, r.surely(c)).Nearest(c.Value, spec.Type, lasts); ok {
			return last, page.NearInAll
		}
	}
	if lasts[c.Value] == 0 && (likely || r.fitOf(c, v.Notes[spec.Name]).ends > 0) {
		return r.nearLines(c, v.Lines[spec.Name])
	}
	return "", page.NotNear
}

// nearLines gives an address of which some lines are lines of a confirmed one misread, with
// these as they were confirmed: branches of a vendor may share all lines but the last.
func (r *Reader) nearLines(c *page.Scored, lines map[string]int) (string, page.Nearness) {
	parts, read := slices.Clone(c.Lines), strings.Split(c.Raw, "\n")
	if len(parts) < 2 || len(parts) != len(read) {
		return "", page.NotNear
	}
	near, conf := page.NotNear, r.surely(c)
	unmarked := map[string]int{}
	for line, n := range lines {
		unmarked[line[len(houseMark.FindString(line)):]] += n
	}
	for k, part := range parts {
		mark := houseMark.FindString(part)
		last, numbered, ok := value.Spell(read[k][len(houseMark.FindString(read[k])):], conf).Nearest(part[len(mark):], c.Type, unmarked)
		if ok && (!numbered || numbersShown(last, conf)) {
			parts[k], near = mark+last, page.NearInPart
		}
	}
	return party.JoinLines(parts), near
}

// houseMark stands before the number of a house on some papers of a vendor, and not on others: "No. 16A".
var houseMark = locale.NewPattern(`(?i)^{numbers}[.:\s]*`)

// surely gives how surely the words in the rows of a candidate were read, in the form of squash;
// of a word that stands there more than once, the surest.
func (r *Reader) surely(c *page.Scored) map[string]float64 {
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

// numbersShown says whether each number of a confirmed line was read beyond doubt on the page:
// another branch has another number, unless the page repeats this one.
func numbersShown(line string, conf map[string]float64) bool {
	for _, w := range strings.Fields(line) {
		if form := value.Squash(w); value.HasDigit(form) && conf[form] < value.CertainWord {
			return false
		}
	}
	return true
}
