package classify

import (
	"math"
	"slices"
	"strings"
	"sync/atomic"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/detect/linear"
)

// matchNames names the features that compare a type's keywords and labels with a document, in the order used by
// matchVectors. One set of weights serves all types, including future ones.
var matchNames = []string{
	"always", "keywords", "labels", "fields_labelled", "required_labelled", "title",
	"keywords_lead", "labels_lead", "machine_zone",
}

// typeWords holds the phrases by which a document type is recognised: its keywords and its field labels. Each map
// assigns a weight to each phrase. A phrase that no other type uses has weight 1.
type typeWords struct {
	keywords map[string]float64
	labels   []map[string]float64 // one map for each field that has labels
	// required[i] is true if the field of labels[i] is a required field.
	required []bool
	// zone is true if the type has a machine-readable zone, as a passport does.
	zone bool
}

// typeWordsCache holds the phrases of the most recently used types. Types rarely change and have thousands of
// phrases.
var typeWordsCache atomic.Pointer[cachedTypeWords]

// cachedTypeWords holds the phrases of a list of types, with copies of the parts of the types that they derive from.
type cachedTypeWords struct {
	types []doc.Type
	words []typeWords
	// fields lists the fields that have each label. A document has far fewer phrases than the types have labels.
	fields map[string][]fieldOfType
}

// fieldOfType identifies the labels words[typ].labels[field].
type fieldOfType struct{ typ, field int }

// wordsOfTypes returns the keywords and labels of each document type, weighted by how specific they are to it. The
// result is cached and must not be modified.
func wordsOfTypes(types []doc.Type) *cachedTypeWords {
	last := typeWordsCache.Load()
	if last == nil || !slices.EqualFunc(last.types, types, hasSameWords) {
		last = &cachedTypeWords{words: weighWords(types), fields: map[string][]fieldOfType{}}
		for i, t := range types {
			for j, set := range last.words[i].labels {
				for p := range set {
					last.fields[p] = append(last.fields[p], fieldOfType{i, j})
				}
			}
			last.types = append(last.types, doc.Type{Name: t.Name, Title: t.Title, Keywords: slices.Clone(t.Keywords), Fields: cloneLabels(t.Fields)})
		}
		typeWordsCache.Store(last)
	}
	return last
}

// labelWeights returns the highest weight of each field's labels that are among phrases.
func (c *cachedTypeWords) labelWeights(phrases map[string]bool) map[fieldOfType]float64 {
	best := map[fieldOfType]float64{}
	for p := range phrases {
		for _, f := range c.fields[p] {
			best[f] = max(best[f], c.words[f.typ].labels[f.field][p])
		}
	}
	return best
}

// hasSameWords reports whether two types are equal in everything that weighWords uses.
func hasSameWords(a, b doc.Type) bool {
	return a.Name == b.Name && a.Title == b.Title && slices.Equal(a.Keywords, b.Keywords) && slices.EqualFunc(a.Fields, b.Fields, hasSameLabels)
}

func hasSameLabels(a, b doc.FieldSpec) bool {
	return a.Name == b.Name && a.Title == b.Title && a.Required == b.Required && slices.Equal(a.Labels, b.Labels) &&
		slices.EqualFunc(a.Columns, b.Columns, hasSameLabels)
}

// cloneLabels returns a deep copy of what hasSameLabels compares.
func cloneLabels(fields []doc.FieldSpec) (out []doc.FieldSpec) {
	for _, f := range fields {
		out = append(out, doc.FieldSpec{Name: f.Name, Title: f.Title, Required: f.Required, Labels: slices.Clone(f.Labels), Columns: cloneLabels(f.Columns)})
	}
	return out
}

// weighWords collects the keywords and labels of each type. A phrase that n types share has weight 1/n.
func weighWords(types []doc.Type) []typeWords {
	owners := map[string]float64{}
	out := make([]typeWords, len(types))
	for i, t := range types {
		own := map[string]bool{}
		phrases := func(words []string) map[string]float64 {
			set := map[string]float64{}
			for _, w := range words {
				if p := normalisePhrase(w); p != "" {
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

// ownLabels returns the labels of f, or its title if it has none, followed by the labels of its table columns.
// Negative labels are skipped.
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

// matchVectors computes the classifier's input for one document, whose features are s. It returns one vector for
// each of types. A vector measures how well the type's keywords and field labels match the document; matchNames
// names its elements.
func matchVectors(s *features, types []doc.Type) [][]float64 {
	out := make([][]float64, len(types))
	words := make([]float64, len(types))
	labels := make([]float64, len(types))
	known := wordsOfTypes(types)
	found := known.labelWeights(s.starts)
	for i, o := range known.words {
		for p, share := range o.keywords {
			if s.containsPhrase(p) {
				words[i] += share * (1 + extraWordWeight*float64(min(strings.Count(p, " ")-2, 2)))
			}
		}
		var labelled, required, wanted float64
		for j := range o.labels {
			best := found[fieldOfType{i, j}]
			labels[i] += best
			labelled += linear.Flag(best > 0)
			wanted += linear.Flag(o.required[j])
			required += linear.Flag(o.required[j] && best > 0)
		}
		title := maxFoundWeight(o.keywords, s.titles)
		zone := linear.Flag(o.zone) * s.zoneLines
		words[i], labels[i] = math.Log1p(words[i]), math.Log1p(labels[i])
		out[i] = []float64{1, words[i], labels[i], labelled / max(float64(len(o.labels)), 1), required / max(wanted, 1), title, 0, 0, zone}
	}
	for i := range out {
		out[i][6], out[i][7] = marginOverOthers(words, i), marginOverOthers(labels, i)
	}
	return out
}

// extraWordWeight is the weight that the second and the third word each add to a keyword.
const extraWordWeight = 0.5

// maxFoundWeight returns the highest weight among the phrases that are in found, or 0.
func maxFoundWeight(phrases map[string]float64, found map[string]bool) (best float64) {
	for p := range found {
		best = max(best, phrases[p])
	}
	return best
}

// marginOverOthers returns values[i] minus the largest of the other values.
func marginOverOthers(values []float64, i int) float64 {
	others := slices.Clone(values)
	others[i] = 0
	return values[i] - slices.Max(others)
}

// keywordLogOdds returns for each type the log-odds that the document has that type, based on its keywords and
// labels alone.
func (m *Classes) keywordLogOdds(s *features, types []doc.Type) []float64 {
	out := make([]float64, len(types))
	for i, x := range matchVectors(s, types) {
		out[i] = linear.Dot(m.Match, x)
	}
	return out
}
