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

// evaluate implements "recto llm models evaluate". Several models, a comparison or a type make it evaluate a route.
func (f *llmFlags) evaluate(ctx context.Context, s cli.Session, c *client.Client, names []string) error {
	options, route := f.evaluation, f.route
	if route.Models = names; len(names) > 1 || route.Compare || route.Type != "" {
		options = doc.EvaluationOptions{Documents: options.Documents, Route: &route}
	}
	return evaluateProvider(ctx, s, c, names[0], options, f.yes)
}

// evaluateProvider evaluates a model, or the route in options, on reviewed documents. It prints the maximum cost, asks for
// confirmation unless confirmed is set, waits for the evaluation to end and prints the result.
func evaluateProvider(ctx context.Context, s cli.Session, c *client.Client, name string, options doc.EvaluationOptions, confirmed bool) error {
	plan, err := c.PlanEvaluation(ctx, name, options)
	if err != nil {
		return err
	}
	if plan.Documents == 0 {
		return s.Report(cli.Result{"plan": plan, "evaluation": nil}, "%s\n", plan.Why)
	}
	subject := name
	if options.Route != nil {
		subject = "the route " + strings.Join(options.Route.Models, ", ")
	}
	_, _ = terminal.Fprintf(s.ForText().Out, "%s would be evaluated on %d of %d reviewed documents, costing at most %s\n", subject, plan.Documents, plan.Of, formatMicros(plan.Most, plan.Currency))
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
		if evaluation, err = refreshEvaluation(ctx, c, evaluation); err != nil {
			return err
		}
	}
	if s.JSON() {
		return cli.PrintJSON(s.Out, cli.Result{"plan": plan, "evaluation": evaluation})
	}
	if evaluation.Route != nil {
		return printRouteEvaluation(s.Out, evaluation, plan.Currency)
	}
	return printEvaluation(s.Out, evaluation, plan.Currency)
}

// refreshEvaluation returns the current state of a running evaluation.
func refreshEvaluation(ctx context.Context, c *client.Client, running doc.Evaluation) (doc.Evaluation, error) {
	var status doc.LLMStatus
	var err error
	isSame := func(o doc.Evaluation) bool { return o.Provider == running.Provider }
	if running.Route == nil {
		status, err = c.LLMStatus(ctx)
	} else {
		status.Trials, err = c.RouteEvaluations(ctx)
		isSame = func(o doc.Evaluation) bool { return o.At.Equal(running.At) && o.Route.Type == running.Route.Type }
	}
	if err != nil {
		return running, err
	}
	if i := slices.IndexFunc(status.Trials, isSame); i >= 0 {
		return status.Trials[i], nil
	}
	return running, fmt.Errorf("the evaluation of %s was discarded before it finished", running.Provider)
}

// printRouteEvaluation prints what each step of an evaluated route has done, and how many documents would pass.
func printRouteEvaluation(w io.Writer, evaluation doc.Evaluation, currency string) error {
	route := evaluation.Route
	terminal.Fprintf(w, "the route was evaluated on %s, costing %s\n", cli.Plural(evaluation.Asked, "document"), formatMicros(evaluation.Cost.Micros, currency))
	if evaluation.Error != "" {
		terminal.Fprintf(w, "the evaluation ended early: %s\n", evaluation.Error)
	}
	terminal.Fprintf(w, "  %-24s %6s %6s %6s %6s %6s  %s\n", "step", "asked", "failed", "ended", "agreed", "wrong", "cost")
	for i, name := range route.Models {
		var step doc.StepStatistics
		if at := slices.IndexFunc(evaluation.Steps, func(s doc.StepStatistics) bool { return s.Provider == name }); at >= 0 {
			step = evaluation.Steps[at]
		}
		terminal.Fprintf(w, "  %-24s %6d %6d %6d %6d %6d  %s\n", fmt.Sprint(i+1, " ", name),
			step.Asked, step.Failed, step.Ended, step.Agreed, step.Corrected, formatMicros(step.Micros, currency))
	}
	terminal.Fprintf(w, "%d of %d would pass without a doubt, %d of them with a wrong value\n", evaluation.Passed, evaluation.Asked, evaluation.PassedWrong)
	arguments := slices.Clone(route.Models)
	if route.Compare {
		arguments = append(arguments, "--compare")
	}
	if route.Type != "" {
		arguments = append(arguments, "--type", route.Type)
	}
	_, err := terminal.Fprintf(w, "to use this route: recto llm route %s\n", strings.Join(arguments, " "))
	return err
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
