package ocr

import (
	"context"
	"errors"
	"image"
	"image/color"
	"math"
	"testing"
)

// bars finds each dark row of an image as a line of text, as long as it is at least two pixels high when it sees it.
type bars struct{ seen []image.Point }

func (b *bars) Digest() string { return "bars" }

func (b *bars) Run(_ context.Context, in []float32, shape []int64) ([]float32, []int64, error) {
	h, w := int(shape[2]), int(shape[3])
	b.seen = append(b.seen, image.Pt(w, h))
	out := make([]float32, w*h)
	for i := range out {
		if in[i] < 0 {
			out[i] = 0.9
		}
	}
	return out, []int64{1, 1, int64(h), int64(w)}, nil
}

// TestFind_LongRoll: a till roll is looked at in pieces, and what two of them show is one line.
func TestFind_LongRoll(t *testing.T) {
	t.Parallel()
	const width, height, lines = 300, 3000, 60
	img := image.NewGray(image.Rect(0, 0, width, height))
	for y := range height {
		for x := range width {
			img.SetGray(x, y, color.Gray{255})
			if y%(height/lines) < 18 && x > 20 && x < width-20 {
				img.SetGray(x, y, color.Gray{0})
			}
		}
	}
	net := &bars{}
	e := &Engine{cfg: Config{Detector: net, DetectorSide: 960}}
	found, err := e.detectLines(t.Context(), raster{img: img})
	if err != nil {
		t.Fatal(err)
	}
	if len(found) != lines {
		t.Errorf("%d lines of %d", len(found), lines)
	}
	for _, q := range found {
		if y := math.Mod(q.cy, height/lines); math.Abs(y-9) > 4 || math.Abs(q.cx-width/2) > 4 {
			t.Errorf("a line at %.0f,%.0f", q.cx, q.cy)
		}
	}
	if len(net.seen) < 3 {
		t.Errorf("seen in %v", net.seen)
	}
}

func TestPieces(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ w, h, pieces int }{{1240, 1754, 1}, {439, 1004, 1}, {200, 900, 1}, {630, 5515, 6}, {3000, 300, 1}, {100, 100000, 130}} {
		got := splitIntoTiles(c.w, c.h, 960)
		if len(got) != c.pieces {
			t.Errorf("%d×%d: %d pieces, want %d", c.w, c.h, len(got), c.pieces)
		}
		for i, p := range got {
			if p.Max.X != c.w || i == 0 && p.Min.Y != 0 || i == len(got)-1 && p.Max.Y != c.h || i > 0 && p.Min.Y >= got[i-1].Max.Y {
				t.Errorf("%d×%d: %v", c.w, c.h, got)
			}
		}
	}
}

var errStop = errors.New("stop")

type broken struct{ bars }

func (*broken) Run(context.Context, []float32, []int64) ([]float32, []int64, error) {
	return nil, nil, errStop
}

func TestFind_SaysWhatWentWrong(t *testing.T) {
	t.Parallel()
	e := &Engine{cfg: Config{Detector: &broken{}, DetectorSide: 960}}
	if _, err := e.detectLines(t.Context(), raster{img: image.NewGray(image.Rect(0, 0, 100, 2000))}); !errors.Is(err, errStop) {
		t.Error(err)
	}
}
