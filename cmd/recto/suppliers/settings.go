package suppliers

import (
	"context"
	"fmt"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
)

// runPayments implements "recto suppliers payments". args is empty, or holds "on" or "off".
func runPayments(ctx context.Context, s cli.Session, c *client.Client, args []string, asJSON bool) error {
	var settings doc.PaymentSettings
	var err error
	switch {
	case len(args) == 0:
		settings, err = c.PaymentSettings(ctx)
	case args[0] == "on" || args[0] == "off":
		settings.Pays = args[0] == "on"
		err = c.SetPaymentSettings(ctx, settings)
	default:
		_, _ = fmt.Fprintf(s.Err, "recto suppliers payments: invalid value %q: use on or off\n", args[0])
		return cli.ErrUsage
	}
	if err != nil {
		return err
	}
	if asJSON {
		return cli.PrintJSON(s.Out, settings)
	}
	state := "on"
	if !settings.Pays {
		state = "off. No payment question is asked, and no result has an amount to pay."
	}
	_, err = fmt.Fprintln(s.Out, "Payments:", state)
	return err
}
