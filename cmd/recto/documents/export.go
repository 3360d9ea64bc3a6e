package documents

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// runExport implements "recto export": it writes a node's documents to a file or to standard output.
func runExport(ctx context.Context, s cli.Session, args []string) error {
	var ask doc.Export
	var format, state, after, from, to, order, invoice, accounts string
	c, rest, err := s.Connect(args, 0, 1, func(fs *flag.FlagSet) {
		fs.StringVar(&format, "format", "", "csv, xlsx, jsonl or parquet (default: as FILE ends, else csv)")
		fs.StringVar(&ask.Query.Type, "type", "", "only documents of this type, with a column for each of its fields")
		fs.StringVar(&ask.Table, "table", "", "a row for each row of this table of the type: line_items")
		fs.StringVar(&state, "state", "", "only documents in this state")
		fs.StringVar(&ask.Query.Text, "q", "", "words that must occur in name, id or a field's value")
		fs.StringVar(&ask.Query.Bucket, "bucket", "", "taken from the bucket of this name")
		fs.StringVar(&from, "from", "", "received on this day or later: 2026-11-23")
		fs.StringVar(&to, "to", "", "received on this day or before")
		fs.StringVar(&ask.Query.Vendor, "vendor", "", "occurs in the name of who made the document out")
		fs.StringVar(&ask.Query.IssuedFrom, "issued-from", "", "dated this day or later")
		fs.StringVar(&ask.Query.IssuedTo, "issued-to", "", "dated this day or before")
		fs.StringVar(&ask.Query.Least, "least", "", "gross amount, at least: 1234.50")
		fs.StringVar(&ask.Query.Most, "most", "", "gross amount, at most")
		fs.StringVar(&invoice, "ubl", "", "instead: the e-invoice (UBL 2.1, EN 16931) of the invoice with this id")
		fs.StringVar(&accounts, "datev", "", "instead: bookings of invoices for DATEV, by the accounts in this JSON file (docs/exports.md)")
		fs.BoolVar(&ask.Sure, "sure", false, "leave out values that are in doubt; the column in_doubt still names them")
		fs.BoolVar(&ask.Readable, "readable", false, "an Excel file for people: headings in words, supplier, number, dates and amounts first, line items with both")
		fs.StringVar(&ask.Language, "language", "", "of a readable file: en, de or fr (default: en)")
		fs.StringVar(&order, "order", "", "of a readable file: newest, oldest, amount, vendor, issued or unsure")
		fs.StringVar(&after, "after", "", "go on behind the document with this id")
	})
	if err != nil {
		return err
	}
	defer c.Close()
	ask.Query.State, ask.After, ask.Query.Order = doc.State(state), doc.ID(after), doc.Order(order)
	if ask.Query.Since, err = parseDateOffset(from, 0); err != nil {
		return err
	}
	if ask.Query.Until, err = parseDateOffset(to, 1); err != nil {
		return err
	}
	ask.Format = doc.ExportFormat(format)
	if end := doc.ExportFormat(strings.TrimPrefix(filepath.Ext(strings.Join(rest, "")), ".")); format == "" && slices.Contains(doc.ExportFormats, end) {
		ask.Format = end
	}
	in, err := openExport(ctx, c, ask, invoice, accounts)
	if err != nil {
		return err
	}
	defer in.Close()
	if len(rest) == 0 || rest[0] == "-" {
		_, err = io.Copy(terminal.ForFile(s.Out), in)
	} else {
		err = writeFileAtomically(rest[0], in)
	}
	if err != nil {
		return fmt.Errorf("the file is not whole: %w", err)
	}
	return nil
}

// openExport starts the requested download: the UBL e-invoice of the document invoice, a DATEV batch using the
// settings in the file accounts, or else the export that ask describes.
func openExport(ctx context.Context, c *client.Client, ask doc.Export, invoice, accounts string) (io.ReadCloser, error) {
	switch {
	case invoice != "":
		return c.UBL(ctx, doc.ID(invoice))
	case accounts != "":
		raw, err := os.ReadFile(accounts)
		if err != nil {
			return nil, err
		}
		var set doc.Datev
		in := json.NewDecoder(bytes.NewReader(raw))
		in.DisallowUnknownFields()
		if err := in.Decode(&set); err != nil {
			return nil, fmt.Errorf("%s: %w", accounts, err)
		}
		ask = doc.Export{Query: ask.Query} // a DATEV batch has a fixed format
		ask.Query.Order = ""
		return c.Datev(ctx, ask, set)
	}
	return c.Export(ctx, ask)
}

// parseDateOffset parses a YYYY-MM-DD date and returns midnight UTC of that date plus later days. An empty string
// yields the zero time.
func parseDateOffset(s string, later int) (time.Time, error) {
	if s == "" {
		return time.Time{}, nil
	}
	t, err := time.Parse(time.DateOnly, s)
	if err != nil {
		return t, fmt.Errorf("%q is no day: write it as 2026-11-23", s)
	}
	return t.AddDate(0, 0, later), nil
}

// writeFileAtomically copies in to a temporary file and renames it to path once it is complete.
func writeFileAtomically(path string, in io.Reader) error {
	f, err := os.CreateTemp(filepath.Dir(path), ".recto-export-")
	if err != nil {
		return err
	}
	_, err = io.Copy(f, in)
	err = errors.Join(err, f.Chmod(0o640), f.Close())
	if err == nil {
		err = os.Rename(f.Name(), path)
	}
	if err != nil {
		return errors.Join(err, os.Remove(f.Name()))
	}
	return nil
}
