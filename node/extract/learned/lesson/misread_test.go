package lesson_test

import (
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
)

// shop is a receipt with an address of two lines, each word of which was read as surely as conf
// says, and others beyond doubt.
func shop(conf map[string]float64, lines ...string) doc.Reading {
	r := fixturetest.Lines(append([]string{"GREEN LEAF TRADING SDN BHD"}, append(lines, "TEL: 03-90751234", "Date|02.03.2026", "TOTAL|4.00")...)...)
	for i, w := range r.Pages[0].Words {
		if c, ok := conf[w.Text]; ok {
			r.Pages[0].Words[i].Confidence = c
		}
	}
	return r
}

// TestMemoryMendsWhatWasReadBadly: a confirmed address puts a misread letter or digit right where
// OCR was in doubt of the word, and leaves what was read well: the house next door is another one.
func TestMemoryMendsWhatWasReadBadly(t *testing.T) {
	t.Parallel()
	typ := fixturetest.Type(t, "receipt")
	address := func(lines ...string) string { return value.CompareForm(doc.Address, lines[0]+" "+lines[1]) }
	for name, c := range map[string]struct {
		confirmed [][]string
		next      []string
		conf      map[string]float64
		want      []string
	}{
		"a digit": {
			[][]string{{"NO 12, JALAN KUCHAI LAMA,", "43200 CHERAS, SELANGOR"}},
			[]string{"NO 12, JALAN KUCHAI LAMA,", "48200 CHERAS, SELANGOR"}, map[string]float64{"48200": 0.9},
			[]string{"NO 12, JALAN KUCHAI LAMA,", "43200 CHERAS, SELANGOR"},
		},
		"a digit of an address that was written in two ways": {
			[][]string{{"NO 12, JALAN KUCHAI LAMA,", "43200 CHERAS, SELANGOR"}, {"NO.12 JALAN KUCHAI LAMA", "43200 CHERAS SELANGOR."}},
			[]string{"NO 12, JALAN KUCHAI LAMA,", "48200 CHERAS, SELANGOR"}, map[string]float64{"48200": 0.9},
			[]string{"NO 12, JALAN KUCHAI LAMA,", "43200 CHERAS, SELANGOR"},
		},
		"the house next door": {
			[][]string{{"NO 12, JALAN KUCHAI LAMA,", "43200 CHERAS, SELANGOR"}},
			[]string{"NO 14, JALAN KUCHAI LAMA,", "43200 CHERAS, SELANGOR"}, map[string]float64{"14,": 0.97},
			[]string{"NO 14, JALAN KUCHAI LAMA,", "43200 CHERAS, SELANGOR"},
		},
		"a house of fewer digits": {
			[][]string{{"NO 12, JALAN KUCHAI LAMA,", "43200 CHERAS, SELANGOR"}},
			[]string{"NO 1, JALAN KUCHAI LAMA,", "43200 CHERAS, SELANGOR"}, nil,
			[]string{"NO 1, JALAN KUCHAI LAMA,", "43200 CHERAS, SELANGOR"},
		},
		"a house of more digits": {
			[][]string{{"NO 12, JALAN KUCHAI LAMA,", "43200 CHERAS, SELANGOR"}},
			[]string{"NO 112, JALAN KUCHAI LAMA,", "43200 CHERAS, SELANGOR"}, nil,
			[]string{"NO 112, JALAN KUCHAI LAMA,", "43200 CHERAS, SELANGOR"},
		},
		"one of two houses": {
			[][]string{{"NO 12, JALAN KUCHAI LAMA,", "43200 CHERAS, SELANGOR"}, {"NO 14, JALAN KUCHAI LAMA,", "43200 CHERAS, SELANGOR"}},
			[]string{"NO 18, JALAN KUCHAI LAMA,", "43200 CHERAS, SELANGOR"}, map[string]float64{"18,": 0.9},
			[]string{"NO 18, JALAN KUCHAI LAMA,", "43200 CHERAS, SELANGOR"},
		},
		"another town": {
			[][]string{{"NO 12, JALAN BESAR,", "10400 PENANG, MALAYSIA"}},
			[]string{"NO 7, LEBUH PANTAI,", "10300 PENANG, MALAYSIA"}, map[string]float64{"10300": 0.9},
			[]string{"NO 7, LEBUH PANTAI,", "10300 PENANG, MALAYSIA"},
		},
		"a number that the page repeats": {
			[][]string{{"NO 12, JALAN BESAR, 10300 PENANG", "10400 PENANG, MALAYSIA"}},
			[]string{"NO 7, LEBUH PANTAI, 10400 PENANG", "16400 PENANG, MALAYSIA"}, map[string]float64{"16400": 0.9},
			[]string{"NO 7, LEBUH PANTAI, 10400 PENANG", "10400 PENANG, MALAYSIA"},
		},
		"a clear word that stands in another one": {
			[][]string{{"NO 12, JALAN KUCHAI LAMA,", "40150 SHAH ALAM, SELANGOR"}},
			[]string{"NO 12, JALAN KUCHAI LAMA,", "40150 SHAH ALAN, SELANGOR"}, nil,
			[]string{"NO 12, JALAN KUCHAI LAMA,", "40150 SHAH ALAN, SELANGOR"},
		},
		"a word that is not printed": {
			[][]string{{"NO 12, JALAN KUCHAI LAMA,", "43200 CHERAS, SELANGOR"}},
			[]string{"12, JALAN KUCHAI LAMA,", "43200 CHERAS, SELANGOR"}, nil,
			[]string{"12, JALAN KUCHAI LAMA,", "43200 CHERAS, SELANGOR"},
		},
	} {
		var lessons []lesson.Lesson
		for _, lines := range c.confirmed {
			lessons = append(lessons, known(lines[0], shop(nil, lines...), map[string]string{"company": "GREEN LEAF TRADING SDN BHD", "address": lines[0] + " " + lines[1]}))
		}
		f := valueWith(lesson.NewMemory(typ, lessons), shop(c.conf, c.next...), typ, "address")
		if got := value.CompareForm(doc.Address, f.Value); got != address(c.want...) {
			t.Errorf("%s: read as %q", name, f.Value)
		}
	}
}

