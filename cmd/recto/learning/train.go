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

func runTrain(ctx context.Context, s cli.Session, args []string) error {
	o := training.TrainOptions{MadeAt: time.Now()}
	fs := s.Flags()
	fs.StringVar(&o.Type, "type", "", "document type to learn (needed)")
	fs.StringVar(&o.TypesDir, "types", "", "folder with further document types (*.json)")
	fs.BoolVar(&o.Rasterise, "rasterise", false, "read the pages' pictures only: no text layer, no attachments")
	fs.StringVar(&o.Group, "group", "", "member of the records that names the vendor (default: vendor)")
	fs.StringVar(&o.Readings, "readings", "", "folder that keeps the words read, so that the next run need not read again (default: none)")
	fs.IntVar(&o.Workers, "workers", 0, "files read at the same time (default: one a core)")
	fs.StringVar(&o.Out, "out", "", "file for the model (needed)")
	licences := fs.String("licence", "", "licences of the documents, for the model's card, with commas between")
	asJSON := fs.Bool("json", false, "print what was made as JSON")
	dirs, err := cli.Parse(fs, args, 1, -1)
	if err != nil {
		return err
	}
	if o.Type == "" || o.Out == "" {
		return fmt.Errorf("train: --type and --out are needed")
	}
	if *licences != "" {
		o.Licences = strings.Split(*licences, ",")
	}
	p := cli.Progress(s.Err)
	defer p.Done()
	o.Progress = func(file string, n, of int) { p.Show(filepath.Base(file), n, of) }
	t, err := training.Train(ctx, dirs, o)
	if err != nil {
		return err
	}
	p.Done()
	if *asJSON {
		return cli.PrintJSON(s.Out, t)
	}
	terminal.Fprintf(s.Out, "%s  %d bytes, from %d documents of %d vendors\n", t.Digest, t.Bytes, t.Card.Documents, t.Card.Vendors)
	names := make([]string, 0, len(t.Card.Labels))
	for name := range t.Card.Labels {
		names = append(names, name)
	}
	slices.Sort(names)
	for _, name := range names {
		terminal.Fprintf(s.Out, "  %-20s %d values\n", name, t.Card.Labels[name])
	}
	fmt.Fprintln(s.Out, "vendors never seen:", t.Promises.Strangers.Why)
	fmt.Fprintln(s.Out, "vendors confirmed: ", t.Promises.Known.Why)
	if len(t.Doubts) > 0 {
		_, err = terminal.Fprintf(s.Out, "%d labels do not stand on their document as it was read; the first: %s\n", len(t.Doubts), t.Doubts[0])
	}
	return err
}
