package documents

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/reader"
	"github.com/recto-edge/recto/node/sys/terminal"
)

func runExtract(ctx context.Context, s cli.Session, args []string) error {
	var o reader.FileOptions
	fs := s.Flags()
	fs.StringVar(&o.Type, "type", "", "document type: receipt, invoice, identity, generic or one from --types (default: recognised)")
	fs.StringVar(&o.TypesDir, "types", "", "folder with further document types (*.json)")
	fs.StringVar(&o.Password, "password", "", "password of encrypted files")
	fs.IntVar(&o.Workers, "workers", 0, "files read at the same time (default: one a core)")
	fs.BoolVar(&o.Words, "words", false, "with --json: print the words of every page too")
	fs.StringVar(&o.Site, "site", "", "who you are, as JSON: your companies are never the seller, and their country decides where a page says nothing")
	fs.StringVar(&o.Suppliers, "suppliers", "", "list of your suppliers as your ERP exports it (CSV, .xlsx)")
	asJSON := fs.Bool("json", false, "print one JSON object a line")
	files, err := cli.Parse(fs, args, 1, -1)
	if err != nil {
		return err
	}
	p := cli.Progress(s.Err)
	defer p.Done()
	o.Progress = func(file, stage string, n, of int) { p.Show(filepath.Base(file)+" "+stage, n, of) }
	o.Note = func(said string) { fmt.Fprintln(s.Err, said) }
	failed := 0
	err = reader.Extract(ctx, o, files, func(r reader.FileResult) error {
		p.Done()
		if r.Error != nil {
			failed++
		}
		if *asJSON {
			return cli.PrintJSON(s.Out, r)
		}
		if r.Error != nil {
			_, err := terminal.Fprintf(s.Out, "%s\n  cannot be read: %s\n\n", r.File, r.Error.Message)
			return err
		}
		terminal.Fprintf(s.Out, "%s  %s, %d page(s), read in %d ms\n", r.File, r.Type, r.Pages, r.TimingsMS["total"])
		printFields(s.Out, r.Fields)
		printFindings(s.Out, r.Result)
		_, err := fmt.Fprintln(s.Out)
		return err
	})
	if err == nil && failed > 0 {
		err = errors.New(cli.Plural(failed, "file") + " could not be read")
	}
	return err
}
