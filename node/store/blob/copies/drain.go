package copies

import (
	"context"
	"slices"
)

// Drain is how far a member's copies are safe without it.
type Drain struct {
	Safe bool
	Done float64 // 0..1 of what is being compared, at the slowest member; -1: not known
	Due  int     // objects known to lack copies
	Why  string  // what is missing; empty when safe
}

// Drained says whether everything that member id has is on enough of the members
// that stay: to be asked before it is removed. A member that answers says it of
// itself; for a dead one all others have to be through, and then only what was on
// it alone is lost, which Why says.
func (c *Copies) Drained(ctx context.Context, id string) (Drain, error) {
	v := c.now.Load()
	if slices.Contains(v.goal, id) {
		return Drain{Done: -1, Why: "it is not leaving and is still assigned replicas"}, nil
	}
	if id == v.self {
		return drainOf(c.Status(), v, v.name(id)), nil
	}
	p := c.peer(id)
	if p == nil {
		return Drain{Done: -1, Why: "it is not a node of this cluster"}, nil
	}
	if st, err := p.status(ctx); err == nil {
		return drainOf(st, v, v.name(id)), nil
	}
	out := Drain{Safe: true, Done: 1}
	for _, other := range v.goal {
		st, err := c.Status(), error(nil)
		if other != v.self {
			q := c.peer(other)
			if q == nil {
				return Drain{Done: -1, Why: "the cluster membership is changing"}, nil
			}
			if st, err = q.status(ctx); err != nil {
				return Drain{Done: -1, Why: "node " + v.name(other) + " is unreachable"}, ctx.Err()
			}
		}
		d := drainOf(st, v, v.name(other))
		out.Due += d.Due
		out.Done = min(out.Done, d.Done)
		if !d.Safe && out.Safe {
			out.Safe, out.Why = false, d.Why
		}
	}
	if out.Safe && !c.placed(id) {
		out.Safe, out.Why = false, "it is unreachable and may hold the only copy of some objects: bring it back online, or remove it and lose them"
	}
	return out, ctx.Err()
}

func drainOf(st Status, v *view, name string) Drain {
	d := Drain{Safe: st.Settled && st.Set == v.set, Done: 1, Due: st.Due}
	if d.Safe {
		return d
	}
	d.Why = "node " + name + " is still comparing and sending replicas"
	if d.Done = 0; st.Of > 0 {
		d.Done = min(1, float64(st.Walked)/float64(st.Of))
	}
	return d
}
