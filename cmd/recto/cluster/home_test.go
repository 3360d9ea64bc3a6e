package cluster

import (
	"os"
	"testing"
)

func TestHomeBesideAConfigurationFile(t *testing.T) {
	t.Chdir(t.TempDir())
	t.Setenv("RECTO_HOME", "home")
	expect := func(file, want string) {
		t.Helper()
		if err := os.WriteFile("recto.toml", []byte(file), 0o600); err != nil {
			t.Fatal(err)
		}
		if cfg, err := (&configFlags{file: "recto.toml"}).load(); err != nil || cfg.Data != want {
			t.Errorf("with the file %q: data = %q, want %q; %v", file, cfg.Data, want, err)
		}
	}
	expect("", "home")
	expect(`data = "recto-data"`, "recto-data")
	if err := os.Mkdir("recto-data", 0o700); err != nil {
		t.Fatal(err)
	}
	expect("", "recto-data")
}
