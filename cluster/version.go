package cluster

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"golang.org/x/mod/semver"
)

// A member with an unsupported version would ignore safeguards that the state demands, so it gets neither Raft nor
// broker connections, and no request but a pulse. A member's version is the one that its process last reported, and
// otherwise the one in its record, which is outdated after all members were stopped and upgraded.

// OldestVersion is the oldest version of a node or remote worker that this build works with.
const OldestVersion = "0.15.0"

// CheckVersion returns ErrLevel unless a program of the version own may work with the node or remote worker name, which
// has the version other. A version that cannot be parsed works only with itself.
func CheckVersion(own, name, other string) error {
	release, _, _ := strings.Cut(other, "+")
	if other == own || semver.Compare("v"+release, "v"+OldestVersion) >= 0 { // an invalid version is the lowest
		return nil
	}
	return &Refusal{
		Err:    ErrLevel,
		Reason: fmt.Sprintf("%s has version %q, but version %s works only with %s or later", name, other, own, OldestVersion),
		Remedy: fmt.Sprintf("upgrade all nodes and remote workers to %s first, or stop them all and upgrade them together", OldestVersion),
	}
}

// process is what a member's running process has reported in the last pulse.
type process struct {
	version string // empty if it is unknown
	leader  string
	// checksVersions is set if the process keeps out members with an unsupported version.
	checksVersions bool
}

// noteProcess records the response b of the member m to a pulse, or that there was none if b is nil.
func (c *Cluster) noteProcess(ctx context.Context, m Member, b *beat) {
	if b == nil {
		c.processes.Delete(m.ID)
		return
	}
	p := process{version: b.Version, leader: b.Leader, checksVersions: b.Version != ""}
	if p.version == "" {
		p.version = c.fetchVersion(ctx, m.ID)
	}
	before, _ := c.processes.Swap(m.ID, p)
	if err := c.checkMember(m.ID); err != nil && before != p {
		c.log.Error("keeping out a node with an unsupported version", "error", err)
		c.open.cut(func(id string) bool { return id != m.ID })
	}
}

// fetchVersion returns the version that the member id serves at Config.VersionPath, or "".
func (c *Cluster) fetchVersion(ctx context.Context, id string) string {
	var status struct {
		Version string `json:"version"`
	}
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, "https://"+id+c.cfg.VersionPath, nil)
	if err != nil || exchange(c.http, req, &status) != nil {
		return ""
	}
	return status.Version
}

func (c *Cluster) processOf(id string) (p process, responds bool) {
	stored, responds := c.processes.Load(id)
	p, _ = stored.(process)
	return p, responds
}

// checkMember returns ErrLevel if the member id is kept out because of its version.
func (c *Cluster) checkMember(id string) error {
	m, ok := c.Member(id)
	if !ok || id == c.id || m.State == Removed || c.cfg.ignoresVersions {
		return nil
	}
	if p, _ := c.processOf(id); p.version != "" {
		m.Version = p.version
	}
	return CheckVersion(c.cfg.Version, m.Name, m.Version)
}

// Unsupported returns, by node ID, the versions of the running members that are kept out.
func (c *Cluster) Unsupported() map[string]string {
	versions := map[string]string{}
	for _, m := range c.Members() {
		if p, _ := c.processOf(m.ID); p.version != "" && c.checkMember(m.ID) != nil {
			versions[m.ID] = p.version
		}
	}
	return versions
}

// checkIsolation returns ErrLevel if a member with an unsupported version takes part in the cluster, because it has a
// leader that does not keep it out. This member must then not run.
func (c *Cluster) checkIsolation() error {
	for id := range c.Unsupported() {
		p, _ := c.processOf(id)
		if leader, responds := c.processOf(p.leader); responds && !leader.checksVersions {
			return c.checkMember(id)
		}
	}
	return nil
}

// probeVersions requests the version of every other member once.
func (c *Cluster) probeVersions(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, c.cfg.timing.settle)
	defer cancel()
	var requests sync.WaitGroup
	for _, m := range c.Members() {
		if m.ID != c.id && m.State != Removed {
			requests.Go(func() {
				if b := new(beat); c.call(ctx, m.ID, pulsePath, pulseRequest{}, b) == nil {
					c.noteProcess(ctx, m, b)
				}
			})
		}
	}
	requests.Wait()
}

// awaitSupportedQuorum waits, while a member is kept out, until the other members have a leader. Until then the caller
// changes nothing in its data folder, so that the former program can still open it. It returns ErrLevel if a member
// with an unsupported version is running, unless the others have a leader that keeps it out.
func (c *Cluster) awaitSupportedQuorum(ctx context.Context) error {
	var logged time.Time
	for {
		members := c.Members()
		i := slices.IndexFunc(members, func(m Member) bool { return c.checkMember(m.ID) != nil })
		if i < 0 || c.cfg.Version == "" { // a maintenance command has no version, and serves nothing
			return nil
		}
		attempt, cancel := context.WithTimeout(ctx, c.cfg.timing.settle)
		err := c.Barrier(attempt)
		cancel()
		switch {
		case err == nil && !c.awaitsVersion():
			return c.checkIsolation()
		case c.keptOutNow():
			return ErrRemoved
		}
		for id := range c.Unsupported() {
			if err := c.checkMember(id); err != nil {
				return err
			}
		}
		if time.Since(logged) > time.Minute {
			logged = time.Now()
			c.log.Warn("waiting until a majority of the nodes is upgraded and started", "reason", c.checkMember(members[i].ID))
		}
		select {
		case <-ctx.Done():
			return fmt.Errorf("wait for the upgrade of the other nodes: %w", context.Cause(ctx))
		case <-time.After(c.cfg.timing.pulse):
		}
	}
}

// awaitsVersion reports whether a member that is kept out has a leader, but has not reported its version yet.
func (c *Cluster) awaitsVersion() bool {
	return slices.ContainsFunc(c.Members(), func(m Member) bool {
		p, _ := c.processOf(m.ID)
		return p.version == "" && p.leader != "" && c.checkMember(m.ID) != nil
	})
}

// supportedOnly is a transport that sends nothing to members that are kept out.
type supportedOnly struct{ c *Cluster }

// RoundTrip implements http.RoundTripper.
func (s supportedOnly) RoundTrip(r *http.Request) (*http.Response, error) {
	if err := s.c.checkMember(r.URL.Hostname()); err != nil {
		if r.Body != nil {
			r.Body.Close()
		}
		return nil, err
	}
	return s.c.http.Transport.RoundTrip(r)
}
