package learning

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/config"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/learn/eval"
	"github.com/recto-edge/recto/node/learn/replay"
	"github.com/recto-edge/recto/node/learn/training"
	"github.com/recto-edge/recto/node/reader/ocrcache"
)

// replayFlags lists the flags of "recto learning eval" that apply to a replay.
var replayFlags = []string{"replay", "no-payments", "site", "suppliers", "only", "limit", "languages", "readings", "json"}

// checkReplayFlags returns an Invalid error if a flag that was set in fs does not apply to the chosen mode.
func checkReplayFlags(fs *flag.FlagSet, replaying bool) (err error) {
	fs.Visit(func(f *flag.Flag) {
		if replaying && !slices.Contains(replayFlags, f.Name) {
			err = doc.Errorf(doc.Invalid, "--%s does not apply to a replay: omit it or --replay", f.Name)
		} else if !replaying && f.Name == "no-payments" {
			err = doc.Errorf(doc.Invalid, "--%s applies only to a replay: add --replay", f.Name)
		}
	})
	return err
}

// replaySettings holds the settings of a replay's node.
type replaySettings struct {
	paysNothing bool
}

// replayFolder replays the labelled folder dir on a temporary node with the given settings.
func replayFolder(ctx context.Context, s cli.Session, dir string, o training.EvalOptions, settings replaySettings) (report replay.Report, err error) {
	isSelected, err := eval.Saying(o.Only)
	if err != nil {
		return report, err
	}
	cases, err := eval.Load(dir)
	if err != nil {
		return report, err
	}
	if cases = slices.DeleteFunc(cases, func(c eval.Case) bool { return !isSelected(c) }); len(cases) == 0 {
		return report, doc.Errorf(doc.NotFound, "no document in %s matches %s", dir, o.Only)
	}
	if _, err := os.Stat(filepath.Join(dir, "site.json")); o.Site == "" && err == nil {
		o.Site = filepath.Join(dir, "site.json")
	}
	if _, err := o.Open(nil); err != nil { // reports faulty files before the node starts
		return report, err
	}
	err = withTemporaryNode(ctx, s.Version, o, func(n *node.Node, c *client.Client) error {
		err := errors.Join(setCompanies(ctx, c, o.Site), importSuppliers(ctx, c, o.Suppliers),
			c.SetPaymentSettings(ctx, doc.PaymentSettings{Pays: !settings.paysNothing}))
		if err != nil {
			return err
		}
		report, err = replay.Run(ctx, c, cases, replay.Options{Limit: o.Limit, Before: func(file string, i, total int) error {
			o.Progress(file, i, total)
			return n.RefreshSuppliers(ctx) // in an office, more than a few seconds pass between a supplier's invoices
		}})
		return err
	})
	return report, err
}

// stopTimeout bounds the shutdown of a temporary node.
const stopTimeout = time.Minute

// withTemporaryNode starts an empty node on free loopback ports and calls use. It then stops the node and deletes
// its data.
func withTemporaryNode(ctx context.Context, version string, o training.EvalOptions, use func(*node.Node, *client.Client) error) (err error) {
	ocrcache.Enable() // for the tests that replay real invoices
	cfg := config.Default()
	cfg.Reading = config.Reading{Languages: o.Languages, DisableAVX2Kernel: o.DisableAVX2Kernel}
	cfg.Listen = "127.0.0.1:0" // the other ports are then chosen freely too
	if cfg.Data, err = os.MkdirTemp("", "recto-replay-"); err != nil {
		return fmt.Errorf("create the folder of the temporary node: %w", err)
	}
	defer func() { err = errors.Join(err, os.RemoveAll(cfg.Data)) }()
	n, err := node.New(cfg, node.Build{Version: version}, slog.New(slog.DiscardHandler))
	if err != nil {
		return err
	}
	defer func() {
		stop, cancel := context.WithTimeout(context.WithoutCancel(ctx), stopTimeout)
		defer cancel()
		err = errors.Join(err, n.Stop(stop))
	}()
	n.SaveWordsIn(o.Readings)
	if err := n.Start(ctx, io.Discard); err != nil {
		return fmt.Errorf("start the temporary node: %w", err)
	}
	access, err := node.LocalAccess(cfg.Data)
	if err != nil {
		return err
	}
	c, err := client.New(access.URL, access.Key, client.TLS{Fingerprint: access.Cert})
	if err != nil {
		return err
	}
	defer c.Close()
	return use(n, c)
}

// setCompanies sends the companies in the JSON file at path to the node. An empty path sends nothing.
func setCompanies(ctx context.Context, c *client.Client, path string) error {
	if path == "" {
		return nil
	}
	raw, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	var organisation struct {
		Companies []doc.Company `json:"companies"`
	}
	if err := json.Unmarshal(raw, &organisation); err != nil {
		return fmt.Errorf("read %s: %w", path, err)
	}
	_, err = c.SetCompanies(ctx, organisation.Companies)
	return err
}

// importSuppliers imports and applies the supplier list at path. An empty path imports nothing.
func importSuppliers(ctx context.Context, c *client.Client, path string) error {
	if path == "" {
		return nil
	}
	raw, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	preview, err := c.ImportSuppliers(ctx, filepath.Base(path), bytes.NewReader(raw), int64(len(raw)))
	if err != nil {
		return err
	}
	return c.ActivateSupplierList(ctx, preview.Digest, preview.Name)
}
