package e2e_test

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
)

// TestFullDisk_CostsNoDocument fills the disk to its last byte while documents wait
// to be read. When there is room again, all of them are read without a person's help.
func TestFullDisk_CostsNoDocument(t *testing.T) {
	t.Parallel()
	p := newProcess(t)
	if err := os.MkdirAll(p.data, 0o700); err != nil {
		t.Fatal(err)
	}
	testenv.Root(t)
	testenv.Permission(t, "a mount", syscall.Mount("recto-test", p.data, "tmpfs", 0, "size=300m,mode=700"))
	t.Cleanup(func() {
		p.kill()
		if err := syscall.Unmount(p.data, 0); err != nil {
			t.Error(err)
		}
	})
	p.configure("workers = 1\n[limits]\nmin_free = 16777216\n")
	p.start()
	p.ready()

	// Scans keep the only worker busy, so that the others wait.
	scan, err := os.ReadFile("../../packaging/samples/invoice-scanned.pdf")
	if err != nil {
		t.Fatal(err)
	}
	const scans, invoices = 2, 40
	for i := range scans {
		if _, ok := p.upload(fmt.Sprintf("scan-%d.pdf", i), fmt.Appendf(scan, "\n%% %d\n", i)); !ok {
			t.Fatal("a scan was not acknowledged")
		}
	}
	for i := range invoices {
		if _, ok := p.upload(fmt.Sprintf("%d.xml", i), invoiceXML(fmt.Sprint(i))); !ok {
			t.Fatal("an invoice was not acknowledged")
		}
	}
	filler := fillDisk(t, p.data)
	waiting := 0
	for _, s := range p.all() {
		if !s.State.Settled() {
			waiting++
		}
	}
	if waiting < invoices/2 {
		t.Fatalf("only %d documents wait on the full disk: this tests nothing", waiting)
	}
	<-time.After(30 * time.Second) // longer than all attempts take
	if err := os.Remove(filler); err != nil {
		t.Fatal(err)
	}
	p.settled(scans + invoices)
	for _, s := range p.all() {
		if s.State == doc.StateFailed {
			t.Errorf("%s failed: %+v", s.Name, p.record(s.ID).Reason)
		}
	}
	if strings.Contains(p.log.String(), "panic") {
		t.Error("the node panicked")
	}
}

// fillDisk writes a file into dir until nothing more fits, and gives its name.
func fillDisk(t *testing.T, dir string) string {
	t.Helper()
	f, err := os.Create(filepath.Join(dir, "filler"))
	if err != nil {
		t.Fatal(err)
	}
	for _, piece := range []int{1 << 20, 4 << 10, 1} {
		zeros := make([]byte, piece)
		for err = nil; err == nil; {
			_, err = f.Write(zeros)
		}
		if !errors.Is(err, syscall.ENOSPC) && !errors.Is(err, io.ErrShortWrite) {
			t.Fatal(err)
		}
	}
	if err := f.Close(); err != nil {
		t.Fatal(err)
	}
	return f.Name()
}
