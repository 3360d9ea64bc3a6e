package split

import (
	"bytes"
	_ "embed"
	"encoding/json"
	"sync"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/trees"
	"github.com/recto-edge/recto/node/extract/detect/linear"
)

// Boundaries is a learned model of where documents end without a sheet: a
// logistic regression over two neighbouring pages.
type Boundaries struct {
	Weights     []float64 `json:"weights"`     // of features, see featureNames
	Temperature float64   `json:"temperature"` // by which log-odds are divided; above 1: less sure
}

// SplitAt is the probability from which a file is split without a sheet, and
// ProposeAt the one from which a person is asked. A file split wrongly costs more
// than one that waits: docs/benchmarks.md has how often either happens.
const (
	SplitAt   = 0.98
	ProposeAt = 0.8
)

//go:generate go run ../../../../lab/models/boundaries -out boundaries.json

//go:embed boundaries.json
var boundariesJSON []byte

// shippedBoundaries is the model that comes with the program.
var shippedBoundaries = sync.OnceValue(func() *Boundaries {
	m, err := ParseBoundaries(boundariesJSON)
	if err != nil {
		panic("split: built-in boundary model: " + err.Error()) // a broken build, found by the package's tests
	}
	return m
})

// ParseBoundaries reads a model; errors are of code Invalid.
func ParseBoundaries(b []byte) (*Boundaries, error) {
	var m Boundaries
	d := json.NewDecoder(bytes.NewReader(b))
	d.DisallowUnknownFields()
	if err := d.Decode(&m); err != nil {
		return nil, doc.Errorf(doc.Invalid, "boundary model: %w", err)
	}
	if len(m.Weights) != len(featureNames) || !(m.Temperature > 0) {
		return nil, doc.Errorf(doc.Invalid, "boundary model: incompatible version or truncated file")
	}
	return &m, nil
}

// Between gives the probability that a document ends with page a when b is next.
func (m *Boundaries) Between(a, b doc.Page) float64 {
	return m.between(newSide(a), newSide(b))
}

func (m *Boundaries) between(a, b *side) float64 {
	p := trees.Sigmoid(linear.Dot(m.Weights, features(a, b)) / m.Temperature)
	if p >= SplitAt && together(a, b) {
		return unsure
	}
	return p
}

// unsure is the probability given to a boundary that the model is sure of and the
// pages speak against: a person decides.
const unsure = 0.9

// Pair is two pages that follow each other, and whether a document ends between.
type Pair struct {
	A, B doc.Page
	Ends bool
	Fold int // 0 or more: a vendor's pages are all in one
}

// See linear.Fit.
const trainSteps, trainDecay = 1500, 0.002

// TrainBoundaries trains a model, and gives for each pair the probability by one
// that saw nothing of its fold. Both kinds of pair weigh the same.
func TrainBoundaries(pairs []Pair, folds int) (*Boundaries, []float64) {
	x := make([][]float64, len(pairs))
	for i, p := range pairs {
		x[i] = features(newSide(p.A), newSide(p.B))
	}
	without := make([][][]float64, folds)
	for f := range without {
		without[f] = fit(x, pairs, func(p Pair) bool { return p.Fold%folds != f })
	}
	held := make([]linear.Example, len(pairs))
	for i, p := range pairs {
		held[i] = linear.Example{X: linear.LogOdds(without[p.Fold%folds], x[i]), Class: int(linear.Flag(p.Ends)), Weight: 1}
	}
	m := &Boundaries{Weights: fit(x, pairs, func(Pair) bool { return true })[0], Temperature: linear.Temperature(held)}
	linear.Round(m.Weights)
	sure := make([]float64, len(pairs))
	for i, p := range pairs {
		sure[i] = (&Boundaries{without[p.Fold%folds][0], m.Temperature}).Between(p.A, p.B)
	}
	return m, sure
}

// fit trains on the pairs that use lets in; x are the features of all.
func fit(x [][]float64, pairs []Pair, use func(Pair) bool) [][]float64 {
	count := map[bool]float64{}
	for _, p := range pairs {
		count[p.Ends] += linear.Flag(use(p))
	}
	rows := make([]linear.Example, len(pairs))
	for i, p := range pairs {
		rows[i] = linear.Example{X: x[i], Class: int(linear.Flag(p.Ends)), Weight: linear.Flag(use(p)) / max(count[p.Ends], 1)}
	}
	return linear.Fit(rows, 1, trainSteps, trainDecay)
}
