package cluster

import (
	"context"
	"crypto/tls"
	"errors"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

var testJoinSecret = secretPrefix + strings.Repeat("a", minSecretLength)

func newTestApplicant(t *testing.T) *Applicant {
	t.Helper()
	a, err := NewApplicant(t.Context(), Config{Listen: "127.0.0.1:0"}, func() string { return testJoinSecret })
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = a.Close() })
	return a
}

// A server without the secret must not pass for an empty node, not even by returning the candidate's own proof.
func TestRequestToken_AuthenticatesTheResponder(t *testing.T) {
	t.Parallel()
	echo := httptest.NewTLSServer(answerJSON(func(_ context.Context, r secretRequest) (secretResponse, error) {
		return secretResponse{Proof: r.Proof}, nil
	}))
	defer echo.Close()
	if _, err := newTestApplicant(t).RequestToken(t.Context(), echo.Listener.Addr().String()); !errors.Is(err, ErrToken) {
		t.Fatalf("got %v, want ErrToken", err)
	}
}

func TestProveSecret_IsBoundToTheSession(t *testing.T) {
	t.Parallel()
	server := httptest.NewTLSServer(http.NotFoundHandler())
	defer server.Close()
	connect := func() *tls.ConnectionState {
		conn, err := (&tls.Dialer{Config: &tls.Config{InsecureSkipVerify: true}}).DialContext(t.Context(), "tcp", server.Listener.Addr().String())
		if err != nil {
			t.Fatal(err)
		}
		defer func() { _ = conn.Close() }()
		session := conn.(*tls.Conn).ConnectionState()
		return &session
	}
	session := connect()
	proof, err := proveSecret(testJoinSecret, roleCandidate, session)
	if err != nil || verifySecret(testJoinSecret, roleCandidate, session, proof) != nil {
		t.Fatalf("the proof is not valid in its own session: %v", err)
	}
	if verifySecret(testJoinSecret, roleCandidate, connect(), proof) == nil {
		t.Fatal("the proof is valid in another session")
	}
}

// A node that is only unreachable is not replaced by a candidate that merely claims its address.
func TestCheckReplaced_RequiresTheCandidateAtTheAddress(t *testing.T) {
	t.Parallel()
	c, err := Open(t.Context(), Config{Dir: t.TempDir(), Listen: "127.0.0.1:0"})
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = c.Close() }()
	atAddress, elsewhere := newTestApplicant(t), newTestApplicant(t)
	old := Member{ID: "old", Name: "old", Peer: atAddress.self.Peer}
	if err := c.CheckReplaced(t.Context(), old, elsewhere.self); !errors.Is(err, ErrUnreachable) {
		t.Errorf("candidate at another address: got %v, want ErrUnreachable", err)
	}
	if err := c.CheckReplaced(t.Context(), old, atAddress.self); err != nil {
		t.Errorf("candidate at the address: %v", err)
	}
}
