package ocr

import (
	"github.com/recto-edge/recto/node/extract/read/ocr/alphabet"
	"github.com/recto-edge/recto/node/extract/read/ocr/handwriting"
)

// The script head is a small part of the recogniser that labels each step of a line with the script of the word at
// that position. lab/models/script_lines.py lists the same classes in the same order.

// Classes of the script head that are not scripts.
const (
	arabicDigits alphabet.Script = "Arabic-Indic digits"
	upsideDown   alphabet.Script = "upside down" // in any script but Latin
)

var (
	// headClasses are the classes of a step. Digits, punctuation and paper count as Latin.
	headClasses = []alphabet.Script{
		alphabet.Latin, alphabet.Han, alphabet.Greek, alphabet.Cyrillic, alphabet.Hangul, alphabet.Thai,
		alphabet.Hebrew, alphabet.Arabic, alphabet.Vietnamese, alphabet.Other, arabicDigits, upsideDown,
	}
	// headCapitals are the Greek and Cyrillic capitals that look like no Latin letter. Class 0, for none, precedes them.
	headCapitals = []rune("ΓΔΘΛΞΠΣΦΨΩБДЖИЙЦЧШЩЪЫЬЭЮЯЛ")
)

const (
	stepWidth    = 8   // pixels of the strip for each step of the recogniser
	neckFeatures = 120 // inputs of an output layer for each step
	certain      = 0.9 // posterior from which a step counts towards a script
	likely       = 0.5 // posterior from which a step is not Latin, once the page is known to have another script
)

// step is the result of the script head and of the handwriting layer for one position of a line.
type step struct {
	class    alphabet.Script // the most likely class but Latin
	foreign  float32         // the posterior of all classes but Latin
	capital  rune            // one of headCapitals, or 0
	capitalP float32

	handwriting float32 // see handwriting.Score
}

// steps are the steps of a line, from left to right.
type steps []step

// headWidth returns the number of values for each step that follow the posteriors of the Latin characters.
func headWidth() int {
	return neckFeatures + len(headClasses) + 1 + len(headCapitals) + handwriting.Features
}

// splitOutput divides the recogniser's output into the posteriors of the Latin classes, the features from which they
// were computed, and the results of the other layers. It reuses out for the posteriors.
func splitOutput(out []float32, classes int) (posteriors, features []float32, head steps) {
	width := classes + headWidth()
	head = make(steps, len(out)/width)
	features = make([]float32, 0, len(head)*neckFeatures)
	for t := range head {
		row, backbone := out[t*width:][:width-handwriting.Features], out[(t+1)*width-handwriting.Features:]
		features = append(features, row[classes:][:neckFeatures]...)
		scripts, capitals := row[classes+neckFeatures:][:len(headClasses)], row[classes+neckFeatures+len(headClasses):]
		head[t] = step{class: headClasses[1+argmax(scripts[1:])], foreign: 1 - scripts[0], handwriting: handwriting.Score(backbone)}
		if c := argmax(capitals); c > 0 {
			head[t].capital, head[t].capitalP = headCapitals[c-1], capitals[c]
		}
		copy(out[t*classes:], row[:classes])
	}
	return out[:len(head)*classes], features, head
}

func argmax(values []float32) int {
	best := 0
	for i, v := range values {
		if v > values[best] {
			best = i
		}
	}
	return best
}

// between returns the steps that cover the pixels from x0 to x1 of the strip.
func (s steps) between(x0, x1 float64) steps {
	from := max(0, min(len(s), int(x0/stepWidth)))
	return s[from:max(from, min(len(s), int(x1/stepWidth)+1))]
}

// count returns the number of steps of the class with at least the posterior p.
func (s steps) count(class alphabet.Script, p float32) int {
	n := 0
	for _, t := range s {
		if t.class == class && t.foreign >= p {
			n++
		}
	}
	return n
}

// foreign returns the number of steps that show upright text that is not Latin, with at least the posterior p.
func (s steps) foreign(p float32) int {
	n := 0
	for _, t := range s {
		if t.class != upsideDown && t.foreign >= p {
			n++
		}
	}
	return n
}
