// Package scanner lets users scan from the browser with network scanners and copiers, over eSCL (AirScan, AirPrint
// scan). A page is shown only after it has arrived completely, discarded pages leave nothing on disk, and a
// scanner is never sent settings that it does not support.
package scanner

import (
	"context"
	"embed"
	"net/netip"
	"net/url"
	"strings"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/outbound"
)

const (
	kindName     = "scanner"
	ignoreSensor = "ignore" // a value of Scanner.Sensor
)

//go:embed *.json *.html
var texts embed.FS

var namedKind = connect.Named[Scanner]{
	Name: kindName, Summary: "add network scanners (eSCL) for scanning from the browser", Texts: texts, Apart: true,
	Listing: connect.Listing{Group: connect.Inputs, Icon: "scan", Manual: "inputs.md#scan-from-the-browser"},
	Actions: []connect.Action{{Name: "find", Summary: "search the local network for scanners", Run: runFind}},
	Prepare: Scanner.withScheme,
	Fields: []connect.Field{
		{Name: "address", Example: "10.0.0.20", Form: connect.Text, About: "scanner's IP address for HTTPS, or its URL"},
		{Name: "sensor", Form: connect.Text, Control: connect.Choice, Choices: []string{"", ignoreSensor}, Fold: "more", About: "set to ignore if the scanner reports an empty feeder although it holds paper"},
		{Name: "trust", Example: "-----BEGIN CERTIFICATE-----", Form: connect.File, Fold: "network", About: "certificate (PEM) of the scanner or its certificate authority, for HTTPS"},
	},
}

// Kind is the connection kind for scanners.
var Kind = newKind()

// newKind extends the standard connection kind with the scan page.
func newKind() connect.Kind {
	k := namedKind.Kind()
	open := k.Open
	k.Adds = scanPath
	k.Open = func(s connect.Site) connect.Connection { return newScanService(s, open(s)) }
	return k
}

// Scanner holds the settings of a connection to one network scanner.
type Scanner struct {
	Address string `json:"address"` // 10.0.0.20, or the URL of the eSCL service
	// Sensor is "ignore" if a scan starts even when the scanner reports an empty feeder. Some scanners always report
	// that, and others jam if they are asked to scan without paper.
	Sensor string `json:"sensor,omitempty"`
	// Trust is the certificate (PEM) of the scanner or its certificate authority.
	Trust string `json:"trust,omitempty"`
}

// DisplayAddress returns the scanner's address as entered. It implements connect.System.
func (s Scanner) DisplayAddress() string { return s.Address }

// Check returns Invalid if the scanner's address or certificate is malformed.
func (s Scanner) Check() error {
	if s.Sensor != "" && s.Sensor != ignoreSensor {
		return doc.Errorf(doc.Invalid, "%q is not a setting of the paper sensor: use ignore, or leave it empty", s.Sensor)
	}
	_, target, err := s.endpoint()
	if err != nil {
		return err
	}
	return target.Check()
}

// withScheme returns s with https:// in front of a new address that has no scheme. A stored address without a scheme
// means HTTP.
func (s Scanner) withScheme(stored Scanner) Scanner {
	u, _, err := s.endpoint()
	if err == nil && s.Address != stored.Address && !strings.Contains(s.Address, "://") && !outbound.IsLoopbackHost(u.Hostname()) {
		u.Scheme = "https"
		s.Address = u.String()
	}
	return s
}

// hasAddress reports whether address leads to the same eSCL service as the address of s.
func (s Scanner) hasAddress(address string) bool {
	own, _, ownErr := s.endpoint()
	other, _, otherErr := Scanner{Address: address}.endpoint()
	return ownErr == nil && otherErr == nil && own.String() == other.String()
}

// endpoint returns the URL of the scanner's eSCL service and a connection policy that allows the configured IP
// address.
func (s Scanner) endpoint() (*url.URL, outbound.Target, error) {
	errInvalid := doc.Errorf(doc.Invalid, "enter the IP address of the scanner: 10.0.0.20")
	address := strings.TrimSpace(s.Address)
	if ip, err := netip.ParseAddr(address); err == nil && ip.Is6() {
		address = "[" + strings.ReplaceAll(address, "%", "%25") + "]"
	}
	if !strings.Contains(address, "://") {
		address = "http://" + address
	}
	u, err := url.Parse(address)
	if err != nil || u.User != nil || u.RawQuery != "" || u.Scheme != "http" && u.Scheme != "https" {
		return nil, outbound.Target{}, errInvalid
	}
	ip, err := netip.ParseAddr(u.Hostname())
	if err != nil {
		return nil, outbound.Target{}, errInvalid
	}
	if strings.Trim(u.Path, "/") == "" {
		u.Path = "/eSCL"
	}
	return u, outbound.Target{Private: []string{ip.WithZone("").String()}, CA: s.Trust, Device: ip.WithZone("").String()}, nil
}

// Test checks that an eSCL scanner responds at the address, by fetching its capabilities.
func (s Scanner) Test(ctx context.Context) error {
	_, err := s.openClient(ctx)
	return err
}

// Run implements connect.System. It only waits for ctx: a scanner is contacted on demand, and being switched off
// is not an error.
func (s Scanner) Run(ctx context.Context, _ *connect.Task) error {
	<-ctx.Done()
	return ctx.Err()
}
