package classify

import (
	"cmp"
	"hash/fnv"
	"maps"
	"math"
	"math/rand/v2"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/detect/linear"
)

// Sample is a training document with a known type.
type Sample struct {
	Reading doc.Reading
	Type    string // "" when it is none of the types
	Group   string // the document's issuer; cross-validation keeps an issuer's documents together
}

// Answer is the cross-validation result for one training document. Verdict is the document type predicted by a
// model that was trained without any document from the same issuer.
type Answer struct {
	Sample  int // index in the samples
	Verdict Classification
}

const (
	classFolds    = 5   // cross-validation folds
	minWordGroups = 4   // groups in which a word must occur; rarer words are probably names
	maxWords      = 400 // size of the learned vocabulary

	trainSteps, trainDecay = 400, 0.001 // see linear.Fit
)

// Train trains a document type classifier on samples. names lists the types to learn, and types must include their
// definitions. It calibrates the classifier's confidence by cross-validation, keeping each issuer's documents
// together. It returns the classifier and the cross-validation prediction for each sample.
func Train(samples []Sample, types []doc.Type, names []string) (*Classes, []Answer) {
	prepared := prepareSamples(samples, types)
	var heldOut []linear.Example
	models := make([]*Classes, classFolds)
	for f := range models {
		models[f] = fitClasses(slices.DeleteFunc(slices.Clone(prepared), func(p preparedSample) bool { return p.fold == f }), types, names)
	}
	for _, p := range prepared {
		e := models[p.fold].trainingExample(p, types)
		e.X = linear.LogOdds(models[p.fold].Weights, e.X)
		heldOut = append(heldOut, e)
	}
	m := fitClasses(prepared, types, names)
	m.Temperature = linear.Temperature(heldOut)
	linear.Round(append(m.Weights, m.Match)...)
	var answers []Answer
	for i, p := range prepared {
		models[p.fold].Temperature = m.Temperature
		answers = append(answers, Answer{i, models[p.fold].Classify(p.Reading, types)})
	}
	return m, answers
}

// preparedSample is a Sample with its features, cross-validation fold and training weight.
type preparedSample struct {
	Sample
	// s holds the document's features.
	s       *features
	vectors [][]float64 // from matchVectors, one per type
	fold    int
	weight  float64
}

// prepareSamples computes each training document's features, cross-validation fold and weight. The weights give
// every document type the same total influence. They also keep an issuer with many documents from dominating.
func prepareSamples(samples []Sample, types []doc.Type) []preparedSample {
	out := make([]preparedSample, len(samples))
	inGroup := map[string]float64{}
	for _, c := range samples {
		inGroup[c.Type+"/"+c.Group]++
	}
	total := map[string]float64{}
	for i, c := range samples {
		s := extractFeatures(layout.Arrange(c.Reading))
		h := fnv.New32a()
		_, _ = h.Write([]byte(c.Group))
		w := 1 / math.Sqrt(inGroup[c.Type+"/"+c.Group])
		total[c.Type] += w
		out[i] = preparedSample{c, s, matchVectors(s, types), int(h.Sum32() % classFolds), w}
	}
	for i := range out {
		out[i].weight *= 100 / total[out[i].Type]
	}
	return out
}

// fitClasses trains a document type classifier for the types in names, without calibrating its confidence.
func fitClasses(samples []preparedSample, types []doc.Type, names []string) *Classes {
	m := &Classes{Names: names, Match: fitMatch(samples, types), Words: commonWords(samples)}
	rows := make([]linear.Example, len(samples))
	for i, p := range samples {
		rows[i] = m.trainingExample(p, types)
	}
	m.Weights = linear.Fit(rows, len(names), trainSteps, trainDecay)
	return m
}

// trainingExample converts the training document p to a feature vector with its correct class, for training the
// classifier m.
func (m *Classes) trainingExample(p preparedSample, types []doc.Type) linear.Example {
	return linear.Example{X: m.describe(p.s, m.keywordLogOdds(p.s, types), types), Class: 1 + slices.Index(m.Names, p.Type), Weight: p.weight}
}

// commonWords selects the classifier's vocabulary from the training documents. It picks the words that are used by
// the most issuers, up to maxWords. A word must be used by at least minWordGroups issuers. The result is sorted.
func commonWords(samples []preparedSample) []string {
	groups := map[string]map[string]bool{}
	for _, p := range samples {
		for w := range p.s.words {
			if groups[w] == nil {
				groups[w] = map[string]bool{}
			}
			groups[w][p.Type+"/"+p.Group] = true
		}
	}
	words := slices.Sorted(maps.Keys(groups))
	words = slices.DeleteFunc(words, func(w string) bool { return len(groups[w]) < minWordGroups })
	slices.SortStableFunc(words, func(a, b string) int { return cmp.Compare(len(groups[b]), len(groups[a])) })
	words = words[:min(len(words), maxWords)]
	slices.Sort(words)
	return words
}

// fitMatch trains the model that scores how well a document matches a type's keywords and labels. It returns the
// model's weights, which all types share. It trains on every pair of document and type. It also trains on types
// with some keywords and labels removed at random, because custom types have fewer than built-in ones.
func fitMatch(samples []preparedSample, types []doc.Type) []float64 {
	rng := rand.New(rand.NewPCG(7, 11))
	thin := make([][]doc.Type, 8)
	for i := range thin {
		thin[i] = thinTypes(types, rng)
	}
	var rows []linear.Example
	for i, p := range samples {
		vectors := slices.Concat(p.vectors, matchVectors(p.s, thin[i%len(thin)]))
		for k, x := range vectors {
			if name := types[k%len(types)].Name; name != Generic {
				rows = append(rows, linear.Example{X: x, Class: int(linear.Flag(name == p.Type)), Weight: p.weight})
			}
		}
	}
	return linear.Fit(rows, 1, trainSteps, trainDecay)[0]
}

// Fractions of its fields, and of each field's labels, that a thinned type keeps.
const (
	fewestFields             = 0.3
	fewestLabels, mostLabels = 0.2, 0.7
)

// thinTypes returns copies of types with a random subset of their keywords, fields and labels.
func thinTypes(types []doc.Type, rng *rand.Rand) []doc.Type {
	out := make([]doc.Type, len(types))
	for i, t := range types {
		keep := rng.Float64()
		t.Keywords = randomSubset(t.Keywords, keep*keep, rng)
		fields := randomSubset(t.Fields, fewestFields+(1-fewestFields)*rng.Float64(), rng)
		for j := range fields {
			fields[j].Labels = randomSubset(fields[j].Labels, fewestLabels+(mostLabels-fewestLabels)*rng.Float64(), rng)
		}
		t.Fields = fields
		out[i] = t
	}
	return out
}

// randomSubset returns a copy of all in which each element is kept with probability share.
func randomSubset[T any](all []T, share float64, rng *rand.Rand) []T {
	return slices.DeleteFunc(slices.Clone(all), func(T) bool { return rng.Float64() >= share })
}
