package scanner

import (
	"cmp"
	"context"
	"net"
	"net/netip"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/miekg/dns"
	"golang.org/x/net/ipv4"

	"github.com/recto-edge/recto/node/doc"
)

// Found is a scanner discovered on the local network by mDNS.
type Found struct {
	Name    string `json:"name"`    // suggested connection name
	Model   string `json:"model"`   // as reported by the scanner
	Address string `json:"address"` // usable as the connection's address
}

// discoveryTimeout is how long to wait for mDNS responses.
const discoveryTimeout = 3 * time.Second

// serviceTypes are the DNS-SD service types of eSCL scanners, the unencrypted one first.
var serviceTypes = []string{"_uscan._tcp.local.", "_uscans._tcp.local."}

// mdnsSearch is a one-shot multicast DNS-SD query on the node's networks (RFC 6762, section 5.1), with the records
// received so far.
type mdnsSearch struct {
	// to is the address to which queries are sent.
	to net.Addr

	mu    sync.Mutex
	names map[string]string // service type by instance name
	// srv and txt hold the SRV and TXT records, by instance name.
	srv  map[string]*dns.SRV
	txt  map[string]*dns.TXT
	from map[string]netip.Addr // source address of each instance's response
	// asked is the set of instances whose SRV and TXT records have been requested.
	asked map[string]bool
}

// newMDNSSearch returns an empty mDNS search that sends its queries to the address to.
func newMDNSSearch(to net.Addr) *mdnsSearch {
	return &mdnsSearch{to: to, names: map[string]string{}, srv: map[string]*dns.SRV{}, txt: map[string]*dns.TXT{}, from: map[string]netip.Addr{}, asked: map[string]bool{}}
}

// discoverScanners searches all multicast interfaces for eSCL scanners. It runs only at a user's request.
func discoverScanners(ctx context.Context) ([]Found, error) {
	networks, err := net.Interfaces()
	if err != nil {
		return nil, err
	}
	s := newMDNSSearch(&net.UDPAddr{IP: net.IPv4(224, 0, 0, 251), Port: 5353})
	var wg sync.WaitGroup
	sent := false
	for _, n := range networks {
		if n.Flags&(net.FlagUp|net.FlagMulticast) != net.FlagUp|net.FlagMulticast || n.Flags&net.FlagLoopback != 0 {
			continue
		}
		conn, err := net.ListenUDP("udp4", nil)
		if err != nil {
			continue
		}
		p := ipv4.NewPacketConn(conn)
		if p.SetMulticastInterface(&n) != nil || p.SetMulticastTTL(255) != nil || s.sendQueries(conn, serviceTypes...) != nil {
			_ = conn.Close() // multicast does not work on this interface
			continue
		}
		sent = true
		wg.Go(func() { s.readResponses(ctx, conn) })
	}
	if wg.Wait(); !sent {
		return nil, doc.Errorf(doc.Unavailable, "this node cannot search its network: enter the address of the scanner")
	}
	return s.results(), nil
}

// sendQueries sends one multicast DNS query on conn for each of names. For the name of a service type it asks for
// the devices that offer the service (PTR). For the name of a device it asks for all records (ANY).
func (s *mdnsSearch) sendQueries(conn net.PacketConn, names ...string) error {
	for _, name := range names {
		kind := dns.TypePTR
		if !slices.Contains(serviceTypes, name) {
			kind = dns.TypeANY
		}
		q := new(dns.Msg).SetQuestion(name, kind)
		q.RecursionDesired = false
		raw, err := q.Pack()
		if err != nil {
			return err
		}
		if _, err := conn.WriteTo(raw, s.to); err != nil {
			return err
		}
	}
	return nil
}

