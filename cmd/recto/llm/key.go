package llm

import (
	"context"
	"fmt"
	"io"
	"strings"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// setProviderKey reads a provider's API key from standard input and stores it for all nodes. This keeps the key
// out of the shell history and the process list. An empty key removes the stored one.
func setProviderKey(ctx context.Context, s cli.Session, c *client.Client, name string) error {
	const longest = 1 << 12
	terminal.Fprintf(s.Err, "the key of %s, then Enter and Ctrl-D: ", name)
	raw, err := io.ReadAll(io.LimitReader(s.In, longest))
	if err != nil {
		return fmt.Errorf("read the key: %w", err)
	}
	key := strings.TrimSpace(string(raw))
	if err := c.SetCloudKey(ctx, name, key); err != nil {
		return err
	}
	if key == "" {
		_, err = terminal.Fprintf(s.Out, "the key of %s is removed\n", name)
	} else {
		_, err = terminal.Fprintf(s.Out, "all members have the key of %s; next: recto cloud test %s\n", name, name)
	}
	return err
}
