package all_test

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/pkg/sftp"
	"golang.org/x/crypto/ssh"

	"github.com/recto-edge/recto/embedded/porttest"
	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/connect/station"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/deadline"
	"github.com/recto-edge/recto/node/e2e/nodetest/launch"
)

// box is a member in a process of its own, which is killed.
type box struct {
	t       *testing.T
	dir     string
	peer    string   // where the others find it, also after a restart
	join    []string // flags of the first start
	running *launch.Process

	mu    sync.Mutex
	ports map[string]int // of each way; nil while it is away
}

// start starts the member, and waits until it takes documents.
func (b *box) start() *client.Client {
	b.t.Helper()
	flags := []string{"--smtp", "127.0.0.1:0", "--sftp", "127.0.0.1:0", "--ftps", "127.0.0.1:0", "--log", cmp.Or(os.Getenv("RECTO_LOG"), "info")}
	n := launch.Node{
		Binary: mustGet(launch.Binary())(b.t), Data: b.dir, Config: filepath.Join(b.dir, "..", "recto.toml"),
		Listen: "127.0.0.1:0", Peer: b.peer, Flags: append(flags, b.join...),
	}
	b.running, b.join = mustGet(n.StartWithLogFile())(b.t), nil
	return b.waitReady()
}

// waitReady waits until the node is ready and returns a client for it.
func (b *box) waitReady() *client.Client {
	b.t.Helper()
	ctx, cancel := context.WithTimeout(b.t.Context(), deadline.Event)
	defer cancel()
	if err := b.running.WaitReady(ctx); err != nil {
		b.t.Fatalf("%s: %v", b.dir, err)
	}
	var c *client.Client
	if !deadline.Poll(ctx, func() bool { c = b.open(); return c != nil }) {
		b.t.Fatalf("%s does not listen on all ports", b.dir)
	}
	return c
}

// stop kills the node, and shows the end of its log if the test has failed.
func (b *box) stop() {
	b.kill()
	if log, err := os.ReadFile(b.dir + ".log"); err == nil && b.t.Failed() {
		lines := strings.Split(strings.TrimSpace(string(log)), "\n")
		b.t.Logf("end of the log of %s:\n%s", b.dir, strings.Join(lines[max(0, len(lines)-15):], "\n"))
	}
}

