package station

import (
	"bytes"
	"crypto/tls"
	"errors"
	"net/textproto"
	"os"
	"strings"
	"testing"
	"time"
)

// The control connection is idle while a file is transferred, however long that takes.
func TestFTPTransferOutlastsTheIdleTimeout(t *testing.T) {
	t.Parallel()
	r := newRig(t, nil)
	conn := dial(t, r.port("ftp"))
	control := textproto.NewConn(conn)
	say := func(command string, want int) string {
		t.Helper()
		if command != "" {
			if err := control.PrintfLine("%s", command); err != nil {
				t.Fatal(err)
			}
		}
		_, text, err := control.ReadResponse(want)
		if err != nil {
			t.Fatalf("%s: %v", command, err)
		}
		return text
	}
	say("", 220)
	say("AUTH TLS", 234)
	control = textproto.NewConn(tls.Client(conn, &tls.Config{InsecureSkipVerify: true}))
	say("USER "+r.user, 331)
	say("PASS "+r.pass, 230)
	_, port, _ := strings.Cut(say("EPSV", 229), "|||")
	data := dial(t, strings.Trim(port, "|)."))
	say("STOR /notes.txt", 150) // text, whose end only the open control connection confirms

	device := r.serverFor("ftp").listener.connByPeer(conn.LocalAddr())
	r.until("the control connection times out", func() bool {
		device.listener.mu.Lock()
		defer device.listener.mu.Unlock()
		if errors.Is(device.readErr, os.ErrDeadlineExceeded) {
			return true
		}
		_ = device.SetReadDeadline(time.Unix(1, 0))
		return false
	})
	say("STAT", 211) // answered during a transfer, after the server has handled the timeout
	body := bytes.Repeat([]byte("a line of text\n"), 100)
	if _, err := data.Write(body); err != nil {
		t.Fatal(err)
	}
	if err := data.Close(); err != nil {
		t.Fatal(err)
	}
	say("", 226)
	say("NOOP", 200)
	if all := r.all(); len(all) != 1 || all[0].Size != int64(len(body)) {
		t.Errorf("documents: %+v", all)
	}
}
