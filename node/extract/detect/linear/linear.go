// Package linear fits and calibrates logistic regressions of one or more classes against a "none of these" class.
// Training is deterministic for the same examples in the same order. The package is independent of documents.
package linear

import (
	"math"
	"slices"
)

// Example is one row of a training set.
type Example struct {
	X      []float64 // X[0] is a constant, whose weight is not regularised
	Class  int       // one-based; 0 means none of the classes
	Weight float64
}

// Flag returns 1 for true and 0 for false, so that a boolean can be used as an input to a model.
func Flag(b bool) float64 {
	if b {
		return 1
	}
	return 0
}

// Cap is the upper limit for unbounded features, so that an unusual page cannot outweigh all other features.
const Cap = 1.5

// Dot returns the dot product of weights and x: the log-odds of one class.
func Dot(weights, x []float64) (sum float64) {
	for i, w := range weights {
		sum += w * x[i]
	}
	return sum
}

// LogOdds returns the log-odds of each class. Index 0 is the "none" class.
func LogOdds(weights [][]float64, x []float64) []float64 {
	z := make([]float64, 1+len(weights))
	for c, w := range weights {
		z[c+1] = Dot(w, x)
	}
	return z
}

// Softmax converts log-odds to probabilities that sum to one. A temperature above 1 flattens the distribution.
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

// The learning rate and decay rates of the Adam optimiser, at their usual values.
const (
	learningRate = 0.05
	meanDecay    = 0.9
	squareDecay  = 0.999
)

// Fit trains a linear classifier on the examples in rows and returns one weight vector per class. classes is the
// number of classes, and steps the number of training iterations. decay is the strength of the L2 regularisation.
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
				weights[c][j] -= learningRate * m / (math.Sqrt(v) + 1e-8)
			}
		}
	}
	return weights
}

// Temperature returns the softmax temperature that maximises the likelihood of the held-out examples. The X of
// each example must be the output of LogOdds, from weights that were not trained on it.
func Temperature(heldOut []Example) (best float64) {
	const lowest, highest, step = 30, 500, 5 // in percent
	minLoss := math.Inf(1)
	for percent := lowest; percent <= highest; percent += step {
		var loss float64
		t := float64(percent) / 100
		for _, h := range heldOut {
			loss -= h.Weight * math.Log(max(Softmax(h.X, t)[h.Class], 1e-9))
		}
		if loss < minLoss {
			best, minLoss = t, loss
		}
	}
	return best
}

// Round rounds weights in place to three decimals, which keeps model files small.
func Round(weights ...[]float64) {
	for _, set := range weights {
		for i, v := range set {
			set[i] = math.Round(v*1000) / 1000
		}
	}
}
