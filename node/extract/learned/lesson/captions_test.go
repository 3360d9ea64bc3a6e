package lesson_test

import (
	"fmt"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
)

// bookingType is a type as an admin writes it who has seen few documents.
var bookingType = doc.Type{Name: "booking", Title: "Booking", Fields: []doc.FieldSpec{
	{Name: "from", Type: doc.Date, Labels: []string{"flight"}},
	{Name: "number", Type: doc.Identifier, Labels: []string{"booking no"}},
	{Name: "gross", Type: doc.Money, Labels: []string{"total", "to pay"}},
}}

// booking is what a person said of the booking of a vendor whose page has these lines.
func booking(vendor string, labels map[string]string, lines ...string) lesson.Lesson {
	return lesson.Lesson{ID: vendor, Vendor: vendor, Labels: labels, Reading: fixturetest.Lines(append([]string{vendor + " TRAVEL LTD"}, lines...)...)}
}

func readBooking(m *lesson.Memory, name string, lines ...string) string {
	return valueWith(m, booking("GANNET", nil, lines...).Reading, bookingType, name).Value
}

// TestCorrectionsTeachLabels: the words beside a value that somebody confirmed are labels of its
// field on documents of other vendors: before it in its cell or in the one before, or over it.
func TestCorrectionsTeachLabels(t *testing.T) {
	t.Parallel()
	said := map[string]string{"from": "2026-03-16", "number": "KX-4711"}
	for name, c := range map[string]struct{ first, next []string }{
		"in the cell":     {[]string{"Schedule Dates 16.03.2026", "Your Ref KX-4711"}, []string{"Schedule Dates 20.04.2026", "Your Ref ZZ-0815"}},
		"the cell before": {[]string{"Schedule Dates|16.03.2026", "Your Ref|KX-4711"}, []string{"Schedule Dates|20.04.2026", "Your Ref|ZZ-0815"}},
		"over it":         {[]string{"Schedule Dates|Your Ref", "16.03.2026|KX-4711"}, []string{"Schedule Dates|Your Ref", "20.04.2026|ZZ-0815"}},
	} {
		m := lesson.NewMemory(bookingType, []lesson.Lesson{booking("ALBATROS", said, c.first...)})
		for field, want := range map[string]string{"from": "2026-04-20", "number": "ZZ-0815"} {
			if got := readBooking(nil, field, c.next...); got != "" {
				t.Fatalf("%s: %s is read as %q without corrections: the test tests nothing", name, field, got)
			}
			if got := readBooking(m, field, c.next...); got != want {
				t.Errorf("%s: %s is read as %q, want %q", name, field, got, want)
			}
		}
	}
}

// TestLabelsAreTrustedByWhereTheyLed: of two labels the one counts more that led to confirmed
// values, and a learned one that led elsewhere on most documents counts for nothing.
func TestLabelsAreTrustedByWhereTheyLed(t *testing.T) {
	t.Parallel()
	var lessons []lesson.Lesson
	for i := range 4 {
		lessons = append(lessons, booking(fmt.Sprint("V", i), map[string]string{"gross": fmt.Sprintf("%d.00", 200+i), "from": "2026-03-16"},
			fmt.Sprintf("Total|%d.00", 100+i), fmt.Sprintf("To pay|%d.00", 200+i), fmt.Sprintf("Printed|%d.03.2026", 16+i), "Flight|16.03.2026"))
	}
	m := lesson.NewMemory(bookingType, lessons)
	if got := readBooking(nil, "gross", "Total|11.00", "To pay|22.00"); got != "11.00" {
		t.Fatalf("gross is read as %q without corrections: the test tests nothing", got)
	}
	if got := readBooking(m, "gross", "Total|11.00", "To pay|22.00"); got != "22.00" {
		t.Errorf("gross is read as %q though it stood behind the other label four times", got)
	}
	once := lesson.NewMemory(bookingType, lessons[:1])
	if got := readBooking(once, "from", "Printed|20.04.2026"); got != "2026-04-20" {
		t.Fatalf("from is read as %q after one document: the test tests nothing", got)
	}
	if got := readBooking(m, "from", "Printed|20.04.2026"); got != "" {
		t.Errorf("from is read as %q behind a label that led there by chance", got)
	}
}

