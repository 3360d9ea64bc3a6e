package e2e_test

import (
	"context"
	"encoding/json"
	"maps"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/porttest"
	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/changes"
	"github.com/recto-edge/recto/node/e2e/nodetest"
	"github.com/recto-edge/recto/node/e2e/nodetest/child"
	"github.com/recto-edge/recto/node/e2e/nodetest/launch"
)

// manualReceiver is the webhook receiver of the API guide, run as the guide prints it. Call connect before the first
// upload, and expectFinished after each change.
type manualReceiver struct {
	t       *testing.T
	python  string
	dir     string // has the script, its log and its database
	addr    string
	env     []string
	secret  string
	node    *client.Client
	types   []string
	running *launch.Process
}

// receivedResult is the message that the receiver has stored about a finished document.
type receivedResult struct {
	comparedResult
	Complete bool              `json:"complete"` // false if the values were fetched
	Fields   map[string]string `json:"fields"`
}

// comparedResult has the members in which the receiver must agree with the API.
type comparedResult struct {
	Revision       uint64 `json:"revision"`
	Data           any    `json:"data"`
	DataCurrency   any    `json:"data_currency"`
	DataCurrencies any    `json:"data_currencies"`
	Verdict        any    `json:"verdict"`
	Payment        any    `json:"payment"`
}

// newManualReceiver extracts the receiver from the guide. connect or connectFolder starts it.
func newManualReceiver(t *testing.T) *manualReceiver {
	t.Helper()
	r := &manualReceiver{t: t, python: testenv.Tool(t, "python3"), dir: t.TempDir(), addr: porttest.Addr(t)}
	guide, err := os.ReadFile(filepath.Join(readmeRoot, "docs/api.md"))
	r.check(err)
	_, section, _ := strings.Cut(string(guide), "## Receive results")
	_, code, _ := strings.Cut(section, "```python\n")
	script, _, found := strings.Cut(code, "```")
	if !found {
		t.Fatal("the API guide has no receiver")
	}
	r.check(os.WriteFile(filepath.Join(r.dir, "receiver.py"), []byte(script), 0o600))
	t.Cleanup(func() {
		r.kill()
		if log, err := os.ReadFile(filepath.Join(r.dir, "log")); err == nil && t.Failed() {
			t.Logf("end of the receiver's log:\n%s", tail(string(log), 3000))
		}
	})
	return r
}

func (r *manualReceiver) check(err error) {
	r.t.Helper()
	if err != nil {
		r.t.Fatal(err)
	}
}

// connect adds the webhook erp, for finished documents of the given types or of all, to the node at url, and starts the
// receiver. key is an admin's. Connecting to another node keeps the receiver's documents.
func (r *manualReceiver) connect(url, key string, types ...string) {
	r.t.Helper()
	c, err := client.New(url, key, client.TLS{})
	r.check(err)
	r.t.Cleanup(func() { c.Close() })
	r.node, r.types = c, types
	hook, err := c.AddWebhook(r.t.Context(), doc.WebhookSetting{
		Name: "erp", URL: "http://" + r.addr, Private: []string{"127.0.0.1"}, States: []doc.State{doc.StateDone}, Types: types,
	})
	r.check(err)
	r.secret, r.env = hook.Secret, []string{"RECTO_SECRET=" + hook.Secret, "RECTO_KEY=" + key, "RECTO_API=" + url + "/api/v1", "no_proxy=*"}
	r.start()
}

// connectFolder is like connect for the node with the given data folder. Shortened messages are fetched with the node's
// local key and address, which may change when the node restarts.
func (r *manualReceiver) connectFolder(data string, types ...string) {
	r.t.Helper()
	access, err := node.LocalAccess(data)
	r.check(err)
	r.connect(access.URL, access.Key, types...)
}

