package mutations

import (
	"context"
	"fmt"
	"maps"
	"math/big"
	"math/rand/v2"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/reader"
)

// Series is a user-defined type with at least three ordinary documents in one layout. The type's first field is an
// identifier, and the titles of its fields are the printed labels.
type Series struct {
	Type  doc.Type
	Forms []Form
}

// Form is a labelled document of a user-defined type.
type Form struct {
	Name   string
	Pages  doc.Reading
	Labels map[string]string // the right value of each field
}

// FormRunner runs mutations of forms, after a number of reviews of each type. It is not safe for concurrent use.
type FormRunner struct {
	history  History
	mode     doc.ReviewMode
	edits    []formEdit
	subjects []*subject
}

// subject is a form that no reviewer has seen, with the office that has reviewed others of its type.
type subject struct {
	Form
	docType doc.Type
	office  *office
	control *doc.Result // the extraction without an edit, which locates the values
	outcome Outcome
}

// minThresholdReviews is the number of faultless reviews after which a type must have a confidence threshold.
const minThresholdReviews = 30

// NewFormRunner returns a FormRunner whose reviewer has confirmed every value on the given number of forms of each
// series. The last third of each series is kept for mutations; the other forms are repeated with new numbers as needed.
func NewFormRunner(ctx context.Context, r *reader.Reader, series []Series, reviews int) (*FormRunner, error) {
	runner := &FormRunner{history: History(fmt.Sprintf("%d reviews", reviews)), mode: doc.ReviewUncertain, edits: formEdits}
	for _, s := range series {
		o, err := newOffice(ctx, r, nil)
		if err != nil {
			return nil, err
		}
		reviewed := len(s.Forms) - len(s.Forms)/3
		if err := o.reviewForms(ctx, s.Type, s.Forms[:reviewed], reviews); err != nil {
			return nil, fmt.Errorf("review %s: %w", s.Type.Name, err)
		}
		for _, form := range s.Forms[reviewed:] {
			x := &subject{Form: form, docType: s.Type, office: o}
			m := newFormMutation(x, nil)
			m.describe("no edit")
			if x.control, x.outcome, err = runner.judge(ctx, m); err != nil {
				return nil, err
			}
			runner.subjects = append(runner.subjects, x)
		}
	}
	return runner, nil
}

// reviewForms adds the type t, and has a reviewer confirm every value on n of its forms.
func (o *office) reviewForms(ctx context.Context, t doc.Type, forms []Form, n int) error {
	if err := o.Types.Put(ctx, t, reviewer); err != nil {
		return err
	}
	for i := range n {
		m := newFormMutation(&subject{Form: forms[i%len(forms)], docType: t}, rand.New(rand.NewPCG(uint64(i), 0)))
		if i >= len(forms) && !renumberForm(m) {
			return fmt.Errorf("%s does not show its number", m.Name)
		}
		rec, err := o.submit(ctx, m.pages.reading())
		if err == nil {
			_, err = o.approve(ctx, rec, t.Name, entered(m.want))
		}
		if err != nil {
			return err
		}
	}
	known := o.Learner.Knowledge()[t.Name]
	thresholds := slices.Concat(slices.Collect(maps.Values(known.Accept)), slices.Collect(maps.Values(known.AcceptKnown)))
	if n >= minThresholdReviews && !slices.ContainsFunc(thresholds, func(from float64) bool { return from <= 1 }) {
		return fmt.Errorf("%d reviews yield no confidence threshold, so the mutations would not test one", n)
	}
	return nil
}

// entered returns values as a reviewer enters them.
func entered(values map[string]string) map[string]*string {
	out := map[string]*string{}
	for field, v := range values {
		out[field] = &v
	}
	return out
}

// SetMode sets the review mode of all types for the following mutations.
func (r *FormRunner) SetMode(ctx context.Context, mode doc.ReviewMode) error {
	r.mode = mode
	for _, s := range r.subjects {
		if _, err := s.office.Learner.PutTargets(ctx, s.docType, doc.Targets{Review: mode}); err != nil {
			return err
		}
	}
	return nil
}

