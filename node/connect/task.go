package connect

import (
	"context"
	"encoding/json"
	"errors"
	"log/slog"
	"time"

	"github.com/recto-edge/recto/node/audit"
	"github.com/recto-edge/recto/node/background"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/record"
)

const (
	progressSuffix = "-progress" // of the kind in the shared state
	savePeriod     = 2 * time.Second
	mostPause      = 10 * time.Second // before a system is tried again
	steady         = 3 * time.Second  // a connection that has stood for so long works
	overlap        = 5 * time.Minute  // that is told once more from a log that was made anew
)

// progress is how far a system is. It outlives the member that works.
type progress struct {
	Of    time.Time       `json:"of"`    // when the system was added: one of the same name begins anew
	At    record.Position `json:"at"`    // it has been told all up to here
	Since time.Time       `json:"since"` // older changes are not told
	Seen  time.Time       `json:"seen"`  // when the last change was made that it was given
	Cause *doc.Cause      `json:"cause,omitempty"`
	Deeds *audit.Place    `json:"deeds,omitempty"` // it has been told who did what up to here
	Note  json.RawMessage `json:"note,omitempty"`  // what the system keeps for itself
}

// Task is the work for one system.
type Task struct {
	site   Site
	kind   string
	name   string
	set    moment // when its setting was saved
	first  bool   // nobody has worked for the system before
	now    progress
	read   record.Position
	ahead  []record.Revision // behind read
	feed   *audit.Feed       // of who did what, once somebody asked
	looked time.Time         // when it gave something last
	began  time.Time
	saved  time.Time
	dirty  bool
}

func (s Site) progress(kind, name string, made time.Time, from record.Position) progress {
	var p progress
	raw, _, ok := s.State.Get(kind+progressSuffix, name)
	if !ok || json.Unmarshal(raw, &p) != nil || !p.Of.Equal(made) {
		return progress{Of: made, At: from, Seen: made}
	}
	return p
}

// work runs a system until ctx ends.
func (s *systems[S]) work(ctx context.Context, name string, raw []byte) {
	var e entry[S]
	if err := json.Unmarshal(raw, &e); err != nil || e.Paused {
		return // Now says so
	}
	t := &Task{site: s.site, kind: s.Name, name: name, set: e.saved(), now: s.site.progress(s.Name, name, e.Made, e.From)}
	_, _, before := s.site.State.Get(s.Name+progressSuffix, name)
	t.first = !before
	defer func() { t.save(ctx, true) }()
	for pause := time.Second; ctx.Err() == nil; pause = min(2*pause, mostPause) {
		t.read, t.ahead, t.feed, t.looked, t.began = t.now.At, nil, nil, time.Time{}, time.Now()
		err := e.Setting.Run(ctx, t)
		if ctx.Err() != nil {
			return
		}
		if time.Since(t.began) > steady {
			pause = time.Second
		}
		if !errors.Is(err, errRenewed) {
			t.failed(ctx, err)
		}
		background.Pause(ctx, pause)
	}
}

func (t *Task) failed(ctx context.Context, err error) {
	if err == nil {
		return
	}
	var cause *doc.Cause
	if !errors.As(err, &cause) {
		cause = said(err.Error())
	}
	if t.now.Cause == nil {
		t.site.Logger.Warn("a connection does not work", slog.String("kind", t.kind), slog.String("name", t.name), slog.Any("error", err))
	}
	t.now.Cause, t.dirty = cause, true
	t.save(ctx, true)
}

var errRenewed = errors.New("the document log is another one: the work begins again")

// Next gives the next revision that the system has not been given; some is false when none came within
// atMost. After an error the work is to begin again.
func (t *Task) Next(ctx context.Context, atMost time.Duration) (rev record.Revision, some bool, err error) {
	t.Works(ctx)
	for {
		if len(t.ahead) == 0 {
			revs, from, err := t.site.Log.Behind(ctx, t.read)
			if err != nil {
				return rev, false, err
			}
			if from != t.read {
				t.renewed(from)
				return rev, false, errRenewed
			}
			if t.ahead = revs; len(revs) == 0 {
				return rev, false, t.wait(ctx, atMost)
			}
		}
		rev, t.ahead = t.ahead[0], t.ahead[1:]
		t.read.Seq = rev.Seq
		if at := rev.Record.UpdatedAt; !at.Before(t.now.Since) {
			if at.After(t.now.Seen) {
				t.now.Seen = at
			}
			return rev, true, nil
		}
	}
}

func (t *Task) wait(ctx context.Context, atMost time.Duration) error {
	wait, cancel := context.WithTimeout(ctx, atMost)
	defer cancel()
	if err := t.site.Log.Wait(wait, t.read.Seq+1); err != nil && wait.Err() == nil {
		return err
	}
	return ctx.Err()
}

// renewed goes on with a log that was made anew: it has the last revision of each document, in any order.
func (t *Task) renewed(from record.Position) {
	if t.now.At != (record.Position{}) {
		t.now.Since = t.now.Seen.Add(-overlap)
	}
	t.now.At, t.dirty = from, true
}

// Renewed says whether an error of Next only means that the work is to begin again.
func Renewed(err error) bool { return errors.Is(err, errRenewed) }

