package learning

import (
	"context"
	"io"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/terminal"
)

var reviewModeTexts = map[doc.ReviewMode]string{
	doc.ReviewAll:        "review every document",
	doc.ReviewUncertain:  "review what is uncertain or changed",
	doc.ReviewAfterwards: "deliver at once, and review changes afterwards",
	doc.ReviewNever:      "deliver every result with the statuses of its values",
}

// printReviewMode prints the review mode in r and, if that mode defers reviews, how many deliveries are unchecked.
func printReviewMode(ctx context.Context, w io.Writer, c *client.Client, r doc.TargetReport) error {
	terminal.Fprintf(w, "review setting: %s (%s)\n", r.Review, reviewModeTexts[r.Review])
	if r.Review != doc.ReviewAfterwards {
		return nil
	}
	curve, err := c.TargetCurve(ctx, r.Type)
	if err != nil || curve.Review == nil {
		return err
	}
	terminal.Fprintf(w, "  %s delivered unchecked, of at most %d\n", cli.Plural(curve.Review.Deferred, "document"), curve.Review.MaxDeferred)
	if curve.Review.Deferred >= curve.Review.MaxDeferred {
		terminal.Fprintf(w, "  changed documents wait for review again: do the spot checks in the inbox\n")
	}
	return nil
}