// start starts or restarts the receiver, and waits until it listens.
func (r *manualReceiver) start() {
	r.t.Helper()
	r.kill()
	_, port, err := net.SplitHostPort(r.addr)
	r.check(err)
	cmd := exec.CommandContext(context.WithoutCancel(r.t.Context()), r.python, "receiver.py", port)
	cmd.Dir, cmd.Env = r.dir, append(os.Environ(), r.env...)
	r.running, err = launch.StartCommand(cmd, filepath.Join(r.dir, "log"), child.Start)
	r.check(err)
	ctx, cancel := context.WithTimeout(r.t.Context(), patience)
	defer cancel()
	nodetest.Poll(ctx, func() bool {
		var conn net.Conn
		if conn, err = new(net.Dialer).DialContext(ctx, "tcp", r.addr); err == nil {
			err = conn.Close()
		}
		return err == nil || r.running.HasExited()
	})
	r.check(err)
}

// kill ends the receiver at once, if it runs.
func (r *manualReceiver) kill() {
	r.running.Kill()
	r.running = nil
}

// documents returns the finished documents that the receiver holds now.
func (r *manualReceiver) documents() (held map[doc.ID]receivedResult) {
	r.t.Helper()
	const query = `import sqlite3
print(sqlite3.connect("documents.db", timeout=60).execute("SELECT json_group_object(document, json(result)) FROM documents WHERE result NOT NULL").fetchone()[0])`
	cmd := exec.CommandContext(r.t.Context(), r.python, "-S", "-c", query)
	cmd.Dir = r.dir
	out, err := cmd.CombinedOutput()
	if err != nil || json.Unmarshal(out, &held) != nil {
		r.t.Fatalf("read the receiver's documents: %s: %v", out, err)
	}
	return held
}

// expectFinished waits until the receiver holds exactly the node's finished documents of the webhook's types, each with
// the revision, data, verdict and payment instruction that the API returns. It returns those documents.
func (r *manualReceiver) expectFinished() map[doc.ID]receivedResult {
	r.t.Helper()
	return r.awaitEqual(r.listFinished)
}

// expectOnly is like expectFinished, but for the given revisions.
func (r *manualReceiver) expectOnly(want ...doc.Record) map[doc.ID]receivedResult {
	r.t.Helper()
	revisions := map[doc.ID]uint64{}
	for _, w := range want {
		revisions[w.ID] = w.Revision
	}
	return r.awaitEqual(func() map[doc.ID]uint64 { return revisions })
}

// listFinished returns the revisions of the documents that the receiver should hold.
func (r *manualReceiver) listFinished() map[doc.ID]uint64 {
	r.t.Helper()
	revisions := map[doc.ID]uint64{}
	for query := (changes.Query{}); ; {
		page, err := r.node.Changes(r.t.Context(), query)
		r.check(err)
		for _, c := range page.Changes {
			if delete(revisions, c.ID); c.State == doc.StateDone && (len(r.types) == 0 || slices.Contains(r.types, c.Type)) {
				revisions[c.ID] = c.Revision
			}
		}
		if query.Since = page.Next; !page.More {
			return revisions
		}
	}
}

// awaitEqual waits until the receiver holds exactly the revisions that want returns, and compares their values with the API's.
func (r *manualReceiver) awaitEqual(want func() map[doc.ID]uint64) (held map[doc.ID]receivedResult) {
	r.t.Helper()
	ctx, cancel := context.WithTimeout(r.t.Context(), patience)
	defer cancel()
	var got, wanted map[doc.ID]uint64
	isExact := func() bool {
		wanted, held, got = want(), r.documents(), map[doc.ID]uint64{}
		for id, result := range held {
			got[id] = result.Revision
		}
		return maps.Equal(got, wanted)
	}
	if !nodetest.Poll(ctx, isExact) {
		r.t.Fatalf("the receiver holds the revisions %v, want %v", got, wanted)
	}
	for id, result := range held {
		var current comparedResult
		r.check(r.node.Call(r.t.Context(), http.MethodGet, "/api/v1/documents/"+string(id), nil, &current))
		if current.Revision == result.Revision && !reflect.DeepEqual(current, result.comparedResult) {
			r.t.Errorf("of %s, the receiver has\n%+v\nbut the API has\n%+v", id, result.comparedResult, current)
		}
	}
	return held
}
