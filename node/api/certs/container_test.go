package certs

import (
	"log/slog"
	"testing"
)

func TestHostNameChange(t *testing.T) {
	t.Parallel()
	c, err := Open(Files{Dir: t.TempDir(), Logger: slog.New(slog.DiscardHandler)}, "")
	if err != nil {
		t.Fatal(err)
	}
	for _, tt := range []struct {
		hostName string
		renewed  bool
	}{
		{"3f9a0c71be42", false},
		{"recto-new-name", true},
		{"b07d11e5c9a3", false},
		{"recto-new-name", false},
	} {
		before := c.cert.Leaf
		c.hostName = func() (string, error) { return tt.hostName, nil }
		if err := c.load(); err != nil {
			t.Fatal(err)
		}
		if renewed := !c.cert.Leaf.Equal(before); renewed != tt.renewed {
			t.Errorf("host name %s: certificate renewed: %v, want %v", tt.hostName, renewed, tt.renewed)
		}
	}
}
