package learning

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/learn/training"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// runTrain implements "recto learning train": it trains an extraction model on folders of labelled documents and writes the
// model to a file.
func runTrain(ctx context.Context, s cli.Session, args []string) error {
	o := training.TrainOptions{MadeAt: time.Now()}
	fs := s.Flags()
	fs.StringVar(&o.Type, "type", "", "document type to train (required)")
	fs.StringVar(&o.TypesDir, "types", "", "`folder` with additional document type definitions (*.json)")
	fs.BoolVar(&o.Rasterise, "rasterise", false, "use only OCR on the page images, ignoring text layers and attachments")
	fs.StringVar(&o.Group, "group", "", "key in the label records that names the supplier (default: vendor)")
	fs.StringVar(&o.Readings, "readings", "", "`folder` in which to cache the recognised words for later runs")
	cli.LanguagesVar(fs, &o.Languages)
	fs.IntVar(&o.Workers, "workers", 0, "number of files to process concurrently (default: one per core)")
	fs.StringVar(&o.Out, "out", "", "path of the model `file` to write (required)")
	licences := fs.String("licence", "", "comma-separated licences of the training documents, for the model card")
	asJSON := fs.Bool("json", false, "print the result as JSON")
	dirs, err := s.Parse(fs, args, 1, -1)
	if err != nil {
		return err
	}
	if o.Type == "" || o.Out == "" {
		return s.UsageError("--type and --out are required, as in: recto learning train DIR --type invoice --out invoice.model")
	}
	if o.DisableAVX2Kernel, err = cli.AVX2KernelDisabled(); err != nil {
		return err
	}
	flush, err := s.OutputPath(cli.Binary, &o.Out)
	if err != nil {
		return err
	}
	if *licences != "" {
		o.Licences = strings.Split(*licences, ",")
	}
	p := cli.NewProgressBar(s.Err)
	defer p.Done()
	o.Progress = func(file string, n, of int) { p.Show(filepath.Base(file), n, of) }
	t, err := training.Train(ctx, dirs, o)
	if err == nil {
		err = flush()
	}
	if err != nil {
		return err
	}
	p.Done()
	if *asJSON {
		return cli.PrintJSON(s.Out, t)
	}
	s = s.ForText()
	terminal.Fprintf(s.Out, "%s  %d bytes, from %d documents of %d vendors\n", t.Digest, t.Bytes, t.Card.Documents, t.Card.Vendors)
	names := make([]string, 0, len(t.Card.Labels))
	for name := range t.Card.Labels {
		names = append(names, name)
	}
	slices.Sort(names)
	for _, name := range names {
		terminal.Fprintf(s.Out, "  %-20s %d values\n", name, t.Card.Labels[name])
	}
	fmt.Fprintln(s.Out, "new vendors:  ", t.Promises.Strangers.Why)
	fmt.Fprintln(s.Out, "known vendors:", t.Promises.Known.Why)
	if len(t.Doubts) > 0 {
		_, err = terminal.Fprintf(s.Out, "%d labelled values were not found in the text of their documents; the first is: %s\n", len(t.Doubts), t.Doubts[0])
	}
	return err
}
