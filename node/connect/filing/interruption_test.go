package filing

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
)

// hookedContext calls hook where a folder checks the context, which is directly before each rename and removal.
type hookedContext struct {
	context.Context
	hook func()
}

func (c hookedContext) Err() error { c.hook(); return nil }

// hookedStore calls hook before each operation that does not check the context.
type hookedStore struct {
	store
	hook func()
}

func (s hookedStore) open(ctx context.Context, name string) (io.ReadCloser, error) {
	s.hook()
	return s.store.open(ctx, name)
}

func (s hookedStore) list(ctx context.Context, dir string) ([]string, error) {
	s.hook()
	return s.store.list(ctx, dir)
}

func (s hookedStore) work(id doc.ID, term uint64) workArea {
	return hookedWork{s.store.work(id, term), s.hook}
}

type hookedWork struct {
	workArea
	hook func()
}

func (w hookedWork) prepare() error { w.hook(); return w.workArea.prepare() }
func (w hookedWork) tidy() error    { w.hook(); return w.workArea.tidy() }
func (w hookedWork) stage(ctx context.Context, u upload) error {
	w.hook()
	return w.workArea.stage(ctx, u)
}

// memoryBucket has the operations of an unversioned bucket. Like a folder, it checks the context before each change.
type memoryBucket struct {
	bucket
	objects map[string]string
}

func (b memoryBucket) open(_ context.Context, name string) (io.ReadCloser, error) {
	if content, ok := b.objects[name]; ok {
		return io.NopCloser(strings.NewReader(content)), nil
	}
	return nil, fs.ErrNotExist
}

func (b memoryBucket) exists(_ context.Context, name string) (bool, error) {
	_, ok := b.objects[name]
	return ok, nil
}

func (b memoryBucket) list(_ context.Context, dir string) (names []string, _ error) {
	for key := range b.objects {
		if rest, ok := strings.CutPrefix(key, strings.TrimPrefix(dir+"/", "./")); ok {
			name, _, _ := strings.Cut(rest, "/")
			names = appendNew(names, name)
		}
	}
	return names, nil
}

func (b memoryBucket) listVersioned(ctx context.Context, dir string) ([]string, error) {
	return b.list(ctx, dir)
}

func (b memoryBucket) create(ctx context.Context, name string, content []byte) error {
	return b.publish(ctx, newUpload(name, content))
}

func (b memoryBucket) publish(ctx context.Context, u upload) error {
	_ = ctx.Err()
	if _, ok := b.objects[u.Name]; ok {
		return fs.ErrExist
	}
	content, err := io.ReadAll(rewind(u.content))
	b.objects[u.Name] = string(content)
	return err
}

func (b memoryBucket) remove(ctx context.Context, f file) (removal, error) {
	isThere, err := holds(ctx, b, f)
	if isThere {
		_ = ctx.Err()
		delete(b.objects, f.Name)
	}
	return removal{wasThere: isThere}, err
}

func (b memoryBucket) recall(ctx context.Context, f file) (removal, error) { return b.remove(ctx, f) }
func (b memoryBucket) work(doc.ID, uint64) workArea                        { return b }
func (b memoryBucket) isPending(ctx context.Context, f file) (bool, error) {
	isThere, err := holds(ctx, b, f)
	return !isThere, err
}

type crash struct{}

// runHooked visits r, and calls hook with the number of each operation before it. hook may panic with a crash.
// runHooked returns the number of operations.
func (f *fixture) runHooked(r doc.Record, hook func(n int)) (count int) {
	defer func() {
		if cause := recover(); cause != nil && cause != (crash{}) {
			panic(cause)
		}
	}()
	next := func() { count++; hook(count - 1) }
	f.use(func(l ledger) {
		v := f.newVisit(ledger{hookedStore{l.store, next}}, r, purpose{mayAdd: true})
		if err := v.run(hookedContext{f.t.Context(), next}); v.term == f.term {
			f.must(err)
		}
	})
	return count
}

// interrupt files r, and crashes before operation n. It reports whether the visit was complete by then.
func (f *fixture) interrupt(r doc.Record, n int) bool {
	defer f.takeOver()
	return n >= f.runHooked(r, func(i int) {
		if i == n {
			panic(crash{})
		}
	})
}

// watch does what the leader does about open attempts.
func (f *fixture) watch(r doc.Record) {
	f.use(func(l ledger) {
		attempts, err := l.openAttempts(f.t.Context())
		f.must(errors.Join(err, l.removeTemporary()))
		for _, a := range attempts {
			f.must(f.tryFor(r, purpose{isWatched: true, repair: a.isRemoval}))
			f.must(l.closeAttempt(f.t.Context(), a))
		}
	})
}

