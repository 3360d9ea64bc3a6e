// Package nodeaddr declares and parses the addresses of a node. It imports only the standard library, so that package
// config does not depend on the cluster.
package nodeaddr

import (
	"fmt"
	"net"
	"os"
	"strconv"
	"strings"
)

// Address holds the name and listen addresses of this node.
type Address struct {
	Name      string // display name; empty: the host name
	API       string // host:port of the API
	PlainHTTP bool   // the API is served without TLS
	Peer      string // host:port for other nodes; empty: derived from API. The broker uses the next port
	Advertise string // host or host:port at which other nodes reach Peer; empty: detected
}

// DisplayName returns the configured name of the node, or else the host name, or else "recto".
func (a Address) DisplayName() string {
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

// SplitJoin returns the addresses in a comma-separated value of --join.
func SplitJoin(join string) []string {
	addrs := strings.Split(join, ",")
	for i := range addrs {
		addrs[i] = strings.TrimSpace(addrs[i])
	}
	return addrs
}
