package members

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"

	"github.com/recto-edge/recto/embedded/broker"
)

// Address holds the name and listen addresses of this node.
type Address struct {
	Name      string // display name; empty: the host name
	API       string // host:port of the API
	PlainHTTP bool   // the API is served without TLS
	Peer      string // host:port for other nodes; empty: derived from API. The broker uses the next port
	Advertise string // host or host:port at which other nodes reach Peer; empty: detected
}

// peerPort is the default port for traffic between nodes. Broker routes use the next port.
const peerPort = 8421

// Called returns the configured name of the node, or else the host name, or else "recto".
func (a Address) Called() string {
	if a.Name != "" {
		return a.Name
	}
	name, err := os.Hostname()
	if err != nil || name == "" {
		return "recto"
	}
	return name
}

// SplitPort splits host:port and checks the port.
func SplitPort(addr string) (host string, port int, err error) {
	host, p, err := net.SplitHostPort(addr)
	if err != nil {
		return "", 0, err
	}
	port, err = strconv.Atoi(p)
	if err == nil && (port < 0 || port > 65535) {
		err = fmt.Errorf("port %d", port)
	}
	return host, port, err
}

func isLoopback(host string) bool {
	ip := net.ParseIP(host)
	return host == "localhost" || (ip != nil && ip.IsLoopback())
}

// peerAddr returns the listen address for other nodes: Peer if set, otherwise the API's host with peerPort. If the
// API's port is 0, so is the peer port. If the API uses the default peer or broker port, the peer port is the one
// after the API's.
func (a Address) peerAddr() string {
	if a.Peer != "" {
		return a.Peer
	}
	host, port, err := SplitPort(a.API)
	if err != nil {
		return a.API // the configuration is already validated
	}
	switch port {
	case 0:
	case peerPort, peerPort + 1:
		port++
	default:
		port = peerPort
	}
	return net.JoinHostPort(host, strconv.Itoa(port))
}

// availablePeerAddr is like peerAddr, but returns port 0 if no port is configured and the default peer or broker
// port is in use. A single node needs no fixed port, and joining nodes are given the actual port.
func (a Address) availablePeerAddr() string {
	peer := a.peerAddr()
	host, port, err := SplitPort(peer)
	if a.Peer != "" || err != nil || port == 0 {
		return peer
	}
	for _, p := range []int{port, port + 1} {
		l, err := net.Listen("tcp", net.JoinHostPort(host, strconv.Itoa(p)))
		if errors.Is(err, syscall.EADDRINUSE) {
			return net.JoinHostPort(host, "0")
		}
		if err == nil {
			_ = l.Close() // only a probe
		}
	}
	return peer
}

// nextPortAddr returns the broker's route address: peer, the actual listen address for other nodes, with the port
// increased by one. Port 0 stays 0.
func nextPortAddr(peer string) (string, error) {
	host, port, err := SplitPort(peer)
	if err != nil || port > 65534 {
		return "", fmt.Errorf("cluster.listen: there is no port after that of %q for the broker", peer)
	}
	if port != 0 {
		port++
	}
	return net.JoinHostPort(host, strconv.Itoa(port)), nil
}

// routeFile stores an automatically chosen broker route address, which must survive restarts because other nodes connect
// to it.
const routeFile = "route.json"

// routeAddress returns the address on which this node's broker listens for other brokers. An automatically
// chosen port is saved in the data directory. The port of api is never chosen, although the API is not yet listening on it.
func routeAddress(dataDir, peer, api string) (string, error) {
	route, err := nextPortAddr(peer)
	if err != nil {
		return "", err
	}
	host, port, err := SplitPort(route)
	if err != nil || port != 0 {
		return route, err
	}
	path := filepath.Join(dataDir, routeFile)
	raw, err := os.ReadFile(path)
	if err == nil {
		var saved string
		return saved, json.Unmarshal(raw, &saved)
	}
	if !errors.Is(err, fs.ErrNotExist) {
		return "", fmt.Errorf("choose broker port: %w", err)
	}
	if route, err = freeAddrExcept(host, api); err != nil {
		return "", fmt.Errorf("choose broker port: %w", err)
	}
	return route, writeJSON(path, route)
}

// freeAddrExcept returns an address on host with a free port that differs from the port of other.
func freeAddrExcept(host, other string) (string, error) {
	port, err := broker.FreePort(host)
	if _, taken, otherErr := SplitPort(other); err == nil && otherErr == nil && port == taken {
		port, err = broker.FreePort(host)
	}
	return net.JoinHostPort(host, strconv.Itoa(port)), err
}

// joinCommand returns the command line that joins a new node to this node at peer. Unless peer is a loopback
// address, the command exposes the new node's API on the same port as this node's.
func (a Address) joinCommand(peer, token string) string {
	args := []string{"recto up"}
	host, _, err := SplitPort(peer)
	_, port, err2 := SplitPort(a.API)
	if err == nil && err2 == nil && port != 0 && !isLoopback(host) {
		args = append(args, fmt.Sprintf("--listen :%d", port))
		if a.PlainHTTP {
			args = append(args, "--plain-http")
		}
	}
	return strings.Join(append(args, "--join "+peer, "--token "+token), " ")
}
