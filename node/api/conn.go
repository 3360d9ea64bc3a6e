package api

import (
	"crypto/tls"
	"fmt"
	"net"

	"github.com/recto-edge/recto/node/api/certs"
)

// netListener hands out connections that bound how long a peer may keep them busy.
func (s *Server) netListener() net.Listener {
	if s.certs != nil {
		return tls.NewListener(s.guard, s.certs.Config())
	}
	return s.guard
}

// TLS is how other servers of this node encrypt: with its certificate, also where the API itself needs none.
func (s *Server) TLS() (*tls.Config, error) {
	own := s.certs
	if own == nil {
		host, _, err := net.SplitHostPort(s.cfg.Addr)
		if err != nil {
			return nil, fmt.Errorf("certificate for %q: %w", s.cfg.Addr, err)
		}
		if own, err = certs.Open(s.cfg.certificate(), host); err != nil {
			return nil, err
		}
	}
	c := own.Config()
	c.NextProtos = nil
	return c, nil
}
