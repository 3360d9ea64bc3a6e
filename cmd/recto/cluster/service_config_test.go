package cluster

import (
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestDoctorReadsTheServiceConfiguration(t *testing.T) {
	dir := t.TempDir()
	t.Chdir(dir)
	t.Setenv("RECTO_HOME", "")
	t.Setenv("RECTO_CONFIG", "")
	service := serviceFiles{environment: filepath.Join(dir, "default"), config: filepath.Join(dir, "recto.toml"), data: filepath.Join(dir, "lib")}
	write := func(path, text string) {
		t.Helper()
		if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	expect := func(f configFlags, listen string, want ...string) {
		t.Helper()
		if cfg, files, err := f.loadForDoctor(service); err != nil || cfg.Listen != listen || !slices.Equal(files, want) {
			t.Errorf("read %v and got %s, want %v and %s: %v", files, cfg.Listen, want, listen, err)
		}
	}
	expect(configFlags{}, "127.0.0.1:8420")
	write(service.config, `listen = ":1"`)
	expect(configFlags{}, ":1", service.config)
	write(service.environment, "# Options\nRECTO_OPTIONS=\"--config "+service.config+" --listen :2\"\nRECTO_S3_SECRET_KEY='abc'\n")
	expect(configFlags{}, ":2", service.config, service.environment)
	expect(configFlags{data: service.data}, ":2", service.config, service.environment)
	expect(configFlags{data: "other"}, "127.0.0.1:8420")
	if cfg, _, _ := service.load(); cfg.Blob.S3.Secret() != "abc" || cfg.Data != service.data {
		t.Errorf("the service has the data folder %s and the secret %q", cfg.Data, cfg.Blob.S3.Secret())
	}

	write(service.config, `lisen = ":1"`)
	if _, _, err := new(configFlags).loadForDoctor(service); err == nil || !strings.Contains(err.Error(), `unknown key "lisen"`) {
		t.Errorf("with a misspelt key: %v", err)
	}
	write("own.toml", `listen = ":3"`)
	t.Setenv("RECTO_CONFIG", "own.toml")
	expect(configFlags{}, ":3", "own.toml")
	if err := explainPermission(&fs.PathError{Op: "open", Path: service.config, Err: fs.ErrPermission}); !strings.Contains(err.Error(), "sudo") {
		t.Errorf("for an unreadable file: %v", err)
	}
}

func TestRemovalWaitsForTheHealthChecks(t *testing.T) {
	t.Parallel()
	v := doc.ClusterView{Members: []doc.Node{{ID: "a", State: doc.MemberRemoved}}, Alarms: []doc.Alarm{{Code: "member_down", Member: "a"}}}
	if hasLeft(v, "a") {
		t.Error("the node has left although health still reports it as unreachable")
	}
	if v.Alarms[0].Code = "removed"; !hasLeft(v, "a") {
		t.Error("the node has not left")
	}
}
