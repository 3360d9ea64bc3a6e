package cluster

import (
	"cmp"
	"errors"
	"flag"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/config"
)

// serviceFiles holds the paths that the packages and the systemd unit use.
type serviceFiles struct {
	environment string // the unit's EnvironmentFile
	config      string
	data        string
}

var installedService = serviceFiles{environment: "/etc/default/recto", config: "/etc/recto/recto.toml", data: "/var/lib/recto"}

// loadForDoctor returns the configuration that "recto doctor" checks, and the files from which it was read. Unless
// the flags or the environment select another node, that is the configuration of the installed service.
func (f *configFlags) loadForDoctor(service serviceFiles) (cfg config.Config, files []string, err error) {
	if file := f.configFile(); file != "" {
		cfg, err = f.load()
		return cfg, []string{file}, explainPermission(err)
	}
	data := cmp.Or(f.data, os.Getenv(config.Variable("data")), os.Getenv("RECTO_HOME"))
	if _, err := os.Stat(config.Default().Data); data == "" && err == nil {
		data = config.Default().Data // commands prefer a node in the current folder
	}
	cfg, files, err = service.load()
	if len(files) > 0 && (data == "" || samePath(data, cfg.Data) || err != nil && samePath(data, service.data)) {
		return cfg, files, explainPermission(err)
	}
	if data == "" {
		f.data = cli.LocalDataDir()
	}
	cfg, err = f.load()
	return cfg, nil, err
}

// load returns the configuration with which the service starts, and the files that define it. There are no files if
// no service is installed.
func (s serviceFiles) load() (cfg config.Config, files []string, err error) {
	variables, err := readEnvironmentFile(s.environment)
	if !errors.Is(err, fs.ErrNotExist) {
		files = append(files, s.environment)
		if err != nil {
			return cfg, files, err
		}
	}
	f := configFlags{variables: variables}
	options, hasOptions := variables["RECTO_OPTIONS"]
	flags := flag.NewFlagSet("recto up", flag.ContinueOnError)
	flags.SetOutput(io.Discard)
	f.defineUpFlags(flags)
	if err := flags.Parse(strings.Fields(options)); err != nil {
		return cfg, files, fmt.Errorf("RECTO_OPTIONS in %s: %w", s.environment, err)
	}
	if len(files) > 0 {
		variables["RECTO_HOME"] = cmp.Or(variables["RECTO_HOME"], s.data) // as the unit sets it
		if !hasOptions {
			f.defaultListen = ":8420"
		}
	} else if _, err := os.Stat(s.config); !errors.Is(err, fs.ErrNotExist) {
		f.file = s.config // a container has only this file
	}
	if file := f.configFile(); file != "" {
		files = append([]string{file}, files...)
	}
	cfg, err = f.load()
	return cfg, files, err
}

// readEnvironmentFile returns the variables of a file with lines such as NAME="value".
func readEnvironmentFile(path string) (map[string]string, error) {
	raw, err := os.ReadFile(path)
	variables := map[string]string{}
	for line := range strings.Lines(string(raw)) {
		name, value, ok := strings.Cut(strings.TrimSpace(line), "=")
		if !ok || strings.HasPrefix(name, "#") {
			continue
		}
		if value = strings.TrimSpace(value); len(value) > 1 && strings.ContainsAny(value[:1], `"'`) {
			value = strings.TrimSuffix(value[1:], value[:1])
		}
		variables[strings.TrimSpace(name)] = value
	}
	return variables, err
}

// explainPermission adds the remedy to an error about a configuration file that this user may not read.
func explainPermission(err error) error {
	if errors.Is(err, fs.ErrPermission) {
		return fmt.Errorf("%w: nothing was checked, because this user may not read the configuration; run sudo recto doctor", err)
	}
	return err
}

// samePath reports whether two paths name the same folder.
func samePath(a, b string) bool {
	infoA, errA := os.Stat(a)
	infoB, errB := os.Stat(b)
	return filepath.Clean(a) == filepath.Clean(b) || errA == nil && errB == nil && os.SameFile(infoA, infoB)
}
