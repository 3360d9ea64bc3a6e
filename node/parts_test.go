package node

import (
	"context"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestParts_NameWhatIsMissing(t *testing.T) {
	t.Parallel()
	p := newParts("broker", "index")
	if got := p.missing(); len(got) != 2 {
		t.Errorf("missing %v, want both", got)
	}
	if !p.set("broker", partOK, "") || p.set("broker", partOK, "") {
		t.Error("set says a change where there is none, or none where there is one")
	}
	p.check("index", doc.Errorf(doc.Unavailable, "no answer"))
	if got := strings.Join(p.missing(), "; "); got != "index: down: no answer" {
		t.Errorf("missing %q", got)
	}
	p.set("index", partBehind, "by two")
	if got := p.missing(); len(got) != 0 {
		t.Errorf("missing %v, and what is behind works", got)
	}
}

// A part that hangs on its way out does not keep the process: it is named, and what it
// hangs in is written down.
func TestStopOrLeave(t *testing.T) {
	t.Parallel()
	n := &Node{}
	n.onStop("broker", func(context.Context) error { select {} })
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	var stacks strings.Builder
	err := n.stopOrLeave(ctx, &stacks)
	if err == nil || !strings.Contains(err.Error(), "broker did not stop") {
		t.Errorf("got %v", err)
	}
	if !strings.Contains(stacks.String(), "TestStopOrLeave") {
		t.Errorf("what it hangs in is not written:\n%s", stacks.String())
	}
}
