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
)

// Safe is what came of losing the first box of a cluster that grows: whatever recto nodes
// --wait had called safe must still be there, the dead node must be removable, and a backup
// must be possible before and after its removal.
type Safe struct {
	Seed   uint64          `json:"seed"`
	Boxes  int             `json:"boxes"`
	Bytes  int64           `json:"bytes"` // on the first box before the others came
	Moment string          `json:"moment"`
	Waits  []time.Duration `json:"waits"`  // from the start of the last box until --wait ended with 0; empty: it did not
	Joined []time.Duration `json:"joined"` // from the start of each further box until it said that it had joined
	Killed time.Duration   `json:"killed"` // after the start of the last box
	// Resumed is when the next document was taken after that; below 0: none for a minute.
	Resumed time.Duration `json:"resumed"`
	Acked   int           `json:"acked"`
	Called  int           `json:"called"` // documents that were called safe
	Lost    []string      `json:"lost"`   // of these
	Early   []string      `json:"early"`  // called safe, and on too few disks in that moment

	Removal    string        `json:"removal"`    // the command that removed the dead node
	Incomplete bool          `json:"incomplete"` // the backup before the removal was marked as incomplete
	BackedUp   int           `json:"backed_up"`  // originals in the backup after the removal
	Took       time.Duration `json:"took"`
	Error      string        `json:"error,omitempty"`
}

// Broken says whether a promise was broken.
func (s Safe) Broken() bool {
	goesOn := s.Boxes < 3 || len(s.Joined) < 2 || s.Joined[1] > s.Killed || s.Resumed >= 0
	return s.Error != "" || len(s.Lost)+len(s.Early) > 0 || !goesOn
}

const heavy = 8 << 20 // bytes of each document that the first box has at the start

// moments at which the first box dies, by seed.
var moments = []string{"when --wait ends", "at any time after the last box started", "a second after the last box says that it joined"}

// growing is a Safe under way.
type growing struct {
	r    *Recto
	c    *Cluster
	load *Load
	rand *rand.Rand
	out  Safe
	had  map[doc.ID]string // SHA-256 of what the first box had before
}