// TestRichLabelsAreLeftAlone: whoever named many labels of a field has seen many documents.
func TestRichLabelsAreLeftAlone(t *testing.T) {
	t.Parallel()
	rich := bookingType
	rich.Fields = []doc.FieldSpec{{Name: "from", Type: doc.Date, Labels: []string{"a1", "b1", "c1", "d1", "e1", "f1", "g1", "flight"}}}
	m := lesson.NewMemory(rich, []lesson.Lesson{booking("ALBATROS", map[string]string{"from": "2026-03-16"}, "Schedule Dates|16.03.2026")})
	if f := fixturetest.Field(fields.PickWith(booking("GANNET", nil, "Schedule Dates|20.04.2026").Reading, rich, lesson.Knowledge{Memory: m}), "from"); f.Value != "" {
		t.Errorf("from is read as %q", f.Value)
	}
}

// TestModelsLearnLabels: a model that was trained on documents knows their labels, which are
// kept with it, and tries no document by labels that only its own vendor has.
func TestModelsLearnLabels(t *testing.T) {
	t.Parallel()
	var lessons []lesson.Lesson
	for i := range 8 {
		label := "Your Ref"
		if i%4 == 0 {
			label = fmt.Sprintf("Of Office %c", 'A'+i)
		}
		number := fmt.Sprint("KX-471", i)
		lessons = append(lessons, booking(fmt.Sprint("V", i), map[string]string{"number": number}, "Branch|AB-123", label+"|"+number, "Desk|CD-123"))
	}
	m, err := fields.Learn(bookingType, lessons, lesson.LearnOptions{Folds: 4})
	if err != nil {
		t.Fatal(err)
	}
	b, err := m.Encode()
	if err != nil {
		t.Fatal(err)
	}
	if m, err = lesson.DecodeModel(b); err != nil {
		t.Fatal(err)
	}
	next := booking("GANNET", nil, "Branch|EF-123", "Your Ref|ZZ-0815", "Desk|GH-123").Reading
	if f := fixturetest.Field(fields.PickWith(next, bookingType, lesson.Knowledge{Model: m}), "number"); f.Value != "ZZ-0815" {
		t.Errorf("the number is read as %+v", f)
	}
	if n := m.Wording["number"]["yourref"]; n != (lesson.CaptionStats{Label: "Your Ref", Right: 6, Of: 6}) {
		t.Errorf("the label is known as %+v", n)
	}
}

// TestValuesAreNoCaptions: what was confirmed of one field stands over the value of the next, and is no caption of that.
func TestValuesAreNoCaptions(t *testing.T) {
	t.Parallel()
	note := doc.Type{Name: "note", Title: "Note", Fields: []doc.FieldSpec{
		{Name: "number", Type: doc.Identifier, Labels: []string{"Schein-Nr"}}, {Name: "customer", Type: doc.Text, Labels: []string{"Kunde"}}, {Name: "material", Type: doc.Text, Labels: []string{"Material"}},
	}}
	layouts := map[string]func(number, customer, material string) doc.Reading{
		"captions at the left": func(n, c, m string) doc.Reading {
			return fixturetest.Lines("Kieswerk Hagenau", "Grubenweg 2 · 76185 Karlsruhe", "Tel. 0721 555 0199", "", "Schein-Nr.|"+n, "Kunde|"+c, "Fahrer|Anna Berger", "Material|"+m)
		},
		"next to each other": func(n, c, m string) doc.Reading {
			return fixturetest.Lines("Kieswerk Hagenau", "Grubenweg 2 · 76185 Karlsruhe", "Tel. 0721 555 0199", "", "Schein-Nr.|"+n, "Kunde|"+c, "Material|"+m)
		},
		"captions above": func(n, c, m string) doc.Reading {
			return fixturetest.Lines("Kieswerk Hagenau", "Grubenweg 2 · 76185 Karlsruhe", "Tel. 0721 555 0199", "", "Schein-Nr.|Kunde|Material", n+"|"+c+"|"+m)
		},
	}
	for name, paper := range layouts {
		for _, seen := range []map[string]string{ // a person looked at all, or at one
			{"number": "WS-40301", "customer": "Bau Lindner GmbH", "material": "Splitt fein"}, {"material": "Splitt fein"}, {"customer": "Bau Lindner GmbH"},
		} {
			m := lesson.NewMemory(note, []lesson.Lesson{{ID: "1", Reading: paper("WS-40301", "Bau Lindner GmbH", "Splitt fein"), Labels: seen}})
			fs := fields.PickWith(paper("WS-40401", "Bau Lindner GmbH", "Splitt fein"), note, lesson.Knowledge{Memory: m})
			if c, s := fixturetest.Field(fs, "customer").Value, fixturetest.Field(fs, "material").Value; c != "Bau Lindner GmbH" || s != "Splitt fein" {
				t.Errorf("%s, after %v: customer %q, material %q", name, seen, c, s)
			}
		}
	}
}