// FromSetting passes over what came before the setting was saved, and says when that was. The work for a system begins
// later than that: a second, or as long as no member is on duty.
func (t *Task) FromSetting() time.Time {
	t.now.At, t.dirty = t.set.End, true
	t.Again()
	return t.set.At
}

// Again has Next give once more what the system was not told.
func (t *Task) Again() { t.read, t.ahead = t.now.At, nil }

// Told says that the system has all up to a place: what comes behind is given again after a failure.
func (t *Task) Told(seq uint64) { t.now.At.Seq, t.dirty = seq, true }

// Copied says up to which place all revisions are in Postgres, and since when. on is false where nothing is copied there.
func (t *Task) Copied(ctx context.Context) (seq uint64, since time.Time, on bool) {
	ctx, cancel := context.WithTimeout(ctx, savePeriod)
	defer cancel()
	at, since, on := t.site.Copied(ctx)
	if at.Log != t.read.Log {
		return 0, since, on
	}
	return at.Seq, since, on
}

// Kept reads what Keep was given last, into a pointer; it stays as it is when there is nothing.
func (t *Task) Kept(into any) {
	if len(t.now.Note) > 0 && json.Unmarshal(t.now.Note, into) != nil {
		t.site.Logger.Warn("what a connection kept cannot be read: it begins anew", "kind", t.kind, "name", t.name)
	}
}

// Keep stores something for the member that works for the system next, and says whether all members have it.
func (t *Task) Keep(ctx context.Context, v any) bool {
	raw, err := json.Marshal(v)
	if err != nil {
		t.site.Logger.Error("what a connection keeps cannot be written", "kind", t.kind, "name", t.name, "error", err)
		return false
	}
	t.now.Note, t.dirty = raw, true
	t.save(ctx, true)
	return !t.dirty
}

// Works says that the system works, where nothing of the document log shows it.
func (t *Task) Works(ctx context.Context) {
	if t.now.Cause != nil && time.Since(t.began) > steady {
		t.now.Cause, t.dirty = nil, true
	}
	t.save(ctx, false)
}

// Answered says the same at once, of a system that has answered all it was asked and is left alone for a while.
func (t *Task) Answered(ctx context.Context) {
	if t.now.Cause != nil {
		t.now.Cause, t.dirty = nil, true
	}
	t.save(ctx, true)
}

// Degraded reports a problem that does not stop the work. Works and Answered clear it.
func (t *Task) Degraded(ctx context.Context, cause *doc.Cause) {
	if t.now.Cause == nil || t.now.Cause.Error() != cause.Error() {
		t.failed(ctx, cause)
	}
	t.save(ctx, false)
}

// Edited reports whether the system's setting was changed after the system was added.
func (t *Task) Edited() bool { return !t.set.At.Equal(t.now.Of) }

// save keeps how far the system is: now and then, or at once.
func (t *Task) save(ctx context.Context, now bool) {
	if !t.dirty || !now && time.Since(t.saved) < savePeriod {
		return
	}
	raw, err := json.Marshal(t.now)
	if err == nil {
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), savePeriod) // a duty that is over may not write, whatever ctx says
		defer cancel()
		_, version, _ := t.site.State.Get(t.kind+progressSuffix, t.name)
		err = t.site.State.Put(ctx, t.kind+progressSuffix, t.name, raw, version)
	}
	t.saved = time.Now()
	if err != nil {
		t.site.Logger.Debug("how far a connection is was not kept: it may be told something twice", "kind", t.kind, "name", t.name, "error", err)
		return
	}
	t.dirty = false
}

// Now implements Connection.
func (s *systems[S]) Now(ctx context.Context) []doc.Connection {
	var out []doc.Connection
	for name := range s.site.State.List(s.Name) {
		c := doc.Connection{Kind: s.Name, Name: name, State: doc.ConnectionOK}
		e, _, err := s.get(name)
		if err != nil {
			c.State, c.Cause = doc.ConnectionTrouble, said(err.Error())
			out = append(out, c)
			continue
		}
		p := s.site.progress(s.Name, name, e.Made, e.From)
		c.At, c.Cause = e.Setting.At(), p.Cause
		switch {
		case e.Paused:
			c.State, c.Cause = doc.ConnectionPaused, nil
		case p.Cause != nil:
			c.State = doc.ConnectionTrouble
		}
		if c.State != doc.ConnectionOK && !s.Apart {
			if lag, err := s.site.Log.Lag(ctx, p.At); err == nil && lag.Revisions > 0 {
				c.Waits = &doc.Backlog{Count: int64(lag.Revisions), Of: "changes", Oldest: &lag.Oldest}
			}
		}
		out = append(out, c)
	}
	return out
}

// Values implements Connection.
func (s *systems[S]) Values() map[string]map[string]float64 {
	ctx, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()
	_, done, mine := s.site.OnDuty(ctx)
	defer done()
	out := map[string]map[string]float64{"behind": {}}
	if !mine {
		return out
	}
	for _, c := range s.Now(ctx) {
		if out["behind"][c.Name] = 0; c.Waits != nil {
			out["behind"][c.Name] = float64(c.Waits.Count)
		}
		if e, _, err := s.get(c.Name); err == nil && s.Measure != nil {
			for figure, v := range s.Measure(s.site.progress(s.Name, c.Name, e.Made, e.From).Note) {
				if out[figure] == nil {
					out[figure] = map[string]float64{}
				}
				out[figure][c.Name] = v
			}
		}
	}
	return out
}
