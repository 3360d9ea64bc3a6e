package cluster

import (
	"bytes"
	"path/filepath"
	"strings"
	"testing"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node"
	"github.com/recto-edge/recto/node/config"
)

var commands = []cli.Group{{Commands: []cli.Command{Up, Nodes}}}

func TestRecoverAsksFirst(t *testing.T) {
	t.Parallel()
	var out, errOut bytes.Buffer
	s := cli.Session{In: strings.NewReader("y\n"), Out: &out, Err: &errOut}
	printPlan(s, node.RecoverPlan{Cluster: "c1", Name: "cellar", Node: "n1", Lost: []string{"attic", "shed"}, LogSeq: 312, Documents: 40, Missing: 2, Warnings: []string{"The users may be older."}})
	for _, want := range []string{"attic, shed", "message 312", "originals of 2", "The users may be older.", "If a majority"} {
		if !strings.Contains(out.String(), want) {
			t.Errorf("the plan does not say %q:\n%s", want, out.String())
		}
	}
	if askConfirmation(s) {
		t.Error("y is taken for yes")
	}
	if !askConfirmation(cli.Session{In: strings.NewReader("yes\n"), Out: &out, Err: &errOut}) || askConfirmation(cli.Session{In: strings.NewReader(""), Out: &out, Err: &errOut}) {
		t.Error("yes is not taken for it, or nothing is")
	}
	if code := cli.Run(commands, s, []string{"nodes", "recover", "--data", filepath.Join(t.TempDir(), "none")}); code != cli.ExitFailed {
		t.Error("recovered what is not there")
	}
}

func TestUpTakesAMembersFlags(t *testing.T) {
	t.Parallel()
	f := configFlags{data: "d", cluster: config.Cluster{Listen: ":9000", Advertise: "10.0.0.7", Name: "attic", Join: "10.0.0.5:8421", Token: "rct1.a.b"}}
	cfg, err := f.load()
	if err != nil || cfg.Cluster != f.cluster {
		t.Errorf("%+v, %v", cfg.Cluster, err)
	}
	var errOut bytes.Buffer
	if code := cli.Run(commands, cli.Session{In: strings.NewReader(""), Out: &errOut, Err: &errOut}, []string{"up", "--join", "10.0.0.5:8421"}); code != cli.ExitFailed || !strings.Contains(errOut.String(), "recto nodes token create") {
		t.Errorf("join without a token: %d %s", code, errOut.String())
	}
}
