//go:build linux

package chaos

import (
	"math/rand/v2"
	"time"
)

// changeWeights are the relative frequencies of the membership changes. Growing is the most frequent: every
// cluster does it once, with no redundancy to fall back on.
var changeWeights = []choice{{Grow, 12}, {Remove, 3}, {Replace, 2}, {Exchange, 2}, {Drain, 1}}

// deathWeights are the relative frequencies of the ways to lose a node during a membership change.
var deathWeights = []choice{{Kill, 8}, {Power, 4}, {Stop, 3}, {Isolate, 2}, {Blackout, 3}}

// NewMembershipPlan returns the plan for seed that changes the membership, usually from one node to three, and
// takes one or two nodes down during the change.
func NewMembershipPlan(seed uint64) Plan {
	r := rand.New(rand.NewPCG(seed, 0x6368_616e_6765))
	change := Fault{Kind: pick(r, changeWeights), At: randomMillis(r, 300, 3000), For: 20 * time.Second, Victim: r.IntN(3)}
	p := Plan{Seed: seed, Start: 3, Rate: 1 + 1.5*r.Float64(), Least: 3 * time.Second, Again: 0.1, Erase: erasedShare}
	if change.Kind == Grow {
		p.Start, change.Gap = 1, randomMillis(r, 0, 4000)
	}
	first := randomNodeLoss(r, change.Kind)
	if first.Until == Never && change.Kind != Grow && first.Victim == change.Victim {
		first.Until = OthersWork // the change itself removes or restores it
	}
	p.Faults = []Fault{change, first}
	if r.IntN(4) == 0 { // a second, brief outage
		second := randomNodeLoss(r, change.Kind)
		second.Until = ""
		p.Faults = append(p.Faults, second)
	}
	return p
}

// randomNodeLoss returns a random fault that takes a node down during a membership change. It favours the first
// node, which alone has all data when a cluster grows, and the stage in which replicas are copied.
func randomNodeLoss(r *rand.Rand, change FaultKind) Fault {
	f := Fault{Kind: pick(r, deathWeights), During: Asked, At: randomMillis(r, 0, 12000), For: randomMillis(r, 500, 12000)}
	if r.IntN(5) < 2 {
		f.Victim = r.IntN(3)
	}
	if (change == Grow || change == Remove) && r.IntN(10) < 7 {
		early := r.Float64()
		f.During, f.At = Copying, time.Duration(early*early*float64(5*time.Second))
	}
	switch r.IntN(10) {
	case 0, 1, 2, 3:
		f.Until = OthersWork
	case 4, 5:
		if f.Kind == Kill || f.Kind == Power {
			f.Until = Never
		}
	}
	return f
}

// randomMillis returns a random duration of at least from and less than to milliseconds.
func randomMillis(r *rand.Rand, from, to int) time.Duration {
	return time.Duration(from+r.IntN(to-from)) * time.Millisecond
}
