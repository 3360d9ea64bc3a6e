package all_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/pkg/sftp"
	"golang.org/x/crypto/ssh"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/deadline"
)

// mostGrowth is how much more memory Recto may need while fifty devices deliver large files, in MB: docs/reference/limits.md says so.
const mostGrowth = 192

// memory gives a figure of a process, in MB: VmRSS is what it has, VmHWM the most that it had.
func memory(t *testing.T, pid int, figure string) int {
	t.Helper()
	raw, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", pid))
	if err != nil {
		t.Fatal(err)
	}
	found := regexp.MustCompile(figure + `:\s+(\d+) kB`).FindSubmatch(raw)
	if found == nil {
		t.Fatalf("no %s in %s", figure, raw)
	}
	kb, err := strconv.Atoi(string(found[1]))
	if err != nil {
		t.Fatal(err)
	}
	return kb / 1024
}

// Devices are in the middle of large files by all ways at the same moment, and one of them is slow. Memory does not grow with
// the files, and the slow one gets its turn.
func TestStation_ManyAtOnce(t *testing.T) {
	t.Parallel()
	testenv.Program(t, "curl")
	if os.Getenv("RECTO_BIN") == "" {
		t.Skip("measures a real process: RECTO_BIN names it")
	}
	stations := 8
	if n, err := strconv.Atoi(os.Getenv("RECTO_STATIONS")); err == nil {
		stations = n
	}
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "recto.toml"), []byte("[station]\npassive_ports = \"\"\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	b := &box{t: t, dir: filepath.Join(dir, "box"), peer: "127.0.9.9:0"}
	t.Cleanup(b.stop)
	c := b.start()
	defer c.Close()
	var users []string
	for n := range stations {
		key, err := c.NewKey(t.Context(), client.KeyRequest{Name: fmt.Sprint("copier ", n), Role: "station"})
		if err != nil {
			t.Fatal(err)
		}
		users = append(users, key.Login+":"+key.Password)
	}
	pid := b.running.Pid()
	if err := os.WriteFile(fmt.Sprintf("/proc/%d/clear_refs", pid), []byte("5"), 0); err != nil { // the most begins anew
		t.Log(err)
	}
	before := memory(t, pid, "VmRSS")
	var half, all sync.WaitGroup
	half.Add(stations)
	goOn := make(chan struct{})
	arrived := func() int {
		list, err := c.List(t.Context(), doc.Query{Limit: 1})
		if err != nil {
			return 0
		}
		return list.Matched
	}
	ways := []string{"https", "smtp", "sftp", "ftp"}
	for n := range stations {
		all.Go(func() {
			way := ways[n%len(ways)]
			reached := sync.OnceFunc(half.Done)
			defer reached() // nobody waits for one that was refused
			file := &largeFile{n: n, mail: way == "smtp", half: func() { reached(); <-goOn }}
			if late := time.Now().Add(deadline.Journey); n == 0 {
				file.slow = func() bool { return arrived() < stations-1 && time.Now().Before(late) }
			}
			if err := stream(t.Context(), way, users[n], fmt.Sprintf("%s-%d.pdf", way, n), file, b.ports[way]); err != nil {
				t.Errorf("%s: %v", way, err)
			}
		})
	}
	half.Wait()
	middle := memory(t, pid, "VmRSS")
	began := time.Now()
	close(goOn)
	all.Wait()
	most := memory(t, pid, "VmHWM")
	t.Logf("%d devices with files of %d MB each: %d MB before, %d MB in the middle, %d MB at most; the second halves took %v", stations, sizeOfLarge>>20, before, middle, most, time.Since(began).Round(time.Second))
	if middle-before > mostGrowth {
		t.Errorf("%d MB more than before, over %d", middle-before, mostGrowth)
	}
	ctx, cancel := context.WithTimeout(t.Context(), deadline.Event)
	defer cancel()
	deadline.Poll(ctx, func() bool { return arrived() >= stations }) // an upload waits only briefly for the index
	if got := arrived(); got < stations {
		t.Errorf("%d documents of %d", got, stations)
	}
}

const sizeOfLarge = 20 << 20

// largeFile is a file that no other device has.
type largeFile struct {
	n     int
	mail  bool
	half  func()      // called in the middle
	slow  func() bool // says whether the second half comes in drops; nil: never
	at    int
	ended bool
}

// Read implements io.Reader.
func (f *largeFile) Read(p []byte) (int, error) {
	line := fmt.Sprintf("%% %d %s\n", f.n, strings.Repeat("x", 100))
	switch {
	case f.ended:
		return 0, io.EOF
	case f.at == 0 && f.mail:
		line = "From: a@b.example\r\nSubject: large\r\n\r\n"
	case f.at == 0:
		line = "%PDF-1.4\n"
	case f.at >= sizeOfLarge:
		line, f.ended = "startxref\n0\n%%EOF\n", true
	case f.at >= sizeOfLarge/2 && f.half != nil:
		f.half()
		f.half = nil
	case f.half == nil && f.slow != nil && f.slow():
		<-time.After(100 * time.Millisecond)
	default:
		line = strings.Repeat(line, max(1, min(len(p), 32<<10)/len(line)))
	}
	n := copy(p, line)
	f.at += n
	return n, nil
}

// stream delivers what comes from a reader.
func stream(ctx context.Context, way, who, name string, file io.Reader, port int) error {
	at := "127.0.0.1:" + strconv.Itoa(port)
	if way == "sftp" {
		user, password, _ := strings.Cut(who, ":")
		line, err := ssh.Dial("tcp", at, &ssh.ClientConfig{User: user, Auth: []ssh.AuthMethod{ssh.Password(password)}, HostKeyCallback: ssh.InsecureIgnoreHostKey(), Timeout: deadline.Request})
		if err != nil {
			return err
		}
		defer line.Close()
		c, err := sftp.NewClient(line)
		if err != nil {
			return err
		}
		defer c.Close()
		f, err := c.Create("/" + name)
		if err != nil {
			return err
		}
		_, err = io.Copy(f, file)
		return errors.Join(err, f.Close())
	}
	args := []string{"-sS", "--fail", "--insecure", "-u", who, "-T", "-"}
	switch way {
	case "https":
		args = append(args, "http://"+at+"/api/v1/documents/"+name)
	case "smtp":
		args = append(args, "--mail-from", "a@b.example", "--mail-rcpt", "scan@recto", "smtp://"+at)
	default:
		args = append(args, "--ssl-reqd", way+"://"+at+"/"+name)
	}
	cmd := exec.CommandContext(ctx, "curl", args...)
	cmd.Stdin = file
	out, err := cmd.CombinedOutput()
	if err != nil {
		return fmt.Errorf("%w: %s", err, out)
	}
	return nil
}
