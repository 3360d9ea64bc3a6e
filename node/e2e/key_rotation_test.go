package e2e_test

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/recovery"
	"github.com/recto-edge/recto/node/e2e/nodetest"
	"github.com/recto-edge/recto/node/e2e/nodetest/launch"
)

// rotationNode is a node in its own process, with a client.
type rotationNode struct {
	*process
	api *client.Client
}

func (n rotationNode) check(err error) {
	n.t.Helper()
	if err != nil {
		n.t.Fatal(err)
	}
}

func startRotationNode(p *process) rotationNode {
	p.start()
	p.ready()
	n := rotationNode{process: p}
	access, err := node.LocalAccess(p.data)
	n.check(err)
	n.api, err = client.New(access.URL, access.Key, client.TLS{})
	n.check(err)
	p.t.Cleanup(func() { n.api.Close() })
	return n
}

// addPeer starts bin, or this build, as another node of n's cluster.
func (n rotationNode) addPeer(bin string) rotationNode {
	token, err := n.api.JoinToken(n.t.Context(), time.Hour)
	n.check(err)
	p := newProcess(n.t)
	p.bin = bin
	p.configure(fmt.Sprintf("cluster.join = %q\ncluster.token = %q\n", n.peer, token.Token))
	return startRotationNode(p)
}

// run runs a command of this build against the node, and returns its output.
func (n rotationNode) run(args ...string) string {
	n.t.Helper()
	bin, err := launch.Binary()
	n.check(err)
	out, err := exec.CommandContext(n.t.Context(), bin, append(args, "--data", n.data)...).CombinedOutput()
	if err != nil {
		n.t.Fatalf("recto %v: %v: %s", args, err, out)
	}
	return string(out)
}

// addSecret adds a webhook, whose whole setting is stored encrypted.
func (n rotationNode) addSecret() {
	receiver := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
	n.t.Cleanup(receiver.Close)
	_, err := n.api.AddWebhook(n.t.Context(), doc.WebhookSetting{Name: "erp", URL: receiver.URL, Private: []string{"127.0.0.1"}})
	n.check(err)
}

func (n rotationNode) awaitSecret() {
	n.t.Helper()
	n.until("the node can use the webhook", func() bool {
		result, err := n.api.TestWebhook(n.t.Context(), "erp")
		return err == nil && result.Status == http.StatusOK
	})
}

func (n rotationNode) readKeyFile() []byte {
	raw, _ := os.ReadFile(filepath.Join(n.data, "seal.json"))
	return raw
}

func (n rotationNode) awaitKeys(count int) {
	n.t.Helper()
	n.until(fmt.Sprint("the node has ", count, " keys"), func() bool {
		var keys map[string]string
		return json.Unmarshal(n.readKeyFile(), &keys) == nil && len(keys) == count
	})
}

func TestKeyRotation_ThreeNodes(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	a := startRotationNode(newProcess(t))
	a.addSecret()
	stream, err := a.api.Backup(t.Context())
	a.check(err)
	backup, err := io.ReadAll(stream)
	a.check(errors.Join(err, stream.Close()))
	restore := func(n rotationNode) *recovery.RestoreReport {
		restored, err := n.api.Restore(t.Context(), bytes.NewReader(backup), int64(len(backup)))
		n.check(err)
		n.awaitSecret()
		return restored.Report
	}
	if out := a.run("nodes", "rotate-key"); strings.HasPrefix(out, "0 ") || !strings.Contains(out, "with the new key") {
		t.Errorf("the command prints %q", out)
	}
	if report := restore(a); len(report.Kept)+len(report.SetUpAgain) > 0 {
		t.Errorf("restoring an older backup reports %+v", report)
	}

	// Nodes that join later also fetch the former key.
	b, c := a.addPeer(""), a.addPeer("")
	a.run("nodes", "--wait", "--min-nodes", "3")
	c.awaitKeys(2)
	c.kill()
	rotation, err := b.api.RotateSecretsKey(t.Context())
	if err != nil || rotation.Reencrypted == 0 || len(rotation.PendingNodes) != 1 || len(rotation.Unreadable) > 0 {
		t.Fatalf("rotation while a node is down: %+v, %v", rotation, err)
	}

	// The node that created the key dies before the third node returns.
	b.kill()
	c.log.Reset()
	c.start()
	c.awaitKeys(3)
	for _, n := range []rotationNode{a, c} {
		n.awaitSecret()
		if strings.Contains(n.log.String(), "cannot decrypt") {
			t.Errorf("the node at %s failed to read a secret", n.addr)
		}
	}
	a.kill()
	c.kill()

	// With a copy of the key file, a new cluster reads the secrets of the oldest backup.
	fresh := newProcess(t)
	a.check(os.MkdirAll(fresh.data, 0o700))
	a.check(os.WriteFile(filepath.Join(fresh.data, "seal.json"), c.readKeyFile(), 0o600))
	if report := restore(startRotationNode(fresh)); len(report.SetUpAgain) > 0 {
		t.Errorf("restoring into a new cluster reports %+v", report)
	}
}

func TestKeyRotation_DuringUpgrade(t *testing.T) {
	previous := os.Getenv("RECTO_PREVIOUS")
	if previous == "" {
		t.Skip("RECTO_PREVIOUS does not name an earlier binary")
	}
	t.Parallel()
	a := startRotationNode(newProcess(t))
	a.addSecret()
	a.addPeer("")
	old := a.addPeer(previous)
	old.awaitSecret()
	a.run("nodes", "--wait", "--min-nodes", "3")
	a.run("nodes", "rotate-key")
	old.awaitKeys(2)
	old.awaitSecret()
}

func TestSession_OutlivesTheNodeThatOpenedIt(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	site := nodetest.Start(t, 3)
	first := atMember(t, site, site.Members[0])
	anna := first.person(first.key("admin", ""), "anna", "admin", "")
	for _, m := range site.Members { // before any of them has needed it
		first.await(m.Name+" has the key for secrets", func() bool {
			_, err := os.Stat(filepath.Join(m.Data, "seal.json"))
			return err == nil
		})
	}
	site.Members[0].Stop()
	wantSession := func(m *nodetest.Member) {
		s := atMember(t, site, m)
		s.await(m.Name+" accepts the session", func() bool {
			status, _ := s.send(anna, "GET", "/api/v1/users", "")
			return status == http.StatusOK
		})
	}
	wantSession(site.Members[1])
	first.await("the key is rotated", func() bool {
		rotation, err := site.Members[1].RotateSecretsKey(t.Context())
		return err == nil && rotation.Reencrypted > 0
	})
	wantSession(site.Members[2])
}
