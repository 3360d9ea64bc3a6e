package ocr

import "testing"

// printed makes a strip with print on the given rows, from and up to.
func printed(rows ...[2]int) strip {
	const w = 40
	s := strip{w: w, data: make([]float32, 3*w*stripHeight), ink: make([]bool, w*stripHeight)}
	for _, r := range rows {
		for i := r[0] * w; i < r[1]*w; i++ {
			s.ink[i] = i%w < w/2
			s.data[i] = 1
		}
	}
	return s
}

func TestBand(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name     string
		rows     [][2]int
		from, to int
	}{
		{"a line of capitals, paper around it", [][2]int{{14, 36}}, 9, 41},
		{"marks above capitals belong to them", [][2]int{{5, 8}, {11, 40}}, 4, 41},
		{"the lines above and below reach in", [][2]int{{0, 4}, {10, 38}, {45, 48}}, 8, 40},
		{"an underline far below", [][2]int{{14, 30}, {37, 39}}, 6, 38},
		{"print from edge to edge", [][2]int{{0, 48}}, 0, 48},
		{"high in the strip", [][2]int{{1, 20}}, 0, 32},
		{"nothing but paper", nil, 0, 48},
	} {
		if from, to := printed(c.rows...).band(); from != c.from || to != c.to {
			t.Errorf("%s: rows %d to %d, want %d to %d", c.name, from, to, c.from, c.to)
		}
	}
}

// TestSnug: rows are taken as they are where they fit, and drawn together where not.
func TestSnug(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ from, to, want int }{{14, 36, 22}, {0, 48, netHeight}} {
		s := printed([2]int{c.from, c.to})
		got := 0
		for y := range netHeight {
			if s.snug()[y*s.w] == 1 {
				got++
			}
		}
		if got != c.want {
			t.Errorf("print on rows %d to %d: %d rows of the net's input hold it, want %d", c.from, c.to, got, c.want)
		}
	}
}
