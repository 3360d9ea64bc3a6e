package learn

import (
	"context"
	"slices"

	"github.com/cenkalti/backoff/v7"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
	"github.com/recto-edge/recto/node/sys/background"
)

// maxQuickCatchUp is the number of documents that a node learns without reporting that it is behind. Documents that
// it has taken wait meanwhile.
const maxQuickCatchUp = 20

// relearn makes the memory of a stale type match its teachers. It reads only the documents whose contributions are
// missing or out of date, and the result equals that of reading all documents.
func (l *Learner) relearn(ctx context.Context, name string, types typeCache) error {
	l.mu.Lock()
	s := l.stateOf(name)
	if !s.stale {
		l.mu.Unlock()
		return nil
	}
	have, wanted, readable := s.memory, s.wantedTeachers(l.forgottenReviews()), s.readable
	s.stale, s.readable = false, nil
	l.mu.Unlock()
	t, err := types.get(ctx, name)
	if err != nil {
		return err
	}
	if t.revision == "" { // a deleted type
		wanted = nil
	}
	run := &relearning{l: l, t: t.Type, wanted: wanted, known: map[string]teacher{}}
	next := run.update(ctx, have, readable)
	switch {
	case ctx.Err() != nil:
		return context.Cause(ctx)
	case !l.cfg.Documents.IsComplete():
		return errIndexIncomplete
	case next == have:
		return nil
	}
	l.recalling.Lock()
	defer l.recalling.Unlock()
	l.mu.Lock()
	defer l.mu.Unlock()
	l.setMemory(s, next)
	s.stale = true // documents that changed meanwhile have made another catch-up due, which must check next
	return nil
}

// relearning is one update of a type's memory.
type relearning struct {
	l      *Learner
	t      doc.Type
	wanted []teacher
	known  map[string]teacher // the teachers that need no reading, by their Input

	nextMissing func() loadedDocument // returns the wanted teachers that are not in known, in order
	isLong      bool                  // those teachers are many, so progress is reported
}

// update returns the memory of the wanted teachers, or have itself if that is up to date. readable names documents
// that were left out of have and can now be read.
func (r *relearning) update(ctx context.Context, have *remembered, readable map[doc.ID]bool) *remembered {
	for _, x := range have.Teachers {
		if (x.Contribution != nil || !readable[x.ID]) && !r.l.hasErasedEmail(x) {
			r.known[x.Input] = x
		}
	}
	var missing []doc.ID
	for _, x := range r.wanted {
		if _, ok := r.known[x.Input]; !ok {
			missing = append(missing, x.ID)
		}
	}
	n := len(have.Teachers)
	isPrefix := n <= len(r.wanted) && slices.EqualFunc(have.Teachers, r.wanted[:n], func(a, b teacher) bool {
		_, known := r.known[a.Input]
		return known && a.Input == b.Input
	})
	if isPrefix && n == len(r.wanted) {
		return have
	}
	if r.isLong = len(missing) > maxQuickCatchUp; r.isLong {
		r.l.reportProgress(func(p *Progress) { p.Total += len(missing) })
	}
	nextMissing, stop := r.l.prefetch(ctx, missing)
	defer stop()
	r.nextMissing = nextMissing
	return r.build(ctx, have, isPrefix && n > 0)
}

// build returns the memory of the wanted teachers. isPrefix means that have holds the first of those teachers.
func (r *relearning) build(ctx context.Context, have *remembered, isPrefix bool) *remembered {
	next := have.clone()
	if isPrefix { // the usual case, which need not visit the earlier teachers
		for _, x := range r.wanted[len(have.Teachers):] {
			next.add(r.t, r.resolve(ctx, x, next.Memory))
		}
		return next
	}
	next.Teachers = make([]teacher, len(r.wanted))
	next.Memory = next.Memory.Rebuild(len(r.wanted), func(i int, earlier *lesson.Memory) *lesson.Contribution {
		next.Teachers[i] = r.resolve(ctx, r.wanted[i], earlier)
		return next.Teachers[i].Contribution
	})
	return next
}

// resolve returns the teacher x with its contribution as the next document of earlier. The contribution is nil if the
// document cannot be read.
func (r *relearning) resolve(ctx context.Context, x teacher, earlier *lesson.Memory) teacher {
	old, known := r.known[x.Input]
	if ctx.Err() != nil || known && (old.Contribution == nil || earlier.IsCurrent(old.Contribution)) {
		return old
	}
	var loaded loadedDocument
	if known { // the document prints a label whose record has changed
		loaded = r.l.loadTeacher(ctx, x.ID)
	} else {
		loaded = r.nextMissing()
	}
	if !known && r.isLong {
		r.l.reportProgress(func(p *Progress) { p.Done++ })
	}
	switch {
	case ctx.Err() != nil || teachingType(loaded.record) != r.t.Name: // the change has made another catch-up due
		x.Input = ""
	case loaded.err != nil:
		r.l.log.Warn("cannot read a reviewed document; its layout is left out until it can be read", "id", x.ID, "error", loaded.err)
	default:
		return learnDocument(earlier, loaded.record, r.t, loaded.words, r.l.loadCoveringEmail(ctx, loaded.record))
	}
	return x
}

// unreadableTeachers returns the type of each teacher that memory lacks because it could not be read, by document. The
// caller holds mu.
func (l *Learner) unreadableTeachers() map[doc.ID]string {
	out := map[doc.ID]string{}
	for name, s := range l.types {
		for _, x := range s.memory.Teachers {
			if x.Contribution == nil && x.Input != "" {
				out[x.ID] = name
			}
		}
	}
	return out
}

// retryUnreadable tries the unreadable teachers again at growing intervals, until ctx ends. Documents are processed
// meanwhile.
func (l *Learner) retryUnreadable(ctx context.Context) {
	delays := backoff.ExponentialBackOff{InitialInterval: retryPause, MaxInterval: 30 * retryPause, Multiplier: 2}
	for background.Sleep(ctx, delays.NextBackOff()) {
		if l.readUnreadable(ctx) == 0 {
			delays.Reset()
		}
	}
}

// readUnreadable schedules a catch-up for the unreadable teachers whose words can now be loaded, and returns how many
// are still unreadable.
func (l *Learner) readUnreadable(ctx context.Context) (left int) {
	l.mu.Lock()
	unreadable := l.unreadableTeachers()
	l.mu.Unlock()
	for id, name := range unreadable {
		r, ok := l.cfg.Documents.Known(id)
		if !ok || teachingType(r) != name {
			continue
		}
		attempt, cancel := context.WithTimeout(ctx, slowReadTimeout)
		_, err := l.loadWords(attempt, r)
		if cancel(); err != nil {
			left++
			continue
		}
		l.mu.Lock()
		s := l.stateOf(name)
		if s.readable == nil {
			s.readable = map[doc.ID]bool{}
		}
		s.readable[id], s.stale = true, true
		l.markChanged(id)
		l.mu.Unlock()
	}
	return left
}