// Edits returns the edits of forms, the harmful ones first. A new remark is harmless only where reviews are deferred.
func (r *FormRunner) Edits() (edits []Edit) {
	for _, e := range r.edits {
		if e.name != remarkEdit || r.mode == doc.ReviewAfterwards {
			edits = append(edits, Edit{Name: e.name, Harmful: e.harmful})
		}
	}
	return edits
}

// Controls returns the outcomes of the forms without an edit, in the default mode. Only those that are Right are mutated.
func (r *FormRunner) Controls(context.Context) (out []Outcome, _ error) {
	for _, s := range r.subjects {
		out = append(out, s.outcome)
	}
	return out, nil
}

// Run applies an edit from Edits to a form that the seed selects, and returns the outcome.
func (r *FormRunner) Run(ctx context.Context, edit Edit, seed uint64) (Outcome, error) {
	apply := r.edits[slices.IndexFunc(r.edits, func(e formEdit) bool { return e.name == edit.Name })].apply
	const attempts = 8 // an edit may choose a field that it cannot change
	for _, n := range newRandom(edit, seed, 0).Perm(attempts * len(r.subjects)) {
		s := r.subjects[n%len(r.subjects)]
		if m := newFormMutation(s, newRandom(edit, seed, uint64(n)+1)); s.outcome.Verdict == Right && apply(m) {
			_, out, err := r.judge(ctx, m)
			return out, err
		}
	}
	return Outcome{Verdict: Inapplicable}, nil
}

// judge has the office decide on the mutated form, and returns the result of extraction and the outcome.
func (r *FormRunner) judge(ctx context.Context, m *formMutation) (*doc.Result, Outcome, error) {
	out, pages := Outcome{Invoice: m.Name, History: r.history, Change: m.change, Pages: m.pages.String()}, m.pages.reading()
	rec, err := m.office.decide(ctx, upload{pages: pages, truncated: m.truncated})
	needsReview := rec.State == doc.StateReview || rec.IsReviewDeferred()
	if err == nil && m.correction != nil && needsReview && rec.Result.Type == m.docType.Name {
		rec, err = m.office.correct(ctx, rec, pages, entered(m.correction))
	}
	switch {
	case err != nil:
		return nil, out, fmt.Errorf("process %s, %s: %w", m.Name, m.change, err)
	case rec.State != doc.StateDone:
		out.Verdict, out.Detail = Waits, describeReasons(rec)
		return rec.Result, out, nil
	case rec.IsReviewDeferred():
		out.Verdict, out.Detail = Marked, m.faultOfMarked(rec.Result, r.mode)
	default:
		out.Verdict, out.Detail = Right, m.fault(rec.Result)
	}
	if out.Detail != "" {
		out.Verdict = Wrong
	}
	return rec.Result, out, nil
}

// faultOfMarked returns what is wrong with delivering the form before its review, or "".
func (m *formMutation) faultOfMarked(res *doc.Result, mode doc.ReviewMode) string {
	switch {
	case mode != doc.ReviewAfterwards:
		return "is delivered before its review in the mode " + string(mode)
	case m.mustWait:
		return "is delivered, although the change must hold it in every mode"
	}
	for _, f := range res.Fields {
		if _, corrected := m.correction[f.Name]; !corrected && f.Value != "" && !slices.Contains(res.UnverifiedFields(), f.Name) {
			return f.Name + " is not marked as unverified"
		}
	}
	return ""
}

// fault returns what is wrong with a form that finished without a mark, or "".
func (m *formMutation) fault(res *doc.Result) string {
	var faults []string
	if m.mustWait || m.needsReview {
		faults = append(faults, "nobody reviews the change")
	}
	if res.Type != m.docType.Name {
		return "has the type " + res.Type
	}
	for _, spec := range m.docType.Fields {
		if got, want := extracted(res, spec.Name), m.want[spec.Name]; !isSameValue(got, want) {
			faults = append(faults, fmt.Sprintf("%s is %q, want %q", spec.Name, got, want))
		}
	}
	return strings.Join(faults, "; ")
}

// isSameValue compares canonical values independently of extraction. Numbers may differ in trailing zeros.
func isSameValue(a, b string) bool {
	if !doc.IsDecimal(a) || !doc.IsDecimal(b) {
		return a == b
	}
	x, _ := new(big.Rat).SetString(a)
	y, _ := new(big.Rat).SetString(b)
	return x.Cmp(y) == 0
}