// open gives a way to the member once all others lead to it.
func (b *box) open() *client.Client {
	access, err := node.LocalAccess(b.dir)
	if err != nil {
		return nil
	}
	c, err := client.New(access.URL, access.Key, client.TLS{})
	if err != nil {
		b.t.Fatal(err)
	}
	var v station.StationsView
	missing, err := c.Ready(b.t.Context())
	if err == nil && len(missing) == 0 {
		err = c.Call(b.t.Context(), http.MethodGet, "/api/v1/stations", nil, &v)
	}
	_, port, _ := net.SplitHostPort(access.URL[len("http://"):])
	https, _ := strconv.Atoi(port)
	ports := map[string]int{"https": https}
	for _, w := range v.Ways {
		ports[w.Name] = w.Port
	}
	if err != nil || len(missing) > 0 || len(ports) != 4 || ports["smtp"]*ports["sftp"]*ports["ftp"] == 0 {
		c.Close()
		return nil
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	b.ports = ports
	return c
}

func (b *box) kill() {
	b.mu.Lock()
	b.ports = nil
	b.mu.Unlock()
	b.running.Kill()
}

// three starts a cluster of three members.
func three(t *testing.T) []*box {
	t.Helper()
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "recto.toml"), []byte("[station]\npassive_ports = \"\"\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	var all []*box
	for n := 1; n <= 3; n++ {
		b := &box{t: t, dir: filepath.Join(dir, fmt.Sprint("box", n)), peer: fmt.Sprintf("127.0.9.%d:%d", n, porttest.Port(t))}
		if n > 1 {
			first := all[0].waitReady()
			token, err := first.JoinToken(t.Context(), time.Hour)
			if err != nil {
				t.Fatal(err)
			}
			first.Close()
			b.join = []string{"--join", all[0].peer, "--token", token.Token}
		}
		t.Cleanup(b.stop)
		b.start().Close()
		all = append(all, b)
	}
	return all
}

// address is the one that devices know. It leads to a member that works, and each fourth line through it is cut.
type address struct {
	net.Listener
	way     string
	members []*box
	lines   sync.WaitGroup
	cuts    int // read when all lines have ended
}

func (a *address) serve(dice *rand.Rand) {
	for n := 0; ; n++ {
		device, err := a.Accept()
		if err != nil {
			return
		}
		most := int64(1 << 40)
		if n%4 == 3 {
			if most = dice.Int64N(600_000); a.way == "ftp" {
				most = dice.Int64N(200) // its files come by other lines
			}
			a.cuts++
		}
		a.lines.Go(func() {
			defer device.Close()
			for i := range a.members {
				b := a.members[(n+i)%len(a.members)]
				b.mu.Lock()
				port := b.ports[a.way]
				b.mu.Unlock()
				if port == 0 {
					continue
				}
				member, err := net.Dial("tcp", "127.0.0.1:"+strconv.Itoa(port))
				if err != nil {
					return
				}
				defer member.Close()
				a.lines.Go(func() {
					_, _ = io.Copy(device, member) // until one of them ends it
					device.Close()
				})
				_, _ = io.CopyN(member, device, most)
				return
			}
		})
	}
}

// Devices deliver by all ways while members are killed and lines are cut, and repeat what was not answered. What they
// were told is true: each file is there, whole, once.
func TestStation_KillsAndCutsLoseNothing(t *testing.T) {
	t.Parallel()
	testenv.Program(t, "curl")
	if os.Getenv("RECTO_BIN") == "" {
		t.Skip("kills real processes: RECTO_BIN names them")
	}
	files := 10 // of each way
	if n, err := strconv.Atoi(os.Getenv("RECTO_DELIVERIES")); err == nil {
		files = n / 4
	}
	members := three(t)
	c := members[0].waitReady()
	key, err := c.NewKey(t.Context(), client.KeyRequest{Name: "copier", Role: "station"})
	if err != nil {
		t.Fatal(err)
	}
	c.Close()
	d := &devices{t: t, dir: t.TempDir(), user: key.Login + ":" + key.Password, files: files, told: map[string]string{}}
	ctx, cancel := context.WithTimeout(t.Context(), deadline.Event+time.Duration(files)*4*time.Second)
	defer cancel()
	var working sync.WaitGroup
	var addresses []*address
	for n, way := range []string{"https", "smtp", "sftp", "ftp"} {
		l, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			t.Fatal(err)
		}
		a := &address{Listener: l, way: way, members: members}
		addresses = append(addresses, a)
		a.lines.Go(func() { a.serve(testenv.Rand(t, 1, uint64(n))) })
		working.Go(func() { d.deliver(ctx, way, l.Addr().String()) })
	}
	done := make(chan struct{})
	go func() { working.Wait(); close(done) }()
	killed := 0
	for running := true; running; {
		select {
		case <-done:
			running = false
		case <-time.After(time.Duration(200+211*killed%900) * time.Millisecond):
			b := members[killed%3]
			b.kill()
			b.start().Close()
			killed++
		}
	}
	cuts := 0
	for _, a := range addresses {
		a.Close()
		a.lines.Wait()
		cuts += a.cuts
	}
	d.compare(members[killed%3])
	t.Logf("%d files by four ways to three members over %d kills and %d lines to cut: %d tries failed and were repeated, none lost, none twice, none half", len(d.told), killed, cuts, d.tries)
}

// devices deliver files that no other has, each until it is told that it arrived.
type devices struct {
	t         *testing.T
	dir, user string
	files     int

	mu    sync.Mutex
	told  map[string]string // name by the digest of what was acknowledged
	tries int               // that failed
}

