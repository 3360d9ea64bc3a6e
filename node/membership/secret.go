package membership

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/cenkalti/backoff/v7"

	"github.com/recto-edge/recto/cluster"
	"github.com/recto-edge/recto/node/sys/background"
)

const (
	secretTokenTTL = 10 * time.Minute // lifetime of a token that is issued for the join secret
	minJoinPause   = time.Second      // between two attempts to join with the secret
	maxJoinPause   = time.Minute      // after repeated failures of the join itself, each of which stores a token
	secretActor    = "join secret"    // the actor in the log and the audit log
)

// errWaiting marks the reasons for which a node with a join secret has not obtained a token yet.
var errWaiting = errors.New("this node has no data and can neither join nor found a cluster yet")

// joinSecret returns the current content of the token option, or "" if it cannot be read.
func (m *Members) joinSecret() string {
	secret, _ := m.joinToken() // an empty secret is refused
	return secret
}

// joinWithSecret retries until this node, whose data folder is empty, has joined a cluster or may found one. It
// returns false in the second case.
func (m *Members) joinWithSecret(ctx context.Context, cfg cluster.Config) (joined bool, err error) {
	if err := cluster.CheckJoinSecret(m.joinSecret()); err != nil {
		return false, err
	}
	peers, _ := joinTargets(m.cfg.Join, m.cfg.Address.Advertise)
	delays := backoff.ExponentialBackOff{InitialInterval: minJoinPause, MaxInterval: maxJoinPause, Multiplier: 2}
	for {
		token, err := m.awaitToken(ctx, cfg)
		if err != nil || token == "" {
			return false, err
		}
		result, err := joinAny(ctx, cfg, peers, token)
		if err == nil {
			m.log.Info("admitted to the cluster; waiting to become an active node", "cluster", result.ClusterID, "members", len(result.Members))
			return true, nil
		}
		m.log.Warn("joining the cluster failed; retrying", "error", err)
		background.Sleep(ctx, delays.NextBackOff())
	}
}

// awaitToken waits until a node in the join list issues a token. It returns "" if this node must found the cluster.
func (m *Members) awaitToken(ctx context.Context, cfg cluster.Config) (token string, err error) {
	if err := context.Cause(ctx); err != nil {
		return "", err
	}
	applicant, err := cluster.NewApplicant(ctx, cfg, m.joinSecret)
	if err != nil {
		return "", err
	}
	defer func() { err = errors.Join(err, applicant.Close()) }()
	addrs := SplitJoin(m.cfg.Join)
	first := addrs[0] == m.cfg.Address.Advertise
	addrs = slices.DeleteFunc(addrs, func(addr string) bool { return addr == m.cfg.Address.Advertise })
	if len(addrs) == 0 {
		unlisted, _ := joinTargets(m.cfg.Join, m.cfg.Address.Advertise)
		return "", m.checkNoCluster(ctx, cfg, unlisted)
	}
	var logged time.Time
	for ctx.Err() == nil {
		token, err := chooseStart(first, requestTokens(ctx, applicant, addrs))
		if err == nil {
			return token, nil
		}
		if time.Since(logged) >= 10*minJoinPause {
			logged = time.Now()
			m.log.Warn("waiting for the other nodes", "reason", err)
		}
		background.Sleep(ctx, minJoinPause)
	}
	return "", context.Cause(ctx)
}

// tokenResponse is one node's response to a request for a token. With neither a token nor an error, that node has
// confirmed that its data folder is empty.
type tokenResponse struct {
	addr, token string
	err         error
}

// requestTokens requests a token from each address in turn, until it has one.
func requestTokens(ctx context.Context, applicant *cluster.Applicant, addrs []string) (responses []tokenResponse) {
	for _, addr := range addrs {
		token, err := applicant.RequestToken(ctx, addr)
		if responses = append(responses, tokenResponse{addr, token, err}); token != "" {
			break
		}
	}
	return responses
}

// chooseStart decides how a node with an empty data folder starts, given the responses of all other listed nodes.
// It returns a token to join with, "" to found a cluster, or errWaiting. Only the first node in the list founds a
// cluster, and only if every other node has confirmed that it is empty: an unreachable node may hold data.
func chooseStart(first bool, responses []tokenResponse) (token string, err error) {
	var failures []error
	for _, r := range responses {
		switch {
		case r.err != nil:
			failures = append(failures, fmt.Errorf("%s: %w", r.addr, r.err))
		case r.token != "":
			return r.token, nil
		}
	}
	switch {
	case len(failures) > 0:
		return "", fmt.Errorf("%w: %w", errWaiting, errors.Join(failures...))
	case !first:
		return "", fmt.Errorf("%w: the first node in the join list founds the cluster", errWaiting)
	}
	return "", nil
}

// AcceptJoinSecret admits nodes that have this node's join secret. It does nothing unless the token option holds a
// join secret. audit records an action of the audit log, such as member.remove, on the named node.
func (m *Members) AcceptJoinSecret(audit func(ctx context.Context, actor, action, node string)) {
	if !cluster.IsJoinSecret(m.joinSecret()) {
		return
	}
	m.control.HandleJoinSecret(m.joinSecret, func(ctx context.Context, candidate cluster.Candidate) (string, error) {
		if err := m.control.Barrier(ctx); err != nil {
			return "", fmt.Errorf("%w; start the other nodes or, if most have lost their data, see recto nodes recover", err)
		}
		for _, old := range m.control.Members() {
			if old.State == cluster.Removed || old.Peer != candidate.Peer || old.ID == candidate.ID {
				continue
			}
			if old.State != cluster.Leaving {
				if err := m.removeReplaced(ctx, old, candidate); err != nil {
					return "", err
				}
				audit(ctx, secretActor, "member.remove", old.Name)
			}
			return "", fmt.Errorf("the previous node at this address, %s (%s), is being removed; recto nodes on another node shows the progress", old.Name, old.ID)
		}
		token, _, err := m.control.Token(ctx, secretTokenTTL)
		if err == nil {
			m.log.Info("join token created", "by", secretActor, "for", candidate.Name)
			audit(ctx, secretActor, "member.invite", candidate.Name)
		}
		return token, err
	})
}

// removeReplaced starts removing the node old if the candidate has taken its place. The removal is not forced, so
// no data is abandoned.
func (m *Members) removeReplaced(ctx context.Context, old cluster.Member, candidate cluster.Candidate) error {
	if err := m.control.CheckReplaced(ctx, old, candidate); err != nil {
		return err
	}
	return m.Leave(ctx, old.ID, false, secretActor)
}
