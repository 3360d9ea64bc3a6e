// Package members owns this machine's place among the members of its cluster: the
// control plane that they share, what it knows of the others and they of it, its
// broker among theirs, and, while it leads, bringing all of them to their goal. It
// guarantees that a member that joins never begins a cluster of its own, that
// nobody is taken out before what only it has is elsewhere, and that work which one
// member does for all is refused once another one leads. What is to be done next is
// decided by package plan; documents are none of its business.
package members

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/recto-edge/recto/cluster"
	"github.com/recto-edge/recto/embedded/broker"
	"github.com/recto-edge/recto/node/background"
	"github.com/recto-edge/recto/node/blob/copies"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/members/plan"
	"github.com/recto-edge/recto/node/queue"
)

// Config says who this member is and how it is reached.
type Config struct {
	Dir     string // data folder of the node
	Node    string // ID of this member
	Cluster string // ID of its cluster, as far as the data folder knows it
	Version string
	Address Address
	Join    string // comma-separated addresses (host:port) of the nodes to join at the first start
	Token   string // that lets this machine in
	Workers int    // documents that it reads at the same time

	// HolderPatience is for how long the members that have the document log may be away
	// before a new one is made; 0: three minutes.
	HolderPatience time.Duration

	// End ends this process, because only a new one can go on.
	End func(why error)
	// Removed is told that the cluster keeps this member out.
	Removed func(why error)
	// Changed is told that where this member stands may have changed.
	Changed func()
	Logger  *slog.Logger
}

// Log is the document log, as far as its copies are concerned.
type Log interface {
	Up() bool                            // it can be appended to
	Applied() uint64                     // how far this member knows it
	Reach(context.Context, uint64) error // waits until this member knows it so far
	Healthy(context.Context) error       // whether this member can write to it
	SetMaxBytes(context.Context, int64) error
	SetReplicas(ctx context.Context, n int, leaving []string) error
	Recall(ctx context.Context, seq uint64) error // hands out again what readers may have been led past
	Known() bool                                  // this member has worked with a log before
}

// Work is what this member reads now.
type Work interface {
	Busy() int         // workers
	Reading() []doc.ID // documents; never nil
}

// Readiness is how the parts of this member are.
type Readiness interface {
	Set(part, state, detail string) (changed bool)
	Works(part string) bool
	Missing() []string
}

// Parts of a member that this package looks after.
const (
	PartBroker = "broker"
	PartLog    = "document log"
)

// States of a part.
const (
	works  = "ok"
	down   = "down"
	behind = "behind" // works, and what it holds is not all up to date
)

// Appliance is what the others see of this member, beside its place among them.
type Appliance struct {
	Copies *copies.Copies                   // of originals and records, on the disks of members
	Bucket func() (waiting int, why string) // objects that wait for the bucket, and why it cannot be used; nil: there is none
	Log    Log
	Work   Work
	Ready  Readiness
	// Workers gives the machines that only read documents, and ask this member for them.
	Workers func() []doc.WorkerMachine
}

// Members is this member among the others. Its methods may be called from any
// goroutine, those that need an Appliance after Meet.
type Members struct {
	cfg     Config
	log     *slog.Logger
	control *cluster.Cluster
	has     Appliance
	started time.Time
	route   string // host:port where the broker listens for those of other members

	known      *known // of the other members
	copies     copiesWatch
	reconciler *plan.Reconciler
	copying    plan.Pace // of copies of the log that are being made
	spreading  plan.Pace // of those of files
	alarms     atomic.Pointer[[]doc.Alarm]

	mu     sync.Mutex // of broker and routed
	broker *broker.Broker
	routed []broker.Peer
	stands chan struct{}               // where this member stands may have changed
	admin  atomic.Pointer[queue.Admin] // of all members' brokers; nil until this one's is up
	behind atomic.Pointer[string]      // in what this broker's copies are behind
	care   care
}

// Open joins a cluster when that was asked for, and opens the control plane.
func Open(ctx context.Context, cfg Config) (*Members, error) {
	m := &Members{cfg: cfg, log: cfg.Logger.With("component", "members"), known: newKnown(), started: time.Now().UTC(), stands: make(chan struct{}, 1)}
	m.reconciler = plan.NewReconciler(actions{m}, m.log)
	if err := m.openControl(ctx); err != nil {
		return nil, err
	}
	return m, nil
}

