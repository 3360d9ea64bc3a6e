package e2e_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/e2e/nodetest/launch"
)

// The release consists of small files, with gofmt as its binary. It is verified as the manual describes.
func TestSignRelease(t *testing.T) {
	testenv.Slow(t)
	testenv.Tool(t, "jq")
	testenv.Tool(t, "minisign")
	t.Parallel()
	bin, err := launch.Binary()
	if err != nil {
		t.Fatal(err)
	}
	script, err := filepath.Abs("../../packaging/sign-release.sh")
	if err != nil {
		t.Fatal(err)
	}
	const (
		sign   = `"$SIGN" "$RECTO" release key "$(go env GOVERSION)"`
		verify = `cd release && minisign -Vm SHA256SUMS -p ../key.pub && sha256sum -c SHA256SUMS`
	)
	dir := t.TempDir()
	for _, step := range []struct {
		what, command string
		succeeds      bool
	}{
		{"commit", `git init -q && echo 1 >source && git add source && git -c user.name=t -c user.email=t@site.example commit -qm t`, true},
		{"files", `mkdir release && echo package >release/recto.deb && cp "$(go env GOROOT)/bin/gofmt" release/recto-linux-amd64`, true},
		{"no key", sign, false},
		{"keys", `"$RECTO" tools bundle new-key key && "$RECTO" tools bundle new-key other`, true},
		{"another Go", `"$SIGN" "$RECTO" release key go1.0`, false},
		{"changed source", `echo 2 >source && ` + sign, false},
		{"sign", `echo 1 >source && ` + sign, true},
		{"verify", verify, true},
		{"provenance names the commit", `grep "$(git rev-parse HEAD)" release/recto.intoto.json`, true},
		{"provenance names the files", `cd release && diff <(jq -r '.subject[] | .digest.sha256 + "  " + .name' recto.intoto.json | sort) <(grep -v intoto SHA256SUMS | sort)`, true},
		{"another key", `minisign -Vm release/SHA256SUMS -p other.pub`, false},
		{"changed provenance", `echo >>release/recto.intoto.json && ` + verify, false},
		{"changed checksums", `(cd release && sha256sum recto* >SHA256SUMS) && ` + verify, false},
	} {
		cmd := exec.CommandContext(t.Context(), "bash", "-c", step.command)
		cmd.Dir, cmd.Env = dir, append(os.Environ(), "SIGN="+script, "RECTO="+bin)
		if out, err := cmd.CombinedOutput(); (err == nil) != step.succeeds {
			t.Fatalf("%s: error %v, want success = %v: %s", step.what, err, step.succeeds, out)
		}
	}
}
