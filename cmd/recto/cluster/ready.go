package cluster

import (
	"context"
	"flag"
	"fmt"
	"strings"
	"time"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/sys/container"
)

// Ready is the command "recto nodes ready".
var Ready = cli.Command{
	Name:    "nodes ready",
	Summary: "exit with 0 if the node is ready and with 1 if not; the health check for containers",
	NoJSON:  true,
	Run:     runReady,
}

// runReady implements "recto nodes ready". Unlike "recto health", it ignores problems that do not stop the node from
// serving requests, because a container engine may restart an unhealthy container.
func runReady(ctx context.Context, s cli.Session, args []string) error {
	var timeout time.Duration
	connect, _, err := s.ParseRemote(args, 0, 0, func(fs *flag.FlagSet) {
		fs.DurationVar(&timeout, "timeout", 8*time.Second, "how long to wait for the node")
	})
	if err != nil {
		return err
	}
	// Remote workers use the same image, and so inherit its health check.
	if len(args) == 0 && container.RunsCommand(Worker.Name) {
		_, err := fmt.Fprintln(s.Out, "this container runs a remote worker, which has no readiness check")
		return err
	}
	c, err := connect()
	if err != nil {
		return err
	}
	defer c.Close()
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	missing, err := c.Ready(ctx)
	if err != nil {
		return err
	}
	if len(missing) > 0 {
		return fmt.Errorf("the node is not ready: %s; run recto health for details", strings.Join(missing, ", "))
	}
	_, err = fmt.Fprintln(s.Out, "ready")
	return err
}
