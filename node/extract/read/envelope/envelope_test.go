package envelope

import (
	"bytes"
	"encoding/base64"
	"encoding/pem"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/envelope/envelopetest"
)

var content = []byte(strings.Repeat("%PDF-1.7\n\x00\x00\x04", 900))

func open(src []byte) ([]byte, error) {
	r, err := Open(bytes.NewReader(src), int64(len(src)))
	if err != nil {
		return nil, err
	}
	return io.ReadAll(r)
}

func TestOpen(t *testing.T) {
	t.Parallel()
	signed := envelopetest.Sign(content, 1000)
	for name, src := range map[string][]byte{
		"not signed": content, "in pieces": signed, "whole": envelopetest.Sign(content, len(content)), "signed twice": envelopetest.Sign(signed, 333),
		"Base64": []byte(base64.StdEncoding.EncodeToString(signed)), "PEM": pem.EncodeToMemory(&pem.Block{Type: "PKCS7", Bytes: signed}),
	} {
		if got, err := open(src); !bytes.Equal(got, content) {
			t.Errorf("%s: %d bytes, %v", name, len(got), err)
		}
		if head, _ := Content(src[:4096]); len(head) < 2000 || !bytes.HasPrefix(content, head) {
			t.Errorf("%s: the head gives %d bytes", name, len(head))
		}
	}
	if _, err := open(signed[:len(content)]); doc.DetailOf(err) != doc.DetailDamaged || !strings.Contains(err.Error(), "signed") {
		t.Errorf("a truncated file gives %v", err)
	}
	if got, err := open([]byte("Minutes of the meeting")); string(got) != "Minutes of the meeting" {
		t.Errorf("a text gives %q, %v", got, err)
	}
}

func TestOpen_FilesOfOpenSSL(t *testing.T) {
	t.Parallel()
	openssl, dir := testenv.Tool(t, "openssl"), t.TempDir()
	run := func(args string) []byte {
		cmd := exec.Command(openssl, strings.Fields(args)...)
		cmd.Dir = dir
		out, err := cmd.Output()
		if err != nil {
			t.Fatalf("openssl %s: %v", args, err)
		}
		return out
	}
	if err := os.WriteFile(filepath.Join(dir, "in"), content, 0o600); err != nil {
		t.Fatal(err)
	}
	run("req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -subj /CN=test -keyout key -out cert")
	const sign = "cms -sign -binary -in in -signer cert -inkey key "
	for _, flags := range []string{"-nodetach -outform DER", "-nodetach -stream -outform DER", "-nodetach -outform PEM"} {
		if got, err := open(run(sign + flags)); !bytes.Equal(got, content) {
			t.Errorf("%s: %d bytes, %v", flags, len(got), err)
		}
	}
	if _, err := open(run(sign + "-outform DER")); doc.DetailOf(err) != doc.DetailDamaged {
		t.Errorf("a detached signature gives %v", err)
	}
}

func FuzzContent(f *testing.F) {
	f.Add(envelopetest.Sign([]byte("<a/>"), 2)[:80])
	f.Fuzz(func(t *testing.T, src []byte) {
		if got, _ := Content(src); len(got) > len(src) {
			t.Errorf("%d bytes hold %d", len(src), len(got))
		}
	})
}
