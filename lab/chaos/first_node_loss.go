//go:build linux

package chaos

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"github.com/recto-edge/recto/lab/chaos/paper"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/deadline"
)

// FirstNodeLoss is the result of losing the first node of a growing cluster. Everything that recto nodes --wait
// reported as safe must survive, the dead node must be removable, and a backup must be possible before and after
// its removal.
type FirstNodeLoss struct {
	Seed   uint64          `json:"seed"`
	Boxes  int             `json:"boxes"`
	Bytes  int64           `json:"bytes"` // on the first node before the others joined
	Moment string          `json:"moment"`
	Waits  []time.Duration `json:"waits"`  // from the last node's start until --wait exited with 0; empty if it did not
	Joined []time.Duration `json:"joined"` // from each further node's start until it logged that it had joined
	Killed time.Duration   `json:"killed"` // time of the kill after the last node's start
	// Resumed is the time from the kill until the next document was accepted. It is negative if none was accepted
	// within a minute.
	Resumed time.Duration `json:"resumed"`
	// Processed is the time from the kill until that document was processed. It is zero if none was accepted.
	Processed time.Duration `json:"processed"`
	Acked     int           `json:"acked"`
	Called    int           `json:"called"` // documents reported as safe
	Lost      []string      `json:"lost"`   // of those, lost
	Early     []string      `json:"early"`  // reported as safe while on too few disks

	Removal    string        `json:"removal"`    // the command that removed the dead node
	Incomplete bool          `json:"incomplete"` // the backup before the removal was marked as incomplete
	BackedUp   int           `json:"backed_up"`  // originals in the backup after the removal
	Took       time.Duration `json:"took"`
	Error      string        `json:"error,omitempty"`
}

// Broken reports whether the run failed or violated a durability or availability guarantee.
func (s FirstNodeLoss) Broken() bool {
	available := s.Boxes < 3 || len(s.Joined) < 2 || s.Joined[1] > s.Killed || s.Resumed >= 0
	return s.Error != "" || len(s.Lost)+len(s.Early) > 0 || !available
}

const preloadDocumentBytes = 8 << 20 // size of each large preloaded document

// killMoments are the points at which the first node is killed. The seed selects one.
var killMoments = []string{"when --wait ends", "at any time after the last box started", "a second after the last box says that it joined"}

// firstNodeLossRun holds the state of a LoseFirst run in progress.
type firstNodeLossRun struct {
	r         *Recto
	c         *Cluster
	load      *Load
	rand      *rand.Rand
	out       FirstNodeLoss
	preloaded map[doc.ID]string // SHA-256 of the documents preloaded on the first node
}

// LoseFirst preloads one node with size bytes of documents and grows the cluster to the given number of nodes
// under load. It then kills the first node and discards its disk, at a moment determined by seed.
func LoseFirst(ctx context.Context, cfg Config, r *Recto, seed uint64, nodes int, size int64) (FirstNodeLoss, error) {
	cfg.System, cfg.Members = r, 1
	g := &firstNodeLossRun{r: r, rand: rand.New(rand.NewPCG(seed, 7)), preloaded: map[doc.ID]string{},
		out: FirstNodeLoss{Seed: seed, Boxes: nodes, Moment: killMoments[seed%uint64(len(killMoments))], Resumed: -1, Lost: []string{}, Early: []string{}}}
	start := time.Now()
	var err error
	if g.c, err = Start(ctx, cfg); err != nil {
		return g.out, err
	}
	if err := g.run(ctx, size); err != nil {
		g.out.Error = err.Error()
	}
	g.out.Took = time.Since(start)
	if g.out.Broken() {
		err = g.c.keepLogs()
	}
	return g.out, errors.Join(err, g.c.Close())
}

