package doctor

import (
	"fmt"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/config"
)

func TestReportsTheStoreOfTheRunningNode(t *testing.T) {
	t.Parallel()
	for store, want := range map[string]Severity{"the data folder": Good, "the S3 bucket docs at minio:9000": Warn} {
		var got string
		checkRunningStore(config.Default(), client.Status{Store: store}, func(_ string, v Severity, format string, args ...any) {
			got = string(v) + " " + fmt.Sprintf(format, args...)
		})
		if !strings.HasPrefix(got, string(want)+" the running node stores originals in "+store) {
			t.Errorf("for %s: %q", store, got)
		}
	}
}
