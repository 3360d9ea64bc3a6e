package membership

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/recto-edge/recto/cluster"
)

// firstPod matches the address of the first pod of a StatefulSet, such as recto-0.recto-nodes:8421.
var firstPod = regexp.MustCompile(`^([a-z][a-z0-9-]*)-0(\.[a-z0-9-]+-nodes[.:].*)$`)

// maxPods is the largest number of nodes that the Helm chart runs.
const maxPods = 5

// joinTargets parses join, the comma-separated node addresses given with --join. self is this node's own address.
// peers holds the addresses of the other nodes. first reports whether self is first in the list; only that node
// may create a new cluster.
func joinTargets(join, self string) (peers []string, first bool) {
	addrs := SplitJoin(join)
	first = addrs[0] == self
	peers = slices.DeleteFunc(addrs, func(addr string) bool { return addr == self })
	if pod := firstPod.FindStringSubmatch(self); pod != nil && len(peers) == 0 {
		// Earlier Helm charts name only the first pod.
		for i := 1; i < maxPods; i++ {
			peers = append(peers, fmt.Sprintf("%s-%d%s", pod[1], i, pod[2]))
		}
	}
	return peers, first
}

// joinCluster joins this node to the cluster named by the --join option. joined is true if the node has joined,
// either now or at an earlier start. If joined is false and err is nil, this node is the first node of its own
// cluster.
func (m *Members) joinCluster(ctx context.Context, cfg cluster.Config) (joined bool, err error) {
	peers, first := joinTargets(m.cfg.Join, m.cfg.Address.Advertise)
	token, readErr := m.joinToken()
	result, err := joinAny(ctx, cfg, peers, token)
	switch {
	case err == nil:
		m.log.Info("admitted to the cluster; waiting to become an active node", "cluster", result.ClusterID, "members", len(result.Members))
		return true, nil
	case errors.Is(err, cluster.ErrMember):
		m.log.Info("node is already in a cluster; ignoring --join")
		return true, nil
	case first && errors.Is(err, cluster.ErrNotEmpty):
		return false, nil // the founder starts again
	case errors.Is(err, cluster.ErrToken) && cluster.IsJoinSecret(token):
		return m.joinWithSecret(ctx, cfg)
	case first && errors.Is(err, cluster.ErrToken) && m.lacksToken(token, readErr):
		return false, m.checkNoCluster(ctx, cfg, peers)
	case readErr != nil && errors.Is(err, cluster.ErrToken):
		return false, fmt.Errorf("join %s: %w; run recto nodes token create on a node of the cluster to get a token", m.cfg.Join, readErr)
	case first && errors.Is(err, cluster.ErrUnreachable):
		return false, fmt.Errorf("join %s: %w\nA node that has a join token does not found a cluster. Name the other nodes in --join or, for a new installation, delete the token", m.cfg.Join, err)
	}
	return false, fmt.Errorf("join %s: %w", m.cfg.Join, err)
}

// joinAny joins through the first of the addresses that admits this node.
func joinAny(ctx context.Context, cfg cluster.Config, addrs []string, token string) (cluster.Joined, error) {
	if len(addrs) == 0 {
		addrs = []string{cfg.Advertise} // nothing answers there, but Join first reports the state of the folder
	}
	var failures []error
	for _, addr := range addrs {
		joined, err := cluster.Join(ctx, cfg, addr, token)
		tryNext := slices.ContainsFunc([]error{cluster.ErrUnreachable, cluster.ErrOtherCluster, cluster.ErrRemoved, cluster.ErrNoQuorum},
			func(target error) bool { return errors.Is(err, target) })
		if !tryNext {
			return joined, err
		}
		if !slices.ContainsFunc(failures, func(e error) bool { return e.Error() == err.Error() }) {
			failures = append(failures, err)
		}
	}
	return cluster.Joined{}, errors.Join(failures...)
}

// resolveTokenFile returns the absolute path of the file that token names, or token itself if there is no such file.
func resolveTokenFile(token string) string {
	if info, err := os.Stat(token); err != nil || info.IsDir() {
		return token
	}
	path, err := filepath.Abs(token)
	if err != nil {
		return token
	}
	return path
}

// joinToken returns the token for a join, which may be in a file.
func (m *Members) joinToken() (string, error) {
	if !filepath.IsAbs(m.cfg.Token) {
		return m.cfg.Token, nil
	}
	raw, err := os.ReadFile(m.cfg.Token)
	return string(raw), err
}

// lacksToken reports whether the administrator gave this node no join token at all. token and readErr are the
// results of reading the token. A truncated or unreadable token still counts as given. A placeholder does not; the
// first node of a cluster may have one, because --join requires --token.
func (m *Members) lacksToken(token string, readErr error) bool {
	switch {
	case readErr != nil:
		return errors.Is(readErr, fs.ErrNotExist)
	case filepath.IsAbs(m.cfg.Token):
		return strings.TrimSpace(token) == ""
	}
	return !strings.HasPrefix(strings.TrimSpace(token), "rc")
}

// checkNoCluster stops a node with an empty data folder from creating a second cluster by mistake. It returns an
// error if there are signs that a cluster already exists. One sign is a node that answers at an address in peers.
// The other is another node's join token, stored next to this node's token file.
func (m *Members) checkNoCluster(ctx context.Context, cfg cluster.Config, peers []string) error {
	reachable := make([]bool, len(peers))
	var probes sync.WaitGroup
	for i, addr := range peers {
		probes.Go(func() { reachable[i] = cluster.IsClusterNode(ctx, cfg, addr) })
	}
	probes.Wait()
	if err := context.Cause(ctx); err != nil {
		return err
	}
	const refusal = "this node has an empty data folder and no join token, and does not found a second cluster"
	remedy := fmt.Sprintf("On another node, run recto nodes rm %s and recto nodes token create, and give this node the token (--token)", cfg.Name)
	if i := slices.Index(reachable, true); i >= 0 {
		return fmt.Errorf("%s: a node is running at %s. %s", refusal, peers[i], remedy)
	}
	if file := siblingToken(m.cfg.Token); file != "" {
		return fmt.Errorf("%s: the join token in %s shows that a cluster exists. %s. For a new installation, delete the old tokens", refusal, file, remedy)
	}
	return nil
}

// maxTokenFile is the size in bytes above which a file is not read as a join token.
const maxTokenFile = 256

// siblingToken looks for another node's join token in the folder that contains the file tokenPath. It returns the
// path of the file that holds the token, or "" if there is none. Only a running cluster issues tokens, so such a
// file proves that a cluster exists even while all its nodes are down.
func siblingToken(tokenPath string) string {
	if !filepath.IsAbs(tokenPath) {
		return ""
	}
	dir := filepath.Dir(tokenPath)
	entries, _ := os.ReadDir(dir) // a missing folder has no tokens
	for _, e := range entries {
		path := filepath.Join(dir, e.Name())
		info, err := os.Stat(path) // follows the symbolic links of a Kubernetes secret
		if err != nil || !info.Mode().IsRegular() || info.Size() > maxTokenFile {
			continue
		}
		if raw, err := os.ReadFile(path); err == nil && cluster.IsJoinToken(string(raw)) {
			return path
		}
	}
	return ""
}
