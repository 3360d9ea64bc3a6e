package main

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"

	"github.com/recto-edge/recto/node/reader"
	"github.com/recto-edge/recto/node/sys/terminal"
)

func runExtract(ctx context.Context, s streams, args []string) error {
	var o reader.FileOptions
	fs := flags(s, "extract")
	fs.StringVar(&o.Type, "type", "", "document type: receipt, invoice, identity, generic or one from --types (default: recognised)")
	fs.StringVar(&o.TypesDir, "types", "", "folder with further document types (*.json)")
	fs.StringVar(&o.Password, "password", "", "password of encrypted files")
	fs.IntVar(&o.Workers, "workers", 0, "files read at the same time (default: one a core)")
	fs.BoolVar(&o.Words, "words", false, "with --json: print the words of every page too")
	fs.StringVar(&o.Site, "site", "", "who you are, as JSON: your companies are never the seller, and their country decides where a page says nothing")
	fs.StringVar(&o.Suppliers, "suppliers", "", "list of your suppliers as your ERP exports it (CSV, .xlsx)")
	asJSON := fs.Bool("json", false, "print one JSON object a line")
	files, err := parse(fs, args, 1, -1)
	if err != nil {
		return err
	}
	p := progress(s.err)
	defer p.done()
	o.Progress = func(file, stage string, n, of int) { p.show(filepath.Base(file)+" "+stage, n, of) }
	o.Note = func(said string) { fmt.Fprintln(s.err, said) }
	failed := 0
	err = reader.Extract(ctx, o, files, func(r reader.FileResult) error {
		p.done()
		if r.Error != nil {
			failed++
		}
		if *asJSON {
			return printJSON(s.out, r)
		}
		if r.Error != nil {
			_, err := terminal.Fprintf(s.out, "%s\n  cannot be read: %s\n\n", r.File, r.Error.Message)
			return err
		}
		terminal.Fprintf(s.out, "%s  %s, %d page(s), read in %d ms\n", r.File, r.Type, r.Pages, r.TimingsMS["total"])
		printFields(s.out, r.Fields)
		printFindings(s.out, r.Result)
		_, err := fmt.Fprintln(s.out)
		return err
	})
	if err == nil && failed > 0 {
		err = errors.New(plural(failed, "file") + " could not be read")
	}
	return err
}

func plural(n int, noun string) string {
	if n == 1 {
		return "1 " + noun
	}
	return fmt.Sprintf("%d %ss", n, noun)
}
