package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/doc"
)

// members is a cluster in a test: each look at it gives the next view, the last
// one for ever.
type members struct {
	*httptest.Server
	mu    sync.Mutex
	views []doc.ClusterView
	asked []string
}

func startMembers(t *testing.T, views ...doc.ClusterView) *members {
	t.Helper()
	m := &members{views: views}
	m.Server = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		m.mu.Lock()
		defer m.mu.Unlock()
		if r.Method != http.MethodGet {
			m.asked = append(m.asked, r.Method+" "+strings.TrimPrefix(r.URL.RequestURI(), "/api/v1/cluster"))
		}
		switch {
		case strings.HasSuffix(r.URL.Path, "/tokens"):
			_ = json.NewEncoder(w).Encode(doc.JoinToken{Token: "rct1.a.b", Expires: time.Now().Add(time.Hour), Command: "recto up --join cellar:8421 --token rct1.a.b", Note: "Only from next door."})
		case r.Method != http.MethodGet:
			w.WriteHeader(http.StatusNoContent)
		default:
			_ = json.NewEncoder(w).Encode(m.views[0])
			if len(m.views) > 1 {
				m.views = m.views[1:]
			}
		}
	}))
	t.Cleanup(m.Close)
	return m
}

// recto runs a command and gives its exit code and what it printed.
func (m *members) recto(args ...string) (code int, out, errOut string) {
	var o, e bytes.Buffer
	code = run(cli.Session{In: strings.NewReader(""), Out: &o, Err: &e}, append(args, "--url", "http://127.0.0.1:1,"+m.URL, "--key", "rk_x"))
	return code, o.String(), e.String()
}

func three(steps ...doc.ClusterStep) doc.ClusterView {
	return doc.ClusterView{
		ID: "c1", Self: "n1", Leader: "n1", Level: 1, LevelUp: 2, Steps: steps, Goal: "Three copies.", Advice: "Any one may fail.",
		Members: []doc.Node{
			{ID: "n1", Name: "cellar", State: doc.MemberActive, Role: "leader", Up: true, Ready: true, Version: "0.4.0", Workers: 4, Busy: 1, DiskUsed: 25e9, DiskFree: 75e9, LogCopy: true, LogSeq: 9, Peer: "10.0.0.5:8421", ClockSkew: -2},
			{ID: "n2", Name: "attic", State: doc.MemberActive, Role: "voter", SeenAt: time.Now(), LogBehind: 7, Missing: []string{"models"}},
			{ID: "n3", Name: "attic", State: doc.MemberRemoved},
		},
		Log: doc.LogView{Replicas: 2, Want: 3, Works: true}, Copies: doc.CopiesView{Kind: "files", Want: 3, Due: 12},
		Alarms: []doc.Alarm{{Severity: "critical", Code: "member_down", Member: "n2", Text: "switch it on, or remove it"}},
	}
}

func TestNodesShowsAllThatMatters(t *testing.T) {
	t.Parallel()
	code, out, errOut := startMembers(t, three(doc.ClusterStep{Text: "Letting shed in", Done: 0.5})).recto("nodes")
	if code != cli.ExitOK || errOut != "" {
		t.Fatalf("%d: %s", code, errOut)
	}
	for _, want := range []string{"cellar *", "25% of 100 GB", "1/4", "whole", "7 behind", "down since", "10.0.0.5:8421", "critical attic: switch it on", "attic is not ready: models", "clock is off by -2.0 s", "log: 1 of 3 copies", "3 copies of each required, 12 waiting", "1 node removed", "recto nodes upgrade finalise", "Any one may fail.", "Letting shed in (50 %)"} {
		if !strings.Contains(out, want) {
			t.Errorf("it does not say %q:\n%s", want, out)
		}
	}
}

