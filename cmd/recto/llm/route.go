package llm

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/egress"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// runRoute implements "recto llm route": it sets the route of the named models, or removes one, and shows the routes.
func (f *llmFlags) runRoute(ctx context.Context, s cli.Session, c *client.Client, models []string) (err error) {
	route := f.route
	if route.Models = models; route.Type == "all" {
		route.Type = ""
	}
	var routes doc.ModelRoutes
	switch {
	case f.removesRoute && (len(models) > 0 || route.Compare):
		return s.UsageError("--remove removes a whole route: use it without models and --compare")
	case f.removesRoute:
		routes, err = c.RemoveLLMRoute(ctx, route.Type)
	case len(models) > 0:
		routes, err = c.SetLLMRoute(ctx, route)
	case route.Compare || route.Type != "":
		return s.UsageError("the models are missing: name them in the order in which they are asked")
	default:
		routes, err = c.LLMRoutes(ctx)
	}
	if err != nil {
		return err
	}
	if s.JSON() {
		return cli.PrintJSON(s.Out, routes)
	}
	status, err := c.LLMStatus(ctx)
	if err != nil {
		return err
	}
	return printRoutes(s.Out, status.Settings, routes)
}

// printRoutes prints each route with what its models receive, then the statistics of the steps, and the warnings.
func printRoutes(w io.Writer, settings doc.LLMSettings, routes doc.ModelRoutes) error {
	printLine := func(format string, args ...any) { _, _ = terminal.Fprintf(w, format+"\n", args...) }
	for _, route := range routes.Routes {
		printLine("%s: %s", formatSelector(route.Type, "", ""), describeRoute(route))
		for i, name := range route.Models {
			printLine("  %d. %s %s", i+1, name, describeModelInRoute(settings, name, route.Type))
		}
	}
	if _, allHaveRoutes := settings.RouteFor(""); !allHaveRoutes {
		if len(routes.Default) == 0 {
			printLine("no model reads the types without a route; set one up with recto llm setup")
		} else {
			printLine("without a route, these models only stand in for each other; to set one, run: recto llm route NAME NAME")
		}
		for _, name := range routes.Default {
			printLine("  %s %s", name, describeModelInRoute(settings, name, ""))
		}
	}
	if err := printStepStatistics(w, routes); err != nil {
		return err
	}
	for _, warning := range routes.Warnings {
		printLine("! %s", warning)
	}
	return nil
}

// describeRoute returns the models of a route in their order.
func describeRoute(route doc.ModelRoute) string {
	text := strings.Join(route.Models, ", then ")
	if route.Compare {
		text += "; two answers are always compared"
	}
	return text
}

// disclosureTexts describe the disclosure levels.
var disclosureTexts = map[doc.DisclosureLevel]string{
	doc.CloudNever: "nothing", doc.CloudText: "a redacted excerpt", doc.CloudCrop: "a redacted excerpt with cropped images",
	doc.CloudMasked: "redacted text", doc.CloudPage: "unredacted text", doc.CloudImage: "unredacted text and page images",
}

// describeModelInRoute states where the named model runs, and what it receives of the documents of a route.
func describeModelInRoute(settings doc.LLMSettings, name, docType string) string {
	p, _ := settings.Provider(name)
	switch {
	case p.LAN && p.On:
		return "runs in your own network"
	case p.LAN:
		return "runs in your own network, and is disabled"
	}
	receives := egress.DisclosureOf(settings, p, docType)
	text := "is external, and receives "
	if !p.On {
		text = "is external and disabled; once enabled, it receives "
	}
	text += disclosureTexts[receives.Level]
	for _, r := range receives.Exceptions {
		text += fmt.Sprintf("; for %s, %s", formatSelector(r.Type, r.Field, r.Source), disclosureTexts[r.Allow])
	}
	return text
}

// printStepStatistics prints a table of what each step has done, unless no model has been asked.
func printStepStatistics(out io.Writer, routes doc.ModelRoutes) error {
	if len(routes.Steps) == 0 {
		return nil
	}
	_, _ = fmt.Fprintf(out, "\ndocuments since %s\n", routes.Since.Format(time.DateOnly))
	w := tabwriter.NewWriter(out, 0, 0, 2, ' ', 0)
	_, _ = fmt.Fprintln(w, "ROUTE\tSTEP\tMODEL\tASKED\tFAILED\tENDED HERE\tBY AGREEMENT\tCOST\tCORRECTED")
	for _, step := range routes.Steps {
		_, _ = fmt.Fprintf(w, "%s\t%d\t%s\t%d\t%d\t%d\t%d\t%s\t%d of %d reviewed\n", formatSelector(step.Type, "", ""), step.Number, step.Provider,
			step.Asked, step.Failed, step.Ended, step.Agreed, formatMicros(step.Micros, routes.Currency), step.Corrected, step.Reviewed)
	}
	return w.Flush()
}

// checkNotInRoute returns an error if a route names the model. It ignores a node that cannot be reached.
func checkNotInRoute(ctx context.Context, connect cli.Connector, model string) error {
	var status doc.LLMStatus
	if c, err := connect(); err == nil {
		defer c.Close()
		status, _ = c.LLMStatus(ctx)
	}
	for _, route := range status.Settings.Routes {
		if slices.Contains(route.Models, model) {
			return fmt.Errorf("%s cannot be removed, because it is in %s: change that route first", model, egress.RouteName(route.Type))
		}
	}
	return nil
}
