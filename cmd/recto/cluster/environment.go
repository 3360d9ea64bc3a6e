package cluster

import (
	"cmp"
	"flag"
	"fmt"
	"os"
	"strconv"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/config"
)

// configFileUsage describes the flag --config.
const configFileUsage = "configuration `file` in TOML format; variables such as $RECTO_LISTEN or $RECTO_LOG_LEVEL override its keys (default: $RECTO_CONFIG)"

// configFile returns the path of the configuration file, or "" if there is none.
func (f *configFlags) configFile() string {
	if f.file == cli.Stdio {
		return "/dev/stdin"
	}
	return cmp.Or(f.file, f.getenv("RECTO_CONFIG"))
}

// getenv is like os.Getenv, but --folder replaces RECTO_FOLDER_PATH. The other RECTO_FOLDER variables then apply to
// that folder.
func (f *configFlags) getenv(name string) string {
	if f.folder != "" && name == config.Variable("folder.path") {
		return f.folder
	}
	return cmp.Or(f.variables[name], os.Getenv(name))
}

// setPlain sets the value of --plain-http.
func (f *configFlags) setPlain(text string) error {
	plain, err := strconv.ParseBool(text)
	f.plain = &plain
	return err
}

// workerVariables maps flags of "recto nodes worker" to their environment variables. Where a node has the same setting,
// the variable is that of the node.
var workerVariables = map[string]string{
	"name": config.Variable("cluster.name"), "workers": config.Variable("workers"), "drain": config.Variable("drain_timeout"),
	"log": config.Variable("log.level"), "log-format": config.Variable("log.format"), "cache": "RECTO_CACHE_DIR",
}

// applyWorkerEnvironment sets each flag of "recto nodes worker" that the command line omits from its environment
// variable. It checks the values as a node does.
func applyWorkerEnvironment(fs *flag.FlagSet, getenv func(string) string) error {
	given := map[string]bool{}
	fs.Visit(func(f *flag.Flag) { given[f.Name] = true })
	values := map[string]string{}
	for name, variable := range workerVariables {
		if !given[name] {
			values[variable] = getenv(variable)
		}
	}
	getValue := func(variable string) string { return values[variable] }
	cfg := config.Default()
	if err := cfg.ApplyEnvironment(getValue); err != nil {
		return err
	}
	if err := cfg.Validate(); err != nil {
		return config.NameVariables(err, getValue)
	}
	for name, variable := range workerVariables {
		if values[variable] == "" {
			continue
		}
		if err := fs.Set(name, values[variable]); err != nil {
			return fmt.Errorf("environment variable %s: %w", variable, err)
		}
	}
	return nil
}
