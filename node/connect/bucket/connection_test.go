package bucket

import (
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// An object that can never be read is named and troubles nobody; results that cannot be written do.
func TestConnectionStatus(t *testing.T) {
	t.Parallel()
	listed := time.Now()
	for name, c := range map[string]struct {
		b     doc.Bucket
		state doc.ConnectionState
		cause bool
	}{
		"all taken":       {doc.Bucket{}, doc.ConnectionOK, false},
		"an empty object": {doc.Bucket{Refused: 1}, doc.ConnectionOK, true},
		"an archived one": {doc.Bucket{Waiting: 1, Stuck: 1}, doc.ConnectionTrouble, true},
		"no tags":         {doc.Bucket{Notes: []string{"objects are not tagged: this server cannot do that"}}, doc.ConnectionOK, true},
		"no results":      {doc.Bucket{Notes: []string{"objects are not tagged: x", doc.ResultsWait + "the key may not write"}}, doc.ConnectionTrouble, true},
	} {
		c.b.ListedAt = &listed
		if got := ConnectionStatus(c.b); got.State != c.state || (got.Cause != nil) != c.cause {
			t.Errorf("%s: %s", name, got)
		}
	}
}
