package e2e_test

import (
	"context"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest"
	"github.com/recto-edge/recto/node/e2e/nodetest/deadline"
)

// TestHostileInput gives a node malformed files and truncations of good ones.
// Each ends settled, with a reason when it failed; the process stays the same and
// does not keep more than 64 MiB. RECTO_ROBUST=full takes every file, else a
// sample. RECTO_DATA is the folder of development data.
func TestHostileInput(t *testing.T) {
	root := testenv.Data(t, "robust")
	all := hostile(t, root)
	if len(all) == 0 {
		t.Fatalf("no malformed files below %s", root)
	}
	step := 12
	if os.Getenv("RECTO_ROBUST") == "full" {
		step = 1
	}
	p := newProcess(t)
	p.start()
	p.ready()
	// The engines are loaded and warm before memory is looked at.
	names := map[doc.ID]string{}
	for _, f := range []string{"receipt-cafe.pdf", "e-invoice.pdf", "passport-specimen.jpg", "invoice-scanned.pdf"} {
		body, err := os.ReadFile(filepath.Join("../../packaging/samples", f))
		if err != nil {
			t.Fatal(err)
		}
		p.give(t, names, f, body)
		for i := range 4 { // truncations of a good file
			p.give(t, names, f+".cut", body[:len(body)*(i+1)/5])
		}
	}
	p.settled(len(names))
	pid, before := p.running.Pid(), p.memoryWithHeap()
	var slowest time.Duration
	for i := 0; i < len(all); i += step {
		body, err := os.ReadFile(all[i])
		if err != nil {
			t.Fatal(err)
		}
		start := time.Now()
		p.give(t, names, filepath.Base(all[i]), body)
		p.settled(len(names))
		if took := time.Since(start); took > slowest {
			slowest = took
		}
	}
	for _, s := range p.all() {
		r := p.record(s.ID)
		if (s.State == doc.StateFailed || s.State == doc.StateHeld) && (r.Reason == nil || r.Reason.Message == "") {
			t.Errorf("%s is %s without a reason", names[s.ID], s.State)
		}
		if r.Reason != nil && r.Reason.Code == doc.Internal {
			t.Errorf("%s: %s", names[s.ID], r.Reason.Message)
		}
	}
	if p.running.Pid() != pid || p.running.HasExited() {
		t.Error("the process did not survive")
	}
	// The node returns unused memory to the system after it has been idle for 30 seconds.
	ctx, cancel := context.WithTimeout(t.Context(), deadline.Event)
	defer cancel()
	idle := time.Now()
	released := nodetest.Poll(ctx, func() bool { return p.memory().owned() <= before.owned()+64 })
	report := fmt.Sprintf("before: %v\nafter %v idle: %v", before, time.Since(idle).Round(time.Second), p.memoryWithHeap())
	t.Logf("%d documents, slowest %v", len(names), slowest.Round(time.Millisecond))
	if !released {
		t.Fatalf("memory grew by more than 64 MB\n%s", report)
	}
	t.Log(report)
}

// give uploads one file; one that is refused at the door must be empty.
func (p *process) give(t *testing.T, names map[doc.ID]string, name string, body []byte) {
	t.Helper()
	r, ok := p.upload(strings.Map(plain, name), body)
	if !ok {
		if len(body) > 0 {
			t.Errorf("%s (%d bytes) was not acknowledged", name, len(body))
		}
		return
	}
	names[r.ID] = name
}

func plain(r rune) rune {
	if strings.ContainsRune("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.-_", r) {
		return r
	}
	return '_'
}

// hostile lists files in a fixed order that mixes kinds.
func hostile(t *testing.T, dir string) []string {
	t.Helper()
	var out []string
	err := filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() || strings.HasSuffix(path, ".tsv") {
			return nil // an absent folder gives an empty list
		}
		out = append(out, path)
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	slices.SortFunc(out, func(a, b string) int { return strings.Compare(filepath.Base(a), filepath.Base(b)) })
	return out
}
