// Package mrz reads the machine readable zone of passports, visas and identity
// cards (ICAO 9303: TD1, TD2, TD3, MRV-A, MRV-B, and the French card of before
// 2021) from words that OCR has read.
//
// OCR reads such zones badly: it loses count of fillers and confuses letters
// with digits. The package aligns and repairs lines by their check digits and
// says of each field whether its digit holds. It guarantees that a field with
// the check "check-digit" agrees with the digit printed; it never invents a
// zone: without dates or numbers that hold there is none.
package mrz

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
)

// Read finds the zone on pages and gives its fields: document_type, country,
// number, nationality, birth_date, sex, expiry_date, surname, given_names,
// optional_data, personal_number, mrz_format (TD1 …) and mrz, the zone itself. False means that no
// zone was found.
//
// Value of a date is ISO 8601, Raw is as it stands in the zone. The zone has
// no century: an expiry of 00 to 69 is taken for 20xx, of 70 to 99 for 19xx;
// a birth is the latest date at least a year before the expiry. Sex is M, F or
// "<" for unspecified. Of several zones the one that holds best is given.
func Read(pages []doc.Page) ([]doc.Field, bool) {
	all := find(pages)
	if len(all) == 0 {
		return nil, false
	}
	return all[0].fields(), true
}

// Holders counts the people whose papers lie on the pages. Two zones are of two of them when both numbers hold as they were
// read, and neither these nor the names agree.
func Holders(pages []doc.Page) int {
	var people []zone
	for _, z := range find(pages) {
		number := z.checks["number"]
		if !number.ok || number.repairs > 0 || slices.ContainsFunc(people, func(o zone) bool {
			return o.checks["number"].value == number.value || o.names()[0].value == z.names()[0].value && o.checks["birth_date"].value == z.checks["birth_date"].value
		}) {
			continue
		}
		people = append(people, z)
	}
	return len(people)
}

// find gives all zones, the one that holds best first.
func find(pages []doc.Page) []zone {
	var out []zone
	for _, p := range pages {
		lines := candidates(p)
		for i := range lines {
			for _, l := range layouts {
				if i+l.lines > len(lines) || !together(lines[i:i+l.lines]) {
					continue
				}
				if p.Source == doc.FromText && l.lines > 1 && !slices.ContainsFunc(lines[i:i+l.lines], mayHaveFillers) {
					continue
				}
				if z, ok := readZone(lines[i:i+l.lines], l, p.Number); ok {
					out = append(out, z)
				}
			}
		}
	}
	slices.SortStableFunc(out, func(a, b zone) int { return cmp.Compare(b.score, a.score) })
	return out
}

// mayHaveFillers reports whether a line of a page with a text layer has a filler, as the name in a zone of several
// lines does, or was read by OCR, which may lose fillers.
func mayHaveFillers(l textLine) bool { return l.confidence < 1-1e-9 || strings.Contains(l.text, "<") }

// Band says where on a page a zone seems to be, so that the reader can look
// there again with more pixels: all neighbouring lines that have a zone's
// characters, with a margin. False when no line has two fillers in a row, as every zone does:
// single brackets and small letters, which count as fillers, occur in any text.
func Band(p doc.Page) (doc.Box, bool) {
	lines := candidates(p)
	var band doc.Box
	height := 0
	for i, l := range lines {
		if strings.Count(l.text, "<") >= 2 {
			if height == 0 || together(lines[i-1:i+1]) {
				band = band.Union(l.box)
			} else {
				band = l.box // the zone is the last thing on a document
			}
			height = max(height, l.box.H())
		}
	}
	if !slices.ContainsFunc(lines, textLine.hasDoubleFiller) {
		return doc.Box{}, false
	}
	side := max(band.W()/12, 2*height) // runs of fillers at the end are easily lost
	return doc.Box{max(band[0]-side, 0), max(band[1]-3*height, 0), min(band[2]+side, p.Width), min(band[3]+3*height, p.Height)}, true
}

