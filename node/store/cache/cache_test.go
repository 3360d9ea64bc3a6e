package cache_test

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	"go.uber.org/goleak"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/cache"
	"github.com/recto-edge/recto/node/store/index"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

func docID(n int) doc.ID {
	return doc.IDFromDigest(sha256.Sum256(binary.BigEndian.AppendUint64(nil, uint64(n))))
}

// record returns the first revision of document n.
func record(n int) doc.Record {
	return doc.First(doc.Arrival{
		ID: docID(n), SHA256: fmt.Sprintf("%064x", n), Size: int64(n), Name: fmt.Sprintf("Scan %d.pdf", n),
		Channel: "http", Priority: doc.Normal, ReceivedAt: time.Date(2026, 11, 23, 12, 0, n, 0, time.UTC),
	})
}

// openIndexed opens a new cache file that also holds the index, and returns its path.
func openIndexed(t *testing.T) (*index.DB, string) {
	t.Helper()
	path := filepath.Join(t.TempDir(), "cache.db")
	d, err := index.Open(path, cache.Options{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := d.Close(); err != nil {
			t.Error(err)
		}
	})
	return d, path
}

// fill makes a file with a hundred documents and a hundred values; closed in order
// or, as after a kill, not.
func fill(t *testing.T, path string, inOrder bool) {
	t.Helper()
	d, err := index.Open(path, cache.Options{})
	if err != nil {
		t.Fatal(err)
	}
	for n := range 100 {
		if err := d.Index().Apply(uint64(n+1), record(n)); err != nil {
			t.Fatal(err)
		}
		if err := d.Values().Put(cache.Readings, fmt.Sprint(n), bytes.Repeat([]byte(fmt.Sprint(n)), 500)); err != nil {
			t.Fatal(err)
		}
	}
	d.StopWiper(t.Context()) // a killed process leaves no goroutine
	if inOrder {
		err = d.Close()
	} else {
		err = d.Abandon()
	}
	if err != nil {
		t.Fatal(err)
	}
}

