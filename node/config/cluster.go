package config

import (
	"fmt"
	"net"
	"strings"
	"time"
	"unicode"

	"github.com/recto-edge/recto/node/membership/nodeaddr"
)

// Cluster configures how this node and the other nodes of its cluster reach each other, and which cluster it joins
// at its first start.
type Cluster struct {
	// Listen is the host:port for traffic from other nodes; the next port is used too. The default is the host of
	// the node's listen address with port 8421, or a free port if that is in use.
	Listen string `toml:"listen"`
	// Advertise is the host or host:port at which other nodes reach this node. The default is derived from Listen
	// and the interface that reaches the cluster.
	Advertise string `toml:"advertise"`
	// Name is the node's display name. The default is its host name.
	Name string `toml:"name"`
	// Join is the comma-separated addresses (host:port) of the nodes to join at the first
	// start, and Token the output of recto nodes token create, or the path of a file with it. A
	// node that belongs to a cluster ignores both. The node whose Advertise is the first
	// address founds the cluster, unless it has a token or another node answers.
	Join  string `toml:"join"`
	Token string `toml:"token"`
	// RequireCurrent makes the node respond with 503 while it may lack acknowledged changes, instead of marking its
	// responses.
	RequireCurrent bool `toml:"require_current"`
	// HolderPatience is for tests, see members.Config.
	HolderPatience time.Duration `toml:"-"`
}

func (c Cluster) validate() error {
	if c.Listen != "" {
		if _, port, err := nodeaddr.SplitPort(c.Listen); err != nil || port > 65534 {
			return fmt.Errorf("cluster.listen: %q is not host:port with a port of at most 65534 (the next one is used, too)", c.Listen)
		}
	}
	if c.Advertise != "" {
		host, err := c.Advertise, error(nil)
		if strings.Contains(host, ":") && net.ParseIP(host) == nil {
			host, _, err = nodeaddr.SplitPort(c.Advertise)
		}
		if ip := net.ParseIP(host); err != nil || host == "" || strings.ContainsFunc(host, unicode.IsSpace) || (ip != nil && ip.IsUnspecified()) {
			return fmt.Errorf("cluster.advertise: %q is not a host or host:port at which other nodes can reach this node", c.Advertise)
		}
	}
	if len(c.Name) > 63 || strings.ContainsFunc(c.Name, func(r rune) bool { return !unicode.IsGraphic(r) || r == '/' }) || strings.TrimSpace(c.Name) != c.Name {
		return fmt.Errorf("cluster.name: %q is not a valid name: use at most 63 letters, digits, dots and hyphens", c.Name)
	}
	if (c.Join == "") != (c.Token == "") {
		return fmt.Errorf("cluster.join and cluster.token: give both or neither; recto nodes token create, run on a cluster node, prints them")
	}
	if c.Join == "" {
		return nil
	}
	for _, addr := range nodeaddr.SplitJoin(c.Join) {
		if host, port, err := nodeaddr.SplitPort(addr); err != nil || host == "" || port == 0 {
			return fmt.Errorf("cluster.join: %q is not the host:port of a node (port 8421 unless you chose another)", addr)
		}
	}
	return nil
}

// Address returns this node's name and its API and cluster addresses.
func (c Config) Address() nodeaddr.Address {
	return nodeaddr.Address{Name: c.Cluster.Name, API: c.Listen, PlainHTTP: c.PlainHTTP, Peer: c.Cluster.Listen, Advertise: c.Cluster.Advertise}
}
