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
	const maxKeyBytes = 1 << 12
	terminal.Fprintf(s.Err, "Type the API key of %s, then press Enter and Ctrl-D: ", name)
	raw, err := io.ReadAll(io.LimitReader(s.In, maxKeyBytes))
	if err != nil {
		return fmt.Errorf("read the key: %w", err)
	}
	key := strings.TrimSpace(string(raw))
	if err := c.SetLLMKey(ctx, name, key); err != nil {
		return err
	}
	if key == "" {
		return s.Report(cli.Result{"name": name, "has_key": false}, "the API key of %s was removed\n", name)
	}
	return s.Report(cli.Result{"name": name, "has_key": true}, "all nodes have the API key of %s; next: recto llm models test %s\n", name, name)
}
