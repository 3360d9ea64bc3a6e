package extract

import (
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/fields"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/pattern"
	"github.com/recto-edge/recto/node/extract/structured/mrz"
	"github.com/recto-edge/recto/node/extract/value"
)

// A machine-readable zone has no century, its names have no check digit, and letters pass for fillers in it. What is printed
// beside it for people says the same in full.

// oldest is how many years a holder has at most when the paper expires.
const oldest = 110

// besideZone completes what a zone says by the rest of the page, and holds both against each other.
func besideZone(t doc.Type, zone []doc.Field, pages []doc.Page) (fs []doc.Field, warnings []string) {
	fs = slices.Clone(zone)
	reading := doc.Reading{Pages: pages}
	var rows []string
	for _, rw := range layout.Of(reading).Rows {
		if strings.Count(rw.Text, "<") < 2 {
			for _, c := range rw.Cells {
				rows = append(rows, rw.TextOf(c))
			}
			fs = numbered(fs, rw, reading)
		}
	}
	for i := range fs {
		switch f := &fs[i]; f.Name {
		case "birth_date":
			century(f, copyOf(fs, "expiry_date").Value, rows)
		case "surname", "given_names":
			lastName(f, rows)
		}
	}
	if others := contradicted(fs, fields.Pick(reading, t)); len(others) > 0 {
		for _, i := range others {
			fs[i].FailedChecks = with(fs[i].FailedChecks, page.FoundOnPage)
		}
		warnings = append(warnings, "The machine-readable zone names another person than the page beside it.")
	}
	if mrz.Holders(zones(pages)) > 1 {
		for i := range fs {
			fs[i].FailedChecks = with(fs[i].FailedChecks, "one-person")
		}
		warnings = append(warnings, "There are papers of several people on the pages, and only one of them was read: scan each by itself.")
	}
	return fs, warnings
}

// licenceField begins a line of a European driving licence, whose fields are numbered the same in all countries.
var licenceField = pattern.New(`^\W{0,2}([123])\s?[.,]\s?(\S.*)$`)

// numbered adds what a driving licence says on a line and its zone does not: names in full, and the day of birth.
func numbered(fs []doc.Field, rw *layout.Row, in doc.Reading) []doc.Field {
	m := licenceField.FindStringSubmatch(rw.Text)
	if m == nil || copyOf(fs, "mrz_format").Value != "FRA-DL" {
		return fs
	}
	box := rw.Box
	f := doc.Field{Raw: m[2], Value: value.Tidy(m[2]), Type: doc.Name, Page: in.Pages[rw.Page].Number, Box: &box, Source: layout.SourceOf(in.Pages[rw.Page]),
		Method: "label", Confidence: inDoubt, Checks: []string{page.FoundOnPage}}
	f.Name = map[string]string{"1": "surname", "2": "given_names", "3": "birth_date"}[m[1]]
	if short := named(fs, f.Name); short != nil {
		if f.Name == "surname" && len(f.Value) > len(short.Value) && strings.HasPrefix(value.Squash(f.Value), value.Squash(short.Value)) {
			short.Value = strings.ToUpper(f.Value) // the zone has room for eight letters
		}
		return fs
	}
	if f.Name == "birth_date" {
		days := value.FindDates(m[2], value.Hints{})
		if len(days) == 0 {
			return fs
		}
		f.Type, f.Value = doc.Date, days[0].Value
	}
	return append(fs, f)
}

// century takes the year of birth in full from the page. Of who may be a child or a hundred years old only that tells.
func century(f *doc.Field, expiry string, rows []string) {
	const day = len("2006-01-02")
	if len(f.Value) != day || len(expiry) < 4 {
		return
	}
	year := value.Int(f.Value[:4])
	before := strconv.Itoa(year-100) + f.Value[4:]
	switch said := datesOf(rows); {
	case said[f.Value]:
	case said[before]:
		f.Value = before
	case value.Int(expiry[:4])-(year-100) <= oldest:
		f.Confidence = min(f.Confidence, inDoubt)
	}
}

// datesOf gives all dates on rows, read with the day and with the month first.
func datesOf(rows []string) map[string]bool {
	out := map[string]bool{}
	for _, row := range rows {
		for _, monthFirst := range []bool{false, true} {
			for _, d := range value.FindDates(row, value.Hints{MonthFirst: monthFirst}) {
				out[d.Value] = true
			}
		}
	}
	return out
}

// lastName adds the initial to a name that the zone leaves in doubt, where the page has it.
func lastName(f *doc.Field, rows []string) {
	if len(f.Alternatives) == 0 {
		return
	}
	short, long := value.Squash(f.Value), value.Squash(f.Alternatives[0].Value)
	seen := false
	for _, row := range rows {
		if row = value.Squash(row); strings.HasSuffix(row, long) {
			f.Value, f.Alternatives = f.Alternatives[0].Value, nil
			return
		}
		seen = seen || strings.HasSuffix(row, short)
	}
	if !seen {
		f.Confidence = min(f.Confidence, inDoubt)
	}
}

// contradicted gives the fields of a zone that are another person's than the page names at its captions: the surname, and with it
// the number or the day of birth.
func contradicted(zone, seen []doc.Field) []int {
	var out []int
	for _, name := range []string{"surname", "number", "birth_date"} {
		i, shown := slices.IndexFunc(zone, func(f doc.Field) bool { return f.Name == name && f.Value != "" }), copyOf(seen, name)
		if i >= 0 && shown.Confidence >= clearly && isOther(zone[i], shown) {
			out = append(out, i)
		} else if name == "surname" {
			return nil
		}
	}
	if len(out) < 2 {
		return nil
	}
	return out
}

// isOther says whether two values differ by more than misreading explains. Years of birth may differ by their century.
func isOther(f, shown doc.Field) bool {
	a, b := value.Squash(f.Value), value.Squash(shown.Value)
	longer := max(len(a), len(b))
	return 2*value.Distance(a, b, longer) > longer && !strings.Contains(a, b) && !strings.Contains(b, a) || f.Name == "birth_date" && f.Value[4:] != shown.Value[4:]
}
