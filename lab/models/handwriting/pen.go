package main

import (
	"image"
	"image/color"
	"math"
	"strings"
)

// DHSD has few digits, block capitals and signatures, so a simulated pen writes those.

// glyphs holds the ways to write each character. Bars separate strokes. A stroke is a curve through points, each of which
// is a digit for x and one for y, downwards.
var glyphs = map[rune][]string{
	'0': {"30 12 05 18 39 57 63 40 21", "41 21 05 18 48 65 52 22", "32 14 17 38 56 53 31", "40 13 07 29 56 62 41 13"},
	'1': {"30 35 39", "04 22 40|40 45 39", "07 23 40|40 44 59", "12 30|30 39|19 59", "40 34 29"},
	'2': {"12 30 51 44 09|09 38 69", "11 30 52 36 19 07 27 49 68", "01 20 41 34 08 29 68", "11 41 52 18|18 49 78"},
	'3': {"11 30 51 43 24|24 55 57 39 08", "00 50|50 24|24 55 58 29 08", "10 41 33 24 45 57 38 19"},
	'4': {"20 13 06|06 35 65|43 46 49", "40 06|06 66|40 45 49", "10 04 25 54|50 45 49", "30 14 16 65|54 39"},
	'5': {"10 14|14 33 55 48 29 08|10 30 60", "60 20 13 44 57 39 08", "21 14 45 48 19|21 70"},
	'6': {"50 22 06 29 57 45 16", "40 13 07 29 58 55 35 28", "30 14 18 48 56 36 07"},
	'7': {"00 30 60|60 44 29|15 65", "01 30 60|60 45 39", "02 10|10 31 50|50 44 39", "11 50 52 39|25 64"},
	'8': {"51 30 11 34 57 39 17 34 51", "40 11 24 47 29 07 34 61", "30 12 34 52 30|34 17 39 57 34"},
	'9': {"51 30 02 24 52|51 55 49", "51 20 03 34 51|51 56 39 08", "50 21 13 33 50|50 44 29"},
	'.': {"08 19"}, ',': {"18 19 09"}, '/': {"40 25 09"}, '-': {"05 45"},
	'A': {"09 30|30 69|16 55", "09 13 30 53 59|05 65"}, 'B': {"10 19|00 41 42 24|24 56 48 09"},
	'C': {"51 30 04 18 39 68"}, 'D': {"10 19|00 41 65 48 09"}, 'E': {"10 19|10 60|14 54|19 69", "50 11 05 19 58|05 44"},
	'F': {"10 19|10 60|14 54"}, 'G': {"51 30 04 18 48 55|35 65"}, 'H': {"00 09|50 59|05 54"}, 'I': {"10 19"},
	'K': {"00 09|50 05|05 59"}, 'L': {"10 09|09 59"}, 'M': {"09 10|10 46|46 70|70 89"}, 'N': {"09 10|10 59|59 60"},
	'O': {"30 03 18 39 66 51 20"}, 'P': {"10 19|00 41 53 15"}, 'R': {"10 19|00 41 43 15|15 59"},
	'S': {"51 30 12 35 57 39 08"}, 'T': {"00 70|30 39"}, 'U': {"00 07 29 57 60"}, 'W': {"00 29|29 44|44 69|69 80"},
}

type point struct{ x, y float64 }

// simulateWriting returns text in a random hand. It writes a digit for a character that glyphs lacks.
func (g generator) simulateWriting(text string) *image.Alpha {
	const unit = 5 // pixels for each unit of a glyph
	ink := image.NewAlpha(image.Rect(0, 0, 900, canvasHeight))
	slant, width, tremor, radius := g.between(-0.15, 0.5), g.between(0.6, 1.25), g.between(0.15, 0.55), g.between(1, 3.2)
	x, y := 60.0, 55.0
	for _, r := range text {
		if glyphs[r] == nil {
			r = '0' + g.Int32N(10)
		}
		across, down, lean, right := unit*width*g.between(0.8, 1.2), unit*g.between(0.75, 1.2), slant+g.between(-0.12, 0.12), 0.0
		moved := map[string]point{} // strokes that meet at a point still meet
		for stroke := range strings.SplitSeq(pick(g, glyphs[r]), "|") {
			var points []point
			for _, at := range strings.Fields(stroke) {
				if _, ok := moved[at]; !ok {
					u, v := float64(at[0]-'0')+tremor*g.NormFloat64(), float64(at[1]-'0')-4.5+tremor*g.NormFloat64()
					moved[at], right = point{x + u*across - lean*v*down, y + (v+4.5)*(down+unit)/2}, max(right, u*across)
				}
				points = append(points, moved[at])
			}
			drawStroke(ink, points, radius*g.between(0.85, 1.15))
		}
		x, y = x+right+g.between(2, 16), y+g.between(-4, 3)
	}
	return trim(ink)
}

// simulateScrawl returns connected loops and peaks, like a signature.
func (g generator) simulateScrawl() *image.Alpha {
	ink := image.NewAlpha(image.Rect(0, 0, 700, canvasHeight))
	points, slant, reach := make([]point, 8+g.IntN(24)), g.between(0, 0.6), g.between(2, 16)
	for i := range points {
		y := g.between(4, pick(g, []float64{14, 14, 45})) * float64(1-2*(i%2))
		points[i] = point{60 + 11*float64(i) + g.between(-reach, reach) - slant*y, canvasHeight/2 + y}
	}
	drawStroke(ink, points, g.between(0.9, 2.2))
	return trim(ink)
}

// drawStroke draws a Catmull-Rom spline through points.
func drawStroke(ink *image.Alpha, points []point, radius float64) {
	for i := range len(points) - 1 {
		a, b, c, d := points[max(0, i-1)], points[i], points[i+1], points[min(len(points)-1, i+2)]
		for t, step := 0.0, 0.6/(1+math.Hypot(c.x-b.x, c.y-b.y)); t <= 1; t += step {
			along := func(a, b, c, d float64) float64 { return b + t*(c-a+t*(2*a-5*b+4*c-d+t*(3*(b-c)+d-a)))/2 }
			drawDot(ink, point{along(a.x, b.x, c.x, d.x), along(a.y, b.y, c.y, d.y)}, radius)
		}
	}
}

func drawDot(ink *image.Alpha, centre point, radius float64) {
	for y := int(centre.y - radius); y <= int(centre.y+radius)+1; y++ {
		for x := int(centre.x - radius); x <= int(centre.x+radius)+1; x++ {
			cover := max(0, min(1, radius+0.5-math.Hypot(float64(x)-centre.x, float64(y)-centre.y)))
			ink.SetAlpha(x, y, color.Alpha{A: max(ink.AlphaAt(x, y).A, uint8(255*cover))})
		}
	}
}
