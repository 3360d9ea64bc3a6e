package ticks

import (
	"image"
	"image/color"
	"image/draw"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

// sheet gives a white sheet with what is drawn on it.
func sheet(marks ...func(*image.Gray)) *image.Gray {
	img := image.NewGray(image.Rect(0, 0, 400, 120))
	draw.Draw(img, img.Rect, image.White, image.Point{}, draw.Src)
	for _, m := range marks {
		m(img)
	}
	return img
}

func fill(img *image.Gray, r image.Rectangle) {
	draw.Draw(img, r, image.NewUniform(color.Gray{30}), image.Point{}, draw.Src)
}

// frame draws the sides of a rectangle, two pixels wide.
func frame(x, y, w, h int) func(*image.Gray) {
	return func(img *image.Gray) {
		fill(img, image.Rect(x, y, x+w, y+2))
		fill(img, image.Rect(x, y+h-2, x+w, y+h))
		fill(img, image.Rect(x, y, x+2, y+h))
		fill(img, image.Rect(x+w-2, y, x+w, y+h))
	}
}

// cross draws two diagonals within a square.
func cross(x, y, size int) func(*image.Gray) {
	return func(img *image.Gray) {
		for i := range size {
			fill(img, image.Rect(x+i, y+i, x+i+2, y+i+2))
			fill(img, image.Rect(x+size-i, y+i, x+size-i+2, y+i+2))
		}
	}
}

func TestFind(t *testing.T) {
	const high = 22 // of the words around
	for name, tc := range map[string]struct {
		marks []func(*image.Gray)
		want  string // the boxes found, x for a ticked one
	}{
		"nothing":                  {nil, ""},
		"an empty box":             {[]func(*image.Gray){frame(40, 40, 24, 24)}, "o"},
		"one with a cross":         {[]func(*image.Gray){frame(40, 40, 24, 24), cross(44, 44, 14)}, "x"},
		"two, the second ticked":   {[]func(*image.Gray){frame(40, 40, 24, 24), frame(140, 40, 24, 24), cross(144, 44, 14)}, "ox"},
		"a tick beyond its box":    {[]func(*image.Gray){frame(40, 40, 24, 24), cross(46, 44, 22)}, "x"},
		"a frame around a field":   {[]func(*image.Gray){frame(40, 40, 200, 40)}, ""},
		"a line":                   {[]func(*image.Gray){func(g *image.Gray) { fill(g, image.Rect(40, 40, 64, 42)) }}, ""},
		"a box much too large":     {[]func(*image.Gray){frame(40, 10, 90, 90)}, ""},
		"letters close on a frame": {[]func(*image.Gray){frame(40, 40, 24, 24), frame(66, 40, 6, 24), frame(30, 40, 7, 24)}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			got := ""
			boxes, _ := Find(sheet(tc.marks...), high)
			for _, tick := range boxes {
				got += map[bool]string{true: "x", false: "o"}[tick.On]
			}
			if got != tc.want {
				t.Errorf("found %q, want %q", got, tc.want)
			}
		})
	}
}

func TestFindReportsTooManyBoxes(t *testing.T) {
	for count, want := range map[int]int{MaxBoxes: MaxBoxes, MaxBoxes + 1: 0} {
		img := image.NewGray(image.Rect(0, 0, 1300, 1300))
		draw.Draw(img, img.Rect, image.White, image.Point{}, draw.Src)
		for n := range count {
			frame(30+60*(n%20), 20+60*(n/20), 24, 24)(img)
		}
		if boxes, tooMany := Find(img, 22); len(boxes) != want || tooMany != (want == 0) {
			t.Errorf("%d boxes: found %d, too many: %t", count, len(boxes), tooMany)
		}
	}
}

func TestFindOutside(t *testing.T) {
	img := sheet(frame(40, 40, 24, 24), frame(140, 40, 24, 24), frame(240, 40, 24, 24), cross(244, 44, 14))
	words := []doc.Word{{Text: "DO", Box: doc.Box{38, 38, 90, 66}}, {Text: "Yes", Box: doc.Box{170, 38, 210, 66}}, {Text: "X", Box: doc.Box{238, 38, 266, 66}}}
	if got, _ := FindOutside(img, 22, words); len(got) != 2 || got[0].Box[0] < 130 || got[0].On || !got[1].On {
		t.Errorf("found %v, want the box before a word and the box around a typed cross", got)
	}
}

// line gives words of a page with room between them.
func line(text string) (out []doc.Word) {
	x := 10
	for _, w := range strings.Fields(text) {
		wide := 12 * len([]rune(w))
		out = append(out, doc.Word{Text: w, Box: doc.Box{x, 40, x + wide, 62}, Confidence: 1})
		x += wide + 12
	}
	return out
}

func TestAmong(t *testing.T) {
	for text, want := range map[string]string{
		"Married ☑ yes □ no":     "Married ☒ yes ☐ no",
		"Married (x) yes ( ) no": "Married ☒ yes ☐ no",
		"Married [ x ] yes []no": "Married ☒ yes ☐ no",
		"Married ☒yes ☐no":       "Married ☒ yes ☐ no",
		"Married ● yes ○ no":     "Married ☒ yes ☐ no",
		"● one ● two":            "● one ● two", // points of a list
		"f(x) is (y)":            "f(x) is (y)",
	} {
		page := doc.Page{Number: 1, Width: 400, Height: 120, Words: line(text)}
		var got []string
		for _, w := range MergeIntoWords(doc.Reading{Pages: []doc.Page{page}}).Pages[0].Words {
			got = append(got, w.Text)
		}
		if s := strings.Join(got, " "); s != want {
			t.Errorf("%q: %q, want %q", text, s, want)
		}
	}
}

// A drawn box stands among the words of its line; what was read of it is no word.
func TestDrawnBoxes(t *testing.T) {
	words := line("Insured X yes O no") // crosses and sides that a reader took for letters
	page := doc.Page{Number: 1, Width: 400, Height: 120, Words: words, Ticks: []doc.Tick{{Box: words[1].Box, On: true}, {Box: words[3].Box}}}
	var got []string
	for _, w := range MergeIntoWords(doc.Reading{Pages: []doc.Page{page}}).Pages[0].Words {
		got = append(got, w.Text)
	}
	if s := strings.Join(got, " "); s != "Insured ☒ yes ☐ no" {
		t.Errorf("%q", s)
	}
	if page.Words[1].Text != "X" {
		t.Error("the reading itself was changed")
	}
}

func TestApart(t *testing.T) {
	words := line("BOOK o")
	letter := doc.Tick{Box: doc.Box{words[0].Box[0] + 14, 42, words[0].Box[0] + 24, 60}}
	alone := doc.Tick{Box: words[1].Box}
	if left := DropLetters([]doc.Tick{letter, alone}, words, false); len(left) != 1 || left[0].Box != alone.Box {
		t.Errorf("%v", left)
	}
}