// run preloads size bytes, grows the cluster under load, kills the first node, and then checks for lost documents,
// removal of the dead node and backups. It records the results in g.out.
func (g *firstNodeLossRun) run(ctx context.Context, size int64) error {
	if err := g.preloadAll(ctx, size); err != nil {
		return err
	}
	g.load = NewLoad(g.c, Plan{Seed: g.out.Seed, Rate: 2})
	g.load.next = func(i int) paper.Paper {
		if i == backlog {
			g.load.Thin() // or a slow machine would fall behind without bound
		}
		return paper.MakePDF(g.out.Seed, backlog+i)
	}
	sending, stop := context.WithCancel(ctx)
	sent := make(chan struct{})
	go func() { defer close(sent); g.load.Run(sending) }()
	defer func() { stop(); <-sent }()
	safe, err := g.grow(ctx)
	if err != nil {
		return err
	}
	dead, killed := g.c.Members()[0], time.Now()
	if err := g.c.Shrink(dead); err != nil {
		return err
	}
	if len(g.out.Joined) == 0 && len(g.out.Waits) == 0 {
		return nil // no other node had joined: no cluster is left
	}
	// Once two nodes hold each document, every acknowledged document counts as safe too.
	if len(g.out.Waits) > 0 {
		for id, s := range g.load.History().Documents() {
			if s.Acked > 0 && s.First.Before(killed) {
				safe[id] = s.SHA256
			}
		}
	}
	g.out.Acked, g.out.Called = len(g.preloaded)+g.load.History().Acked(), len(safe)
	quorum := g.out.Boxes > 2 && g.awaitLeader(ctx, dead)
	var next doc.ID
	if quorum { // a single remaining node accepts nothing
		next = g.awaitIngestion(ctx, killed)
	}
	g.out.Lost = g.lostDocuments(ctx, safe)
	if err := g.removeAndBackUp(ctx, dead, quorum, safe); err != nil || next == "" {
		return err
	}
	return g.awaitProcessing(ctx, next, killed)
}

// backlog is the number of PDFs that the first node receives before the others join. As many
// follow at the full rate while they join.
const backlog = 30

// preloadAll submits size bytes of large documents to the first node, followed by a backlog of PDFs.
func (g *firstNodeLossRun) preloadAll(ctx context.Context, size int64) error {
	ballast := bytes.Repeat([]byte("ballast "), preloadDocumentBytes/8)
	for i := 0; g.out.Bytes < size; i++ {
		p := paper.Make(g.out.Seed+1<<32, i*paperKinds)
		p.Body = fmt.Appendf(p.Body, "\n<!-- %s-->", ballast)
		sum := sha256.Sum256(p.Body)
		p.SHA256, p.ID = hex.EncodeToString(sum[:]), doc.IDFromDigest(sum)
		if err := g.preload(ctx, p); err != nil {
			return err
		}
	}
	for i := range backlog {
		if err := g.preload(ctx, paper.MakePDF(g.out.Seed, i)); err != nil {
			return err
		}
	}
	return nil
}

// preload submits one document to the first node.
func (g *firstNodeLossRun) preload(ctx context.Context, p paper.Paper) error {
	ctx, cancel := context.WithTimeout(ctx, deadline.Request)
	defer cancel()
	a := g.r.Deliver(ctx, g.c.Members()[0], p)
	if !a.Acked {
		return fmt.Errorf("preload the first node: %w", a.Err)
	}
	g.preloaded[a.ID] = a.SHA256
	g.out.Bytes += int64(len(p.Body))
	return nil
}

// paperKinds is the length of the generator's cycle of formats. Every paperKinds-th document is an XML file, which
// can be padded with a comment.
const paperKinds = 24

// grow adds the other nodes as the manual describes, each when the previous one has joined. It returns when the
// first node is due to be killed, with the SHA-256 of each document that was reported as safe by then.
func (g *firstNodeLossRun) grow(ctx context.Context) (map[doc.ID]string, error) {
	ctx, cancel := context.WithTimeout(ctx, settleTime)
	defer cancel()
	for {
		m, err := g.startNewNode(ctx)
		if err != nil {
			return nil, err
		}
		from := time.Now()
		if len(g.c.Members()) == g.out.Boxes {
			return g.awaitKill(ctx, m, from)
		}
		for joinedAt(m, from) == 0 {
			if !pause(ctx, 20*time.Millisecond) {
				return nil, fmt.Errorf("%s did not join: %w", m.Name, context.Cause(ctx))
			}
		}
		g.recordJoinTime(m, from)
	}
}

