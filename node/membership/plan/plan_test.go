package plan_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/membership/plan"
)

func member(id string, state doc.NodeState) plan.Fact {
	f := plan.Fact{ID: id, Name: id, State: state, Up: true, Vote: plan.Voter, Broker: plan.Current, HoldsLog: true, Safe: 1}
	if state == doc.MemberJoining {
		f.Vote, f.Broker, f.HoldsLog = plan.NoVote, plan.NoBroker, false
	}
	return f
}

func three() plan.Facts {
	return plan.Facts{Self: "a", Replicas: 3, Settled: true, Members: []plan.Fact{
		member("a", doc.MemberActive), member("b", doc.MemberActive), member("c", doc.MemberActive),
	}}
}

func TestPlan(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name   string
		change func(f *plan.Facts)
		want   *plan.Action
		says   string // in the last step
	}{
		{name: "all is well", change: func(*plan.Facts) {}},
		{name: "one is down", change: func(f *plan.Facts) { f.Members[2].Up, f.Members[2].Broker = false, plan.Behind }},
		{name: "no majority", change: func(f *plan.Facts) {
			f.Members[1].Up, f.Members[2].Up = false, false
			f.Members[2].State = doc.MemberLeaving
		}, says: "majority"},
		{name: "a new one", change: func(f *plan.Facts) { f.Members = append(f.Members, member("d", doc.MemberJoining)) },
			want: &plan.Action{Kind: plan.AddStandby, Member: "d"}},
		{name: "a replica that was never assigned", change: func(f *plan.Facts) { f.Short, f.Settled = true, false },
			want: &plan.Action{Kind: plan.Refill}},
		{name: "a missing replica waits for its node", change: func(f *plan.Facts) {
			f.Short, f.Settled, f.Members[2].Broker = true, false, plan.Behind
		}, says: "catching up"},
		{name: "a new one whose broker catches up", change: func(f *plan.Facts) {
			d := member("d", doc.MemberJoining)
			d.Vote, d.Broker = plan.Standby, plan.Behind
			f.Members = append(f.Members, d)
		}, says: "is catching up"},
		{name: "a new one that went away does not hold up a removal", change: func(f *plan.Facts) {
			d := member("d", doc.MemberJoining)
			d.Up = false
			f.Members[2].State, f.Members[2].Up, f.Members[2].Broker = doc.MemberLeaving, false, plan.Behind
			f.Members = append(f.Members, d)
		}, want: &plan.Action{Kind: plan.Replicate, N: 1}},
		{name: "one leaves: first the copies", change: func(f *plan.Facts) {
			f.Members[2].State, f.Members[2].Safe = doc.MemberLeaving, 0.5
			f.Replicas = 1
		}, says: "copied"},
		{name: "the leader leaves: another one leads", change: func(f *plan.Facts) {
			f.Members[0].State, f.Members[0].Broker, f.Members[0].HoldsLog = doc.MemberLeaving, plan.NoBroker, false
			f.Replicas = 1
		}, want: &plan.Action{Kind: plan.HandOver, Member: "a"}},
		{name: "the last but one that answers stays", change: func(f *plan.Facts) {
			f.Members[2].Up = false
			f.Members[1].State = doc.MemberLeaving
			f.Replicas = 1
		}, says: "majority without it"},
		{name: "a removed one comes back", change: func(f *plan.Facts) { f.Members[2].State = doc.MemberRemoved },
			want: &plan.Action{Kind: plan.DropBroker, Member: "c"}},
		{name: "a bad replica", change: func(f *plan.Facts) { f.Members[2].Bad = true },
			want: &plan.Action{Kind: plan.Reset, Member: "c"}},
		{name: "a bad replica while another one is away", change: func(f *plan.Facts) {
			f.Members[2].Bad, f.Members[1].Broker = true, plan.Behind
		}, says: "is waiting to be replaced"},
		{name: "the only one with the log is away", change: func(f *plan.Facts) { f.Replicas, f.Unled, f.Members[2].Up = 0, time.Minute, false },
			says: "in about 2 minutes"},
		{name: "it stays away", change: func(f *plan.Facts) { f.Replicas, f.Unled, f.Members[2].Up = 0, 3*time.Minute, false },
			want: &plan.Action{Kind: plan.Renew}},
		{name: "it was removed", change: func(f *plan.Facts) {
			f.Replicas, f.Unled = 0, time.Minute
			f.Members[2].Up, f.Members[2].State = false, doc.MemberLeaving
		}, want: &plan.Action{Kind: plan.Renew}},
		{name: "the recreated state stream has one replica", change: func(f *plan.Facts) { f.StateReplicas = 1 },
			want: &plan.Action{Kind: plan.Replicate, N: 3}},
		{name: "only the notes are lost", change: func(f *plan.Facts) { f.Unnoted = time.Minute }, want: &plan.Action{Kind: plan.Renew}},
		{name: "only a reader's position is lost", change: func(f *plan.Facts) { f.Unread = time.Minute }, want: &plan.Action{Kind: plan.Renew}},
		{name: "a consumer of a short log is lost", change: func(f *plan.Facts) { f.Unread, f.ConsumerPatience = 10*time.Second, 10*time.Second },
			want: &plan.Action{Kind: plan.Renew}},
		{name: "a reader's position is being arranged", change: func(f *plan.Facts) { f.Unread = time.Second }},
		{name: "it is away and leaves, and the log was to stay with it alone", change: func(f *plan.Facts) {
			f.Replicas, f.Members[2].Up, f.Members[2].State, f.Members[2].Keeper = 1, false, doc.MemberLeaving, true
		}, want: &plan.Action{Kind: plan.Evacuate, Member: "c"}},
		{name: "a leaving node's replica has just become redundant", change: func(f *plan.Facts) {
			f.Members, f.Superseded = append(f.Members, member("d", doc.MemberLeaving)), time.Second
		}, want: &plan.Action{Kind: plan.Evacuate, Member: "d"}},
		{name: "the brokers do not release a redundant replica", change: func(f *plan.Facts) {
			f.Members, f.Superseded = append(f.Members, member("d", doc.MemberLeaving)), time.Minute
		}, want: &plan.Action{Kind: plan.DropBroker, Member: "d"}},
		{name: "a removed broker still reports its replica", change: func(f *plan.Facts) {
			f.Members = append(f.Members, member("d", doc.MemberLeaving))
			f.Members[3].Broker = plan.NoBroker
		}, want: &plan.Action{Kind: plan.DropVoter, Member: "d"}},
		{name: "it was removed, and the brokers have not noticed yet", change: func(f *plan.Facts) {
			f.Replicas = 0
			f.Members[2].Up, f.Members[2].State = false, doc.MemberLeaving
		}, says: "needs a leader first"},
		{name: "all are there and elect a leader", change: func(f *plan.Facts) { f.Replicas, f.Unled = 0, time.Minute }},
		{name: "it comes back while the log is made anew", change: func(f *plan.Facts) { f.Replicas, f.Unled, f.Members[2].Out = 0, time.Second, true },
			want: &plan.Action{Kind: plan.Renew}},
		{name: "the new log is there", change: func(f *plan.Facts) { f.Replicas, f.Members[2].Out = 1, true },
			want: &plan.Action{Kind: plan.Readmit, Member: "c"}},
		{name: "the broker does not answer", change: func(f *plan.Facts) { f.Replicas = 0 }},
	} {
		t.Run(c.name, func(t *testing.T) {
			f := three()
			c.change(&f)
			p := plan.Make(f)
			if diff := cmp.Diff(c.want, p.Next); diff != "" {
				t.Errorf("next action (-want +got):\n%s\nsteps: %v", diff, p.Steps)
			}
			var last string
			if len(p.Steps) > 0 {
				last = p.Steps[len(p.Steps)-1].Text
			}
			if c.says != "" && !strings.Contains(last, c.says) {
				t.Errorf("the last step says %q, not %q", last, c.says)
			}
		})
	}
}

