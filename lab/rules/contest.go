package main

import (
	"encoding/json"
	"math"
	"slices"
	"strconv"

	"github.com/recto-edge/recto/lab/rules/off"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/lesson"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/value"
)

// contest is the candidates for one field of a paper with their features, kept to be scored again.
type contest struct {
	paper   *paper
	page    *page.Page
	spec    doc.FieldSpec
	rivals  []rival
	weights []int32 // that its scores come from
}

type rival struct {
	page.Scored
	beyond float64 // what its score has that its features do not give
	right  bool
}

// contests gives those of a paper: one for each field that captions and places decide and its set has labels for.
// Where the paper has no label for such a field, no answer is the right one.
func (p *paper) contests(labelled map[string]bool) []*contest {
	k := slices.IndexFunc(p.q.Types, func(t doc.Type) bool { return t.Name == p.first.Result.Type })
	if k < 0 {
		return nil
	}
	t := p.q.Types[k]
	reading, _ := layout.Straight(p.words.Reading)
	r := lesson.New(reading, t).At(p.q.Site).AsKnown()
	var out []*contest
	for i, spec := range t.Fields {
		names := append([]string{spec.Name}, spec.Aliases...)
		k := slices.IndexFunc(names, func(name string) bool { return labelled[name] })
		if k < 0 || spec.Type == doc.Table || spec.Repeated {
			continue
		}
		label, given := "", p.c.Labels[names[k]]
		if given != nil && json.Unmarshal(given, &label) != nil {
			label = string(given) // a number
		}
		if chosen, ranked := r.Choices.Of(i), r.Page.Rank(i); len(chosen) == 0 || len(ranked) == 0 || chosen[0].Value != ranked[0].Value || chosen[0].Score != ranked[0].Score {
			continue
		}
		c := &contest{paper: p, page: r.Page, spec: spec}
		found := slices.DeleteFunc(r.Page.Found(i), func(s page.Scored) bool { return s.Unfit || s.Score == 0 && s.Relation == page.NoLabel })
		c.spec.Pattern = "" // those that are left fit it
		off.Reached()
		for _, s := range found {
			c.rivals = append(c.rivals, rival{s, s.Score - c.page.Score(c.spec, s.Candidate, s.Features).Score, label != "" && value.Agrees(spec, s.Value, label)})
		}
		c.weights = off.Reached()
		out = append(out, c)
	}
	return out
}

// winner gives the candidate that the weights choose now; nil where none is good enough.
func (c *contest) winner() (won *rival) {
	best := math.Nextafter(page.MinScore, 0)
	for i := range c.rivals {
		r := &c.rivals[i]
		if s := c.page.Score(c.spec, r.Candidate, r.Features).Score + r.beyond; s > best {
			won, best = r, s
		}
	}
	return won
}

// won counts the contests that a right candidate wins, and a wrong one.
func won(cs []*contest) (right, wrong int) {
	for _, c := range cs {
		switch r := c.winner(); {
		case r == nil:
		case r.right:
			right++
		default:
			wrong++
		}
	}
	return right, wrong
}

// with gives the contests in which a weight has a say.
func with(cs []*contest, w Rule) []*contest {
	return slices.DeleteFunc(slices.Clone(cs), func(c *contest) bool { return !slices.Contains(c.weights, int32(w.First)) })
}

// How weights are fitted.
const (
	sweeps    = 2 // over all of them
	leastGain = 4 // right values less wrong ones for which a weight is moved: one paper that turns gains two
)

// steps are the multiples of a weight that are tried, the nearest first.
var steps = []float64{0.8, 1.25, 0.5, 2}

// descend moves one weight after the other to where most contests are won rightly, and gives all of them.
func descend(cs []*contest, weights []Rule) []float64 {
	values := make([]float64, len(weights))
	for i, w := range weights {
		values[i] = w.Value
	}
	defer off.Weigh(nil)
	off.Weigh(values)
	for range sweeps {
		for i, w := range weights {
			own := with(cs, w)
			net := func() int { right, wrong := won(own); return right - wrong }
			from, best, most := values[i], values[i], net()+leastGain-1
			for _, step := range steps {
				values[i], _ = strconv.ParseFloat(strconv.FormatFloat(min(from*step, 1), 'g', 2, 64), 64)
				if n := net(); n > most {
					best, most = values[i], n
				}
			}
			values[i] = best
		}
	}
	return values
}