func (d *devices) deliver(ctx context.Context, way, at string) {
	for n := range d.files {
		name := fmt.Sprintf("%s-%d.pdf", way, n)
		body := fmt.Appendf(nil, "%%PDF-1.4\n%% %s\n%s\nstartxref\n0\n%%%%EOF\n", name, bytes.Repeat([]byte("x"), 400_000))
		if way == "smtp" {
			body = fmt.Appendf(nil, "From: a@b.example\r\nSubject: %s\r\n\r\n%s\r\n", name, bytes.Repeat([]byte("a line of text\r\n"), 20_000))
		}
		path := filepath.Join(d.dir, name)
		if err := os.WriteFile(path, body, 0o600); err != nil {
			d.t.Error(err)
			return
		}
		args := []string{"-sS", "--fail", "--insecure", "--max-time", "20", "-u", d.user, "-T", path}
		switch way {
		case "https":
			args = append(args, "http://"+at+"/api/v1/documents/")
		case "smtp":
			args = append(args, "--mail-from", "a@b.example", "--mail-rcpt", "scan@recto", "smtp://"+at)
		default:
			args = append(args, way+"://"+at+"/")
		}
		send := func() error { return exec.CommandContext(ctx, "curl", args...).Run() }
		if way == "sftp" { // curl does not mind when the server says at the end that it could not keep the file
			send = func() error { return d.put(at, name, body) }
		}
		for send() != nil {
			d.mu.Lock()
			d.tries++
			d.mu.Unlock()
			select {
			case <-ctx.Done():
				d.t.Errorf("%s was never taken", name)
				return
			case <-time.After(100 * time.Millisecond):
			}
		}
		sum := sha256.Sum256(body)
		d.mu.Lock()
		d.told[hex.EncodeToString(sum[:])] = name
		d.mu.Unlock()
	}
}

// put delivers a file by SFTP.
func (d *devices) put(at, name string, body []byte) error {
	user, password, _ := strings.Cut(d.user, ":")
	line, err := ssh.Dial("tcp", at, &ssh.ClientConfig{User: user, Auth: []ssh.AuthMethod{ssh.Password(password)}, HostKeyCallback: ssh.InsecureIgnoreHostKey(), Timeout: 20 * time.Second})
	if err != nil {
		return err
	}
	defer line.Close()
	defer time.AfterFunc(20*time.Second, func() { line.Close() }).Stop()
	c, err := sftp.NewClient(line)
	if err != nil {
		return err
	}
	defer c.Close()
	f, err := c.Create("/" + name)
	if err != nil {
		return err
	}
	_, err = f.Write(body)
	return errors.Join(err, f.Close())
}

// compare looks whether what they were told is true.
func (d *devices) compare(b *box) {
	c := b.open()
	for late := time.Now().Add(deadline.Event); c == nil; c = b.open() { // the last kill may have been a moment ago
		if time.Now().After(late) {
			d.t.Fatal("the member is not ready again")
		}
		time.Sleep(100 * time.Millisecond)
	}
	defer c.Close()
	there := map[string]int{}
	for late := time.Now().Add(deadline.Event); len(there) < len(d.told) && time.Now().Before(late); {
		clear(there)
		for q := (doc.Query{Limit: 100}); ; {
			list, err := c.List(d.t.Context(), q)
			if err != nil {
				break
			}
			for _, s := range list.Documents {
				if full, err := c.Get(d.t.Context(), s.ID); err == nil {
					there[full.SHA256]++
				}
			}
			if q.Cursor = list.Next; q.Cursor == "" {
				break
			}
		}
	}
	for sum, name := range d.told {
		if there[sum] != 1 {
			d.t.Errorf("%s was acknowledged, and is there %d times", name, there[sum])
		}
		delete(there, sum)
	}
	if len(there) > 0 || len(d.told) != 4*d.files {
		d.t.Errorf("%d documents that nobody delivered whole; %d of %d files were acknowledged", len(there), len(d.told), 4*d.files)
	}
}
