package fields

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
)

// TestDayProven: a day is the document's where its place says so better than that of any other does.
func TestDayProven(t *testing.T) {
	t.Parallel()
	receipt := fixturetest.Type(t, "receipt")
	for name, c := range map[string]struct {
		lines           [2]string
		proven, doubted bool
	}{
		"with the time":                {[2]string{"Valid until 31/05/2028", "14/03/2026 18:49"}, true, false},
		"arrived with the time":        {[2]string{"Arrival 12/03/2026 15:10", "14/03/2026 18:49"}, true, false},
		"the other one has the time":   {[2]string{"12/03/2026 15:10", "14/03/2026"}, false, true},
		"the same one twice":           {[2]string{"14/03/2026 18:49", "14/03/2026 18:49"}, true, false},
		"two days with nothing beside": {[2]string{"12/03/2026", "14/03/2026"}, false, true},
		"its caption":                  {[2]string{"12/03/2026", "Date 14/03/2026"}, true, false},
		"a caption that is not known":  {[2]string{"Total 12.00", "Umtausch bis 14/03/2026"}, false, true},
		"since":                        {[2]string{"Family bakery since 14/03/2026", "Total 12.00"}, false, true},
		"one that cannot be":           {[2]string{"Date 31/02/2026", "14/03/2026"}, false, true},
		"one of which a digit is lost": {[2]string{"13/01/201", "14/03/2026"}, false, true},
	} {
		r := newReader(lesson.New(fixturetest.Lines(c.lines[:]...), receipt))
		if proven, doubted := r.confirmDate(receipt, nil, doc.Field{Name: "date", Value: "2026-03-14"}); proven != c.proven || doubted != c.doubted {
			t.Errorf("%s: proven %v, doubted %v", name, proven, doubted)
		}
	}
}

// TestPlainDay: a quantity before a price looks like a day to who wants to see one.
func TestPlainDay(t *testing.T) {
	t.Parallel()
	for raw, want := range map[string]bool{"14/03/2026": true, "2026-03-14": true, "14. 3. 2026": true, "02 Juillet 2015": true, "27Mar21": true, "1 -2.99": false, "14 03 2026": false, "3.99": false} {
		if isUnambiguousDate(raw) != want {
			t.Errorf("%s: %v, want %v", raw, !want, want)
		}
	}
}
