package remote

import (
	"context"
	"net"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
)

// tokenPrefix starts a worker token: "rcw1.<SHA-256 of the cluster's authority>.<API key>". The hash authenticates
// the cluster to the worker, and the key authenticates the worker to the cluster.
const tokenPrefix = "rcw1"

// Invite creates an API key for remote workers, and returns the token and command for starting them. name is the
// key's name and by is the user who creates it. Any number of workers can use the token until the key is deleted.
func (p *Pool) Invite(ctx context.Context, name, by string) (doc.JoinToken, error) {
	pin, err := p.cfg.Control.Authority()
	if err != nil {
		return doc.JoinToken{}, doc.Errorf(doc.Unavailable, "this node has no certificate yet: try again in a moment")
	}
	peer := p.cfg.Control.Peer()
	_, secret, err := p.cfg.Auth.CreateKey(ctx, by, name, auth.Worker, time.Time{})
	if err != nil {
		return doc.JoinToken{}, err
	}
	t := doc.JoinToken{Token: strings.Join([]string{tokenPrefix, pin, secret}, ".")}
	t.Command = "recto nodes worker --join " + peer + " --token " + t.Token
	if host, _, err := net.SplitHostPort(peer); err == nil && net.ParseIP(host).IsLoopback() {
		t.Note = "Only this machine can reach the address " + peer + ". For workers on other machines, start Recto with --listen :8420."
	}
	return t, nil
}

// splitToken parses a remote worker's join token. pin is the hash of the cluster's certificate authority, and key
// is the worker's API key.
func splitToken(text string) (pin, key string, err error) {
	parts := strings.Split(strings.TrimSpace(text), ".")
	if len(parts) != 3 || parts[0] != tokenPrefix || len(parts[1]) != 64 || parts[2] == "" {
		return "", "", doc.Errorf(doc.Invalid, "this is not a worker token: create one with recto nodes token create --worker NAME")
	}
	return parts[1], parts[2], nil
}
