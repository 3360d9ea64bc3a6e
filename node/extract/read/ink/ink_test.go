package ink

import (
	"image"
	"image/color"
	"image/draw"
	"math"
	"math/rand/v2"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

const textHeight = 22

// sheet is a grey page to draw on.
type sheet struct{ *image.Gray }

func newSheet(w, h int) sheet {
	s := sheet{image.NewGray(image.Rect(0, 0, w, h))}
	s.fill(s.Rect, 235)
	return s
}

func (s sheet) fill(r image.Rectangle, level uint8) {
	draw.Draw(s, r, image.NewUniform(color.Gray{Y: level}), image.Point{}, draw.Src)
}

func (s sheet) dot(x, y float64) { s.fill(image.Rect(int(x), int(y), int(x)+2, int(y)+2), 40) }

func (s sheet) line(x0, y0, x1, y1 float64) {
	for t := 0.0; t <= 1; t += 0.5 / math.Hypot(x1-x0, y1-y0) {
		s.dot(x0+t*(x1-x0), y0+t*(y1-y0))
	}
}

// scrawl draws joined loops in b.
func (s sheet) scrawl(b doc.Box) {
	for t := 0.0; t <= float64(b.W()-20); t += 0.05 {
		s.dot(float64(b[0]+10)+t-10*math.Cos(t/4), float64(b[1]+b[3])/2+float64(b.H()-2)/2*math.Sin(t/4))
	}
}

// zeros draws separate rings in b, like the digits of a number.
func (s sheet) zeros(b image.Rectangle) {
	for x := b.Min.X; x+14 <= b.Max.X; x += 18 {
		for a := 0.0; a < 2*math.Pi; a += 0.02 {
			s.dot(float64(x+6)+6*math.Cos(a), float64(b.Min.Y+b.Max.Y-2)/2+float64(b.Dy()-2)/2*math.Sin(a))
		}
	}
}

func (s sheet) window(r image.Rectangle) *image.Gray { return s.SubImage(r).(*image.Gray) }

// isNear reports whether the area a lies within b and covers most of it.
func isNear(a, b doc.Box) bool {
	const slack = 4
	b = doc.Box{b[0] - slack, b[1] - slack, b[2] + slack, b[3] + slack}
	return b.Union(a) == b && 5*a.W() >= 4*b.W() && 2*a.H() >= b.H()
}

func TestFindReturnsEachUnreadEntry(t *testing.T) {
	t.Parallel()
	for _, skew := range []float64{0, 0.05, -0.05} {
		s := newSheet(900, 400)
		first, second, apart, read := doc.Box{100, 170, 220, 205}, doc.Box{240, 170, 340, 205}, doc.Box{600, 172, 760, 207}, doc.Box{100, 300, 300, 330}
		for _, b := range []doc.Box{first, second, apart, read} {
			s.scrawl(b)
		}
		s.line(20, 200-200*skew, 880, 200+660*skew) // runs through the writing
		pale := doc.Box{500, 300, 600, 330}
		got := Find(s.Gray, Page{Explained: []doc.Box{read}, Discarded: []doc.Box{pale}, TextHeight: textHeight, Skew: skew})
		if len(got) != 3 || !isNear(got[0], first.Union(second)) || !isNear(got[1], apart) || got[2] != pale {
			t.Errorf("skew %v: got %v, want %v, %v and %v", skew, got, first.Union(second), apart, pale)
		}
	}
}

func TestFindIgnoresWhatIsNotWriting(t *testing.T) {
	t.Parallel()
	rng := rand.New(rand.NewPCG(1, 1))
	for name, paint := range map[string]func(sheet){
		"blank": func(sheet) {},
		"table": func(s sheet) {
			for i := range 4 {
				s.line(0, float64(40*i), 599, float64(40*i))
				s.line(float64(199*i), 0, float64(199*i), 120)
			}
		},
		"tick box": func(s sheet) {
			s.fill(image.Rect(50, 50, 76, 76), 0)
			s.fill(image.Rect(52, 52, 74, 74), 235)
		},
		"barcode": func(s sheet) {
			for x := 50; x < 400; x += 8 + rng.IntN(8) {
				s.fill(image.Rect(x, 50, x+2+rng.IntN(10), 100), 0)
			}
		},
		"speckle and dots": func(s sheet) {
			for i := range 300 {
				s.dot(600*rng.Float64(), 200*rng.Float64())
				s.dot(float64(6*i), 250)
			}
		},
		"halftone": func(s sheet) {
			for range 1000 {
				s.dot(float64(50+2*rng.IntN(100)), float64(50+2*rng.IntN(20)))
			}
		},
		"shadow": func(s sheet) {
			for x := range 600 {
				s.fill(image.Rect(x, 0, x+1, 300), uint8(60+x/4))
			}
		},
	} {
		s := newSheet(600, 300)
		if paint(s); len(Find(s.Gray, Page{TextHeight: textHeight})) > 0 {
			t.Errorf("%s: got %v", name, Find(s.Gray, Page{TextHeight: textHeight}))
		}
	}
}

func TestFindIsBounded(t *testing.T) {
	t.Parallel()
	s, largest := newSheet(1500, 900), doc.Box{20, 820, 400, 870}
	for i := range 2 * MaxAreas {
		s.scrawl(doc.Box{i % 14 * 105, i / 14 * 50, i%14*105 + 50, i/14*50 + 30})
	}
	s.scrawl(largest)
	if got := Find(s.Gray, Page{TextHeight: textHeight}); len(got) != MaxAreas || !isNear(got[MaxAreas-1], largest) {
		t.Errorf("got %d areas, want %d with %v as the last: %v", len(got), MaxAreas, largest, got)
	}
	for _, size := range []image.Point{{1, 1}, {1, 300}, {300, 1}} {
		dark := image.NewGray(image.Rectangle{Max: size})
		dark.Pix[0] = 255
		if got := Find(dark, Page{Explained: []doc.Box{{-9, -9, 900, 2}}, Skew: 3}); len(got) > 0 {
			t.Errorf("size %v: got %v", size, got)
		}
	}
}

func TestIsStruck(t *testing.T) {
	t.Parallel()
	number := image.Rect(200, 50, 268, 50+textHeight)
	for _, c := range []struct {
		name           string
		x0, y0, x1, y1 float64
		want           bool
	}{
		{"level stroke", 190, 60, 280, 60, true},
		{"rising stroke", 190, 69, 280, 52, true},
		{"underline", 190, 73, 280, 73, false},
		{"ruling", 0, 60, 499, 60, false},
		{"ruling that ends at the number", 0, 60, 270, 60, false},
		{"minus sign", 184, 60, 196, 60, false},
		{"stroke through one digit", 195, 60, 218, 60, false},
	} {
		s := newSheet(500, 120)
		s.zeros(number)
		if s.line(c.x0, c.y0, c.x1, c.y1); IsStruck(s.window, number) != c.want {
			t.Errorf("%s: got %t", c.name, !c.want)
		}
	}
	if s := newSheet(500, 120); IsStruck(s.window, number) || IsStruck(s.window, number.Add(image.Pt(900, 0))) {
		t.Error("blank paper is struck")
	}
}
