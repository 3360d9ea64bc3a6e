package ocr

import (
	"math"
	"slices"
)

// char is one character as decoded, and where.
type char struct {
	letter
	others []letter // what else it may be at its peak
	x      float64  // centre in pixels of the strip
	space  float64  // highest posterior of the space class between the character before and this one
}

// letter is what a character may be.
type letter struct {
	r rune
	p float64 // posterior, 0..1

	plain  rune    // the letter without its mark, where r has one; else 0
	plainP float64 // posterior of plain
}

// unlikely is the posterior from which on another letter may be the right one.
const unlikely = 0.01

// decode turns the recogniser's answer, steps×classes posteriors with the blank
// as class 0, into characters: of each run of the same class only one remains.
// The space is no character here: the net peaks at it between words but often
// stays below the blank, so its posterior is kept for split to judge.
func decode(post []float32, classes int, charset []rune, step float64) []char {
	spaceClass := len(charset) // the last class, see New
	var out []char
	before, space := 0, 0.0
	for t := 0; (t+1)*classes <= len(post); t++ {
		row := post[t*classes : (t+1)*classes]
		best := 0
		for c, p := range row {
			if p > row[best] {
				best = c
			}
		}
		space = math.Max(space, float64(row[spaceClass]))
		p, x := float64(row[best]), (float64(t)+0.5)*step
		switch {
		case best == 0 || best == spaceClass:
		case best != before:
			out = append(out, char{x: x, space: space})
			out[len(out)-1].peak(row, best, charset)
			space = 0
		default: // the same character goes on; its peak counts
			if last := &out[len(out)-1]; p > last.p {
				last.x = x
				last.peak(row, best, charset)
			}
			space = 0
		}
		before = best
	}
	return out
}

// peak makes c what the net says at one step, of which row are the posteriors.
func (c *char) peak(row []float32, best int, charset []rune) {
	c.letter, c.others = letterOf(row, best, charset), nil
	if c.p > 1-unlikely {
		return
	}
	for class := 1; class < len(charset); class++ { // neither blank nor space
		if class != best && row[class] > unlikely {
			c.others = append(c.others, letterOf(row, class, charset))
		}
	}
}

func letterOf(row []float32, class int, charset []rune) letter {
	l := letter{r: charset[class-1], p: float64(row[class])}
	if plain, ok := plains[l.r]; ok {
		l.plain = plain
		if i := slices.Index(charset, plain); i >= 0 {
			l.plainP = float64(row[i+1])
		}
	}
	return l
}
