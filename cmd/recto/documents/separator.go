package documents

import (
	"context"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/reader"
)

// runSeparator implements "recto tools separator": it writes a PDF of a separator sheet. Users print the sheet and place
// it before each document in a batch to be scanned.
func runSeparator(_ context.Context, s cli.Session, args []string) error {
	fs := s.Flags()
	out := fs.String("out", "separator.pdf", "path of the PDF `file` to write")
	typ := fs.String("type", "", "document type of the pages that follow the sheet (default: detected)")
	if _, err := s.Parse(fs, args, 0, 0); err != nil {
		return err
	}
	path := *out
	flush, err := s.OutputPath(cli.Binary, &path)
	if err != nil {
		return err
	}
	if err := reader.WriteSeparator(path, *typ); err != nil {
		return err
	}
	if err := flush(); err != nil {
		return err
	}
	return s.Report(cli.Result{"file": *out}, "%s: print it at full size and place it before each document of a batch\n", *out)
}
