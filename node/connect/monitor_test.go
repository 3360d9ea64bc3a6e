package connect_test

import (
	"context"
	"errors"
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
)

// site is members that know each other, each with a board.
type site map[string]*connect.Monitor

// member is the way of one of them to the others.
type member struct {
	site
	self string
}

func (m member) Up() []string {
	var out []string
	for id := range m.site {
		if id != m.self {
			out = append(out, id)
		}
	}
	return out
}

func (m member) Get(_ context.Context, id, path string, _ int64, into any) error {
	if path != connect.Path {
		return errors.New("there is nothing")
	}
	*into.(*[]doc.Connection) = m.site[id].Local()
	return nil
}

func named(list []doc.Connection, id string) doc.Connection {
	i := slices.IndexFunc(list, func(c doc.Connection) bool { return c.ID() == id })
	if i < 0 {
		return doc.Connection{}
	}
	return list[i]
}

// What one member finds out all members say, with the time at which it began, and so it is with its end.
func TestBoard_AllMembersSayTheSame(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		var broken atomic.Bool
		copies := func(here bool) connect.StatusFunc {
			return func(context.Context) []doc.Connection {
				c := doc.Connection{Kind: doc.KindPostgres, Name: "postgres", State: doc.ConnectionOK}
				if here && broken.Load() {
					c.State, c.Cause, c.Waits = doc.ConnectionTrouble, doc.NewCause("full", "the disk is full", "make room"), &doc.Backlog{Count: 3, Of: "changes"}
				}
				return []doc.Connection{c}
			}
		}
		folder := func(id string) connect.StatusFunc {
			return func(context.Context) []doc.Connection {
				return []doc.Connection{{Kind: doc.KindFolder, Name: "/scans", Member: id, State: doc.ConnectionOK}}
			}
		}
		hangs := func(ctx context.Context) []doc.Connection { <-ctx.Done(); return nil }
		s := site{}
		for _, id := range []string{"a", "b", "c"} {
			s[id] = connect.NewMonitor(member{s, id}, copies(id == "b"), folder(id), hangs)
		}
		for _, b := range s {
			b.Start()
			defer b.Stop()
		}
		<-time.After(10 * time.Second)
		broken.Store(true)
		began := time.Now()
		<-time.After(5 * time.Second)
		for id, b := range s {
			all := b.All()
			c := named(all, "postgres/postgres")
			if len(all) != 4 || !c.IsFailing() || c.Since == nil || c.Since.Sub(began) > 3*time.Second || c.Since.Before(began.Add(-time.Second)) || c.Waits == nil {
				t.Errorf("%s: %d connections, %+v", id, len(all), c)
			}
			if want := "the disk is full: make room; since " + c.Since.Format("2006-01-02 15:04:05") + " UTC; 3 changes waiting"; c.Text != want {
				t.Errorf("%s says %q, want %q", id, c.Text, want)
			}
			if f := b.Gauges(); f["up"][[2]string{"postgres", "postgres"}] != 0 || f["up"][[2]string{"folder", "/scans"}] != 1 || f["waiting"][[2]string{"postgres", "postgres"}] != 3 {
				t.Errorf("%s: metrics %v", id, f)
			}
		}
		<-time.After(time.Hour)
		if c := named(s["a"].All(), "postgres/postgres"); c.Since.Sub(began) > 3*time.Second {
			t.Errorf("an hour later it is broken since %v", c.Since)
		}
		broken.Store(false)
		<-time.After(5 * time.Second)
		for id, b := range s {
			if c := named(b.All(), "postgres/postgres"); c.State != doc.ConnectionOK || c.Cause != nil {
				t.Errorf("%s after it was mended: %+v", id, c)
			}
		}
	})
}

// Members that notice trouble in another second agree on when it began.
func TestBoard_AllMembersSaySinceWhen(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		var since atomic.Pointer[time.Time]
		part := func(context.Context) []doc.Connection {
			c := doc.Connection{Kind: "webhook", Name: "erp", State: doc.ConnectionOK}
			if at := since.Load(); at != nil {
				c.State, c.Since = doc.ConnectionTrouble, at
			}
			return []doc.Connection{c}
		}
		s := site{}
		for _, id := range []string{"a", "b"} {
			s[id] = connect.NewMonitor(member{s, id}, part)
		}
		s["a"].Start()
		defer s["a"].Stop()
		<-time.After(900 * time.Millisecond)
		s["b"].Start()
		defer s["b"].Stop()
		<-time.After(9200 * time.Millisecond)
		began := time.Now()
		since.Store(&began)
		<-time.After(10 * time.Second)
		a, b := named(s["a"].All(), "webhook/erp"), named(s["b"].All(), "webhook/erp")
		if !a.IsFailing() || !a.Since.Equal(*b.Since) || began.Sub(*a.Since) > time.Second {
			t.Errorf("it began at %v; one says %v, the other %v", began, a.Since, b.Since)
		}
	})
}
