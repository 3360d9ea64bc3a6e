package membership

import (
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/cluster"
	"github.com/recto-edge/recto/embedded/porttest"
)

func TestJoinTargets(t *testing.T) {
	t.Parallel()
	for _, x := range []struct {
		join, self string
		peers      []string
		first      bool
	}{
		{"a:1", "", []string{"a:1"}, false},
		{"a:1", "a:1", nil, true},
		{"a:1, b:1,c:1", "a:1", []string{"b:1", "c:1"}, true},
		{"a:1,b:1,c:1", "b:1", []string{"a:1", "c:1"}, false},
		{"r-0.r-nodes:1", "r-1.r-nodes:1", []string{"r-0.r-nodes:1"}, false},
		{"r-0.r-nodes:1", "r-0.r-nodes:1", []string{"r-1.r-nodes:1", "r-2.r-nodes:1", "r-3.r-nodes:1", "r-4.r-nodes:1"}, true},
		{"host-0.example:1", "host-0.example:1", nil, true},
	} {
		if peers, first := joinTargets(x.join, x.self); !slices.Equal(peers, x.peers) || first != x.first {
			t.Errorf("joinTargets(%q, %q) = %q, %v; want %q, %v", x.join, x.self, peers, first, x.peers, x.first)
		}
	}
}

// statefulSet starts the control planes of nodes with the arguments of the Helm chart.
type statefulSet struct {
	t      *testing.T
	tokens string
	addrs  []string
}

// newStatefulSet reserves three addresses, in the loopback network with the given prefix.
func newStatefulSet(t *testing.T, network string) *statefulSet {
	s := &statefulSet{t: t, tokens: t.TempDir()}
	for _, host := range []string{"1", "2", "3"} {
		s.addrs = append(s.addrs, net.JoinHostPort(network+host, strconv.Itoa(porttest.Port(t))))
	}
	return s
}

func (s *statefulSet) tokenFile(pod int) string {
	return filepath.Join(s.tokens, "recto-"+strconv.Itoa(pod))
}

func (s *statefulSet) start(pod int, dir string) (*Members, error) {
	m, err := Open(s.t.Context(), Config{
		Dir: dir, Join: strings.Join(s.addrs, ","), Token: s.tokenFile(pod), Logger: slog.New(slog.DiscardHandler),
		Address: Address{Name: "recto-" + strconv.Itoa(pod), API: "127.0.0.1:0", Peer: s.addrs[pod], Advertise: s.addrs[pod]},
	})
	if err == nil {
		s.t.Cleanup(func() { _ = m.control.Close() })
	}
	return m, err
}

func (s *statefulSet) mustRefuse(pod int, dir, want string) {
	s.t.Helper()
	if _, err := s.start(pod, dir); err == nil || !strings.Contains(err.Error(), want) {
		s.t.Fatalf("start of pod %d: %v; want an error with %q", pod, err, want)
	}
}

func (s *statefulSet) writeToken(pod int, token string) {
	s.t.Helper()
	if err := os.WriteFile(s.tokenFile(pod), []byte(token+"\n"), 0o600); err != nil {
		s.t.Fatal(err)
	}
}

var unknownToken = "rct1." + strings.Repeat("0", 64) + ".secret"

func TestJoin_OnlyTheFirstNodeFoundsACluster(t *testing.T) {
	t.Parallel()
	s, dir := newStatefulSet(t, "127.0.9."), t.TempDir()
	s.mustRefuse(1, t.TempDir(), "recto nodes token create")
	s.writeToken(0, unknownToken)
	s.mustRefuse(0, dir, "does not found a cluster")
	s.writeToken(0, unknownToken[:20])
	s.mustRefuse(0, dir, "the join token is incomplete")
	if err := os.Rename(s.tokenFile(0), s.tokenFile(2)); err != nil {
		t.Fatal(err)
	}
	s.writeToken(2, unknownToken)
	s.mustRefuse(0, dir, "shows that a cluster exists")
	if err := os.Remove(s.tokenFile(2)); err != nil {
		t.Fatal(err)
	}

	founder, err := s.start(0, dir)
	if err != nil {
		t.Fatal(err)
	}
	id := founder.ClusterID()
	if err := founder.Close(t.Context()); err != nil {
		t.Fatal(err)
	}
	s.writeToken(0, unknownToken) // a node with data ignores tokens
	if founder, err = s.start(0, dir); err != nil || founder.ClusterID() != id {
		t.Fatalf("restart of the founder: %v", err)
	}
}

func TestJoin_ReadsATokenFileAtARelativePath(t *testing.T) {
	s := newStatefulSet(t, "127.0.9.")
	t.Chdir(s.tokens)
	s.tokens = "."
	s.writeToken(0, unknownToken)
	s.mustRefuse(0, t.TempDir(), "A node that has a join token does not found a cluster")
}

func TestJoin_FirstNodeWithAnEmptyDiskRejoins(t *testing.T) {
	t.Parallel()
	s, dir := newStatefulSet(t, "127.0.10."), t.TempDir()
	survivor, err := cluster.Open(t.Context(), cluster.Config{Dir: t.TempDir(), Listen: s.addrs[2], Name: "recto-2"})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = survivor.Close() })
	s.mustRefuse(0, dir, "a node is running at "+s.addrs[2])

	token, _, err := survivor.Token(t.Context(), time.Hour)
	if err != nil {
		t.Fatal(err)
	}
	s.writeToken(0, token)
	for range 2 { // the second start finds that it is a member
		m, err := s.start(0, dir)
		if err != nil {
			t.Fatal(err)
		}
		id := m.ClusterID()
		if err := m.Close(t.Context()); err != nil || id != survivor.ClusterID() {
			t.Fatalf("it is in cluster %q, want %q: %v", id, survivor.ClusterID(), err)
		}
	}
}
