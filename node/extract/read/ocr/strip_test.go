package ocr

import "testing"

func TestScalerAgreesWithSample(t *testing.T) {
	t.Parallel()
	p := patch{w: 7, h: 5, pix: make([]uint8, 7*5*3)}
	for i := range p.pix {
		p.pix[i] = uint8(i * i * 37)
	}
	const w = 24
	for _, step := range []float64{0.37, 1, 2.6} { // all reach beyond the edges
		position := func(i int) float64 { return float64(i)*step - 1.2 }
		scaled, row := p.newScaler(w, position), rowOf(make([]float32, 3*w), w, 1, 0)
		for y := range w {
			scaled.fillRow(position(y), row)
			for x := range w {
				red, green, blue := p.sample(position(x), position(y))
				if got, want := [3]float32{row[0][x], row[1][x], row[2][x]}, [3]float32{blue, green, red}; got != want {
					t.Fatalf("step %v: pixel %d, %d is %v, want %v", step, x, y, got, want)
				}
			}
		}
	}
}
