package e2e_test

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/launch"
)

// extractCluster is three nodes and a remote worker with one slot each. The last node receives the calls.
type extractCluster struct {
	t            *testing.T
	nodes        []*process
	workers      *farmhands
	workerDir    string
	origin       *process
	client       *client.Client
	scan, schema []byte
	want         doc.Extraction // the result of an idle node
}

const (
	helperSucceeded = "a helper read an unstored file"
	helperFailed    = "a helper did not read an unstored file"
)

// startExtractCluster starts the cluster. firstBinary runs the first node, unless it is empty.
func startExtractCluster(t *testing.T, firstBinary string) *extractCluster {
	t.Helper()
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	c := &extractCluster{t: t, nodes: []*process{newProcess(t), newProcess(t), newProcess(t)}, workerDir: t.TempDir()}
	first, firstPeer := c.nodes[0], c.nodes[0].peer
	first.bin, c.origin = firstBinary, c.nodes[2]
	for i, p := range c.nodes {
		config := fmt.Sprintf("workers = 1\n[log]\nlevel = \"debug\"\n[cluster]\nlisten = %q\nname = \"n%d\"\n", p.peer, i)
		if p != first {
			var token doc.JoinToken
			first.ask(http.MethodPost, "/api/v1/cluster/tokens", "{}", http.StatusCreated, &token)
			config += fmt.Sprintf("join = %q\ntoken = %q\n", firstPeer, token.Token)
		}
		p.configure(config)
		p.start()
		p.ready()
	}
	access, err := node.LocalAccess(c.origin.data)
	check(err)
	c.client, err = client.New(access.URL, access.Key, client.TLS{})
	check(err)
	c.await("all nodes are active", func(v doc.ClusterView) bool {
		return !slices.ContainsFunc(v.Members, func(m doc.Node) bool { return m.State != doc.MemberActive })
	})
	invited, err := c.client.InviteWorkers(t.Context(), "hall")
	check(err)
	bin, err := launch.Binary()
	check(err)
	c.workers = &farmhands{t: t, bin: bin, args: append(strings.Fields(invited.Command)[1:], "--workers", "1", "--log", "debug", "--cache", c.workerDir)}
	t.Cleanup(c.killWorker)
	c.scan, err = os.ReadFile("../../packaging/samples/invoice-scanned.pdf")
	check(err)
	c.schema, err = os.ReadFile("../../packaging/samples/invoice.schema.json")
	check(err)
	c.want, err = c.client.Extract(t.Context(), bytes.NewReader(c.scan), -1, c.schema)
	check(err)
	return c
}

func (c *extractCluster) killWorker() {
	if len(c.workers.up) > 0 {
		c.workers.end(0, os.Kill)
	}
}

// await waits until the cluster, as the origin reports it, meets a condition.
func (c *extractCluster) await(what string, ok func(doc.ClusterView) bool) {
	c.t.Helper()
	c.origin.until(what, func() bool {
		v, err := c.client.Cluster(c.t.Context())
		return err == nil && ok(v)
	})
}

// startCalls sends the scan n times at once. Each call must have the result of an idle node, unless ctx ends.
func (c *extractCluster) startCalls(ctx context.Context, n int) (wait func()) {
	var calls sync.WaitGroup
	want, _ := json.Marshal(c.want)
	for range n {
		calls.Go(func() {
			out, err := c.client.Extract(ctx, bytes.NewReader(c.scan), -1, c.schema)
			if got, _ := json.Marshal(out); ctx.Err() == nil && !bytes.Equal(got, want) {
				c.t.Errorf("error %v\n got %s\nwant %s", err, got, want)
			}
		})
	}
	c.t.Cleanup(calls.Wait)
	return calls.Wait
}

func (c *extractCluster) countLogged(p *process, message string) int {
	return strings.Count(p.log.String(), message)
}

