package cluster

import (
	"context"
	"crypto/tls"
	"errors"
)

// IsClusterNode reports whether the peer port at addr is served by a node that belongs to a cluster, this one or
// any other. A node that is still joining does not count. A port that accepts the connection and then stays silent
// does count, because a cluster node behaves that way while it starts.
func IsClusterNode(ctx context.Context, cfg Config, addr string) bool {
	cfg.fill()
	dial, cancel := context.WithTimeout(ctx, handshakeTime)
	defer cancel()
	raw, err := cfg.Dial(dial, "tcp", addr)
	if err != nil {
		return false
	}
	defer func() { _ = raw.Close() }() // no data was sent
	ctx, cancel = context.WithTimeout(ctx, handshakeTime)
	defer cancel()
	conn := tls.Client(raw, &tls.Config{
		MinVersion: tls.VersionTLS13, ServerName: serverName, NextProtos: []string{protoHTTP},
		InsecureSkipVerify: true, // the authority is unknown, and nothing is sent or trusted
	})
	if err := conn.HandshakeContext(ctx); err != nil {
		return errors.Is(err, context.DeadlineExceeded)
	}
	// A member presents its authority too; a joining node has only a self-signed certificate.
	return len(conn.ConnectionState().PeerCertificates) > 1
}

// IsJoinToken reports whether text has the form of a join token.
func IsJoinToken(text string) bool {
	_, _, err := splitToken(text)
	return err == nil
}
