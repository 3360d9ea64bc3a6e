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
// unless confirmed is set, waits for the evaluation to end and prints the result.
func evaluateProvider(ctx context.Context, s cli.Session, c *client.Client, name string, options doc.EvaluationOptions, confirmed bool) error {
	plan, err := c.PlanEvaluation(ctx, name, options)
	if err != nil {
		return err
	}
	if plan.Documents == 0 {
		return s.Report(cli.Result{"plan": plan, "evaluation": nil}, "%s\n", plan.Why)
	}
	_, _ = terminal.Fprintf(s.ForText().Out, "%s would be evaluated on %d of %d reviewed documents, costing at most %s\n", name, plan.Documents, plan.Of, formatMicros(plan.Most, plan.Currency))
	if !confirmed {
		_, _ = fmt.Fprint(s.ForText().Out, "Start the evaluation? [y/N] ")
		answer, err := bufio.NewReader(s.In).ReadString('\n')
		if err != nil && !errors.Is(err, io.EOF) {
			return err
		}
		if !strings.HasPrefix(strings.ToLower(strings.TrimSpace(answer)), "y") {
			return s.Report(cli.Result{"plan": plan, "evaluation": nil}, "the evaluation was cancelled; no request was sent\n")
		}
	}
	evaluation, err := c.StartEvaluation(ctx, name, options)
	if err != nil {
		return err
	}
	for tick := time.NewTicker(time.Second); !evaluation.Ended; {
		select {
		case <-tick.C:
		case <-ctx.Done():
			return ctx.Err()
		}
		status, err := c.LLMStatus(ctx)
		if err != nil {
			return err
		}
		i := slices.IndexFunc(status.Trials, func(o doc.Evaluation) bool { return o.Provider == name })
		if i < 0 {
			return fmt.Errorf("the evaluation of %s was discarded before it finished", name)
		}
		evaluation = status.Trials[i]
	}
	if s.JSON() {
		return cli.PrintJSON(s.Out, cli.Result{"plan": plan, "evaluation": evaluation})
	}
	return printEvaluation(s.Out, evaluation, plan.Currency)
}

// printEvaluation prints the cost of a model evaluation and its accuracy by field.
func printEvaluation(w io.Writer, evaluation doc.Evaluation, currency string) error {
	terminal.Fprintf(w, "%s was evaluated on %d documents, costing %s\n", evaluation.Provider, evaluation.Asked, formatMicros(evaluation.Cost.Micros, currency))
	if evaluation.Error != "" {
		terminal.Fprintf(w, "the evaluation ended early: %s\n", evaluation.Error)
	}
	terminal.Fprintf(w, "  %-28s %6s %6s %9s  %s\n", "field", "right", "wrong", "no answer", "would have been accepted")
	for _, f := range evaluation.Fields {
		terminal.Fprintf(w, "  %-28s %6d %6d %9d  %d (%d wrong)\n", f.Type+"."+f.Field, f.Right, f.Wrong, f.None, f.Accepted, f.Missed)
	}
	_, err := terminal.Fprintf(w, "next: recto llm models approve %s, or recto llm models discard %s\n", evaluation.Provider, evaluation.Provider)
	return err
}