func TestInterruptionsLoseAndRepeatNothing(t *testing.T) {
	t.Parallel()
	first, corrected := referral("a", 3, "P1", "N"), referral("a", 4, "P2", "N")
	erased := inState(referral("a", 5, "", ""), doc.StateErased, "ann")
	scenarios := map[string]func(f *fixture, n int) bool{
		"the receiver collects": func(f *fixture, n int) bool {
			isComplete := f.interrupt(first, n)
			before := f.collect()
			f.file(first)
			after := f.collect()
			if _, hasResult := before["P1/N.json"]; hasResult && len(before) != 2 || len(before)+len(after) != 2 {
				f.t.Errorf("received %q, then %q", before, after)
			}
			return isComplete
		},
		"a correction is repeated": func(f *fixture, n int) bool {
			f.file(first)
			isComplete := f.interrupt(corrected, n)
			f.file(corrected)
			f.wantStems("P2/N")
			return isComplete
		},
		"a correction is undone": func(f *fixture, n int) bool {
			f.file(first)
			isComplete := f.interrupt(corrected, n)
			f.file(referral("a", 5, "P1", "N"))
			f.wantStems("P1/N")
			return isComplete
		},
		"a notice is collected": func(f *fixture, n int) bool {
			f.file(first)
			f.collect()
			isComplete := f.interrupt(corrected, n)
			before := f.collect()
			if f.file(corrected); len(before)+len(f.collect()) != 1 {
				f.t.Errorf("the notice was lost or repeated; first: %q", before)
			}
			return isComplete
		},
		"an erasure follows": func(f *fixture, n int) bool {
			f.file(first)
			isComplete := f.interrupt(corrected, n)
			f.interrupt(erased, n/2)
			f.file(erased)
			f.watch(erased)
			f.wantStems()
			f.wantNoTrace("P1")
			f.wantNoTrace("P2")
			return isComplete
		},
	}
	for name, scenario := range scenarios {
		for n, isComplete := 0, false; !isComplete; n++ {
			isPassed := t.Run(fmt.Sprint(name, " after ", n), func(t *testing.T) { isComplete = scenario(newFixture(t), n) })
			isComplete = isComplete || !isPassed || n > 200
		}
	}
}

// takeover is a leader that is interrupted in its visit of one revision, and a successor that visits another.
type takeover struct {
	name              string
	isFiled, isTaken  bool // before the visit, revision 3 is filed; the receiver has collected it
	former, successor doc.Record
	isBucket          bool
	objects           map[string]string
	*fixture
}

func takeovers() []takeover {
	first, moved, erased := referral("a", 3, "P1", "N"), referral("a", 4, "P2", "N"), inState(referral("a", 9, "", ""), doc.StateErased, "ann")
	edited, reopened := referral("a", 4, "P1", "N"), inState(referral("a", 4, "P1", "N"), doc.StateReview, "")
	edited.Reference = "edited"
	return []takeover{
		{name: "filed twice", former: first, successor: first},
		{name: "filed and moved", former: first, successor: moved},
		{name: "filed and erased", former: first, successor: erased},
		{name: "moved twice", isFiled: true, former: moved, successor: referral("a", 5, "P3", "N")},
		{name: "moved and moved back", isFiled: true, former: moved, successor: referral("a", 5, "P1", "N")},
		{name: "moved and erased", isFiled: true, former: moved, successor: erased},
		{name: "edited twice", isFiled: true, former: edited, successor: edited},
		{name: "reopened and approved", isFiled: true, former: reopened, successor: referral("a", 5, "P1", "N")},
		{name: "erased twice", isFiled: true, former: erased, successor: erased},
		{name: "notified twice", isFiled: true, isTaken: true, former: moved, successor: referral("a", 5, "P3", "N")},
		{name: "notified and erased", isFiled: true, isTaken: true, former: moved, successor: erased},
	}
}

func (c *takeover) setUp(t *testing.T) {
	if c.isBucket {
		c.objects = map[string]string{}
		c.fixture = &fixture{t: t, revisions: map[doc.ID][]doc.Record{}, open: func() (store, error) { return memoryBucket{objects: c.objects}, nil }}
	} else {
		c.fixture = newFixture(t)
	}
	if c.isFiled {
		c.file(referral("a", 3, "P1", "N"))
	}
	if c.isTaken && c.isBucket {
		maps.DeleteFunc(c.objects, func(name, _ string) bool { return !isLedgerPath(name) })
	} else if c.isTaken {
		c.collect()
	}
}

func (c *takeover) all() map[string]string {
	if c.isBucket {
		return c.objects
	}
	return c.contents(true)
}

