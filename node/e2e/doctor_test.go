package e2e_test

import (
	"os/exec"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/e2e/nodetest/launch"
)

// The doctor names the address that the node has, not the one that it would have
// by itself.
func TestDoctor_NamesTheNodesAddress(t *testing.T) {
	t.Parallel()
	p := newProcess(t)
	p.start()
	p.ready()
	bin, err := launch.Binary()
	if err != nil {
		t.Fatal(err)
	}
	out, err := exec.Command(bin, "doctor", "--data", p.data).CombinedOutput()
	if err != nil || !strings.Contains(string(out), "ready at http") || strings.Contains(string(out), ":8420") {
		t.Errorf("%v\n%s", err, out)
	}
}