// world is a cluster as the actions change it, with steps of its own in between.
type world struct {
	t     *testing.T
	rng   *rand.Rand
	facts plan.Facts
}

// do takes an action and checks that it was allowed to be taken.
func (w *world) do(a plan.Action) {
	at := func() *plan.Fact {
		for i := range w.facts.Members {
			if w.facts.Members[i].ID == a.Member {
				return &w.facts.Members[i]
			}
		}
		w.t.Fatalf("%v: no such member", a)
		return nil
	}
	switch a.Kind {
	case plan.AddStandby:
		at().Vote = plan.Standby
	case plan.AddVoter:
		if at().Broker != plan.Current {
			w.t.Fatalf("%v: a vote before its broker is current", a)
		}
		at().Vote = plan.Voter
	case plan.Activate:
		at().State = doc.MemberActive
	case plan.Replicate:
		w.facts.Replicas, w.facts.Settled = a.N, false
		w.place()
	case plan.Evacuate:
		at().HoldsLog = false
	case plan.DropBroker:
		if m := at(); m.State == doc.MemberLeaving && m.Safe < 1 {
			w.t.Fatalf("%v: what it keeps is nowhere else", a)
		}
		at().Broker, at().HoldsLog = plan.NoBroker, false
		w.place()
	case plan.HandOver:
		for _, m := range w.facts.Members {
			if m.ID != w.facts.Self && m.Up && m.Vote == plan.Voter {
				w.facts.Self = m.ID
				return
			}
		}
		w.t.Fatalf("%v: nobody to hand over to", a)
	case plan.DropVoter:
		at().Vote = plan.NoVote
	case plan.Forget:
		at().State = doc.MemberRemoved
	default:
		w.t.Fatalf("unexpected action %v", a)
	}
	w.check(a)
}