// together says whether lines stand one below the other without much between.
func together(lines []textLine) bool {
	for i := 1; i < len(lines); i++ {
		a, b := lines[i-1].box, lines[i].box
		if gap := (b[1]+b[3])/2 - (a[1]+a[3])/2; gap <= 0 || gap > 4*max(a.H(), b.H()) || b[0] > a[2] || a[0] > b[2] {
			return false
		}
	}
	return true
}

// fields makes the fields of a zone.
func (z *zone) fields() []doc.Field {
	var out []doc.Field
	add := func(f doc.Field, s span) {
		if f.Value == "" {
			return
		}
		b := z.box(s)
		f.Page, f.Box, f.Source, f.Method = z.page, &b, doc.FromMRZ, "checksum"
		out = append(out, f)
	}
	head := z.lines[0]
	code, isKnown := country(head[2:5])
	z.put(0, 2, fit(code, 3))
	kind := letters(head[:2])
	if kind[0] == 'P' && strings.Contains("KCX", kind[1:]) {
		kind = "P<" // a filler misread: no passport is of these kinds
	}
	if z.layout.lines == 1 {
		kind = z.layout.prefix[:2]
	}
	if kind == "IO" || kind == "IQ" {
		kind = "ID" // the commonest kind of card
	}
	z.put(0, 0, kind)
	add(doc.Field{Name: "document_type", Type: doc.Identifier, Value: strings.TrimRight(kind, "<"), Raw: head[:2], Confidence: z.sure(0, sureUnchecked)}, span{0, 0, 2})
	add(doc.Field{Name: "country", Type: doc.Identifier, Value: code, Raw: head[2:5], Confidence: z.sure(0, sureCode(isKnown))}, span{0, 2, 5})
	for _, p := range z.layout.parts {
		add(z.field(p), span{p.line, p.from, p.to})
	}
	names := z.names()
	for i, name := range []string{"surname", "given_names"} {
		f := doc.Field{Name: name, Type: doc.Name, Value: names[i].value, Raw: names[i].raw, Confidence: z.sure(names[i].at.line, sureUnchecked)}
		if initial := z.initial(); initial != "" && names[i].value != "" && (i == 1 || names[1].value == "") {
			f.Alternatives = []doc.Alternative{{Value: f.Value + " " + initial, Confidence: f.Confidence / 2}}
		}
		add(f, names[i].at)
	}
	add(doc.Field{Name: "mrz_format", Type: doc.Identifier, Value: z.layout.name, Confidence: z.sure(0, sureUnchecked)}, span{0, 0, z.layout.width})
	whole := doc.Field{Name: "mrz", Type: doc.Text, Value: strings.Join(z.lines, "\n"), Raw: strings.Join(z.raw, "\n"), Confidence: z.sure(0, sureWhole)}
	if whole.Source = doc.FromMRZ; z.composite || len(z.layout.composite) > 0 {
		accept.Check(&whole, "composite-check-digit", z.composite)
	}
	add(whole, span{0, 0, z.layout.width})
	box := out[len(out)-1].Box
	for _, l := range z.at {
		*box = box.Union(l.box)
	}
	return out
}

// field makes the field of one part.
func (z *zone) field(p part) doc.Field {
	for _, number := range z.layout.parts {
		if number.rest == p.from && number.line == p.line && p.digit == 0 {
			p.from += len(number.restOf(z.lines[p.line])) // that is of the number
		}
	}
	raw := z.raw[p.line][p.from:p.to]
	f := doc.Field{Name: p.name, Type: doc.Identifier, Source: doc.FromMRZ, Raw: strings.TrimRight(raw, "<"), Value: bare(z.lines[p.line][p.from:p.to])}
	c, isChecked := z.checks[p.name]
	switch {
	case isChecked:
		f.Value = bare(c.value)
		if p.date {
			f.Type, f.Value = doc.Date, z.date(p.name, c.value)
		}
		f.Confidence = sureChecked(c)
		if z.edited[p.line] && !p.date {
			f.Confidence = min(f.Confidence, sureAmbiguous) // another edit could make the digit hold as well
		}
		accept.Check(&f, accept.CheckDigit, c.ok)
		for _, o := range c.others[:min(len(c.others), 3)] {
			f.Alternatives = append(f.Alternatives, doc.Alternative{Value: bare(o), Confidence: f.Confidence / float64(len(c.others)+1)})
		}
	case p.date:
		f.Type, f.Value, f.Confidence = doc.Date, z.date(p.name, digits(raw)), z.sure(p.line, sureFormed)
	case p.name == "sex":
		f.Type, f.Raw = doc.Text, raw
		f.Value, f.Confidence = sex(raw), z.sure(p.line, sureFormed)
		z.put(p.line, p.from, f.Value)
	case p.code:
		code, ok := country(raw)
		f.Value, f.Confidence = code, z.sure(p.line, sureCode(ok))
		z.put(p.line, p.from, fit(code, p.to-p.from))
	case z.composite:
		f.Confidence = sureFormed
		accept.Check(&f, "composite-check-digit", true)
	default:
		f.Confidence = z.sure(p.line, sureFree)
	}
	return f
}

