package cluster

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/cmd/recto/doctor"
	"github.com/recto-edge/recto/node"
	"github.com/recto-edge/recto/node/config"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/telemetry"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// config gives the node's configuration: the file, then the flags over it.
type configFlags struct {
	file, data, listen string
	plain              bool
	folder, logLevel   string
	cluster            config.Cluster
	station            doc.Listen
}

func (f *configFlags) load() (config.Config, error) {
	cfg := config.Default()
	if home := os.Getenv("RECTO_HOME"); home != "" {
		cfg.Data = home
	}
	if f.file != "" {
		var err error
		if cfg, err = config.Load(f.file); err != nil {
			return cfg, err
		}
	}
	if f.data != "" {
		cfg.Data = f.data
	}
	if f.listen != "" {
		cfg.Listen = f.listen
	}
	if f.plain {
		cfg.PlainHTTP = true
	}
	if f.folder != "" {
		cfg.Folder = append(cfg.Folder, config.Folder{Path: f.folder})
	}
	if f.logLevel != "" {
		cfg.Log.Level = f.logLevel
	}
	for _, o := range []struct{ from, to *string }{
		{&f.cluster.Listen, &cfg.Cluster.Listen}, {&f.cluster.Advertise, &cfg.Cluster.Advertise}, {&f.cluster.Name, &cfg.Cluster.Name},
		{&f.cluster.Join, &cfg.Cluster.Join}, {&f.cluster.Token, &cfg.Cluster.Token},
		{&f.station.SMTP, &cfg.Station.SMTP}, {&f.station.SFTP, &cfg.Station.SFTP}, {&f.station.FTPS, &cfg.Station.FTPS},
	} {
		if *o.from != "" {
			*o.to = *o.from
		}
	}
	return cfg, cfg.Validate()
}

func runUp(ctx context.Context, s cli.Session, args []string) error {
	var f configFlags
	fs := s.Flags()
	fs.StringVar(&f.file, "config", "", "configuration file (TOML)")
	fs.StringVar(&f.data, "data", "", "folder that holds everything (default recto-data, or $RECTO_HOME)")
	fs.StringVar(&f.listen, "listen", "", "address of API and UI (default 127.0.0.1:8420; any other than loopback speaks TLS)")
	fs.BoolVar(&f.plain, "plain-http", false, "speak HTTP without TLS even where others can listen")
	fs.StringVar(&f.folder, "folder", "", "watch this folder for files (absolute path)")
	fs.StringVar(&f.station.SMTP, "smtp", "", "take scans and documents by mail at this address, such as 0.0.0.0:2525")
	fs.StringVar(&f.station.SFTP, "sftp", "", "take them by SFTP at this address, such as 0.0.0.0:2222")
	fs.StringVar(&f.station.FTPS, "ftps", "", "take them by FTPS at this address, such as 0.0.0.0:2121")
	fs.StringVar(&f.logLevel, "log", "", "debug, info, warn or error")
	fs.StringVar(&f.cluster.Join, "join", "", "at the first start: join the cluster of the node at this address, host:port; separate several with commas")
	fs.StringVar(&f.cluster.Token, "token", "", "with --join: what recto token create gave, or the path of a file with it")
	fs.StringVar(&f.cluster.Name, "name", "", "how people call this machine (default: its host name)")
	fs.StringVar(&f.cluster.Listen, "peer-listen", "", "address for other members (default: the host of --listen, port 8421); the next port is used, too")
	fs.StringVar(&f.cluster.Advertise, "peer-advertise", "", "what other members call that address, host or host:port (default: found out)")
	if _, err := cli.Parse(fs, args, 0, 0); err != nil {
		return err
	}
	cfg, err := f.load()
	if err != nil {
		return err
	}
	return node.Run(ctx, cfg, node.Build{Version: s.Version}, s.Out, s.Err)
}

func runWorker(ctx context.Context, s cli.Session, args []string) error {
	w := node.Worker{Version: s.Version}
	var level, format string
	fs := s.Flags()
	fs.StringVar(&w.Join, "join", os.Getenv("RECTO_JOIN"), "address of a node for other nodes, host:port, or of several with commas between ($RECTO_JOIN)")
	fs.StringVar(&w.Token, "token", "", "what recto token create --worker gave ($RECTO_TOKEN)")
	fs.StringVar(&w.Name, "name", "", "how people call this machine (default: its host name)")
	fs.IntVar(&w.Slots, "workers", 0, "documents to process at the same time (default: one a core, fewer where memory is short)")
	fs.DurationVar(&w.Drain, "drain", time.Minute, "how long a stop waits for documents being processed; the others are given back")
	fs.StringVar(&w.Dir, "cache", "", "folder for compiled engines, and for files while they are processed (default: the user's cache folder)")
	fs.StringVar(&level, "log", "info", "debug, info, warn or error")
	fs.StringVar(&format, "log-format", "text", "text or json")
	if _, err := cli.Parse(fs, args, 0, 0); err != nil {
		return err
	}
	if w.Token == "" {
		w.Token = os.Getenv("RECTO_TOKEN")
	}
	if w.Join == "" || w.Token == "" {
		fmt.Fprintln(s.Err, "recto worker: name a node with --join, and give the token: recto token create --worker NAME prints both")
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
	return node.RunWorker(ctx, w, telemetry.NewLogger(s.Err, format, level))
}

func runDoctor(ctx context.Context, s cli.Session, args []string) error {
	var f configFlags
	fs := s.Flags()
	fs.StringVar(&f.file, "config", "", "configuration file (TOML)")
	fs.StringVar(&f.data, "data", "", "data folder (default recto-data, or $RECTO_HOME)")
	asJSON := fs.Bool("json", false, "print JSON")
	if _, err := cli.Parse(fs, args, 0, 0); err != nil {
		return err
	}
	if f.file == "" && f.data == "" && os.Getenv("RECTO_HOME") == "" {
		f.data = cli.LocalData()
	}
	cfg, err := f.load()
	if err != nil {
		return err
	}
	findings := doctor.Examine(ctx, cfg)
	if *asJSON {
		return cli.PrintJSON(s.Out, findings)
	}
	bad := 0
	for _, d := range findings {
		terminal.Fprintf(s.Out, "%-4s %-12s %s\n", d.Verdict, d.Part, d.Text)
		if d.Verdict == doctor.Bad {
			bad++
		}
	}
	if bad > 0 {
		return fmt.Errorf("%d of %d parts need attention", bad, len(findings))
	}
	return nil
}

func runRebuild(ctx context.Context, s cli.Session, args []string) error {
	var f configFlags
	fs := s.Flags()
	fs.StringVar(&f.file, "config", "", "configuration file (TOML)")
	fs.StringVar(&f.data, "data", "", "data folder (default recto-data, or $RECTO_HOME)")
	if _, err := cli.Parse(fs, args, 0, 0); err != nil {
		return err
	}
	cfg, err := f.load()
	if err != nil {
		return err
	}
	p := cli.Progress(s.Err)
	defer p.Done()
	report, err := node.Rebuild(ctx, cfg, func(stage string, n, of int) { p.Show(stage, n, of) })
	if err != nil {
		return err
	}
	p.Done()
	fmt.Fprintf(s.Out, "%d documents in the blob store: %d were missing in the log and are back, index and results rebuilt\n", report.Documents, report.Restored)
	return nil
}