// place gives the log to as many members as it has copies.
func (w *world) place() {
	n := 0
	for i := range w.facts.Members {
		m := &w.facts.Members[i]
		m.HoldsLog = m.Broker != plan.NoBroker && n < w.facts.Replicas
		if m.HoldsLog {
			n++
		}
	}
}

// check holds after every action: a majority of the votes answers.
func (w *world) check(a plan.Action) {
	voters, up := 0, 0
	for _, m := range w.facts.Members {
		if m.Vote == plan.Voter {
			voters++
			if m.Up {
				up++
			}
		}
	}
	if up*2 <= voters {
		w.t.Fatalf("%v left %d of %d votes", a, up, voters)
	}
}

// move lets the world go on by itself: brokers catch up, copies are made.
func (w *world) move() {
	for i := range w.facts.Members {
		m := &w.facts.Members[i]
		if m.Up && m.Vote != plan.NoVote && m.State == doc.MemberJoining {
			m.Broker = min(plan.Current, m.Broker+1)
		}
		if m.State == doc.MemberLeaving {
			m.Safe = min(1, m.Safe+0.5)
		}
	}
	w.facts.Settled = w.rng.IntN(3) > 0
}

// Whatever is asked for, in whatever order, with a leader that forgets everything
// after each action: the cluster comes to its goal and never loses its majority.
func TestEveryChangeComesToItsGoal(t *testing.T) {
	t.Parallel()
	for seed := range uint64(500) {
		w := &world{t: t, rng: testenv.Rand(t, seed, 1), facts: plan.Facts{Self: "m0", Replicas: 1, Settled: true, Members: []plan.Fact{member("m0", doc.MemberActive)}}}
		next := 1
		for range 6 {
			switch w.rng.IntN(3) {
			case 0, 1:
				m := member(fmt.Sprintf("m%d", next), doc.MemberJoining)
				m.Safe = 0
				w.facts.Members = append(w.facts.Members, m)
				next++
			case 2:
				w.askToLeave()
			}
			w.settle(seed)
		}
	}
}

// askToLeave has an active member leave when two others stay.
func (w *world) askToLeave() {
	var active []int
	for i, m := range w.facts.Members {
		if m.State == doc.MemberActive {
			active = append(active, i)
		}
	}
	if len(active) < 3 {
		return
	}
	m := &w.facts.Members[active[w.rng.IntN(len(active))]]
	m.State, m.Safe = doc.MemberLeaving, 0
	m.Up = len(active) < 4 || m.ID == w.facts.Self || w.rng.IntN(2) == 0
	if !m.Up {
		m.Broker = plan.Behind
	}
}

func (w *world) settle(seed uint64) {
	for range 100 {
		p := plan.Make(w.facts)
		if p.Next != nil {
			w.do(*p.Next)
		} else if w.done() {
			return
		}
		w.move()
	}
	w.t.Fatalf("seed %d: no end: %+v, plan %+v", seed, w.facts, plan.Make(w.facts))
}

// done says whether everybody is where they should be.
func (w *world) done() bool {
	stay := 0
	for _, m := range w.facts.Members {
		switch m.State {
		case doc.MemberActive:
			stay++
		case doc.MemberRemoved:
			if m.Vote != plan.NoVote || m.Broker != plan.NoBroker {
				return false
			}
		default:
			return false
		}
	}
	return w.facts.Replicas == plan.WantReplicas(stay)
}
