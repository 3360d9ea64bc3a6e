package main

import (
	"math"
	"math/rand/v2"
)

// example is a part of a line, with the mean features of its steps.
type example struct {
	features      []float32
	isHandwritten bool
}

// average returns the mean of rows.
func average(rows [][]float32) []float32 {
	mean := make([]float32, len(rows[0]))
	for _, row := range rows {
		for i, v := range row {
			mean[i] += v / float32(len(rows))
		}
	}
	return mean
}

// standardise changes the features of examples to have a mean of 0 and a standard deviation of 1, and returns the former
// means and deviations.
func standardise(examples []example) (mean, deviation []float64) {
	n := float64(len(examples))
	mean, deviation = make([]float64, len(examples[0].features)), make([]float64, len(examples[0].features))
	for _, e := range examples {
		for i, v := range e.features {
			mean[i] += float64(v) / n
			deviation[i] += float64(v) * float64(v) / n
		}
	}
	for i := range deviation {
		deviation[i] = math.Sqrt(max(deviation[i]-mean[i]*mean[i], 1e-6))
	}
	for _, e := range examples {
		for i, v := range e.features {
			e.features[i] = float32((float64(v) - mean[i]) / deviation[i])
		}
	}
	return mean, deviation
}

// fit returns the weights of a logistic regression with an L2 penalty, followed by the bias. It uses stochastic gradient
// descent, and modifies examples.
func fit(examples []example, rng *rand.Rand) []float64 {
	const epochs, firstRate, penalty = 40, 0.002, 0.002
	mean, deviation := standardise(examples)
	weights, bias := make([]float64, len(mean)), 0.0
	for epoch := range epochs {
		rng.Shuffle(len(examples), func(i, j int) { examples[i], examples[j] = examples[j], examples[i] })
		rate := firstRate * math.Pow(1-float64(epoch)/epochs, 2)
		for _, e := range examples {
			logit := bias
			for i, v := range e.features {
				logit += weights[i] * float64(v)
			}
			residual := 1 / (1 + math.Exp(-logit))
			if e.isHandwritten {
				residual--
			}
			for i, v := range e.features {
				weights[i] -= rate * (residual*float64(v) + penalty*weights[i])
			}
			bias -= rate * residual
		}
	}
	for i := range weights {
		weights[i] /= deviation[i]
		bias -= weights[i] * mean[i]
	}
	return append(weights, bias)
}
