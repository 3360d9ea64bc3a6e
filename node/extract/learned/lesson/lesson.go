// Package lesson learns from documents whose fields are known, and applies what was learned.
//
// A Lesson is one document and what a person says stands on it. Three things are learned:
//   - Wording: which captions lead to a field (wording.go);
//   - Model: which candidate of a field is right, and how sure an answer is (model.go, confidence.go).
//     Learn fits it, and says how sure it is from documents that it held back (heldback.go);
//   - Memory: what the documents of one vendor repeat (memory.go). It is used at once.
//
// Knowledge is what a document is read with: any of them may be missing.
package lesson

import (
	"cmp"
	"errors"
	"hash/fnv"
	"maps"
	"math"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/learned/trust"
	"github.com/recto-edge/recto/node/extract/structure/pageroles"
)

// Lesson is one document and what a person says stands on it.
type Lesson struct {
	ID      string
	Vendor  string // who made the document; lessons of one vendor are held back together
	Reading doc.Reading
	// Labels is the right value of each field that somebody looked at, by field
	// name, in any form; "" says that the document has no such value.
	Labels map[string]string
	// Unchecked names the labels that an approval confirmed but nobody checked one by one. They are learned, but
	// are no evidence for confidence or thresholds.
	Unchecked []string
	// Approved holds further values that only layout templates learn: "" for a required value that was absent
	// when a person approved the document, and corrections that are not printed as entered.
	Approved map[string]string
	// Read holds the values that had been extracted before the review, by field name.
	Read map[string]string
	// At is the time of the review. Newer layout samples take precedence.
	At time.Time
	// Places says where values of labels stand that a person pointed at: of equal ones, that one.
	Places map[string][]doc.Place
	// Fields are the fields of the reviewed result. Their boxes are the places at which the reviewer was shown the values.
	Fields []doc.Field
	// ClearedHolds are the holds despite which a reviewer approved the document.
	ClearedHolds []doc.ReviewHold
	// LooseAmounts are the loose amounts of an approved document, with their roles.
	LooseAmounts []doc.LooseAmount
	// Tables are those that a person confirmed, with the places of their cells.
	Tables []doc.Field
	// ApprovedTables holds the required tables that an approval confirmed but nobody checked row by row. Only layout
	// templates learn them.
	ApprovedTables []doc.Field
	// Transcript says that the words were typed by a person, not read: such a
	// lesson trains, and says nothing about how well documents are read.
	Transcript bool
}

// LearnOptions say how to learn.
type LearnOptions struct {
	Folds int // parts that are held back in turn (5)
	Card  Card
	// Plain holds nothing back: the model chooses values and says nothing of how
	// sure they are. For models that are only compared.
	Plain bool
	// Base is the model to begin from: the lessons correct it, field by field, and
	// what they do not speak of stays as it is. Nil: the rules.
	Base *Model
	Stop <-chan struct{} // when it closes, learning ends early with ErrStopped; may be nil
}

// ErrStopped says that learning was told to end.
var ErrStopped = errors.New("learning was stopped")

func (o LearnOptions) stopped() bool {
	select {
	case <-o.Stop:
		return true
	default:
		return false
	}
}

// How many documents a scorer needs, and how many of them with a value.
const (
	minDocuments = 3
	minLabelled  = 2
)

