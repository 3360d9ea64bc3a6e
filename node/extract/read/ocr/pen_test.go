package ocr_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/ocr"
)

func TestCorrectionByHandIsMarked(t *testing.T) {
	t.Parallel()
	e, slip := engine(t), picture(t, "testdata/corrected.jpg")
	check := func(name string, words []doc.Word, err error) {
		t.Helper()
		var struck, written []string
		for _, w := range words {
			if w.Struck && w.Box.Overlaps(doc.Box{230, 180, 260, 190}) {
				struck = append(struck, strings.Trim(w.Text, "-"))
			} else if w.Struck {
				t.Errorf("%s: %q at %v is struck", name, w.Text, w.Box)
			}
			if w.Handwritten && w.Box[3] < 240 { // the scrawl below may be read as a word
				written = append(written, w.Text)
			}
			if w.Weakest <= 0 || w.Weakest > 1 || w.Text == "1450" && w.Weakest < 0.99 {
				t.Errorf("%s: the weakest character of %q has the probability %v", name, w.Text, w.Weakest)
			}
		}
		if err != nil || !slices.Equal(struck, []string{"718"}) || !slices.Equal(written, []string{"570"}) {
			t.Errorf("%s: %q is struck and %q handwritten, want 718 and 570; error %v", name, struck, written, err)
		}
	}
	words, _, err := e.Read(t.Context(), slip)
	check("upright", words, err)
	words, _, err = e.Read(t.Context(), ocr.Upright(slip, 90))
	check("turned", words, err)
	words, err = e.ReadRegion(t.Context(), slip, true)
	check("region", words, err)
}

func TestStrokeThroughGroupsIsMarked(t *testing.T) {
	t.Parallel()
	const lineHeight = 80
	words, _, err := engine(t).Read(t.Context(), picture(t, "testdata/struck-groups.png"))
	var got [4]bool // a stroke through an IBAN, a stroke through its label too, a ruling, an underline
	for _, w := range words {
		line := (w.Box[1] + w.Box[3]) / 2 / lineHeight
		got[line] = got[line] || w.Struck
	}
	if want := [4]bool{true, true, false, false}; err != nil || got != want {
		t.Errorf("the struck-out lines are %v, want %v; error %v", got, want, err)
	}
}

func TestWordsInAnotherScriptAreLocated(t *testing.T) {
	t.Parallel()
	page := readScan(t, engine(t), "ru-mixed", 0)
	if len(page.Discarded) == 0 || slices.ContainsFunc(page.Words, func(w doc.Word) bool { return w.Handwritten }) {
		t.Errorf("discarded %v, and read %+v", page.Discarded, page.Words)
	}
}
