// Package handwriting distinguishes handwritten words from printed ones. It applies a logistic layer to features that the
// recogniser has computed anyway. lab/models/handwriting trains the layer.
package handwriting

import (
	"crypto/sha256"
	_ "embed"
	"fmt"
	"strconv"
	"strings"
	"sync"
)

// Features is the number of inputs of the layer for each step of a line.
const Features = 192 + 384

// weightsText has a line for each weight, and then the bias.
//
//go:embed weights.txt
var weightsText string

var loadWeights = sync.OnceValue(func() (weights *[Features + 1]float32) {
	weights = new([Features + 1]float32)
	fields := strings.Fields(weightsText)
	for i := range weights {
		w, err := strconv.ParseFloat(fields[i], 32)
		if err != nil {
			panic("handwriting: " + err.Error())
		}
		weights[i] = float32(w)
	}
	return weights
})

// Digest identifies the weights, for cache keys.
func Digest() string {
	sum := sha256.Sum256([]byte(weightsText))
	return fmt.Sprintf("handwriting@sha256:%x", sum[:8])
}

// Score returns the log odds that a step with the given features shows handwriting. The score of a word is the mean of
// its steps.
func Score(features []float32) float32 {
	weights := loadWeights()
	sum := weights[Features]
	for i, v := range features[:Features] {
		sum += weights[i] * v
	}
	return sum
}
