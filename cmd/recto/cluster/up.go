package cluster

import (
	"cmp"
	"context"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/cmd/recto/doctor"
	"github.com/recto-edge/recto/cmd/recto/internal/heap"
	"github.com/recto-edge/recto/node"
	"github.com/recto-edge/recto/node/config"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/telemetry"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// configFlags holds the command-line flags that override a node's configuration file.
type configFlags struct {
	// file is the configuration file, data is the data folder, and listen is the API address.
	file, data, listen string
	// defaultListen is the API address if no other setting names one.
	defaultListen string
	// plain enables HTTP without TLS on non-loopback addresses.
	plain *bool
	// folder is a watched folder to import files from, and logLevel is the log level.
	folder, logLevel string
	cluster          config.Cluster
	// takeOver is the ID of the owner from which the node takes its bucket over.
	takeOver string
	// station holds the SMTP, SFTP and FTPS addresses on which the node accepts documents.
	station doc.Listen
	// variables take precedence over the environment of this process.
	variables map[string]string
}

// load returns the node's validated configuration. Flags override environment variables, which override the
// configuration file, which overrides the defaults.
func (f *configFlags) load() (config.Config, error) {
	cfg, file := config.Default(), f.configFile()
	cfg.Listen = cmp.Or(f.defaultListen, cfg.Listen)
	// With a configuration file, an existing default folder takes precedence over RECTO_HOME.
	_, noDefaultFolder := os.Stat(cfg.Data)
	if home := f.getenv("RECTO_HOME"); home != "" && (file == "" || noDefaultFolder != nil) {
		cfg.Data = home
	}
	if file != "" {
		if err := cfg.ApplyFile(file); err != nil {
			return cfg, err
		}
	}
	if err := cfg.ApplyEnvironment(f.getenv); err != nil {
		return cfg, err
	}
	if f.data != "" {
		cfg.Data = f.data
	}
	if f.listen != "" {
		cfg.Listen = f.listen
	}
	if f.plain != nil {
		cfg.PlainHTTP = *f.plain
	}
	if f.logLevel != "" {
		cfg.Log.Level = f.logLevel
	}
	for _, o := range []struct{ from, to *string }{
		{&f.cluster.Listen, &cfg.Cluster.Listen}, {&f.cluster.Advertise, &cfg.Cluster.Advertise}, {&f.cluster.Name, &cfg.Cluster.Name},
		{&f.cluster.Join, &cfg.Cluster.Join}, {&f.cluster.Token, &cfg.Cluster.Token}, {&f.takeOver, &cfg.Blob.TakeOver},
		{&f.station.SMTP, &cfg.Station.SMTP}, {&f.station.SFTP, &cfg.Station.SFTP}, {&f.station.FTPS, &cfg.Station.FTPS},
	} {
		if *o.from != "" {
			*o.to = *o.from
		}
	}
	// The configuration would read these from the environment of this process.
	cfg.Blob.S3.SecretKey = cmp.Or(cfg.Blob.S3.SecretKey, f.variables["RECTO_S3_SECRET_KEY"])
	cfg.Blob.Azure.Key = cmp.Or(cfg.Blob.Azure.Key, f.variables["RECTO_AZURE_KEY"])
	return cfg, config.NameVariables(cfg.Validate(), os.Getenv)
}

// defineUpFlags defines the flags of "recto up".
func (f *configFlags) defineUpFlags(fs *flag.FlagSet) {
	fs.StringVar(&f.file, "config", "", configFileUsage)
	fs.StringVar(&f.data, "data", "", "data `folder` (default: $RECTO_HOME, or else recto-data)")
	fs.StringVar(&f.listen, "listen", "", "address of the API and web interface; non-loopback addresses use TLS (default: 127.0.0.1:8420)")
	fs.StringVar(&f.defaultListen, "default-listen", "", "like --listen, but $RECTO_LISTEN and the configuration file override it; for container images and service units")
	fs.BoolFunc("plain-http", "serve HTTP without TLS on non-loopback addresses too", f.setPlain)
	fs.StringVar(&f.folder, "folder", "", "import files from this watched `folder` (absolute path)")
	fs.StringVar(&f.station.SMTP, "smtp", "", "accept documents by email (SMTP) at this address, such as 0.0.0.0:2525")
	fs.StringVar(&f.station.SFTP, "sftp", "", "accept documents by SFTP at this address, such as 0.0.0.0:2222")
	fs.StringVar(&f.station.FTPS, "ftps", "", "accept documents by FTPS at this address, such as 0.0.0.0:2121")
	fs.StringVar(&f.logLevel, "log", "", "log level: debug, info, warn or error")
	fs.StringVar(&f.cluster.Join, "join", "", "at the first start, join the cluster of the nodes at these comma-separated addresses (host:port)")
	fs.StringVar(&f.cluster.Token, "token", "", "with --join: the token from recto nodes token create, or the path of a file that contains it")
	fs.StringVar(&f.takeOver, "take-over", "", "take the bucket over from a cluster that is permanently lost; a refused node prints the owner's `ID`")
	fs.StringVar(&f.cluster.Name, "name", "", "display name of this machine (default: its host name)")
	fs.StringVar(&f.cluster.Listen, "peer-listen", "", "address for traffic from other nodes, which also use the next port (default: the host of --listen, port 8421)")
	fs.StringVar(&f.cluster.Advertise, "peer-advertise", "", "host or host:port at which other nodes reach this node (default: detected)")
}

// runUp implements "recto up": it runs a node in the foreground until ctx is cancelled.
func runUp(ctx context.Context, s cli.Session, args []string) error {
	var f configFlags
	fs := s.Flags()
	f.defineUpFlags(fs)
	if _, err := s.Parse(fs, args, 0, 0); err != nil {
		return err
	}
	cfg, err := f.load()
	if err != nil {
		return err
	}
	defer heap.Limit()()
	return node.Run(ctx, cfg, node.Build{Version: s.Version, Commit: s.Commit}, s.Out, s.Err)
}

// runWorker implements "recto nodes worker": it runs a remote worker, which processes documents for a cluster.
func runWorker(ctx context.Context, s cli.Session, args []string) (err error) {
	w := node.Worker{Version: node.Build{Version: s.Version, Commit: s.Commit}.String()}
	var level, format string
	fs := s.Flags()
	fs.StringVar(&w.Join, "join", os.Getenv("RECTO_JOIN"), "comma-separated cluster addresses (host:port) of nodes (default: $RECTO_JOIN)")
	fs.StringVar(&w.Token, "token", "", "the token from recto nodes token create --worker (default: $RECTO_TOKEN)")
	fs.StringVar(&w.Name, "name", "", "display name of this machine (default: $RECTO_CLUSTER_NAME, or else its host name)")
	fs.IntVar(&w.Slots, "workers", 0, "number of documents to process concurrently (default: $RECTO_WORKERS, or else one per core, fewer if memory is short)")
	fs.DurationVar(&w.Drain, "drain", time.Minute, "how long shutdown waits for documents in progress; unfinished documents return to the queue (default: $RECTO_DRAIN_TIMEOUT, or else 1m)")
	fs.StringVar(&w.Dir, "cache", "", "`folder` for compiled engines and temporary files (default: $RECTO_CACHE_DIR, or else the user's cache folder)")
	fs.StringVar(&level, "log", "info", "log level: debug, info, warn or error (default: $RECTO_LOG_LEVEL, or else info)")
	fs.StringVar(&format, "log-format", "text", "log format: text or json (default: $RECTO_LOG_FORMAT, or else text)")
	if _, err := s.Parse(fs, args, 0, 0); err != nil {
		return err
	}
	if err := applyWorkerEnvironment(fs, os.Getenv); err != nil {
		return err
	}
	if w.DisableAVX2Kernel, err = cli.AVX2KernelDisabled(); err != nil {
		return err
	}
	if w.Token == "" {
		w.Token = os.Getenv("RECTO_TOKEN")
	}
	if w.Join == "" || w.Token == "" {
		fmt.Fprintln(s.Err, "recto nodes worker: --join and --token are required: recto nodes token create --worker NAME prints both")
		return cli.ErrUsage
	}
	w.Slots = config.Config{Workers: w.Slots}.WorkersOrCores()
	if w.Dir == "" {
		dir, err := os.UserCacheDir()
		if err != nil {
			dir = os.TempDir()
		}
		w.Dir = filepath.Join(dir, "recto")
	}
	defer heap.Limit()()
	return node.RunWorker(ctx, w, telemetry.NewLogger(s.Err, format, level))
}

// runDoctor implements "recto doctor": it runs the diagnostic checks and prints their findings. Without --json, it
// returns an error if any check fails.
func runDoctor(ctx context.Context, s cli.Session, args []string) error {
	var f configFlags
	fs := s.Flags()
	fs.StringVar(&f.file, "config", "", "configuration `file` in TOML format (default: $RECTO_CONFIG, or else that of the installed service)")
	fs.StringVar(&f.data, "data", "", "data `folder` (default: $RECTO_HOME, or else recto-data)")
	asJSON := fs.Bool("json", false, "print the result as JSON")
	if _, err := s.Parse(fs, args, 0, 0); err != nil {
		return err
	}
	cfg, files, err := f.loadForDoctor(installedService)
	if err != nil {
		return err
	}
	findings := doctor.RunChecks(ctx, cfg, files)
	if *asJSON {
		return cli.PrintJSON(s.Out, findings)
	}
	bad, critical := 0, false
	for _, d := range findings {
		terminal.Fprintf(s.Out, "%-4s %-12s %s\n", d.Verdict, d.Part, d.Text)
		switch {
		case d.Verdict != doctor.Bad:
		case d.Check == "":
			bad++
		default: // scripts rely on an exit code that reflects only this machine
			critical = true
		}
	}
	if critical {
		fmt.Fprintln(s.Err, "The cluster has critical problems. The exit code of doctor covers only this machine; use recto health in scripts.")
	}
	if bad > 0 {
		return fmt.Errorf("%d of %d checks failed", bad, len(findings))
	}
	return nil
}

// runRebuild implements "recto nodes rebuild": it rebuilds the index and results from the blob store, and restores
// documents that are missing from the log.
func runRebuild(ctx context.Context, s cli.Session, args []string) error {
	var f configFlags
	fs := s.Flags()
	fs.StringVar(&f.file, "config", "", configFileUsage)
	fs.StringVar(&f.data, "data", "", "data `folder` (default: $RECTO_HOME, or else recto-data)")
	if _, err := s.Parse(fs, args, 0, 0); err != nil {
		return err
	}
	cfg, err := f.load()
	if err != nil {
		return err
	}
	p := cli.NewProgressBar(s.Err)
	defer p.Done()
	report, err := node.Rebuild(ctx, cfg, func(stage string, n, of int) { p.Show(stage, n, of) })
	if err != nil {
		return err
	}
	p.Done()
	return s.Report(report, "%d documents in the blob store: %d were missing in the log and have been restored; the index and results were rebuilt\n", report.Documents, report.Restored)
}
