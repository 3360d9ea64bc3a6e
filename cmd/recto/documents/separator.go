package documents

import (
	"context"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/reader"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// runSeparator writes a sheet to print.
func runSeparator(_ context.Context, s cli.Session, args []string) error {
	fs := s.Flags()
	out := fs.String("out", "separator.pdf", "where to write the sheet")
	typ := fs.String("type", "", "document type of what lies behind the sheet (default: recognised)")
	if _, err := cli.Parse(fs, args, 0, 0); err != nil {
		return err
	}
	if err := reader.WriteSeparator(*out, *typ); err != nil {
		return err
	}
	terminal.Fprintf(s.Out, "%s: print it at full size and lay it before every document of a batch\n", *out)
	return nil
}