// awaitKill runs recto nodes --wait after the last node was started at from, and returns at
// the moment of the kill, with the documents that were reported as safe by then.
func (g *firstNodeLossRun) awaitKill(ctx context.Context, last *Member, from time.Time) (map[doc.ID]string, error) {
	wait, cancel := context.WithCancel(ctx)
	defer cancel()
	ended := make(chan error, 1)
	go func() {
		_, err := g.runCLI(wait, "nodes", "--wait", "--min-nodes", strconv.Itoa(g.out.Boxes))
		ended <- err
	}()
	defer func() {
		g.out.Killed = time.Since(from)
		g.recordJoinTime(last, from)
	}()
	safe, kill := map[doc.ID]string{}, g.killSignal(ctx, last, from)
	select {
	case err := <-ended:
		if err != nil {
			return nil, err
		}
	case <-kill:
		cancel()
		if <-ended != nil { // nothing was reported as safe yet
			return safe, nil
		}
	}
	g.out.Waits = append(g.out.Waits, time.Since(from))
	for id, s := range g.load.History().Documents() {
		if s.Acked > 0 {
			safe[id] = s.SHA256
		}
	}
	maps.Copy(safe, g.preloaded)
	g.out.Early = append(g.out.Early, g.underReplicated(safe)...)
	if g.out.Moment != killMoments[0] {
		<-kill
	}
	return safe, nil
}

// startNewNode starts a new node that joins the first node, without waiting for it to be ready.
func (g *firstNodeLossRun) startNewNode(ctx context.Context) (*Member, error) {
	c, first := g.c, g.c.Members()[0]
	c.mu.Lock()
	c.made++
	name := fmt.Sprintf("n%d", c.made)
	c.mu.Unlock()
	m, err := newMember(c, name)
	if err != nil {
		return nil, err
	}
	token, err := g.r.fetchJoinToken(ctx, []*Member{first})
	if err == nil {
		err = errors.Join(g.r.remember(c, m), g.r.configure(c, m, first.Peer, token), setClock(m, 0))
	}
	if err == nil {
		err = m.Start(g.r.Command(c, m))
	}
	c.mu.Lock()
	c.members = append(c.members, m)
	c.mu.Unlock()
	return m, err
}

// killSignal returns a channel that is closed when the first node is to be killed. m is the last node, started at
// from. If the kill is due when --wait ends, the channel is never closed.
func (g *firstNodeLossRun) killSignal(ctx context.Context, m *Member, from time.Time) <-chan struct{} {
	kill := make(chan struct{})
	if g.out.Moment == killMoments[0] {
		return kill
	}
	after := time.Duration(g.rand.Float64() * float64(20*time.Second))
	go func() { // ends with ctx at the latest
		defer close(kill)
		if g.out.Moment == killMoments[1] {
			pause(ctx, time.Until(from.Add(after)))
			return
		}
		for joinedAt(m, from) == 0 && pause(ctx, 20*time.Millisecond) {
		}
		pause(ctx, time.Second)
	}()
	return kill
}

// runCLI runs the recto command against the cluster, as an administrator's script would, and returns its output. A
// non-zero exit code is an error.
func (g *firstNodeLossRun) runCLI(ctx context.Context, args ...string) (string, error) {
	var urls []string
	for _, m := range g.c.Members() {
		urls = append(urls, "http://"+m.API)
	}
	g.r.mu.Lock()
	key := g.r.keys[g.c]
	g.r.mu.Unlock()
	cmd := exec.CommandContext(ctx, g.r.Bin, args...)
	cmd.Env = append(os.Environ(), "HOME="+g.c.base, "RECTO_URL="+strings.Join(urls, ","), "RECTO_KEY="+key)
	out, err := cmd.CombinedOutput()
	if err != nil {
		err = fmt.Errorf("recto %s: %w: %s", strings.Join(args, " "), err, bytes.TrimSpace(out))
	}
	return string(out), err
}

