package unattended

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/porttest"
	"github.com/recto-edge/recto/node/e2e/nodetest/deadline"
	"github.com/recto-edge/recto/node/e2e/nodetest/launch"
)

// node is a process of the binary.
type node struct {
	t                              *testing.T
	binary, name, data, addr, peer string
	running                        *launch.Process
	env                            []string // further settings
}

// newNode prepares a node with an empty data folder. If the test fails, it shows the end of the node's log.
func newNode(t *testing.T, binary, name string) *node {
	n := &node{t: t, binary: binary, name: name, data: t.TempDir(), addr: porttest.Addr(t), peer: porttest.Addr(t)}
	t.Cleanup(func() {
		n.kill()
		if log, err := os.ReadFile(n.data + ".log"); t.Failed() && err == nil {
			t.Logf("log of %s:\n%s", name, log[max(0, len(log)-8000):])
		}
	})
	return n
}

// command returns a command of the binary that ignores the caller's environment, and so reaches only this node.
func (n *node) command(args ...string) *exec.Cmd {
	cmd := exec.CommandContext(n.t.Context(), n.binary, args...) //nolint:gosec // the binary under test
	cmd.Env = n.environment()
	return cmd
}

func (n *node) environment() []string {
	return append([]string{
		"RECTO_HOME=" + n.data, "RECTO_WORKERS=1", "HOME=" + filepath.Dir(n.data), "TMPDIR=" + os.TempDir(), "TZ=UTC",
	}, n.env...)
}

func (n *node) start(flags ...string) {
	var err error
	n.running, err = launch.Node{
		Binary: n.binary, Data: n.data, Name: n.name, Listen: n.addr, Peer: n.peer, Flags: flags, Env: n.environment(),
	}.StartWithLogFile()
	must(n.t, err)
}

func (n *node) kill() { n.running.Kill() }

// run runs a command, and returns an error with its output if it fails.
func (n *node) run(stdin string, args ...string) error {
	cmd := n.command(args...)
	cmd.Stdin = strings.NewReader(stdin)
	if out, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("recto %s on %s: %w: %s", strings.Join(args, " "), n.name, err, out)
	}
	return nil
}

// send sends a request with the node's local key.
func (n *node) send(method, path string, body []byte) (status int, response []byte, err error) {
	var local struct{ Key string }
	raw, err := os.ReadFile(filepath.Join(n.data, "local.json"))
	if err == nil {
		err = json.Unmarshal(raw, &local)
	}
	if err != nil {
		return 0, nil, err
	}
	r, err := http.NewRequestWithContext(n.t.Context(), method, "http://"+n.addr+path, bytes.NewReader(body))
	if err != nil {
		return 0, nil, err
	}
	r.Header.Set("Authorization", "Bearer "+local.Key)
	if json.Valid(body) {
		r.Header.Set("Content-Type", "application/json")
	}
	resp, err := (&http.Client{Timeout: deadline.Request}).Do(r)
	if err != nil {
		return 0, nil, err
	}
	defer func() { _ = resp.Body.Close() }()
	response, err = io.ReadAll(resp.Body)
	return resp.StatusCode, response, err
}

// call calls the API, and decodes the response into out unless that is nil.
func (n *node) call(method, path string, body []byte, out any) error {
	status, response, err := n.send(method, "/api/v1"+path, body)
	switch {
	case err != nil:
		return err
	case status >= http.StatusBadRequest:
		return fmt.Errorf("%s %s on %s: %d %s", method, path, n.name, status, response)
	case out != nil:
		return json.Unmarshal(response, out)
	}
	return nil
}

func (n *node) get(path string, out any) error { return n.call(http.MethodGet, path, nil, out) }

func (n *node) checkReady() error {
	status, response, err := n.send(http.MethodGet, "/readyz", nil)
	if err == nil && status != http.StatusOK {
		return fmt.Errorf("%s is not ready: %s", n.name, response)
	}
	return err
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
