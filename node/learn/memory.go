package learn

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"maps"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/sample"
	"github.com/recto-edge/recto/node/doctypes/typechange"
	"github.com/recto-edge/recto/node/extract/core/payment"
	"github.com/recto-edge/recto/node/extract/core/totals"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
	"github.com/recto-edge/recto/node/extract/learned/wording"
	"github.com/recto-edge/recto/node/extract/rules/terms"
)

// remembered is the vendor memory of a type, with the documents that it was made from. It is immutable.
type remembered struct {
	Format   int       `json:"format"`   // learnerVersion
	Teachers []teacher `json:"teachers"` // in the order in which they were learned
	// Memory is the sum of the teachers' contributions. It is nil until the type's memory has been loaded or built.
	Memory *lesson.Memory `json:"-"`
}

// teacher is a reviewed, agreed, answered or cut document from which a type's memory learns.
type teacher struct {
	ID doc.ID    `json:"id"`
	At time.Time `json:"at"` // of the review or agreement
	// Input is a digest of everything that is learned from, apart from the document's words.
	Input string `json:"input"`
	// Contribution is nil if the document's words have not been loaded, or could not be.
	Contribution *lesson.Contribution `json:"contribution,omitempty"`
	// IsUnconfirmed means that only a language model's answer or a reviewer's cut teaches.
	IsUnconfirmed bool `json:"unconfirmed,omitempty"`
	// Emails lists the documents with the covering emails whose words are part of the contribution.
	Emails []doc.ID `json:"emails,omitempty"`

	reviewed bool // by a person; only set in typeState.teachers
}

const (
	memoryPrefix = "memory/"
	maxMemory    = 256 << 20 // bytes
)

// learnerVersion must be raised when a change alters what is learned from a review, or how it is stored. A node then
// discards its memory, and learns all documents again before it processes any.
const learnerVersion = 12

// maxRemembered is how many reviewed documents of a type are remembered and
// trained on, the newest first.
const (
	maxRemembered = 5000
	maxTrained    = 600
)

// lessonOf makes a lesson of a reviewed document. What does not stand on it
// teaches nothing.
func lessonOf(r doc.Record, t doc.Type, reading doc.Reading) lesson.Lesson {
	labels := r.Review.ConfirmedValues()
	for _, name := range r.Review.Unfound {
		delete(labels, name)
	}
	maps.DeleteFunc(labels, func(name, _ string) bool {
		spec, ok := t.Field(name)
		return !ok || spec.Type == doc.Table
	})
	if r.Result != nil && payment.IsPaymentDerived(r.Result.Fields) { // unpaid invoices print a total, and often a zero, too
		delete(labels, totals.FieldPaid)
	}
	if hasDerivedZeroDue(r) {
		delete(labels, totals.FieldDue)
	}
	vendor := r.Review.Vendor
	if vendor == "" {
		vendor = string(r.ID)
	}
	l := lesson.Lesson{ID: string(r.ID), Vendor: vendor, Reading: reading, Labels: labels, Unchecked: r.Review.Confirmed, Places: r.Review.Places}
	if r.Result != nil {
		l.Fields, l.Tables = r.Result.Fields, tablesOf(r.Result)
	}
	return l
}

// hasDerivedZeroDue reports whether nothing is due on the reviewed document r, although its pages print no such amount.
func hasDerivedZeroDue(r doc.Record) bool {
	return r.Result != nil && len(r.Review.Places[totals.FieldDue]) == 0 && payment.IsZeroDerived(r.Result.Fields)
}

// tablesOf gives the tables of a reviewed document that somebody looked through, or that their sums prove.
func tablesOf(r *doc.Result) []doc.Field {
	if r == nil {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(r.Fields), func(f doc.Field) bool { return f.Type != doc.Table || !f.Accepted || f.Passed })
}

// teachingType returns the name of the type that r teaches, or "" if r teaches nothing.
func teachingType(r doc.Record) string {
	switch _, teaches := taughtAt(r); {
	case !teaches || r.Channel == sample.Channel:
		return ""
	case r.Review != nil:
		return r.Review.Type
	case isUnconfirmed(r) && !teachesByAnswer(r):
		return cutType
	}
	return r.Result.Type
}