// recordJoinTime records how long after from node m logged that it had joined, if it has.
func (g *firstNodeLossRun) recordJoinTime(m *Member, from time.Time) {
	if at := joinedAt(m, from); at > 0 {
		g.out.Joined = append(g.out.Joined, at)
	}
}

// joinedAt returns how long after from node m logged that it had joined, or 0 if it has not yet.
func joinedAt(m *Member, from time.Time) time.Duration {
	b, err := os.ReadFile(m.Log)
	if err != nil {
		return 0
	}
	for line := range bytes.Lines(b) {
		if !bytes.Contains(line, []byte("msg=joined ")) {
			continue
		}
		stamp, _, _ := bytes.Cut(bytes.TrimPrefix(line, []byte("time=")), []byte(" "))
		if at, err := time.Parse(time.RFC3339Nano, string(stamp)); err == nil {
			return max(at.Sub(from), 1)
		}
	}
	return 0
}

// underReplicated describes the documents in safe (SHA-256 by document ID) that are on too few disks. Preloaded
// documents must be on every node, and newer ones on two.
func (g *firstNodeLossRun) underReplicated(safe map[doc.ID]string) []string {
	var out []string
	for id, hash := range safe {
		n, want := 0, 2
		if g.preloaded[id] != "" {
			want = len(g.c.Members())
		}
		for _, m := range g.c.Members() {
			if _, err := os.Stat(filepath.Join(m.Dir, "blobs", "originals", hash[:2], hash)); err == nil {
				n++
			}
		}
		if n < want {
			out = append(out, fmt.Sprintf("%s on %d of %d disks", id, n, want))
		}
	}
	return out
}

// awaitIngestion waits up to a minute for the remaining nodes to accept a document, records how long that
// took, and returns the document's ID, or "" if none was accepted.
func (g *firstNodeLossRun) awaitIngestion(ctx context.Context, killed time.Time) doc.ID {
	for pause(ctx, 50*time.Millisecond) && time.Since(killed) < time.Minute {
		for _, op := range g.load.History().Ops {
			if op.Acked && op.Start.After(killed) {
				g.out.Resumed = op.End.Sub(killed)
				return op.ID
			}
		}
	}
	return ""
}

// awaitProcessing waits until the document id is processed, and records how long after the kill that happened.
func (g *firstNodeLossRun) awaitProcessing(ctx context.Context, id doc.ID, killed time.Time) error {
	return retry(ctx, healTime, func() error {
		r, err := g.r.client(g.c.Members()[0]).Get(ctx, id)
		if err != nil || !r.State.Settled() {
			return errors.Join(fmt.Errorf("processing has not resumed: document %s is %q", id, r.State), err)
		}
		g.out.Processed = r.UpdatedAt.Sub(killed)
		return nil
	})
}

// lostDocuments describes the documents in safe (SHA-256 by document ID) whose original no remaining node returns
// intact.
func (g *firstNodeLossRun) lostDocuments(ctx context.Context, safe map[doc.ID]string) []string {
	lost := []string{}
	for id, want := range safe {
		reason := "no node was queried"
		for try := 0; try < 20 && reason != ""; try++ {
			for _, m := range g.c.Members() {
				reqCtx, cancel := context.WithTimeout(ctx, 10*time.Second)
				got, err := original(reqCtx, g.r.client(m), id)
				cancel()
				if reason = ""; err != nil {
					reason = err.Error()
				} else if got != want {
					reason = "the content differs"
				}
				if reason == "" {
					break
				}
			}
			if reason != "" && !pause(ctx, 500*time.Millisecond) {
				break
			}
		}
		if reason != "" {
			lost = append(lost, fmt.Sprintf("%s: %s", id, reason))
		}
	}
	return lost
}
