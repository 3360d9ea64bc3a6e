package membership

import "testing"

// Other members are listened for on the host of the API, at ports that are the
// same everywhere unless somebody chose others.
func TestPeerAddresses(t *testing.T) {
	t.Parallel()
	for _, tt := range []struct{ listen, cluster, peer, route string }{
		{"127.0.0.1:8420", "", "127.0.0.1:8421", "127.0.0.1:8422"},
		{":443", "", ":8421", ":8422"},
		{"127.0.0.1:8421", "", "127.0.0.1:8422", "127.0.0.1:8423"},
		{"127.0.0.1:8422", "", "127.0.0.1:8423", "127.0.0.1:8424"},
		{"[fd00::7]:8420", "", "[fd00::7]:8421", "[fd00::7]:8422"},
		{"127.0.0.1:0", "", "127.0.0.1:0", "127.0.0.1:0"},
		{"127.0.0.1:8420", "10.0.0.7:9000", "10.0.0.7:9000", "10.0.0.7:9001"},
	} {
		peer := peerAddr(Address{API: tt.listen, Peer: tt.cluster})
		route, err := nextPortAddr(peer)
		if err != nil || peer != tt.peer || route != tt.route {
			t.Errorf("listen %s, cluster.listen %q: members on %s, routes on %s, %v; want %s and %s", tt.listen, tt.cluster, peer, route, err, tt.peer, tt.route)
		}
	}
	if _, err := nextPortAddr("a:65535"); err == nil {
		t.Error("there is a port after the last")
	}
	if (Address{}).DisplayName() == "" {
		t.Error("a machine without a name")
	}
	if got := (Address{Name: "cellar-1"}).DisplayName(); got != "cellar-1" {
		t.Errorf("called %q", got)
	}
}

// A new machine that runs the command can be reached by the others.
func TestJoinCommand(t *testing.T) {
	t.Parallel()
	a := Address{API: ":8420"}
	if got, want := joinCommand(a, "10.0.0.5:8421", "rct1.a"), "recto up --listen :8420 --join 10.0.0.5:8421 --token rct1.a"; got != want {
		t.Errorf("%s, want %s", got, want)
	}
	a.PlainHTTP = true
	if got, want := joinCommand(a, "[fd00::7]:8421", "t"), "recto up --listen :8420 --plain-http --join [fd00::7]:8421 --token t"; got != want {
		t.Errorf("%s, want %s", got, want)
	}
	a = Address{API: "127.0.0.1:8420"}
	if got, want := joinCommand(a, "127.0.0.1:8421", "t"), "recto up --join 127.0.0.1:8421 --token t"; got != want {
		t.Errorf("%s, want %s", got, want)
	}
}