// Control is the control plane.
func (m *Members) Control() *cluster.Cluster { return m.control }

// ClusterID is the cluster that this member belongs to.
func (m *Members) ClusterID() string { return m.control.ClusterID() }

// handOver bounds how long a stop waits for another member to lead.
const handOver = 3 * time.Second

// Close ends this member's part in the control plane. Others need not wait for the
// silence of one that leads.
func (m *Members) Close(ctx context.Context) error {
	if m.control.Leads() && len(m.control.Voters()) > 1 {
		ctx, cancel := context.WithTimeout(ctx, handOver)
		defer cancel()
		if err := m.control.HandOver(ctx); err != nil {
			m.log.Warn("no other member took over the lead", "error", err)
		}
	}
	return m.control.Close()
}

// Meet lets the other members see this one, and asks them how they are until stop is
// called.
func (m *Members) Meet(a Appliance) (stop func()) {
	m.has = a
	m.serve()
	asking := background.New()
	asking.Every(askPeriod, m.askOthers)
	return asking.Stop
}

// Start follows what is said about members and, while this one leads, brings them to
// their goal, until stop is called. It needs the broker, and not the log: that may
// not come up without it.
func (m *Members) Start() (stop func()) {
	g := background.New()
	changed, cancel := m.control.Watch("member")
	g.Go(m.follow)
	g.Go(m.tellStanding)
	g.Go(func(ctx context.Context) { m.reconciler.Run(ctx, changed) })
	g.Every(alarmPeriod, m.lookForAlarms)
	return func() { g.Stop(); cancel() }
}

// tellStanding tells that where this member stands may have changed. Whoever is told may
// take its time: one that drains ends its work first.
func (m *Members) tellStanding(ctx context.Context) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-m.stands:
			m.cfg.Changed()
		}
	}
}

// follow follows the control plane until ctx ends.
func (m *Members) follow(ctx context.Context) {
	changed, cancel := m.control.Watch("")
	defer cancel()
	tick := time.NewTicker(askPeriod)
	defer tick.Stop()
	removed, joins := m.control.Removed(), m.Standing() == doc.MemberJoining
	for {
		m.rejoinBrokers(ctx)
		m.tellMembers()
		select {
		case m.stands <- struct{}{}:
		default: // it will be looked at
		}
		if joins && m.arrived(ctx) {
			joins = false
			m.log.Info("joined", "cluster", m.ClusterID(), "members", len(m.others())+1)
		}
		select {
		case <-ctx.Done():
			return
		case <-changed:
		case <-tick.C:
		case <-removed:
			m.cfg.Removed(fmt.Errorf("%w: %s", cluster.ErrRemoved, m.control.Status().Removed))
			removed = nil
		}
	}
}

// arrived says whether this member counts: from three members on, any one of them may fail
// then, and the others go on. Files may still be on their way.
func (m *Members) arrived(ctx context.Context) bool {
	if m.Standing() != doc.MemberActive {
		return false
	}
	ctx, cancel := context.WithTimeout(ctx, askPeriod)
	defer cancel()
	log, stay := m.logCopies(ctx), 0
	for _, o := range m.control.Members() {
		if o.State == cluster.Active || o.State == cluster.Draining {
			stay++
		}
	}
	want := plan.WantReplicas(stay)
	return want == 1 || log.replicas == want && log.settled
}

// Standing is where this member stands.
func (m *Members) Standing() doc.MemberState {
	self, ok := m.control.Member(m.cfg.Node)
	if !ok {
		return doc.MemberActive // before its first entry
	}
	return doc.MemberState(self.State)
}

// others gives the members beside this one that are not removed.
func (m *Members) others() []cluster.Member {
	return slices.DeleteFunc(m.control.Members(), func(o cluster.Member) bool {
		return o.ID == m.cfg.Node || o.State == cluster.Removed
	})
}

// Alone says that this member has no others.
func (m *Members) Alone() bool { return len(m.others()) == 0 }

// Leader gives the ID of the member that leads; "" while none is known.
func (m *Members) Leader() string { return m.control.Status().Leader }