// readResponses processes mDNS responses until discoveryTimeout passes or ctx is cancelled, and then closes the
// socket.
func (s *mdnsSearch) readResponses(ctx context.Context, conn net.PacketConn) {
	defer conn.Close()
	defer context.AfterFunc(ctx, func() { _ = conn.Close() })()
	defer time.AfterFunc(discoveryTimeout/3, func() { _ = s.sendQueries(conn, serviceTypes...) }).Stop() // the first query may be lost
	_ = conn.SetReadDeadline(time.Now().Add(discoveryTimeout))                                           // a closed socket also ends the loop
	buf := make([]byte, 9000)
	for {
		n, from, err := conn.ReadFrom(buf)
		if err != nil {
			return
		}
		at, err := netip.ParseAddrPort(from.String())
		resp := new(dns.Msg)
		if err != nil || resp.Unpack(buf[:n]) != nil {
			continue
		}
		if more := s.recordResponse(resp, at.Addr().Unmap()); len(more) > 0 {
			_ = s.sendQueries(conn, more...) // on failure the device is omitted
		}
	}
}

// recordResponse stores the DNS records of a multicast DNS response that came from the address from. It returns
// the names of the devices whose SRV or TXT record is still missing and has not been requested yet.
func (s *mdnsSearch) recordResponse(resp *dns.Msg, from netip.Addr) (incomplete []string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, r := range slices.Concat(resp.Answer, resp.Ns, resp.Extra) {
		name := strings.ToLower(r.Header().Name)
		switch r := r.(type) {
		case *dns.PTR:
			if device := strings.ToLower(r.Ptr); slices.Contains(serviceTypes, name) && s.names[device] == "" {
				s.names[device], s.from[device] = name, from
			}
		case *dns.SRV:
			s.srv[name] = r
		case *dns.TXT:
			s.txt[name] = r
		}
	}
	for name := range s.names {
		if (s.srv[name] == nil || s.txt[name] == nil) && !s.asked[name] {
			s.asked[name] = true
			incomplete = append(incomplete, name)
		}
	}
	return incomplete
}

var invalidNameChars = regexp.MustCompile(`[^a-z0-9]+`)

// results returns the scanners for which both SRV and TXT records arrived, without duplicates.
func (s *mdnsSearch) results() []Found {
	s.mu.Lock()
	defer s.mu.Unlock()
	out, seen := []Found{}, map[string]bool{}
	devices := make([]string, 0, len(s.names))
	for name := range s.names {
		devices = append(devices, name)
	}
	slices.SortFunc(devices, func(a, b string) int {
		return cmp.Or(slices.Index(serviceTypes, s.names[a])-slices.Index(serviceTypes, s.names[b]), strings.Compare(a, b))
	})
	for _, name := range devices {
		srv, txt := s.srv[name], s.txt[name]
		instance, _, _ := strings.Cut(name, "._uscan")
		if srv == nil || txt == nil || seen[instance] {
			continue
		}
		seen[instance] = true
		txtValues := map[string]string{}
		for _, entry := range txt.Txt {
			key, value, _ := strings.Cut(unescapeDNS(entry), "=")
			txtValues[strings.ToLower(key)] = value
		}
		scheme, defaultPort := "http", 80
		if s.names[name] == serviceTypes[1] {
			scheme, defaultPort = "https", 443
		}
		host, at := s.from[name].String(), strings.Trim(cmp.Or(txtValues["rs"], "eSCL"), "/")
		address := scheme + "://" + host
		if port := int(srv.Port); port != defaultPort {
			address += ":" + strconv.Itoa(port)
		}
		address += "/" + at
		model := cmp.Or(txtValues["ty"], unescapeDNS(instance))
		short := strings.Trim(invalidNameChars.ReplaceAllString(strings.ToLower(model), "-"), "-")
		out = append(out, Found{Name: cmp.Or(short[:min(len(short), 40)], "scanner"), Model: model, Address: address})
	}
	return out
}

var dnsEscape = regexp.MustCompile(`\\(\d{3}|.)`)

// unescapeDNS decodes the zone file escapes that the dns library puts in names and TXT values.
func unescapeDNS(s string) string {
	return strings.ToValidUTF8(dnsEscape.ReplaceAllStringFunc(s, func(e string) string {
		if n, err := strconv.Atoi(e[1:]); err == nil && len(e) == 4 {
			return string([]byte{byte(n)})
		}
		return e[1:]
	}), "?")
}
