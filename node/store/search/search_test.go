package search

import (
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

const letter = "Dachdeckerei Müller GmbH\nAngebot R-2041 vom 23.11.2026 über 1.693,37 EUR, l'Osteria\fSeite zwei: Rue de l’Église, Straße 5, Müllers Dach"

// What people type finds what pages say, and nothing else.
func TestOnPages(t *testing.T) {
	t.Parallel()
	text := IndexText([]byte(letter))
	for typed, want := range map[string]bool{
		"müller dach": true, "Muller DACH": true, "R-2041": true, "r 2041": true, "2041": true, "R2041": true, "041": false,
		"1693,37": true, "1.693,37": true, "1,693.37": true, "1693.37": true, "1693,38": false,
		"2026-11-23": true, "23/11/2026": true, "23.11.2025": false, "osteria": true, "eglise": true, "strasse": true, "Müller & Dach": true,
		`"müllers dach"`: true, `"müller dach"`: false, `„Müllers Dach“`: true, `"dachdeckerei müller" zwei`: true, "decker": false, "zwei drei": false,
	} {
		if got := Parse(typed).MatchesPages(text); got != want {
			t.Errorf("%s: %v, want %v", typed, got, want)
		}
	}
}

func TestInValues(t *testing.T) {
	t.Parallel()
	values := []byte("scan-0815.pdf\nmüller dach gmbh\n1693.37\n")
	for typed, want := range map[string]bool{"": true, "MÜLLER 815": true, `"müller dach"`: true, `"dach müller"`: false, "1.693,37": true, "meier": false} {
		if got := Parse(typed).MatchesValues(values); got != want {
			t.Errorf("%s: %v, want %v", typed, got, want)
		}
	}
}

// Whole words are marked, those of a phrase side by side.
func TestBoxes(t *testing.T) {
	t.Parallel()
	var words []doc.Word
	for i, w := range strings.Fields("Die Dachdeckerei Müller, 1 693,37 EUR - Müller (Dach) 发票") {
		words = append(words, doc.Word{Text: w, Box: doc.Box{i, 0, i + 1, 1}})
	}
	for typed, want := range map[string][]int{"": nil, "dach": {1, 8}, `"müller dach"`: {7, 8}, "1693,37": {3, 4}, "eur müller": {2, 5, 7}, "票": {9}, "-": nil} {
		var got []int
		for _, b := range Parse(typed).Boxes(words) {
			got = append(got, b[0])
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s: words %v, want %v", typed, got, want)
		}
	}
}

func TestExcerpt(t *testing.T) {
	t.Parallel()
	got := Parse("zwei egl").Excerpt([]byte(letter))
	if want := (doc.Excerpt{Page: 2, Before: "Seite ", Text: "zwei", After: ": Rue de l’Église, Straße 5, Müllers Dach"}); got == nil || *got != want {
		t.Errorf("excerpt %+v", got)
	}
	if got := Parse("fehlt").Excerpt([]byte(letter)); got != nil {
		t.Errorf("excerpt of what is not there: %+v", got)
	}
	long := strings.Repeat("vorher ", 40) + "Commerzbank" + strings.Repeat(" ähnlich", 40)
	got = Parse("commerz").Excerpt([]byte(long))
	if got == nil || got.Text != "Commerzbank" || !strings.HasPrefix(got.Before, "… vorher") || !strings.HasSuffix(got.After, "ähnlich …") || len(got.Before) > 80 {
		t.Errorf("excerpt %+v", got)
	}
}

func FuzzSearch(f *testing.F) {
	f.Add(letter, `"müller dach" 1.693,37`)
	f.Add("\xff\u0308 ß", "发 \"")
	f.Fuzz(func(t *testing.T, text, typed string) {
		q := Parse(typed)
		found := q.MatchesPages(IndexText([]byte(text)))
		if e := q.Excerpt([]byte(text)); found && len(q) > 0 && len(q[0].Pages) > 0 && e == nil {
			t.Errorf("%q is found in %q, and nowhere", typed, text)
		}
	})
}
