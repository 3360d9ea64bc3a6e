package egress

import (
	"cmp"
	"context"
	"errors"
	"net"
	"net/url"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/outbound"
)

// Timeouts for the phases of a request. The caller's context also applies.
const (
	readIdleTimeout   = 30 * time.Second // between reads of a response
	minRequestTimeout = 5 * time.Minute  // for the whole request, such as the upload of a batch
)

// targetOf returns the outbound target of a provider. proxy is that of the LLM settings, or empty.
func targetOf(p doc.Provider, proxy string) outbound.Target {
	if p.LAN {
		return outbound.Target{Kind: outbound.LocalModel}
	}
	return outbound.Target{Kind: outbound.ExternalModel, Proxy: proxy}
}

// explainRefusal converts a refusal by the outbound policy to a refusal by the gate. It returns other errors unchanged.
func explainRefusal(p doc.Provider, err error) error {
	if cause, ok := errors.AsType[*doc.Cause](err); ok && cause.Code != outbound.CodeProxyFailed {
		return refusalError(doc.DetailCloudPolicy, "%s cannot be used, because %s", p.Name, cause.Error())
	}
	return err
}

// Ping checks that an LLM provider on the local network is reachable by opening and closing a TCP connection. It
// sends no data.
func (g *Gate) Ping(ctx context.Context, p doc.Provider) error {
	u, err := url.Parse(p.URL)
	if err != nil || !p.LAN {
		return refusalError(doc.DetailCloudPolicy, "%s is not on the local network", p.Name)
	}
	port := cmp.Or(u.Port(), map[string]string{"http": "80", "https": "443"}[u.Scheme])
	c, err := outbound.Target{Kind: outbound.LocalModel, Plain: true}.Dial(ctx, "tcp", net.JoinHostPort(u.Hostname(), port))
	if err != nil {
		return err
	}
	return c.Close()
}

// refusalError returns a Forbidden error with the given detail code and message.
func refusalError(detail, format string, args ...any) error {
	e := doc.Errorf(doc.Forbidden, format, args...)
	e.Detail = detail
	return e
}
