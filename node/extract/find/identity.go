package find

import (
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/lookup"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/extract/read"
	"github.com/recto-edge/recto/node/extract/read/mrz"
)

// A machine-readable zone (MRZ) omits the century, has no check digit for names, and its letters can be mistaken
// for fillers. The printed text next to it has the same data in full.

// maxHolderAge is the maximum age of a holder, in years, when the document expires.
const maxHolderAge = 110

// completeMRZ adds details from an identity document's printed text to zone, the fields read from its
// machine-readable zone (MRZ). An example is the century of the date of birth. It returns the completed fields. It
// also returns warnings if the MRZ contradicts the printed text or the pages show documents of several people.
func completeMRZ(t doc.Type, zone []doc.Field, pages []doc.Page) (fs []doc.Field, warnings []doc.Warning) {
	fs = slices.Clone(zone)
	reading := doc.Reading{Pages: pages}
	var rows []string
	for _, rw := range layout.Arrange(reading).Rows {
		if strings.Count(rw.Text, "<") < 2 {
			for _, c := range rw.Cells {
				rows = append(rows, rw.TextOf(c))
			}
			fs = addLicenceField(fs, rw, reading)
		}
	}
	for i := range fs {
		switch f := &fs[i]; f.Name {
		case "birth_date":
			resolveBirthCentury(f, lookup.FieldOrZero(fs, "expiry_date").Value, rows)
		case "surname", "given_names":
			resolveAmbiguousName(f, rows)
		}
	}
	if others := mismatchedMRZFields(fs, fields.Pick(reading, t)); len(others) > 0 {
		for _, i := range others {
			accept.Check(&fs[i], accept.FoundOnPage, false)
		}
		warnings = append(warnings, doc.NewWarning(doc.WarnMRZOtherPerson))
	}
	if mrz.Holders(read.Zones(pages)) > 1 {
		for i := range fs {
			accept.Check(&fs[i], "one-person", false)
		}
		warnings = append(warnings, doc.NewWarning(doc.WarnSeveralPeople))
	}
	return fs, warnings
}

// licenceField matches a numbered line of a European driving licence. The numbering is the same in all countries.
var licenceField = pattern.New(`^\W{0,2}([123])\s?[.,]\s?(\S.*)$`)

// addLicenceField reads one numbered row of a French driving licence and adds its value to fs. The value is a full
// name or the date of birth, which the licence's machine-readable zone lacks. For any other row, fs is returned
// unchanged.
func addLicenceField(fs []doc.Field, row *layout.Row, reading doc.Reading) []doc.Field {
	m := licenceField.FindStringSubmatch(row.Text)
	if m == nil || lookup.FieldOrZero(fs, "mrz_format").Value != "FRA-DL" {
		return fs
	}
	box := row.Box
	f := doc.Field{Raw: m[2], Value: value.Tidy(m[2]), Type: doc.Name, Page: reading.Pages[row.Page].Number, Box: &box, Source: layout.SourceAt(reading.Pages[row.Page], box),
		Method: "label", Confidence: unverifiedConfidence}
	f.Name = map[string]string{"1": "surname", "2": "given_names", "3": "birth_date"}[m[1]]
	if short := lookup.Field(fs, f.Name); short != nil {
		if f.Name == "surname" && len(f.Value) > len(short.Value) && strings.HasPrefix(value.Squash(f.Value), value.Squash(short.Value)) {
			accept.RecordValue(short, accept.CompletedByPage, strings.ToUpper(f.Value), 0) // the MRZ has room for only eight letters
		}
		return fs
	}
	if f.Name == "birth_date" {
		dates := value.FindDates(m[2], value.Hints{})
		if len(dates) == 0 {
			return fs
		}
		f.Type, f.Value = doc.Date, dates[0].Value
	}
	accept.Check(&f, accept.FoundOnPage, true)
	return append(fs, f)
}

// resolveBirthCentury corrects the century of f, a date of birth read from a machine-readable zone with a
// two-digit year. It looks for the full date in rows, the document's printed text. If the date is not printed, the
// expiry date may still allow the holder to be either a child or a centenarian. In that case it lowers the
// confidence of f.
func resolveBirthCentury(f *doc.Field, expiry string, rows []string) {
	const dateLen = len("2006-01-02")
	if len(f.Value) != dateLen || len(expiry) < 4 {
		return
	}
	year := value.Int(f.Value[:4])
	before := strconv.Itoa(year-100) + f.Value[4:]
	switch printed := datesInRows(rows); {
	case printed[f.Value]:
	case printed[before]:
		accept.RecordValue(f, accept.CompletedByPage, before, 0)
	case value.Int(expiry[:4])-(year-100) <= maxHolderAge:
		accept.RecordFigure(f, accept.Incomplete, unverifiedConfidence)
	}
}

// datesInRows returns the set of all dates in rows, parsed both day-first and month-first.
func datesInRows(rows []string) map[string]bool {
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

// resolveAmbiguousName chooses between two readings of a name f from a machine-readable zone: with or without a
// trailing initial. It switches to the longer reading if that appears in rows, the document's printed text. If
// neither reading is printed, it lowers the confidence of f.
func resolveAmbiguousName(f *doc.Field, rows []string) {
	if len(f.Alternatives) == 0 {
		return
	}
	short, long := value.Squash(f.Value), value.Squash(f.Alternatives[0].Value)
	seen := false
	for _, row := range rows {
		if row = value.Squash(row); strings.HasSuffix(row, long) {
			accept.RecordValue(f, accept.CompletedByPage, f.Alternatives[0].Value, 0)
			f.Alternatives = nil
			return
		}
		seen = seen || strings.HasSuffix(row, short)
	}
	if !seen {
		accept.RecordFigure(f, accept.Incomplete, unverifiedConfidence)
	}
}

// mismatchedMRZFields detects an identity document whose machine-readable zone (MRZ) names a different person from
// its printed text. zone and printed hold the fields from the two sources. It returns the indexes in zone of the
// fields that differ. It returns nil unless the surname differs and the document number or date of birth differs
// too.
func mismatchedMRZFields(zone, printed []doc.Field) []int {
	var out []int
	for _, name := range []string{"surname", "number", "birth_date"} {
		i, shown := slices.IndexFunc(zone, func(f doc.Field) bool { return f.Name == name && f.Value != "" }), lookup.FieldOrZero(printed, name)
		if i >= 0 && shown.Confidence >= minConflictConfidence && differsBeyondOCRError(zone[i], shown) {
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

// differsBeyondOCRError reports whether two values differ by more than OCR errors explain. Dates of birth may
// differ in their century.
func differsBeyondOCRError(f, shown doc.Field) bool {
	a, b := value.Squash(f.Value), value.Squash(shown.Value)
	longer := max(len(a), len(b))
	return 2*value.Distance(a, b, longer) > longer && !strings.Contains(a, b) && !strings.Contains(b, a) || f.Name == "birth_date" && f.Value[4:] != shown.Value[4:]
}

// minConflictConfidence is the confidence at which a printed value can contradict the machine-readable zone.
const minConflictConfidence = 0.5