// LoseFirst grows one box with size bytes of documents to so many, under load, and then
// kills the first and loses its disk at a moment that follows from seed.
func LoseFirst(ctx context.Context, cfg Config, r *Recto, seed uint64, boxes int, size int64) (Safe, error) {
	cfg.System, cfg.Members = r, 1
	g := &growing{r: r, rand: rand.New(rand.NewPCG(seed, 7)), had: map[doc.ID]string{},
		out: Safe{Seed: seed, Boxes: boxes, Moment: moments[seed%uint64(len(moments))], Resumed: -1, Lost: []string{}, Early: []string{}}}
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

func (g *growing) run(ctx context.Context, size int64) error {
	if err := g.fill(ctx, size); err != nil {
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
	called, err := g.grow(ctx)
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
	// Since two boxes answer for a document, each that was acknowledged is safe, too.
	if len(g.out.Waits) > 0 {
		for id, s := range g.load.History().Documents() {
			if s.Acked > 0 && s.First.Before(killed) {
				called[id] = s.SHA256
			}
		}
	}
	g.out.Acked, g.out.Called = len(g.had)+g.load.History().Acked(), len(called)
	quorum := g.out.Boxes > 2 && g.awaitLeader(ctx, dead)
	if quorum { // one that is left alone takes nothing
		g.resume(ctx, killed)
	}
	g.out.Lost = g.missing(ctx, called)
	return g.removeAndBackUp(ctx, dead, quorum, called)
}

// backlog is the number of PDFs that the first node receives before the others join. As many
// follow at the full rate while they join.
const backlog = 30

// fill has the first box take size bytes, and then a backlog of PDFs.
func (g *growing) fill(ctx context.Context, size int64) error {
	ballast := bytes.Repeat([]byte("ballast "), heavy/8)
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
func (g *growing) preload(ctx context.Context, p paper.Paper) error {
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	a := g.r.Deliver(ctx, g.c.Members()[0], p)
	if !a.Acked {
		return fmt.Errorf("fill the first box: %w", a.Err)
	}
	g.had[a.ID] = a.SHA256
	g.out.Bytes += int64(len(p.Body))
	return nil
}

// paperKinds apart documents are XML files, which may carry a comment.
const paperKinds = 24

// grow adds the other nodes as the manual does, each when the previous one has joined. It
// returns at the moment of the kill, with the documents that were reported as safe by then.
func (g *growing) grow(ctx context.Context) (map[doc.ID]string, error) {
	ctx, cancel := context.WithTimeout(ctx, settleTime)
	defer cancel()
	for {
		m, err := g.invite(ctx)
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
		g.note(m, from)
	}
}

// awaitKill runs recto nodes --wait after the last node was started at from, and returns at
// the moment of the kill, with the documents that were reported as safe by then.
func (g *growing) awaitKill(ctx context.Context, last *Member, from time.Time) (map[doc.ID]string, error) {
	wait, cancel := context.WithCancel(ctx)
	defer cancel()
	ended := make(chan error, 1)
	go func() {
		_, err := g.command(wait, "nodes", "--wait", "--members", strconv.Itoa(g.out.Boxes))
		ended <- err
	}()
	defer func() {
		g.out.Killed = time.Since(from)
		g.note(last, from)
	}()
	called, die := map[doc.ID]string{}, g.moment(ctx, last, from)
	select {
	case err := <-ended:
		if err != nil {
			return nil, err
		}
	case <-die:
		cancel()
		if <-ended != nil { // nothing was reported as safe yet
			return called, nil
		}
	}
	g.out.Waits = append(g.out.Waits, time.Since(from))
	for id, s := range g.load.History().Documents() {
		if s.Acked > 0 {
			called[id] = s.SHA256
		}
	}
	maps.Copy(called, g.had)
	g.out.Early = append(g.out.Early, g.lacking(called)...)
	if g.out.Moment != moments[0] {
		<-die
	}
	return called, nil
}

// invite starts a new box without waiting for it.
func (g *growing) invite(ctx context.Context) (*Member, error) {
	c, first := g.c, g.c.Members()[0]
	c.mu.Lock()
	c.made++
	name := fmt.Sprintf("n%d", c.made)
	c.mu.Unlock()
	m, err := newMember(c, name)
	if err != nil {
		return nil, err
	}
	token, err := g.r.token(ctx, []*Member{first})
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

// moment gives a channel that is closed when the first box is to die.
func (g *growing) moment(ctx context.Context, m *Member, from time.Time) <-chan struct{} {
	die := make(chan struct{})
	if g.out.Moment == moments[0] {
		return die
	}
	after := time.Duration(g.rand.Float64() * float64(20*time.Second))
	go func() { // ends with ctx at the latest
		defer close(die)
		if g.out.Moment == moments[1] {
			pause(ctx, time.Until(from.Add(after)))
			return
		}
		for joinedAt(m, from) == 0 && pause(ctx, 20*time.Millisecond) {
		}
		pause(ctx, time.Second)
	}()
	return die
}

// command runs the command line against the cluster, as an admin's script does, and returns
// its output. Any exit code but 0 is an error.
func (g *growing) command(ctx context.Context, args ...string) (string, error) {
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

// note notes when a box said that it had joined.
func (g *growing) note(m *Member, from time.Time) {
	if at := joinedAt(m, from); at > 0 {
		g.out.Joined = append(g.out.Joined, at)
	}
}

// joinedAt is how long after from a box wrote that it had joined; 0: not yet.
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

// lacking names the documents that are on too few disks: those that were there before the
// boxes came shall be on all, and those that have just come on two.
func (g *growing) lacking(called map[doc.ID]string) []string {
	var out []string
	for id, sum := range called {
		n, want := 0, 2
		if g.had[id] != "" {
			want = len(g.c.Members())
		}
		for _, m := range g.c.Members() {
			if _, err := os.Stat(filepath.Join(m.Dir, "blobs", "originals", sum[:2], sum)); err == nil {
				n++
			}
		}
		if n < want {
			out = append(out, fmt.Sprintf("%s on %d of %d disks", id, n, want))
		}
	}
	return out
}

// resume waits until the boxes that are left take a document.
func (g *growing) resume(ctx context.Context, killed time.Time) {
	for pause(ctx, 50*time.Millisecond) && time.Since(killed) < time.Minute {
		for _, op := range g.load.History().Ops {
			if op.Acked && op.Start.After(killed) {
				g.out.Resumed = op.End.Sub(killed)
				return
			}
		}
	}
}

// missing names the documents that no box that is left gives back.
func (g *growing) missing(ctx context.Context, called map[doc.ID]string) []string {
	lost := []string{}
	for id, sum := range called {
		why := "nobody was asked"
		for try := 0; try < 20 && why != ""; try++ {
			for _, m := range g.c.Members() {
				ask, cancel := context.WithTimeout(ctx, 10*time.Second)
				got, err := original(ask, g.r.client(m), id)
				cancel()
				if why = ""; err != nil {
					why = err.Error()
				} else if got != sum {
					why = "other bytes"
				}
				if why == "" {
					break
				}
			}
			if why != "" && !pause(ctx, 500*time.Millisecond) {
				break
			}
		}
		if why != "" {
			lost = append(lost, fmt.Sprintf("%s: %s", id, why))
		}
	}
	return lost
}
