package filing

import (
	"encoding/json"
	"testing"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
)

func TestRetentionWaitsForFiling(t *testing.T) {
	t.Parallel()
	letter := referral("m", 3, "P", "N")
	letter.Result.Type = "letter"
	for _, c := range []struct {
		name, state                               string
		isLetter, existing, isAcknowledged, waits bool
	}{
		{name: "filed", state: `{"address":"/dms"}`, isAcknowledged: true},
		{name: "not reached", state: `{"address":"/dms"}`, waits: true},
		{name: "never of a filed type", state: `{"address":"/dms"}`, isLetter: true},
		{name: "failed", state: `{"address":"/dms","failed":["m"]}`, isAcknowledged: true, waits: true},
		{name: "scan not started", existing: true, isAcknowledged: true, waits: true},
		{name: "not scanned", state: `{"address":"/dms","existing":"referral","scanning":true,"after":"a"}`, existing: true, isAcknowledged: true, waits: true},
		{name: "scanned", state: `{"address":"/dms","existing":"referral","scanning":true,"after":"m"}`, existing: true, isAcknowledged: true},
	} {
		r := referral("m", 3, "P", "N")
		if c.isLetter {
			r = letter
		}
		settings := Filing{Address: "/dms", Types: []string{"referral"}, Existing: c.existing}
		if got := awaits(connect.SystemState[Filing]{Setting: settings, State: json.RawMessage(c.state)}, r, c.isAcknowledged); got != c.waits {
			t.Errorf("%s: awaits = %v", c.name, got)
		}
	}
}

func TestFiling_IsRefusedBesideAnEarlierRelease(t *testing.T) {
	t.Parallel()
	site := connect.Site{CheckUpgraded: func() error { return doc.Errorf(doc.Conflict, "upgrade all nodes first") }}
	if err := checkOnNode(site, "dms", map[string]Filing{"dms": {Address: t.TempDir()}}); doc.CodeOf(err) != doc.Conflict {
		t.Errorf("got %v", err)
	}
}
