//go:build chaos

package node

import (
	"context"
	"fmt"
	"os"
	"strconv"
	"time"

	"github.com/recto-edge/recto/node/membership"
	"github.com/recto-edge/recto/node/sys/background"
)

// delayReading sleeps for RECTO_CHAOS_DELAY, which slows document processing without using CPU.
func delayReading(ctx context.Context) { background.Sleep(ctx, readingDelay) }

var readingDelay, _ = time.ParseDuration(os.Getenv("RECTO_CHAOS_DELAY")) // unset: no delay

// holderPatience is how long the only node that holds the log may be unreachable before the other nodes create a
// new log. RECTO_CHAOS_HOLDER sets it.
var holderPatience, _ = time.ParseDuration(os.Getenv("RECTO_CHAOS_HOLDER"))

// trialLevel is set by the linker to the highest feature level that this build claims to support, so that an
// upgrade can be tested before a new level exists.
var trialLevel string

func init() {
	if trialLevel == "" {
		return
	}
	highest, err := strconv.Atoi(trialLevel)
	if err != nil {
		panic(fmt.Sprintf("node.trialLevel: %v", err))
	}
	membership.Levels[1] = highest
}
