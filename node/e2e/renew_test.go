package e2e_test

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/recto-edge/recto/embedded/porttest"
	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/config"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest"
)

// The first member goes away while it alone has the document log, because the log is just
// being copied to those who came. The others make a new one from the files; when the
// first one is back, all that was acknowledged is there, on every member.
func TestSite_LosesTheOnlyMemberWithTheLog(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	s := nodetest.New(t, func(c *config.Config) { c.Cluster.HolderPatience = 5 * time.Second })
	first := s.Add()
	s.Settle()
	var ids []doc.ID
	for i := range 5 {
		ids = append(ids, submit(t, first, "before-"+strings.Repeat("I", i+1)).ID)
	}
	readEverywhere(t, s, ids...)

	var joining sync.WaitGroup
	for range 2 {
		m := s.Invite()
		joining.Go(func() {
			if err := m.TryStart(t.Context()); err != nil {
				t.Errorf("%s joins: %v", m.Name, err)
			}
		})
	}
	s.Until("the log is to be copied to three members, and the advice is that box1 must not fail yet", func(ctx context.Context) bool {
		v, err := first.Cluster(ctx)
		copies := 0
		for _, m := range v.Members {
			if m.LogCopy && m.LogBehind == 0 {
				copies++
			}
		}
		return err == nil && v.Log.Want == 3 && copies < 2 && strings.Contains(v.Advice, "box1 must not fail yet")
	})
	first.Stop()
	joining.Wait()
	var away []doc.ID
	for i, m := range s.Running() {
		away = append(away, submit(t, m, "while-away-"+strings.Repeat("I", i+1)).ID)
	}
	readEverywhere(t, s, away...)
	s.Until("a member shows the new log", func(ctx context.Context) bool {
		v, err := s.Running()[0].Cluster(ctx)
		return err == nil && v.Log.LastSeq > 1<<30
	})
	first.Start()
	ids = append(ids, submit(t, first, "back").ID)
	readEverywhere(t, s, append(ids, away...)...)
	s.Settle()
}

// The first member is killed while it alone has the log, and removed for good: the others
// make a new log without waiting for it, and read what they took meanwhile.
func TestKilledWithTheOnlyLog_AndRemoved(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	boxes := make([]*process, 3)
	view := func(p *process) (v doc.ClusterView, ok bool) {
		code, body, err := p.call(http.MethodGet, "/api/v1/cluster", nil)
		return v, err == nil && code == http.StatusOK && json.Unmarshal(body, &v) == nil
	}
	for i := range boxes {
		p := newProcess(t)
		boxes[i] = p
		conf := fmt.Sprintf("[cluster]\nname = \"box%d\"\nlisten = \"127.0.7.%d:%d\"\n", i, i+1, porttest.Port(t))
		if i > 0 {
			code, body, err := boxes[0].call(http.MethodPost, "/api/v1/cluster/tokens", strings.NewReader("{}"))
			var token doc.JoinToken
			if err != nil || code != http.StatusCreated || json.Unmarshal(body, &token) != nil {
				t.Fatalf("token: %d %s %v", code, body, err)
			}
			v, _ := view(boxes[0])
			conf += fmt.Sprintf("join = %q\ntoken = %q\n", v.Members[0].Peer, token.Token)
		}
		p.configure(conf)
		p.start()
		if i == 0 {
			p.ready()
		}
	}
	boxes[0].until("the log is to be copied to three members", func() bool {
		v, ok := view(boxes[0])
		return ok && v.Log.Want == 3 && strings.Contains(v.Advice, "box0 must not fail yet")
	})
	boxes[0].kill()
	var taken []doc.ID
	for i, p := range boxes[1:] {
		p.until("it takes a document", func() bool {
			r, ok := p.upload(fmt.Sprintf("K-%d.xml", i), invoiceXML(fmt.Sprintf("K-%d", i)))
			taken = append(taken, r.ID)
			return ok
		})
	}
	boxes[1].until("the first one may be removed", func() bool {
		code, _, err := boxes[1].call(http.MethodDelete, "/api/v1/cluster/nodes/box0?force=true", nil)
		return err == nil && code == http.StatusAccepted
	})
	for _, p := range boxes[1:] {
		p.until("all that was taken is read", func() bool {
			done := map[doc.ID]bool{}
			for _, s := range p.all() {
				done[s.ID] = s.State.Settled()
			}
			return !slices.ContainsFunc(taken, func(id doc.ID) bool { return id != "" && !done[id] })
		})
	}
	boxes[1].until("it shows the new log", func() bool {
		v, ok := view(boxes[1])
		return ok && v.Log.LastSeq > 1<<30
	})
}
