// Package launch runs the recto binary as a node, for tests, benchmarks and demonstrations. It does not import the
// node, and works with earlier releases too.
package launch

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"sync"

	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/child"
	"github.com/recto-edge/recto/node/e2e/nodetest/deadline"
)

// Binary returns the path in RECTO_BIN, or else builds the checkout, once for each process.
func Binary() (string, error) {
	if path := os.Getenv("RECTO_BIN"); path != "" {
		return path, nil
	}
	return build()
}

var build = sync.OnceValues(func() (string, error) {
	dir, err := os.MkdirTemp("", "recto-bin")
	if err != nil {
		return "", err
	}
	path := filepath.Join(dir, "recto")
	if out, err := exec.Command("go", "build", "-o", path, "github.com/recto-edge/recto/cmd/recto").CombinedOutput(); err != nil {
		return "", fmt.Errorf("build recto: %w: %s", err, out)
	}
	return path, nil
})

// Node describes how to run a node. Empty settings are left to its configuration.
type Node struct {
	Binary string
	Data   string // folder
	Config string // file
	Name   string
	Listen string   // address of the API
	Peer   string   // address for other nodes
	Flags  []string // further flags
	Env    []string // nil: the environment of this process
	// Pays keeps the default, under which payment questions are asked. Otherwise WaitReady switches payments off.
	Pays bool
}

// Command returns the node's command, for StartCommand, or for a node that is to outlive this process.
func (n Node) Command() *exec.Cmd {
	args := []string{"up"}
	for _, flag := range [][2]string{
		{"--data", n.Data}, {"--config", n.Config}, {"--name", n.Name}, {"--listen", n.Listen}, {"--peer-listen", n.Peer},
	} {
		if flag[1] != "" {
			args = append(args, flag[:]...)
		}
	}
	cmd := exec.Command(n.Binary, append(args, n.Flags...)...)
	cmd.Env = n.Env
	return cmd
}

// Start starts the node without waiting for it. The node ends with this process at the latest.
func (n Node) Start(output io.Writer) (*Process, error) {
	p, err := supervise(n.Command(), output, child.Start)
	if err == nil {
		p.data, p.paysNothing = n.Data, !n.Pays
	}
	return p, err
}

// StartWithLogFile is like Start, and appends the output to the file n.Data + ".log".
func (n Node) StartWithLogFile() (*Process, error) {
	log, err := openLogFile(n.Data + ".log")
	if err != nil {
		return nil, err
	}
	defer log.Close()
	return n.Start(log)
}

// WaitReady waits until the node is ready. It fails when the node exits or ctx ends, or after deadline.Event if ctx has
// no deadline.
func (p *Process) WaitReady(ctx context.Context) (err error) {
	if _, ok := ctx.Deadline(); !ok {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, deadline.Event)
		defer cancel()
	}
	deadline.Poll(ctx, func() bool {
		err = p.checkReady(ctx)
		return err == nil || p.HasExited()
	})
	if p.HasExited() {
		return errors.Join(errors.New("the node has exited"), p.err)
	}
	return err
}

func (p *Process) checkReady(ctx context.Context) error {
	c, err := Connect(p.data)
	if err != nil {
		return err
	}
	defer c.Close()
	missing, err := c.Ready(ctx)
	if err == nil && len(missing) > 0 {
		err = fmt.Errorf("the node is not ready: %q", missing)
	}
	if err == nil && p.paysNothing {
		err = SwitchPaymentsOff(ctx, c)
	}
	return err
}

// SwitchPaymentsOff tells a node that the organisation pays nothing. On a release that lacks the setting, it allows unread
// wording instead, if the release can, which an upgrade converts.
func SwitchPaymentsOff(ctx context.Context, c *client.Client) error {
	settings, err := c.PaymentSettings(ctx)
	if doc.CodeOf(err) == doc.NotFound {
		return allowUnreadWording(ctx, c)
	}
	if err != nil || !settings.Pays {
		return err
	}
	return c.SetPaymentSettings(ctx, doc.PaymentSettings{})
}

func allowUnreadWording(ctx context.Context, c *client.Client) error {
	const path = "/api/v1/suppliers/wording"
	var settings map[string]bool
	err := c.Call(ctx, http.MethodGet, path, nil, &settings)
	if doc.CodeOf(err) == doc.NotFound || settings["allow_unread"] {
		return nil
	}
	if err != nil {
		return err
	}
	return c.Call(ctx, http.MethodPut, path, map[string]bool{"allow_unread": true}, nil)
}

// Connect returns an admin's client of the node in the folder data. The client is valid until the node restarts.
func Connect(data string) (*client.Client, error) {
	raw, err := os.ReadFile(filepath.Join(data, "local.json"))
	if err != nil {
		return nil, err
	}
	var access struct{ URL, Key, Cert string }
	if err := json.Unmarshal(raw, &access); err != nil {
		return nil, err
	}
	return client.New(access.URL, access.Key, client.TLS{Fingerprint: access.Cert})
}
