package learning

import (
	"context"
	"strings"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/budget"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// checkType returns t with its renamed fields, and prints the values that saving it would lose.
func checkType(ctx context.Context, s cli.Session, c *client.Client, t doc.Type, o addOptions) (client.TypeCheck, error) {
	if t.Name == "" {
		return client.TypeCheck{}, t.Validate()
	}
	check, err := c.CheckType(ctx, t, o.renamed)
	if len(o.renamed) == 0 {
		check.Type = t
		if doc.CodeOf(err) == doc.NotFound { // a new type
			return check, nil
		}
		if err != nil && !o.isDryRun && doc.CodeOf(err) != doc.Invalid { // saving does not depend on the check
			_, _ = terminal.Fprintf(s.Err, "warning: cannot check for lost values: %v\n", err)
			return check, nil
		}
	}
	printLosses(s, check.Losses)
	return check, err
}

// reportDiff implements "recto types add --dry-run".
func reportDiff(ctx context.Context, s cli.Session, c *client.Client, file doc.TypeFile, check client.TypeCheck) error {
	diff, err := c.DiffTypeFile(ctx, file)
	if err != nil {
		return err
	}
	var lines []any
	for _, d := range diff.Differences {
		if d.Stored != "" {
			lines = append(lines, "- "+d.Path+": "+d.Stored)
		}
		if d.Saved != "" {
			lines = append(lines, "+ "+d.Path+": "+d.Saved)
		}
	}
	summary := "it has " + cli.Plural(len(diff.Differences), "difference") + " from the stored type"
	if diff.IsNew {
		summary = "it is a new type"
	}
	result := struct {
		client.TypeCheck
		doc.TypeDiff
	}{check, diff}
	return s.Report(result, strings.Repeat("%s\n", len(lines))+"%s was not saved; %s would lose values; %s\n",
		append(lines, file.Name, cli.Plural(len(check.Losses), "field"), summary)...)
}

func printLosses(s cli.Session, losses []client.TypeLoss) {
	for _, l := range losses {
		effect := "has another format, which may change or reject its values"
		if l.IsRemoved {
			effect = "is removed with its values"
		}
		_, _ = terminal.Fprintf(s.Err, "warning: %s %s in %s (%d approved)\n",
			l.Path, effect, cli.Plural(l.Documents, "document"), l.Approved)
		if len(l.Candidates) > 0 {
			_, _ = terminal.Fprintf(s.Err, "If it is renamed, start from the former definition, "+
				"and add the new one with a flag such as --rename %s=%s.\n", l.Path, l.Candidates[0].Name)
		}
	}
}

// estimateUpdate implements "recto types update --dry-run".
func estimateUpdate(ctx context.Context, s cli.Session, c *client.Client, name string) error {
	update, err := c.EstimateTypeUpdate(ctx, name)
	if err != nil {
		return err
	}
	printLosses(s, update.Losses)
	return s.Report(update, "%s to update, %d in progress; %s\n",
		cli.Plural(update.Documents, "document"), update.InProgress, describeCost(update))
}

// startUpdate implements "recto types update".
func startUpdate(ctx context.Context, s cli.Session, c *client.Client, name string, discard bool) error {
	update, err := c.StartTypeUpdate(ctx, name, discard)
	if err != nil {
		return err
	}
	return s.Report(update, "updating %s in the background; %s\n",
		cli.Plural(update.Documents, "document"), describeCost(update))
}

func describeCost(update client.TypeUpdate) string {
	if update.Micros == 0 {
		return "no model costs"
	}
	return "likely cost: " + budget.FormatMicros(update.Micros) + " " + update.Currency
}
