package accessscope

import (
	"context"
	"testing"
)

func TestSees(t *testing.T) {
	t.Parallel()
	contracts, mailroom := Scope{Types: []string{"contract"}}, Scope{Sources: []string{"key:k7", "folder:/srv/in"}}
	both := Scope{Types: contracts.Types, Sources: mailroom.Sources}
	for _, c := range []struct {
		s            Scope
		kind, sender string
		want         bool
	}{
		{Scope{}, "", "", true},
		{Scope{}, "invoice", "user:ada", true},
		{contracts, "contract", "user:ada", true},
		{contracts, "invoice", "user:ada", false},
		{contracts, "", "user:ada", false}, // it has no type yet
		{mailroom, "", "key:k7", true},
		{mailroom, "invoice", "key:k7/carla", true},
		{mailroom, "invoice", "key:k77", false},
		{mailroom, "invoice", "", false},
		{mailroom, "invoice", "folder:/srv/in/carla", true},
		{mailroom, "invoice", "folder:/srv/inner", false},
		{both, "contract", "user:ada", true},
		{both, "invoice", "key:k7", true},
		{both, "invoice", "user:ada", false},
		{Nobody, "", "", false},
		{Nobody, "invoice", "user:ada", false},
	} {
		if got := c.s.Allows(c.kind, c.sender); got != c.want {
			t.Errorf("%+v sees %q of %q: %v", c.s, c.kind, c.sender, got)
		}
	}
}

func TestContextsCarryIt(t *testing.T) {
	t.Parallel()
	if FromContext(t.Context()).IsRestricted() {
		t.Error("the node's own work is limited")
	}
	ctx := NewContext(t.Context(), Nobody)
	if inner := context.WithoutCancel(ctx); FromContext(inner).Allows("invoice", "user:ada") || !FromContext(Unrestricted(inner)).Allows("invoice", "user:ada") {
		t.Error("a context lost its sight, or never gets it back")
	}
	if s := (Scope{Types: []string{" b", "a", "", "b"}}).Clean(); !s.Equal(Scope{Types: []string{"a", "b"}}) {
		t.Errorf("clean: %+v", s)
	}
}