// TestMemoryLearnsTheLinesOfACorrection: where somebody put a letter of an address right, its
// lines are known as they should be, and mend those of another branch.
func TestMemoryLearnsTheLinesOfACorrection(t *testing.T) {
	t.Parallel()
	typ := fixturetest.Type(t, "receipt")
	misread := map[string]float64{"KUCHEI": 0.9, "KUCHAF": 0.9}
	m := lesson.NewMemory(typ, []lesson.Lesson{known("1", shop(misread, "LOT 7, JALAN KUCHEI LAMA,", "43200 CHERAS, SELANGOR"),
		map[string]string{"address": "LOT 7, JALAN KUCHAI LAMA, 43200 CHERAS, SELANGOR"})})
	f := valueWith(m, shop(misread, "LOT 7, JALAN KUCHAF LAMA,", "50480 KUALA LUMPUR"), typ, "address")
	if want := "LOT 7 JALAN KUCHAI LAMA 50480 KUALA LUMPUR"; value.CompareForm(doc.Address, f.Value) != want {
		t.Errorf("read as %q", f.Value)
	}
}

// TestMemoryFindsWhatAHoleTook: lines with a piece missing are the confirmed address where a word
// is cut, though they are none to a stranger; where whole words are missing they are another text.
func TestMemoryFindsWhatAHoleTook(t *testing.T) {
	t.Parallel()
	typ := fixturetest.Type(t, "receipt")
	const address = "NO. 12, JALAN SS38C/5, PETALING JAYA SELANGOR DARUL EHSAN"
	m := lesson.NewMemory(typ, []lesson.Lesson{known("1", shop(nil, "NO. 12, JALAN SS38C/5, PETALING JAYA", "SELANGOR DARUL EHSAN"), map[string]string{"address": address})})
	for lines, want := range map[[2]string]bool{
		{"NO. AN SS38C/5, PETALING JAYA", "ANGOR DARUL EHSAN"}:   true,
		{"NO. AN SS38C/7, PETALING JAYA", "ANGOR DARUL EHSAN"}:   false,
		{"NO. 12, SS38C/5, PETALING JAYA", "DARUL EHSAN"}:        false,
		{"NO. 1 AN SS38C/5, PETALING JAYA", "ANGOR DARUL EHSAN"}: false,
	} {
		f := valueWith(m, shop(nil, lines[0], lines[1]), typ, "address")
		if got := value.CompareForm(doc.Address, f.Value) == value.CompareForm(doc.Address, address); got != want {
			t.Errorf("%q is read as %q", lines, f.Value)
		}
		if want && slices.Contains(f.Checks, "found-on-page") {
			t.Errorf("%q: checks %v", lines, f.Checks)
		}
	}
}
