package health

import (
	"net/url"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/outbound"
)

// checkOutbound reports the connections of a node that the outbound policy allows only for compatibility.
func (l *problemList) checkOutbound(node *doc.Node, warnings []outbound.Warning) {
	for _, w := range warnings {
		var format string
		switch w.Code {
		case outbound.WarnImplicitProxy:
			format = "%s reaches the bucket at %s through a proxy from its environment variables: set outbound.proxy to environment, none or a URL."
		case outbound.WarnPlainText:
			format = "%s sends unencrypted data to %s, which is a public address: use TLS, or add the address to outbound.internal_networks."
		case outbound.WarnTLSFallback:
			format = "%s has fallen back to an unencrypted connection to Postgres at %s: add sslmode=verify-full to the address, or sslmode=disable to accept that."
		case outbound.WarnUnverified:
			format = "%s does not verify the certificate of Postgres at %s, which is a public address: add sslmode=verify-full to the address."
		default: // unknown to this program
			continue
		}
		l.add(Connections, Warning, w.Code, node, format, node.Name, w.Server).ID += "/" + w.Server
	}
}

// isPlainText reports whether address is the URL of an unencrypted connection to another machine.
func isPlainText(address string) bool {
	u, err := url.Parse(address)
	return err == nil && slices.Contains([]string{"http", "tcp", "udp"}, u.Scheme) && !outbound.IsLoopbackHost(u.Hostname())
}