func TestWaiting(t *testing.T) {
	t.Parallel()
	copying, stuck := doc.ClusterStep{Text: "Copying", Done: 0.1}, doc.ClusterStep{Text: "Copying", Done: -1, Error: "no room on attic"}
	settled := three()
	settled.Members = settled.Members[:1]
	settled.Log, settled.Copies = doc.LogView{Replicas: 3, Want: 3, Works: true}, doc.CopiesView{Kind: "files", Want: 3}
	unknown := settled
	unknown.Copies.Due = 1 // as long as nothing is known
	settled.Copies.Whole = true
	m := startMembers(t, three(copying), three(stuck), three(), unknown, settled)
	code, out, errOut := m.recto("nodes", "--wait", "--json")
	if code != cli.ExitOK || !strings.Contains(out, `"steps":null`) || !strings.Contains(out, `"whole":true`) {
		t.Errorf("nodes --wait: %d %s %s", code, out, errOut)
	}
	for _, want := range []string{"no room on attic", "attic is unreachable", "files are being compared"} {
		if !strings.Contains(errOut, want) {
			t.Errorf("nodes --wait does not say %q: %s", want, errOut)
		}
	}
	both := settled
	both.Members = append(both.Members[:1:1], doc.Node{ID: "n4", Name: "shed", State: doc.MemberActive, Up: true, Ready: true})
	m = startMembers(t, settled, both)
	if code, out, errOut := m.recto("nodes", "--wait", "--min-nodes", "2"); code != cli.ExitOK || !strings.Contains(out, "shed") || !strings.Contains(errOut, "1 node so far") {
		t.Errorf("nodes --wait --min-nodes 2: %d %s %s", code, out, errOut)
	}
	gone := three()
	gone.Members[1].State = doc.MemberRemoved
	healthy := gone // the health checks notice the removal a little later
	healthy.Alarms = nil
	m = startMembers(t, three(), three(copying), gone, healthy)
	if code, out, errOut := m.recto("nodes", "rm", "Attic", "--wait", "--force"); code != cli.ExitOK || !strings.Contains(out, "has left") || !strings.Contains(errOut, "Copying") {
		t.Errorf("remove --wait: %d %s %s", code, out, errOut)
	}
	if want := "DELETE /nodes/n2?force=true"; fmt.Sprint(m.asked) != "["+want+"]" {
		t.Errorf("asked %q, want %q", m.asked, want)
	}
}

func TestTokenDrainUpgrade(t *testing.T) {
	t.Parallel()
	m := startMembers(t, three())
	if code, out, told := m.recto("nodes", "token", "create", "--ttl", "30m"); code != cli.ExitOK || out != "recto up --join cellar:8421 --token rct1.a.b\n" || !strings.Contains(told, "next door") {
		t.Errorf("token: %d %q %q", code, out, told)
	}
	for _, args := range [][]string{{"nodes", "drain", "attic"}, {"nodes", "drain", "--undo", "attic"}, {"nodes", "upgrade", "finalise"}, {"nodes", "rm", "attic"}} {
		if code, out, errOut := m.recto(args...); code != cli.ExitOK || out == "" {
			t.Errorf("%q: %d %s", args, code, errOut)
		}
	}
	want := "[POST /tokens POST /nodes/attic/drain POST /nodes/attic/drain POST /finalise DELETE /nodes/n2]"
	if got := fmt.Sprint(m.asked); got != want {
		t.Errorf("asked %s, want %s", got, want)
	}
	done := three()
	done.LevelUp = done.Level
	m = startMembers(t, done)
	if code, out, _ := m.recto("nodes", "upgrade", "finalise"); code != cli.ExitOK || !strings.Contains(out, "No upgrade is pending") || len(m.asked) > 0 {
		t.Errorf("nothing to finalise: %d %s %v", code, out, m.asked)
	}
	for _, args := range [][]string{{"nodes", "token"}, {"nodes", "token", "list"}, {"nodes", "upgrade", "undo"}, {"nodes", "drain"}, {"nodes", "rm", "a", "b"}} {
		if code, _, _ := m.recto(args...); code != cli.ExitUsage {
			t.Errorf("%q: %d", args, code)
		}
	}
}
