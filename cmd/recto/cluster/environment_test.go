package cluster

import (
	"cmp"
	"errors"
	"flag"
	"os"
	"strings"
	"testing"
)

func TestFlagsOverrideVariablesOverrideTheFile(t *testing.T) {
	t.Chdir(t.TempDir())
	// The file is valid only together with the variable RECTO_CLUSTER_TOKEN.
	file := "workers = 1\nlisten = ':1'\n[log]\nformat = 'json'\n[cluster]\njoin = 'a:8421'\n[[folder]]\npath = '/file'"
	if err := os.WriteFile("recto.toml", []byte(file), 0o600); err != nil {
		t.Fatal(err)
	}
	for name, value := range map[string]string{
		"RECTO_CONFIG": "recto.toml", "RECTO_WORKERS": "2", "RECTO_LISTEN": ":2", "RECTO_PLAIN_HTTP": "true", "RECTO_CLUSTER_TOKEN": "t",
		"RECTO_FOLDER_PATH": "/variable", "RECTO_FOLDER_TYPE": "receipt", "RECTO_DATA": "/data-sets", "RECTO_HOME": "", "RECTO_LOG_FORMAT": "",
	} {
		t.Setenv(name, value)
	}
	cfg, err := (&configFlags{listen: ":3", plain: new(bool), folder: "/flag"}).load()
	if err != nil || cfg.Listen != ":3" || cfg.PlainHTTP || cfg.Workers != 2 || cfg.Log.Format != "json" || cfg.Data != "recto-data" {
		t.Fatalf("%+v, %v", cfg, err)
	}
	if len(cfg.Folder) != 2 || cfg.Folder[0].Type != "" || cfg.Folder[1].Path != "/flag" || cfg.Folder[1].Type != "receipt" {
		t.Errorf("folders: %+v", cfg.Folder)
	}
	if _, err := (&configFlags{listen: "no port"}).load(); err == nil || strings.Contains(err.Error(), "RECTO_") {
		t.Errorf("an invalid flag was reported as: %v", err)
	}
}

func TestEverySettingOverridesTheDefaultAddress(t *testing.T) {
	t.Chdir(t.TempDir())
	t.Setenv("RECTO_CONFIG", "")
	if err := errors.Join(os.WriteFile("listen.toml", []byte("listen = ':2'"), 0o600), os.WriteFile("empty.toml", nil, 0o600)); err != nil {
		t.Fatal(err)
	}
	for _, test := range []struct{ file, variable, flag, want string }{
		{want: ":1"},
		{file: "empty.toml", want: ":1"},
		{file: "listen.toml", want: ":2"},
		{variable: ":3", want: ":3"},
		{flag: ":4", want: ":4"},
	} {
		t.Setenv("RECTO_LISTEN", test.variable)
		if cfg, err := (&configFlags{defaultListen: ":1", file: test.file, listen: test.flag}).load(); err != nil || cfg.Listen != test.want {
			t.Errorf("%+v: address %q, error %v", test, cfg.Listen, err)
		}
	}
}

func TestWorkerEnvironment(t *testing.T) {
	t.Parallel()
	apply := func(variables map[string]string, args ...string) (*flag.FlagSet, error) {
		fs := flag.NewFlagSet("worker", flag.ContinueOnError)
		for _, f := range Worker.Flags(nil) {
			fs.String(f.Name, "", "")
			if !strings.Contains(f.Description, "$"+cmp.Or(workerVariables[f.Name], "RECTO_")) {
				t.Errorf("the help of --%s does not name its variable", f.Name)
			}
		}
		if err := fs.Parse(args); err != nil {
			t.Fatal(err)
		}
		return fs, applyWorkerEnvironment(fs, func(name string) string { return variables[name] })
	}
	fs, err := apply(map[string]string{"RECTO_WORKERS": "3", "RECTO_LOG_LEVEL": "loud", "RECTO_LISTEN": "only for nodes"}, "--log", "warn")
	if err != nil || fs.Lookup("workers").Value.String() != "3" || fs.Lookup("log").Value.String() != "warn" {
		t.Errorf("--workers %s --log %s: %v", fs.Lookup("workers").Value, fs.Lookup("log").Value, err)
	}
	if _, err := apply(map[string]string{"RECTO_LOG_LEVEL": "loud"}); err == nil || !strings.Contains(err.Error(), "RECTO_LOG_LEVEL") {
		t.Errorf("an invalid level: %v", err)
	}
}
