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
	"github.com/recto-edge/recto/node/sys/terminal"
)

// parseSelector parses TYPE.FIELD@SOURCE, in which each part is optional. The type "all" means every type and is
// returned as "".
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

// setEgressRules applies arguments such as invoice=text to the rules for what may be sent to an LLM. An empty
// value removes the rule.
func setEgressRules(now *doc.CloudSettings, args []string) error {
	for _, a := range args {
		what, form, ok := strings.Cut(a, "=")
		if !ok {
			return fmt.Errorf("%q is no rule like invoice=text", a)
		}
		r := doc.CloudRule{Allow: doc.CloudForm(form)}
		r.Type, r.Field, r.Source = parseSelector(what)
		rules := &now.Policy.Rules
		*rules = slices.DeleteFunc(*rules, func(o doc.CloudRule) bool {
			return o.Type == r.Type && o.Field == r.Field && o.Source == r.Source
		})
		if form != "" {
			*rules = append(*rules, r)
		}
	}
	return nil
}

// setSpendingLimits applies arguments such as month=10 to the LLM spending limits. An empty amount removes the
// limit.
func setSpendingLimits(now *doc.CloudSettings, args []string) error {
	for _, a := range args {
		what, amount, ok := strings.Cut(a, "=")
		if !ok {
			return fmt.Errorf("%q is no cap like month=10", a)
		}
		var c doc.CloudCap
		// The first part is the period: day.receipt@folder.
		c.Per, c.Type, c.Source = parseSelector(what)
		now.Caps = slices.DeleteFunc(now.Caps, func(o doc.CloudCap) bool { return o.Per == c.Per && o.Type == c.Type && o.Source == c.Source })
		if amount == "" {
			continue
		}
		var err error
		if c.Micros, err = parseMicros(amount); err != nil {
			return err
		}
		now.Caps = append(now.Caps, c)
	}
	return nil
}

// setDeferralRules applies arguments such as invoice=20:00-07:00 to the rules for which documents' LLM requests
// may be deferred. Empty hours remove the rule.
func setDeferralRules(now *doc.CloudSettings, args []string) error {
	for _, a := range args {
		what, hours, ok := strings.Cut(a, "=")
		if !ok {
			return fmt.Errorf("%q is no rule like invoice=20:00-07:00", a)
		}
		var w doc.CloudWait
		what, priority, _ := strings.Cut(what, ":")
		w.Priority = doc.Priority(priority)
		w.Type, _, w.Source = parseSelector(what)
		now.Wait = slices.DeleteFunc(now.Wait, func(o doc.CloudWait) bool {
			return o.Type == w.Type && o.Source == w.Source && o.Priority == w.Priority
		})
		if hours == "" {
			continue
		}
		if w.From, w.Due, ok = strings.Cut(hours, "-"); !ok {
			return fmt.Errorf("%q names no hours like 20:00-07:00", hours)
		}
		now.Wait = append(now.Wait, w)
	}
	return nil
}

// printCostForecast prints the estimated LLM cost of a number of documents. args holds the number and, optionally,
// a document type.
func printCostForecast(ctx context.Context, s cli.Session, c *client.Client, args []string, asJSON bool) error {
	n, err := strconv.Atoi(args[0])
	if err != nil {
		return fmt.Errorf("%q is no number of documents", args[0])
	}
	f, err := c.ForecastCloud(ctx, strings.Join(args[1:], ""), n)
	if err != nil {
		return err
	}
	if asJSON {
		return cli.PrintJSON(s.Out, f)
	}
	p := func(format string, a ...any) { terminal.Fprintf(s.Out, format+"\n", a...) }
	if f.Seen == 0 {
		p("no such document was read in the last 30 days, so nothing is known")
		return nil
	}
	took := ""
	if f.Minutes > 0 {
		took = fmt.Sprintf(", answered in about %.0f min", math.Ceil(f.Minutes))
	}
	p("%d documents would bring about %d questions for %s%s", f.Documents, f.Questions, formatMicros(f.Micros, f.Currency), took)
	p("by %d documents of the last 30 days", f.Seen)
	if f.Enough > 0 {
		p("! %s are left of a cap: that is enough for about %d of them; see recto cloud caps", formatMicros(*f.Left, f.Currency), f.Enough)
	}
	return nil
}
