package e2e_test

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest"
	"github.com/recto-edge/recto/node/e2e/nodetest/launch"
)

// The tests in this file are the whole-system checks of make test, so they must stay quick and need nothing outside Go.

func TestSmoke_ScanFromUploadToExport(t *testing.T) {
	t.Parallel()
	bin, err := launch.Binary()
	if err != nil {
		t.Fatal(err)
	}
	p := newProcess(t)
	p.start()
	p.ready()
	recto := func(args ...string) string {
		t.Helper()
		ctx, cancel := context.WithTimeout(t.Context(), patience)
		defer cancel()
		out, err := exec.CommandContext(ctx, bin, append(args, "--data", p.data)...).CombinedOutput()
		if err != nil {
			t.Fatalf("recto %s: %v\n%s", args[0], err, out)
		}
		return string(out)
	}
	recto("submit", "--wait", "../../packaging/samples/invoice-scanned.pdf")
	p.until("the list shows the invoice as done", func() bool {
		all := p.all()
		return len(all) == 1 && all[0].State == doc.StateDone
	})
	exported := recto("export", "--format", "csv")
	for _, want := range []string{"INV-48213", "2025-05-14", "520.29"} {
		if !strings.Contains(exported, want) {
			t.Errorf("the export lacks %s:\n%s", want, exported)
		}
	}
}

func TestSmoke_ClusterLosesItsLeader(t *testing.T) {
	t.Parallel()
	s := nodetest.Start(t, 3)
	view, err := s.Members[0].Cluster(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	leader := view.Members[slices.IndexFunc(view.Members, func(n doc.Node) bool { return n.ID == view.Log.Leader })]

	numbers := map[doc.ID]string{}
	upload := func(prefix string) {
		for i, m := range s.Running() {
			number := fmt.Sprintf("%s-%d", prefix, i)
			numbers[submit(t, m, number).ID] = number
		}
	}
	upload("BEFORE")
	s.Members[slices.IndexFunc(s.Members, func(m *nodetest.Member) bool { return m.Name == leader.Name })].Stop()
	upload("AFTER")

	for id, number := range numbers {
		readEverywhere(t, s, id)
		for _, m := range s.Running() {
			original, _, err := m.Original(t.Context(), id)
			if err != nil {
				t.Fatalf("%s: the original of %s: %v", m.Name, number, err)
			}
			got, err := io.ReadAll(original)
			original.Close()
			if err != nil || !bytes.Equal(got, invoiceXML(number)) {
				t.Errorf("%s returns another original for %s: %v", m.Name, number, err)
			}
		}
	}
}
