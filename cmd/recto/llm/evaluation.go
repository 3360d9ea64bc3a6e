package llm

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// evaluateProvider evaluates a model on reviewed documents. It prints the maximum cost, asks for confirmation
// unless yes is set, waits for the evaluation to end and prints the result.
func evaluateProvider(ctx context.Context, s cli.Session, c *client.Client, name string, w doc.TrialWish, yes bool) error {
	plan, err := c.PlanTrial(ctx, name, w)
	if err != nil {
		return err
	}
	if plan.Documents == 0 {
		_, err := terminal.Fprintf(s.Out, "%s\n", plan.Why)
		return err
	}
	terminal.Fprintf(s.Out, "%s would be asked about %d of %d reviewed documents; that costs at most %s\n", name, plan.Documents, plan.Of, formatMicros(plan.Most, plan.Currency))
	if !yes {
		fmt.Fprint(s.Out, "begin? [y/N] ")
		answer, err := bufio.NewReader(s.In).ReadString('\n')
		if err != nil && !errors.Is(err, io.EOF) {
			return err
		}
		if !strings.HasPrefix(strings.ToLower(strings.TrimSpace(answer)), "y") {
			_, err := fmt.Fprintln(s.Out, "nothing was asked")
			return err
		}
	}
	t, err := c.StartTrial(ctx, name, w)
	if err != nil {
		return err
	}
	for tick := time.NewTicker(time.Second); !t.Ended; {
		select {
		case <-tick.C:
		case <-ctx.Done():
			return ctx.Err()
		}
		st, err := c.Cloud(ctx)
		if err != nil {
			return err
		}
		i := slices.IndexFunc(st.Trials, func(o doc.ModelTrial) bool { return o.Provider == name })
		if i < 0 {
			return fmt.Errorf("the trial of %s was dropped", name)
		}
		t = st.Trials[i]
	}
	return printEvaluation(s.Out, t, plan.Currency)
}

// printEvaluation prints the cost of a model evaluation and its accuracy by field.
func printEvaluation(w io.Writer, t doc.ModelTrial, currency string) error {
	terminal.Fprintf(w, "%s was asked about %d documents for %s\n", t.Provider, t.Asked, formatMicros(t.Cost.Micros, currency))
	if t.Error != "" {
		terminal.Fprintf(w, "it ended early: %s\n", t.Error)
	}
	terminal.Fprintf(w, "  %-28s %6s %6s %9s  %s\n", "field", "right", "wrong", "no answer", "would have been accepted")
	for _, f := range t.Fields {
		terminal.Fprintf(w, "  %-28s %6d %6d %9d  %d, of them wrong %d\n", f.Type+"."+f.Field, f.Right, f.Wrong, f.None, f.Accepted, f.Missed)
	}
	_, err := terminal.Fprintf(w, "next: recto cloud approve %s, or recto cloud drop %s\n", t.Provider, t.Provider)
	return err
}
