package e2e_test

import (
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/child"
	"github.com/recto-edge/recto/node/e2e/nodetest/launch"
)

// TestUnsupportedVersion upgrades three nodes of RECTO_UNSUPPORTED, a binary that is older than cluster.OldestVersion.
func TestUnsupportedVersion(t *testing.T) {
	old := os.Getenv("RECTO_UNSUPPORTED")
	if old == "" {
		t.Skip("RECTO_UNSUPPORTED does not name a binary older than 0.15.0")
	}
	t.Parallel()
	first := newProcess(t)
	first.bin = old
	a := startRotationNode(first)
	a.addSecret()
	b, c := a.addPeer(old), a.addPeer(old)
	a.command("", "nodes", "--wait")

	// A rolling upgrade is refused, and the former binary still starts.
	c.install("")
	c.wantVersionRefusal()
	c.install(old)
	c.ready()
	c.awaitSecret()
	a.command("", "nodes", "--wait")

	// Stopping all nodes works, although their records name the former version.
	for _, n := range []rotationNode{a, b, c} {
		n.kill()
	}
	a.install("")
	a.until("the first node waits", func() bool { return strings.Contains(a.log.String(), "until a majority of the nodes is upgraded") })
	b.install("")
	a.ready()
	b.ready()

	// A node that was left out is kept out, and so are new nodes and remote workers of its version.
	c.install(old)
	a.until("health names the version", func() bool {
		_, body, _ := a.call(http.MethodGet, "/api/v1/health", nil)
		return strings.Contains(string(body), "is incompatible with this cluster")
	})
	if status, _, _ := c.call(http.MethodGet, "/readyz", nil); status == http.StatusOK {
		t.Error("the node that was left out is ready")
	}
	c.install("")
	c.ready()
	c.awaitSecret()
	var token doc.JoinToken
	a.ask(http.MethodPost, "/api/v1/cluster/tokens", "{}", http.StatusCreated, &token)
	joining := rotationNode{process: newProcess(t)}
	joining.configure(fmt.Sprintf("cluster.join = %q\ncluster.token = %q\n", a.peer, token.Token))
	joining.install(old)
	joining.wantVersionRefusal()
	a.wantWorkerRefused(old)
}

// install restarts the node with the binary bin, or with this build.
func (n rotationNode) install(bin string) {
	n.kill()
	n.bin = bin
	n.start()
}

const versionRemedy = "to 0.15.0 first, or stop them all and upgrade them together"

func (n rotationNode) wantVersionRefusal() {
	n.t.Helper()
	for limit := time.Now().Add(patience); !n.running.HasExited() && time.Now().Before(limit); {
		time.Sleep(50 * time.Millisecond)
	}
	if !n.running.HasExited() || n.running.Wait() == nil || !strings.Contains(n.log.String(), versionRemedy) {
		n.t.Fatal("the node has not failed with the remedy")
	}
	n.t.Log(n.log.Tail(300))
}

func (n rotationNode) wantWorkerRefused(bin string) {
	n.t.Helper()
	invited, err := n.api.InviteWorkers(n.t.Context(), "hall")
	n.check(err)
	dir := n.t.TempDir()
	cmd := exec.Command(bin, "worker", "--join", n.peer, "--token", invited.Token, "--cache", dir)
	worker, err := launch.StartCommand(cmd, filepath.Join(dir, "log"), child.Start)
	n.check(err)
	defer worker.Kill()
	n.until("the remote worker is refused", func() bool {
		out, _ := os.ReadFile(filepath.Join(dir, "log"))
		// A worker with other models refuses the cluster before it asks for a document.
		return strings.Contains(string(out), versionRemedy) || strings.Contains(string(out), "different models")
	})
}