// Confidences in the values of a zone. Only the first is enough by itself; those from sureWhole on are accepted where all check digits hold.
const (
	sureHolds     = 0.995 // its check digit holds as it was read
	sureFormed    = 0.97  // it has a fixed form, is a known code, or the zone's last digit covers it
	sureUnchecked = 0.95  // a name or the like, or a value whose digit holds after one repair
	sureWhole     = 0.9   // all lines as they were read
	sureFree      = 0.8   // free text, or one of several repairs that hold
	sureUnknown   = 0.7   // a code that no country has
	sureAmbiguous = 0.6   // its line was edited to fit
	sureGuessed   = 0.5   // its repair is in doubt
	sureFailed    = 0.3   // its check digit fails
	perRepair     = 0.05  // taken off for each further repair
)

// sure is a confidence for what no digit checks: what the reader said of the
// line, no more than most.
func (z *zone) sure(line int, most float64) float64 {
	return max(0, min(most, z.at[line].confidence))
}

func sureCode(known bool) float64 {
	if known {
		return sureFormed
	}
	return sureUnknown
}

// sureChecked is the confidence of a field with a check digit: one in ten
// wrong readings passes it, and more when characters were exchanged.
func sureChecked(c checked) float64 {
	switch {
	case !c.ok:
		return sureFailed
	case c.repairs == 0:
		return sureHolds
	case c.doubt:
		return sureGuessed
	case len(c.others) > 0:
		return sureFree
	}
	return sureUnchecked - perRepair*float64(c.repairs-1)
}

// bare is a value without its fillers.
func bare(s string) string { return strings.ReplaceAll(s, "<", "") }

func sex(raw string) string {
	switch raw {
	case "M", "N", "H", "W":
		return "M"
	case "F", "E", "P":
		return "F"
	}
	return "<"
}

// date is a zone's date as ISO 8601, as much of it as is known.
func (z *zone) date(name, s string) string {
	year, ok := yearOf(s)
	if !ok || !isDate(s) {
		return ""
	}
	if name != "expiry_date" { // the latest year before the end
		if year = 2000 + year%100; year >= z.endYear() {
			year -= 100
		}
	}
	day, _, _ := strings.Cut(fmt.Sprintf("%d-%s-%s", year, s[2:4], s[4:6]), "-<<")
	return day
}

// yearOf reads the two digits that s begins with as a year from 1970 to 2069.
func yearOf(s string) (int, bool) {
	if len(s) < 2 || strings.Trim(s[:2], "0123456789") != "" {
		return 0, false
	}
	return 1970 + (int(s[0]-'0')*10+int(s[1]-'0')+30)%100, true
}

// endYear is the year before which the holder was born: that of the expiry, or
// of issue for the French card, whose number begins with it.
func (z *zone) endYear() int {
	expiry := z.checks["expiry_date"].value
	if year, ok := yearOf(expiry); ok && isDate(expiry) {
		return year
	}
	if year, ok := yearOf(digits(z.checks["number"].value)); ok && z.layout.prefix != "" {
		return year
	}
	return 2020
}