// Learn fits a model of type t. Confidence is fitted on documents held back,
// vendor by vendor, never on those that trained. Errors are of code Invalid:
// fewer than two vendors, no label that names a field of t, no readable page.
func Learn(t doc.Type, lessons []Lesson, o LearnOptions, answers PredictFunc) (*Model, error) {
	o.Folds = cmp.Or(o.Folds, 5)
	documents := map[string]int{} // by vendor
	for _, l := range lessons {
		documents[l.Vendor]++
	}
	if err := checkLessons(t, lessons, len(documents)); err != nil {
		return nil, err
	}
	desks := make([]*preparedLesson, len(lessons))
	var known Wording
	if o.Base != nil {
		known = o.Base.Wording
	}
	all, others := wordings(t, lessons, known, o.stopped)
	for i, l := range lessons {
		if o.stopped() {
			return nil, ErrStopped
		}
		desks[i] = prepareLesson(t, l, others[i])
		// A vendor with many documents does not speak for all others: they share the square root of their number.
		desks[i].weight = 1 / math.Sqrt(float64(documents[l.Vendor]))
	}
	var h held
	if !o.Plain {
		h = heldBack(t, desks, o, answers)
	}
	m := &Model{Format: modelFormat, Type: t.Name, Columns: columnsDigest(), Scorers: fit(t, desks, o), Card: o.Card, Wording: all}
	if o.stopped() {
		return nil, ErrStopped
	}
	m.Card.Documents, m.Card.Vendors, m.Card.Labels = len(lessons), len(documents), labelCounts(t, lessons)
	m.Rates = rates(h.strangers)
	m.Sure, m.Held, m.HeldKnown = judge(h.strangers, h.known, m.Rates, o.Folds)
	if o.Base != nil {
		m.standOn(o.Base, len(h.strangers))
	}
	b, err := m.Encode()
	if err != nil {
		return nil, err
	}
	return m, m.finish(b)
}

// judgeFrom is how many held-back predictions a judge of confidence of its own takes.
const judgeFrom = 200

// standOn names the model that m grew from, and keeps its judge where there is too
// little to train another.
func (m *Model) standOn(base *Model, held int) {
	m.Card.Base = base.Digest()
	if held >= judgeFrom || base.Sure == nil {
		return
	}
	m.Sure, m.Held, m.HeldKnown = base.Sure, base.Held, base.HeldKnown
	maps.Copy(m.Rates, base.Rates)
}

func checkLessons(t doc.Type, lessons []Lesson, vendors int) error {
	if len(lessons) < minDocuments {
		return doc.Errorf(doc.Invalid, "%d documents are too few to learn %s from; %d are needed at least", len(lessons), t.Name, minDocuments)
	}
	named := false
	for _, l := range lessons {
		if !slices.ContainsFunc(l.Reading.Pages, func(p doc.Page) bool { return len(p.Words) > 0 }) {
			return doc.Errorf(doc.Invalid, "document %s has no readable page: leave it out, or reprocess it", l.ID)
		}
		named = named || slices.ContainsFunc(t.Fields, func(f doc.FieldSpec) bool { _, ok := l.Labels[f.Name]; return ok })
	}
	if !named {
		return doc.Errorf(doc.Invalid, "no label names a field of type %s", t.Name)
	}
	if vendors < 2 {
		return doc.Errorf(doc.Invalid, "all %d documents are from one vendor, so accuracy on other vendors cannot be estimated; add documents from a second vendor", len(lessons))
	}
	return nil
}

// preparedLesson is a lesson with its candidates.
type preparedLesson struct {
	Lesson
	r      *Reader
	weight float64
	right  map[int][]bool // of each candidate of a labelled field
}

func prepareLesson(t doc.Type, l Lesson, w Wording) *preparedLesson {
	l.Reading.Pages = pageroles.HeadFirst(l.Reading.Pages)
	d := &preparedLesson{Lesson: l, r: NewWithLearnedLabels(l.Reading, t, func(string) Wording { return w }, true), right: map[int][]bool{}}
	for i, spec := range t.Fields {
		label, known := l.Labels[spec.Name]
		if !known || spec.Type == doc.Table {
			continue
		}
		d.right[i] = []bool{}
		for _, c := range d.r.featuresForField(i).list {
			d.right[i] = append(d.right[i], value.MatchesLabel(spec, c.Value, label))
		}
	}
	return d
}

// dealt parts things into k parts of much the same size, each vendor in one of them.
// Another turn deals them otherwise.
func dealt(vendors []string, k int, turn string) []int {
	return trust.Deal(vendors, k, func(a, b string) int { return cmp.Or(cmp.Compare(hash(turn+a), hash(turn+b)), cmp.Compare(a, b)) })
}

func hash(s string) uint64 {
	h := fnv.New64a()
	h.Write([]byte(s))
	return h.Sum64()
}

func labelCounts(t doc.Type, ls []Lesson) map[string]int {
	out := map[string]int{}
	for _, l := range ls {
		for name, v := range l.Labels {
			if _, ok := t.Field(name); ok && v != "" {
				out[name]++
			}
		}
	}
	return out
}
