package membership

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/cluster"
	"github.com/recto-edge/recto/embedded/broker"
	"github.com/recto-edge/recto/node/store/queue"
)

// StartBroker starts the embedded broker and returns a function that stops it. If damaged files prevent the start,
// they are moved aside and the broker starts empty; the log is then restored from the archive.
func (m *Members) StartBroker(ctx context.Context) (stop func() error, err error) {
	dir := filepath.Join(m.cfg.Dir, "broker")
	cfg, err := m.brokerConfig(dir)
	if err != nil {
		return nil, err
	}
	b, err := broker.Open(ctx, cfg)
	if err != nil && ctx.Err() == nil && !errors.Is(err, broker.ErrRoute) {
		damagedDir := dir + ".damaged-" + time.Now().UTC().Format("20060102T150405")
		m.log.Error("broker cannot start with its files; moving them aside", "error", err, "aside", damagedDir)
		if err := os.Rename(dir, damagedDir); err != nil {
			return nil, fmt.Errorf("move damaged broker files aside: %w", err)
		}
		b, err = broker.Open(ctx, cfg)
	}
	if err != nil {
		return nil, err
	}
	admin, err := queue.OpenAdmin(b, m.cfg.Logger.With("component", "brokers"))
	if err != nil {
		return nil, errors.Join(err, b.Close())
	}
	m.mu.Lock()
	m.broker, m.routed = b, cfg.Peers
	m.mu.Unlock()
	m.admin.Store(admin)
	return func() error { return errors.Join(admin.Close(), b.Close()) }, nil
}

// brokerConfig returns the configuration of this node's broker. The broker of a joining node waits to be admitted
// and must never bootstrap its own cluster.
func (m *Members) brokerConfig(dir string) (broker.Config, error) {
	routeTLS, err := m.control.RouteTLS()
	if err != nil {
		return broker.Config{}, err
	}
	cfg := broker.Config{
		Dir: dir, ServerName: m.cfg.Node, ClusterName: m.ClusterID(),
		Route: m.route, RouteTLS: routeTLS, Admit: m.admitBroker, Peers: m.brokerPeers(),
		Logger: m.cfg.Logger.With("component", "broker"),
	}
	if !m.IsSingleNode() {
		cfg.Seed = m.brokerNames()
	}
	return cfg, nil
}

// currentBroker returns this node's broker, or nil if it has not started yet.
func (m *Members) currentBroker() *broker.Broker {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.broker
}

// OpenLog opens the document log on this node's broker.
func (m *Members) OpenLog(ctx context.Context, cfg queue.Config) (*queue.Queue, error) {
	b := m.currentBroker()
	storage, err := b.Storage()
	if err != nil {
		return nil, err
	}
	cfg.Broker, cfg.Name, cfg.MaxBytes = b, m.cfg.Node, int64(storage.Max)
	cfg.First, cfg.Full, cfg.DisplayName = m.isFirstLog, m.DiskLow, m.cfg.Address.DisplayName()
	return queue.Open(ctx, cfg)
}

// DiskLow reports whether free space on the log's disk is down to the reserve, so that nothing more can be
// appended.
func (m *Members) DiskLow() bool {
	s, err := m.currentBroker().Storage()
	return err == nil && s.Low()
}

// brokerNames returns the broker names of all nodes, this node's first.
func (m *Members) brokerNames() []string {
	names := []string{m.cfg.Node}
	for _, o := range m.otherNodes() {
		names = append(names, o.ID)
	}
	return names
}

// brokerPeers returns the brokers that this node's broker connects to, sorted by name.
func (m *Members) brokerPeers() []broker.Peer {
	var out []broker.Peer
	for _, o := range m.otherNodes() {
		if o.Broker == cluster.BrokerMeets {
			out = append(out, broker.Peer{Name: o.ID, Route: brokerRouteAddr(o)})
		}
	}
	slices.SortFunc(out, func(a, b broker.Peer) int { return strings.Compare(a.Name, b.Name) })
	return out
}

// brokerRouteAddr returns the address at which other nodes reach the message broker of node o. The host is taken
// from the node's address for cluster traffic, because the broker itself may listen on all interfaces.
func brokerRouteAddr(o cluster.Member) string {
	host, _, err := net.SplitHostPort(o.Peer)
	if err != nil {
		return o.Route
	}
	_, port, err := net.SplitHostPort(o.Route)
	if err != nil {
		return o.Route
	}
	return net.JoinHostPort(host, port)
}

// admitBroker reports whether the peer of a TLS connection may open a route to this node's broker.
func (m *Members) admitBroker(s tls.ConnectionState) bool {
	id, ok := m.control.Admit(s)
	return ok && !m.isBrokerExcluded(id) && !m.isBrokerExcluded(m.cfg.Node)
}

// propagateMembership passes the current list of cluster nodes to the components that need it. File replication
// uses it to place copies, and the message broker uses it to connect to the other brokers.
func (m *Members) propagateMembership() {
	m.appliance.Copies.SetMembers(m.ReplicaNodes())
	m.mu.Lock()
	defer m.mu.Unlock()
	peers := m.brokerPeers()
	if m.broker == nil || slices.Equal(peers, m.routed) {
		return
	}
	if err := m.broker.SetPeers(peers); err != nil {
		m.log.Warn("cannot update broker peers; retrying", "error", err)
		return
	}
	m.routed = peers
}
