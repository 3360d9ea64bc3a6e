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

// contest holds the candidates for one field of a document with their features, so that they can be scored again
// with other weights.
type contest struct {
	document   *labelledDoc
	page       *page.Page
	spec       doc.FieldSpec
	candidates []candidate
	weights    []int32 // numbers of the weights that its scores use
}

// candidate is one possible value of a field in a contest.
type candidate struct {
	page.Scored
	residual float64 // part of the score that the features do not explain
	right    bool
}

// contests returns the competing candidate values for each field of p that is decided by printed labels and
// positions. labelled holds the fields that have ground truth in p's data set; others are skipped. If p itself has
// no ground truth for such a field, the correct result is no value.
func (p *labelledDoc) contests(labelled map[string]bool) []*contest {
	k := slices.IndexFunc(p.q.Types, func(t doc.Type) bool { return t.Name == p.baseline.Result.Type })
	if k < 0 {
		return nil
	}
	t := p.q.Types[k]
	reading, _ := layout.Deskew(p.words.Reading)
	r := lesson.New(reading, t).WithMasterData(p.q.Site).WithSenderConventions()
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
		if chosen, ranked := r.Choices.Candidates(i), r.Page.Rank(i); len(chosen) == 0 || len(ranked) == 0 || chosen[0].Value != ranked[0].Value || chosen[0].Score != ranked[0].Score {
			continue
		}
		c := &contest{document: p, page: r.Page, spec: spec}
		found := slices.DeleteFunc(r.Page.Found(i), func(s page.Scored) bool { return s.Unfit || s.Score == 0 && s.Relation == page.NoLabel })
		c.spec.Pattern = "" // the remaining candidates already match it
		off.Reached()
		for _, s := range found {
			c.candidates = append(c.candidates, candidate{s, s.Score - c.page.Score(c.spec, s.Candidate, s.Features).Score, label != "" && value.MatchesLabel(spec, s.Value, label)})
		}
		c.weights = off.Reached()
		out = append(out, c)
	}
	return out
}

// winner returns the best candidate under the current weights, or nil if none reaches the minimum score.
func (c *contest) winner() (won *candidate) {
	best := math.Nextafter(page.MinScore, 0)
	for i := range c.candidates {
		r := &c.candidates[i]
		if s := c.page.Score(c.spec, r.Candidate, r.Features).Score + r.residual; s > best {
			won, best = r, s
		}
	}
	return won
}

// countWinners returns the number of fields in cs whose best-scoring candidate value is correct, and the number
// for which it is wrong.
func countWinners(cs []*contest) (right, wrong int) {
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

// contestsUsing returns the contests whose scores depend on weight w.
func contestsUsing(cs []*contest, w Rule) []*contest {
	return slices.DeleteFunc(slices.Clone(cs), func(c *contest) bool { return !slices.Contains(c.weights, int32(w.First)) })
}

// Parameters of weight fitting.
const (
	sweeps  = 2 // passes over all weights
	minGain = 4 // correct minus wrong values needed to move a weight; one corrected value gains two
)

// stepFactors are the multiples of a weight that are tried, nearest first.
var stepFactors = []float64{0.8, 1.25, 0.5, 2}

// coordinateDescent adjusts one weight at a time to maximise correct minus wrong winners in cs, and returns the
// values of all weights.
func coordinateDescent(cs []*contest, weights []Rule) []float64 {
	values := make([]float64, len(weights))
	for i, w := range weights {
		values[i] = w.Value
	}
	defer off.SetWeights(nil)
	off.SetWeights(values)
	for range sweeps {
		for i, w := range weights {
			affected := contestsUsing(cs, w)
			net := func() int { right, wrong := countWinners(affected); return right - wrong }
			from, best, bestNet := values[i], values[i], net()+minGain-1
			for _, step := range stepFactors {
				values[i], _ = strconv.ParseFloat(strconv.FormatFloat(min(from*step, 1), 'g', 2, 64), 64)
				if n := net(); n > bestNet {
					best, bestNet = values[i], n
				}
			}
			values[i] = best
		}
	}
	return values
}
