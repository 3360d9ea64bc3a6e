package station

import (
	"cmp"
	"net"
	"net/url"
	"strconv"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/ui"
)

// protocolField is one protocol in the form that enables protocols.
type protocolField struct {
	Name, Port string
	Enabled    bool
	Configured bool            // set in this node's configuration, and so read-only
	Problems   []ui.Connection // of the nodes that cannot listen
}

// addProtocolForm adds the state of each protocol to v, unless v holds a submitted form.
func (s *Stations) addProtocolForm(v *pageView) {
	if s.serverFor("sftp").address() != "" {
		v.HostKeys = s.hostKeyFingerprints()
	}
	if v.Protocols == nil {
		stored, _ := s.storedProtocols().Lookup()
		v.LocalOnly = stored.LocalOnly
		for _, w := range s.servers {
			port, enabled := stored.Ports[w.name]
			v.Protocols = append(v.Protocols, protocolField{Name: w.name, Enabled: enabled, Port: strconv.Itoa(cmp.Or(port, defaultPorts[w.name]))})
		}
	}
	statuses := s.site.How()
	for i, w := range s.servers {
		field := &v.Protocols[i]
		if field.Configured = w.configured != ""; field.Configured {
			_, field.Port, _ = net.SplitHostPort(w.configured)
			field.Enabled = true
		}
		for _, c := range statuses {
			if c.Kind == kindName && c.Name == w.name && c.IsFailing() {
				field.Problems = append(field.Problems, api.ConnectionView(c))
			}
		}
	}
}

// saveProtocols stores the submitted protocols and returns the URL to redirect to.
func (s *Stations) saveProtocols(r *api.Request, form url.Values) (string, error) {
	stored, _ := s.storedProtocols().Lookup()
	next := protocols{Ports: map[string]int{}, LocalOnly: form.Get("reach") == "local"}
	for _, w := range s.servers {
		if port, enabled := stored.Ports[w.name]; w.configured != "" && enabled { // other nodes use the stored port
			next.Ports[w.name] = port
		} else if w.configured == "" && form.Has(w.name) {
			next.Ports[w.name], _ = strconv.Atoi(form.Get(w.name + "_port")) // 0 is refused below
		}
	}
	return setupPath, s.setProtocols(r.Context(), next)
}

// renderProtocolError renders the setup page with the submitted protocols and an error message.
func (s *Stations) renderProtocolError(r *api.Request, form url.Values, message string) error {
	v := pageView{Error: message, LocalOnly: form.Get("reach") == "local"}
	for _, w := range s.servers {
		v.Protocols = append(v.Protocols, protocolField{Name: w.name, Enabled: form.Has(w.name), Port: form.Get(w.name + "_port")})
	}
	return s.render(r, v)
}
