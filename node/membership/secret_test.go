package membership

import (
	"context"
	"errors"
	"log/slog"
	"strings"
	"testing"

	"github.com/recto-edge/recto/cluster"
)

var testSecret = "rcs1." + strings.Repeat("a", 32)

func TestChooseStart(t *testing.T) {
	t.Parallel()
	empty, member := tokenResponse{}, tokenResponse{token: "token"}
	unreachable := tokenResponse{addr: "b:1", err: errors.New("no node responds")}
	for name, tc := range map[string]struct {
		first     bool
		responses []tokenResponse
		token     string
		waits     bool
	}{
		"the first node founds when all others are empty": {true, []tokenResponse{empty, empty}, "", false},
		"another node never founds":                       {false, []tokenResponse{empty, empty}, "", true},
		"one unreachable node prevents founding":          {true, []tokenResponse{empty, unreachable}, "", true},
		"an outage prevents founding":                     {true, []tokenResponse{unreachable, unreachable}, "", true},
		"the first node joins an existing cluster":        {true, []tokenResponse{empty, member}, "token", false},
		"one member is enough to join":                    {false, []tokenResponse{unreachable, member}, "token", false},
	} {
		token, err := chooseStart(tc.first, tc.responses)
		if token != tc.token || errors.Is(err, errWaiting) != tc.waits || (err != nil) != tc.waits {
			t.Errorf("%s: got %q, %v", name, token, err)
		}
	}
}

func TestJoinSecret_MustBeLong(t *testing.T) {
	t.Parallel()
	s := newStatefulSet(t, "127.0.11.")
	s.writeToken(0, testSecret[:len(testSecret)-1])
	s.mustRefuse(0, t.TempDir(), "at least 32 random characters")
}

// logWatcher calls found for each log line that contains text.
type logWatcher struct {
	text  string
	found func()
}

func (w logWatcher) Write(line []byte) (int, error) {
	if strings.Contains(string(line), w.text) {
		w.found()
	}
	return len(line), nil
}

func TestJoinSecret_FirstNodeWaitsForUnreachableNodes(t *testing.T) {
	t.Parallel()
	s := newStatefulSet(t, "127.0.12.")
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	m, err := Open(ctx, Config{
		Dir: t.TempDir(), Join: strings.Join(s.addrs, ","), Token: testSecret,
		Logger:  slog.New(slog.NewTextHandler(logWatcher{"waiting for the other nodes", cancel}, nil)),
		Address: Address{Name: "recto-0", API: "127.0.0.1:0", Peer: s.addrs[0], Advertise: s.addrs[0]},
	})
	if err == nil {
		t.Fatalf("the node founded a cluster; closing it: %v", m.Close(t.Context()))
	}
	if !errors.Is(err, context.Canceled) {
		t.Fatalf("got %v, want the node to wait until it is stopped", err)
	}
}

// startApplicant listens at the address of a pod, as a node with an empty data folder does.
func (s *statefulSet) startApplicant(pod int, advertise, secret string) *cluster.Applicant {
	s.t.Helper()
	a, err := cluster.NewApplicant(s.t.Context(), cluster.Config{NodeID: "new", Listen: s.addrs[pod], Advertise: advertise}, func() string { return secret })
	if err != nil {
		s.t.Fatal(err)
	}
	s.t.Cleanup(func() { _ = a.Close() })
	return a
}

func TestJoinSecret_Exchange(t *testing.T) {
	t.Parallel()
	s := newStatefulSet(t, "127.0.13.")
	founder, err := s.start(0, t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	mustFail := func(a *cluster.Applicant, addr, want string) {
		t.Helper()
		if token, err := a.RequestToken(t.Context(), addr); err == nil || !strings.Contains(err.Error(), want) {
			t.Fatalf("got %q, %v; want an error with %q", token, err, want)
		}
	}
	audited := make(chan string, 8)
	audit := func(_ context.Context, _, action, _ string) { audited <- action }
	applicant := s.startApplicant(1, s.addrs[1], testSecret)

	founder.AcceptJoinSecret(audit) // a node without a secret admits nobody in this way
	mustFail(applicant, s.addrs[0], "endpoint unknown")

	s.writeToken(0, testSecret+"b")
	founder.AcceptJoinSecret(audit)
	mustFail(applicant, s.addrs[0], "different join secrets")

	s.writeToken(0, testSecret) // the new secret applies without a restart
	if token, err := applicant.RequestToken(t.Context(), s.addrs[0]); !cluster.IsJoinToken(token) {
		t.Fatalf("got %q, %v; want a join token", token, err)
	}

	duplicate := s.startApplicant(2, s.addrs[0], testSecret) // advertises the address of a running node
	mustFail(duplicate, s.addrs[0], "was running a moment ago")
	if standing := founder.control.Members()[0].State; standing != cluster.Active {
		t.Fatalf("the running node is %s", standing)
	}
	if token, err := duplicate.RequestToken(t.Context(), s.addrs[1]); token != "" || err != nil {
		t.Fatalf("got %q, %v; want the confirmation that the node is empty", token, err)
	}
	if len(audited) != 1 || <-audited != "member.invite" {
		t.Fatal("want exactly one audit event, for the token")
	}
}
