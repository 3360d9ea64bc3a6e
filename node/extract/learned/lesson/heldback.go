package lesson

import (
	"slices"
	"strconv"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/trees"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/learned/trust"
)

// heldBack predicts each document twice with what was learned from other vendors:
// as a stranger's, and as one of a vendor of which other documents were
// confirmed. Of the latter only what memory spoke for counts.
func heldBack(t doc.Type, desks []*preparedLesson, o LearnOptions, answers PredictFunc) (h held) {
	vendors := make([]string, len(desks))
	for i, d := range desks {
		vendors[i] = d.Vendor
	}
	folds := dealt(vendors, o.Folds, "")
	remembered := buildHeldOutMemories(t, desks, o.Folds)
	for fold := range o.Folds {
		in := outside(desks, folds, fold)
		if len(in) == len(desks) {
			continue
		}
		m := &Model{Type: t.Name, Scorers: fit(t, in, o)}
		for i, d := range desks {
			if folds[i] != fold || d.Transcript {
				continue
			}
			h.strangers = append(h.strangers, d.predict(answers, t, Knowledge{Model: m})...)
			for _, p := range d.predict(answers, t, Knowledge{Model: m, Memory: remembered[i]}) {
				if p.known {
					h.known = append(h.known, p)
				}
			}
		}
	}
	return h
}

// buildHeldOutMemories returns a vendor memory for each training document in lessons. It is built from the documents
// of the other cross-validation folds, so it has never seen the document that it is used for.
func buildHeldOutMemories(t doc.Type, lessons []*preparedLesson, folds int) []*Memory {
	parts := make([]int, len(lessons)) // folds, assigned regardless of vendor
	contributions := map[*preparedLesson]*Contribution{}
	for i, d := range lessons {
		parts[i], contributions[d] = int(hash(d.ID)%uint64(folds)), &Contribution{Sample: d.r.newSample(t, d.Lesson, layout.Transform{})}
		contributions[d].learnVendor(d.r, t, d.Lesson)
	}
	memories := make([]*Memory, folds) // each from all folds but one
	for k := range memories {
		memories[k] = &Memory{}
		for _, d := range outside(lessons, parts, k) {
			memories[k].Add(t, contributions[d])
		}
	}
	out := make([]*Memory, len(lessons))
	for i := range lessons {
		out[i] = memories[parts[i]]
	}
	return out
}

// outside gives the things that were dealt to other parts than one.
func outside[T any](all []T, parts []int, part int) (out []T) {
	for i, x := range all {
		if parts[i] != part {
			out = append(out, x)
		}
	}
	return out
}

// held is what came of predicting documents that were held back.
type held struct {
	strangers, known []*pickedField
}

// pickedField is a prediction on a held-back document.
type pickedField struct {
	field, vendor, document string
	x                       []float32
	right                   bool
	known                   bool // memory of the vendor spoke for it
	weight                  float64
}

// predict reads a held-back lesson.
func (d *preparedLesson) predict(answers PredictFunc, t doc.Type, k Knowledge) []*pickedField {
	var out []*pickedField
	for _, a := range answers(d.r, t, k) {
		label, known := d.Labels[a.Field.Name]
		if !known || slices.Contains(d.Unchecked, a.Field.Name) {
			continue
		}
		spec, _ := t.Field(a.Field.Name)
		spec.Type = a.Field.Type
		right := value.MatchesLabel(spec, a.Field.Value, label)
		out = append(out, &pickedField{a.Field.Name, d.Vendor, d.ID, a.View, right, slices.Contains(a.Field.Checks, FromVendor), d.weight})
	}
	return out
}

func rates(held []*pickedField) map[string]float64 {
	n, right := map[string]float64{}, map[string]float64{}
	for _, p := range held {
		n[p.field] += p.weight
		right[p.field] += p.weight * float64(trees.Flag(p.right))
	}
	out := map[string]float64{}
	for name := range n {
		out[name] = value.RoundConfidence((right[name] + 1) / (n[name] + 2))
	}
	return out
}

// turns is how often the vendors are dealt anew to train judges of confidence.
const turns = 4

// judge trains the judge of confidence on held-back predictions, and gives what it
// says about each of them when its vendor was held back from it too. It is the mean
// of judges that each did without a part of the vendors: which some hundred wrong
// choices one of them learned from matters less, and what the others say of a part
// is how the mean will do on vendors it never saw.
func judge(strangers, known []*pickedField, rates map[string]float64, folds int) (f *trees.Forest, held, heldKnown []trust.Sample) {
	all := slices.Concat(strangers, known)
	if len(strangers) == 0 {
		return nil, nil, nil
	}
	rows, vendors := make([]trees.Example, len(all)), make([]string, len(all))
	for i, p := range all {
		rate, ok := rates[p.field]
		if !ok {
			rate = evenOdds
		}
		p.x[rateColumn] = float32(rate)
		rows[i] = trees.Example{X: p.x, Yes: p.right, Weight: p.weight, Prior: confidencePrior(rate, p.x)}
		vendors[i] = p.vendor
	}
	odds := make([]float64, len(all))
	var judges []*trees.Forest
	for turn := range turns {
		parts := dealt(vendors, folds, strconv.Itoa(turn))
		for part := range folds {
			f := judgeOf(outside(rows, parts, part))
			judges = append(judges, f)
			for i := range all {
				if parts[i] == part {
					odds[i] += f.LogOdds(rows[i].X, rows[i].Prior) / turns
				}
			}
		}
	}
	for i, p := range all {
		s := trust.Sample{Group: p.vendor, Field: p.field, Score: value.RoundConfidence(trees.Sigmoid(odds[i])), Right: p.right}
		if p.known {
			s.Group = p.document
			heldKnown = append(heldKnown, s)
		} else {
			held = append(held, s)
		}
	}
	return trees.Mean(judges), held, heldKnown
}

// evenOdds is how often a field is taken to be right of which nothing was held back.
const evenOdds = 0.5

// judgeOf trains one judge. One question a tree makes it additive: with some hundred
// wrong choices to learn from, deeper trees find flukes and are sure of them.
func judgeOf(rows []trees.Example) *trees.Forest {
	f, err := trees.Train(rows, trees.Options{Trees: 120, Depth: 1, Leaf: 10, Penalty: 5})
	if err != nil {
		return &trees.Forest{Columns: len(SureColumns)} // says what the rates say
	}
	return f
}
