package accept

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestExplain_SentencesOfChecks(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct {
		effect       doc.Effect
		reason, want string
	}{
		{doc.EffectSupports, Sum, "The value is part of a sum that adds up."},
		{doc.EffectContradicts, "net+tax=gross", "The amounts do not add up: net+tax=gross."},
		{doc.EffectWithdraws, "net+tax=gross", "An earlier check no longer applies, because a value has changed: net+tax=gross."},
		{doc.EffectContradicts, CorrectedBefore.Code, CorrectedBefore.Text},
		{doc.EffectSupports, "later-check", "A check passed: later-check."},
		{doc.EffectDoubts, "later-doubt", "Further evidence was recorded: later-doubt."},
	} {
		key, text := describeEvidence(doc.Evidence{By: doc.ByCheck, Effect: tc.effect, Reason: tc.reason})
		if text != tc.want || strings.Replace(Sentences()[key], "%s", tc.reason, 1) != tc.want {
			t.Errorf("%s %s: got %q with key %q, want %q", tc.effect, tc.reason, text, key, tc.want)
		}
	}
}

func TestExplain_MarksSupersededEvidence(t *testing.T) {
	t.Parallel()
	f := doc.Field{Name: "total", Value: "1.00", Confidence: 0.8}
	Check(&f, Sum, false)
	Withdraw(&f, Sum)
	Check(&f, Sum, true)
	RecordFigure(&f, Threshold, 0.95)
	var got []string
	for _, e := range Explain(Decide(doc.Type{}, []doc.Field{f})[0]).Evidence {
		got = append(got, fmt.Sprint(e.Key, " ", e.Superseded, " ", e.NewConfidence, " ", e.Threshold()))
	}
	want := []string{"sum_failed true 0.5 0", "sum_withdrawn false 0.8 0", "sum_passed false 0 0", "threshold false 0 0.95"}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestExplain_KeepsTheOutcomeOfOldRecords(t *testing.T) {
	t.Parallel()
	for _, f := range []doc.Field{
		{Source: doc.FromXML, Confidence: 1},
		{Source: doc.FromXML, Confidence: 1, Type: doc.Table, Checks: []string{Sum}},
		{Source: doc.FromText, Confidence: 0.5, Accepted: true},
		{Source: doc.FromText, Confidence: 0.5, Accepted: true, Passed: true},
		{Source: doc.FromText, Confidence: 0.5, FailedChecks: []string{Sum}},
	} {
		x := Explain(f)
		if x.Accepted != f.Accepted || x.Rule.Accepts != f.Accepted || x.Confidence != f.Confidence || !x.Reconstructed {
			t.Errorf("%+v is explained as %+v", f, x)
		}
	}
}
