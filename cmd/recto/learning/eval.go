package learning

import (
	"context"
	"path/filepath"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/learn/training"
)

// runEval implements "recto learning eval": it measures extraction accuracy on a folder of labelled documents and prints a
// report.
func runEval(ctx context.Context, s cli.Session, args []string) error {
	var o training.EvalOptions
	fs := s.Flags()
	fs.StringVar(&o.Type, "type", "", "document type of all files (default: detected)")
	fs.StringVar(&o.TypesDir, "types", "", "`folder` with additional document type definitions (*.json)")
	fs.BoolVar(&o.Rasterise, "rasterise", false, "use only OCR on the page images, ignoring text layers and attachments")
	fs.IntVar(&o.Limit, "limit", 0, "process only the first N files")
	fs.StringVar(&o.Only, "only", "", "score only documents whose label record matches KEY=VALUE; with --folds, the others are still used for training")
	cli.LanguagesVar(fs, &o.Languages)
	fs.IntVar(&o.Workers, "workers", 0, "number of files to process concurrently (default: one per core)")
	fs.StringVar(&o.Readings, "readings", "", "`folder` in which to cache the recognised words for later runs")
	fs.StringVar(&o.Answers, "answers", "", "write each document's result to this `file` as JSON Lines; builds with the same results write identical files")
	fs.IntVar(&o.Misses, "misses", 20, "number of wrong values to list; --json lists all")
	fs.StringVar(&o.HTML, "html", "", "write the report to this HTML `file`, with plots and images of the wrong values")
	fs.StringVar(&o.Compare, "compare", "", "compare with this `file`, an earlier --json report on the same folder")
	fs.StringVar(&o.Model, "model", "", "model `file` to use instead of the built-in model; none uses only the rules")
	fs.IntVar(&o.Folds, "folds", 0, "cross-validate with this number of folds")
	fs.BoolVar(&o.Random, "random", false, "with --folds: split at random, so that folds share suppliers (default: each supplier is in one fold)")
	fs.Uint64Var(&o.Deal, "seed", 1, "with --folds: seed of the split; try several, because the few errors among accepted values vary with it")
	fs.IntVar(&o.Confirm, "confirm", 0, "with --folds: first confirm this many other documents of the same supplier; suppliers with no further documents are skipped")
	fs.StringVar(&o.Group, "group", "", "with --folds: key in the label records that names the supplier (default: vendor)")
	fs.StringVar(&o.Site, "site", "", "JSON `file` with your own companies, which are never taken for the seller and whose country is the default")
	fs.StringVar(&o.Suppliers, "suppliers", "", "`file` with the supplier list exported from your ERP system (CSV, Excel or .ods)")
	replaying := fs.Bool("replay", false, "process the documents in date order on a temporary node, and correct each one that waits from its labels; --site defaults to DIR/site.json")
	var settings replaySettings
	fs.BoolVar(&settings.paysNothing, "no-payments", false, "with --replay: switch payments off, so that no payment question is asked")
	asJSON := fs.Bool("json", false, "print the report as JSON")
	dirs, err := s.Parse(fs, args, 1, 1)
	if err != nil {
		return err
	}
	if o.DisableAVX2Kernel, err = cli.AVX2KernelDisabled(); err != nil {
		return err
	}
	if err := checkReplayFlags(fs, *replaying); err != nil {
		return err
	}
	if err := s.InputPath(&o.Site, &o.Suppliers, &o.Compare, &o.Model); err != nil {
		return err
	}
	flush, err := s.OutputPath(cli.Text, &o.Answers, &o.HTML)
	if err != nil {
		return err
	}
	p := cli.NewProgressBar(s.Err)
	defer p.Done()
	o.Progress = func(file string, n, of int) { p.Show(filepath.Base(file), n, of) }
	if *replaying {
		report, err := replayFolder(ctx, s, dirs[0], o, settings)
		if p.Done(); err != nil {
			return err
		}
		if *asJSON {
			return cli.PrintJSON(s.Out, report)
		}
		return report.WriteText(s.Out)
	}
	report, err := training.Evaluate(ctx, dirs[0], o)
	if err == nil {
		err = flush()
	}
	if err != nil {
		return err
	}
	p.Done()
	if *asJSON {
		return cli.PrintJSON(s.Out, report)
	}
	return report.WriteText(s.ForText().Out, o.Misses)
}