// checkNothingStored fails if a file or a log has the scan, a value of the scan, or the digest by which caches name it.
func (c *extractCluster) checkNothingStored() {
	number := c.want.Values["/invoiceNumber"].Evidence
	if len(number) < 6 {
		c.t.Fatalf("the invoice number %q is too short to search for", number)
	}
	traces := []string{number, fmt.Sprintf("%x", sha256.Sum256(c.scan)), string(c.scan[len(c.scan)/2:][:64])}
	search := func(place, content string) {
		if i := slices.IndexFunc(traces, func(trace string) bool { return strings.Contains(content, trace) }); i >= 0 {
			c.t.Errorf("%s has %q", place, traces[i])
		}
	}
	logs := map[string]*launch.Log{c.workerDir: c.workers.logs[0]}
	for _, p := range c.nodes {
		logs[p.data] = p.log
	}
	for dir, log := range logs {
		search("the log of "+dir, log.String())
		filepath.WalkDir(dir, func(path string, entry fs.DirEntry, err error) error {
			if err == nil && entry.Type().IsRegular() {
				content, _ := os.ReadFile(path)
				search(path, path+string(content))
			}
			return nil
		})
	}
}

func TestSite_ExtractSpreadsOverNodesAndWorker(t *testing.T) {
	testenv.Slow(t)
	c := startExtractCluster(t, "")
	c.workers.add()
	c.await("the worker has connected", func(v doc.ClusterView) bool { return len(v.Workers) == 1 })

	wait := c.startCalls(t.Context(), 20)
	for _, p := range c.nodes {
		p.until("the queue counts the calls", func() bool { return p.queue().Waiting > 0 })
	}
	wait()
	const readForPeer = "read an unstored file for another node"
	shares := []int{c.countLogged(c.nodes[0], readForPeer), c.countLogged(c.nodes[1], readForPeer), 20 - c.countLogged(c.origin, helperSucceeded), c.workers.read()}
	t.Logf("files read by the three nodes and the worker: %v", shares)
	if slices.Contains(shares, 0) || shares[2] == 20 {
		t.Error("the calls did not spread")
	}

	// The callers leave, and most of their files are never read.
	c.origin.until("the queue is empty", func() bool { return c.origin.queue().Waiting == 0 })
	ctx, leave := context.WithCancel(t.Context())
	defer leave()
	before := c.countLogged(c.origin, helperSucceeded)
	wait = c.startCalls(ctx, 60)
	c.origin.until("the calls wait", func() bool { return c.origin.queue().Waiting >= 45 })
	leave()
	wait()
	for _, p := range c.nodes {
		p.until("the queue is empty", func() bool { return p.queue().Waiting == 0 })
	}
	if n := c.countLogged(c.origin, helperSucceeded) - before; n > 25 {
		t.Errorf("helpers read %d of 60 files for callers that had left", n)
	}

	// All helpers die while they read, and the quorum is lost with them.
	before = c.countLogged(c.origin, helperFailed)
	done := c.countLogged(c.origin, helperSucceeded)
	wait = c.startCalls(t.Context(), 12)
	c.origin.until("the helpers are reading", func() bool { return c.countLogged(c.origin, helperSucceeded) > done })
	c.nodes[0].kill()
	c.nodes[1].kill()
	c.killWorker()
	wait()
	t.Logf("%d files were read again", c.countLogged(c.origin, helperFailed)-before)
	c.origin.until("the node has no quorum", func() bool {
		code, _, err := c.origin.call(http.MethodGet, "/readyz", nil)
		return err == nil && code != http.StatusOK
	})
	c.startCalls(t.Context(), 2)()
	c.checkNothingStored()
}

func TestSite_ExtractBesideAnEarlierRelease(t *testing.T) {
	previous := os.Getenv("RECTO_PREVIOUS")
	if previous == "" {
		t.Skip("RECTO_PREVIOUS does not name an earlier binary")
	}
	c := startExtractCluster(t, previous)
	c.workers.bin = previous
	c.workers.add()
	c.origin.until("the worker has started", func() bool { return strings.Contains(c.workers.logs[0].String(), "connected to cluster") })
	c.startCalls(t.Context(), 5)()
	if c.countLogged(c.origin, helperSucceeded) == 0 {
		t.Error("the upgraded node did not help")
	}
	c.checkNothingStored()
}
