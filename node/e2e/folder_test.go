package e2e_test

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestWatchedFolder_OneFileOneDocument(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	p := newProcess(t)
	p.configure(fmt.Sprintf("[[folder]]\npath = %q\nquiet = \"200ms\"\n", dir))
	p.start()
	p.ready()
	write := func(name string, body []byte) {
		t.Helper()
		if err := os.WriteFile(filepath.Join(dir, name), body, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	if err := os.Mkdir(filepath.Join(dir, "old"), 0o700); err != nil {
		t.Fatal(err)
	}
	write("old/three.xml", invoiceXML("F-3"))
	write("one.xml", invoiceXML("F-1"))
	write("two.xml", invoiceXML("F-2"))
	write("empty.pdf", nil)
	write("notes.txt", []byte("no document that Recto reads"))
	p.settled(3)
	for _, s := range p.all() {
		if r := p.record(s.ID); r.Channel != "folder" || (r.State == doc.StateFailed) != (r.Name == "notes.txt") {
			t.Errorf("%s: channel %s, state %s", r.Name, r.Channel, r.State)
		}
	}
	p.until("accepted files are moved", func() bool {
		_, err := os.Stat(filepath.Join(dir, "done", "one.xml"))
		return err == nil
	})
	p.until("what cannot be read is in failed, with the reason", func() bool {
		why, err := os.ReadFile(filepath.Join(dir, "failed", "notes.txt.reason.txt"))
		return err == nil && len(why) > 40
	})
	p.until("the status names the subfolder that nobody reads", func() bool {
		code, status, err := p.call(http.MethodGet, "/api/v1/status", nil)
		return err == nil && code == http.StatusOK && strings.Contains(string(status), "old/ is not imported")
	})
}
