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

// Join implements System.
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
	err = r.await(ctx, c.Members, "the new member is active and everything is copied", func(v doc.ClusterView) bool {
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

// Leave implements Membership.
func (r *Recto) Leave(ctx context.Context, c *Cluster, m *Member, dead bool) error {
	var err error
	for {
		for _, other := range r.withClients(c.Others(m)) {
			ask, cancel := context.WithTimeout(ctx, 2*askTimeout)
			err = r.client(other).Remove(ask, m.Name, dead)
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

// Leaving implements Membership.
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

// Drain implements Membership.
func (r *Recto) Drain(ctx context.Context, c *Cluster, m *Member, on bool) error {
	var err error
	for ctx.Err() == nil {
		for _, other := range r.withClients(c.Members()) {
			ask, cancel := context.WithTimeout(ctx, askTimeout)
			err = r.client(other).Drain(ask, m.Name, on)
			cancel()
			if err == nil {
				return nil
			}
		}
		pause(ctx, 500*time.Millisecond)
	}
	return fmt.Errorf("drain %s: %w", m.Name, err)
}

// LogCopies implements Membership.
func (r *Recto) LogCopies(ctx context.Context, c *Cluster) int {
	v, err := r.View(ctx, c)
	if err != nil {
		return 0
	}
	return v.Log.Want
}

// Without implements Membership. The other nodes count as working once one of them has processed a document
// received after since.
func (r *Recto) Without(ctx context.Context, c *Cluster, m *Member, since time.Time) (enough, work bool) {
	others := func() []*Member { return r.withClients(c.Others(m)) }
	v, err := r.viewOf(ctx, others())
	if err != nil {
		return false, false
	}
	stay, left := 0, 0
	for _, x := range v.Members {
		if x.State != doc.MemberActive && x.State != doc.MemberDraining {
			continue
		}
		if stay++; x.Name != m.Name {
			left++
		}
	}
	for _, other := range others() {
		ask, cancel := context.WithTimeout(ctx, askTimeout)
		l, err := r.client(other).List(ask, doc.Query{Limit: pageSize})
		cancel()
		if err == nil && slices.ContainsFunc(l.Documents, func(d doc.Summary) bool { return d.State.Settled() && d.ReceivedAt.After(since) }) {
			work = true
		}
	}
	return left*2 > stay, work
}
