package outbound

import (
	"io"
	"net/netip"
	"net/url"
	"strings"
	"testing"
)

// Only judged: nothing is sent to any of them.
func TestAllowed(t *testing.T) {
	t.Parallel()
	check := func(addr string, plain bool) error {
		_, err := new(policy).checkAddress(Target{Private: []string{"10.1.0.0/16", "::1"}, Plain: plain}, netip.MustParseAddr(addr))
		return err
	}
	for addr, want := range map[string]bool{
		"10.1.2.3": true, "::ffff:10.1.2.3": true, "10.2.0.1": false, "::1": true, "127.0.0.1": false, "::ffff:127.0.0.1": false,
		"172.16.0.1": false, "192.168.0.1": false, "169.254.1.1": false, "100.64.0.1": false, "0.0.0.0": false, "224.0.0.1": false, "255.255.255.255": false,
		"fe80::1%eth0": false, "fc00::1": false, "64:ff9b::a01:203": false, "2002:a01:203::1": false, "2001:db8::1": false,
		"9.9.9.9": true, "2620:fe::fe": true,
	} {
		if got := check(addr, false) == nil; got != want {
			t.Errorf("%s: %v", addr, got)
		}
	}
	if check("9.9.9.9", true) == nil || check("10.1.2.3", true) != nil {
		t.Error("plain http is for named addresses")
	}
}

func TestExplain_ClosedConnection(t *testing.T) {
	t.Parallel()
	err := Explain(&url.Error{Op: "Post", URL: "https://chat.example/secret", Err: io.EOF})
	if text := err.Error(); !strings.Contains(text, "closed the connection") || strings.Contains(text, "secret") {
		t.Errorf("got %q, want an explanation without the URL", text)
	}
}