func TestKilledProcessLosesNothing(t *testing.T) {
	t.Parallel()
	path := filepath.Join(t.TempDir(), "cache.db")
	fill(t, path, false)
	d, err := index.Open(path, cache.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer d.Close()
	if d.Index().Applied() != 100 || d.Values().Stats().Entries != 100 {
		t.Errorf("applied %d, %+v; want 100 and 100", d.Index().Applied(), d.Values().Stats())
	}
}

func TestFilesNotToBeTrustedAreThrownAway(t *testing.T) {
	t.Parallel()
	for name, left := range map[string]string{
		"power cut": "open another-boot 1\n", "torn": "", "damaged": "damaged\n", "other checksum": "closed 00000000 4096\n",
		"died too often": fmt.Sprintf("open %s %d\n", cache.BootID(), cache.MaxUnclean),
	} {
		path := filepath.Join(t.TempDir(), "cache.db")
		fill(t, path, false)
		if err := os.WriteFile(path+".state", []byte(left), 0o600); err != nil {
			t.Fatal(err)
		}
		d, err := index.Open(path, cache.Options{})
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		if d.Index().Applied() != 0 || d.Values().Stats().Entries != 0 {
			t.Errorf("%s: the file was kept: applied %d", name, d.Index().Applied())
		}
		if err := d.Close(); err != nil {
			t.Error(err)
		}
	}
}

// TestDamageAtRestIsFound damages a closed file in many ways: none is opened.
func TestDamageAtRestIsFound(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	path := filepath.Join(t.TempDir(), "cache.db")
	fill(t, path, true)
	image, left := readFile(t, path), readFile(t, path+".state")
	check := func(name string, body []byte) {
		writeFile(t, path, body)
		writeFile(t, path+".state", left)
		d, err := index.Open(path, cache.Options{})
		if err != nil {
			t.Fatalf("%s: Open: %v", name, err)
		}
		defer d.Close()
		if d.Index().Applied() != 0 {
			t.Errorf("%s: not found", name)
		}
		if err := d.Index().Apply(1, record(1)); err != nil {
			t.Errorf("%s: the new file does not work: %v", name, err)
		}
	}
	for _, n := range []int{0, 1, 100, 4096, 16384, len(image) / 2, len(image) - 1} {
		check(fmt.Sprintf("cut to %d", n), image[:n])
	}
	check("text", bytes.Repeat([]byte("not a database "), 10000))
	check("zeros", make([]byte, len(image)))
	for at := 0; at < len(image); at += 1511 {
		bad := bytes.Clone(image)
		bad[at] ^= 0x10
		check(fmt.Sprintf("byte %d flipped", at), bad)
	}
	writeFile(t, path, image)
	writeFile(t, path+".state", left)
	d, err := index.Open(path, cache.Options{})
	if err != nil || d.Index().Applied() != 100 {
		t.Fatalf("the good file: applied %d, %v", d.Index().Applied(), err)
	}
	if err := d.Close(); err != nil {
		t.Error(err)
	}
}

// TestDamageWhileOpen damages files that have to be trusted: whatever is found,
// and when, nothing crashes, and Reset gives a working index.
func TestDamageWhileOpen(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	path := filepath.Join(t.TempDir(), "cache.db")
	fill(t, path, false)
	image, left := readFile(t, path), readFile(t, path+".state")
	found := 0
	check := func(name string, body []byte) {
		writeFile(t, path, body)
		writeFile(t, path+".state", left)
		d, err := index.Open(path, cache.Options{})
		if err != nil {
			t.Fatalf("%s: Open: %v", name, err)
		}
		defer d.Close()
		x := d.Index()
		for n := range 100 {
			x.Get(docID(n))
			d.Values().Get(cache.Readings, fmt.Sprint(n))
		}
		_, listErr := x.List(doc.Query{Text: "scan", Limit: 100})
		applyErr := x.Apply(1000, record(1000))
		for _, err := range []error{listErr, applyErr} {
			if errors.Is(err, cache.ErrDamaged) {
				found++
			} else if err != nil {
				t.Errorf("%s: %v", name, err)
			}
		}
		if errors.Is(applyErr, cache.ErrDamaged) {
			select {
			case <-d.Damage():
			default:
				t.Errorf("%s: nobody is told of the damage", name)
			}
		}
		for range 2 { // damage may be found only by the first Reset, or by the Apply after it
			if err = x.Reset(); err == nil {
				err = x.Apply(1, record(1))
			}
			if err == nil {
				break
			}
		}
		if _, ok := x.Get(docID(1)); !ok || err != nil {
			t.Errorf("%s: the new index does not work: %v", name, err)
		}
	}
	for _, n := range []int{4096, 16384, len(image) / 2, len(image) - 4096} {
		check(fmt.Sprintf("cut to %d", n), image[:n])
	}
	for page := 0; page < len(image); page += 4096 {
		bad := bytes.Clone(image)
		clear(bad[page : page+4096])
		check(fmt.Sprintf("page %d zeroed", page/4096), bad)
	}
	if found == 0 {
		t.Error("no damage was found while the file was open: the test does not try what it says")
	}
}

func readFile(t *testing.T, path string) []byte {
	t.Helper()
	b, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return b
}

func writeFile(t *testing.T, path string, b []byte) {
	t.Helper()
	if err := os.WriteFile(path, b, 0o600); err != nil {
		t.Fatal(err)
	}
}

func TestTwoProcessesDoNotShareAFile(t *testing.T) {
	t.Parallel()
	path := filepath.Join(t.TempDir(), "cache.db")
	d, err := index.Open(path, cache.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer d.Close()
	if _, err := index.Open(path, cache.Options{}); doc.CodeOf(err) != doc.Conflict {
		t.Errorf("second Open: %v; want conflict", err)
	}
	if err := d.Index().Apply(1, record(1)); err != nil {
		t.Errorf("the second Open hurt the first: %v", err)
	}
}