// check verifies that the receiver ends with the revision r, by its files or by the last notice.
func (c *takeover) check(r doc.Record, mayLoseFile bool) {
	var names, want []string
	var last notice
	all := c.all()
	for name, content := range all {
		var n notice
		switch {
		case isLedgerPath(name):
		case !strings.HasPrefix(name, noticeFolder+"/"):
			names = append(names, name)
		case json.Unmarshal([]byte(content), &n) != nil:
			c.t.Fatalf("%s is no notice", name)
		case n.Revision > last.Revision:
			last = n
		}
	}
	if r.State == doc.StateDone {
		stem := r.Result.Fields[0].Value + "/N"
		if want = []string{stem + ".json", stem + ".pdf"}; c.isTaken && last.NewFile != stem+".pdf" {
			c.t.Fatalf("the last notice is %+v", last)
		}
		if short := all[want[0]]; short != "" && !strings.Contains(short, fmt.Sprintf(`"revision": %d,`, r.Revision)) && r.Reference != "" {
			c.t.Fatalf("the result is outdated: %s", short)
		}
		if c.isTaken {
			want = nil
		}
	}
	slices.Sort(names)
	isLoss := mayLoseFile && len(names) == 1 && slices.Contains(want, names[0])
	switch {
	case !slices.Equal(names, want) && !isLoss:
		c.t.Fatalf("files: %q, want %q", names, want)
	case !c.isBucket && !c.isTaken && last.Revision > 0:
		c.t.Fatalf("nothing was collected, but there is the notice %+v", last)
	case c.isTaken && r.State == doc.StateErased && last.Reason != "erased":
		c.t.Fatalf("after the erasure, the last notice is %+v", last)
	}
	for name, content := range all {
		hasValue := slices.ContainsFunc([]string{"P1", "P2", "P3", "%PDF"}, func(v string) bool { return strings.Contains(name+content, v) })
		if r.State == doc.StateErased && (hasValue || strings.HasPrefix(name, claimFolder)) {
			c.t.Fatalf("after the erasure, %s remains: %s", name, content)
		}
	}
}

// run stalls the former leader before operation n, and lets it make steps further operations after its successor is done.
// It reports whether the visit has that many operations.
func (c *takeover) run(t *testing.T, n, steps int) bool {
	c.setUp(t)
	succeed := func() {
		c.takeOver()
		c.file(c.successor)
	}
	count := c.runHooked(c.former, func(i int) {
		if i == n {
			succeed()
		}
		if i == n+steps {
			panic(crash{})
		}
	})
	if count <= n {
		return false
	}
	c.watch(c.successor)
	// In an unversioned bucket, a late removal that is followed by a crash looks like a collection.
	c.check(c.successor, c.isBucket && steps == 1)
	erased := inState(referral("a", 9, "", ""), doc.StateErased, "ann")
	c.file(erased)
	c.check(erased, false)
	return true
}

func TestTakeover_AtEveryOperation(t *testing.T) {
	t.Parallel()
	for _, c := range takeovers() {
		for kind, isBucket := range map[string]bool{"folder": false, "bucket": true} {
			for fate, steps := range map[string]int{"crashes after one more operation": 1, "resumes": 1 << 20} {
				t.Run(fmt.Sprintf("%s/%s/%s", c.name, kind, fate), func(t *testing.T) {
					if !isBucket {
						testenv.Slow(t)
					}
					t.Parallel()
					c := c
					c.isBucket = isBucket
					for n, hasMore := 0, true; hasMore && !t.Failed(); n++ {
						t.Run(fmt.Sprint(n), func(t *testing.T) { hasMore = c.run(t, n, steps) })
					}
				})
			}
		}
	}
}

// fullStore takes no new file.
type fullStore struct{ store }

func (fullStore) create(context.Context, string, []byte) error {
	return errors.New("no space left on device")
}

func TestErasure_NeedsNoFreeSpace(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.file(referral("a", 3, "P1", "N"))
	f.use(func(l ledger) {
		if err := f.newVisit(ledger{fullStore(l)}, inState(referral("a", 4, "", ""), doc.StateErased, "ann"), purpose{}).run(t.Context()); err == nil {
			t.Error("the erasure counts as done, although the entry has the names")
		}
	})
	f.wantStems()
}

func TestMoveByLink_NeverOverwrites(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	for _, name := range []string{"a", "b"} {
		f.must(os.WriteFile(filepath.Join(f.dir, name), []byte(name), 0o600))
	}
	f.use(func(l ledger) {
		if err := l.store.(folder).moveByLink("a", "b"); !errors.Is(err, fs.ErrExist) {
			t.Errorf("onto an existing file: %v", err)
		}
		f.must(l.store.(folder).moveByLink("a", "c"))
	})
	if got := f.contents(false); !maps.Equal(got, map[string]string{"b": "b", "c": "a"}) {
		t.Errorf("files: %q", got)
	}
}
