package kind

import (
	"math"
	"slices"
	"strings"
	"sync/atomic"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/linear"
)

// matchNames name what a type's own words say about a document, in the order of
// matchVector: one set of weights serves all types, those of tomorrow too.
var matchNames = []string{
	"always", "keywords", "labels", "fields_labelled", "required_labelled", "title",
	"keywords_lead", "labels_lead", "machine_zone",
}

// typeWords is a type's words as phrases, each with its share: 1 for a word of this type alone.
type typeWords struct {
	keywords map[string]float64
	labels   []map[string]float64 // of each field that has any
	required []bool
	zone     bool
}

// lastWords holds the words of the types that were asked about last: types change seldom, and have thousands.
var lastWords atomic.Pointer[wordsOfRevisions]

type wordsOfRevisions struct {
	revisions []string
	words     []typeWords
}

// wordsOfTypes gives the words of each type; the caller does not change them.
func wordsOfTypes(types []doc.Type) []typeWords {
	revisions := make([]string, len(types))
	for i, t := range types {
		revisions[i] = t.Revision()
	}
	last := lastWords.Load()
	if last == nil || !slices.Equal(last.revisions, revisions) {
		last = &wordsOfRevisions{revisions, weighWords(types)}
		lastWords.Store(last)
	}
	return last.words
}

// weighWords gathers the words of each type. A word that several types have says
// less about each.
func weighWords(types []doc.Type) []typeWords {
	owners := map[string]float64{}
	out := make([]typeWords, len(types))
	for i, t := range types {
		own := map[string]bool{}
		phrases := func(words []string) map[string]float64 {
			set := map[string]float64{}
			for _, w := range words {
				if p := phrase(w); p != "" {
					set[p], own[p] = 1, true
				}
			}
			return set
		}
		o := &out[i]
		o.keywords = phrases(append([]string{t.Title, strings.ReplaceAll(t.Name, "_", " ")}, t.Keywords...))
		for _, f := range t.Fields {
			if set := phrases(ownLabels(f)); len(set) > 0 {
				o.labels, o.required = append(o.labels, set), append(o.required, f.Required)
			}
			o.zone = o.zone || f.Name == "mrz"
		}
		for p := range own {
			owners[p]++
		}
	}
	for _, o := range out {
		for _, set := range append(o.labels, o.keywords) {
			for p := range set {
				set[p] = 1 / owners[p]
			}
		}
	}
	return out
}

// ownLabels gives the labels of a field, or its title where nobody named any; of
// a table those of its columns.
func ownLabels(f doc.FieldSpec) []string {
	out := slices.DeleteFunc(slices.Clone(f.Labels), func(l string) bool { return strings.HasPrefix(l, "!") })
	if len(out) == 0 && f.Title != "" {
		out = append(out, f.Title)
	}
	for _, c := range f.Columns {
		out = append(out, ownLabels(c)...)
	}
	return out
}

// matchVectors gives for each type how well its own words fit the document.
func matchVectors(s *features, types []doc.Type) [][]float64 {
	out := make([][]float64, len(types))
	words := make([]float64, len(types))
	labels := make([]float64, len(types))
	for i, o := range wordsOfTypes(types) {
		for p, share := range o.keywords {
			if s.has(p) {
				words[i] += share * (1 + furtherWord*float64(min(strings.Count(p, " ")-2, 2)))
			}
		}
		var labelled, required, wanted float64
		for j, set := range o.labels {
			best := bestShare(set, s.labels)
			labels[i] += best
			labelled += linear.Flag(best > 0)
			wanted += linear.Flag(o.required[j])
			required += linear.Flag(o.required[j] && best > 0)
		}
		title := bestShare(o.keywords, func(p string) bool { return s.titles[p] })
		zone := linear.Flag(o.zone) * s.zoneLines
		words[i], labels[i] = math.Log1p(words[i]), math.Log1p(labels[i])
		out[i] = []float64{1, words[i], labels[i], labelled / max(float64(len(o.labels)), 1), required / max(wanted, 1), title, 0, 0, zone}
	}
	for i := range out {
		out[i][6], out[i][7] = lead(words, i), lead(labels, i)
	}
	return out
}

// furtherWord is what the second and the third word of a keyword add to the first.
const furtherWord = 0.5

// bestShare gives the largest share of the phrases that are found, 0 for none.
func bestShare(phrases map[string]float64, found func(string) bool) (best float64) {
	for p, share := range phrases {
		if share > best && found(p) {
			best = share
		}
	}
	return best
}

// lead is by how much value i is larger than the largest of the others.
func lead(values []float64, i int) float64 {
	others := slices.Clone(values)
	others[i] = 0
	return values[i] - slices.Max(others)
}

// matches gives for each type the log-odds of its own words that the document is
// one.
func (m *Classes) matches(s *features, types []doc.Type) []float64 {
	out := make([]float64, len(types))
	for i, x := range matchVectors(s, types) {
		out[i] = linear.Dot(m.Match, x)
	}
	return out
}
