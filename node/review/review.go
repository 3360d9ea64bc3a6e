// Package review owns what people say about documents: corrections, approvals, and
// the comparison of what several models read. It guarantees that a correction takes
// every value in its canonical form or changes nothing, that nobody overwrites a
// revision that they have not seen, and that a document which is read again keeps
// what a person said. It teaches nothing itself: whoever learns is told.
package review

import (
	"context"
	"time"

	"github.com/recto-edge/recto/node/decision"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/lesson"
)

// Records is the way to documents' records.
type Records interface {
	// Get gives the newest revision of a document. Errors: NotFound, Unavailable.
	Get(ctx context.Context, id doc.ID) (doc.Record, error)
	// Revisions gives all revisions of a document, oldest first.
	Revisions(ctx context.Context, id doc.ID) ([]doc.Record, error)
	// List gives a page of the documents that match q, newest first.
	List(ctx context.Context, q doc.Query) (doc.List, error)
	// Append makes r the newest revision of its document and gives its place in the log.
	Append(ctx context.Context, r doc.Record) (seq uint64, err error)
	// Wait returns when this member's list of documents knows the log up to seq.
	Wait(ctx context.Context, seq uint64) error
	// Applied is the place up to which the list knows the log.
	Applied() uint64
}

// Reader is the way to what documents say.
type Reader interface {
	// Words gives the words of a document's pages.
	Words(ctx context.Context, r doc.Record) (doc.Reading, error)
	// Answer reads a document as its record says: as r.Type, with r.Model.
	Answer(ctx context.Context, r doc.Record) (doc.Result, error)
	// Answers reads the words of a document as r.Type, once with each of known.
	Answers(ctx context.Context, r doc.Record, words doc.Reading, known []lesson.Knowledge) ([]doc.Result, error)
}

// Types is the way to document types.
type Types interface {
	// Get gives a type or NotFound.
	Get(ctx context.Context, name string) (doc.Type, error)
	List(ctx context.Context) ([]doc.Type, error)
}

// Learner is who learns from reviews.
type Learner interface {
	// Reviewing says that a document is being reviewed here, until done is called.
	Reviewing(id doc.ID) (done func())
	// Reviewed tells what was said of it, and gives what that taught.
	Reviewed(ctx context.Context, before, now doc.Record, t doc.Type, words doc.Reading) lesson.Learned
	// TakenBack tells that what was said of a document before does not hold.
	TakenBack(before doc.Record)
	// With gives what documents of a type would be read with by another model, with
	// the memory of vendors or without.
	With(ctx context.Context, typeName, model string, remember bool) (lesson.Knowledge, error)
}

// Service takes reviews. Its methods may be called from any goroutine.
type Service struct {
	Records Records
	Reader  Reader
	Types   Types
	Learner Learner
	Books   Books // may be nil
	Decider *decision.Decider

	// CheckHold returns a Conflict if a document is under legal hold. It may be nil.
	CheckHold func(doc.ID) error

	taught taught
}

// Review takes a correction or an approval and gives the new revision. Errors:
// NotFound, Conflict (not read yet, or changed since the reviewer looked), Invalid
// (unknown field, a value that the field cannot hold).
func (s *Service) Review(ctx context.Context, id doc.ID, c doc.Correction, by string) (doc.Record, error) {
	return s.review(ctx, id, c, by, nil)
}

// review implements Review. If refuse is not nil and returns an error for the decided revision, nothing is stored.
func (s *Service) review(ctx context.Context, id doc.ID, c doc.Correction, by string, refuse func(next doc.Record) error) (doc.Record, error) {
	now, first, err := s.current(ctx, id, c.Revision, c.Once)
	if err != nil || first != nil {
		return given(first), err
	}
	if now.Result == nil {
		return doc.Record{}, notReadYet(now)
	}
	t, err := s.reviewedType(ctx, now, c.Type)
	if err != nil {
		return doc.Record{}, err
	}
	words, err := s.Reader.Words(ctx, now)
	if err != nil && doc.DetailOf(err) != doc.DetailPassword { // encrypted, and its password is forgotten by now: values get no place
		return doc.Record{}, err
	}
	prev := now
	if t.Name != now.Result.Type {
		now.Type = t.Name
		result, err := s.Reader.Answer(ctx, now)
		if err != nil {
			return doc.Record{}, err
		}
		now.Result = &result
		c.Approve = false // nobody has seen yet what that type reads
	}
	next, err := Correct(now, t, words, c, by, time.Now().UTC())
	if err != nil {
		return doc.Record{}, err
	}
	if err := s.Decider.Decide(ctx, prev, &next, decision.Request{Approve: c.Approve, Acknowledge: c.Acknowledge}); err != nil {
		return doc.Record{}, err
	}
	if refuse != nil {
		if err := refuse(next); err != nil {
			return doc.Record{}, err
		}
	}
	defer s.Learner.Reviewing(id)()
	seq, err := s.Records.Append(ctx, next)
	if err != nil {
		return s.first(ctx, id, c.Once, err)
	}
	// First the list: whoever compares it with what was learned must not miss this.
	err = s.Records.Wait(ctx, seq)
	s.taught.put(id, s.Learner.Reviewed(context.WithoutCancel(ctx), now, next, t, words))
	return next, err
}

func notReadYet(r doc.Record) error {
	return doc.Errorf(doc.Conflict, "document %s is %s: it can be reviewed once it has been read", r.ID, r.State)
}

// reviewedType gives the type that a reviewer says the document has.
func (s *Service) reviewedType(ctx context.Context, r doc.Record, name string) (doc.Type, error) {
	if name == "" {
		name = r.Result.Type
	}
	t, err := s.Types.Get(ctx, name)
	if err != nil {
		return t, &doc.Error{Code: doc.Invalid, Detail: doc.DetailUnknownType, Message: err.Error()}
	}
	return t, nil
}

// KeepReview puts what a person said of a document over what was read again as the
// same type: a machine does not overrule a person.
func (s *Service) KeepReview(ctx context.Context, before doc.Record, next *doc.Record) {
	if before.Review == nil || next.Result == nil || before.Review.Type != next.Result.Type {
		return
	}
	t, err := s.Types.Get(ctx, next.Result.Type)
	if err != nil {
		return // the type was removed: what was read stands
	}
	words, _ := s.Reader.Words(ctx, *next) // without them values get no place
	var tables []doc.Field
	if before.Result != nil {
		tables = before.Result.Fields
	}
	keep(next, t, words, tables)
}
