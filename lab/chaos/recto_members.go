//go:build linux

package chaos

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// Join starts the new node m, joins it to the cluster and waits until it is active and replication is complete.
// The first node founds the cluster instead. Join implements System.
func (r *Recto) Join(ctx context.Context, c *Cluster, m *Member) error {
	others := r.withClients(c.Others(m))
	if len(others) == 0 {
		if err := r.startJoiningNode(ctx, c, m, "", ""); err != nil {
			return err
		}
		return r.makeKey(ctx, c, m)
	}
	token, err := r.fetchJoinToken(ctx, others)
	if err == nil {
		err = r.remember(c, m)
	}
	if err != nil {
		return err
	}
	for _, o := range others { // if a node is down, an administrator tries another
		if err = r.startJoiningNode(ctx, c, m, o.Peer, token); err == nil || m.Gone() {
			break
		}
	}
	if err != nil {
		return err
	}
	err = r.await(ctx, c.Members, "the new node is active and everything is replicated", func(v doc.ClusterView) bool {
		in := false
		for _, x := range v.Members {
			switch {
			case x.State == doc.MemberRemoved:
			case x.State != doc.MemberActive || !x.Up || !x.Ready || x.Behind != "":
				return false
			case x.Name == m.Name:
				in = true
			}
		}
		return m.Gone() || in && len(v.Steps) == 0 && v.Log.Replicas == v.Log.Want && v.Log.Works
	})
	if m.Gone() {
		return errGone
	}
	return err
}

// startJoiningNode configures and starts a new node that joins the node at the address join, and waits until it is
// ready.
func (r *Recto) startJoiningNode(ctx context.Context, c *Cluster, m *Member, join, token string) error {
	if err := errors.Join(r.configure(c, m, join, token), setClock(m, 0)); err != nil {
		return err
	}
	if err := m.Start(r.Command(c, m)); err != nil {
		return err
	}
	return c.awaitReady(ctx, m)
}

// withClients removes from all the nodes that have no API client, and returns the rest.
func (r *Recto) withClients(all []*Member) []*Member {
	return slices.DeleteFunc(all, func(m *Member) bool { return r.client(m) == nil })
}

// fetchJoinToken requests a join token from each node in turn until one responds or ctx ends.
func (r *Recto) fetchJoinToken(ctx context.Context, members []*Member) (string, error) {
	var last error
	for ctx.Err() == nil {
		for _, m := range members {
			t, err := r.client(m).JoinToken(ctx, 10*time.Minute)
			if err == nil {
				return t.Token, nil
			}
			last = err
		}
		pause(ctx, 200*time.Millisecond)
	}
	return "", fmt.Errorf("make join token: %w", last)
}

// Leave removes node m from the cluster through any other node and waits until it has left. With dead set, the
// removal is forced. It implements Membership.
func (r *Recto) Leave(ctx context.Context, c *Cluster, m *Member, dead bool) error {
	var err error
	for {
		for _, other := range r.withClients(c.Others(m)) {
			reqCtx, cancel := context.WithTimeout(ctx, 2*askTimeout)
			err = r.client(other).Remove(reqCtx, m.Name, dead)
			cancel()
			if err == nil || doc.CodeOf(err) == doc.NotFound {
				return r.await(ctx, func() []*Member { return c.Others(m) }, m.Name+" has left", func(v doc.ClusterView) bool {
					for _, x := range v.Members {
						if x.Name == m.Name && x.State != doc.MemberRemoved {
							return false
						}
					}
					return len(v.Steps) == 0 && v.Log.Works
				})
			}
		}
		if !pause(ctx, 500*time.Millisecond) {
			return fmt.Errorf("remove %s: %w", m.Name, err)
		}
	}
}

// Leaving returns the nodes that the rest of the cluster reports as leaving or removed. It implements Membership.
func (r *Recto) Leaving(ctx context.Context, c *Cluster) []*Member {
	var out []*Member
	for _, m := range c.Members() {
		v, err := r.viewOf(ctx, c.Others(m))
		if err != nil {
			continue // Heal reports unresponsive nodes
		}
		for _, x := range v.Members {
			if x.Name == m.Name && (x.State == doc.MemberLeaving || x.State == doc.MemberRemoved) {
				out = append(out, m)
			}
		}
	}
	return out
}

// Drain makes node m stop accepting work or, if on is false, accept it again. It retries through all nodes until
// ctx ends. It implements Membership.
func (r *Recto) Drain(ctx context.Context, c *Cluster, m *Member, on bool) error {
	var err error
	for ctx.Err() == nil {
		for _, other := range r.withClients(c.Members()) {
			reqCtx, cancel := context.WithTimeout(ctx, askTimeout)
			err = r.client(other).Drain(reqCtx, m.Name, on)
			cancel()
			if err == nil {
				return nil
			}
		}
		pause(ctx, 500*time.Millisecond)
	}
	return fmt.Errorf("drain %s: %w", m.Name, err)
}

// LogCopies returns the desired number of replicas of the document log, or 0 if the cluster is unreachable. It
// implements Membership.
func (r *Recto) LogCopies(ctx context.Context, c *Cluster) int {
	v, err := r.View(ctx, c)
	if err != nil {
		return 0
	}
	return v.Log.Want
}

// Without reports whether the nodes other than m have a quorum, and whether they are working: one of them has
// processed a document received after since. It implements Membership.
func (r *Recto) Without(ctx context.Context, c *Cluster, m *Member, since time.Time) (hasQuorum, working bool) {
	others := func() []*Member { return r.withClients(c.Others(m)) }
	v, err := r.viewOf(ctx, others())
	if err != nil {
		return false, false
	}
	active, remaining := 0, 0
	for _, x := range v.Members {
		if x.State != doc.MemberActive && x.State != doc.MemberDraining {
			continue
		}
		if active++; x.Name != m.Name {
			remaining++
		}
	}
	for _, other := range others() {
		reqCtx, cancel := context.WithTimeout(ctx, askTimeout)
		l, err := r.client(other).List(reqCtx, doc.Query{Limit: pageSize})
		cancel()
		if err == nil && slices.ContainsFunc(l.Documents, func(d doc.Summary) bool { return d.State.Settled() && d.ReceivedAt.After(since) }) {
			working = true
		}
	}
	return remaining*2 > active, working
}
