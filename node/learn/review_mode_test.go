package learn

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/setting/settingtest"
)

func TestReviewMode_FollowsTheLatestRequest(t *testing.T) {
	t.Parallel()
	ticket := doc.Type{Name: "ticket", Fields: []doc.FieldSpec{{Name: "number"}, {Name: "note"}}, Needed: []string{"number"}}
	state := settingtest.New()
	l := New(Config{State: state, Usual: doc.Target{Precision: 0.96}})
	target := func(precision float64) doc.Targets { return doc.Targets{Default: doc.Target{Precision: precision}} }
	strictField := func(name string) doc.Targets {
		return doc.Targets{Default: doc.Target{Precision: 0.96}, Fields: map[string]doc.Target{name: {Precision: 0.999}}}
	}
	for _, step := range []struct {
		name      string
		request   doc.Targets
		want      doc.ReviewMode
		precision float64
	}{
		{"a strict target", target(0.99), doc.ReviewAll, 0.99},
		{"a strict target for an optional field", strictField("note"), doc.ReviewUncertain, 0.96},
		{"a strict target for a required field", strictField("number"), doc.ReviewAll, 0.96},
		{"a lenient target", target(0.95), doc.ReviewUncertain, 0.95},
		{"only a mode", doc.Targets{Review: doc.ReviewAfterwards}, doc.ReviewAfterwards, 0.95},
		{"a target keeps the mode", target(0.97), doc.ReviewAfterwards, 0.97},
		{"a strict target replaces the mode", target(0.99), doc.ReviewAll, 0.99},
		{"a mode replaces a strict target", doc.Targets{Review: doc.ReviewUncertain}, doc.ReviewUncertain, 0.99},
		{"the same target again", target(0.99), doc.ReviewUncertain, 0.99},
		{"no document", doc.Targets{Review: doc.ReviewNever}, doc.ReviewNever, 0.99},
		{"every document", doc.Targets{Review: doc.ReviewAll}, doc.ReviewAll, 0.99},
		{"a lenient target keeps that choice", target(0.9), doc.ReviewAll, 0.9},
	} {
		report, err := l.PutTargets(t.Context(), ticket, step.request)
		if err != nil || report.Review != step.want || report.Targets.Default.Precision != step.precision {
			t.Fatalf("%s: got the mode %q and the targets %+v, %v; want %q at %v", step.name, report.Review, report.Targets, err, step.want, step.precision)
		}
	}
	for name, mode := range map[string]doc.ReviewMode{"ticket": "seldom", "invoice": doc.ReviewAfterwards, "receipt": doc.ReviewNever} {
		if _, err := l.PutTargets(t.Context(), doc.Type{Name: name}, doc.Targets{Review: mode}); doc.CodeOf(err) != doc.Invalid {
			t.Errorf("the mode %s for the type %s: got %v, want a refusal", mode, name, err)
		}
	}
	state.Seed("target", "receipt", []byte(`{"review":1}`))
	if got := l.ReviewMode(doc.Type{Name: "receipt"}); got != doc.ReviewAll {
		t.Errorf("with an unreadable setting, the mode is %s", got)
	}
}
