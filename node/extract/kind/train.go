package kind

import (
	"cmp"
	"hash/fnv"
	"maps"
	"math"
	"math/rand/v2"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/linear"
)

// Sample is a document whose type is known.
type Sample struct {
	Reading doc.Reading
	Type    string // "" when it is none of the types
	Group   string // who made it: documents of one group are never on both sides of a fold
}

// Answer is what a model that had not seen a sample's group said of it.
type Answer struct {
	Sample  int // index
	Verdict Verdict
}

const (
	classFolds    = 5   // into how many parts the groups are dealt
	minWordGroups = 4   // in how many groups a word must occur to be learned: fewer would be a name
	maxWords      = 400 // that are learned

	trainSteps, trainDecay = 400, 0.001 // see linear.Fit
)

// Train trains a model that tells names apart, which are among types, and
// gives the answers about all samples by cross-validation over groups, from which
// its confidence was calibrated.
func Train(samples []Sample, types []doc.Type, names []string) (*Classes, []Answer) {
	prepared := prepare(samples, types)
	var held []linear.Example
	models := make([]*Classes, classFolds)
	for f := range models {
		models[f] = fitClasses(slices.DeleteFunc(slices.Clone(prepared), func(p preparedSample) bool { return p.fold == f }), types, names)
	}
	for _, p := range prepared {
		e := models[p.fold].example(p, types)
		e.X = linear.LogOdds(models[p.fold].Weights, e.X)
		held = append(held, e)
	}
	m := fitClasses(prepared, types, names)
	m.Temperature = linear.Temperature(held)
	linear.Round(append(m.Weights, m.Match)...)
	var answers []Answer
	for i, p := range prepared {
		models[p.fold].Temperature = m.Temperature
		answers = append(answers, Answer{i, models[p.fold].Classify(p.Reading, types)})
	}
	return m, answers
}

type preparedSample struct {
	Sample
	s       *features
	vectors [][]float64 // of matches with the types
	fold    int
	weight  float64
}

// prepare looks at every sample once and weighs it: types weigh the same however
// many documents there are of each, and a vendor with many documents counts as a
// few.
func prepare(samples []Sample, types []doc.Type) []preparedSample {
	out := make([]preparedSample, len(samples))
	inGroup := map[string]float64{}
	for _, c := range samples {
		inGroup[c.Type+"/"+c.Group]++
	}
	total := map[string]float64{}
	for i, c := range samples {
		s := featuresOf(layout.Of(c.Reading))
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

// fitClasses trains a model that is not calibrated yet.
func fitClasses(samples []preparedSample, types []doc.Type, names []string) *Classes {
	m := &Classes{Names: names, Match: fitMatch(samples, types), Words: commonWords(samples)}
	rows := make([]linear.Example, len(samples))
	for i, p := range samples {
		rows[i] = m.example(p, types)
	}
	m.Weights = linear.Fit(rows, len(names), trainSteps, trainDecay)
	return m
}

func (m *Classes) example(p preparedSample, types []doc.Type) linear.Example {
	return linear.Example{X: m.describe(p.s, m.matches(p.s, types), types), Class: 1 + slices.Index(m.Names, p.Type), Weight: p.weight}
}

// commonWords gives the words that occur with most groups, but for those that
// occur with few.
func commonWords(in []preparedSample) []string {
	groups := map[string]map[string]bool{}
	for _, p := range in {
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

// fitMatch trains the weights that all types share, on every pair of a document
// and a type. Types are also thinned at random, because those an admin writes have
// fewer words than those that ship.
func fitMatch(in []preparedSample, types []doc.Type) []float64 {
	rng := rand.New(rand.NewPCG(7, 11))
	thin := make([][]doc.Type, 8)
	for i := range thin {
		thin[i] = thinned(types, rng)
	}
	var rows []linear.Example
	for i, p := range in {
		vectors := slices.Concat(p.vectors, matchVectors(p.s, thin[i%len(thin)]))
		for k, x := range vectors {
			if name := types[k%len(types)].Name; name != Generic {
				rows = append(rows, linear.Example{X: x, Class: int(linear.Flag(name == p.Type)), Weight: p.weight})
			}
		}
	}
	return linear.Fit(rows, 1, trainSteps, trainDecay)[0]
}

// Shares of its fields, and of the labels of each, that a thinned type keeps.
const (
	fewestFields             = 0.3
	fewestLabels, mostLabels = 0.2, 0.7
)

// thinned gives the types with a part of their words and fields each.
func thinned(types []doc.Type, rng *rand.Rand) []doc.Type {
	out := make([]doc.Type, len(types))
	for i, t := range types {
		keep := rng.Float64()
		t.Keywords = some(t.Keywords, keep*keep, rng)
		fields := some(t.Fields, fewestFields+(1-fewestFields)*rng.Float64(), rng)
		for j := range fields {
			fields[j].Labels = some(fields[j].Labels, fewestLabels+(mostLabels-fewestLabels)*rng.Float64(), rng)
		}
		t.Fields = fields
		out[i] = t
	}
	return out
}

func some[T any](all []T, share float64, rng *rand.Rand) []T {
	return slices.DeleteFunc(slices.Clone(all), func(T) bool { return rng.Float64() >= share })
}
