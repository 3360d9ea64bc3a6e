package membership

import (
	"context"
	"net"
	"time"

	"github.com/recto-edge/recto/cluster"
	"github.com/recto-edge/recto/node/doc"
)

// Token creates a single-use token with which a new node can join the cluster. The token is valid for ttl. by
// names the requesting user, for the log.
func (m *Members) Token(ctx context.Context, ttl time.Duration, by string) (doc.JoinToken, error) {
	self, _ := m.control.Member(m.cfg.Node)
	host, _, err := net.SplitHostPort(self.Peer)
	if err == nil && isLoopback(host) && m.cfg.Address.Peer == "" {
		return doc.JoinToken{}, doc.Errorf(doc.Conflict, "other machines cannot reach this node: it listens on %s only. Start it with --listen and the address of this machine, for example recto up --listen 192.0.2.10:8420, and try again", host)
	}
	token, until, err := m.control.Token(ctx, ttl)
	if err != nil {
		return doc.JoinToken{}, WrapControlError("create join token", err)
	}
	m.log.Info("join token created", "by", by, "until", until)
	t := doc.JoinToken{Token: token, Expires: until, Command: joinCommand(m.cfg.Address, self.Peer, token)}
	if isLoopback(host) {
		t.Note = "Only a node on the same machine can join, because this node listens for other nodes on " + host + ". To let other machines join, start it with --listen :8420 and --peer-listen :8421."
	}
	return t, nil
}

// Drain makes the node id finish its current work and accept no more. If on is false, the node accepts work again.
// by names the requesting user, for the log.
func (m *Members) Drain(ctx context.Context, id string, on bool, by string) error {
	from, to := doc.MemberActive, doc.MemberDraining
	if !on {
		from, to = to, from
	}
	err := m.control.Update(ctx, id, func(o *cluster.Member) error {
		switch doc.NodeState(o.State) {
		case to, from:
			o.State = cluster.MemberState(to)
			return nil
		}
		return doc.Errorf(doc.Conflict, "%s is %s", o.Name, o.State)
	})
	if err != nil {
		return WrapControlError("change "+id, err)
	}
	m.log.Info("node drain state changed", "member", id, "drain", on, "by", by)
	return nil
}

// Leave starts the permanent removal of the node id. With force, data that only that node holds is abandoned. by
// names the requesting user, for the log.
func (m *Members) Leave(ctx context.Context, id string, force bool, by string) error {
	if err := m.checkRemovable(id, force); err != nil {
		return err
	}
	err := m.control.Update(ctx, id, func(o *cluster.Member) error {
		if o.State != cluster.Removed {
			o.State = cluster.Leaving
			o.GivenUp = o.GivenUp || force
		}
		return nil
	})
	if err != nil {
		return WrapControlError("remove "+id, err)
	}
	m.log.Info("node leaving", "member", id, "by", by)
	return nil
}

// checkRemovable returns an error if the node id cannot be removed from the cluster. The node must exist and must
// not be the only one. A majority of the other nodes must be reachable. force, which abandons data that only this
// node holds, is allowed only if the node is unreachable.
func (m *Members) checkRemovable(id string, force bool) error {
	target, ok := m.control.Member(id)
	if !ok {
		return doc.Errorf(doc.NotFound, "there is no node %s", id)
	}
	remaining, up := 0, 0
	for _, o := range m.control.Members() {
		state := doc.NodeState(o.State)
		if o.ID == id || (state != doc.MemberActive && state != doc.MemberDraining) {
			continue
		}
		remaining++
		if m.isUp(o.ID) {
			up++
		}
	}
	switch {
	case remaining == 0:
		return doc.Errorf(doc.Conflict, "%s is the only node: stop it instead, or add another node first", target.Name)
	case up*2 <= remaining:
		return doc.Errorf(doc.Conflict, "only %d of the %d other nodes are reachable: start them first; if they are permanently lost, see recto nodes recover", up, remaining)
	case m.isUp(id) && force:
		return doc.Errorf(doc.Conflict, "%s is reachable: remove it without --force, so that data that only it holds is copied first", target.Name)
	}
	return nil
}

// Finalise completes an upgrade by irreversibly raising the cluster's feature level. by names the requesting user,
// for the log.
func (m *Members) Finalise(ctx context.Context, by string) error {
	if err := m.control.RaiseLevel(ctx); err != nil {
		return WrapControlError("finalise the upgrade", err)
	}
	m.log.Info("upgrade finalised", "level", m.control.Level(), "by", by)
	return nil
}
