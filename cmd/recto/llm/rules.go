package llm

import (
	"context"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/egress"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// parseSelector parses the text that selects what an LLM rule applies to. Its form is TYPE.FIELD@SOURCE: a
// document type, a field name and the source of the document. Each part is optional. The type "all" means every
// type and is returned as "".
func parseSelector(text string) (docType, field, source string) {
	text, source, _ = strings.Cut(text, "@")
	docType, field, _ = strings.Cut(text, ".")
	if docType == "all" {
		docType = ""
	}
	return docType, field, source
}

// formatSelector formats a selector as TYPE.FIELD@SOURCE. It is the inverse of parseSelector.
func formatSelector(docType, field, source string) string {
	out := docType
	if out == "" {
		out = "all"
	}
	if field != "" {
		out += "." + field
	}
	if source != "" {
		out += "@" + source
	}
	return out
}

// ruleSetters holds the subcommands that edit rules. Each applies its arguments to the rules of the named model, or to
// those of all models if model is empty.
var ruleSetters = map[string]func(settings *doc.LLMSettings, model string, args []string) error{
	"policy": setEgressRules, "limits": setSpendingLimits, "defer": setDeferralRules,
}

// modelFlag returns the flag that selects the rules of the named model, after a space, or "" for those of all models.
func modelFlag(model string) string {
	if model == "" {
		return ""
	}
	return " --model " + model
}

// setEgressRules applies arguments such as invoice=redacted to the rules for what may be sent to an LLM. An empty
// value removes the rule.
func setEgressRules(settings *doc.LLMSettings, model string, args []string) error {
	for _, arg := range args {
		selector, form, ok := strings.Cut(arg, "=")
		if !ok {
			return fmt.Errorf("invalid rule %q: use the form invoice=redacted", arg)
		}
		r := doc.EgressRule{Allow: doc.ParseDisclosure(form), Provider: model}
		if r.Allow.Name() != form { // a stored value, such as "page"
			return fmt.Errorf("invalid rule %q: write %s instead of %s", arg, r.Allow.Name(), form)
		}
		r.Type, r.Field, r.Source = parseSelector(selector)
		egress.SetRule(settings, r)
	}
	return nil
}

// parsePageLimit returns the value of doc.LLMSettings.MaxPages for a number of pages, or for "all".
func parsePageLimit(text string) (int, error) {
	if text == "all" {
		return doc.AllPages, nil
	}
	n, err := strconv.Atoi(text)
	if err != nil || n < 1 {
		return 0, fmt.Errorf("invalid page limit %q: use a number above zero, or all", text)
	}
	return n, nil
}

// describePageLimit describes a value of doc.LLMSettings.MaxPages.
func describePageLimit(maxPages int) string {
	switch maxPages {
	case doc.AllPages:
		return "documents are read whole"
	case 0:
		return "of a long document, only the pages that fit into one request are read; to read all, run: recto llm requests pages all"
	}
	return fmt.Sprintf("at most %d pages of a document are read; to read all, run: recto llm requests pages all", maxPages)
}

// setSpendingLimits applies arguments such as month=10 to the LLM spending limits. An empty amount removes the
// limit.
func setSpendingLimits(settings *doc.LLMSettings, model string, args []string) error {
	for _, arg := range args {
		selector, amount, ok := strings.Cut(arg, "=")
		if !ok {
			return fmt.Errorf("invalid spending limit %q: use the form month=10", arg)
		}
		c := doc.SpendingLimit{Provider: model}
		// The first part is the period: day.receipt@folder.
		c.Per, c.Type, c.Source = parseSelector(selector)
		egress.RemoveLimit(settings, c)
		if amount == "" {
			continue
		}
		var err error
		if c.Micros, err = cli.ParseMicros(amount); err != nil {
			return err
		}
		settings.Caps = append(settings.Caps, c)
	}
	return nil
}

// setDeferralRules updates the rules that allow LLM requests to be postponed. Each argument selects documents and
// gives a time window, as in invoice=20:00-07:00. An argument with nothing after "=" removes the rule.
func setDeferralRules(settings *doc.LLMSettings, model string, args []string) error {
	for _, arg := range args {
		selector, hours, ok := strings.Cut(arg, "=")
		if !ok {
			return fmt.Errorf("invalid rule %q: use the form invoice=20:00-07:00", arg)
		}
		w := doc.DeferralRule{Provider: model}
		selector, w.Priority = cutPriority(selector)
		w.Type, _, w.Source = parseSelector(selector)
		egress.RemoveDeferral(settings, w)
		if hours == "" {
			continue
		}
		if w.From, w.Due, ok = strings.Cut(hours, "-"); !ok {
			return fmt.Errorf("invalid hours %q: use the form 20:00-07:00", hours)
		}
		settings.Wait = append(settings.Wait, w)
	}
	return nil
}

// cutPriority splits the selector of a deferral rule from the priority after its last colon. A source contains a colon too,
// so there the end is a priority only if it names one.
func cutPriority(text string) (selector string, priority doc.Priority) {
	selector, end, found := strings.CutLast(text, ":")
	if !found || strings.Contains(selector, "@") && !slices.Contains(doc.Priorities, doc.Priority(end)) {
		return text, ""
	}
	return selector, doc.Priority(end)
}

// printCostForecast prints the estimated LLM cost of a number of documents. args holds the number and, optionally,
// a document type.
func printCostForecast(ctx context.Context, s cli.Session, c *client.Client, args []string, asJSON bool) error {
	n, err := strconv.Atoi(args[0])
	if err != nil {
		return fmt.Errorf("invalid number of documents %q: use an integer", args[0])
	}
	forecast, err := c.ForecastLLMCost(ctx, strings.Join(args[1:], ""), n)
	if err != nil {
		return err
	}
	if asJSON {
		return cli.PrintJSON(s.Out, forecast)
	}
	printLine := func(format string, values ...any) { terminal.Fprintf(s.Out, format+"\n", values...) }
	if forecast.Seen == 0 {
		printLine("there is no estimate, because no such document was processed in the last 30 days")
		return nil
	}
	took := ""
	if forecast.Minutes > 0 {
		took = fmt.Sprintf(", answered in about %.0f min", math.Ceil(forecast.Minutes))
	}
	printLine("%d documents would need about %d requests, costing %s%s", forecast.Documents, forecast.Questions, formatMicros(forecast.Micros, forecast.Currency), took)
	printLine("based on %d documents of the last 30 days", forecast.Seen)
	if forecast.Enough > 0 {
		printLine("! %s remain of a spending limit, which is enough for about %d documents; see recto llm limits", formatMicros(*forecast.Left, forecast.Currency), forecast.Enough)
	}
	return nil
}
