package doc_test

import (
	"errors"
	"fmt"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestConnection_SaysWhyWhatToDoAndWhatWaits(t *testing.T) {
	t.Parallel()
	refused := doc.NewCause("key_refused", "%[1]s does not accept the key", "set another with: recto cloud key %[1]s", "openai 100%[1]s")
	for want, c := range map[string]doc.Connection{
		"works":                                  {State: doc.ConnectionOK},
		"paused; 1 message waiting":              {State: doc.ConnectionPaused, Waits: &doc.Backlog{Count: 1, Of: "messages"}},
		"trouble; 12 changes waiting":            {State: doc.ConnectionTrouble, Waits: &doc.Backlog{Count: 12, Of: "changes"}},
		"switched off":                           {State: doc.ConnectionOff},
		"the disk is full":                       {State: doc.ConnectionTrouble, Cause: doc.NewCause("full", "the disk is full", "")},
		"works; unknown number of files waiting": {State: doc.ConnectionOK, Waits: &doc.Backlog{Count: -1, Of: "files"}},
		"openai 100%[1]s does not accept the key: set another with: recto cloud key openai 100%[1]s": {State: doc.ConnectionTrouble, Cause: refused},
	} {
		if got := c.String(); got != want {
			t.Errorf("got  %q\nwant %q", got, want)
		}
	}
	var cause *doc.Cause
	if !errors.As(fmt.Errorf("ask: %w", refused), &cause) || cause.Code != "key_refused" {
		t.Errorf("the cause is lost in an error: %v", cause)
	}
}

func TestConnection_IDsDiffer(t *testing.T) {
	t.Parallel()
	seen := map[string]bool{}
	for _, c := range []doc.Connection{{Kind: "bucket", Name: "in"}, {Kind: "webhook", Name: "in"}, {Kind: "folder", Name: "/in", Member: "a"}, {Kind: "folder", Name: "/in", Member: "b"}} {
		if seen[c.ID()] {
			t.Errorf("%s stands for two", c.ID())
		}
		seen[c.ID()] = true
	}
}
