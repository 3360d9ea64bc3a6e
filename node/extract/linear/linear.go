// Package linear fits logistic regressions of one class or several against "none of these", and calibrates them.
// The same examples in the same order give the same weights. It knows nothing of documents.
package linear

import (
	"math"
	"slices"
)

// Example is one row of a training set.
type Example struct {
	X      []float64 // the first is a constant, whose weight is not held back
	Class  int       // 1 for the first; 0 for none of them
	Weight float64
}

// Flag is a yes or no as an input.
func Flag(b bool) float64 {
	if b {
		return 1
	}
	return 0
}

// Cap bounds an input that has no natural end, so that no odd page outweighs all other inputs.
const Cap = 1.5

// Dot gives the log odds of inputs x by the weights of one class.
func Dot(weights, x []float64) (sum float64) {
	for i, w := range weights {
		sum += w * x[i]
	}
	return sum
}

// LogOdds gives the log odds of each class, those of none of them first.
func LogOdds(weights [][]float64, x []float64) []float64 {
	z := make([]float64, 1+len(weights))
	for c, w := range weights {
		z[c+1] = Dot(w, x)
	}
	return z
}

// Softmax turns log odds into probabilities that sum to one; a temperature above one makes them less sure.
func Softmax(z []float64, temperature float64) []float64 {
	var sum float64
	top, out := slices.Max(z), make([]float64, len(z))
	for i, v := range z {
		out[i] = math.Exp((v - top) / temperature)
		sum += out[i]
	}
	for i := range out {
		out[i] /= sum
	}
	return out
}

// The steps of Adam: their size, and how much of its averages each keeps. These are the method's usual values.
const (
	rate        = 0.05
	meanDecay   = 0.9
	squareDecay = 0.999
)

// Fit gives the weights of each of so many classes. decay is the share of the squared weights that counts as loss.
func Fit(rows []Example, classes, steps int, decay float64) [][]float64 {
	if len(rows) == 0 {
		return nil
	}
	var total float64
	for _, r := range rows {
		total += r.Weight
	}
	matrix := func() (out [][]float64) {
		for range classes {
			out = append(out, make([]float64, len(rows[0].X)))
		}
		return out
	}
	weights, mean, square := matrix(), matrix(), matrix()
	for step := 1; step <= steps; step++ {
		slope := matrix()
		for _, r := range rows {
			for c, p := range Softmax(LogOdds(weights, r.X), 1)[1:] {
				miss := (p - Flag(c+1 == r.Class)) * (r.Weight / total)
				for j, v := range r.X {
					slope[c][j] += miss * v
				}
			}
		}
		for c := range slope {
			for j, g := range slope[c] {
				g += Flag(j > 0) * decay * weights[c][j]
				mean[c][j] = meanDecay*mean[c][j] + (1-meanDecay)*g
				square[c][j] = squareDecay*square[c][j] + (1-squareDecay)*g*g
				m := mean[c][j] / (1 - math.Pow(meanDecay, float64(step)))
				v := square[c][j] / (1 - math.Pow(squareDecay, float64(step)))
				weights[c][j] -= rate * m / (math.Sqrt(v) + 1e-8)
			}
		}
	}
	return weights
}

// Temperature finds by which number log odds are to be divided so that the right answers are likeliest.
// X of each example is what LogOdds gave for it, by weights that it did not train.
func Temperature(held []Example) (best float64) {
	const lowest, highest, step = 30, 500, 5 // in percent
	least := math.Inf(1)
	for percent := lowest; percent <= highest; percent += step {
		var loss float64
		t := float64(percent) / 100
		for _, h := range held {
			loss -= h.Weight * math.Log(max(Softmax(h.X, t)[h.Class], 1e-9))
		}
		if loss < least {
			best, least = t, loss
		}
	}
	return best
}

// Round keeps as many digits of weights as matter, so that the file of a model stays small.
func Round(weights ...[]float64) {
	for _, set := range weights {
		for i, v := range set {
			set[i] = math.Round(v*1000) / 1000
		}
	}
}
