package egress

import (
	"net/netip"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// Only what an address says is looked at; nothing is dialled.
func TestMayReach_DecidesByTheAddress(t *testing.T) {
	t.Parallel()
	lan, cloud := doc.Provider{Name: "lan", LAN: true}, doc.Provider{Name: "cloud"}
	for _, c := range []struct {
		p     doc.Provider
		ip    string
		plain bool
		ok    bool
	}{
		{lan, "192.168.1.9", true, true},
		{lan, "fd00::1", true, true},
		{lan, "203.0.113.7", false, false}, // its name leads outside
		{lan, "169.254.169.254", true, false},
		{cloud, "203.0.113.7", false, true},
		{cloud, "203.0.113.7", true, false}, // without TLS
		{cloud, "10.0.0.8", false, true},    // a private way to the provider
	} {
		if err := checkResolvedAddress(c.p, netip.MustParseAddr(c.ip), c.plain); (err == nil) != c.ok {
			t.Errorf("%s at %s: %v", c.p.Name, c.ip, err)
		}
	}
}

func TestWarnings_NameTheSuccessor(t *testing.T) {
	t.Parallel()
	day := func(s string) time.Time {
		at, err := time.Parse(time.DateOnly, s)
		if err != nil {
			t.Fatal(err)
		}
		return at
	}
	old, next := presets[0], presets[1]
	on := func(p doc.Provider) doc.Provider { p.On = true; return p }
	for _, c := range []struct {
		now, want string // nothing to warn of: ""
		have      []doc.Provider
	}{
		{"2026-10-01", "", []doc.Provider{on(old)}},
		{"2026-12-20", "gpt-4o is only available until 2027-01-13: add its successor: recto llm models add gpt-6-luna", []doc.Provider{on(old)}},
		{"2026-12-20", "gpt-4o is only available until 2027-01-13: add its successor: recto llm models add gpt-6-luna", []doc.Provider{old}},
		{"2026-12-20", "gpt-4o is only available until 2027-01-13: enable its successor: recto llm models on gpt-6-luna", []doc.Provider{on(old), next}},
		{"2026-12-20", "", []doc.Provider{on(old), on(next)}},
		{"2027-01-14", "gpt-4o was retired on 2027-01-14: add its successor: recto llm models add gpt-6-luna, then recto llm models off gpt-4o", []doc.Provider{on(old)}},
		{"2027-01-14", "gpt-4o was retired on 2027-01-14: disable it with recto llm models off gpt-4o", []doc.Provider{on(old), on(next)}},
		{"2027-01-14", "", []doc.Provider{old, on(next)}},
	} {
		if got := strings.Join(Warnings(doc.LLMSettings{Providers: c.have}, day(c.now)), "; "); got != c.want {
			t.Errorf("on %s: %q, want %q", c.now, got, c.want)
		}
	}
	for _, p := range presets {
		if p.LAN {
			p.Model = "chosen by the admin"
		}
		if err := validateProvider(p); err != nil {
			t.Error(err)
		}
	}
}
