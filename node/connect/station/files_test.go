package station

import (
	"bytes"
	"fmt"
	"net"
	"os"
	"os/exec"
	"runtime"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/pkg/sftp"
	"golang.org/x/crypto/ssh"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/intake"
)

// Clients that others wrote put a file into the folder invoice.
func TestFiles_RealClientsDeliver(t *testing.T) {
	t.Parallel()
	r := newRig(t, nil)
	hidden, _ := program(t, "rclone", "obscure", r.pass)
	ask := write(t, "ask", []byte("#!/bin/sh\necho "+r.pass+"\n"))
	if err := os.Chmod(ask, 0o700); err != nil {
		t.Fatal(err)
	}
	script := "set cmd:fail-exit yes; set net:max-retries 1; set net:timeout 20; set ssl:verify-certificate no; set sftp:auto-confirm yes; "
	login := r.user + ":" + r.pass
	clients := map[string]func(file string) []string{
		"curl-sftp": func(f string) []string {
			return []string{"curl", "-sS", "--insecure", "--user", login, "-T", f, "sftp://127.0.0.1:" + r.port("sftp") + "/invoice/"}
		},
		"curl-ftp": func(f string) []string {
			return []string{"curl", "-sS", "--user", login, "--ftp-create-dirs", "-T", f, "ftp://127.0.0.1:" + r.port("ftp") + "/scans/invoice/"}
		},
		"curl-ftps": func(f string) []string {
			return []string{"curl", "-sS", "--insecure", "--ssl-reqd", "--user", login, "-T", f, "ftp://127.0.0.1:" + r.port("ftp") + "/invoice/"}
		},
		"lftp-ftps": func(f string) []string {
			return []string{"lftp", "-u", r.user + "," + r.pass, "-p", r.port("ftp"), "-e", script + "set ftp:ssl-force yes; set ftp:ssl-protect-data yes; cd invoice; put " + f + "; bye", "ftp://127.0.0.1"}
		},
		"lftp-temp": func(f string) []string {
			return []string{"lftp", "-u", r.user + "," + r.pass, "-p", r.port("ftp"), "-e", script + "set xfer:use-temp-file yes; set ftp:ssl-allow no; cd invoice; put " + f + "; ls; bye", "ftp://127.0.0.1"}
		},
		"openssh": func(f string) []string {
			return []string{"sh", "-c", "echo 'put " + f + " /invoice/open.tmp\nrename /invoice/open.tmp /invoice/openssh.pdf\nls -l /invoice' | SSH_ASKPASS=" + ask + " SSH_ASKPASS_REQUIRE=force sftp -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null -P " + r.port("sftp") + " " + r.user + "@127.0.0.1"}
		},
		"rclone-sftp": func(f string) []string {
			return []string{"rclone", "copy", f, ":sftp:invoice", "--sftp-host=127.0.0.1", "--sftp-port=" + r.port("sftp"), "--sftp-user=" + r.user, "--sftp-pass=" + strings.TrimSpace(hidden), "--retries=1"}
		},
		"rclone-ftps": func(f string) []string {
			return []string{"rclone", "copy", f, ":ftp:invoice", "--ftp-host=127.0.0.1", "--ftp-port=" + r.port("ftp"), "--ftp-user=" + r.user, "--ftp-pass=" + strings.TrimSpace(hidden), "--ftp-explicit-tls", "--ftp-no-check-certificate", "--retries=1"}
		},
	}
	n := 0
	for name, client := range clients {
		n++
		args := client(write(t, name+".pdf", pdf(n, 300_000)))
		if said, ok := program(t, args[0], args[1:]...); !ok {
			t.Errorf("%s: %s", name, said)
		}
		found := false
		for _, d := range r.all() {
			found = found || d.Name == name+".pdf" && d.Type == "invoice" && d.Channel == "station" && d.Size > 300_000
		}
		if !found {
			t.Errorf("%s: there is no such invoice", name)
		}
	}
	if len(r.all()) != len(clients) {
		t.Errorf("%d documents from %d files: %v", len(r.all()), len(clients), r.all())
	}
}

func (r *rig) sftp() (*sftp.Client, *ssh.Client) {
	r.t.Helper()
	c, err := ssh.Dial("tcp", "127.0.0.1:"+r.port("sftp"), &ssh.ClientConfig{User: r.user, Auth: []ssh.AuthMethod{ssh.Password(r.pass)}, HostKeyCallback: ssh.InsecureIgnoreHostKey(), Timeout: time.Minute})
	if err != nil {
		r.t.Fatal(err)
	}
	r.t.Cleanup(func() { c.Close() })
	files, err := sftp.NewClient(c)
	if err != nil {
		r.t.Fatal(err)
	}
	return files, c
}

