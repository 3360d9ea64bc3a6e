package documents

import (
	"context"
	"errors"
	"flag"
	"slices"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
)

// runJoin implements "recto tools join": it joins the pages of stored documents, and prints the new documents.
func runJoin(ctx context.Context, s cli.Session, args []string) error {
	var order string
	var asJSON bool
	connect, rest, err := s.ParseRemote(args, 2, -1, func(fs *flag.FlagSet) {
		fs.StringVar(&order, "order", string(doc.JoinAppend),
			"order of the pages: append, interleave (fronts, then backs) or interleave_reversed (the last back comes first)")
		fs.BoolVar(&asJSON, "json", false, "print the result as JSON")
	})
	if err != nil {
		return err
	}
	if !slices.Contains(doc.JoinOrders, doc.JoinOrder(order)) {
		return s.UsageError("unknown order of the pages: use --order append, interleave or interleave_reversed")
	}
	c, err := connect()
	if err != nil {
		return err
	}
	defer c.Close()
	var with []doc.ID
	for _, id := range rest[1:] {
		with = append(with, doc.ID(id))
	}
	file, err := c.Join(ctx, doc.ID(rest[0]), with, doc.JoinOrder(order), client.EditOptions{})
	if err == nil {
		file, err = c.Wait(ctx, file.ID, nil)
	}
	switch {
	case err != nil:
		return err
	case file.State == doc.StateFailed && file.Reason != nil:
		return file.Reason
	case file.Result != nil && file.Result.HasWarning(doc.WarnPageEditFailed):
		i := slices.IndexFunc(file.Result.WarningDetails, func(w doc.Warning) bool { return w.Code == doc.WarnPageEditFailed })
		return errors.New(file.Result.WarningDetails[i].Text)
	}
	for _, id := range file.Children {
		joined, err := c.Wait(ctx, id, nil)
		if err == nil {
			err = printRecord(s, joined, asJSON)
		}
		if err != nil {
			return err
		}
	}
	return nil
}
