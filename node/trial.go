//go:build !chaos

package node

import (
	"context"
	"time"
)

// delayReading does nothing. Fault-injection builds (lab/chaos) compile trial_chaos.go instead of this file, and
// there it sleeps.
func delayReading(context.Context) {}

// holderPatience is how long the only node that holds the log may be unreachable. Zero selects the default of
// package members.
const holderPatience = time.Duration(0)