// What devices do besides: they try whether they may write, describe their scans, and use names again.
func TestFiles_HabitsOfDevices(t *testing.T) {
	t.Parallel()
	r := newRig(t, nil)
	c, _ := r.sftp()
	put := func(name string, body []byte) error {
		f, err := c.Create(name)
		if err != nil {
			return err
		}
		if _, err := f.Write(body); err != nil {
			return err
		}
		return f.Close()
	}
	for name, body := range map[string][]byte{"/try.tmp": nil, "/try": nil, "/SCN_0001.pdf": pdf(1, 10), "/../../etc/\x1b[2J\"; rm -rf x.pdf": pdf(2, 10)} {
		if err := put(name, body); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
	for name, body := range map[string][]byte{"/SCN_0001.xml": []byte("<?xml version=\"1.0\"?><job><pages>1</pages></job>"), "/invoice.xml": []byte("<?xml version=\"1.0\"?><rsm:CrossIndustryInvoice></rsm:CrossIndustryInvoice>")} {
		if err := put(name, body); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
	if err := put("/SCN_0001.pdf", pdf(3, 10)); err != nil { // the counter began again
		t.Error(err)
	}
	if err := put("/half.pdf", pdf(4, 10_000)[:5000]); err == nil || !strings.Contains(err.Error(), "is incomplete") {
		t.Errorf("half a file: %v", err)
	}
	if err := put("/scan.bmp", append([]byte("BM"), make([]byte, 4000)...)); err == nil || !strings.Contains(err.Error(), "this is a BMP") {
		t.Errorf("a format that is not read: %v", err)
	}
	if err := put("/test.txt", []byte("Connection test\r\n")); err != nil {
		t.Errorf("a device that tests its connection: %v", err)
	}
	if _, err := c.Open("/SCN_0001.pdf"); err == nil {
		t.Error("files can be read")
	}
	var names []string
	for _, d := range r.all() {
		names = append(names, d.Name)
	}
	if got := fmt.Sprintf("%q", names); got != `["SCN_0001.pdf" "SCN_0001.pdf" "[2J\"; rm -rf x.pdf" "invoice.xml" "test.txt"]` {
		t.Errorf("documents %s", got)
	}
}

func TestFiles_NothingStaysOfWhatBrokeOff(t *testing.T) {
	t.Parallel()
	r := newRig(t, nil)
	body := bytes.Repeat([]byte("text that has no end to be known by\n"), 50_000)
	c, line := r.sftp()
	f, err := c.Create("/notes.txt")
	if err != nil {
		t.Fatal(err)
	}
	if _, err := f.Write(body); err != nil {
		t.Fatal(err)
	}
	line.Close() // without closing the file
	r.until("it is given up", func() bool { return r.count("sftp") == 1 })

	control := dial(t, r.port("ftp"))
	say := func(line, want string) string {
		t.Helper()
		if line != "" {
			fmt.Fprintf(control, "%s\r\n", line)
		}
		answer := make([]byte, 1000)
		n, err := control.Read(answer)
		if err != nil || !strings.HasPrefix(string(answer[:n]), want) {
			t.Fatalf("%s: %s %v", line, answer[:n], err)
		}
		return string(answer[:n])
	}
	say("", "220")
	say("USER "+r.user, "331")
	say("PASS "+r.pass, "230")
	passive := say("EPSV", "229")
	data := dial(t, strings.Trim(passive[strings.Index(passive, "|||")+3:], "|)\r\n."))
	say("STOR /notes.txt", "150")
	if _, err := data.Write(body); err != nil {
		t.Fatal(err)
	}
	control.Close() // the device is switched off: both connections end
	r.until("the server knows", func() bool {
		return r.serverFor("ftp").listener.count() == 0 || func() bool {
			l := r.serverFor("ftp").listener.connByPeer(control.LocalAddr())
			return l == nil || l.isDisconnected()
		}()
	})
	data.Close()
	r.until("it is given up", func() bool { return r.count("ftp") == 1 })
	r.nothing()
}

// count gives how many deliveries were refused.
func (r *rig) count(way string) int {
	w := r.serverFor(way)
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.refused
}

func TestFiles_RefusesWithAReason(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		what, says string
		change     func(*connect.Intake, *intake.Config)
	}{
		{"too large", "larger than 1 MB", func(d *connect.Intake, in *intake.Config) { d.MaxBytes, in.MaxBytes = 2_000_000, 2_000_000 }},
		{"a full disk", "Recto's disk is full", func(_ *connect.Intake, in *intake.Config) { in.MinFree = 1 << 60 }},
	} {
		r := newRig(t, c.change)
		file := write(t, "scan.pdf", pdf(1, 4_000_000))
		for _, way := range []string{"sftp", "ftp"} {
			if said, ok := program(t, "curl", "-sS", "-v", "--insecure", "--user", r.user+":"+r.pass, "-T", file, way+"://127.0.0.1:"+r.port(way)+"/"); ok || way == "ftp" && !strings.Contains(said, c.says) {
				t.Errorf("%s by %s: %.3000s", c.what, way, said)
			}
			// curl waits only one second for the SFTP server to close a failed upload.
			r.until("the refusal is recorded", func() bool { l := r.latest.all(); return len(l) > 0 && l[0].Way == way })
			if l := r.latest.all(); len(l) == 0 || l[0].Way != way || !strings.Contains(l[0].Refused, c.says) {
				t.Errorf("%s by %s: %+v", c.what, way, l)
			}
		}
		r.nothing()
		r.Stop()
	}
}

// Fifty devices are in the middle of a large file at the same moment, and one of them is slow.
func TestFiles_FiftyAtOnce(t *testing.T) {
	const stations, size = 50, 4_000_000
	for way, most := range map[string]int64{"sftp": 192 << 20, "ftp": 64 << 20} {
		r := newRig(t, nil)
		if _, ok := program(t, "curl", "--version"); !ok {
			t.Fatal("curl does not run")
		}
		heap := func() int64 {
			runtime.GC()
			var m runtime.MemStats
			runtime.ReadMemStats(&m)
			return int64(m.HeapInuse + m.StackInuse)
		}
		before := heap()
		var all sync.WaitGroup
		pipes := make([]*os.File, stations)
		for n := range stations {
			from, to, err := os.Pipe()
			if err != nil {
				t.Fatal(err)
			}
			pipes[n] = to
			cmd := exec.CommandContext(t.Context(), "curl", "-sS", "--insecure", "--user", r.user+":"+r.pass, "-T", "-", fmt.Sprintf("%s://127.0.0.1:%s/%d.pdf", way, r.port(way), n))
			cmd.Stdin = from
			said := &bytes.Buffer{}
			cmd.Stderr = said
			if err := cmd.Start(); err != nil {
				t.Fatal(err)
			}
			from.Close()
			all.Go(func() {
				if err := cmd.Wait(); err != nil {
					t.Errorf("%s: %v %s", way, err, said)
				}
			})
		}
		var half sync.WaitGroup
		for n, p := range pipes {
			half.Go(func() {
				if _, err := p.Write(pdf(n, size)[:size/2]); err != nil {
					t.Error(err)
				}
			})
		}
		half.Wait()
		used := heap() - before
		t.Logf("%d files of %d MB that are arriving by %s need %.1f MB of memory", stations, size/1_000_000, way, float64(used)/1e6)
		if used > most {
			t.Errorf("%s: more than %d MB", way, most>>20)
		}
		began := time.Now()
		for n := range pipes { // the first one is the slowest
			n = stations - 1 - n
			if n == 0 {
				r.until("the others are done", func() bool { return len(r.all()) == stations-1 })
			}
			if _, err := pipes[n].Write(pdf(n, size)[size/2:]); err != nil {
				t.Error(err)
			}
			pipes[n].Close()
		}
		all.Wait()
		t.Logf("the rest took %v", time.Since(began))
		if got := len(r.all()); got != stations {
			t.Errorf("%s: %d documents", way, got)
		}
		r.Stop()
	}
}

// begun tells when somebody waits for the next word of a connection.
type begun struct {
	net.Conn
	waits, granted chan struct{}
}

func (c begun) Read(p []byte) (int, error) {
	close(c.waits)
	<-c.granted // however long that takes on a busy machine
	return c.Conn.Read(p)
}

// A device whose password is checked for long, because others came first, is not taken for one that fell silent.
func TestLine_WaitsAsLongAsItIsGranted(t *testing.T) {
	t.Parallel()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	all := newConnListener(listener)
	t.Cleanup(func() { all.shutdown(0) })
	device, err := net.Dial("tcp", listener.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	defer device.Close()
	c, err := all.Accept()
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	l, waits, heard := unwrapConn(c), make(chan struct{}), make(chan error, 1)
	granted := make(chan struct{})
	l.Conn = begun{l.Conn, waits, granted}
	l.setIdleTimeout(200 * time.Millisecond)
	go func() {
		_, err := l.Read(make([]byte, 1))
		heard <- err
	}()
	<-waits
	l.setIdleTimeout(time.Minute)
	close(granted)
	<-time.After(300 * time.Millisecond)
	if _, err := device.Write([]byte("x")); err != nil {
		t.Fatal(err)
	}
	if err := <-heard; err != nil {
		t.Error(err)
	}
}