// newTeacher returns the teacher for the reviewed or agreed document r, without a contribution. revision is that of
// the type that r teaches.
func newTeacher(r doc.Record, revision string) teacher {
	at, _ := taughtAt(r)
	input := doc.Result{}
	if r.Result != nil {
		input.Fields, input.Warnings = r.Result.Fields, r.Result.Warnings
	}
	digest := sha256.New()
	inputs := append([]any{learnerVersion, revision, r.ID, at, r.Review, input, teachesByCut(r)}, exampleInputs(r)...)
	if err := json.NewEncoder(digest).Encode(inputs); err != nil {
		panic("learn: cannot marshal a record: " + err.Error()) // every record is stored as JSON
	}
	return teacher{ID: r.ID, At: at, Input: hex.EncodeToString(digest.Sum(nil)[:16]), IsUnconfirmed: isUnconfirmed(r), reviewed: r.Review != nil}
}

// learnDocument returns the teacher for the reviewed or agreed document r, as the next document of earlier. A review
// in which nobody checked a value teaches only the document's layout and type.
func learnDocument(earlier *lesson.Memory, r doc.Record, t doc.Type, reading doc.Reading, email coveringEmail) teacher {
	out := newTeacher(r, t.Revision())
	r = typechange.WithCurrentNames(r, t)
	l := lesson.Lesson{Reading: reading}
	out.Contribution = &lesson.Contribution{}
	if !out.IsUnconfirmed {
		approved := r
		if r.Review == nil {
			approved = asApproved(r, t)
		}
		approved = withoutFormerFormats(approved, t)
		learn := earlier.Learn
		if len(approved.Review.ConfirmedValues()) == 0 {
			learn = earlier.LearnForm
		}
		l = withLayoutData(lessonOf(approved, t, reading), approved, t)
		isPartial := func(f doc.Field) bool { return lacksConfirmedColumn(f, r.Result, t) }
		l.Tables, l.ApprovedTables = slices.DeleteFunc(l.Tables, isPartial), slices.DeleteFunc(l.ApprovedTables, isPartial)
		if out.Contribution = learn(t, l); out.Contribution.Sample != nil {
			out.Contribution.Sample.Choices = terms.Choices(r, reading.Pages)
			out.Contribution.Sample.Wording = wording.Learn(r, reading.Pages, email.text)
			out.Emails = email.documents
			out.Contribution.Sample.OptionalLastPage = optionalLastPage(r)
		}
	}
	if !out.IsUnconfirmed || teachesByAnswer(r) {
		learnExample(out.Contribution, r, t, l)
	}
	if teachesByCut(r) {
		out.Contribution.Cut = lesson.LearnCut(r.ID, r.ReceivedAt, reading)
	}
	return out
}

// clone returns a copy of m to which teachers can be added while m is being read.
func (m *remembered) clone() *remembered {
	next := &remembered{Format: learnerVersion, Teachers: slices.Clip(m.Teachers), Memory: &lesson.Memory{}}
	if m.Memory != nil {
		next.Memory = m.Memory.Clone()
	}
	return next
}

// add appends a teacher to a clone that is not yet in use, and returns what was learned.
func (m *remembered) add(t doc.Type, x teacher) lesson.Learned {
	m.Teachers = append(m.Teachers, x)
	if x.Contribution == nil {
		return lesson.Learned{}
	}
	return m.Memory.Add(t, x.Contribution)
}

// remember adds a review that was given on this node to memory at once, and returns what it taught. If it replaces an
// earlier review or is not the latest, the next catch-up puts that right.
func (l *Learner) remember(r doc.Record, t doc.Type, reading doc.Reading, email coveringEmail) lesson.Learned {
	l.recalling.Lock()
	defer l.recalling.Unlock()
	l.mu.Lock()
	next := l.stateOf(t.Name).memory.clone()
	l.mu.Unlock()
	x := learnDocument(next.Memory, r, t, reading, email)
	learned := next.add(t, x)
	l.mu.Lock()
	defer l.mu.Unlock()
	l.setTeacher(r, t.Name, x)
	s := l.stateOf(t.Name)
	l.setMemory(s, next)
	s.stale = true
	l.markChanged(r.ID)
	return learned
}

// setMemory replaces the memory of a type, and has it stored. The caller holds recalling and mu.
func (l *Learner) setMemory(s *typeState, next *remembered) {
	s.memory = next
	s.updateKnowledge()
	notify(l.unstored)
}
