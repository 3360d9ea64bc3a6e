package learn

import (
	"context"
	"fmt"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
)

// How a new model is compared with the live one, and whether it takes its place.

// judge keeps a model and decides whether it goes live.
func (l *Learner) judge(ctx context.Context, t doc.Type, m *lesson.Model, set string, g doc.Gain, lessons []lesson.Lesson) error {
	gone, err := l.erasedBehindLive(ctx, m.Type)
	if err != nil {
		return err
	}
	better, why := goesLive(g, l.liveOf(m.Type), gone)
	if better {
		if objection := l.objection(t, m, lessons); objection != "" {
			better, why = false, objection
		}
	}
	e := entry{Set: set, ModelInfo: doc.ModelInfo{
		Digest: m.Digest(), MadeAt: m.Card.MadeAt, Documents: m.Card.Documents, Vendors: m.Card.Vendors, Labels: m.Card.Labels, Gain: &g, Why: why,
	}}
	ids := make([]string, len(lessons))
	for i := range lessons {
		ids[i] = lessons[i].ID
	}
	if err := l.keep(ctx, m, e, ids); err != nil {
		return err
	}
	l.log.Info("model trained", "type", m.Type, "model", short(bare(m.Digest())), "documents", len(lessons), "gain", g.Mean, "low", g.Low, "live", better)
	if better {
		if err := l.activate(ctx, m.Type, bare(m.Digest()), byTraining, why); err != nil {
			return err
		}
	}
	l.prune(ctx, m.Type)
	return nil
}

// erasedBehindLive counts the documents that the live model was trained on and that are
// erased by now. It asks for the documents, not for the mark on the model: one that
// is erased while a training begins is left out of it before the mark is written.
func (l *Learner) erasedBehindLive(ctx context.Context, name string) (int, error) {
	ids, err := l.liveTrainedOn(ctx, name)
	return len(l.erasedAmong(ids)), err
}

// liveTrainedOn gives the documents that the live model was trained on; nil when it
// was not made on this site.
func (l *Learner) liveTrainedOn(ctx context.Context, name string) ([]string, error) {
	c := l.chosen(name)
	if c.Live == "" || bare(digestOf(l.liveOf(name))) != c.Live {
		return nil, nil
	}
	return l.trainedOn(ctx, name, c.Live)
}

// goesLive says whether a model with a gain over the live one goes live. live is
// nil for the rules; gone is how many documents the live one was trained on and
// must not be any more.
func goesLive(g doc.Gain, live *lesson.Model, gone int) (bool, string) {
	figures := fmt.Sprintf("on %d documents from %d vendors it extracts %.3f more correct fields per document (90 %% interval %.3f to %.3f)", g.Documents, g.Vendors, g.Mean, g.Low, g.High)
	switch {
	case g.Low > 0:
		return true, "better: " + figures
	case live == nil && g.Low >= 0 && g.Vendors > 0:
		return true, "not worse than the rules, which provide no confidence: " + figures
	case gone > 0 && g.High >= 0 && g.Vendors > 0:
		return true, fmt.Sprintf("not significantly worse, and the previous model was trained on %d documents that have been erased: %s", gone, figures)
	}
	return false, "not activated, not significantly better: " + figures
}

func (l *Learner) liveOf(name string) *lesson.Model {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.stateOf(name).live
}

// folds is into how many parts documents are dealt to compare models, whole
// vendors each.
const folds = 5

// compare reads each document with what both models would be without its vendor:
// a model that was trained here is trained again without it, the shipped one and
// the rules have never seen it.
func (l *Learner) compare(ctx context.Context, t doc.Type, lessons []lesson.Lesson, candidate *lesson.Model) (doc.Gain, error) {
	live := l.liveOf(t.Name)
	ids, err := l.liveTrainedOn(ctx, t.Name)
	if err != nil {
		return doc.Gain{}, err
	}
	trained := map[string]bool{}
	for _, id := range ids {
		trained[id] = true
	}
	vendors := make([]string, len(lessons))
	for i := range lessons {
		vendors[i] = lessons[i].Vendor
	}
	k := min(folds, candidate.Card.Vendors)
	part := parts(vendors, k)
	var outs []outcome
	for fold := range k {
		l.stage(t.Name, "comparing", fold, k)
		var rest, before, held []lesson.Lesson
		for i, x := range lessons {
			switch {
			case part[i] == fold:
				held = append(held, x)
			default:
				rest = append(rest, x)
				if trained[x.ID] {
					before = append(before, x)
				}
			}
		}
		var err error
		atLowPriority(func() {
			var now, old *lesson.Model
			if now, err = learnToCompare(ctx, t, rest, l.cfg.Shipped[t.Name]); err != nil {
				return
			}
			if old = live; len(trained) > 0 {
				if old, err = learnToCompare(ctx, t, before, l.cfg.Shipped[t.Name]); err != nil {
					return
				}
			}
			memory := &lesson.Memory{Wording: lesson.Wording{}} // what labels they share with other vendors
			for _, x := range rest {
				if ctx.Err() != nil {
					err = lesson.ErrStopped
					return
				}
				memory.Wording.Learn(t, x)
			}
			for _, x := range held {
				outs = append(outs, outcomeOf(t, x, now, old, memory))
			}
		})
		if err != nil {
			return doc.Gain{}, err
		}
	}
	g := gainOf(outs)
	g.Against = digestOf(live)
	return g, nil
}

// learnToCompare learns what is only compared. Too few documents to learn from leave base.
func learnToCompare(ctx context.Context, t doc.Type, lessons []lesson.Lesson, base *lesson.Model) (*lesson.Model, error) {
	m, err := fields.Learn(t, lessons, lesson.LearnOptions{Plain: true, Base: base, Stop: ctx.Done()})
	if doc.CodeOf(err) == doc.Invalid {
		return base, nil
	}
	return m, err
}

// outcomeOf reads a document with two models and what is remembered beside them, and counts the
// labels each got right.
func outcomeOf(t doc.Type, x lesson.Lesson, now, before *lesson.Model, memory *lesson.Memory) outcome {
	out := outcome{vendor: x.Vendor, fields: len(x.Labels)}
	out.right = rightOf(t, x, fields.PickWith(x.Reading, t, lesson.Knowledge{Model: now, Memory: memory}))
	out.before = rightOf(t, x, fields.PickWith(x.Reading, t, lesson.Knowledge{Model: before, Memory: memory}))
	return out
}

func rightOf(t doc.Type, x lesson.Lesson, fs []doc.Field) int {
	n := 0
	r := doc.Result{Fields: fs}
	for name, label := range x.Labels {
		spec, _ := t.Field(name)
		if slices.Equal(sortedForms(spec.Type, r.Values(name)), sortedForms(spec.Type, spec.Values(label))) {
			n++
		}
	}
	return n
}

// sortedForms gives values as they are compared, in an order of their own.
func sortedForms(ft doc.FieldType, values []string) []string {
	out := make([]string, len(values))
	for i, v := range values {
		out[i] = value.CompareForm(ft, v)
	}
	slices.Sort(out)
	return out
}
